gordian_add_module(core
    SOURCES plannedchange.cpp artifact.cpp case.cpp distribution.cpp fact.cpp untrustedfile.cpp glob.cpp legacynames.cpp lineshape.cpp linetime.cpp localizedtext.cpp node.cpp privatefile.cpp
            productversion.cpp secret.cpp confinement.cpp yamltree.cpp
    OF_SYSTEM untrustedfile.cpp privatefile.cpp system.cpp workdirectory.cpp
    LINK tl::expected
    PRIVATE_LINK yaml-cpp)
target_compile_definitions(gordian_core PRIVATE GORDIAN_VERSION="${PROJECT_VERSION}")
