# Finds the third-party libraries. The program uses only header-only parts of Boost: Graph, Random, Container and more.

# d3 draws the HTML report.
find_file(D3_JS d3.min.js DOC "d3.min.js of d3 version 5 (Debian: node-d3)" NO_CMAKE_FIND_ROOT_PATH
          PATHS ${CMAKE_PREFIX_PATH} ENV CONDA_PREFIX /usr /usr/local /opt/homebrew
          PATH_SUFFIXES share/nodejs/d3/dist lib/node_modules/d3/dist)
if(EXISTS ${D3_JS})
  file(STRINGS ${D3_JS} d3_banner LIMIT_COUNT 1 LIMIT_INPUT 200)
endif()
if(NOT d3_banner MATCHES " v5\\.")
  set(found ${D3_JS})
  unset(D3_JS CACHE)  # the next run searches again
  message(FATAL_ERROR "kafkasim needs d3 version 5, but D3_JS is ${found}. Install Debian's node-d3, or run "
                      "`npm install -g d3@5`. See docs/install.md.")
endif()

if(EMSCRIPTEN)
  include(${PROJECT_SOURCE_DIR}/sim/web/wasm/dependencies.cmake)
  return()
endif()

find_package(Threads REQUIRED)
# Packages with only Boost's headers, such as conda-forge's, have no CMake files.
find_path(Boost_INCLUDE_DIR boost/graph/adjacency_list.hpp HINTS ${BOOST_ROOT} ENV BOOST_ROOT PATH_SUFFIXES include
          DOC "The headers of Boost 1.74 or later" REQUIRED)
add_library(Boost::headers INTERFACE IMPORTED)
target_include_directories(Boost::headers INTERFACE ${Boost_INCLUDE_DIR})
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)
find_package(yaml-cpp REQUIRED)
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(PCRE2 REQUIRED IMPORTED_TARGET libpcre2-32>=10.39)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
# The other codecs of `kafkasim serve`.
find_package(ZLIB REQUIRED)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
find_path(SNAPPY_INCLUDE_DIR snappy-c.h REQUIRED)
find_library(SNAPPY_LIBRARY snappy DOC "libsnappy (Debian: libsnappy-dev)" REQUIRED)
add_library(kafkasim_snappy INTERFACE)
target_include_directories(kafkasim_snappy SYSTEM INTERFACE ${SNAPPY_INCLUDE_DIR})
target_link_libraries(kafkasim_snappy INTERFACE ${SNAPPY_LIBRARY})
find_package(OpenSSL 3 REQUIRED)
# conda-forge has cpp-httplib as a header only. Debian has a shared library, which needs the options of pkg-config.
add_library(kafkasim_httplib INTERFACE)
find_path(HTTPLIB_INCLUDE_DIR httplib.h DOC "The header of cpp-httplib (Debian: libcpp-httplib-dev)" REQUIRED)
file(STRINGS ${HTTPLIB_INCLUDE_DIR}/httplib.h HTTPLIB_IS_HEADER_ONLY REGEX "^inline Server::Server" LIMIT_COUNT 1)
if(HTTPLIB_IS_HEADER_ONLY)
  target_include_directories(kafkasim_httplib SYSTEM INTERFACE ${HTTPLIB_INCLUDE_DIR})
else()
  pkg_check_modules(CPP_HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib>=0.10.3)
  target_link_libraries(kafkasim_httplib INTERFACE PkgConfig::CPP_HTTPLIB)
endif()
if(NOT TARGET yaml-cpp::yaml-cpp)  # before version 0.8
  add_library(yaml-cpp::yaml-cpp ALIAS yaml-cpp)
endif()

# tcmalloc makes runs faster and does not change results. The sanitizers have their own allocator.
add_library(kafkasim_allocator INTERFACE)
find_library(TCMALLOC tcmalloc_minimal DOC "libtcmalloc_minimal (Debian: libgoogle-perftools-dev)")
find_path(TCMALLOC_HEADERS gperftools/malloc_extension.h)
if(TCMALLOC AND CMAKE_SYSTEM_NAME STREQUAL Linux AND NOT (KAFKASIM_SANITIZE OR KAFKASIM_SANITIZE_THREADS OR KAFKASIM_FUZZ))
  target_link_libraries(kafkasim_allocator INTERFACE -Wl,--push-state,--no-as-needed ${TCMALLOC} -Wl,--pop-state)
  set(KAFKASIM_USES_TCMALLOC ${TCMALLOC_HEADERS})
endif()
