#include "sim/commands/apptest/application_test.hpp"

#include <algorithm>
#include <fstream>
#include <ostream>
#include <utility>

#include "sim/commands/apptest/served_processes.hpp"
#include "sim/commands/apptest/test_folder.hpp"
#include "sim/commands/apptest/test_report.hpp"
#include "sim/commands/runner/exit_code.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/present/terminal/shell_text.hpp"
#include "sim/serve/server/child_process.hpp"

namespace kafkasim::sim::apptest {
namespace {

namespace fs = std::filesystem;
using Status = ScheduleResult::Status;

constexpr const char* kSecondBaseline = "baseline-2";

struct Run {
  std::string name;  // of its files in `runs`
  std::optional<Observed> observed{};
  ServedEnd end{};
  bool ended = false;

  bool succeeded() const { return observed && observed->failure.empty() && !end.timed_out; }
};

std::string last_lines(const fs::path& file) {
  constexpr std::streamoff kMostBytes = 2000;
  std::ifstream in{file, std::ios::ate};
  const bool is_cut = in.tellg() > kMostBytes;
  in.seekg(is_cut ? std::streamoff{in.tellg()} - kMostBytes : 0);
  std::string text, line;
  if (is_cut) std::getline(in, line);
  while (std::getline(in, line)) text += "  | " + printable_line(line) + "\n";
  return text;
}

std::string first_error(const fs::path& log) {
  std::ifstream in{log};
  for (std::string line; std::getline(in, line);)
    if (line.starts_with("kafkasim: ") && line.find("error: ") != std::string::npos)
      return line.substr(line.find("error: ") + 7);
  return "";
}

std::string describe_baseline(const Observed& run, Duration took) {
  std::string text = say("test.baseline", {{"time", took}});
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
        jobs_{!options.witness.empty() ? 1
              : options.jobs > 0       ? options.jobs
                                       : std::clamp<std::size_t>(all_cores(), 2, 4)},
        processes_{options.timeout} {}

  int run() {
    const auto began = std::chrono::steady_clock::now();
    if (run_baseline()) run_schedules();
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
      return std::any_of(report_.schedules.begin(), report_.schedules.end(),
                         [status](const ScheduleResult& result) { return result.status == status; });
    };
    if (ServedProcesses::interrupted()) return exit_code::interrupted;
    if (has(Status::error)) return exit_code::usage;
    return has(Status::bug) ? exit_code::fails : is_incomplete_ ? exit_code::limit : exit_code::holds;
  }

  // The words after `serve`, without those for the output.
  std::vector<std::string> serve_words(const std::string& schedule, const std::string& run, bool with_witness) const {
    std::vector<std::string> words{folder_.schedule(schedule)};
    if (words.front().starts_with('-')) words.front().insert(0, "./");
    const std::string witness = !options_.witness.empty() ? options_.witness
                                : with_witness            ? folder_.of_run(run, ".witness").string()
                                                          : "";
    for (const auto& [option, value] : {std::pair{"--witness", witness},
                                        {"--worker", options_.worker},
                                        {"--listen", options_.listen},
                                        {"--advertise", options_.advertise}})
      if (!value.empty()) words.insert(words.end(), {option, value});
    words.emplace_back("--");
    words.insert(words.end(), options_.command.begin(), options_.command.end());
    return words;
  }

  // `runs[i]` is a run of `schedules[i]`.
  void serve(const std::vector<std::string>& schedules, std::vector<Run>& runs, Duration limit,
             const std::function<void(std::size_t)>& done) {
    std::vector<ServedJob> jobs;
    for (std::size_t i = 0; i < runs.size(); ++i) {
      const fs::path out = fs::absolute(folder_.of_run(runs[i].name, ""));
      fs::remove_all(out);
      ServedJob& job = jobs.emplace_back(
          ServedJob{{program_, "serve", "--quiet", "--out", out}, folder_.of_run(runs[i].name, ".log"), limit});
      for (std::string& word : serve_words(schedules[i], runs[i].name, true)) job.command.push_back(std::move(word));
    }
    processes_.run(jobs, jobs_, [&](std::size_t i, ServedEnd end) {
      runs[i] = {runs[i].name, read_observed(folder_.of_run(runs[i].name, "") / "result.json"), end, true};
      done(i);
    });
  }

  ScheduleResult result_of(const Schedule& schedule, const Run& run) const {
    ScheduleResult result{.schedule = schedule,
                          .took = run.end.took,
                          .file = folder_.schedule(schedule.name),
                          .log = folder_.of_run(run.name, ".log")};
    const bool with_witness = !options_.worker.empty() || (run.observed && !run.observed->groups.empty());
    result.repeat = "kafkasim serve";
    for (const std::string& word : serve_words(schedule.name, run.name, with_witness))
      result.repeat += " " + shell_word(word);
    if (!run.observed) {
      result.detail = say("test.no-result", {{"error", first_error(result.log)}, {"log", result.log}});
      if (!run.end.timed_out) result.status = Status::error;
      return result;
    }
    result.recording = folder_.of_run(run.name, "");
    result.bugs = find_bugs(schedule, *run.observed, baseline_, options_);
    if (std::any_of(result.bugs.begin(), result.bugs.end(), [](const Bug& bug) { return bug.is_proven; })) {
      result.status = Status::bug;
    } else if (run.end.timed_out) {
      result.detail = say("test.did-not-end", {{"time", limit_}, {"log", result.log}});
    } else if (!took_effect(schedule, *run.observed)) {
      result.detail = say(run.succeeded() ? "test.no-effect" : "test.failed-before", {{"log", result.log}});
    } else if (!run.succeeded() && !wire::has_failed_by_itself(run.observed->failure)) {
      result.detail = say("test.ended-from-outside", {{"outcome", run.observed->failure}, {"log", result.log}});
    } else if (!run.succeeded()) {
      result.detail = say("test.failed-with", {{"outcome", run.observed->failure}});
      result.status = result.bugs.empty() ? Status::reported : Status::warning;
    } else {
      result.status = result.bugs.empty() ? Status::ok : Status::warning;
    }
    return result;
  }

  static bool took_effect(const Schedule& schedule, const Observed& run) {
    return !run.has_idle_entry &&
           std::count(run.failed_expectations.begin(), run.failed_expectations.end(), schedule.took_effect) == 0;
  }

  // The two runs show whether the number of records is fixed, and whether the command can run twice at once.
  std::vector<Run> serve_baselines() {
    std::vector<Run> runs{{kBaseline}, {kSecondBaseline}};
    serve({kBaseline, kBaseline}, runs, options_.timeout, [](std::size_t) {});
    if (jobs_ == 1 || stopped() || (runs[0].succeeded() && runs[1].succeeded())) return runs;
    jobs_ = 1;
    progress({"test.progress.alone"});
    std::vector<Run> alone{{kBaseline}};
    serve({kBaseline}, alone, options_.timeout, [](std::size_t) {});
    if (!alone[0].succeeded()) return {alone[0], alone[0]};
    report_.notes.push_back(say("test.note.one-job"));
    return serve_baselines();
  }

  // Returns false if no schedule can follow.
  bool run_baseline() {
    const Schedule schedule{kBaseline, kBaseline, say("test.schedule.baseline")};
    folder_.write_schedule(kBaseline, schedule_text(base_, schedule, nullptr, options_));
    progress({"test.progress.baseline"});
    std::vector<Run> runs = serve_baselines();
    if (!runs[0].ended || !runs[1].ended) {
      is_incomplete_ = true;
      report_.schedules.push_back({.schedule = schedule, .detail = why_stopped()});
      return false;
    }
    if (runs[0].succeeded() && !runs[1].succeeded()) std::swap(runs[0], runs[1]);
    if (runs[0].observed) baseline_ = {*runs[0].observed, runs[1].observed.value_or(*runs[0].observed)};
    ScheduleResult& result = report_.schedules.emplace_back(result_of(schedule, runs[0]));
    if (!runs[0].succeeded()) {
      terminal_.err << last_lines(result.log);
      result.status = Status::error;
      if (runs[0].observed)
        result.detail = say("test.fails-without-fault", {{"outcome", runs[0].observed->failure}, {"log", result.log}});
      return false;
    }
    if (ScheduleResult second = result_of(schedule, runs[1]); second.status > result.status) result = std::move(second);
    report_.baseline = describe_baseline(baseline_.first, runs[0].end.took);
    limit_ = 2 * (std::max(runs[0].end.took, runs[1].end.took) + options_.outage) + 20s;
    folder_.write_schedule(kBaseline, schedule_text(base_, schedule, &baseline_, options_));
    return has_traffic(result);
  }

  bool has_traffic(ScheduleResult& result) {
    std::int64_t connections = 0, records = 0;
    for (const Observed* run : {&baseline_.first, &baseline_.second})
      for (const ObservedApplication& application : run->applications) {
        connections += application["connections"];
        records += application["sent"] + application["received"];
      }
    if (records > 0 || result.status == Status::bug) return records > 0;
    result.status = Status::error;
    result.detail = say(connections == 0 ? "test.no-connection" : "test.no-records");
    return false;
  }

  void add_notes() {
    const Observed& run = baseline_.first;
    if (!options_.worker.empty() && run.applications.back()["received"] == 0)
      report_.notes.push_back(say("test.note.idle-worker"));
    for (const ObservedGroup& group : run.groups)
      if (!group.known("processed") || !group.known("skipped"))
        report_.notes.push_back(say(group.known("processed") ? "test.note.shared-fetches" : "test.note.stray-witness",
                                    {{"group", group.name}}));
    const std::int64_t first = run.applications.front().written(),
                       second = baseline_.second.applications.front().written();
    if (first + second > 0 && !options_.records)
      report_.notes.push_back(say(first == second ? "test.note.records" : "test.note.records-vary",
                                  {{"first", first}, {"second", second}}));
  }

  // A run can have fewer records than the baseline. If a schedule misses them, it runs again with an early fault.
  void run_schedules() {
    add_notes();
    const std::vector<Schedule> planned = schedules_for(baseline_, options_, false),
                                early = schedules_for(baseline_, options_, true);
    std::vector<std::size_t> due;
    for (std::size_t i = 0; i < planned.size(); ++i) {
      report_.schedules.push_back({.schedule = planned[i], .detail = planned[i].needs ? planned[i].needs.text() : ""});
      if (!planned[i].needs) due.push_back(i);
    }
    const std::vector<std::size_t> missed = run_some(planned, due);
    std::vector<std::size_t> again;
    std::copy_if(missed.begin(), missed.end(), std::back_inserter(again),
                 [&](std::size_t i) { return early[i].entries != planned[i].entries; });
    if (!stopped()) run_some(early, again);
    for (ScheduleResult& result : report_.schedules)
      if (result.status == Status::not_tested && result.detail.empty()) {
        result.detail = why_stopped();
        is_incomplete_ = true;
      }
  }

  // Returns the schedules whose fault had no effect.
  std::vector<std::size_t> run_some(const std::vector<Schedule>& schedules, const std::vector<std::size_t>& due) {
    std::vector<std::string> names;
    std::vector<Run> runs;
    for (const std::size_t i : due) {
      folder_.write_schedule(schedules[i].name, schedule_text(base_, schedules[i], &baseline_, options_));
      runs.push_back({names.emplace_back(schedules[i].name)});
    }
    std::vector<std::size_t> missed;
    std::size_t ended = 0;
    serve(names, runs, limit_, [&](std::size_t i) {
      ScheduleResult& result = report_.schedules[due[i] + 1] = result_of(schedules[due[i]], runs[i]);
      if (result.status == Status::not_tested && runs[i].succeeded()) missed.push_back(due[i]);
      if (result.status == Status::ok) fs::remove_all(std::exchange(result.recording, ""));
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
  fs::path program_;
  const Terminal& terminal_;
  Node base_;
  TestFolder folder_;
  std::size_t jobs_;
  ServedProcesses processes_;
  Baseline baseline_;
  Duration limit_{};  // of one run
  bool is_incomplete_ = false;
  TestReport report_;
};

}  // namespace

int test_application(const TestOptions& options, const fs::path& program, const Terminal& terminal) {
  return ApplicationTest{options, program, terminal}.run();
}

}  // namespace kafkasim::sim::apptest
