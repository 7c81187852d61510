// Turns facts into messages. Each kind of fact passes all its fields, and the catalogue lists those that an id keeps.
#include <algorithm>
#include <ranges>
#include <set>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/analysis/causes/fact_index.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/mirror_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kImpairmentIds[] = {
    "impairment.crashed",          "impairment.power-lost", "impairment.shut-down",   "impairment.halted",
    "impairment.exited",           "impairment.frozen",     "impairment.partitioned", "impairment.messages-held",
    "impairment.messages-dropped", "impairment.slow-link",  "impairment.lossy-link",  "impairment.narrow-link",
    "impairment.slow-disk",        "impairment.disk-full",  "impairment.disk-failed", "impairment.data-lost",
    "impairment.slow-processing",  "impairment.sleeping",   "impairment.wrong-clock", "impairment.log-damaged"};
static_assert(std::size(kImpairmentIds) == static_cast<std::size_t>(ImpairmentKind::log_damaged) + 1);

// The name of a parameter selects the unit of `limit` and `observed`.
void set_values(Message& message, std::int64_t limit, std::int64_t observed) {
  message.set({"limit", limit}).set({"observed", observed});
  message.set({"size", Bytes{limit}}).set({"observed_size", Bytes{observed}});
  message.set({"observed_time", Duration{observed}}).set({"time", Duration{limit}});
  if (limit > 0) message.set({"nonzero_time", Duration{limit}}).set({"nonzero_limit", limit});
  message.set({"bandwidth", Bytes{limit / 8}});
}

// The hosts that got the same fault from the same entry at the same time, including the host of this one.
std::vector<HostIndex> hosts_with_fault(const Facts& facts, const Impairment& fault) {
  std::vector<HostIndex> hosts;
  auto other = std::ranges::partition_point(
      facts.impairments, [&](const Impairment& earlier) { return earlier.begin.at < fault.begin.at; });
  for (; other != facts.impairments.end() && other->begin.at == fault.begin.at; ++other)
    if (other->kind == fault.kind && other->entry == fault.entry) hosts.push_back(other->host);
  return hosts;
}

// Whether a network partition leaves a server connected to a server that is not isolated together with it.
bool is_partial(const Facts& facts, const Impairment& fault, const std::set<HostIndex>& peers) {
  if (fault.kind != ImpairmentKind::partitioned || !facts.hosts[fault.host].is_server()) return false;
  std::set<HostIndex> affected = peers;
  affected.insert(fault.host);
  for (const HostIndex host : hosts_with_fault(facts, fault)) affected.insert(host);
  for (std::size_t host = 0; host < facts.hosts.size(); ++host)
    if (facts.hosts[host].is_server() && !affected.contains(static_cast<HostIndex>(host))) return true;
  return false;
}

// The other ends of a link fault. Empty if they are many, unless the host still reaches other servers.
std::vector<HostIndex> peers_of(const Facts& facts, const Impairment& impairment) {
  constexpr std::size_t kMaxPeers = 2;
  std::set<HostIndex> peers;
  for (const auto& [from, to] : impairment.links)
    if (from == impairment.host || to == impairment.host) peers.insert(from == impairment.host ? to : from);
  const std::vector<HostIndex>& servers = facts.control->servers;
  const bool only_control_plane =
      std::ranges::all_of(peers, [&](HostIndex peer) { return std::ranges::contains(servers, peer); });
  if (peers.size() + 1 == facts.hosts.size() ||
      (peers.size() > kMaxPeers && !only_control_plane && !is_partial(facts, impairment, peers)))
    return {};
  return {std::from_range, peers};
}

// Some kinds of wait have several templates.
std::string template_of(const FactIndex& index, const Wait& wait) {
  std::string id = "wait." + std::string{sim::name(wait.kind)};
  if (wait.kind == WaitKind::coordinator && wait.partition.topic == index.view.names().transactions_topic)
    id = "wait.transaction-coordinator";
  if (wait.kind == WaitKind::error_backoff && wait.error != ErrorCode::NONE) id = "wait.denied-backoff";
  if (wait.kind == WaitKind::between_polls && wait.limit == 0) id = "wait.no-poll";
  if (wait.kind == WaitKind::no_members && wait.observed > 0) id = "wait.no-subscriber";
  if (wait.kind == WaitKind::processing && wait.peer != wait.host && index.host_fact(wait.peer).process == wait.host)
    id = "wait.producer-call";
  if (wait.kind == WaitKind::restoring && wait.limit == 0)
    id = wait.observed > 0 ? "wait.restoring-wiped" : "wait.restoring-all";
  if (wait.kind == WaitKind::no_session && wait.observed > 0) id = "wait.no-broker-session";
  if (wait.kind == WaitKind::fetch_wait && wait.observed > 0) id = "wait.consume-timeout";
  if (wait.kind == WaitKind::in_flight_limit && wait.limit == 0) id = "wait.idempotence-window";
  return id;
}

}  // namespace

Message FactIndex::describe_min_isr(TopicPartition tp, std::int64_t effective) const {
  const MetadataImage& metadata = view.metadata();
  const auto topic = metadata.topics.find(tp.topic);
  const PartitionRegistration* partition = metadata.partition(tp);
  if (topic != metadata.topics.end() && partition != nullptr && std::ssize(partition->replicas) == effective)
    if (const auto configured = on_broker(topic->second, view.scenario().cluster.config).min_insync_replicas;
        configured > effective)
      return {"setting.min-isr-capped", {{"configured", configured}, {"effective", effective}}};
  return {"setting.min-isr", {{"value", effective}}};
}

bool FactIndex::uses_librdkafka(HostIndex host) const {
  if (static_cast<std::size_t>(host) >= facts.hosts.size()) return false;
  const HostFact& fact = host_fact(host);
  if (fact.kind == HostFact::Kind::producer) return producer_spec(host).config.client.is_librdkafka();
  return fact.kind == HostFact::Kind::consumer && group_spec(fact.spec).prototype.config.client.is_librdkafka();
}

std::string_view FactIndex::variant_of(HostIndex host, Instant at) const {
  if (host_fact(host).kind == HostFact::Kind::producer && uses_librdkafka(host)) return kLibrdkafkaVariant;
  if (host_fact(host).kind != HostFact::Kind::consumer) return {};
  if (group_spec(host_fact(host).spec).share()) return kShareVariant;
  const GroupHistory* group = view.history().group(group_spec(host_fact(host).spec).name);
  if (group == nullptr) return {};
  const auto member = group->members.find(host);
  return member != group->members.end() && member->second.uses_consumer_protocol(at) ? kConsumerProtocolVariant : "";
}

std::string FactIndex::mode_id(std::string id) const {
  return variant_id(std::move(id), control().zookeeper ? kZooKeeperVariant : "");
}

Message FactIndex::describe(ImpairmentId impairment) const {
  if (!impairment) return {};
  const Impairment& fault = facts.impairments[*impairment];
  const bool failed_restart = fault.cause && is_process_outage(facts.impairments[*fault.cause].kind);
  constexpr std::size_t kMaxNamedPeers = 5;
  const std::vector<HostIndex> peers = peers_of(facts, fault);
  if (fault.entry && view.scenario().timeline[*fault.entry].is<verbs::FailOver>())
    return {"impairment.failed-over", {{"host", name(fault.host)}, {"at", fault.begin.at}}};
  Message message{failed_restart ? "impairment.restart-failed" : kImpairmentIds[static_cast<std::size_t>(fault.kind)],
                  {{"host", name(fault.host)},
                   {"at", fault.begin.at},
                   {"until", fault.end.at},
                   {"peers", names(peers)},
                   {"value", std::chrono::abs(fault.value)},
                   {"cause", describe(fault.cause)}}};
  if (peers.size() > kMaxNamedPeers) message.set({"peers", Message{"name.machines", {{"count", peers.size()}}}});
  // A broker can use any ZooKeeper server, so the loss of one of them explains nothing.
  if (fault.kind == ImpairmentKind::partitioned && host_fact(fault.host).kind == HostFact::Kind::zookeeper) {
    std::vector<HostIndex> hosts = hosts_with_fault(facts, fault);
    std::erase_if(hosts, [&](HostIndex host) {
      return host_fact(host).kind != HostFact::Kind::zookeeper || std::ranges::contains(peers, host);
    });
    message.set({"host", names(hosts)});
  }
  const auto has_host = [&](const auto& link) { return link.first == fault.host || link.second == fault.host; };
  if ((fault.kind == ImpairmentKind::messages_held || fault.kind == ImpairmentKind::messages_dropped) &&
      !std::ranges::all_of(fault.links, has_host))
    message.set({"host", ""});
  if (fault.kind == ImpairmentKind::log_damaged) message.set({"partition", name(fault.partition)});
  if (fault.kind == ImpairmentKind::wrong_clock && fault.value != Duration{})
    message.set({"direction", Message{fault.value < Duration{} ? "clock.behind" : "clock.ahead"}});
  return message;
}

FindingStep FactIndex::fault_step(ImpairmentId impairment) const {
  if (!impairment) return {};
  const Impairment& fault = facts.impairments[*impairment];
  FindingStep step{StepKind::fault, describe(impairment), fault.begin, {fault.host}};
  step.fault = impairment;
  return step;
}

Message FactIndex::decision_clause(const DecisionFact& fact) const {
  const Decided& decided = fact.decided;
  if (fact.after_rebootstrap) return {"decision.rejoin_for_metadata.rebootstrap", {{"host", name(fact.host)}}};
  std::string subject = fact.subject ? name(*fact.subject) : "";
  if (subject.empty() && decided.broker.known()) subject = name(host_of(decided.broker));
  if (subject.empty()) subject = "a member";
  const std::string_view variant = fact.silent_while_busy      ? kBusyVariant
                                   : decided.two_polls         ? kTwoPollsVariant
                                   : decided.consumer_protocol ? kConsumerProtocolVariant
                                                               : variant_of(fact.host, fact.stamp.at);
  Message message{
      mode_id(variant_id("decision." + std::string{kafkasim::name(decided.decision)}, variant)),
      {{"host", name(fact.host)},
       {"subject", subject},
       {"other", fact.other ? name(*fact.other) : ""},
       {"partition", name(decided.partition)},
       {"topic", name(TopicPartition{decided.partition.topic, -1})},
       {"error", variant == kLibrdkafkaVariant ? librdkafka_name(decided.error) : kafkasim::name(decided.error)},
       {"at", fact.stamp.at}}};
  set_values(message, decided.limit, decided.observed);
  if (decided.decision >= Decision::metadata_version_finalized && decided.decision <= Decision::controller_too_old)
    message.set({"required", release_name(series_with_number(decided.limit))})
        .set({"present", release_name(series_with_number(decided.observed))});
  if (decided.decision == Decision::not_enough_replicas)
    message.set({"minimum", describe_min_isr(decided.partition, decided.limit)});
  return message;
}

std::vector<FindingStep> FactIndex::decision_steps(std::size_t decision) const {
  const DecisionFact& fact = facts.decisions[decision];
  const HostIndex subject = fact.subject.value_or(fact.host);
  const bool by_admin = fact.other && host_fact(*fact.other).kind == HostFact::Kind::admin;
  FindingStep step{StepKind::decision,
                   by_admin ? Message{"reason.fenced-by-admin", {{"at", fact.stamp.at}}} : decision_clause(fact),
                   fact.stamp,
                   {subject}};
  step.decision = fact.decided.decision;
  if (by_admin) return {step};
  if (fact.activity && fact.activity->kind == WaitKind::processing)
    if (const FindingStep slow = slow_activity(*this, fact.activity->host, fact.activity_since, fact.stamp.at))
      return {step, slow};
  if (fact.impairment) return {step, fault_step(fact.impairment)};
  if (!fact.activity) return {step};
  const Message activity{"decision.activity",
                         {{"activity", state_step(*fact.activity).clause}, {"since", fact.activity_since}}};
  return {step, {StepKind::activity, activity, {fact.activity_since, 0}, {subject}}};
}

Message FactIndex::describe_decision(DecisionId decision) const {
  return decision ? Explanation{.steps = decision_steps(*decision)}.reason() : Message{};
}

FindingStep FactIndex::state_step(const Wait& wait) const {
  if (wait.kind == WaitKind::impaired) return fault_step(static_cast<std::size_t>(wait.impairment));
  std::string id = template_of(*this, wait);
  const bool librdkafka =
      uses_librdkafka(wait.host) || (wait.group >= 0 && group_spec(wait.group).prototype.config.client.is_librdkafka());
  if (librdkafka) id = variant_id(id, kLibrdkafkaVariant);
  if (find_template(id) == nullptr) return {};
  Message message{mode_id(variant_id(id, wait.consumer_protocol ? kConsumerProtocolVariant : "")),
                  {{"host", name(wait.host)},
                   {"peer", name(wait.peer)},
                   {"partition", name(wait.partition)},
                   {"group", wait.group < 0 ? "" : group_spec(wait.group).name},
                   {"error", wait.error == ErrorCode::NONE ? "" : kafkasim::name(wait.error)}}};
  set_values(message, wait.limit, wait.observed);
  if (wait.kind == WaitKind::processing && wait.observed > 0) message.set({"poll_time", Duration{wait.observed}});
  if (wait.kind == WaitKind::restoring) message.set({"offset", wait.limit});
  if (wait.kind == WaitKind::fetch_min_bytes) {
    const GroupSpec& group = group_spec(host_fact(wait.host).spec);
    for (const MemberSpec& member : group.members)
      if (host_fact(wait.host).name == group.name + "/" + std::to_string(member.number))
        message.set({"max_wait", member.config.fetch_max_wait});
  }
  if (wait.kind >= WaitKind::produce_quota && wait.kind <= WaitKind::request_quota)
    message.set({"entity", quota_entity(*this, static_cast<std::size_t>(wait.observed))})
        .set({"percentage", request_percentage(wait.limit)});
  if (wait.kind == WaitKind::min_isr) message.set({"minimum", describe_min_isr(wait.partition, wait.limit)});
  FindingStep step{StepKind::state, message};
  step.state = wait.kind;
  step.duration = Duration{wait.limit};
  if (message.find("host") != nullptr) step.hosts.push_back(wait.host);
  if (message.find("peer") != nullptr) step.hosts.push_back(wait.peer);
  return step;
}

}  // namespace kafkasim::sim
