cmake_minimum_required(VERSION 3.20)
project(kafkasim VERSION 0.1.0 LANGUAGES CXX
        DESCRIPTION "Deterministic discrete-event simulator of an Apache Kafka cluster")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release)
endif()
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

option(KAFKASIM_TESTS "Build the tests" ON)
option(KAFKASIM_SANITIZE "Address and undefined behaviour sanitizers" OFF)
option(KAFKASIM_FUZZ "libFuzzer targets (clang)" OFF)
option(KAFKASIM_COVERAGE "Count which lines of core are executed (gcov)" OFF)
option(KAFKASIM_TUNED "Release builds with g++: compile the common paths by what they execute (tests/bench/tuning)" ON)
# A subset of the folders, to work on one part of the tree alone; empty = everything.
set(KAFKASIM_PARTS "" CACHE STRING "Folders to build (core/log;sim/kernel;...); empty = all")

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # Without this leave ccache would pass over every file that begins with a precompiled header.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
endif()

# Compiled alone: what emits the large variants, and what has members of types of its own.
set(ALONE core/protocol/effects.cpp sim/kernel/trace.cpp)

if(EMSCRIPTEN)  # preset `web`
  add_subdirectory(sim/web)
  return()
endif()

# Same bytes everywhere: no contraction of floating point, no machine-dependent code generation.
add_compile_options(-Wall -Wextra -Wpedantic -Werror -Wshadow -Wconversion -Wno-sign-conversion
                    -ffp-contract=off -fno-fast-math)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # g++ 12 takes the unused alternatives of a moved variant for uninitialised (GCC bug 105562 and its kin), and sees
  # overlaps in `"[" + text` that are not there (105651), and reads and copies behind the inner buffer of a small_vector
  # that is copied, or of a short string (105329). Which ones, depends even on how long the path of this directory is.
  add_compile_options(-Wno-maybe-uninitialized -Wno-restrict -Wno-stringop-overread -Wno-stringop-overflow -Wno-array-bounds)
  # Collecting garbage takes a tenth of g++'s time, and a batch needs little more memory without (1.3 GB).
  add_compile_options("SHELL:--param ggc-min-heapsize=4000000")
endif()
if(KAFKASIM_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    add_compile_options(-fsanitize-ignorelist=${CMAKE_SOURCE_DIR}/tests/fuzz/ignored.txt)
  endif()
endif()
if(KAFKASIM_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()



find_package(Threads REQUIRED)
find_package(Boost 1.74 REQUIRED COMPONENTS graph random)
find_package(spdlog REQUIRED)
find_package(fmt REQUIRED)
find_package(yaml-cpp REQUIRED)
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
if(TARGET yaml-cpp::yaml-cpp)
  set(YAML_CPP yaml-cpp::yaml-cpp)
else()
  set(YAML_CPP yaml-cpp)
endif()

# A quicker malloc where it is there; results are the same bytes without it. Sanitizers bring their own.
find_library(TCMALLOC tcmalloc_minimal DOC "libtcmalloc_minimal (Debian: libgoogle-perftools-dev)")
if(TCMALLOC AND NOT KAFKASIM_SANITIZE AND NOT KAFKASIM_FUZZ)
  set(ALLOCATOR -Wl,--push-state,--no-as-needed ${TCMALLOC} -Wl,--pop-state)
endif()

# Whatever sees an Outbox instantiates the large variants of effects, notes and messages: most of the work of compiling.
# It is done once per library, in a precompiled header. g++ instantiates what that header's inline functions need again for
# each thing that it compiles, three seconds of work: so it reads sources in batches. KAFKASIM_PCH and KAFKASIM_UNITY are off
# in preset `clang`, so that no file lives off another's includes.
option(KAFKASIM_PCH "Precompile what nearly every source includes" ON)
option(KAFKASIM_UNITY "Compile sources in batches" ON)
if(KAFKASIM_UNITY AND NOT KAFKASIM_PARTS)
  set(CMAKE_UNITY_BUILD ON)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 24)
endif()

# Batches of neighbours in one room, so that a new file moves none but those behind it in its room.
function(kafkasim_batches target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  foreach(source IN LISTS ARGN)
    if(source IN_LIST ALONE)
      continue()
    endif()
    string(REGEX MATCH "^[a-z]+(/[a-z]+/(names)?)?" room ${source})  # the tables of names lie by themselves
    string(MAKE_C_IDENTIFIER "${room}" room)
    if(NOT room STREQUAL last)
      set(last ${room})
      set(in_room 0)
    endif()
    math(EXPR batch "${in_room} / 24")
    math(EXPR in_room "${in_room} + 1")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${room}${batch})
  endforeach()
endfunction()
if(NOT KAFKASIM_PCH)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# Sources below one top folder, narrowed to KAFKASIM_PARTS when that is set.
function(kafkasim_sources out top)
  file(GLOB_RECURSE found CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/${top}/*.cpp)
  if(KAFKASIM_PARTS)
    set(kept "")
    foreach(file IN LISTS found)
      foreach(part IN LISTS KAFKASIM_PARTS)
        if(file MATCHES "^${part}(/|\\.)" OR file MATCHES "^tests/${part}(/|_|\\.)")
          list(APPEND kept ${file})
        endif()
      endforeach()
    endforeach()
    set(found ${kept})
  endif()
  list(REMOVE_DUPLICATES found)
  set(${out} ${found} PARENT_SCOPE)
endfunction()

kafkasim_sources(CORE_SOURCES core)
kafkasim_sources(SIM_SOURCES sim)
list(FILTER SIM_SOURCES EXCLUDE REGEX "^sim/cli/main\\.cpp$|^sim/web/")
# The rooms that read files, tell and ask: two thirds of the lines and no step of a run, so they are optimized less.
set(FRONT_SOURCES ${SIM_SOURCES})
set(FRONT_ROOMS "^sim/((cli|explore|import|plot|report|scenario|why)/|simulation_(settings|value))")
list(FILTER FRONT_SOURCES INCLUDE REGEX "${FRONT_ROOMS}")
list(FILTER SIM_SOURCES EXCLUDE REGEX "${FRONT_ROOMS}")
set(WATCHERS sim/report/chronicle.cpp sim/report/chronicle_clients.cpp sim/report/lag_meter.cpp)  # but for these, which look on at each event
list(REMOVE_ITEM FRONT_SOURCES ${WATCHERS})
list(APPEND SIM_SOURCES ${WATCHERS})

include(tests/bench/tuning/tuning.cmake)
kafkasim_take_path(CORE_SOURCES core)
kafkasim_take_path(SIM_SOURCES sim)

set_source_files_properties(${ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Where scenarios and plot scripts are looked for when the program stands outside the source tree.
set_source_files_properties(sim/cli/shipped.cpp PROPERTIES COMPILE_DEFINITIONS "KAFKASIM_SOURCE_DIR=\"${CMAKE_SOURCE_DIR}\"")

# The system: standard library and header-only Boost.Container, nothing of the world.
add_library(kafkasim_core STATIC ${CORE_SOURCES})
target_include_directories(kafkasim_core PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(kafkasim_core PUBLIC Boost::headers)
set_target_properties(kafkasim_core PROPERTIES LINKER_LANGUAGE CXX)
target_precompile_headers(kafkasim_core PRIVATE [["core/broker.hpp"]] [["core/client/admin.hpp"]]
                          [["core/client/consumer.hpp"]] [["core/client/producer.hpp"]]
                          [["core/controller/controller.hpp"]])
if(KAFKASIM_COVERAGE)
  target_compile_options(kafkasim_core PRIVATE -O0 --coverage -fprofile-update=atomic)
  target_link_options(kafkasim_core PUBLIC --coverage)
endif()

# The world and the judge.
add_library(kafkasim_sim STATIC ${SIM_SOURCES})
target_link_libraries(kafkasim_sim PUBLIC kafkasim_core spdlog::spdlog fmt::fmt ${YAML_CPP} CLI11::CLI11
                      nlohmann_json::nlohmann_json Boost::graph Boost::random PkgConfig::XXHASH PkgConfig::ZSTD
                      Threads::Threads)
target_compile_definitions(kafkasim_sim PUBLIC SPDLOG_FMT_EXTERNAL KAFKASIM_VERSION="${PROJECT_VERSION}")
target_precompile_headers(kafkasim_sim PRIVATE <spdlog/spdlog.h> <fmt/format.h> [["sim/world.hpp"]] [["sim/view.hpp"]])
set_target_properties(kafkasim_sim PROPERTIES LINKER_LANGUAGE CXX)

kafkasim_batches(kafkasim_sim ${SIM_SOURCES})

# It is told and asked in the words of both, so each of the two libraries needs the other.
add_library(kafkasim_front STATIC ${FRONT_SOURCES})
target_link_libraries(kafkasim_front PUBLIC kafkasim_sim)
target_link_libraries(kafkasim_sim PUBLIC kafkasim_front)
target_compile_options(kafkasim_front PRIVATE $<$<CONFIG:Release>:-O1>)
target_precompile_headers(kafkasim_front REUSE_FROM kafkasim_sim)
kafkasim_batches(kafkasim_front ${FRONT_SOURCES})

# The page of a run: its sources and d3 stand inside the program.
find_file(D3_JS d3.min.js PATHS /usr/share/nodejs/d3/dist DOC "d3 5 (Debian: node-d3)" REQUIRED)
file(GLOB PAGE_SOURCES CONFIGURE_DEPENDS sim/report/page/*.js sim/report/page/*.css sim/report/page/*.html
     sim/report/page/d3.license sim/report/page/embed.cmake)
add_custom_command(OUTPUT page_assets.cpp DEPENDS ${PAGE_SOURCES} ${D3_JS} VERBATIM
                   COMMAND ${CMAKE_COMMAND} -D OUT=${CMAKE_BINARY_DIR}/page_assets.cpp -D D3=${D3_JS}
                           -P ${CMAKE_SOURCE_DIR}/sim/report/page/embed.cmake)
set_source_files_properties(${CMAKE_BINARY_DIR}/page_assets.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
                            SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS -Wno-overlength-strings)
target_sources(kafkasim_front PRIVATE ${CMAKE_BINARY_DIR}/page_assets.cpp)

# What programs link: the system alone, or everything.
add_library(kafkasim_system INTERFACE)
target_link_libraries(kafkasim_system INTERFACE kafkasim_core)
add_library(kafkasim_all INTERFACE)
target_link_libraries(kafkasim_all INTERFACE kafkasim_system kafkasim_sim)
kafkasim_tune_paths()

if(EXISTS ${CMAKE_SOURCE_DIR}/sim/cli/main.cpp AND NOT KAFKASIM_PARTS)
  add_executable(kafkasim sim/cli/main.cpp)
  target_link_libraries(kafkasim PRIVATE kafkasim_all ${ALLOCATOR})
endif()

# `cmake --install`, and a Debian package (preset `deb`): the program, its scenarios and plots, completion, manual page.
include(GNUInstallDirs)
if(TARGET kafkasim)
  install(TARGETS kafkasim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  install(DIRECTORY scenarios plots DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim
          FILES_MATCHING PATTERN "*.yaml" PATTERN "*.json" PATTERN "*.md" PATTERN "*.gp")
  # The engine for pages and the playground, where preset `web` was built before.
  install(DIRECTORY build/web/live DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim OPTIONAL)
  install(FILES sim/cli/completion/kafkasim.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
          RENAME kafkasim)
  install(FILES sim/cli/completion/_kafkasim DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
  install(FILES sim/cli/completion/kafkasim.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
  install(FILES LICENSE README.md DESTINATION ${CMAKE_INSTALL_DOCDIR})
  install(FILES sim/cli/kafkasim.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
endif()
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "the kafkasim project")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "gnuplot-nox, fonts-dejavu-core")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
include(CPack)

if(KAFKASIM_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
