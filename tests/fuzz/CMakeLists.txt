# Bad input. kafkasim_mutations: damaged copies of scenarios; without --most all of them (minutes). fuzz_read, fuzz_run:
# libFuzzer (preset `fuzz`, see tests/fuzz/run).
add_executable(kafkasim_mutations mutations.cpp attempt.cpp)
set_target_properties(kafkasim_mutations PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin UNITY_BUILD OFF)
target_link_libraries(kafkasim_mutations PRIVATE kafkasim_all)
target_precompile_headers(kafkasim_mutations REUSE_FROM kafkasim_sim)
add_test(NAME mutations COMMAND kafkasim_mutations --most 6000 ${CMAKE_SOURCE_DIR}/scenarios
                                ${CMAKE_CURRENT_SOURCE_DIR}/corpus)

if(KAFKASIM_FUZZ)
  foreach(target read run)
    add_executable(fuzz_${target} ${target}_fuzzer.cpp attempt.cpp)
    set_target_properties(fuzz_${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin UNITY_BUILD OFF)
    target_link_libraries(fuzz_${target} PRIVATE kafkasim_all)
    target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer)
  endforeach()
endif()
