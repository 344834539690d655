# Fuzzes every parser of untrusted text. Bounded by default; GORDIAN_LIBFUZZER (see installer/fuzz) uses libFuzzer.
add_executable(fuzz_parsers fuzz_parsers.cpp filetargets.cpp targets.cpp targets.h)
gordian_use_headers(fuzz_parsers core)
target_include_directories(fuzz_parsers PRIVATE ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(fuzz_parsers PRIVATE gordian_collect gordian_diagnose gordian_guard gordian_import gordian_inventory gordian_pluginhost
                      gordian_plugins gordian_fix gordian_state gordian_test_fixtures gordian_test_support gordian_transport)
if(GORDIAN_LIBFUZZER)
    target_compile_definitions(fuzz_parsers PRIVATE GORDIAN_LIBFUZZER)
    target_link_options(fuzz_parsers PRIVATE -fsanitize=fuzzer)
else()
    add_test(NAME fuzz_parsers COMMAND fuzz_parsers)
    set_tests_properties(fuzz_parsers PROPERTIES LABELS fuzz TIMEOUT 900 COST 600) # under a sanitizer it takes ten times as long
endif()
