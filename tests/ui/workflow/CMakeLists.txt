gordian_add_test(ui tst_workflow LINK gordian_test_desk gordian_plugins COST 600)

add_test(NAME lab_workflow
         COMMAND ${CMAKE_SOURCE_DIR}/tests/lab/window --program $<TARGET_FILE:gordianctl> --test ${CMAKE_CURRENT_BINARY_DIR}/tst_workflow)
set_tests_properties(lab_workflow PROPERTIES LABELS lab TIMEOUT 3600 RUN_SERIAL TRUE)
