# Prints memory use with unbounded logs, and UI thread stall times.
gordian_add_test(bench tst_memorybench LINK gordian_session gordian_demo gordian_report gordian_plugins Qt6::Gui
                 COST 600)
target_compile_definitions(gordian_bench_tests PRIVATE GORDIANCTL="$<TARGET_FILE:gordianctl>")
add_dependencies(gordian_bench_tests gordianctl)
