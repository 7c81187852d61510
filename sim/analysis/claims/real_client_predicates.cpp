// Predicates on what the requests and the witness lines of real applications show.
#include <algorithm>

#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/record/recorder/flow/real_groups.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/run/history/outside_history.hpp"

namespace kafkasim::sim::predicates {
namespace {

// The real group of the finding, or null.
const OutsideGroup* real_group(In in) {
  if (const OutsideHistory* outside = in.run.view.outside())
    for (const auto& [id, group] : outside->groups)
      if (real_group_name(in.run.view, id) == in.finding.client) return &group;
  return nullptr;
}

bool has_real_batch(In in) {
  constexpr std::string_view kParts[] = {"earlier-attempts", "request", "broker", "replication", "response"};
  for (const auto& [host, producer] : in.run.facts.producers)
    for (const auto& [range, batch] : producer.real_batches)
      if (concerns(in, host) && kParts[static_cast<std::size_t>(batch.part)] == in.operand &&
          states_host(in, "broker", batch.broker) && states(in, "time", batch.longest))
        return true;
  return false;
}

bool had_action(In in) {
  using enum OutsideAction::Kind;
  if (const OutsideHistory* outside = in.run.view.outside())
    for (const auto& [host, application] : outside->applications)
      for (const OutsideAction& action : application.actions)
        if (states_time(in, action.at) && selected(in, {{"killed", action.kind == killed},
                                                        {"terminated", action.kind == terminated},
                                                        {"removed", action.kind >= removed}}))
          return true;
  return false;
}

bool had_owner(In in) {
  using enum OutsideOwner::Release;
  const OutsideGroup* group = real_group(in);
  if (group == nullptr) return false;
  for (const auto& [tp, owners] : group->owners)
    for (const OutsideOwner& owner : owners) {
      const bool released = states_time(in, owner.released), ends_wait = states_time(in, in.finding.to);
      if (is_in_scope(partitions_in(in), tp) &&
          selected(in, {{"rejoined", released && owner.release == rejoined},
                        {"left", released && owner.release == left},
                        {"disconnected", released && owner.release == disconnected},
                        {"revoked", released && owner.release == revoked},
                        {"assigned", states_time(in, owner.assigned)},
                        {"first-fetch", states_time(in, owner.first_fetch)},
                        {"no-fetch", ends_wait && owner.first_fetch == kNever},
                        {"unassigned", ends_wait && &owner == &owners.back() && owner.released != kNever}}))
        return true;
    }
  return false;
}

bool had_expiry(In in) {
  if (const OutsideGroup* group = real_group(in))
    for (const OutsideRebalance& rebalance : group->rebalances)
      if (rebalance.reason == GroupStateChanged::Reason::expired && states_time(in, rebalance.begin)) return true;
  return false;
}

bool has_resumption(In in, const OutsideReading& reading) {
  for (const OutsideResumption& resumption : reading.resumptions) {
    const bool is_stated = states_time(in, resumption.at) && states(in, "offset", resumption.offset);
    const bool at_commit = resumption.committed.value() == resumption.offset;
    const std::int64_t end = number_in(in, "processed") > 0 ? resumption.processed_end : resumption.fetched_end;
    if (selected(in, {{"resumed-at-commit", is_stated && at_commit},
                      {"resumed-elsewhere",
                       is_stated && !at_commit && states(in, "committed", resumption.committed.value())},
                      {"resumed-without-commit", is_stated && !resumption.committed.known()},
                      {"had-reached", states(in, "offset", end - 1)}}))
      return true;
  }
  return false;
}

bool has_real_commit(In in, const OutsideReading& reading) {
  for (const OutsideCommit& commit : reading.commits)
    if (states_time(in, commit.at) && states(in, "offset", commit.offset) &&
        (commit.overtakes || in.operand != "overtaking-commit"))
      return true;
  return false;
}

// The group has passed the first offset that the clause names. That record has no witness line, and it was fetched or
// not.
bool has_gap(In in, const OutsideReading& reading) {
  const MessageArgument* first = in.clause.find("offsets")->messages.front().find("first");
  const std::int64_t offset = std::stoll(first->names.front());
  std::int64_t passed = std::max(reading.position, end_of_offsets(reading.fetched));
  for (const OutsideResumption& resumption : reading.resumptions) passed = std::max(passed, resumption.offset);
  for (const OutsideCommit& commit : reading.commits) passed = std::max(passed, commit.offset);
  if (offset >= passed) return false;
  if (in.operand == "not-fetched") return count_offsets(reading.fetched, offset, offset + 1) == 0;
  return count_offsets(reading.fetched, offset, offset + 1) > count_offsets(reading.processed, offset, offset + 1);
}

template <bool (*Test)(In, const OutsideReading&)>
bool in_reading(In in) {
  if (const OutsideGroup* group = real_group(in))
    for (const auto& [log, reading] : group->partitions)
      if (is_in_scope(partitions_in(in), log.first) && Test(in, reading)) return true;
  return false;
}

bool has_lag_peak(In in) {
  if (real_group(in) == nullptr) return false;
  const RealLagPeak& peak = find_figures(in.run.result.outside->groups, in.finding.client)->peak;
  return selected(in, {{"lag-rose", states_time(in, peak.since) && states(in, "until", peak.at)},
                       {"lag-stayed", peak.halved == kNever && states_time(in, in.run.view.now())},
                       {"lag-fell", states_time(in, peak.halved)}});
}

constexpr Predicate kOfRealClients[] = {
    {"real_batch", false, has_real_batch},
    {"real_action", false, had_action},
    {"real_owner", false, had_owner},
    {"real_expiry", false, had_expiry},
    {"real_position", false, in_reading<has_resumption>},
    {"real_commit", false, in_reading<has_real_commit>},
    {"real_gap", false, in_reading<has_gap>},
    {"real_lag", false, has_lag_peak},
};

}  // namespace

std::span<const Predicate> real_client_predicates() { return kOfRealClients; }

}  // namespace kafkasim::sim::predicates
