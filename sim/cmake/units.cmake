# The units of the program. Ninja starts them in this order, so the longest ones come first.
kafkasim_precompiled_header(world <algorithm> <expected> <filesystem> <functional> <ranges> <sstream> <fmt/ranges.h>
  [["sim/run/simulation/simulation.hpp"]] [["sim/run/world/view.hpp"]] [["sim/run/world/world.hpp"]])

set(core base protocol network log replication raft controller zookeeper coordinator consumer_group group transaction
  share client broker queue)
set(run kernel net disk history world host queues workload progress check figures metrics expect timeline monitoring
  instants simulation)
set(record facts control recorder result trace openmetrics replay recording)

set(core_header PCH world)
if(KAFKASIM_COVERAGE)  # the counts must match the source lines, and an optimized header does not fit unoptimized code
  set(core_header "")
endif()

kafkasim_unit(commands PCH world
  MODULES claims causes problems story terminal files page page_data plot edit api crash_points symptoms fixes reruns
    why judge review documents advice_output explore shrink sweep sweepplot search exercise challenge lessons engine
    report_server state apptest cli web)
kafkasim_unit(hot_run HOT PCH world MODULES ${run})
kafkasim_unit(run PCH world MODULES ${run} ${record} wire gateway security server)
kafkasim_unit(hot_core HOT ${core_header} MODULES ${core})
kafkasim_unit(hot_record HOT PCH world MODULES util text literals yaml ${record} causes wire reruns search)
kafkasim_unit(scenario PCH world
  MODULES util text model literals schema yaml change sections verbs reader rewrites expression import stored)
kafkasim_unit(core ${core_header} MODULES ${core})

if(KAFKASIM_COVERAGE)
  foreach(unit unit_hot_core unit_core)
    target_compile_options(${unit} PRIVATE -O0 --coverage -fprofile-update=atomic)
  endforeach()
endif()
