# Chooses the compiler of a new build directory. The top-level CMakeLists.txt includes this file before project().
option(KAFKASIM_PREFER_CLANG "Use clang if it is installed and neither CXX nor CMAKE_CXX_COMPILER is set" OFF)
if(KAFKASIM_PREFER_CLANG AND NOT CMAKE_CXX_COMPILER AND "$ENV{CXX}" STREQUAL "" AND NOT CMAKE_TOOLCHAIN_FILE)
  find_program(KAFKASIM_CLANG NAMES clang++-22 clang++-19 clang++)
  if(KAFKASIM_CLANG)
    set(CMAKE_CXX_COMPILER ${KAFKASIM_CLANG})
  endif()
endif()
