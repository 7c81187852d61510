// Predicates on the mirror, and on the clients that have failed over to the second cluster.
#include <algorithm>

#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::predicates {
namespace {

// The longest time from the acknowledgement of a record until the mirror wrote it.
Duration longest_mirror_wait(In in, const MirroredPartition& partition) {
  Duration longest{};
  for (const TargetRun& run : partition.remote.runs)
    if (const Payload* payload = in.run.view.history().payload(run.batch->payload);
        payload != nullptr && payload->done != kNever)
      longest = std::max(longest, run.written - payload->done);
  return longest;
}

bool has_write(In in, std::string_view argument, const MirroredPartition& partition) {
  for (const TargetLog* log : {&partition.remote, &partition.local})
    for (const TargetRun& run : log->runs)
      if (states(in, argument, run.written)) return true;
  return false;
}

bool is_mirrored(In in) {
  const MirrorState* mirror = in.run.view.mirror();
  if (mirror == nullptr) return false;
  const MirrorSpec& spec = *in.run.view.scenario().mirror;
  const std::vector<TopicPartition> scope = partition_scope(in);
  // A fetch that is not full returns every record that the mirror can read, so the lost records must be younger.
  const bool was_full = in.finding.explanation.find(StepKind::fetch_limit) != nullptr;
  for (const auto& [tp, partition] : mirror->partitions) {
    if (!is_in_scope(scope, tp)) continue;
    const bool could_read = was_full || in.finding.from >= partition.last_fetch - 4 * spec.latency - 1s;
    const bool has_latency = states(in, "latency", spec.latency);
    if (selected(in, {{"not-replicated",
                       partition.leader && could_read && has_latency && states_time(in, partition.last_fetch)},
                      {"above-high-watermark", partition.leader && !could_read},
                      {"never-fetched", !partition.leader},
                      {"mirror-round-trip", has_latency},
                      {"mirror-wait", Duration{number_in(in, "time")} <= longest_mirror_wait(in, partition)},
                      {"full-fetches", states(in, "bytes", spec.fetch_bytes)},
                      {"caught-up", has_write(in, "at", partition)},
                      {"saved-position", partition.duplicates > 0 && states(in, "interval", spec.flush_interval)}}))
      return true;
  }
  return false;
}

bool has_failed_over(In in) {
  const MirrorState* mirror = in.run.view.mirror();
  const MovedClient* client = mirror == nullptr ? nullptr : mirror->find_moved(in.finding.client);
  if (client == nullptr) return false;
  bool is_member = false;
  for (const HostIndex host : client->hosts) is_member = is_member || states_host(in, "host", host);
  std::int64_t records = 0;
  bool has_begin = states(in, "from", client->resumed), has_end = states(in, "to", client->resumed);
  for (const auto& [tp, resumed] : client->partitions) {
    const MirroredPartition& logs = mirror->partitions.at(tp);
    records += logs.remote.end() - resumed.remote_start + logs.local.end();
    has_begin = has_begin || has_write(in, "from", logs);
    has_end = has_end || has_write(in, "to", logs);
  }
  const bool could_read = is_member && number_in(in, "count") <= records;

  return selected(in, {{"at", states_time(in, client->at)},
                       {"not-started", client->last_success > client->at},
                       {"read", could_read},
                       {"backlog", could_read && states_time(in, client->resumed)},
                       {"inflow", could_read && has_begin && has_end && number_in(in, "from") <= number_in(in, "to")}});
}

// Why the group resumed at its offset in a partition of the second cluster.
bool has_resumed(In in) {
  using enum FailoverOffsets;
  const MirrorState* mirror = in.run.view.mirror();
  const std::int32_t group = group_in(in);
  if (mirror == nullptr || group < 0) return false;
  const std::string& name = in.run.view.scenario().consumers[static_cast<std::size_t>(group)].name;
  const MovedClient* client = mirror->find_moved(name);
  if (client == nullptr) return false;
  const MirrorSpec& spec = *in.run.view.scenario().mirror;
  const FailoverOffsets offsets = client->offsets;
  const bool listed = std::ranges::contains(spec.groups, name);
  const bool syncs = offsets == synced && spec.syncs_group_offsets && states(in, "interval", spec.sync_interval);
  const bool emits = states(in, "interval", spec.checkpoint_interval);
  for (const auto& [tp, resumed] : client->partitions) {
    const bool reuses = offsets == same && resumed.committed >= 0, has_checkpoint = resumed.checkpoint.has_value();
    const std::int64_t uncommitted = resumed.redelivered[static_cast<std::size_t>(Redelivery::uncommitted)];
    const std::int64_t translated_low = resumed.redelivered[static_cast<std::size_t>(Redelivery::translation)];
    if (selected(in, {{"earliest", offsets == earliest},
                      {"latest", offsets == latest},
                      {"local-topic", resumed.local_start > 0},
                      {"same", reuses && !resumed.reset},
                      {"same-out-of-range", reuses && resumed.reset},
                      {"never-committed", resumed.committed < 0},
                      {"group-not-listed", !listed},
                      {"no-checkpoint", !has_checkpoint && offsets == translated && emits},
                      {"not-synced", !has_checkpoint && syncs},
                      {"sync-disabled", offsets == synced && !spec.syncs_group_offsets},
                      {"uncommitted", uncommitted > 0},
                      {"translation", translated_low > 0 && states(in, "lag", spec.offset_lag_max)},
                      {"checkpoint", has_checkpoint && emits && states_time(in, resumed.checkpoint->at)},
                      {"synced", has_checkpoint && syncs}}))
      return true;
  }
  return false;
}

constexpr Predicate kOfMirrors[] = {
    {"mirrored", false, is_mirrored},
    {"failed_over", false, has_failed_over},
    {"resumed", false, has_resumed},
};

}  // namespace

std::span<const Predicate> mirror_predicates() { return kOfMirrors; }

}  // namespace kafkasim::sim::predicates
