gordian_add_plugin(host CLASS HostPlugin
    SOURCES clockparser.cpp
            clockparser.h
            hostplugin.cpp
            hostplugin.h
            identityparser.cpp
            identityparser.h)
