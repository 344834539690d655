set(support ${CMAKE_SOURCE_DIR}/tests/support)
add_library(gordian_test_ssh STATIC ${support}/sshdfixture.cpp ${support}/sshdfixture.h
                                    ${support}/transportprobe.cpp ${support}/transportprobe.h)
gordian_use_headers(gordian_test_ssh core)
target_include_directories(gordian_test_ssh PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_ssh PUBLIC Qt6::Test gordian_transport)

gordian_add_test(integration tst_signin LINK gordian_test_ssh)
gordian_add_test(integration tst_hostkeys LINK gordian_test_ssh)
gordian_add_test(integration tst_sshserver LINK gordian_test_ssh)
gordian_add_test(integration tst_connectfailures LINK gordian_test_ssh Qt6::Network)
gordian_add_test(integration tst_localtransport LINK gordian_test_ssh)
gordian_add_test(integration tst_shell LINK gordian_test_ssh Qt6::Network)
gordian_add_test(integration tst_sudo LINK gordian_test_ssh)
