gordian_add_test(arch tst_architecture)

add_test(NAME tst_links COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_links.py)
set_tests_properties(tst_links PROPERTIES LABELS arch TIMEOUT 120)
