# Drawn scenarios, swarm style. These tests take the first seeds, and tests/soak draws fresh ones.
kafkasim_test_program(kafkasim_chaos
  affected_records.cpp applications.cpp before_fault.cpp clients.cpp control_plane.cpp corruptions.cpp
  delivery_scenario.cpp draft.cpp explanations.cpp failovers.cpp faults.cpp features.cpp main.cpp plain_deliveries.cpp
  wait_property.cpp printed_table.cpp properties.cpp scenario.cpp timeline_property.cpp)

set(here ${CMAKE_CURRENT_SOURCE_DIR})
kafkasim_test(chaos kafkasim_chaos --seeds 1..16)
kafkasim_test(chaos_recovery_with_a_queue kafkasim_chaos --seeds 36415171603)
kafkasim_test(chaos_deliveries kafkasim_chaos --deliveries --seeds 1..30)
kafkasim_test(chaos_deliveries_reused_offsets kafkasim_chaos --deliveries --seeds 29453691449)
kafkasim_test(chaos_coverage ${KAFKASIM_PYTHON} ${here}/coverage $<TARGET_FILE:kafkasim>)
kafkasim_test(chaos_explanations kafkasim_chaos --explanations --seeds 1..2)

# What failed once, reduced to what the failure needed.
file(GLOB found CONFIGURE_DEPENDS ${here}/found/*.yaml)
kafkasim_test(chaos_found kafkasim_chaos ${found})
kafkasim_test(chaos_explanations_acl kafkasim_chaos --explanations ${here}/denied-writes.yaml)
file(GLOB claims CONFIGURE_DEPENDS ${here}/claims/*.yaml)
kafkasim_test(chaos_explanations_claims kafkasim_chaos --explanations --no-reruns ${claims}
              ${PROJECT_SOURCE_DIR}/scenarios/course/acks-0.yaml)
# These also run without each fault that a finding names, and with harmless faults.
file(GLOB reruns CONFIGURE_DEPENDS ${here}/reruns/*.yaml)
kafkasim_test(chaos_explanations_reruns kafkasim_chaos --explanations --harmless ${reruns})
