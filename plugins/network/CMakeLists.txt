gordian_add_plugin(network CLASS NetworkPlugin
    SOURCES networkplugin.cpp
            networkplugin.h
            listenersparser.cpp
            listenersparser.h
            connectionsparser.cpp
            connectionsparser.h
            firewallparser.cpp
            firewallparser.h
            rangesparser.cpp
            rangesparser.h
    LINK gordian_netfilter)
