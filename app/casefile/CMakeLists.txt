gordian_add_module(casefile
    SOURCES casebudget.cpp database/casedatabase.cpp database/casedatabasereader.cpp database/caselock.cpp database/pagescan.cpp casepack.cpp casereader.cpp caserecords.cpp casestore.cpp deflate.cpp
            jsonreport.cpp migration.cpp fixrunrecords.cpp snapshotrecords.cpp
    LINK gordian_core gordian_guard
    PRIVATE_LINK Qt6::Sql SQLite3::SQLite3 ZLIB::ZLIB)
