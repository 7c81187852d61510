# Drawn scenarios, swarm style. The tests are a sample; `kafkasim_chaos --seeds 1..10000` runs more (see main.cpp).
kafkasim_executable(kafkasim_chaos)
kafkasim_sources(kafkasim_chaos PCH world SOURCES explanations.cpp transport.cpp faults.cpp main.cpp
  SOURCES mirror.cpp schemas.cpp
  SOURCES security.cpp
  SOURCES state_stores.cpp
  SOURCES clients.cpp compression.cpp control_plane.cpp failovers.cpp quotas.cpp scenario.cpp)

add_test(NAME chaos COMMAND kafkasim_chaos --seeds 1..100)
add_test(NAME chaos_long COMMAND kafkasim_chaos --seeds 101..1000)
add_test(NAME chaos_clients COMMAND kafkasim_chaos --clients all --seeds 1..60)
add_test(NAME chaos_clients_long COMMAND kafkasim_chaos --clients all --seeds 61..500)
add_test(NAME chaos_features_clients COMMAND kafkasim_chaos --features --clients all --seeds 1..60)
set_tests_properties(chaos_long chaos_clients_long PROPERTIES LABELS long)
foreach(control quorum zookeeper)
  set(command kafkasim_chaos --control ${control})
  add_test(NAME chaos_${control} COMMAND ${command} --seeds 1..30)
  add_test(NAME chaos_${control}_long COMMAND ${command} --seeds 31..500)
  add_test(NAME chaos_${control}_releases COMMAND ${command} --old-releases --operations --seeds 1..20)
  add_test(NAME chaos_${control}_releases_long COMMAND ${command} --old-releases --operations --seeds 21..300)
  set_tests_properties(chaos_${control}_long chaos_${control}_releases_long PROPERTIES LABELS long)
endforeach()
add_test(NAME chaos_features COMMAND kafkasim_chaos --features --seeds 1..40)
add_test(NAME chaos_truncation COMMAND kafkasim_chaos --truncation --seeds 1..100)
# With more seeds, read each "blame" report: it also appears if a second fault would have caused the same harm.
add_test(NAME chaos_explanations COMMAND kafkasim_chaos --explanations --seeds 1..20)
add_test(NAME chaos_explanations_clients COMMAND kafkasim_chaos --explanations --clients all --seeds 1..20)
add_test(NAME chaos_explanations_quorum COMMAND kafkasim_chaos --explanations --control quorum --seeds 1..8)
add_test(NAME chaos_explanations_zookeeper COMMAND kafkasim_chaos --explanations --control zookeeper --seeds 1..8)
# What failed once, reduced to what the failure needed.
file(GLOB CHAOS_FOUND CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/found/*.yaml)
add_test(NAME chaos_found COMMAND kafkasim_chaos ${CHAOS_FOUND})
