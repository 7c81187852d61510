# The third-party libraries for Emscripten, under the target names of a native build. Debian's headers serve both.
set(headers ${PROJECT_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${headers})
foreach(name boost nlohmann fmt spdlog xxhash.h xxh3.h)  # /usr/include itself also holds the native C library
  file(CREATE_LINK /usr/include/${name} ${headers}/${name} SYMBOLIC)
endforeach()
foreach(target Boost::headers fmt::fmt nlohmann_json::nlohmann_json PkgConfig::XXHASH spdlog::spdlog Threads::Threads)
  add_library(${target} INTERFACE IMPORTED)
  target_include_directories(${target} INTERFACE ${headers})
endforeach()
add_library(kafkasim_allocator INTERFACE)
target_compile_definitions(Boost::headers INTERFACE BOOST_NO_CXX98_FUNCTION_BASE)  # libc++ has no unary_function
target_compile_definitions(fmt::fmt INTERFACE FMT_HEADER_ONLY)
target_compile_definitions(spdlog::spdlog INTERFACE SPDLOG_FMT_EXTERNAL SPDLOG_NO_TLS)

# Debian has only native binaries of the other libraries, so this build compiles their source packages.
function(kafkasim_find_source package out)
  file(GLOB folder ${PROJECT_BINARY_DIR}/${package}-*/src)
  if(NOT folder)
    message(FATAL_ERROR "${PROJECT_BINARY_DIR} lacks the source of ${package}. `.ci/prepare --packages playground` "
                        "gets it for build/web. For another directory, run `apt-get source ${package}` there.")
  endif()
  set(${out} ${folder} PARENT_SCOPE)
endfunction()

kafkasim_find_source(yaml-cpp yaml_source)
file(GLOB yaml_files ${yaml_source}/*.cpp)
add_library(yaml STATIC ${yaml_files})
add_library(yaml-cpp::yaml-cpp ALIAS yaml)
set_target_properties(yaml PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 16)
target_compile_options(yaml PRIVATE -w)
target_compile_definitions(yaml PUBLIC YAML_CPP_STATIC_DEFINE)
target_include_directories(yaml SYSTEM PUBLIC ${yaml_source}/../include)

# This follows PCRE2's file NON-AUTOTOOLS-BUILD.
enable_language(C)
kafkasim_find_source(pcre2 pcre2_source)
set(pcre2_generated ${PROJECT_BINARY_DIR}/pcre2)
configure_file(${pcre2_source}/config.h.generic ${pcre2_generated}/config.h COPYONLY)
configure_file(${pcre2_source}/pcre2.h.generic ${pcre2_generated}/pcre2.h COPYONLY)
configure_file(${pcre2_source}/pcre2_chartables.c.dist ${pcre2_generated}/pcre2_chartables.c COPYONLY)
file(GLOB pcre2_files ${pcre2_source}/pcre2_*.c)
list(FILTER pcre2_files EXCLUDE REGEX "_(dftables|fuzzsupport|jit_match|jit_misc|jit_test|printint|ucptables)\\.c$")
add_library(pcre2 STATIC ${pcre2_files} ${pcre2_generated}/pcre2_chartables.c)
add_library(PkgConfig::PCRE2 ALIAS pcre2)
set_target_properties(pcre2 PROPERTIES COMPILE_OPTIONS -w)  # replaces the options for C++
target_compile_definitions(pcre2 PRIVATE HAVE_CONFIG_H HAVE_MEMMOVE PCRE2_CODE_UNIT_WIDTH=32 SUPPORT_UNICODE)
target_include_directories(pcre2 SYSTEM PUBLIC ${pcre2_generated})
target_include_directories(pcre2 PRIVATE ${pcre2_source})
