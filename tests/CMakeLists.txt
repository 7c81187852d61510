find_package(Catch2 REQUIRED)
add_compile_definitions(KAFKASIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}" KAFKASIM_BINARY_DIR="${PROJECT_BINARY_DIR}")
add_subdirectory(bench EXCLUDE_FROM_ALL)
if(KAFKASIM_WERROR AND KAFKASIM_UNITY)  # in one unit, a local name may shadow a constant of another test file
  add_compile_options(-Wno-shadow)
endif()
if(KAFKASIM_WERROR AND CMAKE_CXX_COMPILER_ID MATCHES Clang)  # clang 22 reports __COUNTER__ in the macros of Catch2
  add_compile_options(-Wno-c2y-extensions -Wno-unknown-warning-option)
endif()

foreach(part IN LISTS KAFKASIM_PARTS)
  if(NOT EXISTS ${PROJECT_SOURCE_DIR}/${part} AND NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${part})
    message(FATAL_ERROR "KAFKASIM_PARTS names '${part}', which is not a folder such as core/log")
  endif()
endforeach()
kafkasim_executable(kafkasim_tests)
target_compile_options(kafkasim_tests PRIVATE ${KAFKASIM_COLD_OPTIONS})
target_link_libraries(kafkasim_tests PRIVATE Catch2::Catch2)

# Tests spend their time in the code that they test, so they are not optimized. Those of tests/tidy spend it in
# std::regex.
kafkasim_objects(sim_tests PCH world)
kafkasim_objects(run_tests PCH world)
kafkasim_objects(core_tests PCH world)
kafkasim_objects(tidy_tests HOT)

# Adds test files to kafkasim_tests, in the unit sim, run, core or tidy.
function(kafkasim_unit_tests unit)
  foreach(file IN LISTS ARGN)
    kafkasim_is_selected(selected ${CMAKE_CURRENT_SOURCE_DIR}/${file})
    if(selected)
      target_sources(${unit}_tests PRIVATE ${file})
    endif()
  endforeach()
endfunction()

# Defines a test program with its own main().
function(kafkasim_test_program target)
  kafkasim_executable(${target})
  target_sources(${target} PRIVATE ${ARGN})
  kafkasim_compile_as_unit(${target} PCH world)
endfunction()

# Sets `out` to whether KAFKASIM_PARTS includes a test source.
function(kafkasim_is_selected out file)
  set(${out} TRUE PARENT_SCOPE)
  if(NOT KAFKASIM_PARTS)
    return()
  endif()
  foreach(part support ${KAFKASIM_PARTS})
    string(FIND ${file} ${PROJECT_SOURCE_DIR}/tests/${part} position)
    if(position EQUAL 0)
      return()
    endif()
  endforeach()
  set(${out} FALSE PARENT_SCOPE)
endfunction()

add_subdirectory(support)
add_subdirectory(core)
add_subdirectory(interaction)
add_subdirectory(sim)
add_subdirectory(closed_forms)
add_subdirectory(scenarios)
add_subdirectory(released)
add_subdirectory(tidy)
foreach(unit sim_tests run_tests core_tests tidy_tests)
  target_link_libraries(${unit} PRIVATE Catch2::Catch2 nlohmann_json::nlohmann_json)
  # An exception then ends the test case instead of the assertion.
  target_compile_definitions(${unit} PRIVATE CATCH_CONFIG_FAST_COMPILE)
  get_target_property(sources ${unit} SOURCES)
  if(sources)
    target_link_libraries(kafkasim_tests PRIVATE ${unit})
  else()  # KAFKASIM_PARTS selects none of its files, and CMake refuses a library without sources
    target_sources(${unit} PRIVATE ${KAFKASIM_EMPTY_SOURCE})
  endif()
endforeach()

set(python_folder ${PROJECT_SOURCE_DIR}/build/python/bin)  # `.ci/prepare --packages python` makes it

# The tests of tests/run. Slower ones belong to tests/soak (long/checks.py), and so do unit tests with the tag [soak].
function(kafkasim_test name)
  set(seconds 900)
  if(KAFKASIM_SANITIZE OR KAFKASIM_SANITIZE_THREADS OR KAFKASIM_COVERAGE OR NOT CMAKE_BUILD_TYPE STREQUAL Release)
    set(seconds 7200)
  endif()
  set(environment PATH=path_list_prepend:${python_folder} PATH=path_list_prepend:${PROJECT_BINARY_DIR}/bin
                  KAFKASIM_QUICK=set:1 KAFKASIM_SEED=unset:)
  add_test(NAME ${name} COMMAND ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT ${seconds} SKIP_RETURN_CODE 77
                       ENVIRONMENT_MODIFICATION "${environment}")
endfunction()

# Two processes share the unit tests: the whole runs, and the rest.
set(whole_runs [scenarios] [released] [reality] [asking] [why] [closed-forms])
list(JOIN whole_runs "~[soak]~[.]," any_of_them)
list(JOIN whole_runs "~" none_of_them)
kafkasim_test(kafkasim_tests kafkasim_tests "~${none_of_them}~[soak]~[.]")
kafkasim_test(whole_runs kafkasim_tests "${any_of_them}~[soak]~[.]")
if(KAFKASIM_PARTS)
  return()
endif()

set(KAFKASIM_PYTHON ${python_folder}/python3)
add_subdirectory(golden)
add_subdirectory(chaos)
add_subdirectory(fuzz)
add_subdirectory(same_bytes)
add_subdirectory(docs)
kafkasim_test_program(kafkasim_without_wording commands/wording/without_wording.cpp)

# tests/run builds only this target. The other programs are for tests/soak.
add_custom_target(quick_tests)
add_dependencies(quick_tests kafkasim kafkasim_tests kafkasim_chaos kafkasim_requests kafkasim_tables
  kafkasim_without_wording)

set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(page ${here}/report/page)
set(program $<TARGET_FILE:kafkasim>)
set(python ${KAFKASIM_PYTHON} -B)
set(pytest ${python} -m pytest -q -p no:cacheprovider)
kafkasim_test(docs ${python} ${here}/docs/refresh --check --only-examples-of README.md --program ${program})
kafkasim_test(readme ${pytest} ${here}/docs/test_readme.py)
kafkasim_test(course ${python} ${here}/docs/course.py ${program})
kafkasim_test(monitoring ${python} ${here}/commands/monitoring/check.py ${program})
file(GLOB why_cases ${here}/sim/advice/why/cases/[a-c]*.yaml)  # tests/soak has all cases
kafkasim_test(why ${python} ${here}/sim/advice/why/check --program ${program} ${why_cases})
kafkasim_test(same_figures ${python} ${here}/commands/figures/check ${program} --seeds 1..1)
kafkasim_test(same_numbers ${python} ${here}/scenarios/same_numbers.py ${program}
              ${PROJECT_SOURCE_DIR}/scenarios/groups/rolling-deploy.yaml)
kafkasim_test(recount ${python} ${here}/commands/recount/check ${program} --seeds 1..3
              ${here}/commands/recount/mixed-isolation-levels.yaml ${here}/commands/recount/dead-letters.yaml
              ${here}/commands/recount/compacted-while-held.yaml ${here}/commands/recount/lost-markers.yaml
              ${here}/commands/recount/discarded-log.yaml)
kafkasim_test(reality ${python} ${here}/reality/compare.py --check leader-crash.acks-1.01 --program ${program})
kafkasim_test(recorded_lessons ${python} ${here}/reality/lessons.py --check tests/reality/recorded/readme-example.yaml
  --program ${program})
kafkasim_test(diagram_layout ${python} ${page}/diagram_layout.py ${program} ${here}/../scenarios)
kafkasim_test(followed_record ${python} ${page}/followed_record.py ${program})
kafkasim_test(recorder ${python} ${here}/reality/rig_test.py)
kafkasim_test(recorded_scores ${python} ${here}/reality/agreement_test.py)
kafkasim_test(playground ${python} ${page}/playground.py ${program} server)
find_program(NODE node)
if(NODE)
  kafkasim_test(menu_actions ${NODE} ${page}/menu_actions.js ${program})
endif()
kafkasim_test(diagram_state ${python} ${page}/diagram_state.py ${program} acks-and-a-leader-crash
              ${here}/../scenarios/course/upgrades.yaml
              ${here}/scenarios/rules/controllers/lag-with-an-isolated-controller.yaml
              ${page}/joins-around-a-frame.yaml --seeds 1..1)
kafkasim_test(diagram_groups ${python} ${page}/diagram_state.py ${program} ${page}/consumer-faults.yaml
              --steps 40)
kafkasim_test(report_server ${pytest} ${here}/report/server)
kafkasim_test(diagram_links ${pytest} ${page}/test_diagram_links.py ${page}/test_diagram_consumers.py)
kafkasim_test(steps ${pytest} ${page}/test_steps.py)
kafkasim_test(challenge_files ${pytest} ${page}/test_challenge_files.py)
kafkasim_test(shown-figures ${pytest} ${page}/test_shown_figures.py)
kafkasim_test(exercises ${pytest} ${here}/commands/exercises/test_shipped.py)
kafkasim_test(exercise_command ${pytest} ${here}/commands/exercises/test_command.py)
kafkasim_test(exercise_files ${pytest} ${here}/commands/exercises/test_teacher_files.py)
kafkasim_test(review ${pytest} ${here}/sim/advice/review)
kafkasim_test(why-confirmation ${pytest} ${here}/sim/advice/why/test_confirmation.py)
kafkasim_test(messages ${pytest} ${here}/sim/cli/test_messages.py)
kafkasim_test(options ${pytest} ${here}/sim/cli/test_options.py)
kafkasim_test(labels ${pytest} ${here}/commands/labels)
kafkasim_test(wording ${pytest} ${here}/commands/wording)
kafkasim_test(sweep_table ${pytest} ${here}/sim/experiments/sweep/test_sweep_table.py)
kafkasim_test(hints ${pytest} ${here}/commands/hints)
kafkasim_test(cluster_arguments ${python} ${here}/many_machines/arguments.py ${program})
kafkasim_test(file_names ${python} ${here}/commands/files/names ${program})
kafkasim_test(file_protection ${python} ${here}/commands/files/protection ${program})
kafkasim_test(answer_search ${python} ${here}/commands/search/check ${program})
kafkasim_test(own_lessons ${here}/commands/files/own_lessons ${program})
kafkasim_test(small_stack ${here}/small_stack ${program})
kafkasim_test(setup ${here}/packages/setup_check)
kafkasim_test(soak ${pytest} ${here}/long/test_soak.py)
kafkasim_test(pytest_example ${pytest} ${PROJECT_SOURCE_DIR}/docs/examples)
kafkasim_test(long_runs ${pytest} ${here}/commands/focus/test_long_runs.py)
kafkasim_test(start_up ${pytest} ${here}/sim/record/result/test_start_up.py)
kafkasim_test(warnings ${pytest} ${here}/sim/record/result/test_warnings.py)
kafkasim_test(measurements ${pytest} ${here}/scenarios/test_measurements.py)
kafkasim_test(ledger ${pytest} ${here}/scenarios/test_ledger.py)
kafkasim_test(record_identity ${pytest} ${here}/scenarios/test_record_identity.py)
kafkasim_test(hidden_waits ${pytest} ${here}/scenarios/test_hidden_waits.py)
kafkasim_test(timeline ${pytest} ${here}/scenarios/test_timeline.py)
kafkasim_test(figures ${pytest} ${here}/sim/run/figures/test_figures.py)
kafkasim_test(pasted ${pytest} ${here}/sim/import/test_pasted.py)
kafkasim_test(pasted_tables ${pytest} ${here}/sim/import/test_tables.py)
kafkasim_test(pasted_lines ${pytest} ${here}/sim/import/test_lines.py)
kafkasim_test(import_review ${pytest} ${here}/sim/import/test_review.py)
kafkasim_test(import_clients ${pytest} ${here}/sim/import/test_clients.py)
kafkasim_test(import_guesses ${pytest} ${here}/sim/import/test_guesses.py)
kafkasim_test(import_runs ${pytest} ${here}/sim/import/test_runs.py)
kafkasim_test(practice ${pytest} ${here}/sim/cli/test_practice.py)
kafkasim_test(new_scenario ${pytest} ${here}/sim/cli/test_new.py)
kafkasim_test(released-files ${pytest} ${here}/released)
kafkasim_test(renamed ${pytest} ${here}/sim/cli/test_renamed.py)
kafkasim_test(layers ${python} ${here}/tidy/layers)
if(NOT KAFKASIM_SANITIZE AND NOT KAFKASIM_SANITIZE_THREADS)  # they cannot work under the memory limit of chaos/commands
  kafkasim_test(chaos_planted_faults ${pytest} ${here}/chaos/test_planted_faults.py)
else()
  set_tests_properties(report_server PROPERTIES ENVIRONMENT KAFKASIM_SANITIZED=1)
endif()
set_tests_properties(kafkasim_tests whole_runs playground PROPERTIES COST 100)  # they start first

kafkasim_program_objects(objects)
file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/objects.txt CONTENT "$<JOIN:${objects},\n>\n")  # for tidy/libraries
