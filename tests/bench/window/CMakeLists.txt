# Prints UI measurements: thread stalls, startup time, time to open a case, and memory use.
gordian_add_test(bench tst_windowbench SOURCES tst_windowbench.cpp stallmonitor.h LINK gordian_test_desk gordian_plugins
                 gordian_casefile gordian_transport COST 900)
target_compile_definitions(gordian_bench_tests PRIVATE GORDIAN="$<TARGET_FILE:gordian>")
add_dependencies(gordian_bench_tests gordian)
