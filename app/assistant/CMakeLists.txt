gordian_add_module(assistant
    SOURCES auditlog.cpp casequeries.cpp chatresponse.cpp mcpserver.cpp modelconnection.cpp modelsettings.cpp modelview.cpp
            proposaltools.cpp secondopinion.cpp toolbox.cpp toolcatalog.cpp toolrun.cpp
    LINK gordian_session gordian_report
    PRIVATE_LINK gordian_guard gordian_kube PkgConfig::RE2 Qt6::Network)
