find_package(Catch2 REQUIRED)
add_compile_definitions(KAFKASIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}" KAFKASIM_BINARY_DIR="${PROJECT_BINARY_DIR}")
add_subdirectory(bench EXCLUDE_FROM_ALL)
if(KAFKASIM_WERROR AND KAFKASIM_UNITY)  # in one unit, a local name may shadow a constant of another test file
  add_compile_options(-Wno-shadow)
endif()
if(KAFKASIM_WERROR AND CMAKE_CXX_COMPILER_ID MATCHES Clang)  # clang 22 reports __COUNTER__ in the macros of Catch2
  add_compile_options(-Wno-c2y-extensions -Wno-unknown-warning-option)
endif()

# KAFKASIM_PARTS also accepts these names from earlier releases. Each one stands for the folders after the colon.
set(renamed_parts
  sim/check:sim/run/check,sim/run/history,sim/run/world sim/cli:sim/commands/cli sim/closed_forms:closed_forms
  sim/disk:sim/run/disk sim/explore:sim/commands/explore sim/fault:sim/run/timeline sim/host:sim/run/host
  sim/import:sim/scenario/import sim/kernel:sim/run/kernel sim/net:sim/run/net sim/plot:sim/present/plot
  sim/measure:sim/run/expect,sim/run/metrics,sim/scenario/expression sim/report:sim/common,sim/present,sim/record
  sim/report/page:sim/present/page sim/result:sim/record/result sim/facts:sim/record sim/scenarios:scenarios
  sim/search:sim/commands/search sim/story:sim/analysis/story sim/text:sim/common/text sim/verdict:sim/run/check
  sim/web:sim/commands/web sim/why:sim/commands/why,sim/commands/whatif,sim/commands/state
  sim/workload:sim/run/workload,sim/run/queues)
foreach(row IN LISTS renamed_parts)
  string(REGEX REPLACE "[:,]" ";" folders ${row})
  list(POP_FRONT folders old_name)
  if(old_name IN_LIST KAFKASIM_PARTS)
    list(REMOVE_ITEM KAFKASIM_PARTS ${old_name})
    list(APPEND KAFKASIM_PARTS ${folders})
  endif()
endforeach()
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

# Three processes share the unit tests: the shipped scenarios, the other whole runs, and the rest.
add_test(NAME shipped_scenarios COMMAND kafkasim_tests "[scenarios][determinism]")
add_test(NAME whole_runs COMMAND kafkasim_tests
         "[scenarios]~[determinism]~[.],[released]~[.],[reality]~[.],[asking]~[.],[why]~[.],[closed-forms]~[.]")
add_test(NAME kafkasim_tests COMMAND kafkasim_tests
         "~[scenarios]~[released]~[reality]~[asking]~[why]~[closed-forms]~[.]")
if(KAFKASIM_PARTS)
  return()
endif()

# Debian installs its Python packages for /usr/bin/python3, which need not be the first one on the PATH.
find_program(KAFKASIM_PYTHON python3 HINTS ENV CONDA_PREFIX /usr PATH_SUFFIXES bin REQUIRED)
add_subdirectory(golden)
add_subdirectory(chaos)
add_subdirectory(fuzz)
add_subdirectory(same_bytes)
add_subdirectory(docs)

set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(program $<TARGET_FILE:kafkasim>)
set(scenarios ${PROJECT_SOURCE_DIR}/scenarios)
add_test(NAME schema COMMAND ${KAFKASIM_PYTHON} ${here}/schema_check.py ${program} ${scenarios})
add_test(NAME docs COMMAND ${KAFKASIM_PYTHON} ${here}/docs/refresh --check --sample 8 --program ${program})
set(chaos_commands ${KAFKASIM_PYTHON} ${here}/chaos/commands ${program} --jobs 1)
if(KAFKASIM_SANITIZE)
  list(APPEND chaos_commands --sanitized --seconds 300)
endif()
add_test(NAME chaos_commands COMMAND ${chaos_commands} --seeds 1..5)
add_test(NAME same_numbers COMMAND ${KAFKASIM_PYTHON} ${here}/scenarios/same_numbers.py ${program} --sample 24)
add_test(NAME monitoring COMMAND ${KAFKASIM_PYTHON} ${here}/monitoring/check.py ${program})
add_test(NAME reality COMMAND ${KAFKASIM_PYTHON} ${here}/reality/compare.py --check --sample 8 --program ${program})
add_test(NAME recorded_lessons COMMAND ${KAFKASIM_PYTHON} ${here}/reality/lessons.py --check --sample 8 --program ${program})
add_test(NAME recorder COMMAND ${KAFKASIM_PYTHON} ${here}/reality/rig_test.py)
add_test(NAME pages COMMAND ${KAFKASIM_PYTHON} ${here}/page/pages.py ${program} ${scenarios} --some)
add_test(NAME live_pages COMMAND ${KAFKASIM_PYTHON} ${here}/page/live.py ${program})
add_test(NAME determinism COMMAND ${KAFKASIM_PYTHON} ${here}/determinism release)
add_test(NAME packages COMMAND ${here}/packages/check ${PROJECT_BINARY_DIR} --install-only)
add_test(NAME cluster_arguments COMMAND ${KAFKASIM_PYTHON} -B ${here}/cluster/arguments.py ${program})
add_test(NAME kills COMMAND ${KAFKASIM_PYTHON} ${here}/files/kills ${program} --sample 3)
add_test(NAME course COMMAND ${KAFKASIM_PYTHON} ${here}/docs/course.py ${program})
add_test(NAME file_names COMMAND ${KAFKASIM_PYTHON} ${here}/files/names ${program})
add_test(NAME setup COMMAND ${here}/packages/setup_check)
set(pytest ${KAFKASIM_PYTHON} -B -m pytest -q -p no:cacheprovider)
add_test(NAME real_clients COMMAND ${pytest} ${here}/serve/test_clients.py)
add_test(NAME application_bugs COMMAND ${pytest} ${here}/serve/test_bugs.py)
add_test(NAME pytest_example COMMAND ${pytest} ${PROJECT_SOURCE_DIR}/docs/examples)

kafkasim_program_objects(objects)
file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/objects.txt CONTENT "$<JOIN:${objects},\n>\n")
add_test(NAME libraries COMMAND ${KAFKASIM_PYTHON} ${here}/tidy/libraries ${PROJECT_BINARY_DIR}/objects.txt)
add_test(NAME budget COMMAND ${pytest} ${here}/budget/test_check.py)
add_test(NAME layers COMMAND ${KAFKASIM_PYTHON} ${here}/tidy/layers)
add_test(NAME vocabulary COMMAND ${KAFKASIM_PYTHON} ${here}/tidy/vocabulary)

# Only `tests/run --long` runs these.
add_test(NAME page_sources COMMAND ${here}/page/check)  # .ci/run calls it with the other linters
add_test(NAME answers COMMAND kafkasim_tests "[answers-of-further-seeds]")
add_test(NAME many_seeds COMMAND kafkasim_tests "[many-seeds]")
add_test(NAME chaos_commands_long COMMAND ${chaos_commands} --seeds 6..40)
add_test(NAME kills_long COMMAND ${KAFKASIM_PYTHON} ${here}/files/kills ${program})
add_test(NAME packages_long COMMAND ${here}/packages/check ${PROJECT_BINARY_DIR})
add_test(NAME mutants COMMAND ${KAFKASIM_PYTHON} ${here}/determinism mutants)
add_test(NAME install_from_git COMMAND ${here}/packages/from_git)
add_test(NAME lesson_commands COMMAND ${KAFKASIM_PYTHON} ${here}/chaos/lessons ${program})
add_test(NAME sweep_over_ssh COMMAND ${KAFKASIM_PYTHON} -B ${here}/cluster/over_ssh.py ${program})
add_test(NAME sweep_on_slurm COMMAND ${KAFKASIM_PYTHON} -B ${here}/cluster/on_slurm.py ${program})
add_test(NAME studies COMMAND ${KAFKASIM_PYTHON} ${here}/docs/studies.py ${program})
add_test(NAME registry_clients COMMAND ${pytest} ${here}/serve/test_registries.py)
set_tests_properties(registry_clients PROPERTIES LABELS long TIMEOUT 3600)
set_tests_properties(real_clients application_bugs pytest_example registry_clients PROPERTIES
                     ENVIRONMENT_MODIFICATION "PATH=path_list_prepend:$<TARGET_FILE_DIR:kafkasim>")
set_tests_properties(sweep_over_ssh sweep_on_slurm PROPERTIES LABELS long SKIP_RETURN_CODE 77)
set_tests_properties(page_sources lesson_commands answers many_seeds chaos_commands_long mutants install_from_git studies
                     packages_long kills_long PROPERTIES LABELS long)

set_tests_properties(recorder page_sources pages live_pages monitoring install_from_git libraries kills kills_long
                     PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(shipped_scenarios whole_runs pages kafkasim_tests docs PROPERTIES COST 100)  # they start first
set_tests_properties(determinism mutants PROPERTIES RESOURCE_LOCK release)  # both bring build/release up to date
