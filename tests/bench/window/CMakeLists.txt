# Prints UI measurements: thread stalls, startup time, time to open a case, and memory use.
gordian_add_test(bench tst_windowbench SOURCES tst_windowbench.cpp stallmonitor.h LINK gordian_test_desk gordian_plugins
                 gordian_casefile gordian_transport COST 900)
target_compile_definitions(tst_windowbench PRIVATE GORDIAN="$<TARGET_FILE:gordian>")
add_dependencies(tst_windowbench gordian)
