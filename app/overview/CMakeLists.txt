gordian_add_module(overview
    SOURCES nodefacts.cpp overview.cpp
    LINK gordian_core gordian_knowledge gordian_state)
