# Chooses the compiler of a new build directory. The top-level CMakeLists.txt includes this file before project().
set(KAFKASIM_PREFER_CLANG OFF CACHE STRING
    "ON uses clang if it is installed and neither CXX nor CMAKE_CXX_COMPILER is set. ALWAYS ignores CXX and needs clang.")
if(CMAKE_CXX_COMPILER OR CMAKE_TOOLCHAIN_FILE OR KAFKASIM_TUNED OR KAFKASIM_COVERAGE)  # the last two need g++
  return()
endif()
set(names clang++-22 clang++-19 clang++)
if(KAFKASIM_PREFER_CLANG STREQUAL ALWAYS)
  find_program(KAFKASIM_CLANG NAMES ${names} REQUIRED)
elseif(KAFKASIM_PREFER_CLANG AND "$ENV{CXX}" STREQUAL "")
  find_program(KAFKASIM_CLANG NAMES ${names})
endif()
if(KAFKASIM_CLANG)
  set(CMAKE_CXX_COMPILER ${KAFKASIM_CLANG})
endif()
