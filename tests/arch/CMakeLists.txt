gordian_add_test(arch tst_architecture)

add_test(NAME tst_links COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_links.py)
set_tests_properties(tst_links PROPERTIES LABELS arch TIMEOUT 120)
add_test(NAME tst_fixtargets COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_fixtargets.py)
set_tests_properties(tst_fixtargets PROPERTIES LABELS arch TIMEOUT 120)
add_test(NAME tst_installer COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_installer.py)
set_tests_properties(tst_installer PROPERTIES LABELS arch TIMEOUT 120)
