# Defines modules, and the units in which they are compiled. Most of the build time goes into template instances, and
# each unit makes its own. A unit therefore holds the sources of many modules. units.cmake lists the units.
add_library(kafkasim_headers INTERFACE)
target_include_directories(kafkasim_headers INTERFACE ${PROJECT_SOURCE_DIR})
target_link_libraries(kafkasim_headers INTERFACE Boost::headers fmt::fmt Threads::Threads)

set(KAFKASIM_EMPTY_SOURCE ${PROJECT_BINARY_DIR}/empty.cpp)
file(CONFIGURE OUTPUT ${KAFKASIM_EMPTY_SOURCE} CONTENT "")

# Compiles the sources of a target as one unit, or in units of KAFKASIM_UNIT_SIZE files.
#   HOT        optimize them
#   PCH name   the precompiled header
function(kafkasim_compile_as_unit target)
  cmake_parse_arguments(PARSE_ARGV 1 arg HOT PCH "")
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${KAFKASIM_UNITY} UNITY_BUILD_BATCH_SIZE ${KAFKASIM_UNIT_SIZE})
  if(arg_HOT)
    target_compile_options(${target} PRIVATE ${KAFKASIM_HOT_OPTIONS})
  else()
    target_compile_options(${target} PRIVATE ${KAFKASIM_COLD_OPTIONS})
  endif()
  # A precompiled header fits only the options with which it was compiled.
  if(NOT arg_PCH OR NOT KAFKASIM_PCH OR (arg_HOT AND KAFKASIM_PGO_OPTIONS))
    return()
  elseif(arg_HOT AND KAFKASIM_COLD_OPTIONS)
    target_precompile_headers(${target} REUSE_FROM pch_${arg_PCH}_hot)
  else()
    target_precompile_headers(${target} REUSE_FROM pch_${arg_PCH})
  endif()
endfunction()

# Defines an object library. It takes the arguments of kafkasim_compile_as_unit.
function(kafkasim_objects target)
  add_library(${target} OBJECT EXCLUDE_FROM_ALL)
  target_link_libraries(${target} PRIVATE kafkasim_headers)
  kafkasim_compile_as_unit(${target} ${ARGN})
endfunction()

# Declares a precompiled header for each of the two levels of optimization. It is compiled only if a unit uses it.
function(kafkasim_precompiled_header name)
  if(KAFKASIM_PCH)
    kafkasim_objects(pch_${name})
    kafkasim_objects(pch_${name}_hot HOT)
    foreach(target pch_${name} pch_${name}_hot)
      target_sources(${target} PRIVATE ${KAFKASIM_EMPTY_SOURCE})
      target_precompile_headers(${target} PRIVATE ${ARGN})
    endforeach()
  endif()
endfunction()

# Defines a unit of the program. It takes the arguments of kafkasim_objects, and:
#   MODULES name...   a HOT unit gets the HOT files of these modules, and any other unit gets their SOURCES
function(kafkasim_unit name)
  cmake_parse_arguments(PARSE_ARGV 1 arg HOT PCH MODULES)
  kafkasim_objects(unit_${name} ${ARGN})
  set(keyword SOURCES)
  if(arg_HOT)
    set(keyword HOT)
    kafkasim_optimize_by_profile(unit_${name})
  endif()
  foreach(module IN LISTS arg_MODULES)
    set_property(GLOBAL PROPERTY KAFKASIM_${keyword}_UNIT_OF_${module} unit_${name})
  endforeach()
endfunction()

# Defines a module.
#   DEPENDS name...   the modules that it calls. They must be defined already, so there can be no cycle.
#   USES target...    third-party libraries
#   HOT file...       files in which a simulation or a search spends its time; a release build optimizes only these
#   SOURCES file...   the other files
function(kafkasim_module name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "DEPENDS;USES;HOT;SOURCES")
  get_property(modules GLOBAL PROPERTY KAFKASIM_MODULES)
  foreach(dependency IN LISTS arg_DEPENDS)
    if(NOT dependency IN_LIST modules)
      message(FATAL_ERROR "The module ${name} depends on ${dependency}, which is not one of the modules before it.")
    endif()
  endforeach()
  set_property(GLOBAL APPEND PROPERTY KAFKASIM_MODULES ${name})
  set_property(GLOBAL APPEND PROPERTY KAFKASIM_LIBRARIES ${arg_USES})

  foreach(keyword HOT SOURCES)
    get_property(unit GLOBAL PROPERTY KAFKASIM_${keyword}_UNIT_OF_${name})
    if(NOT arg_${keyword})
      continue()
    elseif(NOT unit)
      message(FATAL_ERROR "No unit takes the ${keyword} files of the module ${name}. Add it to sim/cmake/units.cmake.")
    endif()
    target_sources(${unit} PRIVATE ${arg_${keyword}})
    target_link_libraries(${unit} PRIVATE ${arg_USES})
    set_property(GLOBAL APPEND PROPERTY KAFKASIM_${keyword}_TARGETS ${unit})
  endforeach()
endfunction()

# Adds files of a module that no unit can take: generated files, and files with their own macros. They are compiled one
# by one, in the target kafkasim_<module>.
function(kafkasim_files_alone module)
  set(target kafkasim_${module})
  kafkasim_objects(${target})
  target_sources(${target} PRIVATE ${ARGN})
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  set_property(GLOBAL APPEND PROPERTY KAFKASIM_ALONE_TARGETS ${target})
endfunction()

# Sets `out` to the objects of all modules. The linker keeps the first copy of each template instance that it sees, so
# the optimized objects come first.
function(kafkasim_program_objects out)
  foreach(keyword HOT SOURCES ALONE)
    get_property(more GLOBAL PROPERTY KAFKASIM_${keyword}_TARGETS)
    list(APPEND targets ${more})
  endforeach()
  list(REMOVE_DUPLICATES targets)
  list(TRANSFORM targets REPLACE ".+" "$<TARGET_OBJECTS:\\0>")
  set(${out} ${targets} PARENT_SCOPE)
endfunction()

# Defines an executable with all modules. Call it after the last module.
function(kafkasim_executable target)
  kafkasim_program_objects(objects)
  get_property(libraries GLOBAL PROPERTY KAFKASIM_LIBRARIES)
  list(REMOVE_DUPLICATES libraries)
  add_executable(${target} ${objects})
  set_target_properties(${target} PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(${target} PRIVATE kafkasim_headers ${libraries} kafkasim_allocator)
endfunction()
