# Utilities that know nothing about Kafka: files, JSON, UTF-8, logging, threads and processes.
if(NOT EMSCRIPTEN)  # the playground writes no trace files, and starts no processes
  set(zstd PkgConfig::ZSTD)
  set(native subprocess.cpp temporary_folder.cpp trace_file.cpp)
endif()
kafkasim_module(util
  DEPENDS base
  USES nlohmann_json::nlohmann_json spdlog::spdlog ${zstd}
  HOT json_value.cpp json_writer.cpp strings.cpp utf8.cpp
  SOURCES ${native} edge_search.cpp files.cpp folder_lock.cpp input_files.cpp log_sink.cpp parallel.cpp task_pool.cpp
    thread.cpp)
kafkasim_files_alone(util version.cpp)
target_compile_definitions(kafkasim_util PRIVATE KAFKASIM_VERSION="${PROJECT_VERSION}")

if(EMSCRIPTEN)  # the playground has no --version
  return()
endif()

set(commit ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
add_custom_target(kafkasim_commit BYPRODUCTS ${commit} VERBATIM
                  COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUT=${commit}
                          -P ${PROJECT_SOURCE_DIR}/sim/cmake/commit.cmake)
add_dependencies(kafkasim_util kafkasim_commit)
target_sources(kafkasim_util PRIVATE ${commit})
