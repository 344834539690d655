gordian_add_module(netfilter
    SOURCES iptablesrules.cpp nftrules.cpp passage.cpp rulematch.cpp traversal.cpp)
