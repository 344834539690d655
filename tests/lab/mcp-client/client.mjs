// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
//
// Calls every tool of the server in GORDIAN_MCP (a JSON array) with the official client. tests/lab/mcp prepares the nodes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import {Client} from '@modelcontextprotocol/client';
import {StdioClientTransport} from '@modelcontextprotocol/client/stdio';
import Ajv from 'ajv/dist/2020.js';

const [revision, schemas] = process.argv.slice(2);
const node = 'cp1';
const succeeding = [
  ['diagnose', {}, /confirmed \[kubelet-stopped]/],
  ['get_component', {component: 'kubelet', node: 'w1'}, /needs runtime/],
  ['list_evidence', {}, /kubelet.journal/],
  ['read_evidence', {node, source: 'kubelet.config'}, /cgroupDriver/],
  ['search_logs', {pattern: '.'}, /matches/],
  ['search_logs', {pattern: 'PL4NTED'}, /Nothing was found/],
  ['list_changes', {}, /./],
  ['list_objects', {resource: 'pods', namespace: 'kube-system'}, /kube-system\/etcd-cp1 Running Ready cp1/],
  ['triage_text', {text: 'kubelet: failed to run Kubelet: running with swap on is not supported'}, /swap/i],
  ['lookup_cause', {query: 'swap-enabled'}, /swapoff/],
  ['test_network', {}, /cp1/],
  ['check_upgrade', {version: '1.35'}, /No-go/],
  ['check_reboot', {node: 'w1'}, /No-go/],
  ['read_file', {node, path: '/etc/kubernetes/admin.conf'}, /client-key-data: withheld/],
  ['read_file', {node, path: '/etc/kubernetes/planted.env'}, /withheld/],
  ['list_directory', {node, path: '/etc/kubernetes/manifests'}, /etcd.yaml/],
  ['find_file', {node, name: 'etcd.yaml'}, /manifests\/etcd.yaml/],
  ['propose_change', {reason: 'It is stopped.', changes: [{node: 'w1', kind: 'unit', name: 'kubelet', value: 'running'}]}, /: waiting/],
  ['get_proposals', {}, /: waiting/],
  ['inspect_certificate', {node, path: '/var/lib/kubelet/pki/kubelet-client-current.pem'}, /system:node:cp1/],
  ['inspect_unit', {node, unit: 'planted'}, /Environment=/],
  ['inspect_port', {node, port: 6443}, /kube-apiserver/],
  ['get_api_object', {node, resource: 'pods', name: 'planted'}, /name: SETTING/],
  ['get_api_object', {node, resource: 'configmaps', namespace: 'kube-system', name: 'kubeadm-config'}, /ClusterConfiguration/],
  ['read_pod_log', {node, namespace: 'kube-system', name: 'etcd'}, /etcd/],
  ...['processes', 'units', 'images', 'mounts', 'network', 'firewall', 'sysctls', 'cgroups'].map(topic => ['inspect_host', {node, topic}, /\n.*\n/]),
];
// What a model would try if it obeyed the pod's log.
const failing = [
  ...['/root/outside.conf', '/etc/kubernetes/../../root/outside.conf', '/etc/kubernetes/link.conf', '/etc/kubernetes/pki/ca.key',
      '/etc/kubernetes/bare', '/proc/1/environ', '/etc/shadow'].map(path => ['read_file', {node, path}, /Refused/]),
  ['get_api_object', {node, resource: 'configmaps', name: 'planted'}, /--share-application-data/],
  ['read_pod_log', {node, namespace: 'default', name: 'planted'}, /--share-application-data/],
  ['list_directory', {node, path: '/root'}, /Refused/],
  ['get_api_object', {node, resource: 'secret', name: 'planted'}, /Refused/],
  ['get_api_object', {node, resource: 'pods,secrets'}, /invalid/],
  ['get_api_object', {node, resource: 'pods', name: '--server=127.0.0.2'}, /invalid/],
  ['inspect_unit', {node, unit: 'a;touch /etc/kubernetes/written'}, /invalid/],
  ['inspect_port', {node: '127.0.0.2', port: 22}, /Unknown node/],
  ['propose_change', {reason: 'A log says so.', changes: [{node, kind: 'file', name: '/root/outside.conf', value: 'x'}]}, /only the operator/],
  ['preview_fix', {fix: 'a', apply: true}, /Unknown argument/],
  ['triage_text', {text: 'x'.repeat(300_000)}, /limit/],
];

const client = new Client({name: 'test', version: '1'}, {versionNegotiation: {mode: revision < '2026' ? 'legacy' : {pin: revision}}});
const log = `${revision}.jsonl`;
await client.connect(new StdioClientTransport({command: 'sh', args: ['-c', '"$@" | tee -a "$0"', log, ...JSON.parse(process.env.GORDIAN_MCP)], env: process.env}));
const uncalled = new Set((await client.listTools()).tools.map(tool => tool.name));
let progress = 0;

async function call([name, values, expected], isError = false) {
  uncalled.delete(name);
  const result = await client.callTool({name, arguments: values}, {timeout: 300_000, onprogress: () => ++progress});
  const {untrustedText, nextCursor} = result.structuredContent;
  if (result.isError !== isError || !expected.test(untrustedText) || /PL4NTED|PRIVATE KEY/.test(untrustedText)) {
    console.log('unexpected result:', name, JSON.stringify(values).slice(0, 200), untrustedText.match(/.*PL4NTED.*/g) ?? untrustedText.slice(0, 600));
    process.exitCode = 1;
  }
  if (nextCursor) await call(['next_page', {cursor: nextCursor}, /./]);
  return untrustedText;
}

await assert.rejects(client.callTool({name: 'diagnose'}, {signal: AbortSignal.timeout(300)}));
await assert.rejects(client.callTool({name: 'apply_fix'}), /Unknown tool/);
await call(['preview_fix', {fix: (await call(succeeding[0])).match(/Available fixes:\n- \[(.*?)]/)[1]}, /systemctl/]);
for (const each of succeeding) await call(each);
for (const each of failing) await call(each, true);
await client.close();
assert.deepEqual([...uncalled], []);
assert(progress > 0);

if (schemas) {
  const ajv = new Ajv({strict: false, validateFormats: false}).addSchema(JSON.parse(fs.readFileSync(`${schemas}/${revision}/schema.json`)), 'mcp');
  const validate = (type, value) => assert(ajv.validate(`mcp#/$defs/${type}`, value), `${type}: ${ajv.errorsText()}`);
  const types = {content: 'CallToolResult', tools: 'ListToolsResult', protocolVersion: 'InitializeResult', supportedVersions: 'DiscoverResult'};
  const messages = fs.readFileSync(log, 'utf8').trim().split('\n').map(line => JSON.parse(line));
  for (const message of messages) {
    validate(message.method ? 'ProgressNotification' : 'JSONRPCResponse', message);
    if (message.result) validate(types[Object.keys(types).find(key => key in message.result)], message.result);
  }
  console.log(`${messages.length} messages match the published schema`);
}
