# Drawn scenarios, swarm style. The tests are a sample; `kafkasim_chaos --seeds 1..10000` runs more (see main.cpp).
kafkasim_test_program(kafkasim_chaos
  applications.cpp clients.cpp control_plane.cpp draft.cpp explanations.cpp failovers.cpp faults.cpp features.cpp
  main.cpp scenario.cpp)

# Adds the test NAME with the seeds 1 to QUICK, and the long test NAME_long with the further seeds up to LAST.
function(kafkasim_chaos_test name quick last)
  math(EXPR next "${quick} + 1")
  add_test(NAME ${name} COMMAND kafkasim_chaos ${ARGN} --seeds 1..${quick})
  add_test(NAME ${name}_long COMMAND kafkasim_chaos ${ARGN} --seeds ${next}..${last})
  set_tests_properties(${name}_long PROPERTIES LABELS long)
endfunction()

kafkasim_chaos_test(chaos 90 4000)
add_test(NAME chaos_coverage COMMAND ${KAFKASIM_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/coverage $<TARGET_FILE:kafkasim>)
add_test(NAME chaos_truncation COMMAND kafkasim_chaos --truncation --seeds 1..100)  # fewer seeds miss the old bugs
kafkasim_chaos_test(chaos_explanations 16 80 --explanations)
# `why` removes a named fault or setting that a rerun refutes. With overlapping faults, the summary can still name one.
kafkasim_chaos_test(chaos_explanations_overlapping 20 1020 --explanations --overlapping --refuted 1)
file(GLOB LESSON_FILES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*/*.yaml)
list(FILTER LESSON_FILES EXCLUDE REGEX "/scenarios/(reality|studies)/[^/]*$")
set(LESSON_SAMPLE ${LESSON_FILES})
list(FILTER LESSON_SAMPLE INCLUDE REGEX "/scenarios/(durability/|course/acks-0)")
add_test(NAME chaos_explanations_lessons COMMAND kafkasim_chaos --explanations --no-reruns ${LESSON_SAMPLE})
add_test(NAME chaos_explanations_lessons_long COMMAND kafkasim_chaos --explanations --refuted 1 ${LESSON_FILES})
set_tests_properties(chaos_explanations_lessons_long PROPERTIES LABELS long)
# What failed once, reduced to what the failure needed.
add_test(NAME chaos_explanations_acl COMMAND kafkasim_chaos --explanations ${CMAKE_CURRENT_SOURCE_DIR}/denied-writes.yaml)
add_test(NAME chaos_explanations_deletion
         COMMAND kafkasim_chaos --explanations --no-reruns ${CMAKE_CURRENT_SOURCE_DIR}/retried-into-a-new-topic.yaml)
file(GLOB CHAOS_FOUND CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/found/*.yaml)
add_test(NAME chaos_found COMMAND kafkasim_chaos ${CHAOS_FOUND})
