// Predicates on producers: their batches, acknowledgements, settings and latency, and the failures of any client.
#include <algorithm>
#include <ranges>
#include <set>

#include "core/client/librdkafka_producer/partitioner.hpp"
#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::predicates {
namespace {

bool is_stated_attempt(In in, const BatchTrail::Attempt& attempt) {
  return states_host(in, "broker", attempt.broker) && states(in, "error", attempt.error);
}

bool has_attempt(In in, PayloadId /*id*/, const BatchTrail& trail) {
  for (const BatchTrail::Attempt& attempt : trail.attempts) {
    if (!is_stated_attempt(in, attempt)) continue;
    const bool failed = attempt.error != ErrorCode::NONE, unanswered = attempt.error == ErrorCode::NETWORK_EXCEPTION;
    const bool first = &attempt == &trail.attempts.front(), last = &attempt == &trail.attempts.back();
    if (selected(in, {{"retried", failed && !last},
                      {"never-appended", last && trail.appends.empty()},
                      {"failed", failed && last && trail.appends.empty()},
                      {"injected", attempt.is_injected},
                      {"unanswered", unanswered},
                      {"rejected", failed && !unanswered},
                      {"first-unanswered", first && unanswered},
                      {"first-rejected", first && failed && !unanswered},
                      {"last-unanswered", last && (unanswered || !failed)},
                      {"last-rejected", last && failed && !unanswered}}))
      return true;
  }
  return false;
}

bool has_append(In in, PayloadId id, const BatchTrail& trail) {
  if (in.operand == "mistaken") return trail.mistaken.stamp.known() && states_host(in, "broker", trail.mistaken.broker);
  if (trail.appends.empty() || trail.attempts.empty()) return false;
  const BatchTrail::Append &first = trail.appends.front(), &last = trail.appends.back();
  const bool is_first = states_host(in, "broker", first.broker) && states_host(in, "peer", first.broker) &&
                        states_time(in, first.stamp.at);
  const Payload* payload = in.run.view.history().payload(id);
  const bool failed = payload == nullptr || payload->state == Payload::State::failed;
  const OutsideHistory* outside = in.run.view.outside();
  return selected(
      in, {{"twice", trail.appends.size() > 1},
           {"before-retry", is_first && (trail.attempts.size() > 1 || outside != nullptr)},
           {"late", last.stamp > trail.done && states_time(in, last.stamp.at)},
           {"after-failure", is_first && failed && first.stamp > trail.done},
           {"before-failure", is_first && failed && first.stamp <= trail.done && states(in, "failed", trail.done.at)},
           {"outside-transaction", payload != nullptr && payload->error == ErrorCode::ILLEGAL_STATE},
           {"first", is_first && states(in, "sent", trail.attempts.front().sent.at)}});
}

bool lacks_producer_id(In in, PayloadId id, const BatchTrail& /*trail*/) {
  return in.run.view.outside() != nullptr && !in.run.view.outside()->batch(id).idempotent;
}

using BatchTest = bool (*)(In, PayloadId, const BatchTrail&);

// Whether an unusual batch of the finding's producer and partitions passes the test.
bool some_batch(In in, BatchTest test) {
  const std::vector<TopicPartition> scope = partition_scope(in);
  for (const auto& [host, producer] : in.run.facts.producers) {
    if (!concerns(in, host) || !states_host(in, "host", host)) continue;
    for (const auto& [id, trail] : producer.trails)
      if (const Payload* payload = in.run.view.history().payload(id);
          (payload == nullptr || is_in_scope(scope, payload->partition)) && test(in, id, trail))
        return true;
  }
  return false;
}

template <BatchTest Test>
bool in_batch(In in) {
  return some_batch(in, Test);
}

bool was_acknowledged(In in) {
  const std::vector<TopicPartition> scope = partition_scope(in);
  for (const auto& [host, producer] : in.run.facts.producers)
    for (const auto& [tp, spans] : producer.acks) {
      if (!concerns(in, host) || !is_in_scope(scope, tp)) continue;
      for (const AckSpan& span : spans)
        if (states_host(in, "broker", span.broker) &&
            selected(in, {{"any", true},
                          {"0", span.acks == 0},
                          {"1", span.acks == 1},
                          {"all", span.acks == -1 && states(in, "isr", span.isr)},
                          {"alone", span.acks == -1 && span.isr == 1 && states_min_isr(in, span.min_isr)},
                          {"by-former-leader", span.stale},
                          {"by-follower", !span.stale && span.isr == 0}}))
          return true;
    }
  return false;
}

bool spreads(In in, const std::vector<int>& partitions) {
  return states(in, "count", std::ssize(std::set<int>(std::from_range, partitions)));
}

// The arguments name the producer and its hash function.
bool hashes_keys(In in, std::string_view client, std::string_view hash) {
  constexpr std::string_view kHashes[] = {"", "murmur2", "CRC32", "FNV-1a"};
  for (const ProducerSpec& spec : in.run.view.scenario().producers)
    if (states(in, client, spec.name))
      return states(in, hash, kHashes[static_cast<std::size_t>(core::key_hash_of(spec.config))]);
  return false;
}
bool partitioners_differ(In in) { return hashes_keys(in, "client", "hash") && hashes_keys(in, "other", "other_hash"); }

// A setting or a count of the producer that the clause or the finding names.
bool is_such_producer(In in) {
  for (const auto& [host, history] : in.run.view.history().producers()) {
    const HostFact& client = in.run.facts.hosts[host];
    if (client.kind != HostFact::Kind::producer || !concerns(in, host) || !states_host(in, "host", host)) continue;
    const ProducerSpec& spec = in.run.view.scenario().producers[static_cast<std::size_t>(client.spec)];
    const auto row = spec.partition.by_key.find(name_in(in, "key"));
    const std::string first = name_in(in, "first");
    const bool ignores_keys = spec.partition.kind == PartitionChoice::Kind::round_robin ||
                              core::key_hash_of(spec.config) == core::KeyHash::none;
    if (selected(in, {{"idempotent", spec.config.enable_idempotence},
                      {"not-idempotent", !spec.config.enable_idempotence},
                      {"librdkafka", spec.config.client.is_librdkafka()},
                      {"transactional", !spec.transactional_id.empty()},
                      {"compresses", spec.config.compression != Codec::none},
                      {"may-resend", history.may_resend},
                      {"resent-while-pending",
                       history.pending_resends > 0 && states(in, "time", spec.resend_after.value_or(Duration{})) &&
                           (first.empty() || history.by_partition.contains(in.run.partition(first)))},
                      {"key-salted", row != spec.partition.by_key.end() && spreads(in, row->second)},
                      {"other-keys-spread", spreads(in, spec.partition.others)},
                      {"keys-ignored", ignores_keys}}))
      return true;
  }
  return false;
}

// The operand is a figure of the producers that must not be 0.
bool has_records(In in) {
  for (const auto& [producer, figures] : in.run.result.records)
    if (const std::optional<HostIndex> host = in.run.host(producer); host && concerns(in, *host))
      if (selected(in, {{"duplicated", figures["duplicated"] > 0}, {"reordered", figures["reordered"] > 0}}))
        return true;
  return false;
}

bool was_fenced(In in) {
  using enum ProducerFencing::By;
  for (const auto& [host, producer] : in.run.facts.producers)
    for (const ProducerFencing& fencing : producer.fencings)
      if (concerns(in, host) && states_time(in, fencing.stamp.at) &&
          selected(in, {{"successor", fencing.by == successor && states_host(in, "other", fencing.successor)},
                        {"timeout", fencing.by == timeout},
                        {"admin", fencing.by == admin}}))
        return true;
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (in.operand == "admin" && fact.other && in.run.facts.hosts[*fact.other].kind == HostFact::Kind::admin &&
        states_time(in, fact.stamp.at))
      return true;
  return false;
}

bool failed(In in) {
  if (in.operand == "or-none" && in.clause.find("exception") == nullptr) return true;
  for (const FailureFact& failure : in.run.facts.failures) {
    if (!concerns(in, failure.host) || !states_host(in, "host", failure.host) ||
        !states(in, "exception", failure.exception))
      continue;
    if (in.operand != "process-ended" && !states_time(in, failure.stamp.at)) continue;  // that time is of an append
    const auto has = [&](ErrorCode error) { return failure.error == error || failure.broker_error == error; };
    using enum ErrorCode;
    if (selected(in, {{"any", true},
                      {"or-none", true},
                      {"answer", states(in, "error", failure.broker_error)},
                      {"fatal", failure.fatal},
                      {"permanent", failure.fatal || failure.permanent},
                      {"records", failure.drops_records()},
                      {"send", failure.source == FailureFact::Source::send},
                      {"process-ended", failure.source == FailureFact::Source::buffer},
                      {"only-abort", has(TRANSACTION_ABORTABLE)},
                      {"aborted-before-sending", has(TRANSACTION_ABORTED)},
                      {"assignor-not-supported", has(UNSUPPORTED_ASSIGNOR)},
                      {"no-common-assignor", has(INCONSISTENT_GROUP_PROTOCOL)},
                      {"member-epoch-outdated", has(STALE_MEMBER_EPOCH) || has(FENCED_MEMBER_EPOCH)},
                      {"unexpected-fetch-error", has(ILLEGAL_STATE)},
                      {"rebalance-in-progress",
                       has(REBALANCE_IN_PROGRESS) || failure.exception == exception_name(REBALANCE_IN_PROGRESS)}}))
      return true;
  }
  return false;
}

// The time is the mean of this part of a producer's latency.
bool is_latency_part(In in) {
  for (const auto& [producer, parts] : in.run.result.latency_split) {
    if (const std::optional<HostIndex> host = in.run.host(producer); host && !concerns(in, *host)) continue;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const auto part = static_cast<LatencyPart>(i);
      if (name(part) == in.operand && states(in, "time", parts[i].mean)) return true;
    }
  }
  return false;
}

bool has_partition_share(In in) {
  const TopicPartition tp = partitions_in(in).front();
  for (const auto& [host, history] : in.run.view.history().producers())
    if (history.by_partition.contains(tp) && history.counts.acked > 0 &&
        states(in, "percent", history.by_partition.at(tp).acked * 100 / history.counts.acked))
      return number_in(in, "partitions") <= std::ssize(in.run.view.partitions(tp.topic));
  return false;
}

// The busy periods of a codec that the clause joins follow each other.
bool has_busy_periods(In in, const CompressionWork& work) {
  for (auto first = work.busy.begin(); first != work.busy.end(); ++first)
    for (auto last = first; last != work.busy.end(); ++last)
      if (states(in, "span", last->to - first->from))
        return number_in(in, "time") <= std::min(work.cpu.count(), 2 * number_in(in, "span"));
  return false;
}

bool spent_on_codec(In in) {
  for (const auto& [host, work] : in.run.view.history().compression()) {
    if (!states_host(in, "client", host) || !states_host(in, "broker", host)) continue;
    const HostFact::Kind kind = in.run.facts.hosts[host].kind;
    if (selected(in, {{"compressing", kind == HostFact::Kind::producer && has_busy_periods(in, work)},
                      {"decompressing", kind == HostFact::Kind::consumer && has_busy_periods(in, work)},
                      {"recompressing", work.requests > 0 && states(in, "count", work.recompressed) &&
                                            states(in, "time", work.at_leaders / work.requests)},
                      {"broker-recompressing", states(in, "time", work.at_leaders)}}))
      return true;
  }
  return false;
}

constexpr Predicate kOfProducers[] = {
    {"attempt", false, in_batch<has_attempt>},
    {"appended", false, in_batch<has_append>},
    {"no_producer_id", false, in_batch<lacks_producer_id>},
    {"acks", false, was_acknowledged},
    {"producer", false, is_such_producer},
    {"partitioners_differ", false, partitioners_differ},
    {"records", false, has_records},
    {"fenced", false, was_fenced},
    {"failed", false, failed},
    {"latency_part", false, is_latency_part},
    {"partition_share", false, has_partition_share},
    {"codec", false, spent_on_codec},
};

}  // namespace

std::span<const Predicate> producer_predicates() { return kOfProducers; }

}  // namespace kafkasim::sim::predicates
