// Predicates on hosts, their faults and decisions, on the metadata of partitions, and on rates.
#include "sim/analysis/claims/predicates.hpp"

#include <algorithm>

#include "core/protocol/metadata_records.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {
namespace predicates {

template <class Range, class Test>
bool any(const Range& range, const Test& test) {
  return std::ranges::any_of(range, test);
}

std::optional<HostIndex> host_in(In in) { return in.run.host(name_in(in, in.operand)); }
BrokerId broker_in(In in) { return host_in(in) ? in.run.facts.hosts[*host_in(in)].broker : BrokerId{}; }

// --- Hosts

bool is_alive(In in) { return host_in(in) && in.run.is_alive(*host_in(in), in.at); }
bool is_running(In in) { return is_alive(in) && !in.run.has_fault(*host_in(in), ImpairmentKind::frozen, in.at); }

bool is_of_kind(In in, const Impairment& fault) {
  static constexpr std::string_view kNames[] = {
      "crashed",       "power-lost",       "shut-down",       "halted",     "exited",      "frozen",     "partitioned",
      "messages-held", "messages-dropped", "slow-link",       "lossy-link", "narrow-link", "slow-disk",  "disk-full",
      "disk-failed",   "data-lost",        "slow-processing", "sleeping",   "wrong-clock", "log-damaged"};
  static_assert(std::size(kNames) == static_cast<std::size_t>(ImpairmentKind::log_damaged) + 1);
  return in.operand.empty() || kNames[static_cast<std::size_t>(fault.kind)] == in.operand;
}

bool has_peers(In in, const Impairment& fault) {
  const MessageArgument* peers = in.clause.find("peers");
  if (peers == nullptr) return true;
  for (const std::string& name : peers->names) {
    const Message single = Message{in.clause}.set({"peers", name});
    const PredicateInput named{in.run, in.finding, in.step, single, {}, in.at};
    bool is_linked = false;
    for (const auto& [from, to] : fault.links)
      is_linked = is_linked || states_host(named, "peers", from) || states_host(named, "peers", to);
    if (!is_linked) return false;
  }
  return true;
}

bool fault(In in) {
  for (const Impairment& item : in.run.facts.impairments)
    if (is_of_kind(in, item) && states_host(in, "host", item.host) && states_time(in, item.begin.at) &&
        item.begin.at <= in.at && states(in, "until", item.end.at) && has_peers(in, item) &&
        states(in, "value", std::chrono::abs(item.value)) && states(in, "partition", item.partition) &&
        states_phrase(in, "direction", item.value < Duration{} ? "clock.behind" : "clock.ahead"))
      return true;
  return false;
}

bool fault_ended(In in) {
  for (const Impairment& item : in.run.facts.impairments)
    if (is_of_kind(in, item) && states_time(in, item.end.at)) return true;
  return false;
}

// The failed commits of a consumer do not depend on a link of a producer.
bool is_on_the_way(In in) {
  if (in.finding.type() != FindingType::commit_failed) return true;
  const auto matters = [&](HostIndex host) { return in.run.facts.hosts[host].kind != HostFact::Kind::producer; };
  return any(in.run.facts.impairments, [&](const Impairment& item) {
    return item.kind == ImpairmentKind::partitioned && states_time(in, item.begin.at) &&
           any(item.links, [&](const auto& link) { return matters(link.first) && matters(link.second); });
  });
}

bool states_subject(In in, const DecisionFact& fact) {
  if (fact.subject) return states_host(in, "subject", *fact.subject);
  return fact.decided.broker.known() ? states_broker(in, "subject", fact.decided.broker)
                                     : !in.run.host(name_in(in, "subject"));
}

// The operand is the name of the decision.
bool decided(In in) {
  for (const DecisionFact& fact : in.run.facts.decisions) {
    const Decided& decided = fact.decided;
    if (name(decided.decision) == in.operand && states_time(in, fact.stamp.at) && states_subject(in, fact) &&
        states_host(in, "host", fact.host) && states_host(in, "member", fact.host) &&
        (fact.other ? states_host(in, "other", *fact.other) : in.clause.find("other") == nullptr) &&
        states(in, "partition", decided.partition) &&
        states(in, "topic", TopicPartition{decided.partition.topic, -1}) && states(in, "error", decided.error) &&
        states_values(in, decided.limit, decided.observed))
      return true;
  }
  return false;
}

// The arguments of a decision about versions are the names of releases.
bool has_versions(In in) {
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (name(fact.decided.decision) == in.operand &&
        states(in, "required", release_name(series_with_number(fact.decided.limit))) &&
        states(in, "present", release_name(series_with_number(fact.decided.observed))))
      return true;
  return false;
}

// A member was removed, or missed its poll interval, in an activity that began at the stated time.
bool was_active(In in) {
  const Message& activity = in.clause.find("activity")->messages.front();
  const PredicateInput named{in.run, in.finding, in.step, activity, {}, in.at};
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (fact.activity && states(in, "since", fact.activity_since) && states_host(named, "host", fact.activity->host) &&
        states_values(named, fact.activity->limit, fact.activity->observed))
      return true;
  return false;
}

// A replication throttle reported this traffic of the in-sync replicas.
bool has_in_sync_traffic(In in) {
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (const Decision decision = fact.decided.decision;
        (decision == Decision::leader_throttled || decision == Decision::follower_throttled) &&
        states(in, "rate", fact.decided.observed))
      return true;
  return false;
}

bool had_split_votes(In in) {
  for (const ControllerFact& controller : in.run.facts.control->controllers)
    if (states(in, "count", controller.split_votes)) return true;
  return false;
}

bool lacks_controller(In in) {
  return any(in.run.facts.control->outages,
             [&](const ControlOutage& outage) { return outage.begin().at <= in.at && in.at <= outage.end.at; });
}

// --- Partitions

// Whether the test holds for the metadata by which clients were served. `as_known` accepts any metadata that a broker
// can have.
bool registered(In in, bool as_known, bool (*test)(In, const PartitionRegistration&)) {
  std::vector<TopicPartition> partitions = partitions_in(in);
  if (partitions.empty() && in.finding.scope != Finding::Scope::incident)  // the finding is about all partitions
    for (const auto& [tp, facts] : in.run.facts.partitions) partitions.push_back(tp);
  for (const TopicPartition tp : partitions) {
    if (!in.run.facts.partitions.contains(tp)) {  // the facts omit most partitions of internal topics
      if (in.run.view.metadata().partition(tp) != nullptr || in.run.view.metadata().incarnations.of(tp.topic) > 0)
        return true;
      continue;
    }
    const OutdatedMetadata* outdated = as_known ? nullptr : outdated_at(in.run.facts.outdated_metadata, in.at);
    const PartitionRegistration* served = outdated == nullptr ? nullptr : outdated->image.partition(tp);
    if (served != nullptr && test(in, *served)) return true;
    if (served != nullptr) continue;
    for (const PartitionRegistration* state :
         in.run.registrations(tp, as_known ? in.run.metadata_known_at(in.at) : in.at, in.at))
      if (state == nullptr ? in.run.view.metadata().incarnations.of(tp.topic) > 0 : test(in, *state)) return true;
  }
  return false;
}

template <bool (*Test)(In, const PartitionRegistration&)>
bool as_served(In in) {
  return registered(in, false, Test);
}
template <bool (*Test)(In, const PartitionRegistration&)>
bool as_known(In in) {
  return registered(in, true, Test);
}

using State = const PartitionRegistration&;
bool leads(In in, State state) { return state.leader == broker_in(in); }
bool does_not_lead(In in, State state) { return state.leader != broker_in(in); }
bool has_no_leader(In /*in*/, State state) { return !state.leader.known(); }
bool is_replica(In in, State state) { return std::ranges::contains(state.replicas, broker_in(in)); }
bool is_in_isr(In in, State state) { return std::ranges::contains(state.isr, broker_in(in)); }
bool is_outside_isr(In in, State state) { return !std::ranges::contains(state.isr, broker_in(in)); }
bool has_isr_size(In in, State state) { return std::ssize(state.isr) == number_in(in, in.operand); }
bool has_one_replica(In /*in*/, State state) { return state.replicas.size() == 1; }
bool is_reassigned(In /*in*/, State state) { return !state.adding.empty() || !state.removing.empty(); }

bool has_removed_replica(In in, State state) {
  for (const Impairment& fault : in.run.facts.impairments)
    if (fault.entry && in.run.view.scenario().timeline[*fault.entry].is<verbs::RemoveBroker>() &&
        std::ranges::contains(state.replicas, in.run.facts.hosts[fault.host].broker))
      return true;
  return false;
}

// The clause has the effective min.insync.replicas of the topic.
bool has_min_isr(In in, State state) {
  const auto topic = in.run.view.metadata().topics.find(partitions_in(in).front().topic);
  if (in.run.changes_settings || topic == in.run.view.metadata().topics.end()) return true;
  const std::int64_t configured = on_broker(topic->second, in.run.view.scenario().cluster.config).min_insync_replicas;
  return states_min_isr(in, configured) ||
         states_min_isr(in, std::min<std::int64_t>(configured, std::ssize(state.replicas)));
}

bool is_missing(In in) {
  TopicPartition tp = partitions_in(in).front();
  tp.partition = std::max(tp.partition, 0);
  return in.run.view.metadata().incarnations.of(tp.topic) > 0 ||
         in.run.registrations(tp, in.at, in.at).front() == nullptr;
}

// --- Clients

bool has_not_started(In in) {
  return !any(in.run.facts.starts, [&](const StartFact& start) {
    const HostFact& host = in.run.facts.hosts[start.host];
    return host.kind == HostFact::Kind::consumer && host.spec == group_in(in) && start.stamp.at <= in.at;
  });
}
bool took_new_group_id(In in) {
  const std::optional<HostIndex> member = in.run.host(name_in(in, "member"));
  const ConsumerDriver* driver = member ? in.run.view.consumer_driver(*member) : nullptr;
  return driver != nullptr && driver->group_ids > 1 && any(in.run.facts.starts, [&](const StartFact& start) {
           return start.host == member && states_time(in, start.stamp.at);
         });
}

// The topic was created again with fewer partitions, so a partition was deleted more often than it was created.
bool has_fewer_partitions(In in) {
  for (const auto& [tp, facts] : in.run.facts.partitions)
    if (!facts.deletions.empty() && in.run.view.metadata().partition(tp) == nullptr &&
        in.run.view.metadata().partition({tp.topic, 0}) != nullptr)
      return true;
  return false;
}

// --- Numbers

// The client has an outage with the stated start and end.
bool had_outage(In in) {
  return any(in.run.result.findings, [&](const Finding& other) {
    return other.kind == SymptomKind::outage && other.client == in.finding.client &&
           other.from == at_nanoseconds(number_in(in, "from")) && other.to == at_nanoseconds(number_in(in, "to"));
  });
}

// The rates are those of the stated period, within 5 %.
bool has_rates(In in) {
  const Instant from = at_nanoseconds(number_in(in, "from")), to = at_nanoseconds(number_in(in, "to"));
  const std::optional<HostIndex> member = in.run.host(name_in(in, "member"));
  const std::int32_t group = group_in(in);
  std::int64_t written = 0, consumed = 0;
  for (const ReadProgress& progress : in.run.facts.waits.progress) {
    if (group >= 0 && progress.group != group) continue;
    const ProgressPoint* const begin = progress.points.data();
    const ProgressPoint* end = begin + progress.points.size();
    const ProgressPoint* first = std::partition_point(begin, end, [&](const auto& point) { return point.at < from; });
    end = std::partition_point(first, end, [&](const auto& point) { return point.at <= to; });
    while (first != end && first->position < 0) ++first;
    while (first != end && end[-1].position < 0) --end;
    if (end - first < 2) continue;
    const ProgressPoint* const last = end - 1;
    if (member && last->owner != in.run.facts.hosts[*member].process) continue;
    written += last->log_end - first->log_end;
    consumed += last->position - first->position;
  }
  const auto matches = [&](std::string_view argument, std::int64_t records) {
    const std::int64_t stated = number_in(in, argument) * ((to - from) / 1ms) / 1'000'000;
    return in.clause.find(argument) == nullptr || std::abs(stated - records) <= 1 + records / 20;
  };
  return matches("written", written) && matches("consumed", consumed);
}

// The capacity follows from the time for a record and the threads, and the member received more.
bool has_capacity(In in) {
  const HostIndex named = in.run.host(name_in(in, "member")).value_or(0);
  const ConsumerDriver* driver = in.run.view.consumer_driver(in.run.facts.hosts[named].process);
  if (driver == nullptr || !states(in, "partitions", inflow_of(in, driver->host).partitions)) return false;
  std::int64_t threads = std::max(1, driver->member.workers.threads);
  if (driver->member.workers.threads > 0 && driver->member.workers.order == WorkerSpec::Order::partition)
    threads = std::min({threads, number_in(in, "partitions"), number_in(in, "threads")});
  const std::int64_t exact = Duration{1000s} * threads / Duration{number_in(in, "each")};
  return std::abs(number_in(in, "capacity") - exact) <= 50 && number_in(in, "capacity") <= number_in(in, "written");
}

bool has_full_poll(In in) {
  const std::int64_t records = std::max<std::int64_t>(1, number_in(in, "records"));
  return any(in.run.facts.decisions, [&](const DecisionFact& fact) {
    return fact.decided.decision == Decision::poll_interval_exceeded && fact.activity &&
           fact.host == in.run.host(name_in(in, "member")) && fact.stamp.at <= in.at &&
           (records == 1 || records == fact.decided.observed) && number_in(in, "limit") == fact.decided.limit &&
           number_in(in, "time") == records * fact.activity->limit && states(in, "each", fact.activity->limit) &&
           number_in(in, "time") > fact.decided.limit;
  });
}

bool has_hardware(In in) {
  const ClusterSpec& cluster = in.run.view.scenario().cluster;
  const std::optional<BottleneckFigures>& bottleneck = in.run.result.bottleneck;
  const MessageArgument* what = in.clause.find("what");
  return selected(in, {{"no-page-cache", cluster.host.page_cache_bytes == 0},
                       {"random-access", cluster.disk.random_access && states(in, "time", cluster.disk.seek)},
                       {"bottleneck", bottleneck && what != nullptr && what->messages.front() == bottleneck->message}});
}

constexpr Predicate kAll[] = {
    {"alive", true, is_alive},
    {"running", true, is_running},
    {"no_controller", true, lacks_controller},
    {"leads", true, as_served<leads>},
    {"does_not_lead", true, as_served<does_not_lead>},
    {"no_leader", true, as_served<has_no_leader>},
    {"one_replica", true, as_served<has_one_replica>},
    {"removed_replica", true, as_served<has_removed_replica>},
    {"min_isr", true, as_served<has_min_isr>},
    {"replica", true, as_known<is_replica>},
    {"in_isr", true, as_known<is_in_isr>},
    {"outside_isr", true, as_known<is_outside_isr>},
    {"isr_size", true, as_known<has_isr_size>},
    {"reassigning", true, as_known<is_reassigned>},
    {"missing", true, is_missing},
    {"not_started", true, has_not_started},
    {"fault", false, fault},
    {"fault_ended", false, fault_ended},
    {"on_the_way", false, is_on_the_way},
    {"decided", false, decided},
    {"versions", false, has_versions},
    {"activity", false, was_active},
    {"in_sync_traffic", false, has_in_sync_traffic},
    {"split_votes", false, had_split_votes},
    {"new_group_id", false, took_new_group_id},
    {"fewer_partitions", false, has_fewer_partitions},
    {"had_outage", false, had_outage},
    {"rates", false, has_rates},
    {"capacity", false, has_capacity},
    {"full_poll", false, has_full_poll},
    {"hardware", false, has_hardware},
};

}  // namespace predicates

const Predicate* find_predicate(std::string_view name) {
  using namespace predicates;
  for (const std::span<const Predicate> table :
       {std::span<const Predicate>{kAll}, wait_predicates(), log_predicates(), producer_predicates(),
        group_predicates(), mirror_predicates(), real_client_predicates(), service_predicates(), cause_predicates(),
        cause_detail_predicates()})
    for (const Predicate& predicate : table)
      if (predicate.name == name) return &predicate;
  return nullptr;
}

}  // namespace kafkasim::sim
