gordian_add_module(overview
    SOURCES drift.cpp nodefacts.cpp overview.cpp snapshot.cpp
    LINK gordian_core gordian_knowledge
    PRIVATE_LINK gordian_guard)
