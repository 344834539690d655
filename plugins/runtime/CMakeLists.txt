gordian_add_plugin(runtime CLASS RuntimePlugin
    SOURCES criinfo.cpp crictlreaders.cpp ctrreaders.cpp podtable.cpp runtimeplugin.cpp tomlconfig.cpp
    LINK PkgConfig::TOMLPLUSPLUS)
