# Profile-guided and link-time optimization of the modules marked HOT (KAFKASIM_TUNED; g++ only).
#
# A nested build in training/ compiles an instrumented program and runs the scenarios of sim/cmake/training/. This
# build then compiles with the recorded profile. Results are the same with and without it.
set(KAFKASIM_PGO_OPTIONS "")
if(KAFKASIM_INSTRUMENTED)  # the nested build
  set(KAFKASIM_PGO_OPTIONS -fprofile-generate=${PROJECT_BINARY_DIR}/profile)
  add_link_options(-fprofile-generate)
elseif(KAFKASIM_TUNED AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_BUILD_TYPE STREQUAL Release
       AND NOT (KAFKASIM_SANITIZE OR KAFKASIM_SANITIZE_THREADS OR KAFKASIM_COVERAGE OR CMAKE_CROSSCOMPILING))
  include(ExternalProject)
  set(training ${PROJECT_BINARY_DIR}/training)
  string(REPLACE ";" "|" prefix_path "${CMAKE_PREFIX_PATH}")
  ExternalProject_Add(kafkasim_profile
    SOURCE_DIR ${PROJECT_SOURCE_DIR} BINARY_DIR ${training} BUILD_ALWAYS ON USES_TERMINAL_BUILD ON LIST_SEPARATOR |
    CMAKE_ARGS -DKAFKASIM_INSTRUMENTED=ON -DCMAKE_BUILD_TYPE=Release -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER}
               -DCMAKE_CXX_FLAGS=${CMAKE_CXX_FLAGS} -DCMAKE_CXX_FLAGS_RELEASE=${CMAKE_CXX_FLAGS_RELEASE}
               -DCMAKE_PREFIX_PATH=${prefix_path} -DCCACHE=${CCACHE} -DKAFKASIM_JOBS=${KAFKASIM_JOBS}
               -DKAFKASIM_PCH=${KAFKASIM_PCH} -DKAFKASIM_UNITY=${KAFKASIM_UNITY}
               -DKAFKASIM_UNIT_SIZE=${KAFKASIM_UNIT_SIZE}
    INSTALL_COMMAND ${CMAKE_COMMAND} -D BUILD=${training} -P ${CMAKE_CURRENT_LIST_DIR}/train.cmake)
  # Code that no training scenario executes is optimized as it would be without a profile.
  set(KAFKASIM_PGO_OPTIONS -fprofile-use=${training}/profile -fprofile-partial-training -fprofile-correction
                           -Wno-missing-profile -flto)
  add_link_options(-flto=${KAFKASIM_JOBS})
elseif(KAFKASIM_TUNED)
  message(STATUS "KAFKASIM_TUNED has no effect: it needs a release build with g++, without sanitizers or coverage")
endif()
if(KAFKASIM_PGO_OPTIONS)
  # Both builds must give a profile the same file name.
  list(APPEND KAFKASIM_PGO_OPTIONS -fprofile-prefix-path=${PROJECT_BINARY_DIR} -fno-plt)
endif()

function(kafkasim_optimize_by_profile target)
  if(NOT KAFKASIM_PGO_OPTIONS)
    return()
  endif()
  target_compile_options(${target} PRIVATE ${KAFKASIM_PGO_OPTIONS})
  set_target_properties(${target} PROPERTIES CXX_COMPILER_LAUNCHER "")  # a cached object could hold an old profile
  if(TARGET kafkasim_profile)
    add_dependencies(${target} kafkasim_profile)
  endif()
endfunction()
