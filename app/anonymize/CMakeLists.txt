gordian_add_module(anonymize
    SOURCES addressaliases.cpp anonymize.cpp artifactedits.cpp certificatealiases.cpp namealiases.cpp namepositions.cpp
            textaliases.cpp wordusage.cpp
    LINK gordian_core gordian_knowledge gordian_report
    PRIVATE_LINK OpenSSL::Crypto)
qt_add_resources(gordian_anonymize name_positions PREFIX /anonymize FILES namepositions.txt)
