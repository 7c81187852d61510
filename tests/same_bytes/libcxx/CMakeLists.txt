# The program with LLVM's standard library. Debian builds fmt, spdlog and yaml-cpp against GNU's. This build therefore
# uses only the headers of the first two. tree_of_json.cpp replaces sim/scenario/yaml/yaml.cpp, to read scenarios that
# were parsed before.
cmake_minimum_required(VERSION 4.4)
project(kafkasim_libcxx LANGUAGES CXX)

add_compile_options(-stdlib=libc++)
add_link_options(-stdlib=libc++)
# Boost 1.74 uses std::result_of and std::unary_function, which libc++ has removed.
add_compile_definitions(BOOST_ASIO_HAS_STD_INVOKE_RESULT BOOST_NO_CXX98_FUNCTION_BASE)
add_compile_definitions(FMT_HEADER_ONLY)
add_subdirectory(../../.. kafkasim)

set_target_properties(kafkasim PROPERTIES UNITY_BUILD OFF RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin CXX_STANDARD 23)
target_sources(kafkasim PRIVATE tree_of_json.cpp)
set_source_files_properties(../../../sim/common/util/log_sink.cpp TARGET_DIRECTORY unit_scenario PROPERTIES
                            COMPILE_OPTIONS "-USPDLOG_COMPILED_LIB;-USPDLOG_SHARED_LIB")
set_source_files_properties(../../../sim/scenario/yaml/yaml.cpp TARGET_DIRECTORY unit_scenario PROPERTIES
                            HEADER_FILE_ONLY ON)
