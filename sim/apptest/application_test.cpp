#include "sim/apptest/application_test.hpp"

#include <unistd.h>

#include <algorithm>
#include <ostream>
#include <utility>

#include "sim/api/exit_code.hpp"
#include "sim/apptest/command_words.hpp"
#include "sim/apptest/cures.hpp"
#include "sim/apptest/outputs.hpp"
#include "sim/apptest/schedule_files.hpp"
#include "sim/apptest/served_processes.hpp"
#include "sim/apptest/test_folder.hpp"
#include "sim/apptest/test_report.hpp"
#include "sim/apptest/verdict.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/serve/server/test_plan.hpp"

namespace kafkasim::sim::apptest {
namespace {

namespace fs = std::filesystem;
using Status = ScheduleResult::Status;

constexpr const char* kSecondBaseline = "baseline-2";
constexpr const char* kWithoutInput = "without-input";

struct Run {
  std::string name;  // of its files in `runs`
  wire::FeedMode feed = wire::FeedMode::steady;
  Schedule schedule{};  // empty for a run without faults
  std::optional<Observed> observed{};
  RunLog log{};
  ServedEnd end{};
  bool ended = false;

  bool succeeded() const { return observed && observed->outcome.text().empty() && !end.timed_out; }
  bool has_no_fetch() const { return observed && observed->outcome.worker == wire::kNoFetch; }
  // A client library can stall between an assignment and its first fetch now and then.
  bool has_stalled() const {
    return observed && std::ranges::any_of(observed->groups, [this](const ObservedGroup& group) {
             return group["never_resumed"] != 0 && (has_no_fetch() || group["unread"] + group["has_uncommitted"] > 0);
           });
  }
};

std::int64_t total_of(const Observed& run, ObservedApplication::Key figure) {
  std::int64_t total = 0;
  for (const ObservedApplication& application : run.applications) total += application[figure];
  return total;
}

bool has_connected(const Run& run) { return run.observed && total_of(*run.observed, "connections") > 0; }

bool has_proven_bug(const ScheduleResult& result) {
  return std::ranges::any_of(result.bugs, [](const Bug& bug) { return bug.is_proven; });
}

bool has_stalled_in_library(const ScheduleResult& result) {
  return std::ranges::any_of(result.expected, [](const Bug& bug) { return bug.may_be_in_library; });
}

bool took_effect(const Schedule& schedule, const Observed& run, const Baseline& baseline) {
  constexpr double kLastResponse = 0.03;  // in seconds; the work from before the fault still arrives
  if (run.has_idle_entry || std::ranges::contains(run.failed_expectations, schedule.took_effect)) return false;
  const auto rebalances = [&](const Observed& in) { return in.of_groups(*in.find(kWorkerName), "rebalances"); };
  // This fault waits for a heartbeat.
  if (schedule.kind == "graceful-rebalance" && rebalances(run) <= rebalances(baseline.first)) return false;
  if (schedule.entries.empty() || !schedule.took_effect.empty()) return true;
  return run.fault_at && (!run.outcome.command.empty() || !run.worker_failure().empty() ||
                          run.find(schedule.application)->last_work_s > *run.fault_at + kLastResponse);
}

bool has_given_up(const Observed& run, const std::string& name) {
  const ObservedApplication& application = *run.find(name);
  return run.has_restarted_worker || run.of_groups(application, "refetched") > 0 ||
         application["abandoned"] + application["indeterminate"] + application["aborted_transactions"] > 0;
}

std::string describe_baseline(const Observed& run, Duration took) {
  std::string text = say("test.baseline", {{"time", took}});
  if (run.fed > 0) text += " " + say("test.feeds", {{"count", run.fed}});
  for (const ObservedApplication& client : run.applications) {
    const Message kind{client["committed_transactions"] > 0 ? "test.transactions"
                       : client["lacks_idempotence"] != 0   ? "test.no-idempotence"
                                                            : "test.idempotence"};
    if (client["sent"] > 0)
      text += " " + say("test.writes", {{"of", client.name},
                                        {"count", client["sent"]},
                                        {"topics", client.topics},
                                        {"acks", client.acks},
                                        {"kind", kind}});
    if (client["received"] > 0) text += " " + say("test.reads", {{"of", client.name}, {"count", client["received"]}});
  }
  std::vector<std::string> groups;
  for (const ObservedGroup& group : run.groups) groups.push_back(group.name);
  return groups.empty() ? text : text + " " + say("test.groups", {{"groups", groups}});
}

class ApplicationTest {
 public:
  ApplicationTest(const TestOptions& options, fs::path program, const Terminal& terminal)
      : options_{options},
        program_{std::move(program)},
        terminal_{terminal},
        base_{base_scenario(options)},
        folder_{options.out},
        jobs_{!options.processes.witness.empty() || options.port > 0 ? 1
              : options.jobs > 0                                     ? options.jobs
              : !options.processes.check.empty()                     ? 1
                                                                     : std::clamp<std::size_t>(all_cores(), 2, 4)},
        processes_{options.timeout} {}

  int run() {
    const auto began = std::chrono::steady_clock::now();
    if (run_baseline()) run_schedules();
    decide_verdict(report_.schedules);
    for (std::string& note : notes_on_expected(report_.schedules)) report_.notes.push_back(std::move(note));
    report_.took = std::chrono::steady_clock::now() - began;
    report_.exit_status = exit_status();
    replace_file(folder_.json(), report_json(report_));
    replace_file(folder_.junit(), report_junit(report_));
    terminal_.out << (options_.json
                          ? report_json(report_)
                          : report_text(report_, static_cast<std::size_t>(terminal_.columns), terminal_.out_colours));
    return report_.exit_status;
  }

 private:
  bool stopped() const { return ServedProcesses::interrupted() || processes_.out_of_time(); }
  std::string why_stopped() const {
    return say(ServedProcesses::interrupted() ? "test.interrupted" : "test.out-of-time", {{"time", options_.timeout}});
  }
  void progress(const Message& message) const { terminal_.err << printable_line(message.text()) << std::endl; }

  int exit_status() const {
    const auto has = [this](Status status) {
      return std::ranges::any_of(report_.schedules,
                                 [status](const ScheduleResult& result) { return result.status == status; });
    };
    if (ServedProcesses::interrupted()) return exit_code::interrupted;
    if (has(Status::error) || !report_.error.empty()) return exit_code::usage;
    return has(Status::bug) ? exit_code::fails : is_incomplete_ ? exit_code::limit : exit_code::holds;
  }

  // A worker that finishes its input without faults gets the time to recover. Others never finish, and get less.
  ServedJob job_of(const std::string& schedule, const Run& planned) const {
    const std::string& run = planned.name;
    wire::ProcessOptions processes = options_.processes;
    if (run == kWithoutInput)
      processes = {.command = {"sleep", std::to_string(baseline_.took / 1s + 1)}, .worker = processes.worker};
    // With an empty witness file, the replay would count each record as unprocessed.
    if (processes.witness.empty() && (schedule == kBaseline || baseline_.has_witness_lines()))
      processes.witness = folder_.of_run(run, ".witness");
    if (schedule != kBaseline && baseline_.has_finished_input()) processes.patience = patience();
    // The worker may process all its input between two requests, so it also gets the time of the omitted wait.
    if (run == kSecondBaseline && !processes.feeds.empty())
      processes.patience = processes.patience.value_or(wire::kDefaultPatience) + wire::FeedPace::kLongestWait;
    ServedJob job{{program_, "serve", fs::absolute(folder_.schedule(schedule)), "--quiet", "--restart-worker", "--out",
                   fs::absolute(folder_.of_run(run, ""))},
                  folder_.of_run(run, ".log"),
                  schedule == kBaseline ? options_.timeout : limit_ + planned.schedule.outage};
    wire::TestPlan plan{.parent = ::getpid(),
                        .feed = planned.feed,
                        .terminates_after_command = planned.schedule.terminates_after_command(),
                        .logs = fs::absolute(folder_.of_run(run, ""))};
    if (schedule != kBaseline) {
      plan.commits = baseline_.commits();
      plan.stall = baseline_.has_finished_input() ? stall_time() : 0s;
      if (baseline_.has_writer() || plan.commits == wire::UsualCommits::none)
        plan.writes = (*baseline_.first.find(kWorkerName))["sent"];
    }
    job.variables = {{wire::kTestVariable, plan.text()}, {"KAFKASIM_WITNESS", "/dev/null"}};
    // The command may wait for the old address of the service, so a longer wait would show nothing.
    if (baseline_.has_writer() && schedule == "sigterm-during-work")
      job.limit = 3 * baseline_.took + wire::kTerminationTime;
    for (std::string& word : shared_words(options_, processes)) job.command.push_back(std::move(word));
    return job;
  }

  // Longer than the default timeouts of sessions, requests and transactions.
  Duration patience() const {
    return options_.processes.patience.value_or(std::clamp<Duration>(options_.timeout / 4, 5s, 90s));
  }

  // A worker that has stalled once gets less time. So does one that only writes: it needs no group, and the time of a
  // run without faults has its start and ten idle seconds.
  Duration stall_time() const {
    return options_.processes.patience.value_or(baseline_.has_writer() ? baseline_.took
                                                : has_stalled_         ? wire::kDefaultPatience
                                                                       : 30s);
  }

  // The journal appears with the first connection.
  void give_hints(Duration spent) {
    constexpr Duration kForConnection = 5s, kForEnd = 20s;
    if (spent < kForConnection || has_given_hint_) return;
    const bool has_journal = fs::exists(folder_.of_run(kBaseline, "") / kJournalFile);
    if (has_journal && (spent < kForEnd || !options_.processes.worker.empty())) return;
    has_given_hint_ = true;
    progress(has_journal
                 ? Message{"test.progress.still-runs", {{"time", kForEnd}, {"advice", Message{"test.use-worker"}}}}
                 : Message{"test.progress.no-connection", {{"time", kForConnection}, {"advice", address_advice()}}});
  }

  Message address_advice() const {
    return options_.port > 0 ? Message{"test.use-this-port", {{"port", std::to_string(options_.port)}}}
                             : Message{"test.use-port"};
  }

  // The evidence of a stall that the client library may have caused, or "". A proven bug needs no second run.
  std::string stall_in(const Run& run) const {
    if (run.has_stalled()) return say("test.evidence.never-resumed");
    if (!run.observed || run.schedule.name.empty()) return "";
    std::string evidence;
    for (const Bug& bug : find_bugs(run.schedule, *run.observed, baseline_, options_)) {
      if (bug.is_proven) return "";
      if (bug.may_be_in_library) evidence = bug.evidence;
    }
    return evidence;
  }

  // `runs[i]` is a run of `schedules[i]`. A run that has stalled is repeated once, and the second one counts.
  void serve(const std::vector<std::string>& schedules, std::vector<Run>& runs,
             const std::function<void(std::size_t)>& done) {
    serve_once(schedules, runs, [&](std::size_t i) {
      if (stall_in(runs[i]).empty()) done(i);
    });
    for (std::size_t i = 0; i < runs.size() && !stopped(); ++i) {
      const std::string stall = stall_in(runs[i]);
      if (stall.empty()) continue;
      const fs::path log = folder_.of_run(runs[i].name, ".stalled.log");
      std::error_code ignored;  // only the note needs that log
      fs::rename(folder_.of_run(runs[i].name, ".log"), log, ignored);
      std::vector<Run> again{runs[i]};
      const bool had_stalled = std::exchange(has_stalled_, has_stalled_ || runs[i].has_stalled());
      serve_once({schedules[i]}, again, [](std::size_t) {});
      has_stalled_ = had_stalled;
      runs[i] = again.front();
      if (stall_in(runs[i]).empty())
        report_.notes.push_back(
            say("test.note.stalled", {{"name", runs[i].name}, {"evidence", stall}, {"log", log.string()}}));
      if (!stopped()) done(i);
      if (runs[i].has_stalled() && schedules[i] == kBaseline) break;
    }
  }

  void serve_once(const std::vector<std::string>& schedules, std::vector<Run>& runs,
                  const std::function<void(std::size_t)>& done) {
    std::vector<ServedJob> jobs;
    for (std::size_t i = 0; i < runs.size(); ++i) {
      for (const char* ending : {"", ".witness", ".log"}) fs::remove_all(folder_.of_run(runs[i].name, ending));
      jobs.push_back(job_of(schedules[i], runs[i]));
      if (runs[i].name == kBaseline) jobs.back().still_runs = [this](Duration spent) { give_hints(spent); };
    }
    processes_.run(jobs, jobs_, [&](std::size_t i, ServedEnd end) {
      Run& run = runs[i];
      run.log = collect_run_log(folder_.of_run(run.name, ""), mask_);
      run.observed = read_observed(folder_.of_run(run.name, "") / "result.json", options_.processes);
      run.end = end;
      run.ended = true;
      if (run.observed) {
        run.observed->log = run.log;
        run.observed->witnessed = count_witnessed(folder_.of_run(run.name, ".witness"), options_.processes);
        if (end.timed_out) run.observed->timed_out = jobs[i].limit;
      }
      done(i);
      // The jobs that have not begun get the shorter time after a stall.
      for (std::size_t later = i + 1; has_stalled_ && later < jobs.size(); ++later)
        jobs[later].variables = job_of(schedules[later], runs[later]).variables;
    });
    if (stopped())
      for (const Run& run : runs) collect_run_log(folder_.of_run(run.name, ""), mask_);
  }

  ScheduleResult result_of(const Schedule& schedule, const Run& run) const {
    ScheduleResult result{.schedule = schedule,
                          .took = run.end.took,
                          .file = folder_.schedule(schedule.name),
                          .log = folder_.of_run(run.name, ".log"),
                          .repeat = repeat_command(options_, schedule.kind, mask_)};
    if (!run.observed) {
      result.detail = say("test.no-result", {{"error", run.log.error}, {"log", result.log}});
      if (!run.end.timed_out) result.status = Status::error;
      return result;
    }
    const wire::RunOutcome& outcome = run.observed->outcome;
    const std::string failure = outcome.command.empty() ? run.observed->worker_failure() : outcome.command;
    result.recording = folder_.of_run(run.name, "");
    for (Bug& bug : find_bugs(schedule, *run.observed, baseline_, options_))
      (bug.note ? result.expected : result.bugs).push_back(std::move(bug));
    if (has_proven_bug(result)) {
      result.status = Status::bug;
    } else if (run.end.timed_out) {
      result.detail = say("test.did-not-end", {{"time", *run.observed->timed_out}, {"log", result.log}});
    } else if (!outcome.feed.empty() || !(failure.empty() || wire::is_exit_status(failure))) {
      result.detail = say("test.ended-from-outside", {{"outcome", outcome.text()}, {"log", result.log}});
    } else if (has_stalled_in_library(result) && result.bugs.empty()) {
      result.detail = say("test.stalled-in-library");
    } else if (!took_effect(schedule, *run.observed, baseline_)) {
      const bool advises_feed =
          !options_.processes.worker.empty() && options_.processes.feeds.empty() && !baseline_.has_writer();
      result.detail = say(!failure.empty() ? "test.failed-before"
                          : advises_feed   ? "test.no-effect-on-worker"
                                           : "test.no-effect",
                          {{"log", result.log}});
    } else if (schedule.needs && result.bugs.empty()) {
      result.detail = schedule.needs.text();
    } else if (!failure.empty()) {
      result.detail = say(
          "test.failed-with",
          {{"who", Message{outcome.command.empty() ? "test.the-worker" : "test.the-command"}}, {"outcome", failure}});
      result.status = result.bugs.empty() ? Status::reported : Status::warning;
    } else {
      result.status = result.bugs.empty() ? Status::ok : Status::warning;
    }
    return result;
  }

  // The two runs show whether the number of records is fixed, and whether the command can run twice at once.
  std::vector<Run> serve_baselines() {
    std::vector<Run> runs{{kBaseline}, {kSecondBaseline, wire::FeedMode::at_once}};
    if (jobs_ == 1) {  // the second run is of no use after a failure or a stall
      std::vector<Run> first{runs[0]}, second{runs[1]};
      serve({kBaseline}, first, [](std::size_t) {});
      const bool goes_on = first[0].succeeded() && !Baseline{*first[0].observed, *first[0].observed}.stalls();
      if (goes_on) serve({kBaseline}, second, [](std::size_t) {});
      return {first[0], goes_on ? second[0] : first[0]};
    }
    serve({kBaseline, kBaseline}, runs, [](std::size_t) {});
    if (stopped() || (runs[0].succeeded() && runs[1].succeeded()) ||
        (runs[0].has_no_fetch() && runs[1].has_no_fetch()) || !(has_connected(runs[0]) || has_connected(runs[1])))
      return runs;
    jobs_ = 1;
    progress({"test.progress.alone"});
    std::vector<Run> alone{{kBaseline}};
    serve({kBaseline}, alone, [](std::size_t) {});
    if (!alone[0].succeeded()) return {alone[0], alone[0]};
    report_.notes.push_back(say("test.note.one-job"));
    return serve_baselines();
  }

  void run_without_input() {
    progress({"test.progress.without-input"});
    std::vector<Run> runs{{kWithoutInput}};
    serve_once({kBaseline}, runs, [](std::size_t) {});
    if (const std::optional<Observed>& idle = runs.front().observed) baseline_.find_side_topics(*idle);
  }

  // Returns false if no schedule can follow.
  bool run_baseline() {
    const Schedule schedule{kBaseline, kBaseline, say("test.schedule.baseline")};
    folder_.write_schedule(kBaseline, schedule_text(base_, schedule, nullptr, options_));
    progress({"test.progress.baseline"});
    std::vector<Run> runs = serve_baselines();
    if (!runs[0].ended || !runs[1].ended) {
      is_incomplete_ = true;
      const bool may_be_service =
          !ServedProcesses::interrupted() && !runs[0].ended && options_.processes.worker.empty();
      report_.schedules.push_back(
          {.schedule = schedule, .detail = why_stopped() + (may_be_service ? " " + say("test.use-worker") : "")});
      return false;
    }
    if (runs[0].succeeded() && !runs[1].succeeded()) std::swap(runs[0], runs[1]);
    if (runs[0].observed)
      baseline_ = {*runs[0].observed, runs[1].observed.value_or(*runs[0].observed),
                   std::max(runs[0].end.took, runs[1].end.took)};
    if (runs[0].succeeded() && !options_.processes.worker.empty() && !baseline_.stalls() &&
        baseline_.may_have_side_topics())
      run_without_input();
    ScheduleResult& result = report_.schedules.emplace_back(result_of(schedule, runs[0]));
    if (!runs[0].observed) result.status = Status::error;
    if (const std::string obstacle = runs[0].observed ? obstacle_in(result) : ""; !obstacle.empty()) {
      result.status = Status::error;
      result.detail = obstacle;
      result.bugs.clear();
    }
    if (result.status == Status::error) {
      const bool is_of_command =
          options_.processes.worker.empty() ||
          (runs[0].observed && !runs[0].observed->outcome.command.empty() && runs[0].observed->outcome.worker.empty());
      for (const std::string& line : is_of_command ? runs[0].log.command : runs[0].log.worker)
        terminal_.err << "  | " << line << "\n";
      return false;
    }
    if (ScheduleResult second = result_of(schedule, runs[1]); second.status > result.status) result = std::move(second);
    report_.baseline = describe_baseline(baseline_.first, runs[0].end.took);
    // `serve` itself stops a worker that is idle for the patience.
    limit_ = 2 * baseline_.took + patience() +
             (options_.processes.worker.empty() ? Duration{} : patience() + 2 * wire::kTerminationTime);
    if (!options_.processes.feeds.empty()) limit_ += wire::FeedPace::kAllWaits;
    folder_.write_schedule(kBaseline, schedule_text(base_, schedule, &baseline_, options_));
    return has_records() && !baseline_.stalls() && (runs[0].succeeded() || result.status != Status::bug);
  }

  bool has_records() const {
    return total_of(baseline_.first, "sent") + total_of(baseline_.first, "received") +
               total_of(baseline_.second, "sent") + total_of(baseline_.second, "received") >
           0;
  }

  // Why the runs without faults allow no test, or "". A check that fails is a bug instead.
  std::string obstacle_in(const ScheduleResult& result) const {
    const Observed& run = baseline_.first;
    const ObservedApplication* worker = options_.processes.worker.empty() ? nullptr : run.find(kWorkerName);
    const bool has_no_client =
        total_of(run, "connections") == 0 || (worker != nullptr && (*worker)["connections"] == 0);
    const std::string no_client = say(
        "test.no-connection",
        {{"who", Message{worker == nullptr ? "test.the-command" : "test.the-worker"}}, {"advice", address_advice()}});
    if (!run.outcome.command.empty() || !run.outcome.feed.empty() ||
        (!run.outcome.worker.empty() && run.outcome.worker != wire::kNoFetch))
      return say("test.fails-without-fault", {{"outcome", run.outcome.text()}, {"log", result.log}}) +
             (run.log.mentions_terminal() ? " " + say("test.no-terminal")
              : worker != nullptr && !run.outcome.command.empty() && total_of(run, "sent") == 0 &&
                      options_.processes.feeds.empty()
                  ? " " + say("test.wait-for-service")
              : has_no_client ? " " + no_client
                              : "");
    if (worker == nullptr && (has_records() || has_proven_bug(result))) return "";
    if (has_no_client) return no_client + (worker == nullptr ? " " + say("test.may-not-flush") : "");
    if (worker == nullptr) return say("test.no-records") + " " + say("test.may-not-flush");
    if (baseline_.has_writer()) return "";
    if ((*worker)["received"] > 0 && (*baseline_.second.find(kWorkerName))["received"] > 0) return "";
    return options_.processes.feeds.empty()
               ? say("test.idle-worker", {{"cure", library_cure(Cure::reset, worker->libraries)}})
               : say("test.idle-worker-with-feed");
  }

  void add_notes() {
    const Observed& run = baseline_.first;
    for (const ObservedGroup& group : run.groups)
      if (run.witnessed > 0 && !group.known("processed") && total_of(run, "joins_group") == 0)
        report_.notes.push_back(say("test.note.assigned-witness", {{"group", group.name}}));
      else if (const bool is_stray = run.witnessed > 0 && !group.known("processed");
               is_stray || !group.known("skipped"))
        report_.notes.push_back(
            say(is_stray ? "test.note.stray-witness" : "test.note.shared-fetches", {{"group", group.name}}));
    if (baseline_.has_writer() && options_.processes.check.empty()) report_.notes.push_back(say("test.note.writer"));
    const std::int64_t first = run.applications[baseline_.subject()].written(),
                       second = baseline_.second.applications[baseline_.subject()].written();
    if (first + second > 0 && !options_.records && !options_.processes.command.empty() &&
        (!baseline_.has_writer() || (first != second && baseline_.side_topics.empty())))
      report_.notes.push_back(say(first == second ? "test.note.records" : "test.note.records-vary",
                                  {{"first", first}, {"second", second}}));
    if (!options_.processes.command.empty() && !baseline_.has_writer()) return;
    const std::vector<Output> outputs = outputs_of(baseline_.subject(), run, baseline_);
    for (const Output& output : outputs)
      if (options_.processes.check.empty() && output.varies())
        report_.notes.push_back(
            say("test.note.output-varies",
                {{"topic", output.topic}, {"first", output.first.written()}, {"second", output.second.written()}}));
    for (const std::string& topic : run.applications[baseline_.subject()].topics)
      if (std::ranges::none_of(outputs,
                               [&](const Output& output) { return output.topic.empty() || output.topic == topic; }))
        report_.notes.push_back(
            say(baseline_.side_topics.contains(topic) ? "test.note.no-output" : "test.note.rare-output",
                {{"topic", topic}}));
  }

  // A run can have fewer records than the baseline. If a schedule misses them, it runs again with an early fault.
  void run_schedules() {
    add_notes();
    baseline_.early_group = group_that_commits_early(baseline_, base_);
    report_.left_out = left_out_for(baseline_, options_);
    const std::vector<Schedule> planned = schedules_for(baseline_, options_, false),
                                early = schedules_for(baseline_, options_, true);
    std::vector<std::size_t> due;
    for (std::size_t i = 0; i < planned.size(); ++i) {
      report_.schedules.push_back({.schedule = planned[i], .detail = planned[i].runs ? "" : planned[i].needs.text()});
      if (planned[i].runs) due.push_back(i);
    }
    const std::vector<std::size_t> missed = run_some(planned, due);
    std::vector<std::size_t> again;
    std::ranges::copy_if(missed, std::back_inserter(again),
                         [&](std::size_t i) { return early[i].entries != planned[i].entries; });
    if (!stopped()) run_some(early, again);
    for (ScheduleResult& result : report_.schedules)
      if (result.status == Status::not_tested && result.detail.empty()) {
        result.detail = why_stopped();
        is_incomplete_ = true;
      }
    const auto is_tested = [](const ScheduleResult& result) {
      return result.status != Status::not_tested || has_stalled_in_library(result);
    };
    if (!is_incomplete_ && report_.schedules.front().status != Status::bug &&
        options_.only != std::vector<std::string>{kBaseline} &&
        std::none_of(report_.schedules.begin() + 1, report_.schedules.end(), is_tested))
      report_.error = say("test.nothing-tested");
  }

  // Returns the schedules whose fault had no effect.
  std::vector<std::size_t> run_some(const std::vector<Schedule>& schedules, const std::vector<std::size_t>& due) {
    std::vector<std::string> names;
    std::vector<Run> runs;
    for (const std::size_t i : due) {
      folder_.write_schedule(schedules[i].name, schedule_text(base_, schedules[i], &baseline_, options_));
      runs.push_back({names.emplace_back(schedules[i].name), schedules[i].feed, schedules[i]});
    }
    std::vector<std::size_t> missed;
    std::size_t ended = 0;
    serve(names, runs, [&](std::size_t i) {
      ScheduleResult& result = report_.schedules[due[i] + 1] = result_of(schedules[due[i]], runs[i]);
      if (result.status == Status::not_tested && runs[i].succeeded() && !schedules[due[i]].needs &&
          !has_stalled_in_library(result))
        missed.push_back(due[i]);
      if (result.schedule.kind == "exhausted-retries" && result.status == Status::ok &&
          default_retry_time(runs[i].observed->find(result.schedule.application)->libraries) == 0s &&
          !has_given_up(*runs[i].observed, result.schedule.application))
        report_.notes.push_back(say("test.note.still-retries", {{"time", result.schedule.outage}}));
      for (const Bug& bug : result.bugs)
        has_stalled_ = has_stalled_ || (bug.is_proven && bug.id == "unfinished-worker");
      if (result.status == Status::ok && result.expected.empty()) fs::remove_all(std::exchange(result.recording, ""));
      progress({"test.progress.schedule",
                {{"ended", ++ended},
                 {"all", due.size()},
                 {"name", names[i]},
                 {"status", result.status == Status::not_tested ? "not tested" : name(result.status)},
                 {"time", result.took}}});
    });
    return missed;
  }

  const TestOptions& options_;
  wire::PasswordMask mask_{password_mask(options_)};
  fs::path program_;
  const Terminal& terminal_;
  Node base_;
  TestFolder folder_;
  std::size_t jobs_;
  ServedProcesses processes_;
  Baseline baseline_;
  Duration limit_{};  // of one run, without its outage
  bool is_incomplete_ = false, has_given_hint_ = false, has_stalled_ = false;
  TestReport report_;
};

}  // namespace

int test_application(const TestOptions& options, const fs::path& program, const Terminal& terminal) {
  return ApplicationTest{options, program, terminal}.run();
}

}  // namespace kafkasim::sim::apptest
