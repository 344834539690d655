# Shared test code. A fixture with its own library dependency is a separate library.
add_library(gordian_test_sources STATIC sourcetree.cpp)
target_include_directories(gordian_test_sources PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_sources PUBLIC Qt6::Core)
target_compile_definitions(gordian_test_sources PRIVATE GORDIAN_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

add_library(gordian_test_support STATIC samplecase.cpp samplediagnosis.cpp samplegraph.cpp)
gordian_use_headers(gordian_test_support core)
target_include_directories(gordian_test_support PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_support PUBLIC gordian_core)

add_library(gordian_test_fixtures STATIC casefixture.cpp diagnosistext.cpp packbuilder.cpp)
gordian_use_headers(gordian_test_fixtures core)
target_include_directories(gordian_test_fixtures PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_fixtures PUBLIC gordian_guard gordian_knowledge gordian_kube gordian_test_sources Qt6::Test)
