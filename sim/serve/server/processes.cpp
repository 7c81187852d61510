#include "sim/serve/server/processes.hpp"

#include <unistd.h>

#include <algorithm>
#include <ostream>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/outside_verbs.hpp"

namespace kafkasim::sim::wire {
namespace {

bool has_applied_entry(const View& view) {
  const auto& entries = view.timeline().entries;
  return std::ranges::any_of(entries, [](const EntryState& entry) { return entry.applied_at != kNever; });
}

// The first application stands in for a worker that the scenario does not name.
HostIndex worker_host(const View& view) {
  return view.scenario().outside->has_application(kWorkerName) ? view.find(kWorkerName)->index
                                                               : view.outside()->applications.begin()->first;
}

bool has_recovered(const View& view) {
  const auto& entries = view.timeline().entries;
  return !fault_has_begun(view) &&
         std::ranges::none_of(entries, [](const EntryState& entry) { return entry.status == EntryStatus::started; }) &&
         std::ranges::all_of(view.hosts(), [](const Host& host) { return host.role != Role::broker || host.up(); });
}

}  // namespace

bool fault_has_begun(const View& view) {
  const std::vector<Entry>& entries = view.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i)
    for (std::size_t first = 0; entries[i].when.kind == When::Kind::after && first < entries.size(); ++first)
      if (entries[first].id == entries[i].when.id && view.timeline().entries[first].applied_at != kNever &&
          view.timeline().entries[i].status == EntryStatus::waiting)
        return true;
  return false;
}

Processes::Processes(const SessionSettings& settings, const Scenario& scenario, ProcessHost& host, std::ostream& err)
    : settings_{settings}, host_{host}, err_{err} {
  const ProcessOptions& options = settings.processes;
  const bool kills =
      std::ranges::any_of(scenario.timeline, [](const Entry& entry) { return entry.is<verbs::KillWorker>(); });
  if (!settings.feed.empty()) feed_.emplace(settings.feed, settings.test.feed, kills, host);
  if (!options.command.empty() || !options.worker.empty()) scratch_.emplace("kafkasim-run");
  if (!options.command.empty()) command_.emplace(options.command, child_options("", kCommandLog));
  if (!options.worker.empty()) worker_.emplace(options.worker, child_options(kWorkerName, kWorkerLog), settings.test);
}

ChildOptions Processes::child_options(std::string_view application, const char* log) const {
  ChildOptions options{host_.variables(application), settings_.keeps_stdout_clean};
  options.variables["KAFKASIM_TMP"] = scratch_->path();
  if (!settings_.test.logs.empty()) options.log = settings_.test.logs + log;
  return options;
}

bool Processes::has_input_ended() {
  return settings_.processes.has_input() && (!command_ || command_->outcome()) && (!feed_ || feed_->has_ended());
}

void Processes::stop(const std::string& failure) {
  if (stopping_ || work_ended_) return;
  stopping_ = WallClock::now();
  if (worker_) worker_->terminate();
  if (!settings_.processes.has_input() || has_input_ended()) return;
  stopped_input_ = command_ && !command_->outcome().value_or("").empty() ? *command_->outcome() : failure;
  if (command_) command_->terminate();
}

void Processes::abort() {
  if (!work_ended_) end_work();
  if (!is_over_ && !settings_.processes.check.empty()) outcome_.check = "an interruption";
  check_.reset();
  is_over_ = true;
}

void Processes::stop_worker(bool kills, Instant now) {
  if (!worker_ || stopping_ || !worker_->failure().empty()) return;
  if (kills) {
    terminated_at_ = kNever;
    worker_->restart(now);
  } else if (terminated_at_ == kNever && worker_->runs()) {
    terminated_at_ = now;
    worker_->terminate();
  }
}

void Processes::follow_termination(const View& view) {
  if (worker_->runs() && view.now() < terminated_at_ + kTerminationTime) return;
  const auto& groups = view.outside()->applications.at(worker_host(view)).groups;
  // The LeaveGroup request of the process may still be on its way.
  const bool has_owner = std::ranges::any_of(groups, [&](GroupId group) {
    const auto& owners = view.outside()->groups.at(group).owners;
    return std::ranges::any_of(owners, [](const auto& partition) {
      return partition.second.back().released == kNever ||
             partition.second.back().release != OutsideOwner::Release::left;
    });
  });
  terminated_at_ = kNever;
  worker_->restart(view.now());
  if (has_owner)
    host_.add_entry(fmt::format("id: {}{}-leaves, remove_members: {}", kRestartId, ++restarts_, kWorkerName));
}

void Processes::follow_feed(const View& view, HostIndex worker) {
  feed_->follow(view, worker, has_recovered(view), settings_.test.commits);
  const Duration patience = std::max(Worker::kStartTime, settings_.processes.patience.value_or(kDefaultPatience));
  if (!feed_->failure().empty()) return stop("");
  if (feed_->has_begun()) return;
  const Duration for_fetch = settings_.test.stall > 0s
                                 ? settings_.test.stall
                                 : std::max<Duration>(20s, settings_.processes.patience.value_or(0s));
  const bool ignores_assignment = settings_.test.parent != 0 && last_assignment(view, worker) < view.now() - for_fetch;
  if (ignores_assignment || WallClock::now() > began_ + patience) stop_stalled_worker();
}

// `kafkasim test` has its verdict on such a worker, which may also ignore SIGTERM.
void Processes::stop_stalled_worker() {
  if (settings_.test.parent != 0) termination_time_ = 5s;
  stop("");
}

// As a supervisor does. The members are removed, so that the new process need not wait for their session timeout.
bool Processes::restarts_worker(const View& view, HostIndex worker) {
  constexpr int kMostRestarts = 30;
  constexpr Duration kBackoff = 500ms;
  if (restart_at_ != kNever) {
    if (view.now() >= restart_at_) worker_->restart(std::exchange(restart_at_, kNever));
    return true;
  }
  const std::string failure = worker_->failure();
  if (!settings_.restarts_worker || restarts_ >= kMostRestarts || !has_applied_entry(view) ||
      is_death_by_signal(failure) ||
      (failure.empty() && has_input_ended() && !has_work_left(view, worker, settings_.test.commits)))
    return false;
  const std::string id = std::string{kRestartId} + std::to_string(++restarts_);
  restart_at_ = view.now() + kBackoff;
  host_.add_entry(fmt::format("id: {}{}, note: the worker has exited with {} and starts again", id,
                              failure.empty() ? "" : std::string{kFailureId}, failure.empty() ? "status 0" : failure));
  host_.add_entry("id: " + id + "-leaves, remove_members: " + view.host(worker).name);
  return true;
}

// The worker goes on after a successful command, until it has done its work.
void Processes::follow_worker(const View& view, HostIndex worker) {
  if (command_ && !command_->outcome().value_or("").empty()) return stop("");
  if (terminated_at_ != kNever) return;
  if (!worker_->runs()) {
    if (!restarts_worker(view, worker) && feed_) stop("");
    return;
  }
  worker_->follow(view, !has_recovered(view) || host_.awaits_response(worker));
  if (!has_input_ended()) return void(last_input_ = view.now());
  if (!input_ended_) {
    input_ended_ = WallClock::now();
    if (settings_.test.terminates_after_command)
      return host_.add_entry("id: after-command, terminate_worker: " + std::string{kWorkerName});
  }
  const Duration patience = settings_.processes.patience.value_or(kDefaultPatience);
  // Only the check will show the work of such a worker, so it gets the whole patience.
  const OutsideApplication& requests = view.outside()->applications.at(worker);
  const bool shows_work = settings_.processes.check.empty() || !requests.groups.empty() || !requests.topics.empty() ||
                          view.outside()->last_witness > kStart;
  if (view.now() == kStart) {
    if (WallClock::now() > *input_ended_ + patience) stop("");
  } else if (settings_.test.parent != 0 && !feed_ && requests.groups.empty() && requests.last_fetch == kStart) {
    if (worker_->has_written(view, worker, last_input_, patience)) stop("");
  } else if ((shows_work && (!feed_ || feed_->is_fetched_by(view, worker)) &&
              worker_->is_done(view, worker, last_input_)) ||
             worker_->has_only_commit_left(view, worker, last_input_)) {
    stop("");
  } else if (worker_->is_stalled(view, worker, last_input_, patience)) {
    settings_.test.stall > 0s ? stop_stalled_worker() : stop("");
  }
}

void Processes::end_work() {
  work_ended_ = WallClock::now();
  outcome_.command = stopped_input_.value_or(command_ ? command_->outcome().value_or("") : "");
  if (worker_ && restart_at_ == kNever) outcome_.worker = worker_->failure();
  if (feed_) outcome_.feed = feed_->failure();
  if (feed_ && !feed_->has_begun() && outcome_.text().empty()) outcome_.worker = kNoFetch;
  worker_.reset();
  if (command_ && !command_->outcome()) command_.reset();
}

bool Processes::awaits_abort(const View& view) const {
  return settings_.test.parent != 0 && !settings_.processes.worker.empty() && has_applied_entry(view) &&
         !was_cut_short() && has_open_transaction(view);
}

// The check may read from the cluster, so it waits for the end of the faults.
void Processes::follow_check(const View& view) {
  constexpr Duration kForRecovery = 10s;
  if (settings_.processes.check.empty()) return void(is_over_ = true);
  if (!check_) {
    if (!has_recovered(view) && WallClock::now() < *work_ended_ + kForRecovery) return;
    const Duration patience = settings_.processes.patience.value_or(kDefaultPatience);
    if (awaits_abort(view) && WallClock::now() < *work_ended_ + patience) return;
    ChildOptions options = child_options(kCheckName, kCheckLog);
    options.has_own_session = true;
    if (options.log.empty()) err_ << "kafkasim: running the check" << std::endl;
    check_.emplace(std::vector<std::string>{"sh", "-c", settings_.processes.check}, options);
    check_began_ = WallClock::now();
  }
  if (!check_->outcome() && WallClock::now() < *check_began_ + kCheckTime) return;
  outcome_.check = check_->outcome().value_or("a timeout");
  check_.reset();
  is_over_ = true;
}

// A process that is told to end can still commit and leave its group.
void Processes::follow(const View& view) {
  if (is_over_) return;
  if (work_ended_) return follow_check(view);
  if (!stopping_ && terminated_at_ != kNever) follow_termination(view);
  if (!stopping_ && worker_ && settings_.processes.has_input()) {
    const HostIndex worker = worker_host(view);
    if (feed_) follow_feed(view, worker);
    if (!stopping_) follow_worker(view, worker);
  }
  const bool runs = (command_ && !command_->outcome()) || (worker_ && worker_->runs());
  if (stopping_ ? !runs || WallClock::now() > *stopping_ + termination_time_
                : !runs && restart_at_ == kNever && terminated_at_ == kNever && has_input_ended())
    end_work();
}

std::optional<std::string> Processes::outcome() const {
  const std::string text = outcome_.text();
  const bool has_none = !settings_.processes.has_input() || stopped_input_ == "";
  return text.empty() && has_none ? std::nullopt : std::optional{text};
}

}  // namespace kafkasim::sim::wire
