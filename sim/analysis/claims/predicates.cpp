#include "sim/analysis/claims/predicates.hpp"

#include <algorithm>

#include "core/protocol/metadata_records.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/slow_records.hpp"

namespace kafkasim::sim {
namespace predicates {

using In = const PredicateInput&;

constexpr Duration kPrintedTime = 100ms;  // merged clauses have times that differ by less

template <class Range, class Test>
bool any(const Range& range, const Test& test) {
  return std::any_of(range.begin(), range.end(), test);
}

std::string name_in(In in, std::string_view argument) {
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr || found->names.empty() ? "" : found->names.front();
}
std::int64_t number_in(In in, std::string_view argument) {
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr ? -1 : found->number;
}
// Whether the clause states this time, or none.
bool states_time(In in, Instant at) {
  const MessageArgument* stated = in.clause.find("at");
  return stated == nullptr || std::chrono::abs(at_nanoseconds(stated->number) - at) <= kPrintedTime;
}
std::optional<HostIndex> host_in(In in) { return in.run.host(name_in(in, in.operand)); }
BrokerId broker_in(In in) { return host_in(in) ? in.run.facts.hosts[*host_in(in)].broker : BrokerId{}; }
bool has(const std::vector<BrokerId>& brokers, BrokerId id) {
  return std::count(brokers.begin(), brokers.end(), id) > 0;
}

// --- Hosts

bool is_alive(In in) { return host_in(in) && in.run.is_alive(*host_in(in), in.at); }
bool is_running(In in) { return is_alive(in) && !in.run.has_fault(*host_in(in), ImpairmentKind::frozen, in.at); }

// The host is down, frozen or on one side of a network partition, if the clause says so.
bool is_in_condition(In in) {
  if (in.clause.find("cut") != nullptr) {
    const std::optional<HostIndex> host = host_in(in);
    for (const Impairment& item : in.run.facts.impairments)
      if (item.kind == ImpairmentKind::partitioned && item.begin.at <= in.at && in.at <= item.end.at)
        for (const auto& [from, to] : item.links)
          if (from == host || to == host) return true;
    return false;
  }
  const std::string stated = name_in(in, "condition");
  return stated.empty() || any(in.run.faults_of(*host_in(in)), [&](const Impairment* item) {
           return condition_of(item->kind) == stated && item->begin.at <= in.at && in.at <= item->end.at;
         });
}

bool had_fault(In in) {
  const std::optional<HostIndex> host = host_in(in);
  const auto touches = [&](const std::pair<HostIndex, HostIndex>& link) {
    return link.first == host || link.second == host;
  };
  return any(in.run.facts.impairments, [&](const Impairment& fault) {
    return fault.begin.at <= in.at && (in.operand.empty() || fault.host == host || any(fault.links, touches));
  });
}

bool fault(In in) {
  static constexpr std::string_view kNames[] = {
      "crashed",       "power_lost",       "shut_down",       "halted",     "exited",      "frozen",     "partitioned",
      "messages_held", "messages_dropped", "slow_link",       "lossy_link", "narrow_link", "slow_disk",  "disk_full",
      "disk_failed",   "data_lost",        "slow_processing", "sleeping",   "wrong_clock", "log_damaged"};
  static_assert(std::size(kNames) == static_cast<std::size_t>(ImpairmentKind::log_damaged) + 1);
  const std::optional<HostIndex> host = in.run.host(name_in(in, "host"));
  return any(in.run.facts.impairments, [&](const Impairment& item) {
    const bool own = !host || in.run.facts.hosts[item.host].process == in.run.facts.hosts[*host].process;
    const bool kind = in.operand.empty() || kNames[static_cast<std::size_t>(item.kind)] == in.operand;
    return own && kind && states_time(in, item.begin.at) && item.begin.at <= in.at;
  });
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

// The operand is the name of the decision.
bool decided(In in) {
  const std::optional<HostIndex> subject = in.run.host(name_in(in, "subject")), host = in.run.host(name_in(in, "host"));
  const auto is = [&](std::optional<HostIndex> named, std::optional<HostIndex> actual) {
    return !named || !actual || in.run.facts.hosts[*named].process == in.run.facts.hosts[*actual].process;
  };
  return any(in.run.facts.decisions, [&](const DecisionFact& fact) {
    return is(subject, fact.subject) && is(host, fact.host) && name(fact.decided.decision) == in.operand &&
           states_time(in, fact.stamp.at);
  });
}

bool lacks_controller(In in) {
  return any(in.run.facts.control->outages,
             [&](const ControlOutage& outage) { return outage.begin().at <= in.at && in.at <= outage.end.at; });
}

// --- Partitions

// The partition that the clause names, or else those of the finding.
std::vector<TopicPartition> partitions_in(In in) {
  if (const std::string named = name_in(in, "partition"); !named.empty()) return {in.run.partition(named)};
  std::vector<TopicPartition> candidates = in.finding.partitions;
  if (in.finding.explanation.partition.topic.known()) candidates.push_back(in.finding.explanation.partition);
  return candidates;
}

// Whether the test holds for the metadata by which clients were served. `as_known` accepts any metadata that a broker
// can have.
template <class Test>
bool registered(In in, bool as_known, const Test& test) {
  std::vector<TopicPartition> partitions = partitions_in(in);
  if (partitions.empty() && in.finding.scope != Finding::Scope::incident)  // the finding is about all partitions
    for (const auto& [tp, facts] : in.run.facts.partitions) partitions.push_back(tp);
  return any(partitions, [&](TopicPartition tp) {
    if (!in.run.facts.partitions.contains(tp)) return true;  // the facts omit most partitions of internal topics
    if (const OutdatedMetadata* outdated = outdated_at(in.run.facts.outdated_metadata, in.at);
        outdated != nullptr && !as_known)
      if (const PartitionRegistration* served = outdated->image.partition(tp)) return test(*served);
    return any(in.run.registrations(tp, as_known ? in.run.metadata_known_at(in.at) : in.at, in.at),
               [&](const PartitionRegistration* state) {
                 return state == nullptr ? in.run.view.metadata().incarnations.of(tp.topic) > 0 : test(*state);
               });
  });
}

bool leads(In in) {
  return registered(in, false, [&](const auto& state) { return state.leader == broker_in(in); });
}
bool does_not_lead(In in) {
  return registered(in, false, [&](const auto& state) { return state.leader != broker_in(in); });
}
bool has_no_leader(In in) {
  return registered(in, false, [](const auto& state) { return !state.leader.known(); });
}
bool is_replica(In in) {
  return registered(in, true, [&](const auto& state) { return has(state.replicas, broker_in(in)); });
}
bool is_in_isr(In in) {
  return registered(in, true, [&](const auto& state) { return has(state.isr, broker_in(in)); });
}
bool is_outside_isr(In in) {
  return registered(in, true, [&](const auto& state) { return !has(state.isr, broker_in(in)); });
}
bool has_isr_size(In in) {
  return registered(in, true, [&](const auto& state) { return std::ssize(state.isr) == number_in(in, in.operand); });
}
bool has_one_replica(In in) {
  return registered(in, false, [](const auto& state) { return state.replicas.size() == 1; });
}
bool is_reassigned(In in) {
  return registered(in, true, [](const auto& state) { return !state.adding.empty() || !state.removing.empty(); });
}
bool is_missing(In in) {
  TopicPartition tp = partitions_in(in).front();
  tp.partition = std::max(tp.partition, 0);
  return in.run.view.metadata().incarnations.of(tp.topic) > 0 ||
         in.run.registrations(tp, in.at, in.at).front() == nullptr;
}

// Whether one of the partitions has facts that pass the test. Any partition counts if the finding names none.
template <class Test>
bool partition_has(In in, const Test& test) {
  const std::vector<TopicPartition> wanted = partitions_in(in);
  const auto& candidates = in.run.facts.partitions;
  // The finding of a group or a pipeline can repeat the reasons of a producer in another partition.
  if (wanted.empty() || in.run.group(in.finding.client) >= 0 || find_figures(in.run.result.effects, in.finding.client))
    return any(candidates, [&](const auto& partition) { return test(partition.second); });
  return any(wanted, [&](TopicPartition tp) { return candidates.contains(tp) && test(candidates.at(tp)); });
}

bool led(In in) {
  return partition_has(in, [&](const PartitionFacts& facts) {
    return any(facts.terms, [&](const LeaderTerm& term) { return term.broker == host_in(in); });
  });
}
// A broker acts on its election when it hears of it.
bool was_elected(In in) {
  return partition_has(in, [&](const PartitionFacts& facts) {
    const bool anyone = in.operand.empty();
    return any(facts.terms,
               [&](const LeaderTerm& term) {
                 return (anyone || term.broker == host_in(in)) && states_time(in, term.stamp.at);
               }) ||
           any(facts.changes, [&](const PartitionFact& fact) {
             return (anyone || fact.change.after.leader == broker_in(in)) && states_time(in, fact.stamp.at);
           });
  });
}
bool lost_log(In in) {
  return partition_has(in, [&](const PartitionFacts& facts) {
    return any(facts.losses, [&](const LogLoss& loss) {
      return (in.operand.empty() || loss.broker == host_in(in)) && states_time(in, loss.stamp.at);
    });
  });
}
bool changed(In in) {
  return partition_has(in, [&](const PartitionFacts& facts) {
    return any(facts.changes, [&](const PartitionFact& fact) { return states_time(in, fact.stamp.at); });
  });
}
bool deleted(In in) {
  return partition_has(in, [](const PartitionFacts& facts) { return !facts.deletions.empty(); });
}
bool compacted(In in) {
  return partition_has(in, [](const PartitionFacts& facts) { return facts.compaction.has_value(); });
}
bool uncleaned(In in) {
  return partition_has(in, [](const PartitionFacts& facts) { return facts.uncleaned.has_value(); });
}

// A fetch that is not full returns every record that the mirror can read, so the lost records must be younger.
bool mirror_could_read(In in) {
  const Instant last_fetch = at_nanoseconds(number_in(in, "at"));
  const Duration round_trip = 2 * Duration{number_in(in, "latency")};
  const bool full = in.finding.explanation.find(StepKind::fetch_limit) != nullptr;
  return full || in.finding.from >= last_fetch - 2 * round_trip - 1s;
}

// --- Clients

// The group that the clause names, that of its host, or else that of the finding. -1 if there is none.
std::int32_t group_in(In in) {
  if (const std::string named = name_in(in, "group"); !named.empty()) return in.run.group(named);
  for (const char* argument : {"host", "member"})
    if (const std::optional<HostIndex> host = in.run.host(name_in(in, argument)))
      if (const HostFact& process = in.run.facts.hosts[in.run.facts.hosts[*host].process];
          process.kind == HostFact::Kind::consumer)
        return process.spec;
  return in.run.group(in.finding.client);
}

// Whether the test holds for that group, or for any group if there is none.
template <class Test>
bool group_has(In in, const Test& test) {
  const std::int32_t own = group_in(in);
  for (std::size_t i = own < 0 ? 0 : static_cast<std::size_t>(own); i < in.run.facts.groups.size(); ++i) {
    if (test(in.run.view.scenario().consumers[i], in.run.facts.groups[i])) return true;
    if (own >= 0) break;
  }
  return false;
}

// Only the history has the rebalances of a former coordinator, in which members can still wait.
bool is_rebalancing(In in) {
  return group_has(in, [&](const GroupSpec& spec, const GroupFacts& facts) {
    if (any(facts.rebalances,
            [&](const RebalanceFact& item) { return item.begin.at <= in.at && in.at <= item.end.at; }))
      return true;
    const GroupHistory* history = in.run.view.history().group(spec.name);
    return history != nullptr &&
           any(history->rebalances, [&](const Rebalance& item) { return item.begin <= in.at && in.at <= item.end; });
  });
}
// A new coordinator can also load a group whose target assignment is due, until the next heartbeat.
bool is_assigning(In in) {
  return is_rebalancing(in) || group_has(in, [&](const GroupSpec&, const GroupFacts& facts) {
           const auto partition = in.run.facts.partitions.find(facts.offsets_partition);
           return partition != in.run.facts.partitions.end() &&
                  any(partition->second.terms, [&](const LeaderTerm& term) {
                    return term.stamp.at <= in.at && in.at - term.stamp.at <= Duration{number_in(in, "time")};
                  });
         });
}
bool rebalanced(In in) {
  return group_has(in, [&](const GroupSpec&, const GroupFacts& facts) {
    return any(facts.rebalances, [&](const RebalanceFact& item) { return states_time(in, item.begin.at); });
  });
}
bool has_not_started(In in) {
  return !any(in.run.facts.starts, [&](const StartFact& start) {
    const HostFact& host = in.run.facts.hosts[start.host];
    return host.kind == HostFact::Kind::consumer && host.spec == group_in(in) && start.stamp.at <= in.at;
  });
}
bool moved_position(In in) {
  return group_has(in, [](const GroupSpec&, const GroupFacts& facts) { return !facts.positions.empty(); }) ||
         in.run.view.mirror() != nullptr;
}
bool is_group(In in) {
  return group_has(in, [](const GroupSpec&, const GroupFacts&) { return true; });
}
bool is_share_group(In in) {
  return group_has(in, [](const GroupSpec& spec, const GroupFacts&) { return spec.share(); });
}
bool reads_uncommitted(In in) {
  return group_has(in, [&](const GroupSpec& spec, const GroupFacts&) {
    return in.run.view.history().group(spec.name)->aborted_reads() > 0;
  });
}
bool has_missed_records(In in) {
  return group_has(in, [&](const GroupSpec& spec, const GroupFacts&) {
    return any(in.run.view.history().group(spec.name)->applications, [](const auto& own) { return own.missed() > 0; });
  });
}
bool took_new_group_id(In in) {
  const std::optional<HostIndex> member = in.run.host(name_in(in, "member"));
  return member && in.run.view.consumer_driver(*member)->group_ids > 1 &&
         any(in.run.facts.starts,
             [&](const StartFact& start) { return start.host == member && states_time(in, start.stamp.at); });
}
bool has_workers(In in) {
  return group_has(in, [](const GroupSpec& spec, const GroupFacts&) { return spec.prototype.workers.threads > 0; });
}
// The member that decided has the worker threads that the clause names, if it names any.
bool has_stated_threads(In in) {
  const ConsumerDriver* member = in.run.view.consumer_driver(in.finding.explanation.host.value_or(0));
  return in.clause.find("threads") == nullptr ||
         (member != nullptr && member->member.workers.threads == number_in(in, "threads"));
}
bool had_slow_record(In in) {
  const auto& consumers = in.run.view.slow_records().consumers;
  return any(consumers,
             [&](const auto& consumer) {
               return (in.operand.empty() || consumer.first == host_in(in)) && !consumer.second.attempts.empty();
             }) ||
         (host_in(in) && consumers.contains(in.run.facts.hosts[*host_in(in)].process));
}

// Whether the test holds for the producer that the clause or the finding names, or for any if they name none.
template <class Test>
bool producer_has(In in, const Test& test) {
  std::optional<HostIndex> host = in.run.host(name_in(in, "host"));
  if (!host) host = in.run.host(in.finding.client);
  const std::vector<ProducerSpec>& producers = in.run.view.scenario().producers;
  if (!host || in.run.facts.hosts[*host].kind != HostFact::Kind::producer) return any(producers, test);
  return test(producers[static_cast<std::size_t>(in.run.facts.hosts[*host].spec)]);
}

bool used_acks(In in) {
  const std::int32_t wanted = in.operand == "all" ? -1 : in.operand == "1" ? 1 : 0;
  const std::optional<HostIndex> own = in.run.host(in.finding.client);
  return any(in.run.facts.producers, [&](const auto& producer) {
    return (!own || producer.first == *own) && any(producer.second.acks, [&](const auto& partition) {
             return any(partition.second, [&](const AckSpan& span) { return span.acks == wanted; });
           });
  });
}
bool lacks_idempotence(In in) {
  return producer_has(in, [](const ProducerSpec& spec) { return !spec.config.enable_idempotence; });
}
bool is_transactional(In in) {
  return producer_has(in, [](const ProducerSpec& spec) { return !spec.transactional_id.empty(); }) ||
         in.run.view.outside() != nullptr;
}
bool is_librdkafka(In in) {
  return any(in.run.view.scenario().producers,
             [](const ProducerSpec& spec) { return spec.config.client.is_librdkafka(); }) ||
         group_has(
             in, [](const GroupSpec& spec, const GroupFacts&) { return spec.prototype.config.client.is_librdkafka(); });
}
bool had_unusual_batch(In in) {
  return any(in.run.facts.producers, [](const auto& producer) { return !producer.second.trails.empty(); });
}
bool resent_while_pending(In in) {
  return any(in.run.view.history().producers(),
             [](const auto& producer) { return producer.second.pending_resends > 0; });
}
bool was_fenced(In in) {
  return any(in.run.facts.producers, [&](const auto& producer) {
    return any(producer.second.fencings, [&](const ProducerFencing& item) { return states_time(in, item.stamp.at); });
  });
}
bool failed(In in) {
  const std::string exception = name_in(in, "exception");
  return any(in.run.facts.failures,
             [&](const FailureFact& item) { return exception.empty() || item.exception == exception; });
}
bool blocked(In in) {
  const WaitFacts& waits = in.run.facts.waits;
  return any(waits.roots, [&](const WaitRoot& root) { return waits.waits[root.wait].kind == WaitKind::call; });
}

// --- Numbers

// The mean is that of a part of a producer's latency.
bool is_latency_part(In in) {
  return any(in.run.result.latency_split, [&](const auto& producer) {
    return any(producer.second, [&](const LatencyFigures& part) { return part.mean.count() == number_in(in, "time"); });
  });
}

bool has_partition_share(In in) {
  return any(in.run.view.history().producers(), [&](const auto& producer) {
    const auto& [host, history] = producer;
    const TopicPartition tp = partitions_in(in).front();
    return history.by_partition.contains(tp) && history.counts.acked > 0 &&
           history.by_partition.at(tp).acked * 100 / history.counts.acked == number_in(in, "percent");
  });
}

// A record of that partition was sent at that time, and it was no slower than the slowest one.
bool record_waited(In in) {
  const WaitFacts& waits = in.run.facts.waits;
  const Duration time{number_in(in, "time")};
  const Instant until = at_nanoseconds(number_in(in, "at")) + time;
  const auto is_slower = [&](const auto& client) { return client.second.max >= time; };
  if (!any(in.run.result.produce_latency, is_slower) && !any(in.run.result.end_to_end_latency, is_slower)) return false;
  const TopicPartition tp = partitions_in(in).front();
  if (const GroupHistory* group = in.run.view.history().group(in.finding.client))
    if (const TimedRecords* record = group->first_delivery.peak(time);
        record != nullptr && record->partition == tp && record->reached == until && record->latency() == time)
      return true;
  return any(waits.roots, [&](const WaitRoot& root) {
    if (waits.waits[root.wait].partition != tp) return false;
    const auto entry = std::partition_point(root.backlog.begin(), root.backlog.end(),
                                            [&](const Backlog& item) { return waits.samples[item.sample].at < until; });
    return entry != root.backlog.end() && entry->has_record && entry->age == time;
  });
}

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

const MemberSpec& member_in(In in) {
  return in.run.view.consumer_driver(in.run.host(name_in(in, "member")).value_or(0))->member;
}

// The capacity follows from the time for a record and the threads, and the member received more.
bool has_capacity(In in) {
  std::int64_t threads = std::max(1, member_in(in).workers.threads);
  if (member_in(in).workers.threads > 0 && member_in(in).workers.order == WorkerSpec::Order::partition)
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
           number_in(in, "time") == records * fact.activity->limit && number_in(in, "time") > fact.decided.limit;
  });
}

// The group's positions from the stated time on redelivered at least that many records.
bool went_back(In in) {
  return group_has(in, [&](const GroupSpec&, const GroupFacts& facts) {
    std::int64_t records = 0;
    for (const PositionFact& position : facts.positions)
      if (const Duration age = position.stamp.at - at_nanoseconds(number_in(in, "at")); age >= Duration{} && age <= 1s)
        records += position.redelivered;
    return records >= number_in(in, "records");
  });
}

bool took_over(In in) {
  return group_has(in, [&](const GroupSpec&, const GroupFacts& facts) {
    return any(facts.positions, [&](const PositionFact& position) {
      return position.previous && position.previous->member == host_in(in) && position.redelivered > 0 &&
             position.partition == partitions_in(in).front() && states_time(in, position.stamp.at);
    });
  });
}

// The run has the part of the model whose own record the clause reports.
bool uses(In in) {
  const View& view = in.run.view;
  const std::pair<std::string_view, bool> parts[] = {
      {"mirror", view.mirror() != nullptr},
      {"registry", view.registry() != nullptr},
      {"security", view.security() != nullptr},
      {"quotas", view.quotas() != nullptr},
      {"stores", view.state_stores() != nullptr},
      {"applications", view.outside() != nullptr},
      {"compression", !view.history().compression().empty()},
      {"queues", !view.scenario().queues.empty()},
      {"pipelines", !in.run.result.effects.empty()},
      {"bottleneck", in.run.result.bottleneck.has_value()},
      {"producers", !view.scenario().producers.empty()},
      {"old_replication", view.scenario().rules.release < Release{3, 5}},
      {"voters", !in.run.facts.control->single},
      {"missed_markers", !in.run.facts.missed_markers.empty()},
      {"no_page_cache", view.scenario().cluster.host.page_cache_bytes == 0},
      {"random_access", view.scenario().cluster.disk.random_access}};
  return std::count(std::begin(parts), std::end(parts), std::pair{in.operand, true}) > 0;
}

constexpr Predicate kAll[] = {
    {"alive", true, is_alive},
    {"running", true, is_running},
    {"in_condition", true, is_in_condition},
    {"no_controller", true, lacks_controller},
    {"leads", true, leads},
    {"does_not_lead", true, does_not_lead},
    {"no_leader", true, has_no_leader},
    {"replica", true, is_replica},
    {"in_isr", true, is_in_isr},
    {"outside_isr", true, is_outside_isr},
    {"isr_size", true, has_isr_size},
    {"one_replica", true, has_one_replica},
    {"reassigning", true, is_reassigned},
    {"missing", true, is_missing},
    {"rebalancing", true, is_rebalancing},
    {"assigning", true, is_assigning},
    {"not_started", true, has_not_started},
    {"fault", false, fault},
    {"on_the_way", false, is_on_the_way},
    {"had_fault", false, had_fault},
    {"decided", false, decided},
    {"led", false, led},
    {"elected", false, was_elected},
    {"lost_log", false, lost_log},
    {"changed", false, changed},
    {"deleted", false, deleted},
    {"compacted", false, compacted},
    {"uncleaned", false, uncleaned},
    {"mirror_could_read", false, mirror_could_read},
    {"rebalanced", false, rebalanced},
    {"moved_position", false, moved_position},
    {"group", false, is_group},
    {"share_group", false, is_share_group},
    {"read_aborted", false, reads_uncommitted},
    {"slow_record", false, had_slow_record},
    {"missed", false, has_missed_records},
    {"new_group_id", false, took_new_group_id},
    {"has_workers", false, has_workers},
    {"stated_threads", false, has_stated_threads},
    {"resent_while_pending", false, resent_while_pending},
    {"acks", false, used_acks},
    {"not_idempotent", false, lacks_idempotence},
    {"transactional", false, is_transactional},
    {"librdkafka", false, is_librdkafka},
    {"unusual_batch", false, had_unusual_batch},
    {"fenced", false, was_fenced},
    {"failed", false, failed},
    {"blocked", false, blocked},
    {"latency_part", false, is_latency_part},
    {"record_waited", false, record_waited},
    {"had_outage", false, had_outage},
    {"partition_share", false, has_partition_share},
    {"rates", false, has_rates},
    {"capacity", false, has_capacity},
    {"full_poll", false, has_full_poll},
    {"went_back", false, went_back},
    {"took_over", false, took_over},
    {"uses", false, uses},
};

}  // namespace predicates

const Predicate* find_predicate(std::string_view name) {
  for (const Predicate& predicate : predicates::kAll)
    if (predicate.name == name) return &predicate;
  for (const Predicate& predicate : cause_predicates())
    if (predicate.name == name) return &predicate;
  return nullptr;
}

}  // namespace kafkasim::sim
