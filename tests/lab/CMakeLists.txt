add_test(NAME tst_mutations COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_mutations.py)
set_tests_properties(tst_mutations PROPERTIES LABELS accuracy TIMEOUT 60)
