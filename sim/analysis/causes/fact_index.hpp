// Looks up the facts of a finished run and turns them into messages. The analysis and the story get the facts, the
// verdict and the view of the run from this class. The metrics are in Result.
#pragma once

#include <string>
#include <vector>

#include "core/base/id_map.hpp"
#include "sim/common/text/message.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/result/cause.hpp"
#include "sim/record/result/steps/step.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct GroupSpec;
struct ProducerSpec;
struct Verdict;

class FactIndex {
 public:
  /// All arguments must outlive the index.
  FactIndex(const View& run_view, const Facts& recorded, const Verdict& run_verdict);

  const View view;  // for the scenario, the names, the history, the timeline's state and the queues
  const Facts& facts;
  const Verdict& verdict;

  /// The kind, name and process of a host.
  const HostFact& host_fact(HostIndex host) const { return facts.hosts[host]; }
  /// The broker must be one of the run.
  HostIndex host_of(BrokerId broker) const;
  /// `host` must be a Kafka producer.
  const ProducerSpec& producer_spec(HostIndex host) const;
  /// `group` is an index into Scenario::consumers.
  const GroupSpec& group_spec(std::int32_t group) const;
  /// These two return empty facts if none were recorded.
  const PartitionFacts& partition_facts(TopicPartition tp) const;
  const ProducerFacts& producer_facts(HostIndex producer) const;
  /// The partition as the controller knew it at that time. Null if the partition did not exist.
  const PartitionRegistration* registration(TopicPartition tp, Instant at) const;
  /// The partition as the brokers knew it if they served clients by older metadata, and otherwise registration().
  const PartitionRegistration* served_registration(TopicPartition tp, Instant at) const;
  /// The deletion of its topic that is the reason why a partition did not exist at that time, or empty. The partition
  /// -1 stands for the topic.
  DecisionId topic_deletion(TopicPartition tp, Instant at) const;
  /// The latest outage of the host's process that was in force between two times, or empty. An outage is a crash, power
  /// loss, shutdown, halt, exit, freeze or network partition.
  ImpairmentId outage_of(HostIndex host, Instant from, Instant to) const;

  /// The decisions of one kind, as ascending indices into Facts::decisions.
  const std::vector<std::size_t>& decisions_of(Decision kind) const;

  const ControlFacts& control() const { return *facts.control; }
  /// The latest fault that began by `at` and stopped the host, or separated it from a voter or a ZooKeeper server.
  ImpairmentId control_fault(HostIndex host, Instant at) const;
  /// The outage of the control plane that was in progress just before `at`, or null.
  const ControlOutage* control_outage_before(Instant at) const;
  /// The slow disks of running voters that delayed an election between two times, as indices into Facts::impairments.
  std::vector<std::size_t> slow_voter_disks(Instant from, Instant to) const;

  /// The host's name with its kind: "broker 1", "producer checkout", "consumer billing/2", "instance biller/1", "queue
  /// jobs".
  std::string name(HostIndex host) const;
  /// "orders-0". For a negative partition number it names the topic, and for an unknown topic it is empty.
  std::string name(TopicPartition tp) const;
  std::vector<std::string> names(const std::vector<HostIndex>& hosts) const;
  /// The names are sorted by partition and have no duplicates.
  std::vector<std::string> names(std::vector<TopicPartition> partitions) const;

  /// The variant of messages about the process that ran on the host at that time (see variant_id()). It is empty if the
  /// usual wording applies.
  std::string_view variant_of(HostIndex host, Instant at) const;
  /// The id of the template for the cluster's mode: "ID.zookeeper" in ZooKeeper mode if that exists, else `id`.
  std::string mode_id(std::string id) const;
  /// Whether the host runs a producer or a consumer of librdkafka.
  bool uses_librdkafka(HostIndex host) const;

  /// A step in the past tense: "broker 1 crashed at 10 s". Empty for no impairment.
  FindingStep fault_step(ImpairmentId impairment) const;
  /// A step in the past tense with the setting that decided, followed by the decision's impairment or activity: "the
  /// session of consumer g/1 expired (session.timeout.ms = 45 s)", "consumer g/1 froze at 10 s".
  std::vector<FindingStep> decision_steps(std::size_t decision) const;
  /// A step in the past tense. Empty for a state that only leads to others.
  FindingStep state_step(const Wait& wait) const;
  /// The clauses of these steps. They are empty for no impairment and no decision.
  Message describe(ImpairmentId impairment) const;
  Message describe_decision(DecisionId decision) const;
  /// A clause that states min.insync.replicas. `effective` is the value that the broker applied: Kafka caps the setting
  /// at the number of replicas. If the cap applied, the clause also has the configured value.
  Message describe_min_isr(TopicPartition tp, std::int64_t effective) const;
  /// The number of the event that led to a decision: the start of its impairment if it has one, else the decision's own
  /// event. 0 for no decision.
  std::uint64_t causing_event(DecisionId decision) const;

 private:
  Message decision_clause(const DecisionFact& fact) const;
  bool is_deferred(const Impairment& fault, Instant at) const;

  IdMap<BrokerId, HostIndex> brokers_;
  std::vector<std::vector<std::size_t>> outages_;    // indices into Facts::impairments, by host
  std::vector<std::vector<std::size_t>> decisions_;  // by kind
};

}  // namespace kafkasim::sim
