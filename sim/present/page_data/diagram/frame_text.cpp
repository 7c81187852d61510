#include "sim/present/page_data/diagram/frame_text.hpp"

#include <algorithm>
#include <set>

#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kFrameSentences = 2;
constexpr Duration kNoticeableOutage = 500ms;

// Each function `describe_*` adds its sentences to `sentences_` if they apply.
class FrameText {
 public:
  FrameText(const View& view, const Result& result, const Frame& frame, const Frame& earlier)
      : view_{view}, frame_{frame}, earlier_{earlier} {
    for (const Problem& problem : result.problems)
      for (const ProblemPart& part : problem.parts)
        if (problem.kind != SymptomKind::controller)
          for (const std::size_t finding : part.findings) add_states(result.findings[finding]);
    for (const Finding& finding : result.findings)
      if (finding.weight > 0) add_states(finding);
  }

  std::string text() {
    describe_count("diagram.lost", &MachineFrame::lost);
    describe_divergence();
    describe_offline_partitions();
    describe_count("diagram.failed", &MachineFrame::failed);
    describe_rejections();
    describe_unreplicated();
    const bool has_outage = describe_waiting_producer(true);
    describe_redeliveries();
    describe_backlog();
    if (!has_outage) describe_waiting_producer(false);
    describe_cluster();
    if (!has_client_problem_) describe_flow();
    sentences_.resize(std::min(sentences_.size(), kFrameSentences));
    return reason_sentences(sentences_);
  }

 private:
  const std::string& name_of(HostIndex host) const { return view_.history().host_name(host); }

  void add_client_problem(Message sentence) {
    sentences_.push_back(std::move(sentence));
    has_client_problem_ = true;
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
    sentences_.push_back({leads ? "diagram.stale-leader" : "diagram.diverged",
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
  void describe_unreplicated() {
    std::set<TopicPartition> replicating;
    for (const LinkFrame& link : frame_.links)
      if (link.kind == LinkFrame::Kind::replicate && link.state <= LinkFrame::State::flow) replicating.insert(link.tp);
    const ReplicaFrame* worst = nullptr;
    for (const ReplicaFrame& replica : frame_.replicas)
      if (replica.only_here > (worst == nullptr ? 0 : worst->only_here) && !replicating.contains(replica.tp))
        worst = &replica;
    if (worst == nullptr) return;
    sentences_.push_back({"diagram.only-here",
                          {{"count", worst->only_here},
                           {"partition", view_.names().name(worst->tp)},
                           {"broker", name_of(worst->broker)}}});
  }

  // Keeps the main states of a wait that hold at the time of the frame.
  void add_states(const Finding& finding) {
    for (const FindingStep& state : finding.explanation.steps) {
      if (!state.leads() && !state.is(StepKind::recorded_state)) continue;
      for (const Span& span : state.times) {
        if (frame_.at < span.begin || frame_.at >= span.end) continue;
        waiting_clients_.push_back(finding.client);
        states_.push_back(timed_reasons({FindingStep{state}.observe({span}, state.continuous)})[0]);
      }
    }
  }

  // What the analysis has observed for the worst current wait of this client. It may be empty.
  Message observed_state(const std::string& client) const {
    for (std::size_t i = 0; i < states_.size(); ++i)
      if (matches_client(client, waiting_clients_[i])) return states_[i];
    return {};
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
                    : !observed_state(name_of(machine.host)))
        continue;
      worst = &machine;
      most = machine.waiting;
    }
    if (worst == nullptr) return false;
    add_client_problem({"diagram.waiting", {{"count", most}, {"producer", worst->name}}});
    if (Message state = observed_state(name_of(worst->host))) sentences_.push_back(std::move(state));
    return true;
  }

  void describe_redeliveries() {
    for (std::size_t i = 0; i < frame_.groups.size(); ++i)
      if (frame_.groups[i].redelivered > earlier_.groups[i].redelivered)
        return add_client_problem(
            {"diagram.redelivered",
             {{"group", view_.scenario().consumers[i].name}, {"count", frame_.groups[i].redelivered}}});
  }

  // A backlog is a problem if no records flow, if it has more than a second of traffic, or if the analysis has a wait.
  void describe_backlog() {
    IdMap<TopicPartition, std::int64_t> rates;
    for (const PartitionFrame& partition : frame_.partitions)
      rates[partition.tp] = 1 + partition.watermark.value_or(0) / std::max<std::int64_t>(1, (frame_.at - kStart) / 1s);
    std::vector<std::set<TopicPartition>> flowing(frame_.groups.size());
    for (const LinkFrame& link : frame_.links)
      if (link.kind == LinkFrame::Kind::consume && link.state <= LinkFrame::State::flow)
        flowing[view_.consumer_driver(link.client)->group].insert(link.tp);
    std::vector<std::int64_t> backlogs(frame_.groups.size());
    std::vector<bool> is_behind(frame_.groups.size());
    for (const ReadingFrame& reading : frame_.readings) {
      if (reading.member || reading.backlog == 0) continue;
      backlogs[reading.group] += reading.backlog;
      if (!flowing[reading.group].contains(reading.tp) || reading.backlog > rates[reading.tp])
        is_behind[reading.group] = true;
    }
    std::string worst;
    std::int64_t most = 0;
    for (std::size_t i = 0; i < backlogs.size(); ++i) {
      const std::string& group = view_.scenario().consumers[i].name;
      if (backlogs[i] <= most || (!is_behind[i] && !observed_state(group))) continue;
      worst = group;
      most = backlogs[i];
    }
    if (most == 0) return;
    add_client_problem({"diagram.backlog", {{"group", worst}, {"count", most}}});
    if (Message state = observed_state(worst)) sentences_.push_back(std::move(state));
  }

  void describe_cluster() {
    bool has_controller = false;
    for (const MachineFrame& machine : frame_.machines) has_controller = has_controller || machine.role == "active";
    if (!has_controller && !frame_.partitions.empty()) sentences_.emplace_back("diagram.no-controller");
    std::vector<std::string> starting;
    for (const MachineFrame& machine : frame_.machines)
      if (machine.kind == MachineFrame::Kind::broker && machine.state == "starting")
        starting.push_back(name_of(machine.host));
    if (!starting.empty()) sentences_.push_back({"diagram.starting", {{"brokers", starting}}});
    std::vector<std::string> partitions;
    for (const PartitionFrame& partition : frame_.partitions)
      if (partition.under_min_isr && partition.leader) partitions.push_back(view_.names().name(partition.tp));
    if (!partitions.empty()) sentences_.push_back({"diagram.under-min-isr", {{"partitions", partitions}}});
  }

  void describe_flow() {
    std::set<std::string> producers, groups;
    for (const LinkFrame& link : frame_.links) {
      const std::string& client = name_of(link.client);
      if (!link.carries_records()) continue;
      const MessageArgument family{"name", client.substr(0, client.find('/'))};
      if (link.kind == LinkFrame::Kind::produce) producers.insert(say("state.producer", {family}));
      if (link.kind == LinkFrame::Kind::consume) groups.insert(say("state.group-title", {family}));
    }
    if (producers.empty() && groups.empty()) return;
    sentences_.push_back({producers.empty() ? "diagram.reads" : "diagram.writes",
                          {{"producers", std::vector<std::string>{producers.begin(), producers.end()}},
                           {"groups", std::vector<std::string>{groups.begin(), groups.end()}}}});
  }

  const View& view_;
  const Frame& frame_;
  const Frame& earlier_;
  std::vector<std::string> waiting_clients_;
  std::vector<Message> states_;  // of `waiting_clients_`
  std::vector<Message> sentences_;
  bool has_client_problem_ = false;
};

}  // namespace

std::string frame_text(const View& view, const Result& result, const Frame& frame, const Frame& earlier) {
  return FrameText{view, result, frame, earlier}.text();
}

}  // namespace kafkasim::sim::page
