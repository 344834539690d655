gordian_add_module(layout SOURCES edgerouter.cpp LINK gordian_core)
