find_package(Catch2 REQUIRED)
add_compile_definitions(CATCH_CONFIG_FAST_COMPILE)  # an exception ends the test case instead of the assertion

add_compile_options($<$<CONFIG:Release>:-O1>)  # their time goes into what they test

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
kafkasim_sources(TEST_SOURCES tests)
if(KAFKASIM_PARTS)
  file(GLOB SUPPORT CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} support/*.cpp)
  list(APPEND TEST_SOURCES tests/support/main.cpp)
endif()
list(REMOVE_DUPLICATES TEST_SOURCES)
list(FILTER TEST_SOURCES EXCLUDE REGEX "^tests/(bench|chaos|fuzz|golden|same_bytes)/")
list(TRANSFORM TEST_SOURCES PREPEND ${CMAKE_SOURCE_DIR}/)

# Batches of neighbours; files whose local names repeat go to different ones.
file(GLOB TESTS_APART CONFIGURE_DEPENDS core/replication/*.cpp core/client/*.cpp
     core/client/producer/accumulator_test.cpp core/client/producer/later_test.cpp core/broker/settings_test.cpp core/*/later_test.cpp
     sim/cli/drill_test.cpp sim/scenarios/answers_test.cpp sim/fault/alter_brokers_test.cpp sim/kernel/random_test.cpp
     sim/kernel/state_test.cpp sim/scenario/*.cpp)
set(apart 0)
set(together 0)
foreach(source IN LISTS TEST_SOURCES)
  if(source MATCHES "/core/client/consumer/")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP consumer)
  elseif(source IN_LIST TESTS_APART)
    math(EXPR batch "${apart} % 6")
    math(EXPR apart "${apart} + 1")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP apart_${batch})
  else()
    math(EXPR batch "${together} / 24")
    math(EXPR together "${together} + 1")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP together_${batch})
  endif()
endforeach()
# The one is not optimized.
set_source_files_properties(support/main.cpp sim/state_whole_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# It asks Catch2's header for the main function, so it must be the first to read it.
set_source_files_properties(support/main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

add_executable(kafkasim_tests ${TEST_SOURCES})
set_target_properties(kafkasim_tests PROPERTIES UNITY_BUILD_MODE GROUP)
target_link_libraries(kafkasim_tests PRIVATE kafkasim_all Catch2::Catch2)
target_compile_definitions(kafkasim_tests PRIVATE KAFKASIM_SOURCE_DIR="${CMAKE_SOURCE_DIR}"
                           KAFKASIM_BINARY_DIR="${CMAKE_BINARY_DIR}")

target_precompile_headers(kafkasim_tests PRIVATE <spdlog/spdlog.h> <fmt/format.h> [["sim/world.hpp"]] [["sim/view.hpp"]]
                          [["tests/support/catch.hpp"]])
# Two processes of much the same length: tests that run whole scenarios, and the others.
set(WHOLE_RUNS scenarios released reality asking why closed-forms)
list(TRANSFORM WHOLE_RUNS REPLACE "(.+)" "[\\1]~[.]" OUTPUT_VARIABLE these)
list(TRANSFORM WHOLE_RUNS REPLACE "(.+)" "~[\\1]" OUTPUT_VARIABLE others)
list(JOIN these "," these)
list(JOIN others "" others)
add_test(NAME whole_runs COMMAND kafkasim_tests ${these})
add_test(NAME kafkasim_tests COMMAND kafkasim_tests "${others}~[.]")

if(NOT KAFKASIM_PARTS)
  add_test(NAME schema COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/schema_check.py $<TARGET_FILE:kafkasim>
                               ${CMAKE_SOURCE_DIR}/scenarios)
  add_test(NAME reality COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/reality/compare.py --check --program
                                $<TARGET_FILE:kafkasim>)
  add_test(NAME answers COMMAND kafkasim_tests "[answers-of-further-seeds]")
  add_test(NAME page_sources COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page/check)
  add_test(NAME pages COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/page/pages.py $<TARGET_FILE:kafkasim>
                              ${CMAKE_SOURCE_DIR}/scenarios --some)
  add_test(NAME live_pages COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/page/live.py $<TARGET_FILE:kafkasim>)
  set_tests_properties(pages live_pages PROPERTIES SKIP_RETURN_CODE 77)
  add_executable(kafkasim_half_way same_bytes/half_way.cpp)
  target_link_libraries(kafkasim_half_way PRIVATE kafkasim_all)
  add_test(NAME determinism COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/determinism release)
  add_test(NAME mutants COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/determinism mutants)
  set_tests_properties(determinism mutants PROPERTIES RESOURCE_LOCK release)  # both bring build/release up to date
  add_test(NAME install COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install_check ${CMAKE_BINARY_DIR})
  add_subdirectory(golden)
  add_subdirectory(chaos)
  add_subdirectory(fuzz)
  add_subdirectory(bench EXCLUDE_FROM_ALL)
endif()
