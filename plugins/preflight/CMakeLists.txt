gordian_add_plugin(preflight CLASS PreflightPlugin SOURCES preflightplugin.cpp LINK yaml-cpp)
