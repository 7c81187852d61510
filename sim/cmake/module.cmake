# Defines how a module is compiled. Most of the build time goes into headers and their templates, so the sources of a
# module are compiled together and start with a precompiled header.
add_library(kafkasim_headers INTERFACE)
target_include_directories(kafkasim_headers INTERFACE ${PROJECT_SOURCE_DIR})
target_link_libraries(kafkasim_headers INTERFACE Boost::headers)

# Less optimization compiles faster, so a release build fully optimizes only the modules that need it.
set(KAFKASIM_WARM_OPTIONS "")
set(KAFKASIM_COLD_OPTIONS "")
if(CMAKE_CXX_FLAGS_RELEASE MATCHES "-O[23]" AND NOT EMSCRIPTEN)
  set(KAFKASIM_WARM_OPTIONS $<$<CONFIG:Release>:-O1>)
  set(KAFKASIM_COLD_OPTIONS $<$<CONFIG:Release>:-Og>)
endif()

# Declares a precompiled header. The first target that uses it compiles it, so that target must not define macros.
# Each precompiled header costs time in every unit that uses it, so a module takes the smallest one that fits.
function(kafkasim_precompiled_header name)
  set_property(GLOBAL PROPERTY KAFKASIM_PCH_HEADERS_${name} ${ARGN})
endfunction()

function(kafkasim_use_precompiled_header target name)
  get_property(owner GLOBAL PROPERTY KAFKASIM_PCH_OWNER_${name})
  if(owner)
    target_precompile_headers(${target} REUSE_FROM ${owner})
  else()
    get_property(headers GLOBAL PROPERTY KAFKASIM_PCH_HEADERS_${name})
    target_precompile_headers(${target} PRIVATE ${headers})
    set_property(GLOBAL PROPERTY KAFKASIM_PCH_OWNER_${name} ${target})
  endif()
endfunction()

# Adds sources to a target.
#   PCH name          the precompiled header
#   SOURCES file...   files that are compiled as one unit; repeat the keyword to start another unit
#   ALONE file...     files that are compiled one by one, without the precompiled header
function(kafkasim_sources target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "HOT;WARM" PCH "SOURCES;ALONE;DEPENDS;USES")
  list(TRANSFORM arg_ALONE PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE alone)
  target_sources(${target} PRIVATE ${arg_SOURCES} ${alone})
  if(alone)
    set_source_files_properties(${alone} TARGET_DIRECTORY ${target} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${KAFKASIM_UNITY} UNITY_BUILD_MODE GROUP)
  foreach(word IN LISTS ARGN)
    if(word STREQUAL "SOURCES")
      set(unit "")
    elseif(word IN_LIST arg_SOURCES)
      if(unit STREQUAL "")  # a unit is named after its first file
        string(MAKE_C_IDENTIFIER ${word} unit)
      endif()
      set_source_files_properties(${CMAKE_CURRENT_SOURCE_DIR}/${word} TARGET_DIRECTORY ${target}
                                  PROPERTIES UNITY_GROUP ${unit})
    endif()
  endforeach()
  if(arg_PCH AND KAFKASIM_PCH)
    kafkasim_use_precompiled_header(${target} ${arg_PCH})
  endif()
endfunction()

# Defines the static library kafkasim_<name>. It takes the arguments of kafkasim_sources, and:
#   HOT               the module runs at every event
#   WARM              the module runs during a simulation, but less often; all others read files or present results
#   DEPENDS name...   the modules that it calls. They must be defined already, so there can be no cycle.
#   USES target...    third-party libraries
function(kafkasim_module name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "HOT;WARM" "" "DEPENDS;USES;PCH;SOURCES;ALONE")
  set(target kafkasim_${name})
  add_library(${target} STATIC EXCLUDE_FROM_ALL)
  list(TRANSFORM arg_DEPENDS PREPEND kafkasim_)
  foreach(dependency IN LISTS arg_DEPENDS)
    if(NOT TARGET ${dependency})
      message(FATAL_ERROR "${target} depends on ${dependency}, which is not one of the modules before it")
    endif()
  endforeach()
  target_link_libraries(${target} PUBLIC kafkasim_headers ${arg_DEPENDS} PRIVATE ${arg_USES})
  # tests/tidy/libraries reads this list.
  list(JOIN arg_DEPENDS " " dependencies)
  set_property(GLOBAL APPEND_STRING PROPERTY KAFKASIM_MODULES "${target}|${dependencies}|$<TARGET_FILE:${target}>\n")

  kafkasim_sources(${target} ${ARGN})
  if(arg_HOT)
    set_property(GLOBAL APPEND PROPERTY KAFKASIM_HOT_OBJECTS $<TARGET_OBJECTS:${target}>)
    kafkasim_optimize_by_profile(${target})
  elseif(arg_WARM)
    set_property(GLOBAL APPEND PROPERTY KAFKASIM_WARM_OBJECTS $<TARGET_OBJECTS:${target}>)
    target_compile_options(${target} PRIVATE ${KAFKASIM_WARM_OPTIONS})
  else()
    target_compile_options(${target} PRIVATE ${KAFKASIM_COLD_OPTIONS})
  endif()
endfunction()

# Defines an executable that runs simulations. The linker keeps the first copy of each template instance that it sees,
# so the best optimized objects come first.
function(kafkasim_executable target)
  get_property(hot GLOBAL PROPERTY KAFKASIM_HOT_OBJECTS)
  get_property(warm GLOBAL PROPERTY KAFKASIM_WARM_OBJECTS)
  add_executable(${target} ${hot} ${warm})
  target_link_libraries(${target} PRIVATE kafkasim_cli kafkasim_allocator)
endfunction()
