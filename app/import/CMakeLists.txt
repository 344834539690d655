gordian_add_module(import
    SOURCES bundle.cpp bundlereader.cpp currentstate.cpp hosttexts.cpp longtext.cpp offlinenode.cpp offlinenodes.cpp
            pastedtext.cpp plaintext.cpp textsorter.cpp wrappedlines.cpp
    LINK gordian_core gordian_kube
    PRIVATE_LINK gordian_casefile gordian_guard LibArchive::LibArchive)
