gordian_add_module(network
    SOURCES networkpath.cpp networkresults.cpp networksteps.cpp networksummary.cpp firewall/clustertraffic.cpp firewall/openings.cpp firewall/placement.cpp firewall/rulesyntax.cpp
            infer/attachment.cpp infer/droplocator.cpp infer/dropsources.cpp infer/fixparameters.cpp infer/indirectevidence.cpp
            infer/linkwalk.cpp infer/packetwalk.cpp infer/routelookup.cpp infer/routewalk.cpp
            infer/rulewalk.cpp infer/tunnelwalk.cpp
            observe/inconclusive.cpp observe/netns.cpp
            observe/nodenetwork.cpp observe/testoutcome.cpp
            plan/servicesample.cpp plan/targetvalidation.cpp plan/testplan.cpp
    LINK gordian_core gordian_netfilter)
