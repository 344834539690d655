gordian_add_module(state
    SOURCES apifields.cpp configfile.cpp defaults.cpp diff.cpp messages.cpp nodestate.cpp ownedits.cpp references.cpp results.cpp revertedtext.cpp
            revisions.cpp
    LINK gordian_core gordian_knowledge
    PRIVATE_LINK gordian_guard gordian_kube gordian_sdk PkgConfig::RE2 yaml-cpp)
gordian_includes_dtl(revertedtext.cpp)
