gordian_add_plugin(etcd CLASS EtcdPlugin
    SOURCES etcdplugin.cpp
            etcdplugin.h
            etcdstatusparser.cpp
            etcdstatusparser.h
            etcdmetricsparser.cpp
            etcdmetricsparser.h)
