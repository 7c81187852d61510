# Utilities that know nothing about Kafka: files, JSON, UTF-8, logging and threads.
kafkasim_module(util PCH base
  DEPENDS base
  USES nlohmann_json::nlohmann_json spdlog::spdlog Threads::Threads
  SOURCES files.cpp json_value.cpp json_writer.cpp parallel.cpp utf8.cpp
  ALONE log_sink.cpp version.cpp)
set_source_files_properties(version.cpp PROPERTIES COMPILE_DEFINITIONS KAFKASIM_VERSION="${PROJECT_VERSION}")

if(EMSCRIPTEN)  # the playground writes no trace files, and it has no --version
  return()
endif()
kafkasim_sources(kafkasim_util ALONE trace_file.cpp)
target_link_libraries(kafkasim_util PRIVATE PkgConfig::ZSTD)

set(commit ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
add_custom_target(kafkasim_commit BYPRODUCTS ${commit} VERBATIM
                  COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUT=${commit}
                          -P ${PROJECT_SOURCE_DIR}/sim/cmake/commit.cmake)
add_dependencies(kafkasim_util kafkasim_commit)
target_sources(kafkasim_util PRIVATE ${commit})
set_source_files_properties(${commit} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
