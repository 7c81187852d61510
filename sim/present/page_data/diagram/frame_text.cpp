#include "sim/present/page_data/diagram/frame_text.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <ranges>
#include <set>

#include "sim/present/page_data/diagram/rebalance_text.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kFrameTopics = 3;
// Two rows of the first screen in its smallest font, and three rows below a line that has one row.
constexpr std::size_t kFrameCharacters = 350, kLongFrameCharacters = 480, kRowCharacters = 160;
constexpr Duration kNoticeableOutage = 500ms;
// A cause lasts a little beyond the event that ends it, and the step of that event must not tell it.
constexpr Duration kAftermath = 100ms;
// In records. Beside a write outage, so few are only its last requests.
constexpr std::int64_t kLargeChange = 20, kFewRecords = 12;

bool hides_processing(const GroupFrame& group) { return group.application && group.until != "processed"; }

// Each function `describe_*` adds a topic if it applies. A topic is a statement and its reasons.
class FrameText {
 public:
  FrameText(const StepSources& run, const DiagramStep& step, const Frame& frame, const Frame& earlier,
            const Frame* trend_start)
      : run_{run}, view_{run.view}, step_{step}, frame_{frame}, earlier_{earlier}, trend_start_{trend_start} {}

  std::string text() {
    describe_count("diagram.lost", &MachineFrame::lost);
    describe_divergence();
    describe_offline_partitions();
    describe_count("diagram.failed", &MachineFrame::failed);
    describe_affected_records();
    const bool has_outage = describe_waiting_producer(true);
    describe_rejections();
    describe_unreplicated(has_outage);
    describe_redeliveries();
    describe_groups(has_outage);
    if (!has_outage) describe_waiting_producer(false);
    describe_cluster(has_outage);
    if (!has_client_problem_ && (step_.kind != "start" || step_.notes.empty())) describe_flow();
    if (topics_.empty() && step_.notes.empty()) describe_finished_groups();
    return joined_topics();
  }

 private:
  const std::string& name_of(HostIndex host) const { return view_.history().host_name(host); }

  void add(const Message& statement, std::vector<Message> reasons = {}) {
    reasons.insert(reasons.begin(), statement);
    topics_.push_back(clauses(reasons));
  }

  void add_client_problem(const Message& statement, std::vector<Message> reasons = {}) {
    add(statement, std::move(reasons));
    has_client_problem_ = true;
  }

  // The first topic is always told, and the set-up of the first step gets the space that it leaves.
  std::string joined_topics() const {
    std::size_t line_characters = 0;
    for (const std::string& line : step_.lines) line_characters += line.size();
    const std::size_t space = line_characters <= kRowCharacters ? kLongFrameCharacters : kFrameCharacters;
    std::string notes, text = topics_.empty() ? "" : reason_sentences({topics_.front()});
    for (const Message& note : step_.notes) {
      if (step_.kind == "start" && !notes.empty() && notes.size() + note.text().size() + text.size() > space) break;
      notes += note.sentence() + " ";
    }
    for (std::size_t i = 1; i < std::min(topics_.size(), kFrameTopics); ++i)
      for (const Message& sentence : topics_[i].parts()) {
        const std::string words = sentence.sentence();
        if (text.contains(words)) continue;  // two clients wait for the same reason
        if (notes.size() + text.size() + words.size() > space) break;
        text += " " + words;
      }
    if (text.empty() && !notes.empty()) notes.pop_back();
    return notes + text;
  }

  // The causes of the client's worst wait that hold at the time of the frame.
  std::vector<Message> current_causes(const std::string& client) const {
    std::vector<Message> sentences;
    for (const Problem& problem : run_.result.problems) {
      if (!is_wait(problem) || problem.client.empty() || !matches_client(client, problem.client)) continue;
      for (const ProblemPart& episode : problem.parts)
        for (const ProblemCause& cause : episode.causes)
          if (cause.span.begin <= frame_.at && frame_.at < cause.span.end && cause.span.end - step_.begin >= kAftermath)
            sentences.push_back(cause.sentence);
      if (!sentences.empty()) break;
    }
    return sentences;
  }

  // The largest part of the problem that has grown since the earlier frame, or null.
  const ProblemPart* new_part(const Problem& problem) const {
    for (const ProblemPart& part : problem.parts)
      for (const std::size_t index : part.findings)
        if (const Instant at = run_.result.findings[index].stamp.at; earlier_.at < at && at <= frame_.at) return &part;
    return nullptr;
  }

  // The problems of records that a frame has no count of.
  void describe_affected_records() {
    for (const Problem& problem : run_.result.problems) {
      const bool applies = problem.kind == SymptomKind::skipped || problem.kind == SymptomKind::reordered ||
                           problem.kind == SymptomKind::passed || problem.figure == Figure::duplicated;
      // A problem without a figure has the statement of a finding, which needs its partitions.
      const bool has_total = problem.is_sum && problem.figure != Figure::none;
      const ProblemPart* part = applies && has_total ? new_part(problem) : nullptr;
      if (part == nullptr) continue;
      const Message statement = Message{problem.statement}.set({"partitions", Message{}});
      const bool is_line = std::ranges::contains(step_.lines, step_line(statement));
      return add_client_problem(is_line ? Message{} : Message{"diagram.in-all", {{"problem", statement}}},
                                part->sentences());
    }
  }

  void describe_count(std::string_view id, std::int64_t MachineFrame::* count) {
    std::vector<std::string> producers;
    std::int64_t records = 0;
    for (const MachineFrame& machine : frame_.machines) {
      if (machine.*count <= earlier_.machines[machine.host].*count) continue;
      producers.push_back(say("state.producer", {{"name", machine.name}}));
      records += machine.*count;
    }
    if (records > 0) add_client_problem({id, {{"count", records}, {"producers", producers}}});
  }

  void describe_divergence() {
    const ReplicaFrame* worst = nullptr;
    for (const ReplicaFrame& replica : frame_.replicas)
      if (replica.diverged > (worst == nullptr ? 0 : worst->diverged)) worst = &replica;
    if (worst == nullptr) return;
    const bool leads =
        worst->role == ReplicaFrame::Role::stale_leader && frame_.machines[worst->broker].state != "frozen";
    add({leads ? "diagram.stale-leader" : "diagram.diverged",
         {{"broker", name_of(worst->broker)},
          {"partition", view_.names().name(worst->tp)},
          {"count", worst->diverged}}});
  }

  void describe_offline_partitions() {
    std::vector<std::string> offline;
    for (const PartitionFrame& partition : frame_.partitions)
      if (!partition.leader) offline.push_back(view_.names().name(partition.tp));
    if (!offline.empty()) add_client_problem({"diagram.offline", {{"partitions", offline}}});
  }

  void describe_rejections() {
    for (const LinkFrame& link : frame_.links)
      if (link.state == LinkFrame::State::rejected && link.kind != LinkFrame::Kind::replicate)
        return add_client_problem({"diagram.rejected",
                                   {{"broker", name_of(link.broker)},
                                    {"client", name_of(link.client)},
                                    {"partition", view_.names().name(link.tp)},
                                    {"error", name(link.error)}}});
  }

  // Records that a follower is about to fetch are no problem.
  void describe_unreplicated(bool has_outage) {
    std::set<TopicPartition> replicating;
    for (const LinkFrame& link : frame_.links)
      if (link.kind == LinkFrame::Kind::replicate && link.state <= LinkFrame::State::flow) replicating.insert(link.tp);
    const ReplicaFrame* worst = nullptr;
    for (const ReplicaFrame& replica : frame_.replicas)
      if (replica.only_here > (worst == nullptr ? 0 : worst->only_here) && !replicating.contains(replica.tp))
        worst = &replica;
    if (worst == nullptr || (has_outage && worst->only_here < kFewRecords)) return;
    add({"diagram.only-here",
         {{"count", worst->only_here},
          {"partition", view_.names().name(worst->tp)},
          {"broker", name_of(worst->broker)}}});
  }

  // Without `in_outage`, any wait counts that the analysis reports. Returns whether it has added a sentence.
  bool describe_waiting_producer(bool in_outage) {
    std::vector<bool> is_stalled(frame_.machines.size());
    for (const LinkFrame& link : frame_.links)
      if (link.is_stalled()) is_stalled[link.client] = true;
    const MachineFrame* worst = nullptr;
    std::int64_t most = 0;
    for (const MachineFrame& machine : frame_.machines) {
      if (machine.waiting <= most) continue;
      if (in_outage ? machine.outage < kNoticeableOutage && !is_stalled[machine.host]
                    : current_causes(name_of(machine.host)).empty())
        continue;
      worst = &machine;
      most = machine.waiting;
    }
    if (worst == nullptr) return false;
    add_client_problem({"diagram.waiting", {{"count", most}, {"producer", worst->name}}},
                       current_causes(name_of(worst->host)));
    return true;
  }

  void describe_redeliveries() {
    for (std::size_t i = 0; i < frame_.groups.size(); ++i) {
      const std::int64_t total = frame_.groups[i].redelivered, before = earlier_.groups[i].redelivered;
      if (total <= before) continue;
      const std::string& group = frame_.groups[i].name;
      Message statement{"diagram.redelivered", {{"group", group}, {"count", total - before}}};
      if (before > 0) statement.set({"total", total});
      for (const Problem& problem : run_.result.problems)
        if (const ProblemPart* part =
                (problem.figure == Figure::redelivered || problem.figure == Figure::processed_again) &&
                        problem.client == group
                    ? new_part(problem)
                    : nullptr)
          return add_client_problem(statement, part->sentences());
      return add_client_problem(statement);
    }
  }

  // A small change can be the normal variation between two polls.
  Message describe_backlog(std::size_t group, std::int64_t backlog) const {
    const GroupFrame& shown = frame_.groups[group];
    if (hides_processing(shown))
      return {"diagram.real.backlog", {{"group", shown.name}, {"count", backlog}, {"until", shown.until}}};
    Message statement{"diagram.backlog", {{"group", shown.name}, {"count", backlog}}};
    if (trend_start_ == nullptr) return statement;
    std::int64_t change = backlog;
    for (const ReadingFrame& reading : trend_start_->readings)
      if (reading.group == group && !reading.member) change -= reading.backlog;
    const std::int64_t milliseconds = (frame_.at - trend_start_->at) / 1ms;
    const std::int64_t per_second = (std::abs(change) * 1000 + milliseconds / 2) / milliseconds;
    if (per_second > 0 && (10 * std::abs(change) > backlog || std::abs(change) >= kLargeChange))
      statement.set({change > 0 ? "growth" : "decline", Rate{1000 * per_second}});
    return statement;
  }

  // A backlog is a problem if no records flow, if it has more than a second of traffic, or if the analysis has a wait.
  // The group with the largest one is described, or else a group that rebalances.
  void describe_groups(bool has_outage) {
    std::map<TopicPartition, std::int64_t> rates;
    for (const PartitionFrame& partition : frame_.partitions)
      rates[partition.tp] = 1 + partition.watermark.value_or(0) / std::max<std::int64_t>(1, (frame_.at - kStart) / 1s);
    std::vector<std::set<TopicPartition>> flowing(frame_.groups.size());
    for (const LinkFrame& link : frame_.links)
      if (link.kind == LinkFrame::Kind::consume && link.state <= LinkFrame::State::flow)
        flowing[link.group].insert(link.tp);
    std::vector<std::int64_t> backlogs(frame_.groups.size());
    std::vector<bool> is_behind(frame_.groups.size());
    for (const ReadingFrame& reading : frame_.readings) {
      if (reading.member || reading.backlog == 0) continue;
      backlogs[reading.group] += reading.backlog;
      if (!flowing[reading.group].contains(reading.tp) || reading.backlog > rates[reading.tp])
        is_behind[reading.group] = true;
    }
    std::size_t worst = 0;
    std::int64_t most = 0;
    for (std::size_t i = 0; i < backlogs.size(); ++i) {
      if (backlogs[i] <= most || (has_outage && backlogs[i] < kFewRecords)) continue;
      if (!is_behind[i] && (step_.kind == "start" || current_causes(frame_.groups[i].name).empty())) continue;
      worst = i;
      most = backlogs[i];
    }
    while (most == 0 && worst < backlogs.size() && rebalance_state(run_, worst, frame_).empty()) ++worst;
    if (worst == backlogs.size()) return;
    std::vector<Message> reasons = rebalance_state(run_, worst, frame_);
    const bool is_stable = reasons.empty();
    for (Message& state : current_causes(frame_.groups[worst].name)) reasons.push_back(std::move(state));
    if (is_stable && !frame_.groups[worst].application) add_unused_capacity(worst, reasons);
    add_client_problem(most > 0 ? describe_backlog(worst, most) : Message{}, std::move(reasons));
  }

  // The members without a partition, and the partitions without a member, of a group that consumes.
  void add_unused_capacity(std::size_t group, std::vector<Message>& sentences) const {
    const GroupSpec& spec = view_.scenario().consumers[group];
    std::set<TopicPartition> owned;
    std::vector<bool> owns(frame_.machines.size());
    for (const ReadingFrame& reading : frame_.readings) {
      if (reading.group != group || !reading.member) continue;
      owned.insert(reading.tp);
      owns[*reading.member] = true;
    }
    if (owned.empty() || spec.share() || !spec.assign.empty()) return;
    std::vector<std::string> idle, unowned;
    for (const MachineFrame& machine : frame_.machines)
      if (const ConsumerDriver* driver = view_.consumer_driver(machine.host);
          driver != nullptr && driver->group == group && machine.is_present && machine.state == "running" &&
          !owns[machine.host])
        idle.push_back(say("state.consumer", {{"name", machine.name}}));
    for (const ReadingFrame& reading : frame_.readings)
      if (reading.group == group && !owned.contains(reading.tp)) unowned.push_back(view_.names().name(reading.tp));
    if (!idle.empty()) sentences.push_back({"diagram.idle", {{"members", idle}}});
    if (!unowned.empty()) sentences.push_back({"diagram.unowned", {{"partitions", unowned}}});
  }

  void describe_finished_groups() {
    bool has_records = false;
    for (const PartitionFrame& partition : frame_.partitions) has_records = has_records || partition.watermark > 0;
    for (const ReadingFrame& reading : frame_.readings)
      if (reading.backlog > 0 || hides_processing(frame_.groups[reading.group])) return;
    if (has_records && !frame_.readings.empty()) add({"diagram.no-backlog"});
  }

  void describe_cluster(bool has_outage) {
    bool has_controller = false;
    for (const MachineFrame& machine : frame_.machines) has_controller = has_controller || machine.role == "active";
    if (!has_controller && !frame_.partitions.empty()) add({"diagram.no-controller"});
    std::vector<std::string> starting;
    for (const MachineFrame& machine : frame_.machines)
      if (machine.kind == MachineFrame::Kind::broker && machine.state == "starting")
        starting.push_back(name_of(machine.host));
    if (!starting.empty()) add({"diagram.starting", {{"brokers", starting}}});
    std::vector<std::string> partitions;
    for (const PartitionFrame& partition : frame_.partitions)
      if (partition.under_min_isr && partition.leader) partitions.push_back(view_.names().name(partition.tp));
    if (!partitions.empty() && !has_outage) add({"diagram.under-min-isr", {{"partitions", partitions}}});
  }

  void describe_flow() {
    std::set<std::string> producers, groups;
    for (const LinkFrame& link : frame_.links) {
      const std::string& client = name_of(link.client);
      if (!link.carries_records()) continue;
      const MessageArgument family{"name", without_instance(client)};
      if (link.kind == LinkFrame::Kind::produce) producers.insert(say("state.producer", {family}));
      if (link.kind == LinkFrame::Kind::consume)
        groups.insert(say("state.group-title", {{"name", frame_.groups[link.group].name}}));
    }
    if (producers.empty() && groups.empty()) return;
    add({producers.empty() ? "diagram.reads" : "diagram.writes",
         {{"producers", std::vector<std::string>{std::from_range, producers}},
          {"groups", std::vector<std::string>{std::from_range, groups}}}});
  }

  const StepSources& run_;
  const View& view_;
  const DiagramStep& step_;
  const Frame& frame_;
  const Frame& earlier_;
  const Frame* trend_start_;
  std::vector<Message> topics_;  // the most important one first
  bool has_client_problem_ = false;
};

}  // namespace

std::string frame_text(const StepSources& run, const DiagramStep& step, const Frame& frame, const Frame& earlier,
                       const Frame* trend_start) {
  return FrameText{run, step, frame, earlier, trend_start}.text();
}

}  // namespace kafkasim::sim::page
