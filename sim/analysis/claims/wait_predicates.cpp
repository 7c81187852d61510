// Predicates on the recorded states of waits, and on the settings that clauses name.
#include <algorithm>

#include "core/base/client_quota.hpp"
#include "core/protocol/settings/kafka_setting.hpp"
#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim::predicates {
namespace {

// The operand lists kinds of wait, and the properties by which the templates of one kind differ.
bool has_listed_properties(In in, const Wait& wait) {
  const bool of_transactions = wait.partition.topic == in.run.view.names().transactions_topic;
  const Case properties[] = {
      {"observed", wait.observed > 0}, {"unobserved", wait.observed == 0},       {"limited", wait.limit > 0},
      {"unlimited", wait.limit == 0},  {"error", wait.error != ErrorCode::NONE}, {"transactions", of_transactions},
      {"offsets", !of_transactions},   {"own-producer", wait.peer != wait.host}};
  for (const Case& property : properties)
    if (!property.holds && std::ranges::contains(split_at(in.operand, ","), property.operand)) return false;
  return true;
}

bool states_wait(In in, const Wait& wait) {
  const std::string group = name_in(in, "group");
  const bool has_hosts = states_host(in, "host", wait.host) && states_host(in, "peer", wait.peer) &&
                         (states_host(in, "broker", wait.host) || states_host(in, "broker", wait.peer));
  const bool shares = wait.group >= 0 && in.run.view.scenario().consumers[static_cast<std::size_t>(wait.group)].share();
  // The percentage of a request quota can have decimals.
  const std::string percentage = name_in(in, "percentage");
  if (!percentage.empty() && std::stoll(percentage) != wait.limit / kThreadTimePerPercent) return false;
  return has_hosts && states(in, "kind", shares ? "share" : "") && states(in, "partition", wait.partition) &&
         states(in, "error", wait.error) && (group.empty() || in.run.group(group) == wait.group) &&
         states_values(in, wait.limit, wait.observed) && states(in, "offset", wait.limit) &&
         has_listed_properties(in, wait);
}

// Whether the state can have held in the span: between the sample before its own ones and the sample after them.
bool touches(const WaitFacts& waits, const WaitEdge& edge, Span span) {
  for (const SampleRange& range : edge.samples) {
    const Instant begin = range.first == 0 ? kStart : waits.samples[range.first - 1].at;
    const Instant end = range.end == waits.samples.size() ? kNever : waits.samples[range.end].at;
    if (begin <= span.end && end >= span.begin) return true;
  }
  return false;
}

// Whether an edge leads to a state with the kind and the arguments of the clause, and touches the period.
bool has_stated_edge(In in, const std::optional<Span>& period) {
  const WaitFacts& waits = in.run.facts.waits;
  const auto kinds = split_at(in.operand, ",");
  const auto is_listed = [&](WaitKind kind) { return std::ranges::contains(kinds, name(kind)); };
  const auto is_stated = [&](const WaitEdge* edge) {
    const Wait& wait = waits.waits[edge->to];
    return is_listed(wait.kind) && (!period || touches(waits, *edge, *period)) && states_wait(in, wait);
  };
  if (in.clause.find("host") != nullptr) {
    for (const HostIndex host : in.run.hosts_named(name_in(in, "host")))
      if (std::ranges::any_of(in.run.edges_by_host[host], is_stated)) return true;
    return false;
  }
  for (std::size_t kind = 0; kind < in.run.edges_by_kind.size(); ++kind)
    if (const std::vector<const WaitEdge*>& edges = in.run.edges_by_kind[kind];
        is_listed(static_cast<WaitKind>(kind)) && std::ranges::any_of(edges, is_stated))
      return true;
  return false;
}

// The state was recorded. Other predicates check its times against exact events.
bool was_seen(In in) {
  for (const ControlOutage& outage : in.run.facts.control->outages)
    for (const ControlOutage::Phase& phase : outage.phases)
      if (std::ranges::contains(split_at(in.operand, ","), name(phase.block.wait.kind)) &&
          states_wait(in, phase.block.wait))
        return true;
  return has_stated_edge(in, std::nullopt);
}

// The samples have the state. For a cause, they have it in its period.
bool was_sampled(In in) { return has_stated_edge(in, in.step.period); }

// A state without a period can come from the measured parts of a latency, which also show waits between two samples.
bool was_queued(In in) {
  if (in.step.period) return was_sampled(in);
  for (const auto& [producer, parts] : in.run.result.latency_split)
    if (const std::optional<HostIndex> host = in.run.host(producer);
        host && states_host(in, "host", *host) && parts[static_cast<std::size_t>(LatencyPart::client_queue)].mean > 0ns)
      return true;
  return was_sampled(in);
}

// A client is blocked in a call of this kind.
bool is_in_call(In in) {
  const WaitFacts& waits = in.run.facts.waits;
  for (const WaitRoot& root : waits.roots) {
    const Wait& wait = waits.waits[root.wait];
    if (wait.kind != WaitKind::call || !concerns(in, wait.host)) continue;
    const auto call = static_cast<BlockingCall>(wait.limit);
    if (selected(in, {{"send", call == BlockingCall::send},
                      {"none", call == BlockingCall::open_transaction},
                      {"any", call != BlockingCall::open_transaction}}))
      return true;
  }
  return false;
}

// A sampled state is a limit on records in flight that this many members can fill with one poll each.
bool has_large_polls(In in) {
  for (const Wait& wait : in.run.facts.waits.waits)
    if (wait.kind == WaitKind::share_lock_limit && wait.observed == number_in(in, "records") &&
        number_in(in, "members") * wait.observed >= wait.limit &&
        (number_in(in, "members") - 1) * wait.observed < wait.limit)
      return true;
  return false;
}

// The named client has the user of another one that a quota throttled.
bool shares_quota(In in) {
  const std::optional<HostIndex> other = in.run.host(name_in(in, "others"));
  for (const Wait& wait : in.run.facts.waits.waits)
    if (wait.kind >= WaitKind::produce_quota && wait.kind <= WaitKind::request_quota && other && *other != wait.host &&
        in.run.facts.hosts[*other].principal == in.run.facts.hosts[wait.host].principal)
      return true;
  return false;
}

// --- Settings

// The value of the member, or nothing if the setting belongs to another kind of configuration.
template <class Config>
std::optional<std::int64_t> value_in(const Config& config, const KafkaSetting& setting) {
  const MemberOf<Config>& member = setting.details.member.of<Config>();
  if (member.time != nullptr) return (config.*member.time).count();
  if (member.int32 != nullptr) return config.*member.int32;
  if (member.int64 != nullptr) return config.*member.int64;
  return std::nullopt;
}

bool is_client_setting(In in, const KafkaSetting& setting, std::int64_t stated) {
  const auto has_value = [&](HostIndex host) {
    const HostFact& client = in.run.facts.hosts[host];
    if (client.kind == HostFact::Kind::producer) {
      const ProducerConfig& config = in.run.view.scenario().producers[static_cast<std::size_t>(client.spec)].config;
      return value_in(config, setting) == stated || value_in(config.client, setting) == stated;
    }
    if (client.kind != HostFact::Kind::consumer) return false;
    const ConsumerConfig& config = in.run.view.consumer_driver(host)->member.config;
    return value_in(config, setting) == stated || value_in(config.client, setting) == stated;
  };
  if (in.clause.find("host") != nullptr) {
    const std::vector<HostIndex> named = in.run.hosts_named(name_in(in, "host"));
    return std::ranges::any_of(named, has_value);
  }
  for (HostIndex host = 0; host < static_cast<HostIndex>(in.run.facts.hosts.size()); ++host)
    if (has_value(host) && concerns(in, host)) return true;
  return false;
}

// The operand is ARGUMENT=SETTING. If the timeline changes settings, only the sampled value counts.
bool has_setting(In in) {
  const std::size_t sign = in.operand.find('=');
  const MessageArgument* stated = in.clause.find(in.operand.substr(0, sign));
  const std::string_view wanted = in.operand.substr(sign + 1);
  if (stated == nullptr || in.run.changes_settings) return true;
  for (const KafkaSetting& setting : modelled_client_settings())
    if (setting.name == wanted && is_client_setting(in, setting, stated->number)) return true;
  const ClusterSpec& cluster = in.run.view.scenario().cluster;
  for (const KafkaSetting& setting : modelled_broker_settings()) {
    if (setting.name != wanted) continue;
    for (const auto& [broker, config] : cluster.broker_configs)
      if (value_in(config, setting) == stated->number) return true;
    return value_in(cluster.config, setting) == stated->number;
  }
  return false;
}

bool waited_for_flush(In in) {
  const MessageArgument* stated = in.clause.find("flush");
  const std::vector<Wait>& waits = in.run.facts.waits.waits;
  return stated == nullptr || std::ranges::any_of(waits, [&](const Wait& wait) {
           return wait.kind == WaitKind::disk && wait.limit == stated->number;
         });
}

constexpr Predicate kOfWaits[] = {
    {"seen", false, was_seen},       {"sampled", false, was_sampled},         {"queued", false, was_queued},
    {"in_call", false, is_in_call},  {"large_polls", false, has_large_polls}, {"shares_quota", false, shares_quota},
    {"setting", false, has_setting}, {"flushed", false, waited_for_flush},
};

}  // namespace

std::span<const Predicate> wait_predicates() { return kOfWaits; }

}  // namespace kafkasim::sim::predicates
