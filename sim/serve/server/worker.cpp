#include "sim/serve/server/worker.hpp"

#include <algorithm>

#include "sim/run/check/outside.hpp"

namespace kafkasim::sim::wire {

Worker::Worker(std::string command, ChildOptions options) : command_{std::move(command)}, options_{std::move(options)} {
  options_.has_own_group = true;
  restart(kStart);
}

void Worker::restart(Instant now) {
  if (terminated_ || (process_ && !failure().empty())) return;
  process_.emplace(std::vector<std::string>{"sh", "-c", command_}, options_);
  started_ = now;
}

void Worker::terminate() {
  if (!runs()) return;
  terminated_ = true;
  process_->terminate();
}

std::string Worker::failure() {
  return terminated_ || process_->outcome().value_or("").empty() ? "" : *process_->outcome() + " of the worker";
}

bool Worker::is_done(const View& view, HostIndex application, Instant since) const {
  constexpr Duration kLastFetch = 200ms;  // a killed process can still get a response
  const OutsideApplication& requests = view.outside()->applications.at(application);
  const Instant last = std::max({since, started_ + kLastFetch, requests.last_work});
  const Instant active = std::max(requests.last_work, requests.last_idle_fetch);
  const bool restarts = active > kStart && active <= started_ + kLastFetch;
  if (view.now() > last + (restarts ? kRestartPatience : kPatience)) return true;
  for (const auto& [id, group] : view.outside()->groups)
    if (has_uncommitted_records(view, id)) return false;
  return requests.last_idle_fetch > last;
}

}  // namespace kafkasim::sim::wire
