#include "sim/web/server/engine_worker.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <iostream>
#include <sstream>

#include "sim/api/exit_code.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/run_limits.hpp"

namespace kafkasim::sim {
namespace {

constexpr rlim_t kWorkerMemoryBytes = rlim_t{2} << 30U;  // as much as the WebAssembly engine has
constexpr Duration kWorkerProgressInterval = 100ms;
constexpr int kMaxInheritedDescriptor = 1023;

// A sanitizer reserves terabytes of addresses, and opens files.
#ifdef KAFKASIM_SANITIZED
constexpr bool kIsSanitized = true;
#else
constexpr bool kIsSanitized = false;
#endif

void lower_resource_limit(int resource, rlim_t most) {
  rlimit limit{};
  getrlimit(resource, &limit);
  limit.rlim_cur = std::min(limit.rlim_cur, most);
  limit.rlim_max = limit.rlim_cur;
  setrlimit(resource, &limit);
}

void restrict_worker() {
  // Inherited sockets would keep the connections of other requests open.
  for (int descriptor = STDERR_FILENO + 1; descriptor <= kMaxInheritedDescriptor; ++descriptor) ::close(descriptor);
  lower_resource_limit(RLIMIT_CORE, 0);
  if (kIsSanitized) return;
  lower_resource_limit(RLIMIT_AS, kWorkerMemoryBytes);
  lower_resource_limit(RLIMIT_NOFILE, 0);  // the system now refuses to open any file or socket
}

// If the server has died, this write ends the worker with SIGPIPE.
void write_worker_progress(Instant simulated) {
  static std::chrono::steady_clock::time_point next;
  const auto now = std::chrono::steady_clock::now();
  if (now < next) return;
  next = now + kWorkerProgressInterval;
  std::cout << nanoseconds(simulated) << '\n' << std::flush;
}

}  // namespace

std::string engine_response_json(const EngineResponse& response) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.record({{"status", response.status},
               {"diagnostics", JsonText{response.diagnostics}},
               {"page", JsonText{response.page.empty() ? "null" : response.page}}});
  return json.take();
}

int run_engine_worker(std::string_view max_events) {
  restrict_worker();
  std::uint64_t events = RunLimits::kUnlimited;
  std::from_chars(max_events.data(), max_events.data() + max_events.size(), events);
  run_limits.max_events = events;
  std::ostringstream request;
  request << std::cin.rdbuf();
  const EngineResponse response = handle_engine_request(request.str(), write_worker_progress);
  std::cout << engine_response_json(response) << std::flush;
  return std::cout ? exit_code::holds : exit_code::broken;
}

}  // namespace kafkasim::sim
