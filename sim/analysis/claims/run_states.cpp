#include "sim/analysis/claims/run_states.hpp"

#include <algorithm>
#include <charconv>

#include "core/base/lookup.hpp"
#include "core/protocol/metadata_records.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {

RunStates::RunStates(const View& run_view, const Facts& recorded, const Result& metrics)
    : view{run_view},
      facts{recorded},
      result{metrics},
      edges_by_host(recorded.hosts.size()),
      faults_(recorded.hosts.size()) {
  for (std::size_t i = 0; i < facts.hosts.size(); ++i) {
    const auto index = static_cast<HostIndex>(i);
    const HostFact &own = facts.hosts[i], &process = facts.hosts[own.process];
    hosts_[own.name] = index;
    hosts_by_any_name_[own.name].push_back(index);
    if (own.process != index) hosts_by_any_name_[process.name].push_back(index);
    if (process.instance) hosts_by_any_name_[facts.hosts[*process.instance].name].push_back(index);
  }
  for (const GroupSpec& spec : view.scenario().consumers)
    groups_.emplace(spec.name, static_cast<std::int32_t>(groups_.size()));
  for (const Impairment& fault : facts.impairments) {
    faults_[facts.hosts[fault.host].process].push_back(&fault);
    changes_.insert(changes_.end(), {fault.begin.at, fault.end.at});
  }
  for (const WaitEdge& edge : facts.waits.edges) {
    const auto kind = static_cast<std::size_t>(facts.waits.waits[edge.to].kind);
    edges_by_kind.resize(std::max(edges_by_kind.size(), kind + 1));
    edges_by_kind[kind].push_back(&edge);
    edges_by_host[facts.waits.waits[edge.to].host].push_back(&edge);
  }
  changes_settings = view.outside() != nullptr;
  for (const Entry& entry : view.scenario().timeline)
    changes_settings = changes_settings || entry.is<verbs::AlterConfig>() || !entry.action().new_settings().empty();
  for (const StartFact& start : facts.starts) changes_.push_back(start.stamp.at);
  for (const auto& [tp, partition] : facts.partitions)
    for (const PartitionFact& change : partition.changes) changes_.push_back(change.stamp.at);
  for (const GroupFacts& group_facts : facts.groups)
    for (const RebalanceFact& rebalance : group_facts.rebalances)
      changes_.insert(changes_.end(), {rebalance.begin.at, rebalance.end.at});
  for (const ControlOutage& outage : facts.control->outages)
    changes_.insert(changes_.end(), {outage.begin().at, outage.end.at});
  for (const OutdatedMetadata& time : facts.outdated_metadata) changes_.insert(changes_.end(), {time.from, time.to});
  std::ranges::sort(changes_);
  changes_.erase(std::ranges::unique(changes_).begin(), changes_.end());
}

std::optional<HostIndex> RunStates::host(const std::string& printed) const {
  if (printed.empty()) return std::nullopt;
  auto found = hosts_.find(printed);
  if (found == hosts_.end()) found = hosts_.find(std::string_view{printed}.substr(printed.rfind(' ') + 1));
  return found == hosts_.end() ? std::nullopt : std::optional{found->second};
}

// A role can precede the name, and a name can have several words.
std::vector<HostIndex> RunStates::hosts_named(std::string_view printed) const {
  std::vector<HostIndex> named;
  while (true) {
    if (const auto found = hosts_by_any_name_.find(printed); found != hosts_by_any_name_.end())
      named.append_range(found->second);
    const std::size_t space = printed.find(' ');
    if (space == std::string_view::npos) return named;
    printed.remove_prefix(space + 1);
  }
}

TopicPartition RunStates::partition(const std::string& printed) const {
  if (const std::size_t space = printed.find(' '); space != std::string::npos)
    return {view.topic(printed.substr(space + 1)), -1};
  const std::size_t hyphen = printed.rfind('-');
  TopicPartition tp{view.topic(printed.substr(0, hyphen)), -1};
  std::from_chars(printed.data() + hyphen + 1, printed.data() + printed.size(), tp.partition);
  return tp;
}

std::int32_t RunStates::group(const std::string& name) const { return value_or(groups_, name, -1); }

bool RunStates::has_fault(HostIndex host, ImpairmentKind kind, Instant at) const {
  return std::ranges::any_of(faults_of(host), [&](const Impairment* fault) {
    return fault->kind == kind && fault->begin.at <= at && at < fault->end.at;
  });
}

bool RunStates::is_alive(HostIndex host, Instant at) const {
  using enum ImpairmentKind;
  return !has_fault(host, crashed, at) && !has_fault(host, power_lost, at) && !has_fault(host, halted, at);
}

std::vector<const PartitionRegistration*> RunStates::registrations(TopicPartition tp, Instant from, Instant to) const {
  const auto found = facts.partitions.find(tp);
  if (found == facts.partitions.end() || found->second.changes.empty()) return {view.metadata().partition(tp)};
  const std::vector<PartitionFact>& changes = found->second.changes;
  auto next = std::ranges::partition_point(changes, [&](const PartitionFact& fact) { return fact.stamp.at <= from; });
  const PartitionRegistration& first = next == changes.begin() ? next->change.before : std::prev(next)->change.after;
  std::vector<const PartitionRegistration*> states{first.replicas.empty() ? nullptr : &first};
  for (; next != changes.end() && next->stamp.at <= to; ++next) states.push_back(&next->change.after);
  return states;
}

Instant RunStates::metadata_known_at(Instant at) const {
  constexpr Duration kLongestBackoff = 2min;  // of TCP, and of a connection that gets no response
  Instant known = at;
  for (const Impairment& fault : facts.impairments) {
    const bool of_controller = facts.hosts[fault.host].kind != HostFact::Kind::broker || !facts.control->single;
    const bool delays = !fault.links.empty() || fault.kind == ImpairmentKind::frozen ||
                        (of_controller && facts.hosts[fault.host].is_server());
    if (delays && later(fault.end.at, kLongestBackoff) >= at) known = std::min(known, fault.begin.at - 1ns);
  }
  return known;
}

std::vector<Instant> RunStates::changes_in(Span span) const {
  std::vector<Instant> times{span.begin};
  times.insert(times.end(), std::ranges::upper_bound(changes_, span.begin),
               std::ranges::upper_bound(changes_, std::max(span.begin, span.end)));
  return times;
}

}  // namespace kafkasim::sim
