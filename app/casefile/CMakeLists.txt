gordian_add_module(casefile
    SOURCES bundle.cpp bundlereader.cpp casebudget.cpp database/casedatabase.cpp database/casedatabasereader.cpp database/caselock.cpp casepack.cpp casereader.cpp caserecords.cpp casestore.cpp codenames.cpp deflate.cpp
            hosttexts.cpp jsonreport.cpp longtext.cpp migration.cpp fixrunrecords.cpp offlinenode.cpp offlinenodes.cpp pastedtext.cpp plaintext.cpp snapshotrecords.cpp textsorter.cpp currentstate.cpp wrappedlines.cpp
    LINK gordian_core gordian_guard gordian_kube
    PRIVATE_LINK LibArchive::LibArchive Qt6::Sql SQLite3::SQLite3 ZLIB::ZLIB)
