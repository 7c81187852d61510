# The third-party libraries for Emscripten, under the target names of a native build. Debian's headers serve both.
set(headers ${PROJECT_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${headers})
foreach(name boost nlohmann fmt spdlog xxhash.h xxh3.h)  # /usr/include itself also holds the native C library
  file(CREATE_LINK /usr/include/${name} ${headers}/${name} SYMBOLIC)
endforeach()
foreach(target Boost::headers nlohmann_json::nlohmann_json PkgConfig::XXHASH spdlog::spdlog Threads::Threads)
  add_library(${target} INTERFACE IMPORTED)
  target_include_directories(${target} INTERFACE ${headers})
endforeach()
add_library(kafkasim_allocator INTERFACE)
target_compile_definitions(spdlog::spdlog INTERFACE FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL SPDLOG_NO_TLS)

# Debian has only a native binary of yaml-cpp, so this build compiles its source package.
file(GLOB yaml_source ${PROJECT_BINARY_DIR}/yaml-cpp-*/src)
if(NOT yaml_source)
  message(FATAL_ERROR "${PROJECT_BINARY_DIR} lacks the source of yaml-cpp. `.ci/prepare --packages playground` gets it "
                      "for build/web. For another directory, run `apt-get source yaml-cpp` there.")
endif()
file(GLOB yaml_files ${yaml_source}/*.cpp)
add_library(yaml STATIC ${yaml_files})
add_library(yaml-cpp::yaml-cpp ALIAS yaml)
set_target_properties(yaml PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 16)
target_compile_options(yaml PRIVATE -w)
target_compile_definitions(yaml PUBLIC YAML_CPP_STATIC_DEFINE)
target_include_directories(yaml SYSTEM PUBLIC ${yaml_source}/../include)
