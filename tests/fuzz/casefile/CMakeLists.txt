# Bounded in time and iterations, and seeded to make failures reproducible: FUZZ_SEED=... FUZZ_SECONDS=...
add_executable(fuzz_casefile fuzz_casefile.cpp)
gordian_use_headers(fuzz_casefile core)
target_link_libraries(fuzz_casefile PRIVATE gordian_casefile gordian_import gordian_report gordian_test_support)
add_test(NAME fuzz_casefile COMMAND fuzz_casefile)
set_tests_properties(fuzz_casefile PROPERTIES LABELS fuzz TIMEOUT 120)
