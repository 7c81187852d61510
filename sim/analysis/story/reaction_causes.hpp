// Finds the fault, the recovery or the timeline entry behind a recorded event.
#pragma once

#include <vector>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/record/result/reaction.hpp"

namespace kafkasim::sim {

struct Verb;

/// Each function returns an unknown cause if the facts have none.
class ReactionCauses {
 public:
  explicit ReactionCauses(const FactIndex& index);

  /// The start of the impairment, or of the one that led to it.
  ReactionCause fault(ImpairmentId impairment) const;
  /// The fault that the recorder has tied to one of the decisions about `subject`.
  ReactionCause fault_of(HostIndex subject, const std::vector<std::size_t>& decisions) const;
  /// The last time in the interval at which the timeline started the host, or ended an outage of it.
  ReactionCause return_of(HostIndex host, Instant from, Instant to) const;
  /// The last time in the interval at which an entry with this verb was applied to the host.
  ReactionCause call_of(HostIndex host, const Verb& verb, Instant from, Instant to) const;
  /// The last `elect` for the partition until `at`. It can have failed for other partitions.
  ReactionCause election_request(TopicPartition tp, bool unclean, Instant at) const;
  /// The last `reassign` of the partition until `at` that did not fail.
  ReactionCause reassignment_request(TopicPartition tp, Instant at) const;

 private:
  Instant last_application(std::size_t entry, Instant until) const;
  Instant end_of_outage(const Impairment& outage) const;
  void take_request(std::size_t entry, TopicPartition tp, Instant at, ReactionCause& last) const;

  const FactIndex& index_;
  std::vector<std::vector<std::size_t>> outages_;  // indices into Facts::impairments, by host
  std::vector<std::vector<std::size_t>> entries_;  // indices into Scenario::timeline, by host
  std::vector<std::size_t> requests_;              // the entries with `elect` or `reassign`
};

}  // namespace kafkasim::sim
