gordian_add_module(netfilter
    SOURCES iptablesrules.cpp nftrules.cpp rulematch.cpp traversal.cpp)
