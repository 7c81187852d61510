// The state of hosts, partitions and groups at any time of a finished run. It comes from the exact events in the facts,
// and not from the samples of waits, which are only indexed here.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "sim/record/facts/facts.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

class RunStates {
 public:
  /// The arguments must outlive the object.
  RunStates(const View& run_view, const Facts& recorded, const Result& metrics);

  const View view;
  const Facts& facts;
  const Result& result;
  /// The sampled edges of the wait-for graph, by the WaitKind of the state to which they lead.
  std::vector<std::vector<const WaitEdge*>> edges_by_kind;
  /// The same edges, by the host of that state.
  std::vector<std::vector<const WaitEdge*>> edges_by_host;
  /// A restart, an admin client or a real application can have changed a setting.
  bool changes_settings = false;

  /// These take a name as a clause prints it. The number of "topic orders" is -1.
  std::optional<HostIndex> host(const std::string& printed) const;
  TopicPartition partition(const std::string& printed) const;
  /// The hosts that have this name, or whose process or instance has it. The list can have a host twice.
  std::vector<HostIndex> hosts_named(std::string_view printed) const;
  /// An index into Scenario::consumers, or -1.
  std::int32_t group(const std::string& name) const;

  /// The faults of the host's process, in the order of their start.
  const std::vector<const Impairment*>& faults_of(HostIndex host) const { return faults_[facts.hosts[host].process]; }
  /// Whether the host has a process, which may be frozen or shutting down.
  bool is_alive(HostIndex host, Instant at) const;
  bool has_fault(HostIndex host, ImpairmentKind kind, Instant at) const;

  /// The controller's registrations of a partition between two times. Null stands for a partition that did not exist.
  std::vector<const PartitionRegistration*> registrations(TopicPartition tp, Instant from, Instant to) const;
  /// A broker can lack the changes of the metadata since this time, because a fault kept them from it.
  Instant metadata_known_at(Instant at) const;

  /// The start of the span, and the times in it at which a state can change.
  std::vector<Instant> changes_in(Span span) const;

 private:
  std::unordered_map<std::string_view, HostIndex> hosts_;
  std::unordered_map<std::string_view, std::vector<HostIndex>> hosts_by_any_name_;
  std::map<std::string_view, std::int32_t> groups_;
  std::vector<std::vector<const Impairment*>> faults_;  // by host
  std::vector<Instant> changes_;
};

}  // namespace kafkasim::sim
