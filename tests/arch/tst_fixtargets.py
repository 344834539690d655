#!/usr/bin/env -S python3 -B
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""No built-in fix changes objects that it lists while it runs: neither its preview nor its hash would cover them.

A fix takes them from facts, or from its `targets`, which the planner lists. Custom packs are not held to this.
The shell is read line by line, and a name has one meaning in a whole script, so this can find too much: rename the variable.
"""
import pathlib
import re
import unittest

import yaml

PLUGINS = pathlib.Path(__file__).resolve().parents[2] / "plugins"

# Processes and pods that come and go while the operator reads the preview, by the ID of the fix or shared action.
# Its text must state the scope in these words.
TRANSIENT = {
    "readdress-pods": "stop these pods",
    "restart-kube-proxy": "the kube-proxy process of the node",
    "set-pod-mtu": "these interfaces, and in the pods behind them",
    "recreate-pods": "every pod in {with.namespace} that has the label {with.selector}",
}

GLOB = r"""(?<!\S)(?:[\w/.$-]|"\$\w+")*[\w/"]\*|/\*"""
LISTING = re.compile(r"""(?x)
    \b(?:ls|find|pgrep|pidof)\s | \bcrictl\s+(?:ps|pods|images)\b | \bsystemctl\s+list- | \bnft\s+list\s+(?:chains|tables|ruleset)
    | /proc/(?:swaps|mounts)\b | \bapi-resources\b
    | --all-namespaces | --(?:field-)?selector | --no-headers | \bget\s.*(?:\s-A\b|\s-l\s|\.items\b) | \bget\s+[\w,.]+\s+-o\b
    | \bfor\s+\w+\s+in\s[^;]*?(?:""" + GLOB + ")")
CHANGE = re.compile(r"""(?x)
    (?<![\w$./-])(?:rm|mv|kill|chown|chmod|chcon|swapoff|truncate|umount|rmmod|kubeadm|delete|patch|approve|taint|annotate|scale)(?=\s|$)
    | \brestorecon\s(?!-\w*n) | \bsystemctl\s+(?:mask|stop|restart|disable)\b | \bcrictl\s+(?:rm|stop) | \bsysctl\s+-w
    | \bnft\s+(?:insert|add) | \biptables\s.*-[ADI]\s | \bip\s.*\b(?:del|set|replace)\s | >\s*"?\$(?!KEEP)\w+""")
WHOLESALE = re.compile(r"""(?x)
    \bswapoff\s+(?:-a|--all) | \b(?:renew|certs|kubeconfig)\s+all\b | \b(?:chown|chmod|chcon|restorecon)\s+-(?!\w*n)\w*R
    | \bfind\s.*\s-(?:delete|exec) | \b(?:pkill|killall)\s | \bcrictl\s+(?:rm|stop)\w*\s.*(?:-a\b|--all|--prune)
    | \b(?:delete|patch|taint|annotate|label|scale|restart)\s[^|;&]*\s(?:-l\s|-A\b|--all\b|--(?:field-)?selector)
    | \b(?:rm|mv|chown|chmod|truncate)\s[^|;&]*?(?:""" + GLOB + ")")
FUNCTION = re.compile(r"(\s*)(\w+)\(\) *[{(](.*)")
# The variables and the files of the backup directory that a line fills.
FILLS = re.compile(r"""(?<![\w-])(\w+)=(?=["$])|\bfor (\w+) in|\bread (?:-r )?([\w ]+)|>\s*"?\$KEEP/([\w.-]+)""")


def statements(script):
    """(function, line) of the code that can run. The function is empty at the top level."""
    script = re.sub(r"(?m)(?:^|\s)#\s.*", "", script)
    script = re.sub(r"\\\n|(?<=[^|]\|)\n", " ", script)
    # Where a loop reads from is written after its body.
    script = re.sub(r"(?s)(while read [\w -]+)(.*?\bdone) *(<\S+)", r"\1 \3\2", script)
    found, name, end = [], "", None
    for line in script.splitlines():
        if not name and (head := FUNCTION.match(line)):
            found.append((head[2], head[3]))
            if not re.search(r"[})]\s*$", head[3]):
                name, end = head[2], re.compile(head[1] + r"[})]\s*$")
        elif name and end.match(line):
            name = ""
        else:
            found.append((name, line))
    called = closure({""}, found, lambda known, function, line: set(re.findall(r"\w+", line)) if function in known else set())
    return [(function, line) for function, line in found if function in called]


def closure(known, code, follow):
    while more := set().union(*(follow(known, *each) for each in code)) - known:
        known = known | more
    return known


def calls(line, functions):
    return any(re.search(rf"(?<![\w$./-]){name}(?![\w=./-])", line) for name in functions if name)


def changes_of_listed_objects(script):
    """The lines that change what the script has listed."""
    code = statements(script)

    def is_listed(known, line):
        # grep -q only tests whether a known object is still there.
        line = re.sub(r"\bgrep -q[^|;&]*", "", line)
        used = {"$" + name for name in re.findall(r"\$\{?(?:KEEP/)?([\w.-]+)", line)}
        return LISTING.search(line) or used & known or calls(line, {name for name in known if name[:1] != "$"})

    def spread(known, function, line):
        if not is_listed(known, line):
            return set()
        return {function} | {"$" + name for groups in FILLS.findall(line) for name in " ".join(groups).split()}

    listed = closure(set(), code, spread)
    changing = closure(set(), code, lambda known, function, line: {function} if CHANGE.search(line) or calls(line, known) else set())
    return [line.strip() for _, line in code
            if WHOLESALE.search(line) or (is_listed(listed - changing, line) and (CHANGE.search(line) or calls(line, changing)))]


def read_packs():
    """The shared commands, and the ID, text and script of each action that runs one."""
    commands, actions = {}, []
    for path in sorted(PLUGINS.rglob("*.yaml")):
        if not re.search(r"(?m)^(?:fixes|actions|commands):", text := path.read_text()):
            continue
        loader = type("Loader", (yaml.CSafeLoader,), {})
        loader.add_constructor("!file", lambda _, node, directory=path.parent: (directory / node.value).read_text())
        pack = yaml.load(text, loader)
        commands |= {name: each["run"] for name, each in pack.get("commands", {}).items()}
        for name, record in [*pack.get("fixes", {}).items(), *pack.get("actions", {}).items()]:
            actions += [(name, each["text"], each["run"]) for each in record.get("actions", [record]) if isinstance(each, dict) and "run" in each]
    return commands, actions


class FixTargets(unittest.TestCase):
    def test_built_in_fixes_change_only_what_the_plan_names(self):
        commands, actions = read_packs()
        self.assertGreater(len(actions), 50)
        found, transient = [], set()
        for name, text, script in actions:
            lines = changes_of_listed_objects(re.sub(r"\{use:([\w-]+)\}", lambda use: commands[use[1]].strip(), script))
            if lines and name in TRANSIENT and TRANSIENT[name] in text:
                transient.add(name)
            else:
                found += [f"{name}: {line}" for line in lines]
        self.assertFalse(found, "\n" + "\n".join(found))
        self.assertEqual(transient, set(TRANSIENT))

    def test_finds_each_way_to_list(self):
        for script in ["swapoff -a", "kubeadm certs renew all", "restorecon -RF /etc/cni", "rm -f /var/log/*.gz",
                       "kubectl delete pod --all", "kubectl delete pod -l app=a", "find /var/log -name a -delete",
                       'for f in /etc/cni/net.d/*; do\n  mv "$f" "$KEEP"\ndone', "crictl pods -q | xargs crictl rmp",
                       'dead() { kubectl get hooks -o name; }\ndead >"$KEEP/a"\nwhile read -r a; do\n  kubectl patch "$a"\ndone <"$KEEP/a"',
                       'newest() {\n  kubectl get csr --no-headers\n}\nok() { kubectl certificate approve "$1"; }\nid=$(newest)\nok "$id"']:
            with self.subTest(script):
                self.assertTrue(changes_of_listed_objects(script))

    def test_accepts_planned_objects(self):
        for script in ['for each in $TARGETS; do ! grep -q "^$each " /proc/swaps || swapoff "$each"; done',
                       "unused() { swapoff -a; }\nswapoff {list.subject}", "restorecon -Rnv /etc/cni",
                       'live=$(crictl pods -q)\n[ -n "$live" ] || exit\nmv {object.name} "$KEEP"']:
            with self.subTest(script):
                self.assertEqual(changes_of_listed_objects(script), [])


if __name__ == "__main__":
    unittest.main()
