// Lines about connections, producers, transactions and compaction.
#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

// librdkafka also gives up a produce request when its first record expires (L-14).
Message describe_timeout(const FactIndex& index, const DisconnectFact& disconnect) {
  const Duration timeout = disconnect.request_timeout;
  if (!index.uses_librdkafka(disconnect.client)) return {"story.no-response-in", {{"timeout", timeout}}};
  if (index.host_fact(disconnect.client).kind != HostFact::Kind::producer)
    return {"story.no-response-in.librdkafka", {{"timeout", timeout}}};
  const Duration expiry = index.producer_spec(disconnect.client).config.delivery_timeout;
  if (expiry < timeout) return {"story.no-response-before-expiry", {{"timeout", expiry}}};
  return {"story.no-response-or-expiry", {{"timeout", timeout}}};
}

void narrate_disconnects(Narration& story) {
  const FactIndex& index = story.index;
  const auto similar = [](const DisconnectFact& a, const DisconnectFact& b) {
    return a.broker == b.broker && a.request_timeout == b.request_timeout && a.impairment == b.impairment;
  };
  for (Bursts bursts{index.facts.disconnects, 10s, similar}; bursts.next();) {
    const std::vector<DisconnectFact>& burst = bursts.current();
    const DisconnectFact& first = burst.front();
    std::set<HostIndex> clients;
    for (const DisconnectFact& disconnect : burst) clients.insert(disconnect.client);
    const std::vector<HostIndex> hosts{std::from_range, clients};
    const bool timed_out = first.request_timeout > Duration{};
    const Message message{timed_out ? "story.request-timeout" : "story.disconnect",
                          {{"clients", index.names(hosts)},
                           {"broker", index.name(first.broker)},
                           by_argument(first.stamp.at, burst.back().stamp.at)}};
    const Message timeout = timed_out ? describe_timeout(index, first) : Message{};
    StoryLine& line = story.add(first.stamp, timed_out ? StoryKind::bad : StoryKind::action, hosts, message, timeout);
    append_clauses(line.reasons, story.fault_clauses(first.impairment));
    line.cause = story.event_of(first.impairment);
    line.minor = !timed_out;
  }
}

// The periods from a request to its timeout, by client and broker, in order of time.
using TimedOutRequests = std::map<std::pair<HostIndex, HostIndex>, std::vector<std::pair<Instant, Instant>>>;

TimedOutRequests timed_out_requests(const FactIndex& index) {
  TimedOutRequests requests;
  for (const DisconnectFact& fact : index.facts.disconnects)
    if (fact.request_timeout > Duration{})
      requests[{fact.client, fact.broker}].emplace_back(fact.stamp.at - fact.request_timeout, fact.stamp.at);
  return requests;
}

// Whether a request that the client sent to this broker before the switch times out after it.
bool times_out_after(const TimedOutRequests& requests, const LeaderSwitchFact& learned, HostIndex broker) {
  const auto found = requests.find({learned.client, broker});
  if (found == requests.end()) return false;
  const auto next = std::ranges::partition_point(found->second,
                                                 [&](const auto& period) { return period.second <= learned.stamp.at; });
  return next != found->second.end() && next->first < learned.stamp.at;
}

// Whether the client ran at the election of the broker, and learned of it much later. A prompt switch also needs a line
// if a timeout at the former leader follows, because that line alone suggests outdated metadata until then.
bool is_notable_switch(const FactIndex& index, const TimedOutRequests& timeouts, const LeaderSwitchFact& learned) {
  constexpr Duration kLate = 2s;
  Instant elected = kNever;
  BrokerId leader, former_leader;
  for (const PartitionFact& fact : index.partition_facts(learned.partition).changes) {
    if (learned.stamp < fact.stamp) break;
    if (fact.change.before.leader.known()) leader = fact.change.before.leader;
    if (!fact.change.after.leader.known()) continue;
    if (leader.known() && leader != fact.change.after.leader) {
      elected = fact.stamp.at;
      former_leader = leader;
    }
    leader = fact.change.after.leader;
  }
  if (elected == kNever || index.host_of(leader) != learned.broker) return false;
  if (learned.stamp.at - elected < kLate && !times_out_after(timeouts, learned, index.host_of(former_leader)))
    return false;
  for (const StartFact& start : index.facts.starts)
    if (start.host == learned.client && elected < start.stamp.at && start.stamp <= learned.stamp) return false;
  if (index.host_fact(learned.client).kind != HostFact::Kind::producer) return true;
  // A producer also learns the leaders of partitions that it does not write to.
  for (const auto& [tp, spans] : index.producer_facts(learned.client).acks)
    if (tp == learned.partition) return !spans.empty() && spans.back().last >= learned.stamp.at;
  return false;
}

void narrate_switches(Narration& story) {
  const FactIndex& index = story.index;
  const std::vector<LeaderSwitchFact>& switches = index.facts.leader_switches;
  const TimedOutRequests timeouts = timed_out_requests(index);
  for (auto next = switches.begin(); next != switches.end();) {
    Stamp first, last;
    std::vector<HostIndex> clients, brokers;
    std::vector<TopicPartition> partitions;
    for (; next != switches.end() && (clients.empty() || next->stamp.at - first.at < 1s); ++next) {
      if (!is_notable_switch(index, timeouts, *next)) continue;
      if (clients.empty()) first = next->stamp;
      last = next->stamp;
      if (!std::ranges::contains(clients, next->client)) clients.push_back(next->client);
      if (!std::ranges::contains(brokers, next->broker)) brokers.push_back(next->broker);
      partitions.push_back(next->partition);
    }
    std::ranges::sort(clients);
    if (!clients.empty())
      story.add(first, StoryKind::good, clients,
                {brokers.size() == 1 ? "story.switch" : "story.switches",
                 {{"clients", index.names(clients)},
                  {"broker", index.names(brokers)},
                  {"partitions", index.names(partitions)},
                  by_argument(first.at, last.at)}});
  }
}

// The steps in a producer's `rate`, until it stops or the timeline acts on it.
void narrate_rate_steps(Narration& story, HostIndex producer) {
  const FactIndex& index = story.index;
  const ProducerSpec& spec = index.producer_spec(producer);
  if (spec.manual_start) return;
  Instant end = std::min({index.view.now(), index.facts.traffic_end.at, spec.stop ? kStart + *spec.stop : kNever});
  for (const ActionFact& action : index.facts.actions)
    if (index.view.scenario().timeline[action.entry].is<verbs::Rate>() &&
        std::ranges::contains(index.view.timeline().entries[action.entry].hosts, producer))
      end = std::min(end, action.stamp.at);
  Instant at = kStart + spec.start.low;
  for (std::size_t i = 1; i < spec.rate.steps.size(); ++i) {
    at += spec.rate.steps[i - 1].length;
    const std::int64_t from = spec.rate.steps[i - 1].to_milli, to = spec.rate.steps[i].from_milli;
    if (from == to || at >= end) continue;
    story.add({at, 0}, StoryKind::action, {producer},
              {to > from ? "story.rate-rises" : "story.rate-falls",
               {{"producer", index.name(producer)}, {"from", Rate{from}}, {"to", Rate{to}}}});
  }
}

void narrate_growth(Narration& story, HostIndex producer, const PartitionGrowthFact& growth) {
  const FactIndex& index = story.index;
  const auto newest = index.facts.partitions.find({growth.topic, growth.partitions - 1});
  if (newest == index.facts.partitions.end() || newest->second.changes.empty()) return;
  const Stamp created = newest->second.changes.front().stamp;
  const Duration delay = growth.stamp.at - created.at;
  const Duration max_age = index.producer_spec(producer).config.client.metadata_max_age;
  story.add(growth.stamp, StoryKind::action, {producer},
            {"story.growth-learned",
             {{"producer", index.name(producer)},
              {"topic", index.view.names().topic(growth.topic)},
              {"partitions", growth.partitions},
              {"delay", delay}}},
            delay < 1s ? Message{}
                       : Message{index.uses_librdkafka(producer) ? "story.metadata-max-age.librdkafka"
                                                                 : "story.metadata-max-age",
                                 {{"age", max_age}}});
}

void narrate_abort(Narration& story, HostIndex producer, const AbortFact& abort) {
  using By = AbortFact::By;
  const FactIndex& index = story.index;
  const bool marker = abort.by == By::admin_marker;
  Message message{abort.by == By::producer ? "story.producer-aborts"
                  : marker                 ? "story.marker-aborts"
                                           : "story.coordinator-aborts",
                  {{"producer", index.name(producer)},
                   {"transactions", abort.transactions},
                   until_argument(abort.stamp.at, abort.last)}};
  Message reason;
  if (marker) {
    message.set({"partition", index.name(abort.partition)});
    reason = {"story.abort.marker-only"};
  } else if (abort.by == By::timeout) {
    reason = {"story.abort.timeout", {{"timeout", abort.timeout}}};
  } else if (abort.by == By::admin_fence) {
    reason = {"story.abort.fenced"};
  } else if (abort.by == By::successor) {
    reason = {abort.successor == producer ? "story.abort.restarted" : "story.abort.successor",
              {{"successor", index.name(abort.successor)}}};
  }
  const Message records =
      abort.records > 0 ? Message{"story.aborted-records", {{"records", abort.records}}} : Message{};
  story.add(abort.stamp, marker ? StoryKind::bad : StoryKind::action, {producer}, message, clauses({reason, records}));
}

void narrate_producer(Narration& story, HostIndex producer, const ProducerFacts& facts) {
  for (const PartitionGrowthFact& growth : facts.growths) narrate_growth(story, producer, growth);
  for (const AbortFact& abort : facts.aborts) narrate_abort(story, producer, abort);
  const auto& retried = facts.deduplicated;
  if (!retried) return;
  bool follows_election = false;
  for (const StoryLine& other : story.lines)
    for (const StoryClause& event : other.events)
      follows_election = follows_election || (event.type == ClauseType::leader && other.at <= retried->stamp.at);
  StoryLine& line = story.add(retried->stamp, StoryKind::good, {producer},
                              {"story.deduplicated",
                               {{"producer", story.index.name(producer)},
                                {"records", retried->records},
                                until_argument(retried->stamp.at, retried->last)}},
                              {"story.sequence-known"});
  if (follows_election) line.relevance = Relevance::routine;
}

std::map<TopicId, CompactionFact> compaction_by_topic(const Narration& story) {
  std::map<TopicId, CompactionFact> topics;
  for (const auto& [tp, facts] : story.index.facts.partitions) {
    if (!facts.compaction || story.is_internal(tp.topic)) continue;
    CompactionFact& sum = topics[tp.topic];
    sum.stamp = std::min(sum.stamp, facts.compaction->stamp);
    sum.last = std::max(sum.last, facts.compaction->last);
    sum.superseded += facts.compaction->superseded;
    sum.aborted += facts.compaction->aborted;
    sum.tombstones += facts.compaction->tombstones;
    sum.keyless += facts.compaction->keyless;
    for (const auto& [group, records] : facts.compaction->unread) sum.unread[group] += records;
  }
  return topics;
}

void narrate_compaction(Narration& story, TopicId topic, const CompactionFact& sum) {
  std::vector<Message> kinds, unread;
  if (sum.superseded > 0) kinds.push_back({"story.compacted.superseded", {{"records", sum.superseded}}});
  if (sum.aborted > 0) kinds.push_back({"story.compacted.aborted", {{"records", sum.aborted}}});
  if (sum.tombstones > 0) kinds.push_back({"story.compacted.tombstones", {{"records", sum.tombstones}}});
  if (sum.keyless > 0) kinds.push_back({"story.compacted.keyless", {{"records", sum.keyless}}});
  if (kinds.empty()) return;
  for (const auto& [group, records] : sum.unread)
    if (records > 0)
      unread.push_back(
          {"story.compacted.unread", {{"group", story.index.group_spec(group).name}, {"records", records}}});
  story.add(sum.stamp, StoryKind::action, {},
            {"story.compaction",
             {{"records", sum.superseded + sum.aborted + sum.tombstones + sum.keyless},
              {"topic", story.index.view.names().topic(topic)},
              until_argument(sum.stamp.at, sum.last),
              {"unread", unread}}},
            clauses(kinds));
}

}  // namespace

void narrate_clients(Narration& story) {
  const FactIndex& index = story.index;
  narrate_disconnects(story);
  narrate_switches(story);
  for (std::size_t host = 0; host < index.facts.hosts.size(); ++host)
    if (index.facts.hosts[host].kind == HostFact::Kind::producer)
      narrate_rate_steps(story, static_cast<HostIndex>(host));
  for (const auto& [producer, facts] : index.facts.producers) narrate_producer(story, producer, facts);
  for (const DecisionFact& fact : index.facts.decisions)
    if (fact.decided.decision == Decision::transactional_id_expired)
      story.add(fact.stamp, StoryKind::action, {fact.host},
                {"story.transactional-id-expires",
                 {{"id", index.view.names().transactional_id(fact.decided.transactional_id)}}},
                {"story.transactional-id-unused", {{"limit", Duration{fact.decided.limit}}}});
  for (const auto& [topic, sum] : compaction_by_topic(story)) narrate_compaction(story, topic, sum);
}

}  // namespace kafkasim::sim
