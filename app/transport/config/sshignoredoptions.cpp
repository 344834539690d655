// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshignoredoptions.h"

namespace gordian {

namespace {

constexpr char kYesOrNoWords[] = "yes no true false";

constexpr IgnoredOption kIgnoredOptions[] = {
    // No forwarding, local commands, multiplexing or terminal.
    {"forwardagent", ""},
    {"forwardx11", kYesOrNoWords},
    {"forwardx11timeout", ""},
    {"forwardx11trusted", kYesOrNoWords},
    {"gatewayports", kYesOrNoWords},
    {"dynamicforward", ""},
    {"localforward", ""},
    {"remoteforward", ""},
    {"permitremoteopen", ""},
    {"clearallforwardings", kYesOrNoWords},
    {"exitonforwardfailure", kYesOrNoWords},
    {"streamlocalbindmask", ""},
    {"streamlocalbindunlink", kYesOrNoWords},
    {"tunnel", "yes no true false point-to-point ethernet"},
    {"tunneldevice", ""},
    {"xauthlocation", ""},
    {"localcommand", ""},
    {"permitlocalcommand", kYesOrNoWords},
    {"remotecommand", ""},
    {"requesttty", "yes no true false force auto"},
    {"sessiontype", "none subsystem default"},
    {"stdinnull", kYesOrNoWords},
    {"forkafterauthentication", kYesOrNoWords},
    {"escapechar", ""},
    {"enableescapecommandline", kYesOrNoWords},
    {"controlmaster", "yes no true false auto ask autoask"},
    {"controlpath", ""},
    {"controlpersist", ""},
    {"sendenv", ""},
    {"setenv", ""},
    {"obscurekeystroketiming", ""},
    {"channeltimeout", ""},
    {"visualhostkey", kYesOrNoWords},
    {"fingerprinthash", "md5 sha256"},
    {"loglevel", "quiet fatal error info verbose debug debug1 debug2 debug3"},
    {"logverbose", ""},
    {"syslogfacility", ""},
    {"warnweakcrypto", ""},
    {"versionaddendum", ""},
    // Trust and login methods that Gordian lacks: ignoring them means fewer keys are trusted and sent.
    {"verifyhostkeydns", "yes no true false ask"},
    {"nohostauthenticationforlocalhost", kYesOrNoWords},
    {"updatehostkeys", "yes no true false ask"},
    {"addkeystoagent", ""},
    {"gssapiauthentication", kYesOrNoWords},
    {"gssapiclientidentity", ""},
    {"gssapidelegatecredentials", kYesOrNoWords},
    {"gssapikeyexchange", ""},
    {"gssapikexalgorithms", ""},
    {"gssapirenewalforcesrekey", ""},
    {"gssapiserveridentity", ""},
    {"gssapitrustdns", ""},
    {"hostbasedauthentication", kYesOrNoWords},
    {"hostbasedacceptedalgorithms", ""},
    {"hostbasedkeytypes", ""},
    {"enablesshkeysign", kYesOrNoWords},
    {"pkcs11provider", ""},
    {"smartcarddevice", ""},
    {"securitykeyprovider", ""},
    {"kbdinteractivedevices", ""},
    // Transport options. libssh rekeys as required by RFC 4253 and 4344.
    {"addressfamily", "any inet inet6"},
    {"bindaddress", ""},
    {"bindinterface", ""},
    {"compression", kYesOrNoWords},
    {"connectionattempts", ""},
    {"ipqos", ""},
    {"proxyusefdpass", kYesOrNoWords},
    {"rekeylimit", ""},
    {"serveralivecountmax", ""},
    {"tcpkeepalive", kYesOrNoWords},
    {"keepalive", kYesOrNoWords},
    {"canonicalizefallbacklocal", kYesOrNoWords},
    {"canonicalizepermittedcnames", ""},
    {"protocolkeepalives", ""},
    {"setuptimeout", ""},
    // Long ignored by OpenSSH itself.
    {"protocol", ""},
    {"cipher", ""},
    {"fallbacktorsh", ""},
    {"globalknownhostsfile2", ""},
    {"userknownhostsfile2", ""},
    {"rhostsauthentication", ""},
    {"useroaming", ""},
    {"usersh", ""},
    {"useprivilegedport", ""},
    {"afstokenpassing", ""},
    {"kerberosauthentication", ""},
    {"kerberostgtpassing", ""},
    {"rsaauthentication", ""},
    {"rhostsrsaauthentication", ""},
    {"compressionlevel", ""},
};

} // namespace

std::span<const IgnoredOption> ignoredOptions()
{
    return kIgnoredOptions;
}

} // namespace gordian
