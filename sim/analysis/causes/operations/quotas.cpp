#include "sim/analysis/causes/operations/quotas.hpp"

#include "sim/run/world/quota_state.hpp"
#include "sim/scenario/model/quota_verbs.hpp"

namespace kafkasim::sim {
namespace {

const QuotaEntity& entity_set_by(const View& view, std::size_t entry) {
  return entry >= kFirstQuotaOfClient ? view.quotas()->set_by_clients.at(entry - kFirstQuotaOfClient)
                                      : view.scenario().timeline[entry].get<verbs::Quota>().entity;
}

}  // namespace

Message quota_entity(const FactIndex& index, std::size_t entry) {
  const QuotaEntity& entity = entity_set_by(index.view, entry);
  const Message user{entity.user == kDefaultEntity ? "quota.each-user" : "quota.user", {{"name", entity.user}}};
  const Message client{entity.client_id == kDefaultEntity ? "quota.each-client" : "quota.client",
                       {{"name", entity.client_id}}};
  if (entity.user.empty()) return client;
  return entity.client_id.empty() ? user : Message{"quota.client-of-user", {{"client", client}, {"user", user}}};
}

Message describe_shared_quota(const FactIndex& index, const Wait& throttle) {
  const QuotaEntity& entity = entity_set_by(index.view, static_cast<std::size_t>(throttle.observed));
  if (entity.user.empty() || !entity.client_id.empty()) return {};
  const HostFact& own = index.host_fact(throttle.host);
  std::vector<std::string> others;
  for (const HostFact& other : index.facts.hosts) {
    const bool same_traffic = other.kind == own.kind || throttle.kind == WaitKind::request_quota;
    if (other.principal == own.principal && same_traffic && !other.is_server() &&
        (other.kind != own.kind || other.spec != own.spec))
      others.push_back(index.name(static_cast<HostIndex>(&other - index.facts.hosts.data())));
  }
  return others.empty() ? Message{} : Message{"quota.shared", {{"others", others}}};
}

std::string request_percentage(std::int64_t limit) {
  std::string digits = std::to_string(limit % kThreadTimePerPercent + kThreadTimePerPercent).substr(1);
  digits.erase(digits.find_last_not_of('0') + 1);
  return std::to_string(limit / kThreadTimePerPercent) + (digits.empty() ? "" : "." + digits);
}

Message quota_limit(QuotaType type, std::int64_t limit) {
  const MessageArgument key{"name", kQuotaNames[static_cast<std::size_t>(type)]};
  if (limit == kUnlimited) return {"quota.removed", {key}};
  if (type == QuotaType::request) return {"quota.percentage", {key, {"percentage", request_percentage(limit)}}};
  return {"quota.rate", {key, {"size", Bytes{limit}}}};
}

const Wait* throttle_between(const FactIndex& index, HostIndex client, HostIndex broker, Instant from, Instant to) {
  if (index.view.quotas() == nullptr) return nullptr;
  const WaitFacts& graph = index.facts.waits;
  for (const WaitEdge& edge : graph.edges) {
    const Wait& wait = graph.waits[edge.to];
    if (wait.kind < WaitKind::produce_quota || wait.kind > WaitKind::request_quota) continue;
    if (wait.host != client || wait.peer != broker) continue;
    for (const SampleRange& range : edge.samples)
      if (graph.samples[range.first].at <= to && graph.samples[range.end - 1].at >= from) return &wait;
  }
  return nullptr;
}

DecisionId too_old_at(const FactIndex& index, HostIndex server, Instant at) {
  DecisionId found;
  for (const Decision kind : {Decision::controller_too_old, Decision::broker_too_old})
    for (const std::size_t id : index.decisions_of(kind)) {
      const DecisionFact& fact = index.facts.decisions[id];
      const HostIndex host = kind == Decision::controller_too_old ? fact.host : index.host_of(fact.decided.broker);
      if (host == server && fact.stamp.at <= at) found = std::max(id, found.value_or(0));
    }
  if (!found) return found;
  // A later process has its own decision if it is too old as well.
  for (const StartFact& start : index.facts.starts)
    if (start.host == server && start.stamp.at > index.facts.decisions[*found].stamp.at && start.stamp.at <= at)
      return std::nullopt;
  return found;
}

}  // namespace kafkasim::sim
