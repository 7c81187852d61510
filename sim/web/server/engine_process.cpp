#include "sim/web/server/engine_process.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <chrono>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "sim/api/exit_code.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/common/util/subprocess.hpp"
#include "sim/web/server/engine_worker.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kMaxEngineWorkers = 4;
constexpr int kWorkerPollMs = 50;

// Decides whether a request may continue.
struct RequestWatch {
  const ClientWriter& write;
  Duration timeout;
  std::chrono::steady_clock::time_point start = std::chrono::steady_clock::now();

  // Throws RunStopped if it may not. Only a write detects a disconnect, so this sends an empty line.
  void check() const {
    if (run_limits.requested != StopReason::none || !write("\n"))
      throw RunStopped{StopReason::interrupt, "the server has stopped the run"};
    if (std::chrono::steady_clock::now() - start > timeout)
      throw RunStopped{StopReason::timeout, "the run has reached the server's time limit; --timeout raises it"};
  }
};

// The permission to run a worker. The constructor waits for it.
class WorkerSlot {
 public:
  explicit WorkerSlot(const RequestWatch& watch) {
    while (++taken_ > kMaxEngineWorkers) {
      --taken_;
      watch.check();
      ::poll(nullptr, 0, kWorkerPollMs);
    }
  }
  WorkerSlot(const WorkerSlot&) = delete;
  WorkerSlot& operator=(const WorkerSlot&) = delete;
  ~WorkerSlot() { --taken_; }

 private:
  static inline std::atomic<int> taken_{0};
};

// A worker process. The destructor kills it.
class EngineProcess {
 public:
  EngineProcess(const std::string& program, const RequestWatch& watch) : watch_{watch}, slot_{watch} {
    int ends[2] = {-1, -1};
    const std::string problem = "cannot start " + program;
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0)
      throw std::system_error{errno, std::generic_category(), problem};
    // The worker gets its own process group, so that Ctrl-C reaches only the server.
    auto started =
        Subprocess::start({program, std::string{kEngineWorkerOption}, std::to_string(run_limits.max_events.load())},
                          {.input = ends[1], .output = ends[1], .group = ProcessGroup::own});
    ::close(ends[1]);
    if (!started) {
      ::close(ends[0]);
      throw std::system_error{started.error(), problem};
    }
    process_.emplace(std::move(*started));
    socket_ = ends[0];
  }
  EngineProcess(const EngineProcess&) = delete;
  EngineProcess& operator=(const EngineProcess&) = delete;
  ~EngineProcess() {
    process_.reset();
    ::close(socket_);
  }

  void send_request(std::string_view request) const {
    while (!request.empty()) {
      wait_for(POLLOUT);
      const ssize_t sent = ::send(socket_, request.data(), request.size(), MSG_DONTWAIT);
      if (sent < 0 && errno != EAGAIN) break;  // receive_response() reports why the worker has ended
      if (sent > 0) request.remove_prefix(sent);
    }
    ::shutdown(socket_, SHUT_WR);
  }

  // Passes the progress lines on to the client. Throws if the worker fails.
  std::string receive_response() {
    std::string output;
    while (true) {
      wait_for(POLLIN);
      char chunk[1 << 16];
      const ssize_t size = ::read(socket_, chunk, sizeof chunk);
      if (size <= 0) break;
      output.append(chunk, size);
      const std::size_t line_end = output.rfind('\n', output.find('{'));
      if (line_end == std::string::npos) continue;
      watch_.write(output.substr(0, line_end + 1));
      output.erase(0, line_end + 1);
    }
    require_success();
    return output;
  }

 private:
  void wait_for(short event) const {
    pollfd watched{socket_, event, 0};
    watch_.check();
    while (::poll(&watched, 1, kWorkerPollMs) <= 0) watch_.check();
  }

  void require_success() {
    if (const SubprocessEnd end = process_->wait(); end.number != 0)
      throw std::runtime_error{
          fmt::format("the simulator ended with {} {}", end.has_exited ? "status" : "signal", end.number)};
  }

  const RequestWatch& watch_;
  WorkerSlot slot_;
  std::optional<Subprocess> process_;
  int socket_ = -1;
};

std::string worker_response(const std::string& program, std::string_view request, const RequestWatch& watch) {
  try {
    EngineProcess process{program, watch};
    process.send_request(request);
    return process.receive_response();
  } catch (const RunStopped& stop) {
    const bool timed_out = stop.reason() == StopReason::timeout;
    return engine_response_json(engine_error(timed_out ? exit_code::limit : exit_code::interrupted, stop.what()));
  } catch (const std::exception& error) {
    return engine_response_json(engine_error(exit_code::broken, error.what()));
  }
}

}  // namespace

void answer_in_process(const EngineProcessOptions& options, std::string_view request, const ClientWriter& write) {
  write(worker_response(options.program, request, {write, options.timeout}));
}

}  // namespace kafkasim::sim
