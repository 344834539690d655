gordian_add_test(unit tst_apiobjects LINK gordian_kube)
