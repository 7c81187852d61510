// Lines about brokers and the controller: log directories, starts, registrations, and records that leave a log.
#include <algorithm>
#include <ranges>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

Message storage_failure(const FactIndex& index, std::size_t cause) {
  const Scenario& scenario = index.view.scenario();
  if (index.facts.impairments[cause].kind == ImpairmentKind::log_damaged) return {"story.log-not-loaded"};
  if (scenario.cluster.disk.dirs == 1) return {"story.only-log-dir-offline"};
  if (!scenario.rules.broker_survives_log_dir_failure) return {"story.any-log-dir-offline"};
  return {scenario.cluster.zookeeper > 0 ? "story.all-log-dirs-offline" : "story.needed-log-dir-offline"};
}

void narrate_halt(Narration& story, std::size_t id) {
  const FactIndex& index = story.index;
  const Impairment& halt = index.facts.impairments[id];
  const bool unregistered = !halt.cause || is_process_outage(index.facts.impairments[*halt.cause].kind);
  StoryLine& line =
      story.add(halt.begin, StoryKind::bad, {halt.host}, {"story.broker-halts", {{"broker", index.name(halt.host)}}},
                unregistered ? registration_failure(index, halt) : storage_failure(index, *halt.cause));
  line.events.front().faults = {id};
  const bool restarted = halt.begin > index.facts.traffic_end && std::ranges::contains(index.facts.repaired, halt.host);
  line.cause = restarted ? index.facts.traffic_end.event : story.event_of(halt.cause);
}

void narrate_log_directories(Narration& story) {
  const FactIndex& index = story.index;
  const auto& disk = index.view.scenario().cluster.disk;
  for (std::size_t id = 0; id < index.facts.impairments.size(); ++id) {
    const Impairment& impairment = index.facts.impairments[id];
    const MessageArgument broker{"broker", index.name(impairment.host)};
    const bool full = impairment.kind == ImpairmentKind::disk_full;
    if (impairment.kind == ImpairmentKind::halted) narrate_halt(story, id);
    if (!full && impairment.kind != ImpairmentKind::disk_failed) continue;
    const bool at_capacity = !impairment.entry && disk.capacity_bytes;
    StoryLine& line =
        story.add(impairment.begin, StoryKind::bad, {impairment.host},
                  {"story.log-dir-offline", {broker, present_if(disk.dirs > 1, {"number", impairment.log_dir + 1})}},
                  {full ? "story.disk-full" : "story.disk-failed",
                   {present_if(at_capacity, {"capacity", Bytes{disk.capacity_bytes.value_or(0)}})}});
    line.events.front().faults = {id};
  }
}

// Brokers that apply the same change share a line, which has the time of the slowest one.
void narrate_partition_work(Narration& story) {
  std::vector<std::pair<PartitionWorkFact, std::vector<HostIndex>>> lines;
  for (const PartitionWorkFact& work : story.index.facts.partition_work) {
    if (work.time < 500ms) continue;
    const PartitionWorkFact* last = lines.empty() ? nullptr : &lines.back().first;
    const bool same_change = last != nullptr && !work.loading && !last->loading &&
                             work.partitions == last->partitions && work.stamp.at < last->stamp.at + 100ms;
    if (!same_change) lines.push_back({work, {}});
    lines.back().first.time = std::max(lines.back().first.time, work.time);
    lines.back().second.push_back(work.broker);
  }
  for (auto& [work, brokers] : lines) {
    std::ranges::sort(brokers);
    story.add(work.stamp, StoryKind::election, brokers,
              {work.loading ? "story.loading-logs" : "story.applying-metadata",
               {{"broker", story.index.names(brokers)}, {"count", work.partitions}, {"span", work.time}}});
  }
}

// Whether the line at the end of a `restart` entry already shows this start.
bool ends_a_restart(const FactIndex& index, const StartFact& start) {
  return std::ranges::any_of(index.facts.actions, [&](const ActionFact& action) {
    return action.ended && action.stamp.at == start.stamp.at &&
           index.view.scenario().timeline[action.entry].is<verbs::Restart>() &&
           std::ranges::contains(index.view.timeline().entries[action.entry].hosts, start.host) &&
           shows_end_of_restart(index, action);
  });
}

// Whether the start ends a client's crash or shutdown. It comes after the `for` if the process had not exited by then.
bool ends_client_outage(const FactIndex& index, const StartFact& start) {
  Instant previous = kEarliest;
  for (const StartFact& earlier : index.facts.starts)
    if (earlier.host == start.host && earlier.stamp < start.stamp) previous = earlier.stamp.at;
  return std::ranges::any_of(index.facts.actions, [&](const ActionFact& action) {
    const Instant at = action.stamp.at;
    if (!action.ended || at <= previous || at > start.stamp.at) return false;
    return index.view.scenario().timeline[action.entry].verb().stops_process &&
           std::ranges::contains(index.view.timeline().entries[action.entry].hosts, start.host);
  });
}

// Explains why a server runs later than its fault ends. The message is empty if the start took no time.
Message start_delay(const FactIndex& index, const StartFact& start) {
  if (start.log_recovery >= 1s) return {"story.log-recovery", {{"span", start.log_recovery}}};
  const ProcessFact* before = nullptr;
  for (const ProcessFact& process : index.facts.processes)
    if (process.host == start.host && process.stamp.at < start.stamp.at) before = &process;
  if (before == nullptr || before->phase != ProcessFact::Phase::starting) return {};
  return {"story.start-time", {{"span", start.stamp.at - before->stamp.at}}};
}

void narrate_starts(Narration& story) {
  const FactIndex& index = story.index;
  std::set<int> added = index.view.scenario().cluster.added_brokers;
  for (const StartFact& start : index.facts.starts) {
    const HostFact::Kind kind = index.host_fact(start.host).kind;
    const bool is_new = kind == HostFact::Kind::broker && added.erase(index.host_fact(start.host).broker.value()) > 0;
    const Message running{is_new ? "story.new-broker-running" : "story.running", {{"host", index.name(start.host)}}};
    if (!index.host_fact(start.host).is_server() && kind != HostFact::Kind::registry &&
        !ends_client_outage(index, start))
      continue;
    const bool recovered = start.log_recovery >= 1s;
    if (!recovered && ends_a_restart(index, start)) continue;
    const Message delay = start_delay(index, start);
    if (StoryLine* last = story.lines.empty() ? nullptr : &story.lines.back();
        !recovered && !is_new && last != nullptr && last->at == start.stamp.at && last->reason() == delay &&
        last->events.front().absorb({.message = running, .hosts = {start.host}}))
      continue;
    story.add(start.stamp, StoryKind::good, {start.host}, running, delay).relevance =
        recovered || is_new ? Relevance::always : Relevance::if_it_ends_a_wait;
  }
  for (const RegistrationFact& rejected : index.facts.registrations) {
    // After a controlled shutdown, the broker leads no partition that could wait for it.
    const ImpairmentId stop = index.outage_of(rejected.broker, kStart, rejected.stamp.at);
    const bool is_routine = stop && index.facts.impairments[*stop].kind == ImpairmentKind::shut_down;
    story
        .add(rejected.stamp, StoryKind::election, {rejected.broker},
             {"story.registration-rejected", {{"broker", index.name(rejected.broker)}}},
             {"story.previous-session", {{"timeout", rejected.session_timeout}}})
        .relevance = is_routine ? Relevance::routine : Relevance::always;
  }
}

struct PartitionLoss : LogLoss {
  TopicPartition partition;
};

void narrate_log_loss(Narration& story, const std::vector<PartitionLoss>& losses) {
  const FactIndex& index = story.index;
  const PartitionLoss& first = losses.front();
  std::int64_t records = 0;
  std::vector<TopicPartition> partitions;
  std::set<HostIndex> leaders;
  for (const PartitionLoss& loss : losses) {
    records += loss.to.value() - loss.from.value();
    partitions.push_back(loss.partition);
    if (loss.leader.known()) leaders.insert(index.host_of(loss.leader));
  }
  const bool truncated = first.kind == LogLoss::Kind::truncated;
  Message message{truncated                              ? "story.truncation"
                  : first.kind == LogLoss::Kind::damaged ? "story.damaged-lost"
                                                         : "story.unflushed-lost",
                  {{"broker", index.name(first.broker)},
                   {"records", records},
                   {"partitions", index.names(partitions)},
                   present_if(truncated && losses.size() == 1, {"offset", first.from.value()})}};
  std::vector<StoryClause> reasons;
  const auto to_high_watermark = [](const LogLoss& loss) { return loss.to_high_watermark; };
  if (std::ranges::all_of(losses, to_high_watermark)) {
    reasons = story_clauses({"story.to-high-watermark"});
  } else if (truncated && !leaders.empty() && std::ranges::none_of(losses, to_high_watermark)) {
    const MessageArgument names{"leaders", index.names(std::vector<HostIndex>{std::from_range, leaders})};
    reasons = story_clauses({"story.leader-lacks", {names, {"records", records}}}, ClauseType::detail);
    message.set(names);
  }
  StoryClause event{.message = message, .hosts = {first.broker}};
  if (first.impairment) event.faults = {*first.impairment};
  const bool internal = story.is_internal(first.partition.topic);
  for (StoryLine& line : story.lines)  // brokers that lose power together share a line
    if (!truncated && line.event == first.stamp.event && line.minor == internal && line.events.front().absorb(event))
      return;
  StoryLine& line = story.add(first.stamp, StoryKind::cut, {first.broker}, message);
  if (truncated) line.events.front().type = ClauseType::truncation;
  line.reasons = std::move(reasons);
  line.events.front().faults = event.faults;
  line.minor = internal;
  line.cause = story.event_of(first.impairment);
}

}  // namespace

bool shows_end_of_restart(const FactIndex& index, const ActionFact& end) {
  const auto& entries = index.view.scenario().timeline;
  const std::vector<HostIndex>& hosts = index.view.timeline().entries[end.entry].hosts;
  if (verbs::is_rolling_restart(entries[end.entry]) && hosts.size() > 1) return true;  // its line names no start
  for (const HostIndex host : hosts) {
    bool is_down = false;
    for (const ProcessFact& process : index.facts.processes)
      if (process.host == host && process.stamp.at <= end.stamp.at) is_down = process.phase == ProcessFact::Phase::down;
    if (is_down) return false;
  }
  for (const StartFact& start : index.facts.starts)  // the line of such a start gives the time of the log recovery
    if (start.stamp.at == end.stamp.at && start.log_recovery >= 1s && hosts == std::vector{start.host}) return false;
  return std::ranges::none_of(index.facts.actions, [&](const ActionFact& other) {
    return other.ended && other.stamp.at == end.stamp.at && other.entry < end.entry &&
           entries[other.entry].is<verbs::Restart>() && index.view.timeline().entries[other.entry].hosts == hosts;
  });
}

void narrate_brokers(Narration& story) {
  std::vector<PartitionLoss> losses;
  for (const auto& [tp, facts] : story.index.facts.partitions)
    for (const LogLoss& loss : facts.losses)
      if (loss.kind != LogLoss::Kind::data_lost && loss.kind != LogLoss::Kind::replica_deleted)
        losses.push_back({loss, tp});
  stable_order(losses, [](const LogLoss& a, const LogLoss& b) { return a.stamp < b.stamp; });
  const auto similar = [&](const PartitionLoss& a, const PartitionLoss& b) {
    return a.broker == b.broker && a.kind == b.kind &&
           story.is_internal(a.partition.topic) == story.is_internal(b.partition.topic);
  };
  for (Bursts bursts{losses, 1s, similar}; bursts.next();) narrate_log_loss(story, bursts.current());
  narrate_log_directories(story);
  narrate_starts(story);
  narrate_partition_work(story);
}

}  // namespace kafkasim::sim
