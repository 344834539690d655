gordian_add_plugin(cni CLASS CniPlugin SOURCES cniconfig.cpp cniplugin.cpp pluginsettings.cpp)
