// Lines about client quotas and about metadata.version.
#include <algorithm>
#include <map>
#include <tuple>

#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/scenario/model/quota_verbs.hpp"

namespace kafkasim::sim {
namespace {

// One line for each client and quota, at the first sample in which the client waits for it.
void narrate_throttles(Narration& story) {
  const FactIndex& index = story.index;
  const WaitFacts& graph = index.facts.waits;
  std::map<std::tuple<HostIndex, WaitKind, std::int64_t>, std::pair<std::uint32_t, WaitId>> first;
  for (const WaitEdge& edge : graph.edges) {
    const Wait& wait = graph.waits[edge.to];
    if (wait.kind < WaitKind::produce_quota || wait.kind > WaitKind::request_quota || edge.samples.empty()) continue;
    const std::pair seen{edge.samples.front().first, edge.to};
    auto& earliest = first.try_emplace({wait.host, wait.kind, wait.observed}, seen).first->second;
    earliest = std::min(earliest, seen);
  }
  for (const auto& [key, seen] : first) {
    const Wait& wait = graph.waits[seen.second];
    const auto type = static_cast<QuotaType>(static_cast<int>(wait.kind) - static_cast<int>(WaitKind::produce_quota));
    story.add(graph.samples[seen.first], StoryKind::bad, {wait.host},
              {"story.throttled", {{"peer", index.name(wait.peer)}, {"host", index.name(wait.host)}}},
              {"story.over-quota",
               {{"entity", quota_entity(index, static_cast<std::size_t>(wait.observed))},
                {"limit", quota_limit(type, wait.limit)}}});
  }
}

void narrate_versions(Narration& story) {
  const FactIndex& index = story.index;
  for (std::size_t id = 0; id < index.facts.decisions.size(); ++id) {
    const DecisionFact& fact = index.facts.decisions[id];
    const Decided& decided = fact.decided;
    if (decided.decision < Decision::metadata_version_finalized || decided.decision > Decision::broker_too_old)
      continue;
    const MessageArgument required{"required", release_name(series_with_number(decided.limit))};
    if (decided.decision == Decision::broker_too_old) {
      const HostIndex broker = index.host_of(decided.broker);
      // A process repeats its registration until it gives up.
      const DecisionId previous = too_old_at(index, broker, fact.stamp.at - 1ns);
      if (!previous)
        story.add(fact.stamp, StoryKind::bad, {broker},
                  {"story.registration-unsupported", {{"host", index.name(broker)}}}, index.describe_decision(id));
    } else if (decided.decision != Decision::metadata_version_finalized) {
      story
          .add(fact.stamp, StoryKind::bad, {fact.host}, {"story.finalize-rejected", {required}},
               index.describe_decision(id))
          .events.front()
          .type = ClauseType::finalize_rejected;
    } else if (decided.limit != decided.observed) {
      story.add(fact.stamp, StoryKind::good, {fact.host},
                {"story.finalized", {required, {"present", release_name(series_with_number(decided.observed))}}},
                decided.limit > decided.observed ? Message{"story.no-older-software", {required}} : Message{});
    }
  }
}

}  // namespace

Message quota_message(const FactIndex& index, std::size_t entry) {
  const auto& quota = index.view.scenario().timeline[entry].get<verbs::Quota>();
  std::vector<Message> limits;
  for (std::size_t type = 0; type < kQuotaTypes; ++type)
    if (quota.limits[type]) limits.push_back(quota_limit(static_cast<QuotaType>(type), *quota.limits[type]));
  return {"story.quota", {{"entity", quota_entity(index, entry)}, {"limits", limits}}};
}

void narrate_quotas_and_versions(Narration& story) {
  narrate_throttles(story);
  narrate_versions(story);
}

}  // namespace kafkasim::sim
