gordian_add_module(network
    SOURCES droplocator.cpp fixparameters.cpp networkpath.cpp networkresults.cpp networksteps.cpp networksummary.cpp nodenetwork.cpp testplan.cpp
            inconclusive.cpp indirectevidence.cpp servicesample.cpp targetvalidation.cpp testoutcome.cpp
            attachment.cpp iptablesrules.cpp linkwalk.cpp netns.cpp nftrules.cpp packetwalk.cpp routelookup.cpp routewalk.cpp rulematch.cpp rulewalk.cpp tunnelwalk.cpp
    LINK gordian_core)
