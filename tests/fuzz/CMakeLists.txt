# Bad input. kafkasim_mutations reads damaged copies of scenarios; without --most it reads all of them, which takes
# minutes. kafkasim_fuzzer is the libFuzzer program (preset `fuzz`, see tests/fuzz/run).
# With --parsers it reads generated expressions and subscription patterns.
kafkasim_test_program(kafkasim_mutations attempt.cpp mutations.cpp parsers.cpp)
set(corpus ${PROJECT_SOURCE_DIR}/scenarios ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
add_test(NAME mutations COMMAND kafkasim_mutations --most 1000 ${corpus})
add_test(NAME mutations_long COMMAND kafkasim_mutations --most 6000 ${corpus})
add_test(NAME parser_mutations COMMAND kafkasim_mutations --parsers --most 1000)
add_test(NAME parser_mutations_long COMMAND kafkasim_mutations --parsers --most 4000)

# Random requests of real clients, with a whole cluster behind the gateway.
kafkasim_test_program(kafkasim_requests ../support/scripted_client.cpp requests.cpp)
add_test(NAME requests COMMAND kafkasim_requests 1 8)
add_test(NAME requests_long COMMAND kafkasim_requests 9 600)
set_tests_properties(mutations_long parser_mutations_long requests_long PROPERTIES LABELS long)

if(KAFKASIM_FUZZ)
  kafkasim_test_program(kafkasim_fuzzer ../support/scripted_client.cpp attempt.cpp fuzzer.cpp)
  target_link_options(kafkasim_fuzzer PRIVATE -fsanitize=fuzzer)
endif()
