# Prints the time to load, lay out and paint the dependency graph of 200 nodes.
gordian_add_test(bench tst_graphbench LINK gordian_test_graph_sample gordian_ui_graph gordian_pluginhost gordian_plugins)
