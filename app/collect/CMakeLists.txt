gordian_add_module(collect
    SOURCES frameartifact.cpp collector.cpp framereader.cpp hello.cpp nodecollector.cpp nodetimeout.cpp nodetimeout.h distributionpaths.cpp
            script.cpp sharedshell.cpp transcript.cpp waverun.cpp
    LINK gordian_core gordian_guard gordian_transport
    PRIVATE_LINK gordian_kube)
qt_add_resources(gordian_collect collect_script PREFIX /gordian/collect BASE script
                 FILES script/prologue.sh script/engine.sh)
