# The common paths, from a producer's send() to a consumer's poll(), are compiled twice: a first program counts what they
# execute in the scenarios of this folder, and by that g++ decides what to inline and which branches to put out of the
# way. Results are the same bytes with and without.
if(KAFKASIM_TUNED AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_BUILD_TYPE STREQUAL Release AND CMAKE_UNITY_BUILD
   AND NOT (KAFKASIM_SANITIZE OR KAFKASIM_COVERAGE OR CMAKE_CROSSCOMPILING))
  set(TUNING ${CMAKE_BINARY_DIR}/tuning)
endif()

# The sources on them; those of each library are one unit, so that a step may be inlined in the one before.
set(PATH_core
    "broker" "broker/(fetcher_.*|replica_(fetch|follow|produce))" "replication/.*" "log/(log|log_read|producer_state)"
    "network/(deadlines|network_client)" "protocol/(effects|message|metadata_records)"
    "client/(client_metadata|consumer|producer)"
    "client/producer/(accumulator.*|completion|murmur2|producer_batch|send|sender|sequences|wake)"
    "client/consumer/(application|fetcher|heartbeat_thread|membership|outcomes|poll_loop|subscription_state|transport)")
set(PATH_sim
    "(retire|simulation|view)" "kernel/(chooser|event_queue)" "net/network" "host/(costs|effects|host|runtime_.*|sockets)"
    "workload/(consumer_steps|drivers|generated_records|producer_(answers|driver|wake)|traffic)"
    "check/(histogram|history.*|interval_set|invariants|latency_split|read_log)" "report/(chronicle|chronicle_clients|lag_meter)")

# Takes them out of the list `sources` of the library of `top`.
function(kafkasim_take_path sources top)
  if(NOT TUNING)
    return()
  endif()
  list(JOIN PATH_${top} "|" pattern)
  set(taken ${${sources}})
  list(FILTER taken INCLUDE REGEX "^${top}/(${pattern})\\.cpp$")
  list(REMOVE_ITEM ${sources} ${taken})
  set(${sources} ${${sources}} PARENT_SCOPE)
  list(TRANSFORM taken REPLACE ".+" "#include \"\\0\"\n")
  list(JOIN taken "" text)
  file(CONFIGURE OUTPUT ${TUNING}/${top}.cpp CONTENT "${text}")
endfunction()

# The objects `name`: the path of `top`, compiled as its library is, and with further options.
function(kafkasim_path name top)
  add_library(${name} OBJECT ${TUNING}/${top}.cpp)
  # The counts lie at TUNING/top.gcda, and name local functions by that place: it is the same both times. No cache
  # would know that they are an input.
  target_compile_options(${name} PRIVATE "SHELL:-dumpdir \"${TUNING}/\" -dumpbase ${top}" -fno-plt ${ARGN})
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF CXX_COMPILER_LAUNCHER "")
  target_link_libraries(${name} PRIVATE $<$<STREQUAL:${top},sim>:kafkasim_sim> kafkasim_core)
endfunction()

# Gives kafkasim_system and kafkasim_all what was taken out.
function(kafkasim_tune_paths)
  if(NOT TUNING)
    return()
  endif()
  add_executable(kafkasim_learner sim/cli/main.cpp)
  set_target_properties(kafkasim_learner PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${TUNING})
  target_link_libraries(kafkasim_learner PRIVATE kafkasim_sim gcov)
  file(GLOB lessons CONFIGURE_DEPENDS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/*.yaml)
  add_custom_command(OUTPUT ${TUNING}/learned BYPRODUCTS ${TUNING}/core.counts.hpp ${TUNING}/sim.counts.hpp VERBATIM
                     DEPENDS kafkasim_learner ${lessons} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/learn.cmake
                     COMMAND ${CMAKE_COMMAND} -D TUNING=${TUNING} -P ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/learn.cmake
                     COMMENT "Counting what the common paths execute")
  add_custom_target(kafkasim_counts DEPENDS ${TUNING}/learned)
  foreach(top core sim)
    kafkasim_path(kafkasim_${top}_counting ${top} -fprofile-arcs)
    target_sources(kafkasim_learner PRIVATE $<TARGET_OBJECTS:kafkasim_${top}_counting>)
    # What no scenario of this folder executes is compiled as it would be without.
    kafkasim_path(kafkasim_${top}_path ${top} -fbranch-probabilities -fprofile-correction -fprofile-partial-training -Wno-missing-profile
                  -finline-functions "SHELL:--param max-inline-insns-auto=100" "SHELL:--param max-inline-insns-single=300"
                  "SHELL:--param inline-unit-growth=100" "SHELL:-include \"${TUNING}/${top}.counts.hpp\"")
    add_dependencies(kafkasim_${top}_path kafkasim_counts)
  endforeach()
  target_sources(kafkasim_system INTERFACE $<TARGET_OBJECTS:kafkasim_core_path>)
  target_sources(kafkasim_all INTERFACE $<TARGET_OBJECTS:kafkasim_sim_path>)
endfunction()
