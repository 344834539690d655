# Prints how soon a transport closes or gives up. See resources/docs/reference/performance.md.
gordian_add_test(bench tst_transportbench LINK gordian_test_ssh Qt6::Network)
