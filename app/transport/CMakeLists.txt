gordian_add_module(transport
    SOURCES forwardpump.cpp linkkeepalive.cpp sharedjump.cpp shelllauncher.cpp sshcontrol.cpp sshlibrary.cpp sshlink.cpp
            sshshell.cpp sshtransport.cpp sshwire.cpp sshworker.cpp tcpconnector.cpp transport.h transportfactory.cpp
            auth/agentbridge.cpp auth/authrequest.cpp auth/certificateoffer.cpp auth/hostcertificate.cpp
            auth/hostkeycheck.cpp auth/hosttrust.cpp auth/jumploginqueue.cpp auth/keyfile.cpp auth/knownhosts.cpp
            auth/revokedkeys.cpp auth/sshkeygen.cpp auth/userauth.cpp
            config/hopplan.cpp config/hostpattern.cpp config/proxycommand.cpp config/route.cpp config/sshalgorithms.cpp
            config/sshconfig.cpp config/sshconfigreader.cpp config/sshignoredoptions.cpp config/sshline.cpp
            config/sshoptions.cpp config/sshrules.cpp config/untrustedsettings.cpp
    PLATFORM_SOURCES childprocess.cpp configfiles.cpp sockets.cpp
    LINK gordian_core
    PRIVATE_LINK PkgConfig::LIBSSH OpenSSL::Crypto)

# It runs a POSIX shell on this machine.
if(UNIX)
    target_sources(gordian_transport PRIVATE localtransport.cpp)
endif()
