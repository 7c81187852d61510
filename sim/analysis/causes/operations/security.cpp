#include "sim/analysis/causes/operations/security.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/world/security.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kAccessRetryTime = 2s;  // a rejected client tries again within its backoff of about 1 s

// Whether the host is the finding's producer, a member of its group, or a client in the process of one of them.
bool is_client_of(const FactIndex& index, const Finding& finding, HostIndex host) {
  const auto named = [&](HostIndex candidate) {
    const HostFact& fact = index.host_fact(candidate);
    return (fact.kind == HostFact::Kind::consumer ? index.group_spec(fact.spec).name : fact.name) == finding.client;
  };
  return named(host) || named(index.host_fact(host).process);
}

// Whether the failure kept the client from working with a partition of the finding.
bool blocks_partitions(const FactIndex& index, const Finding& finding, const AccessFailure& failure) {
  if (finding.partitions.empty() || failure.before_producer_id) return true;
  return std::ranges::any_of(finding.partitions, [&](TopicPartition tp) {
    if (failure.denial)
      return failure.denial->resource.type != AclResource::Type::topic ||
             failure.denial->resource.id == tp.topic.value() ||
             index.host_fact(failure.client).kind == HostFact::Kind::consumer;  // its poll() throws
    const PartitionRegistration* partition =
        tp.partition < 0 ? nullptr : index.served_registration(tp, std::clamp(finding.to, failure.first, failure.last));
    return partition == nullptr || index.host_fact(failure.client).kind == HostFact::Kind::consumer ||
           partition->leader == index.host_fact(failure.server).broker;
  });
}

// Whether the failure lasted for at least half of the finding's period.
bool covers_finding(const FactIndex& index, const Finding& finding, const AccessFailure& failure, Instant from) {
  const bool lasts = failure.before_producer_id && !index.outage_of(failure.client, failure.first, finding.from);
  const bool summarizes = finding.scope == Finding::Scope::p99 || finding.scope == Finding::Scope::median;
  const Instant end = lasts ? kNever : summarizes ? failure.last : later(failure.last, kAccessRetryTime);
  return (std::min(finding.to, end) - std::max(from, failure.first)) * 2 >= finding.to - from;
}

// Whether the finding began with a denied heartbeat of the consumer protocol or a share group, and outlasted it.
bool follows_fatal_heartbeat(const FactIndex& index, const Finding& finding, const AccessFailure& failure) {
  const HostFact& client = index.host_fact(failure.client);
  if (client.kind != HostFact::Kind::consumer || index.uses_librdkafka(failure.client) || !failure.denial ||
      failure.denial->resource.type != AclResource::Type::group || failure.denial->operation != AclOperation::read)
    return false;
  const MemberSpec& member = index.group_spec(client.spec).prototype;
  const Instant last = later(failure.last, kAccessRetryTime);
  return (member.share || member.config.group_protocol == GroupProtocol::consumer) &&
         finding.kind != SymptomKind::errors && finding.from <= last && finding.to > last &&
         later(finding.from, kAccessRetryTime) >= failure.first;
}

// A share consumer needs the permission to read its group only for its heartbeats.
bool is_denied_share_heartbeat(const FactIndex& index, const AccessFailure& failure) {
  const HostFact& client = index.host_fact(failure.client);
  return client.kind == HostFact::Kind::consumer && index.group_spec(client.spec).share() && failure.denial &&
         failure.denial->resource.type == AclResource::Type::group && failure.denial->operation == AclOperation::read;
}

// A rejected share consumer seems to wait for its assignment. The key events omit that wait, but not a rejection.
void show_rejected_share_member(Finding& finding) {
  if (finding.explanation.cause != Cause::share_assignment_delay || finding.to - finding.from < 5s) return;
  if (finding.kind == SymptomKind::outage && finding.scope == Finding::Scope::incident) finding.weight = 88;
  if (finding.kind == SymptomKind::lag && finding.scope == Finding::Scope::maximum) finding.weight = 86;
}

bool is_timeout_or_full_buffer(const FailureFact& fact) {
  return is_call_timeout(fact.error) || fact.error == ErrorCode::BUFFER_EXHAUSTED ||
         fact.error == ErrorCode::LOCAL_MSG_TIMED_OUT || fact.error == ErrorCode::LOCAL_QUEUE_FULL;
}

const FailureFact* failure_behind(const Analyzer& analyzer, const Finding& finding) {
  if (finding.kind != SymptomKind::failed && finding.kind != SymptomKind::errors) return nullptr;
  for (const FailureFact& fact : analyzer.facts.failures) {
    if (!is_client_of(analyzer.index, finding, fact.host)) continue;
    if (fact.stamp == finding.stamp) return &fact;
    for (const FailureFact& part : fact.parts)
      if (part.stamp == finding.stamp) return &part;
  }
  return nullptr;
}

// Whether the broker rejected the request with these acks=0 records. That follows the acknowledgement, which the
// producer makes itself.
bool rejects_lost_records(const FactIndex& index, const Finding& finding, const AccessFailure& failure) {
  constexpr Duration kLongestTransit = 500ms;
  const Explanation& explanation = finding.explanation;
  if (finding.kind != SymptomKind::lost || explanation.cause != Cause::acked_by_the_socket) return false;
  if (!explanation.steps.back().is(StepKind::never_appended)) return false;  // the loss has another reason
  return (failure.reauthentication || failure.without_response) && explanation.host == failure.server &&
         is_client_of(index, finding, failure.client) && blocks_partitions(index, finding, failure) &&
         finding.from <= failure.first && std::max(finding.to, failure.first) - finding.from <= kLongestTransit;
}

// Whether the client's own rejection caused the finding.
bool rejection_explains(const Analyzer& analyzer, const Finding& finding, const FailureFact* fact,
                        const AccessFailure& failure) {
  const FactIndex& index = analyzer.index;
  if (rejects_lost_records(index, finding, failure)) return true;
  if (failure.first > std::max(finding.to, finding.stamp.at) || !is_client_of(index, finding, failure.client))
    return false;
  // A restore consumer holds up only the tasks that restore. It also fetches for standby tasks.
  if (index.host_fact(failure.client).kind == HostFact::Kind::restorer)
    return finding.explanation.cause == Cause::state_restore && finding.from != kNever && finding.to != kNever &&
           covers_finding(index, finding, failure, finding.from);
  if (fact != nullptr && (fact->error == failure.error || fact->broker_error == failure.error ||
                          fact->exception == exception_name(failure.error)))
    return !failure.denial || blocks_partitions(index, finding, failure);
  if (!blocks_partitions(index, finding, failure)) return false;
  if (finding.kind == SymptomKind::lost)
    return failure.without_response && finding.explanation.cause == Cause::acked_by_the_socket &&
           finding.from <= later(failure.last, kAccessRetryTime);
  if (fact != nullptr) {
    // In the error state of a transaction, every call throws until the application aborts.
    if (fact->error == ErrorCode::KAFKA_EXCEPTION && finding.explanation.cause == Cause::unknown) return true;
    return is_timeout_or_full_buffer(*fact) &&
           covers_finding(index, finding, failure, std::min(fact->since, finding.from));
  }
  if (finding.kind != SymptomKind::failed && severity_of(finding.kind) != SymptomSeverity::delay) return false;
  if (finding.from == kNever || finding.to == kNever) return false;
  // A denied record fails at once, so it adds nothing to the latency of a producer.
  const bool is_latency = finding.kind == SymptomKind::latency || finding.type() == FindingType::produce_max;
  if (is_latency && failure.denial && index.host_fact(failure.client).kind == HostFact::Kind::producer) return false;
  // The application of a consumer has ended because of the exception.
  for (const std::size_t id : finding.explanation.impairments)
    if (const Impairment& end = analyzer.facts.impairments[id]; end.kind == ImpairmentKind::exited)
      for (const FailureFact& thrown : analyzer.facts.failures)
        if (thrown.host == end.host && thrown.error == failure.error && thrown.stamp.at <= end.begin.at) return true;
  return follows_fatal_heartbeat(index, finding, failure) || covers_finding(index, finding, failure, finding.from);
}

// Whether the client's failed authentication prolonged a wait that is mostly due to another cause, such as a restart.
bool authentication_prolongs(const Analyzer& analyzer, const Finding& finding, const FailureFact* fact,
                             const AccessFailure& failure) {
  const bool waits = fact != nullptr ? is_timeout_or_full_buffer(*fact)
                                     : finding.kind == SymptomKind::outage || finding.kind == SymptomKind::pause ||
                                           finding.kind == SymptomKind::blocked;
  if (!waits || failure.denial || finding.from == kNever || finding.to == kNever ||
      !is_client_of(analyzer.index, finding, failure.client) || !blocks_partitions(analyzer.index, finding, failure))
    return false;
  if (failure.last < (fact != nullptr ? std::min(fact->since, finding.from) : finding.from)) return false;
  if (failure.first <= finding.to) return true;
  // A write outage also ends when its records expire. If the next connection fails, the writes do not resume.
  return finding.kind == SymptomKind::outage && failure.first <= later(finding.to, kAccessRetryTime) &&
         std::ranges::any_of(analyzer.facts.failures, [&](const FailureFact& expired) {
           return expired.host == failure.client && is_timeout_or_full_buffer(expired) &&
                  expired.stamp.at <= finding.to && finding.to <= expired.last;
         });
}

// Whether a follower could not connect to the leader of a partition that the finding waited for.
bool replication_explains(const Analyzer& analyzer, const Finding& finding, const AccessFailure& failure) {
  const FactIndex& index = analyzer.index;
  const Cause cause = finding.explanation.cause;
  if (index.host_fact(failure.client).kind != HostFact::Kind::broker || finding.from == kNever ||
      (cause != Cause::min_isr_not_met && cause != Cause::isr_waits_for_the_slowest && cause != Cause::unknown &&
       cause != Cause::follower_paused_at_a_new_leader))
    return false;
  if (failure.first > finding.to || later(failure.last, kAccessRetryTime) < finding.from) return false;
  const TopicPartition tp = finding.explanation.partition.topic.known() || finding.partitions.empty()
                                ? finding.explanation.partition
                                : finding.partitions.front();
  const PartitionRegistration* partition =
      tp.topic.known() ? index.served_registration(tp, std::max(finding.from, failure.first)) : nullptr;
  return partition != nullptr && partition->leader == index.host_fact(failure.server).broker &&
         std::ranges::contains(partition->replicas, index.host_fact(failure.client).broker);
}

void cite_access_failure(const FactIndex& index, Finding& finding, const AccessFailure& failure) {
  Explanation& explanation = finding.explanation;
  const Stamp stamp{failure.first, failure.event};
  if (!failure.denial)
    Analyzer::cite(
        explanation,
        {"reason.authentication-failed",
         {{"client", index.name(failure.client)}, {"broker", index.name(failure.server)}, {"at", failure.first}}},
        stamp);
  Analyzer::cite(explanation, access_failure_reason(index, failure), stamp);
  if (failure.without_response) Analyzer::cite(explanation, {"reason.no-response-to-denial"});
  if (explanation.impairments.empty() && follows_fatal_heartbeat(index, finding, failure))
    Analyzer::cite(explanation, {"reason.denied-heartbeat-is-fatal"});
  if (failure.before_producer_id && finding.to > later(failure.last, kAccessRetryTime))
    Analyzer::cite(explanation, {"reason.producer-id-request-dropped"});
  explanation.cause = failure.error == ErrorCode::SASL_AUTHENTICATION_FAILED  ? Cause::credential_revoked
                      : failure.error == ErrorCode::SSL_AUTHENTICATION_FAILED ? Cause::certificate_expired
                      : failure.without_response                              ? Cause::acl_denied_without_response
                      : failure.denial->by_default                            ? Cause::acl_closes_resource
                                                                              : Cause::acl_denied;
  if (failure.entry != core::kAclOfClient) finding.entries.insert(failure.entry);
}

// One series of lost acks=0 records can continue under other ACLs than the one that began it.
void cite_later_denials(const Analyzer& analyzer, Finding& finding, const AccessFailure& first) {
  std::set<Instant> cited{first.since};
  for (const AccessFailure& failure : analyzer.index.view.security()->failures) {
    if (!failure.without_response || failure.first <= first.first || failure.first > finding.to ||
        !is_client_of(analyzer.index, finding, failure.client) ||
        !blocks_partitions(analyzer.index, finding, failure) || !cited.insert(failure.since).second)
      continue;
    Analyzer::cite(finding.explanation, access_failure_reason(analyzer.index, failure), {failure.first, failure.event});
    if (failure.entry != core::kAclOfClient) finding.entries.insert(failure.entry);
  }
}

// The part of a finding in which one timeline entry kept a producer from writing, whichever broker it tried.
struct Lockout {
  AccessFailure failure;  // the series that began it
  Instant from{}, to{};
  Duration length() const { return to - from; }
};

// The first time between `from` and `to` at which the failure concerned a partition of the finding, or kNever.
Instant first_blocked(const FactIndex& index, const Finding& finding, const AccessFailure& failure, Instant from,
                      Instant to) {
  if (from > to) return kNever;
  if (failure.denial || failure.before_producer_id || finding.partitions.empty())
    return blocks_partitions(index, finding, failure) ? from : kNever;
  Instant first = kNever;
  for (const TopicPartition tp : finding.partitions) {
    const auto consider = [&](Instant at) {
      const PartitionRegistration* partition = tp.partition < 0 ? nullptr : index.served_registration(tp, at);
      if (partition == nullptr || partition->leader == index.host_fact(failure.server).broker)
        first = std::min(first, at);
    };
    consider(from);
    for (const PartitionFact& change : index.partition_facts(tp).changes)
      if (change.stamp.at > from && change.stamp.at <= to) consider(change.stamp.at);
  }
  return first;
}

// The longest lockout between `from` and the end of the finding. A series ends when the producer turns to another
// broker, so a lockout lasts until the last rejection that its entry causes.
std::optional<Lockout> longest_lockout(const FactIndex& index, const Finding& finding, Instant from) {
  const std::vector<AccessFailure>& failures = index.view.security()->failures;
  std::optional<Lockout> longest;
  for (const AccessFailure& failure : failures) {
    if (index.host_fact(failure.client).kind != HostFact::Kind::producer ||
        !is_client_of(index, finding, failure.client))
      continue;
    Lockout lockout{failure, first_blocked(index, finding, failure, std::max(from, failure.first),
                                           std::min(finding.to, later(failure.last, kAccessRetryTime)))};
    if (lockout.from == kNever) continue;
    for (const AccessFailure& other : failures) {
      if (other.client != failure.client || other.entry != failure.entry || other.since != failure.since) continue;
      lockout.failure.last = std::max(lockout.failure.last, other.last);
      if (failure.denial || other.server != failure.server || other.first >= lockout.failure.first) continue;
      lockout.failure.first = other.first;
      lockout.failure.event = other.event;
    }
    lockout.to = std::min(finding.to, later(lockout.failure.last, kAccessRetryTime));
    const Instant undone =
        failure.entry == core::kAclOfClient ? kNever : index.view.timeline().entries[failure.entry].ended;
    if (undone >= lockout.failure.last) lockout.to = std::min(lockout.to, undone);
    if (failure.before_producer_id && !index.outage_of(failure.client, failure.first, finding.to))
      lockout.to = finding.to;
    if (lockout.length() > (longest ? longest->length() : Duration{})) longest = lockout;
  }
  return longest;
}

// Explains a wait of a producer by a lockout. A fault is a cause only for the time before and after the lockout.
// Returns false, and changes nothing, if the lockout is not a notable part of the wait.
bool explain_by_lockout(const Analyzer& analyzer, Finding& finding, const FailureFact* fact) {
  const bool outage = finding.kind == SymptomKind::outage;
  const bool expired =
      fact != nullptr && fact->source == FailureFact::Source::batch && is_timeout_or_full_buffer(*fact);
  if ((!outage && !expired) || finding.from == kNever || finding.to == kNever) return false;
  const Instant from = expired ? std::min(fact->since, finding.from) : finding.from;
  const std::optional<Lockout> lockout = longest_lockout(analyzer.index, finding, from);
  if (!lockout || lockout->length() < 1s || (expired && lockout->failure.denial)) return false;
  struct Period {
    Duration time;
    Explanation explanation;
  };
  const auto period_of_fault = [&](Instant begin, Instant end) -> std::optional<Period> {
    if (end - begin < 1s) return std::nullopt;
    // Records wait for the partition and for the topic's metadata at the same time. The longer wait gives the times.
    Period period{};
    for (const WaitWindow& window :
         analyzer.windows(WaitKind::produce, lockout->failure.client, finding.partitions, begin, end))
      if (const Duration time = waiting_time(analyzer, {window}); time > period.time)
        period = {time, explain_waits(analyzer, {window})};
    if (period.time < 500ms || period.explanation.impairments.empty()) return std::nullopt;
    return period;
  };
  const std::optional<Period> before = period_of_fault(from, lockout->from);
  const std::optional<Period> after = period_of_fault(lockout->to, finding.to);
  if (!before && !after && lockout->length() * 2 < finding.to - from) return false;

  finding.explanation = {.host = lockout->failure.client, .partition = finding.explanation.partition};
  Explanation expiry;
  if (expired) analyzer.cite_decision(expiry, fact->decision);
  if (!before && !after) finding.explanation.append(expiry);
  cite_access_failure(analyzer.index, finding, lockout->failure);
  if (!before && !after) return true;
  // The lockout is one of the causes, beside those of the faults.
  if (outage) {
    FindingStep& cause = finding.explanation.causes.emplace_back(finding.explanation.steps.back());
    cause.cause = finding.explanation.cause;
    cause.period = Span{lockout->from, lockout->to};
  }
  const std::optional<Period> locked_out = Period{lockout->length(), std::exchange(finding.explanation, expiry)};
  Duration longest{};
  for (const std::optional<Period>& period : {before, locked_out, after}) {
    if (!period) continue;
    const Explanation& part = period->explanation;
    finding.explanation.append(part);
    if (period->time <= longest) continue;
    longest = period->time;
    finding.explanation.cause = part.cause;
    finding.explanation.host = part.host;
  }
  stable_order(finding.explanation.causes, [](const FindingStep& a, const FindingStep& b) {
    return a.period->end - a.period->begin > b.period->end - b.period->begin;
  });
  return true;
}

}  // namespace

Message access_failure_reason(const FactIndex& index, const AccessFailure& failure) {
  if (!failure.denial)
    return {failure.error == ErrorCode::SSL_AUTHENTICATION_FAILED ? "reason.certificate-expired"
                                                                  : "reason.credential-revoked",
            {{"owner", index.name(failure.owner)}, {"at", failure.since}}};
  const AclResource resource = failure.denial->resource;
  const std::string text = std::string{AclResource::kTypeNames[static_cast<std::size_t>(resource.type)]} + " " +
                           printable_line(core::name_of(index.view.names(), resource));
  return {failure.denial->by_default ? "reason.acl-closes" : "reason.acl-denies",
          {{"operation", kAclOperationNames[static_cast<std::size_t>(failure.denial->operation)]},
           {"resource", text},
           {"at", failure.since}}};
}

bool has_access_failure(const FactIndex& index, const FailureFact& series) {
  if (index.view.security() == nullptr) return false;
  const auto& failures = index.view.security()->failures;
  return std::ranges::any_of(failures, [&](const AccessFailure& failure) {
    return failure.client == series.host && failure.first <= series.last &&
           series.since <= later(failure.last, kAccessRetryTime);
  });
}

void explain_access_failures(Analyzer& analyzer) {
  const SecurityState* security = analyzer.index.view.security();
  if (security == nullptr) return;
  const std::vector<AccessFailure>& failures = security->failures;
  const OutsideSpec* outside = analyzer.index.view.scenario().outside.get();
  for (Finding& finding : analyzer.findings) {
    // One real application can have many clients, so a denial at the same time is no evidence for its delays.
    if (outside != nullptr && outside->has_application(finding.client) && finding.kind != SymptomKind::lost) continue;
    const FailureFact* fact = failure_behind(analyzer, finding);
    if (explain_by_lockout(analyzer, finding, fact)) continue;
    // Of the series that explain it, take the first one of the entry that was the last to reject the client.
    const AccessFailure* own = nullptr;
    for (const AccessFailure& failure : failures)
      if ((own == nullptr || (own->since != failure.since && failure.first <= finding.from)) &&
          rejection_explains(analyzer, finding, fact, failure))
        own = &failure;
    if (own != nullptr) {
      show_rejected_share_member(finding);
      // The other clauses stay if a fault had started the wait, or if the exception has ended the application.
      // So does the clause about a restore that the rejection holds up.
      const auto& blamed = finding.explanation.impairments;
      const bool began_earlier = !own->denial && finding.from != kNever && later(finding.from, 1s) < own->first;
      const bool restores = analyzer.index.host_fact(own->client).kind == HostFact::Kind::restorer;
      const bool needs_acks_clause = finding.kind == SymptomKind::lost && !own->denial;
      if (!restores && !needs_acks_clause && std::ranges::none_of(blamed, [&](std::size_t id) {
            return began_earlier || analyzer.facts.impairments[id].kind == ImpairmentKind::exited;
          }))
        finding.explanation = {.host = own->client, .partition = finding.explanation.partition};
      cite_access_failure(analyzer.index, finding, *own);
      if (finding.kind == SymptomKind::lost) cite_later_denials(analyzer, finding, *own);
      // Before its first assignment, a share group has no stall that could show the consequence.
      if (fact != nullptr && !fact->fatal && is_denied_share_heartbeat(analyzer.index, *own))
        Analyzer::cite(finding.explanation, {"reason.denied-heartbeat-is-fatal"});
      continue;
    }
    const auto prolonging = std::ranges::find_if(failures, [&](const AccessFailure& failure) {
      return authentication_prolongs(analyzer, finding, fact, failure);
    });
    if (prolonging != failures.end()) {
      const Cause main_cause = finding.explanation.cause;
      cite_access_failure(analyzer.index, finding, *prolonging);
      if (main_cause != Cause::unknown) finding.explanation.cause = main_cause;
      continue;
    }
    const auto follower = std::ranges::find_if(
        failures, [&](const AccessFailure& failure) { return replication_explains(analyzer, finding, failure); });
    if (follower != failures.end()) cite_access_failure(analyzer.index, finding, *follower);
  }
}

}  // namespace kafkasim::sim
