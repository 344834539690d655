gordian_add_module(match
    SOURCES errorchain.cpp laterevents.cpp logrecord.cpp matcher.cpp networkrule.cpp signaturepatterns.cpp statements.cpp
    LINK gordian_core gordian_knowledge
    PRIVATE_LINK PkgConfig::RE2 Qt6::Concurrent)
