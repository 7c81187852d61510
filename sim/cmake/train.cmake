# Runs the training scenarios with the instrumented program, which writes its profile to BUILD/profile.
#   cmake -D BUILD=DIRECTORY -P train.cmake
file(REMOVE_RECURSE ${BUILD}/profile)
file(GLOB scenarios ${CMAKE_CURRENT_LIST_DIR}/training/*.yaml)
foreach(scenario IN LISTS scenarios)  # one process each, because the counters are not thread-safe
  execute_process(COMMAND ${BUILD}/bin/kafkasim run ${scenario} OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
endforeach()
