#include "sim/analysis/claims/clause_arguments.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::predicates {
namespace {

// A clause prints a host as "broker 1", or with its role, as in "producer checkout".
bool is_name_of(std::string_view printed, const HostFact& host) {
  if (!printed.ends_with(host.name)) return false;
  return printed.size() == host.name.size() || printed[printed.size() - host.name.size() - 1] == ' ';
}

std::int32_t group_of_finding(In in) {
  const EffectFigures* pipeline = find_figures(in.run.result.effects, in.finding.client);
  return in.run.group(pipeline != nullptr ? pipeline->group : in.finding.client);
}

}  // namespace

std::string name_in(In in, std::string_view argument) {
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr || found->names.empty() ? "" : found->names.front();
}

std::int64_t number_in(In in, std::string_view argument) {
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr ? -1 : found->number;
}

bool states(In in, std::string_view argument, std::string_view text) {
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr || (!found->names.empty() && found->names.front() == text);
}

bool states(In in, std::string_view argument, std::int64_t number) {
  const MessageArgument* found = in.clause.find(argument);
  if (found == nullptr) return true;
  return found->names.empty() ? found->number == number : found->names.front() == std::to_string(number);
}

bool states(In in, std::string_view argument, Duration time) { return states(in, argument, time.count()); }

bool states(In in, std::string_view argument, Instant at) {
  constexpr Duration kPrintedTime = 100ms;
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr || (at != kNever && std::chrono::abs(at_nanoseconds(found->number) - at) <= kPrintedTime);
}

bool states(In in, std::string_view argument, ErrorCode error) {
  return states(in, argument, name(error)) || states(in, argument, librdkafka_name(error));
}

bool states(In in, std::string_view argument, TopicPartition tp) {
  const std::string named = name_in(in, argument);
  return named.empty() || in.run.partition(named) == tp;
}

bool states_host(In in, std::string_view argument, HostIndex host) {
  const MessageArgument* found = in.clause.find(argument);
  if (found == nullptr || found->names.empty()) return found == nullptr;
  const std::vector<HostFact>& hosts = in.run.facts.hosts;
  const HostFact& process = hosts[hosts[host].process];
  const std::string& printed = found->names.front();
  return is_name_of(printed, hosts[host]) || is_name_of(printed, process) ||
         (process.instance && is_name_of(printed, hosts[*process.instance]));
}

bool states_broker(In in, std::string_view argument, BrokerId broker) {
  const std::string named = name_in(in, argument);
  const std::optional<HostIndex> host = in.run.host(named);
  return named.empty() || (host && broker.known() && in.run.facts.hosts[*host].broker == broker);
}

bool states_time(In in, Instant at) { return states(in, "at", at); }

bool states_phrase(In in, std::string_view argument, std::string_view id) {
  const MessageArgument* found = in.clause.find(argument);
  return found == nullptr || found->messages.front().has_template_of({id});
}

bool states_min_isr(In in, std::int64_t minimum) {
  const MessageArgument* found = in.clause.find("minimum");
  if (found == nullptr) return true;
  const MessageArgument* capped = found->messages.front().find("effective");
  return (capped != nullptr ? capped : found->messages.front().find("value"))->number == minimum;
}

bool states_values(In in, std::int64_t limit, std::int64_t observed) {
  for (const char* argument : {"limit", "size", "time", "nonzero_time", "nonzero_limit"})
    if (!states(in, argument, limit)) return false;
  for (const char* argument : {"observed", "observed_size", "observed_time", "poll_time"})
    if (!states(in, argument, observed)) return false;
  return states(in, "bandwidth", limit / 8) && states_min_isr(in, limit);
}

bool selected(In in, std::initializer_list<Case> cases) {
  const Case* found = cases.begin();
  while (found != cases.end() && found->operand != in.operand) ++found;
  INVARIANT(found != cases.end(), "a rule names a case of its predicate");
  return found->holds;
}

std::vector<TopicPartition> partitions_in(In in) {
  if (const std::string named = name_in(in, "partition"); !named.empty()) return {in.run.partition(named)};
  std::vector<TopicPartition> candidates = in.finding.partitions;
  if (in.finding.explanation.partition.topic.known()) candidates.push_back(in.finding.explanation.partition);
  return candidates;
}

// The finding of a group or a pipeline can repeat the reasons of a producer in another partition.
std::vector<TopicPartition> partition_scope(In in) {
  if (in.clause.find("partition") == nullptr && group_of_finding(in) >= 0) return {};
  return partitions_in(in);
}

bool is_in_scope(const std::vector<TopicPartition>& scope, TopicPartition tp) {
  return scope.empty() || std::ranges::contains(scope, tp);
}

std::int32_t group_in(In in) {
  if (const std::string named = name_in(in, "group"); !named.empty()) return in.run.group(named);
  for (const char* argument : {"host", "member"})
    if (const std::optional<HostIndex> host = in.run.host(name_in(in, argument)))
      if (const HostFact& process = in.run.facts.hosts[in.run.facts.hosts[*host].process];
          process.kind == HostFact::Kind::consumer)
        return process.spec;
  return group_of_finding(in);
}

std::vector<std::size_t> groups_in(In in) {
  if (const std::int32_t own = group_in(in); own >= 0) return {static_cast<std::size_t>(own)};
  std::vector<std::size_t> groups;
  while (groups.size() < in.run.facts.groups.size()) groups.push_back(groups.size());
  return groups;
}

Inflow inflow_of(In in, HostIndex member) {
  const Instant from = at_nanoseconds(number_in(in, "from")), to = at_nanoseconds(number_in(in, "to"));
  Inflow inflow;
  for (const ReadProgress& progress : in.run.facts.waits.progress) {
    if (progress.group != in.run.facts.hosts[member].spec) continue;
    const ProgressPoint *const first = progress.last_until(from), *const last = progress.last_until(to);
    if (last == nullptr || last->at != to) continue;
    const std::int64_t records = last->log_end - (first == nullptr ? 0 : first->log_end);
    inflow.of_group += records;
    if (states(in, "hot", progress.partition)) inflow.of_hot += records;
    if (last->owner == member && last->position >= 0) ++inflow.partitions;
  }
  return inflow;
}

bool concerns(In in, HostIndex client) {
  const HostFact& host = in.run.facts.hosts[client];
  const std::int32_t group = group_of_finding(in);
  if (host.kind == HostFact::Kind::consumer) return group < 0 || host.spec == group;
  const std::optional<HostIndex> own = in.run.host(in.finding.client);
  return group >= 0 || !own || in.run.facts.hosts[*own].process == host.process;
}

}  // namespace kafkasim::sim::predicates
