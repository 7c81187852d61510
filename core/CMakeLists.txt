# Kafka's rules. A module may depend only on the modules above it.
kafkasim_precompiled_header(base <algorithm> <array> <charconv> <filesystem> <functional> <map> <memory> <optional>
  <set> <span> <sstream> <string> <variant> <vector> <boost/container/flat_map.hpp> [["core/base/ids.hpp"]]
  [["core/base/time.hpp"]])
kafkasim_precompiled_header(effects <algorithm> <functional> <map> <set> <boost/container/flat_map.hpp>
  [["core/protocol/effects.hpp"]])

if(KAFKASIM_COVERAGE)
  # The counts must match the source lines. Optimized precompiled headers do not fit unoptimized code.
  set(KAFKASIM_PCH OFF)
  set(KAFKASIM_WARM_OPTIONS "")
  add_compile_options(-O0 --coverage -fprofile-update=atomic)
endif()

add_subdirectory(base)
add_subdirectory(protocol)
add_subdirectory(network)
add_subdirectory(log)
add_subdirectory(replication)
add_subdirectory(raft)
add_subdirectory(controller)
add_subdirectory(zookeeper)
add_subdirectory(coordinator)
add_subdirectory(group/consumer)
add_subdirectory(group)
add_subdirectory(transaction)
add_subdirectory(share)
add_subdirectory(client)
add_subdirectory(broker)
add_subdirectory(queue)
