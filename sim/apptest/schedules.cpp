#include "sim/apptest/schedules.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "sim/apptest/cures.hpp"
#include "sim/apptest/outputs.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/serve/server/feed.hpp"

namespace kafkasim::sim::apptest {
namespace {

enum class Concerns : std::uint8_t {
  any_client,
  writer,
  acknowledged_writer,
  transactions,
  each_topic,
  committer,
  member,
  coordinated,
  writing_worker,
  // These need --worker.
  committing_worker,
  member_worker,
  classic_worker,
  relaying_worker,
  any_worker,
  worker
};

struct ScheduleRow {
  std::string_view kind;
  Concerns concerns;
  std::string_view took_effect;
  std::array<std::string_view, 3> entries;
  wire::FeedMode feed = wire::FeedMode::after_fault;
};

// APP is the application. WRITES holds after a third of its records, LAST_WRITES after four fifths, and READS with its
// first fetched record. AIMED holds with the commit for which the feed keeps records in progress. BUSY is a moment at
// which the worker works on the burst of the feed. So is AT_RISK, unless the worker commits records before their
// witness lines: it is such a commit then. COMMITS holds with the first commit, or with READS if there is none. Each
// holds before a broker gets that request. The targets name no topic and no group, because many tests choose new names
// in each run. A short `hold` lets even a single request meet the fault that follows.
constexpr std::string_view kCaught = "held(fault) >= 1";
constexpr ScheduleRow kScheduleRows[] = {
    // The two longest schedules come first, so that the other ones run beside them.
    {"exhausted-retries",
     Concerns::acknowledged_writer,
     "errors(APP, NOT_ENOUGH_REPLICAS) >= 1",
     {"{ FROM_WRITES, reject: Produce, error: NOT_ENOUGH_REPLICAS, from: [APP], for: OUTAGE }"}},
    {"kill-during-outage",
     Concerns::relaying_worker,
     kCaught,
     {"{ id: fault, when: WRITES, drop: Produce request, from: APP, for: OUTAGE }",
      "{ id: kill, after: fault, delay: UNTIL_KILL, kill_worker: APP }",
      "{ after: kill, delay: 50ms, remove_members: APP }"}},
    {"lagging-followers",
     Concerns::writer,
     kCaught,
     {"{ id: fault, when: WRITES, drop: Fetch response, to: all brokers, for: 400ms }",
      "{ after: fault, delay: 300ms, crash: leader of APP, for: 500ms }",
      "{ after: fault, hold: DeleteTopics request, from: APP, for: 3s }"}},
    {"lost-produce-response",
     Concerns::acknowledged_writer,
     kCaught,
     {"{ id: fault, when: WRITES, drop: Produce response, to: APP, count: 1 }"}},
    {"late-produce-response",
     Concerns::acknowledged_writer,
     kCaught,
     {"{ id: fault, when: WRITES, hold: Produce response, to: APP, for: OUTAGE }"}},
    {"retriable-error",
     Concerns::acknowledged_writer,
     "errors(APP, NOT_LEADER_OR_FOLLOWER) >= 1",
     {"{ FROM_WRITES, reject: Produce, error: NOT_LEADER_OR_FOLLOWER, from: [APP], count: 1 }"},
     wire::FeedMode::burst},
    {"rejected-records",
     Concerns::acknowledged_writer,
     "errors(APP, INVALID_TIMESTAMP) >= 1",
     {"{ when: WRITES, clock: all brokers, by: -2h, for: 200ms }"}},
    {"rejected-topic",
     Concerns::each_topic,
     "errors(APP, INVALID_TIMESTAMP) >= 1",
     {"{ FROM_WRITES, reject: Produce, error: INVALID_TIMESTAMP, from: [APP], topic: TOPIC, count: 1 }"}},
    {"long-outage",
     Concerns::writer,
     kCaught,
     {"{ id: fault, when: LAST_WRITES, drop: Produce request, from: APP, for: OUTAGE }"}},
    {"too-few-replicas",
     Concerns::writer,
     "isr_shrinks() >= 1",
     {"{ id: fault, when: WRITES, hold: Produce request, from: APP, for: 80ms }",
      "{ after: fault, shutdown: followers of APP, for: 1s }"}},
    {"rolling-restart",
     Concerns::any_client,
     "",
     {"{ id: fault, when: BEGINS, hold: Produce request, from: APP, for: 80ms }",
      "{ after: fault, restart: [leader of APP, all brokers], one_by_one: true, next.when: under_replicated() == 0 }"}},
    {"lost-end-txn-response",
     Concerns::transactions,
     kCaught,
     {"{ id: fault, when: WRITES, drop: EndTxn response, to: APP, count: 1 }"}},
    {"coordinator-crash", Concerns::coordinated, "", {"{ when: BEGINS, crash: coordinator of APP, for: 500ms }"}},
    {"lost-commit-response",
     Concerns::committer,
     kCaught,
     {"{ id: fault, when: offset_commits(APP) >= 1, drop: COMMIT response, to: APP, count: 1 }"}},
    {"rejected-commit",
     Concerns::committing_worker,
     "",
     {"{ id: fault, when: BUSY, reject: COMMIT, error: REFUSAL, from: [APP], count: REJECTIONS }"},
     wire::FeedMode::burst},
    {"forced-rebalance", Concerns::member, "", {"{ id: fault, when: READS, remove_members: APP }"}},
    {"rebalance-during-work",
     Concerns::member_worker,
     "",
     {"{ id: fault, when: BUSY, remove_members: APP }"},
     wire::FeedMode::burst},
    // A member gets this error when another one joins. It can still commit when its partitions are revoked.
    {"graceful-rebalance",
     Concerns::classic_worker,
     "",
     {"{ when: COMMITS, lasting: 400ms, reject: Heartbeat, error: REBALANCE_IN_PROGRESS, from: [APP], count: 1 }"},
     wire::FeedMode::slow},
    {"kill-after-commit",
     Concerns::committing_worker,
     "",
     {"{ id: fault, when: AIMED, kill_worker: APP }", "{ after: fault, delay: 50ms, remove_members: APP }"}},
    {"kill-before-commit",
     Concerns::committing_worker,
     "",
     {"{ id: fault, when: AIMED, drop: COMMIT request, from: APP, count: 1 }", "{ after: fault, kill_worker: APP }",
      "{ after: fault, delay: 50ms, remove_members: APP }"}},
    {"kill-after-fetch",
     Concerns::worker,
     "",
     {"{ id: fault, when: READS, lasting: MOMENT, kill_worker: APP }",
      "{ after: fault, delay: 50ms, remove_members: APP }"}},
    {"kill-during-work",
     Concerns::worker,
     "",
     {"{ id: fault, when: AT_RISK, kill_worker: APP }", "{ after: fault, delay: 50ms, remove_members: APP }"},
     wire::FeedMode::burst},
    {"sigterm-during-work",
     Concerns::any_worker,
     "",
     {"{ id: fault, when: BUSY, terminate_worker: APP }"},
     wire::FeedMode::burst},
    {"sigterm-after-command", Concerns::writing_worker, "", {}},
    {"sigterm-during-retries",
     Concerns::writing_worker,
     "errors(APP, NOT_ENOUGH_REPLICAS) >= 1",
     {"{ when: LAST_WRITES, reject: Produce, error: NOT_ENOUGH_REPLICAS, from: [APP], for: 1s }"}},
};

// What one application does without faults.
struct Habits {
  Habits(std::size_t index, const Baseline& baseline, const TestOptions& options)
      : whole{whole_output(index, baseline.first, baseline)},
        outputs{outputs_of(index, baseline.first, baseline)},
        application{whole.second["sent"] > whole.first["sent"] ? whole.second : whole.first},
        is_worker{!options.processes.worker.empty() && application.name == kWorkerName},
        only_writes{is_worker && baseline.has_writer()},
        early_group{baseline.early_group} {
    for (const Output& output : outputs) {
      writes = writes || output.first["sent"] + output.second["sent"] > 0;
      records += std::min(output.first["sent"], output.second["sent"]);
      if (output.first["sent"] > 0 && !output.topic.empty() && output.first.acks != std::vector<std::string>{"0"})
        topics.push_back(output.topic);
    }
    for (const ObservedTopic& topic : whole.first.outputs)
      if (is_worker && baseline.side_topics.contains(topic.name)) log_records += topic["sent"];
  }

  Output whole;
  std::vector<Output> outputs;
  ObservedApplication application;
  bool is_worker = false, only_writes = false, writes = false;
  std::string early_group;
  std::int64_t records = 0, log_records = 0;  // in its outputs, and in the topics that do not follow its input
  std::vector<std::string> topics;            // of the outputs whose producers get responses
};

// Returns the id of the message that says why the schedule does not concern the application, or "".
std::string_view lacks(const ScheduleRow& row, const Habits& habits) {
  const ObservedApplication& application = habits.application;
  const bool reads = application["received"] > 0, commits = reads && application["offset_commits"] > 0;
  const bool has_group = reads && !application.groups.empty(),
             has_transactions = application["committed_transactions"] > 0;
  const auto unless = [](bool condition, std::string_view reason) { return condition ? "" : reason; };
  switch (row.concerns) {
    case Concerns::writer:
      return unless(habits.writes, "test.lacks.writes");
    case Concerns::acknowledged_writer:
    case Concerns::each_topic:
      if (!habits.writes) return "test.lacks.writes";
      if (application.acks == std::vector<std::string>{"0"}) return "test.lacks.responses";
      return unless(row.concerns != Concerns::each_topic || habits.topics.size() > (habits.is_worker ? 0 : 1),
                    "test.lacks.topics");
    case Concerns::transactions:
      return unless(has_transactions && application["sent"] > 0, "test.lacks.transactions");
    case Concerns::any_client:
      return unless(reads || application["sent"] > 0, "test.lacks.writes");
    case Concerns::coordinated:
      return unless(has_group || has_transactions, reads ? "test.lacks.group" : "test.lacks.reads");
    case Concerns::member:
    case Concerns::member_worker:
    case Concerns::classic_worker:
      if (has_group && application["joins_group"] == 0) return "test.lacks.members";
      if (has_group && row.concerns == Concerns::classic_worker && application["joins_classic_group"] == 0)
        return "test.lacks.classic";
      return unless(has_group, reads ? "test.lacks.group" : "test.lacks.reads");
    case Concerns::committer:
    case Concerns::committing_worker:
      return unless(commits, reads ? "test.lacks.commits" : "test.lacks.reads");
    case Concerns::relaying_worker:
      return unless(reads && habits.writes, reads ? "test.lacks.writes" : "test.lacks.reads");
    case Concerns::writing_worker:
      return unless(habits.only_writes, "test.lacks.service");
    case Concerns::any_worker:
      return unless(reads || habits.only_writes, "test.lacks.reads");
    case Concerns::worker:
      break;
  }
  return unless(reads, "test.lacks.reads");
}

std::vector<Habits> habits_of(const Baseline& baseline, const TestOptions& options) {
  std::vector<Habits> habits;
  for (std::size_t i = 0; i < baseline.first.applications.size(); ++i) habits.emplace_back(i, baseline, options);
  return habits;
}

// The worker is the subject of the test, and a command then only writes its input.
std::string_view reason_to_omit(const ScheduleRow& row, const std::vector<Habits>& applications) {
  const auto worker = std::ranges::find_if(applications, [](const Habits& habits) { return habits.is_worker; });
  return lacks(row, worker != applications.end() ? *worker : applications.front());
}

// What the user must add before a fault at the worker's process can rule out a bug.
Message needs_of_worker(const Habits& habits, const Baseline& baseline, const TestOptions& options) {
  if (!habits.is_worker) return {"test.needs.worker"};
  const bool shows_work = baseline.has_witness_lines() || !options.processes.check.empty() || habits.writes;
  return shows_work ? Message{} : Message{"test.needs.witness"};
}

std::string filled(std::string_view pattern, const std::vector<std::pair<std::string_view, std::string>>& words) {
  std::string text;
  while (!pattern.empty()) {
    const auto word = std::ranges::find_if(words, [&](const auto& pair) { return pattern.starts_with(pair.first); });
    text += word == words.end() ? std::string{pattern.front()} : word->second;
    pattern.remove_prefix(word == words.end() ? 1 : word->first.size());
  }
  return text;
}

// After each of these errors, the consumer can keep its partitions and its positions. Kafka returns
// REBALANCE_IN_PROGRESS only to a member of a classic group.
const char* commit_error_for(const ObservedApplication& application) {
  if (application["commits_in_transactions"] != 0) return "GROUP_AUTHORIZATION_FAILED";
  return application["joins_classic_group"] != 0 ? "REBALANCE_IN_PROGRESS" : "COORDINATOR_NOT_AVAILABLE";
}

// The outage of a worker outlasts a timeout of twice --outage, such as that of flush(10).
Duration outage_of(std::string_view kind, const Habits& habits, const TestOptions& options) {
  const Duration of_worker = 2 * options.outage + 1s;
  if (kind == "kill-during-outage") return of_worker;
  if (kind != "exhausted-retries") return options.outage;
  return std::max(habits.is_worker ? of_worker : options.outage, default_retry_time(habits.application.libraries));
}

Schedule schedule_of(const ScheduleRow& row, const Habits& habits, const std::string& topic, bool early,
                     const TestOptions& options) {
  const ObservedApplication& application = habits.application;
  const std::int64_t records = early ? 0 : habits.records;
  // The burst has half of the records.
  const auto processing = std::chrono::duration<double>{habits.whole.second.processing_s};
  const auto part = processing.count() > 0
                        ? std::clamp(std::chrono::duration_cast<std::chrono::milliseconds>(processing / 5), 2ms, 150ms)
                        : 50ms;
  const Duration outage = outage_of(row.kind, habits, options);
  const std::int64_t commit = early || options.processes.feeds.empty() ? 1 : wire::kAimedCommit;
  const auto sent = [&](std::int64_t count) {
    return fmt::format("sent({}) >= {}", application.name, habits.log_records + std::max<std::int64_t>(count, 1));
  };
  const std::string reads = "received(" + application.name + ") >= 1";
  const std::string busy =
      fmt::format("received({}) >= {}, lasting: {}", application.name, early ? 1 : (application["received"] + 1) / 2,
                  seconds_node(early ? 1ms : part).text);
  const bool reads_in_group = !application.groups.empty() && application["received"] > 0;
  std::string begins = habits.writes && !reads_in_group ? sent(records / 3) : reads;
  // Without members, only a commit shows which group the application uses.
  if (row.concerns == Concerns::coordinated && reads_in_group && application["joins_group"] == 0)
    begins = "offset_commits(" + application.name + ") >= 1";
  // If a worker commits after each record, one rejection can meet the last record of a poll(), when no work is left.
  // The second one then meets the first record of the next poll().
  const std::int64_t rejections = 2 * application["offset_commits"] > application["received"] ? 2 : 1;
  const std::vector<std::pair<std::string_view, std::string>> words{
      {"APP", application.name},
      {"WRITES", sent(records / 3)},
      {"LAST_WRITES", sent(records * 4 / 5)},
      {"FROM_WRITES", early ? "at: 0s" : "when: " + sent(records / 3)},
      {"TOPIC", '"' + topic + '"'},
      {"READS", reads},
      {"BUSY", habits.only_writes ? sent(records / 3) : busy},
      {"AT_RISK", early || habits.early_group.empty() ? busy : "committed_early(" + habits.early_group + ") >= 1"},
      {"AIMED", fmt::format("offset_commits({}) >= {}", application.name, commit)},
      {"MOMENT", early ? "1ms" : "100ms"},
      {"BEGINS", begins},
      {"COMMITS", application["offset_commits"] > 0 ? "offset_commits(" + application.name + ") >= 1" : reads},
      {"COMMIT", application["commits_in_transactions"] != 0 ? "TxnOffsetCommit" : "OffsetCommit"},
      {"REFUSAL", commit_error_for(application)},
      {"REJECTIONS", std::to_string(rejections)},
      {"UNTIL_KILL", seconds_node(std::max<Duration>(outage - 100ms, 1ms)).text},
      {"OUTAGE", seconds_node(outage).text}};
  Schedule schedule{
      std::string{row.kind}, std::string{row.kind},
      say("test.schedule." + std::string{row.kind}, {{"time", outage}, {"topic", topic}, {"count", rejections}}),
      application.name};
  schedule.feed = row.feed;
  schedule.outage = outage;
  for (const std::string_view entry : row.entries)
    if (!entry.empty()) schedule.entries.push_back(filled(entry, words));
  schedule.took_effect = filled(row.took_effect, words);
  return schedule;
}

}  // namespace

std::vector<std::string> schedule_kinds() {
  std::vector<std::string> kinds{kBaseline};
  for (const ScheduleRow& row : kScheduleRows) kinds.emplace_back(row.kind);
  return kinds;
}

std::vector<Schedule> schedules_for(const Baseline& baseline, const TestOptions& options, bool early) {
  constexpr std::size_t kLongestName = 100;  // of a topic in the name of a file
  const std::vector<Habits> applications = habits_of(baseline, options);
  std::vector<Schedule> schedules;
  for (const ScheduleRow& row : kScheduleRows) {
    if (!options.only.empty() && !std::ranges::contains(options.only, row.kind)) continue;
    const std::size_t before = schedules.size();
    const bool needs_worker = row.concerns >= Concerns::committing_worker;
    for (const Habits& habits : applications) {
      const bool is_first = schedules.size() == before;
      if (!lacks(row, habits).empty() || (!is_first && row.concerns == Concerns::any_client) ||
          (needs_worker && !habits.is_worker && (!options.processes.worker.empty() || !is_first)))
        continue;
      for (const std::string& topic :
           row.concerns == Concerns::each_topic ? habits.topics : std::vector<std::string>{""}) {
        Schedule schedule = schedule_of(row, habits, topic, early, options);
        if (!topic.empty())
          schedule.name += "-" + (topic.size() > kLongestName ? std::to_string(schedules.size()) : topic);
        if (!is_first) schedule.name += "-" + habits.application.name;
        if (!is_first) schedule.title += " (" + habits.application.name + ")";
        if (needs_worker) schedule.needs = needs_of_worker(habits, baseline, options);
        schedule.runs = habits.is_worker || !needs_worker;
        schedules.push_back(std::move(schedule));
      }
    }
    if (schedules.size() == before && !options.only.empty())
      schedules.push_back(
          {.name = std::string{row.kind},
           .kind = std::string{row.kind},
           .title = say("test.schedule." + std::string{row.kind}, {{"time", options.outage}, {"count", 1}}),
           .needs = {reason_to_omit(row, applications)},
           .runs = false});
  }
  return schedules;
}

std::vector<LeftOut> left_out_for(const Baseline& baseline, const TestOptions& options) {
  if (!options.only.empty()) return {};
  const std::vector<Schedule> schedules = schedules_for(baseline, options, false);
  const std::vector<Habits> applications = habits_of(baseline, options);
  std::vector<LeftOut> left_out;
  for (const ScheduleRow& row : kScheduleRows)
    if (row.concerns != Concerns::writing_worker &&  // only a service that writes has these, and it has all of them
        std::ranges::none_of(schedules, [&](const Schedule& other) { return other.kind == row.kind; }))
      left_out.push_back({std::string{row.kind}, {reason_to_omit(row, applications)}});
  return left_out;
}

}  // namespace kafkasim::sim::apptest
