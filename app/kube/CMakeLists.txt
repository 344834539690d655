gordian_add_module(kube
    SOURCES addons.cpp analysis.cpp calico.cpp containers.cpp controllers.cpp corefile.cpp described.cpp drain.cpp
            extractor.cpp fields.cpp kinds.cpp placement.cpp
            problem.cpp relations.cpp replacement.cpp restart.cpp risks.cpp selector.cpp services.cpp store.cpp volumes.cpp
    LINK gordian_core
    PRIVATE_LINK gordian_guard yaml-cpp)
