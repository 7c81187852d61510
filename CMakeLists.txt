cmake_minimum_required(VERSION 3.20)
project(kafkasim VERSION 0.3.0 LANGUAGES CXX
        DESCRIPTION "Deterministic discrete-event simulator of an Apache Kafka cluster")

option(KAFKASIM_WERROR "Enable compiler warnings and treat them as errors" OFF)
option(KAFKASIM_TUNED "Use profile-guided optimization (g++ release builds; compiles the program twice)" OFF)
option(KAFKASIM_SANITIZE "Enable the address and undefined behaviour sanitizers" OFF)
option(KAFKASIM_FUZZ "Build the libFuzzer targets (clang)" OFF)
option(KAFKASIM_COVERAGE "Count the executed lines of core/ (gcov)" OFF)
option(KAFKASIM_PCH "Use precompiled headers" ON)
option(KAFKASIM_UNITY "Compile the sources of a module together" ON)
set(KAFKASIM_PARTS "" CACHE STRING "Build only the unit tests of these folders (core/log;sim/run/kernel); empty means all")
if(KAFKASIM_PARTS OR KAFKASIM_FUZZ OR KAFKASIM_COVERAGE)  # these options are about tests
  option(KAFKASIM_TESTS "Build the tests" ON)
else()
  option(KAFKASIM_TESTS "Build the tests" OFF)
endif()

include(sim/cmake/compiler.cmake)
include(sim/cmake/dependencies.cmake)
include(sim/cmake/pgo.cmake)
include(sim/cmake/module.cmake)

add_subdirectory(core)
add_subdirectory(sim)
if(EMSCRIPTEN)
  return()
endif()

include(sim/cmake/install.cmake)
if(KAFKASIM_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
