gordian_add_plugin(tools CLASS ToolsPlugin SOURCES toolsplugin.h)
