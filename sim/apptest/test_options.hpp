// The options of `kafkasim test`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/serve/security/security_options.hpp"
#include "sim/serve/server/process_options.hpp"

namespace kafkasim::sim {

struct TestOptions {
  std::string file;  // with the cluster and the topics; empty: three brokers
  wire::ProcessOptions processes;
  wire::SecurityOptions security;
  std::string listen, advertise;    // as for `serve`
  std::int32_t port = 0;            // the first one; 0: free ones
  std::vector<std::string> topics;  // NAME[:PARTITIONS]
  std::string out = "kafkasim-test";
  std::vector<std::string> only;        // names of schedules; empty: all
  std::vector<std::string> ignored;     // ids of bugs
  std::optional<std::int64_t> records;  // that a successful command writes
  bool unique_records = false;
  bool strict = false;  // a failure of the application is a bug
  Duration outage = 5s, timeout = 10min;
  std::size_t jobs = 0;  // 0: the default
  bool json = false;
};

}  // namespace kafkasim::sim
