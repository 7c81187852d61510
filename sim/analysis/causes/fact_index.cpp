#include "sim/analysis/causes/fact_index.hpp"

#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/metadata_records.hpp"
#include "sim/record/control/control_plane.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

FactIndex::FactIndex(const View& run_view, const Facts& recorded, const Verdict& run_verdict)
    : view{run_view}, facts{recorded}, verdict{run_verdict}, outages_(recorded.hosts.size()) {
  for (std::size_t i = 0; i < facts.hosts.size(); ++i)
    if (facts.hosts[i].kind == HostFact::Kind::broker) brokers_[facts.hosts[i].broker] = static_cast<HostIndex>(i);
  for (std::size_t i = 0; i < facts.impairments.size(); ++i)
    if (is_host_outage(facts.impairments[i].kind)) outages_[facts.impairments[i].host].push_back(i);
  for (std::size_t i = 0; i < facts.decisions.size(); ++i) {
    const auto kind = static_cast<std::size_t>(facts.decisions[i].decided.decision);
    decisions_.resize(std::max(decisions_.size(), kind + 1));
    decisions_[kind].push_back(i);
  }
}

const std::vector<std::size_t>& FactIndex::decisions_of(Decision kind) const {
  static const std::vector<std::size_t> kNone;
  const auto index = static_cast<std::size_t>(kind);
  return index < decisions_.size() ? decisions_[index] : kNone;
}

HostIndex FactIndex::host_of(BrokerId broker) const {
  const auto found = brokers_.find(broker);
  INVARIANT(found != brokers_.end(), "facts name only brokers of the run");
  return found->second;
}

const ProducerSpec& FactIndex::producer_spec(HostIndex host) const {
  return view.scenario().producers.at(static_cast<std::size_t>(host_fact(host).spec));
}

const GroupSpec& FactIndex::group_spec(std::int32_t group) const {
  return view.scenario().consumers.at(static_cast<std::size_t>(group));
}

const PartitionFacts& FactIndex::partition_facts(TopicPartition tp) const {
  static const PartitionFacts kNone;
  const auto found = facts.partitions.find(tp);
  return found == facts.partitions.end() ? kNone : found->second;
}

const ProducerFacts& FactIndex::producer_facts(HostIndex producer) const {
  static const ProducerFacts kNone;
  const auto found = facts.producers.find(producer);
  return found == facts.producers.end() ? kNone : found->second;
}

DecisionId FactIndex::topic_deletion(TopicPartition tp, Instant at) const {
  if (view.metadata().incarnations.of(tp.topic) == 0) return std::nullopt;
  const PartitionFacts& partition = partition_facts({tp.topic, std::max(tp.partition, 0)});
  const auto latest = std::find_if(partition.deletions.rbegin(), partition.deletions.rend(), [&](const auto& fact) {
    return fact.stamp.at <= at && fact.decision &&
           facts.decisions[*fact.decision].decided.decision == Decision::topic_deleted;
  });
  if (latest == partition.deletions.rend()) return std::nullopt;
  const bool created_again = std::ranges::any_of(partition.changes, [&](const auto& fact) {
    return fact.change.before.replicas.empty() && latest->stamp <= fact.stamp && fact.stamp.at <= at;
  });
  return created_again ? std::nullopt : latest->decision;
}

const PartitionRegistration* FactIndex::registration(TopicPartition tp, Instant at) const {
  if (topic_deletion(tp, at)) return nullptr;
  const std::vector<PartitionFact>& changes = partition_facts(tp).changes;
  if (changes.empty()) return view.metadata().partition(tp);
  const auto next =
      std::ranges::partition_point(changes, [&](const PartitionFact& fact) { return fact.stamp.at <= at; });
  if (next != changes.begin()) return &std::prev(next)->change.after;
  return next->change.before.replicas.empty() ? nullptr : &next->change.before;
}

const PartitionRegistration* FactIndex::served_registration(TopicPartition tp, Instant at) const {
  const PartitionRegistration* committed = registration(tp, at);
  const OutdatedMetadata* outdated = committed == nullptr ? nullptr : outdated_at(facts.outdated_metadata, at);
  const PartitionRegistration* served = outdated == nullptr ? nullptr : outdated->image.partition(tp);
  return served != nullptr ? served : committed;
}

// A frozen process acts on the request to shut down only after it has resumed.
bool FactIndex::is_deferred(const Impairment& fault, Instant at) const {
  if (fault.kind != ImpairmentKind::shut_down) return false;
  const std::vector<std::size_t>& outages = outages_[host_fact(fault.host).process];
  return std::ranges::any_of(outages, [&](std::size_t id) {
    const Impairment& freeze = facts.impairments[id];
    return freeze.kind == ImpairmentKind::frozen && freeze.begin < fault.begin && freeze.end.at > at;
  });
}

ImpairmentId FactIndex::outage_of(HostIndex host, Instant from, Instant to) const {
  const std::vector<std::size_t>& outages = outages_[host_fact(host).process];
  for (auto id = outages.rbegin(); id != outages.rend(); ++id)
    if (const Impairment& fault = facts.impairments[*id];
        fault.begin.at <= to && fault.end.at > from && !is_deferred(fault, to))
      return *id;
  return std::nullopt;
}

ImpairmentId FactIndex::control_fault(HostIndex host, Instant at) const {
  const std::vector<HostIndex>& servers = control().servers;
  const auto separates = [&](const std::pair<HostIndex, HostIndex>& link) {
    const HostIndex other = link.first == host ? link.second : link.first;
    return (link.first == host || link.second == host) && std::ranges::contains(servers, other);
  };
  ImpairmentId found;
  for (std::size_t id = 0; id < facts.impairments.size() && facts.impairments[id].begin.at <= at; ++id) {
    const Impairment& fault = facts.impairments[id];
    const bool hits = is_process_outage(fault.kind)
                          ? fault.host == host && !is_deferred(fault, at)
                          : blocks_messages(fault.kind) && std::ranges::any_of(fault.links, separates);
    // A fault that is still in force goes before one that has ended.
    if (hits && (!found || fault.end.at > at || facts.impairments[*found].end.at <= fault.end.at)) found = id;
  }
  return found;
}

const ControlOutage* FactIndex::control_outage_before(Instant at) const {
  const std::vector<ControlOutage>& outages = control().outages;
  const auto next =
      std::ranges::partition_point(outages, [&](const ControlOutage& outage) { return outage.end.at < at; });
  return next != outages.end() && next->begin().at < at ? &*next : nullptr;
}

std::vector<std::size_t> FactIndex::slow_voter_disks(Instant from, Instant to) const {
  const std::vector<HostIndex>& voters = control().servers;
  std::vector<std::size_t> disks;
  for (std::size_t id = 0; id < facts.impairments.size() && facts.impairments[id].begin.at < to; ++id) {
    const Impairment& disk = facts.impairments[id];
    if (disk.kind == ImpairmentKind::slow_disk && disk.end.at > from &&
        delays_elections(view.scenario().cluster, disk.value) && std::ranges::contains(voters, disk.host) &&
        !outage_of(disk.host, from, from))
      disks.push_back(id);
  }
  return disks;
}

// Messages are merged and checked by the names of their machines and topics, so no template makes these names.
std::string FactIndex::name(HostIndex host) const {
  const HostFact& named = host_fact(host);
  if (named.instance) return "instance " + host_fact(*named.instance).name;
  switch (named.kind) {
    case HostFact::Kind::producer:
      return (producer_spec(host).pipeline.empty() ? "producer " : "instance ") + named.name;
    case HostFact::Kind::outside:
      return "application " + named.name;
    case HostFact::Kind::sender:
      return "producer " + named.name;
    case HostFact::Kind::consumer:
    case HostFact::Kind::worker:
      return "consumer " + named.name;
    case HostFact::Kind::restorer:
      return "the restore consumer of " + name(named.process);
    case HostFact::Kind::registry:
      return "the schema registry";
    case HostFact::Kind::queue:
      return "queue " + named.name;
    default:
      return named.name;
  }
}

std::string FactIndex::name(TopicPartition tp) const {
  if (!tp.topic.known()) return "";
  return tp.partition < 0 ? "topic " + view.names().topic(tp.topic) : view.names().name(tp);
}

std::vector<std::string> FactIndex::names(const std::vector<HostIndex>& hosts) const {
  std::vector<std::string> texts;
  for (const HostIndex host : hosts) texts.push_back(name(host));
  return texts;
}

std::vector<std::string> FactIndex::names(std::vector<TopicPartition> partitions) const {
  std::ranges::sort(partitions);
  partitions.erase(std::ranges::unique(partitions).begin(), partitions.end());
  std::vector<std::string> texts;
  for (const TopicPartition tp : partitions)
    if (tp.topic.known()) texts.push_back(name(tp));
  return texts;
}

std::uint64_t FactIndex::causing_event(DecisionId decision) const {
  if (!decision) return 0;
  const DecisionFact& fact = facts.decisions[*decision];
  return fact.impairment ? facts.impairments[*fact.impairment].begin.event : fact.stamp.event;
}

}  // namespace kafkasim::sim
