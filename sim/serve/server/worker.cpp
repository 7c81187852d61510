#include "sim/serve/server/worker.hpp"

#include <algorithm>

#include "core/log/log.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/serve/server/process_options.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr Duration kQuiet = 500ms;
constexpr Duration kLongestBacklog = 10s;  // of committed records; SIGTERM lets the worker finish the rest

bool has_processed_all(const View& view, HostIndex application) {
  std::int64_t fetched = 0, processed = 0;
  for (const GroupId group : view.outside()->applications.at(application).groups)
    for (const auto& [log, reading] : view.outside()->groups.at(group).partitions) {
      if (only_restores(view, group, log.first.topic)) continue;
      fetched += reading.fetches - reading.refetches;
      processed += reading.witnessed - reading.witnessed_again;
    }
  return processed >= fetched;
}

}  // namespace

Worker::Worker(std::string command, ChildOptions options, const TestPlan& test)
    : command_{std::move(command)}, options_{std::move(options)}, test_{test} {
  options_.has_own_session = true;
  restart(kStart);
}

void Worker::restart(Instant now) {
  terminated_ = false;
  process_.emplace(std::vector<std::string>{"sh", "-c", command_}, options_);
  started_ = now;
}

void Worker::terminate() {
  if (!runs() || terminated_) return;
  terminated_ = true;
  process_->terminate();
}

std::string Worker::failure() { return terminated_ ? "" : process_->outcome().value_or(""); }

Instant Worker::last_active(const View& view, HostIndex application, Instant since) const {
  return std::max(
      {since, started_, view.outside()->last_witness, view.outside()->applications.at(application).last_work});
}

bool Worker::has_fetched(const View& view, HostIndex application) const {
  constexpr Duration kLastRequest = 20ms;  // the requests of a killed process can still be on their way
  return view.outside()->applications.at(application).last_fetch > started_ + kLastRequest;
}

bool Worker::is_done(const View& view, HostIndex application, Instant since) const {
  // Without commits, only its output shows that it has processed what its client has fetched.
  const ProducerHistory* output = view.history().producer(application);
  if ((output == nullptr ? 0 : output->counts.acked) < test_.writes) return false;
  // A worker that sends heartbeat records, or that reads its input again and again, is never quiet.
  const Instant progress = std::max({since, started_, view.outside()->applications.at(application).last_new_record});
  return has_fetched(view, application) &&
         (view.now() > last_active(view, application, since) + kQuiet || view.now() > progress + kLongestBacklog) &&
         !has_work_left(view, application, test_.commits);
}

// A restarted worker can wait for the timeout of the transaction that it has left open.
void Worker::follow(const View& view, bool waits) {
  if (test_.stall > 0s && (waits || (started_ > kStart && has_open_transaction(view)))) last_wait_ = view.now();
}

// Its own records do not extend the time, because a service can write heartbeats forever.
bool Worker::has_written(const View& view, HostIndex application, Instant since, Duration patience) const {
  const Instant began = std::max(since, started_);
  if (view.now() > began + patience) return true;
  if (test_.writes == 0) return false;
  const Instant free = std::max(began, last_wait_);
  return view.now() > free + test_.stall || (view.history().producer(application)->counts.acked >= test_.writes &&
                                             view.now() > last_active(view, application, free) + kQuiet);
}

bool Worker::has_only_commit_left(const View& view, HostIndex application, Instant since) const {
  const bool hides_work = test_.commits == UsualCommits::none && view.outside()->last_witness == kStart;
  return (started_ == kStart || has_fetched(view, application)) &&
         view.now() > last_active(view, application, since) + kDefaultPatience &&
         (hides_work || has_processed_all(view, application)) && unread_records(view, application) == 0;
}

bool Worker::is_stalled(const View& view, HostIndex application, Instant since, Duration patience) const {
  constexpr Duration kForLastInput = 5s;
  const Instant assigned = last_assignment(view, application);
  const bool starts =
      started_ > kStart && !has_fetched(view, application) && (assigned == kNever || assigned < started_);
  const Duration for_start = std::max(patience, kStartTime);
  if (starts) return view.now() > last_active(view, application, since) + for_start;
  // The start is no idle time. A later rebalance is, so that a worker cannot rejoin forever.
  const Instant ready = started_ > kStart && assigned != kNever ? std::min(assigned, started_ + for_start) : kStart;
  const auto has_passed = [&](Instant from, Duration limit) {
    return view.now() > last_active(view, application, std::max(from, ready)) + limit;
  };
  return has_passed(since, patience) ||
         (test_.stall > 0s && view.now() > since + kForLastInput && has_passed(last_wait_, test_.stall));
}

Instant last_assignment(const View& view, HostIndex application) {
  Instant last = kNever;
  for (const GroupId id : view.outside()->applications.at(application).groups)
    for (const auto& [tp, owners] : view.outside()->groups.at(id).owners)
      last = last == kNever ? owners.back().assigned : std::max(last, owners.back().assigned);
  return last;
}

bool has_work_left(const View& view, HostIndex application, UsualCommits commits) {
  const bool is_processed = commits == UsualCommits::none && has_processed_all(view, application);
  for (const GroupId group : view.outside()->applications.at(application).groups)
    if (!is_processed && has_uncommitted_records(view, group, commits == UsualCommits::one_too_low ? 1 : 0))
      return true;
  return unread_records(view, application) > 0;
}

bool has_open_transaction(const View& view) {
  for (const auto& [host, application] : view.outside()->applications)
    for (const auto& [topic, counts] : application.topics)
      for (const TopicPartition tp : view.partitions(topic)) {
        const core::Log* log = authoritative_log(view, tp);
        if (log != nullptr && log->last_stable_offset(log->log_end()) < log->log_end()) return true;
      }
  return false;
}

}  // namespace kafkasim::sim::wire
