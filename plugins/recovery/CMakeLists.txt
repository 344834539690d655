gordian_add_plugin(recovery CLASS RecoveryPlugin SOURCES recoveryplugin.h)
