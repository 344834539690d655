add_test(NAME tst_accuracy COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_accuracy.py)
set_tests_properties(tst_accuracy PROPERTIES LABELS accuracy TIMEOUT 60)
