# Hyperscan is measured where it is installed; nothing else uses it.
pkg_check_modules(HYPERSCAN QUIET IMPORTED_TARGET libhs)
gordian_add_test(bench tst_matchbench SOURCES tst_matchbench.cpp dialects.cpp ../../support/builtinlogs.cpp LINK gordian_test_fixtures gordian_diagnose COST 600)
target_compile_definitions(gordian_bench_tests PRIVATE GORDIAN_BENCH_HYPERSCAN=$<BOOL:${HYPERSCAN_FOUND}>)
if(HYPERSCAN_FOUND)
    target_link_libraries(gordian_bench_tests PRIVATE PkgConfig::HYPERSCAN)
endif()
