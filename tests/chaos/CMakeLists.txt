# Drawn scenarios, swarm style. The tests are a sample; `kafkasim_chaos --seeds 1..10000` runs more (see main.cpp).
file(GLOB CHAOS_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
add_executable(kafkasim_chaos ${CHAOS_SOURCES})
target_link_libraries(kafkasim_chaos PRIVATE kafkasim_all)
target_precompile_headers(kafkasim_chaos REUSE_FROM kafkasim_sim)
set_target_properties(kafkasim_chaos PROPERTIES UNITY_BUILD OFF)

add_test(NAME chaos COMMAND kafkasim_chaos --seeds 1..100)
# What failed once, reduced to what the failure needed.
file(GLOB CHAOS_FOUND CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/found/*.yaml)
add_test(NAME chaos_found COMMAND kafkasim_chaos ${CHAOS_FOUND})
