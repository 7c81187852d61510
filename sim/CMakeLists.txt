# The stages, in the order in which data passes through them. A module may depend only on the modules above it.

# Adds the modules of one stage. The playground is built without the modules after NATIVE.
function(kafkasim_stage stage)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" NATIVE)
  if(EMSCRIPTEN)
    set(arg_NATIVE "")
  endif()
  foreach(module IN LISTS arg_UNPARSED_ARGUMENTS arg_NATIVE)
    add_subdirectory(${stage}/${module})
  endforeach()
endfunction()

kafkasim_stage(common util text)
kafkasim_stage(scenario model literals schema yaml sections verbs reader rewrites expression NATIVE import)
kafkasim_stage(run kernel net disk history world host queues workload progress figures check metrics expect timeline
  monitoring instants simulation)
kafkasim_stage(record facts control recorder result trace openmetrics replay recording)
kafkasim_stage(analysis claims causes problems story)
kafkasim_stage(present terminal files stored plot page page_data)
kafkasim_stage(serve NATIVE wire gateway security server)
kafkasim_stage(commands runner whatif why judge exercise explore review search engine
  NATIVE state shrink sweep sweepplot apptest report_server cli)
if(EMSCRIPTEN)
  add_subdirectory(commands/web)
endif()
