#include "sim/state/share_beliefs.hpp"

#include <algorithm>

#include "sim/run/check/share_groups.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

PartitionBeliefs share_membership(const View& view, const GroupSpec& group) {
  PartitionBeliefs membership{group.name, {"state.share.unknown"}, {}};
  const std::optional<core::ShareGroupView> state = share_group_of(view, group.name);
  if (state) membership.truth = {"state.share.group", {{"epoch", state->epoch}, {"members", state->members.size()}}};
  for (const Host* host : share_members(view, group.name)) {
    const core::ShareConsumer* consumer = host->share_consumer();
    const bool listed = state && std::ranges::any_of(state->members, [&](const ShareMember* member) {
                          return member->client_id == host->name;
                        });
    if (consumer == nullptr && !listed) continue;
    Belief belief{host->name, {"name.consumer", {{"name", host->name}}}, {"state.share.not-running"}};
    if (consumer != nullptr) {
      std::vector<std::string> partitions;
      for (const TopicPartition tp : consumer->assignment()) partitions.push_back(view.names().name(tp));
      std::int64_t records = 0;
      for (const PolledRecords& range : consumer->unacknowledged()) records += range.count;
      belief.description = {consumer->member_epoch() == 0 ? "state.share.no-member" : "state.share.member",
                            {{"epoch", consumer->member_epoch()}, {"partitions", partitions}, {"records", records}}};
    }
    membership.beliefs.push_back(std::move(belief));
  }
  return membership;
}

// Joins neighbours that differ only in their lock's expiry, and keeps the earliest expiry.
std::vector<core::ShareRecordsView> joined_ranges(std::vector<core::ShareRecordsView> ranges) {
  std::vector<core::ShareRecordsView> joined;
  for (core::ShareRecordsView& range : ranges) {
    core::ShareRecordsView* last = joined.empty() ? nullptr : &joined.back();
    if (last == nullptr || last->records.last + 1 != range.records.first ||
        last->records.state != range.records.state || last->records.delivery_count != range.records.delivery_count ||
        last->holder != range.holder) {
      joined.push_back(std::move(range));
      continue;
    }
    last->records.last = range.records.last;
    last->lock_expiry = std::min(last->lock_expiry, range.lock_expiry);
  }
  return joined;
}

PartitionBeliefs share_window(const View& view, const GroupSpec& group, TopicPartition tp) {
  constexpr std::size_t kMaxRanges = 20;
  PartitionBeliefs window{say("state.share.title", {{"group", group.name}, {"partition", view.names().name(tp)}}),
                          {"state.share.no-start-offset"},
                          {}};
  const std::optional<core::SharePartitionView> state = share_partition_of(view, group.name, tp);
  if (const SharePartitionHistory* history = view.share_history(group.name)->find(tp); history != nullptr && !state)
    window.truth = {"state.share.not-loaded", {{"start", history->start_offset()}}};
  if (!state) return window;
  window.truth = {"state.share.window",
                  {{"start", state->start_offset.value()},
                   {"end", state->end_offset.value()},
                   {"acquired", state->acquired},
                   {"lag", GroupProgress{view, group.name}.lag(LagKind::committed, tp).value_or(0)}}};
  const std::vector<core::ShareRecordsView> ranges = joined_ranges(share_records_of(view, group.name, tp));
  for (const core::ShareRecordsView& range : ranges) {
    const bool last_row = window.beliefs.size() == kMaxRanges;
    const Offset first = range.records.first, last = last_row ? ranges.back().records.last : range.records.last;
    const Message label{first == last ? "state.share.offset" : "state.share.offsets",
                        {{"first", first.value()}, {"last", last.value()}}};
    const Message description{"state.share.records",
                              {{"state", name(range.records.state)},
                               {"count", range.records.delivery_count},
                               {"holder", range.holder},
                               {"until", range.lock_expiry}}};
    window.beliefs.push_back({label.text(), label, last_row ? Message{"state.share.omitted"} : description});
    if (last_row) break;
  }
  return window;
}

}  // namespace

void add_share_beliefs(const View& view, const GroupSpec& group, std::vector<PartitionBeliefs>& beliefs) {
  beliefs.push_back(share_membership(view, group));
  for (const TopicPartition tp : GroupProgress{view, group.name}.partitions())
    beliefs.push_back(share_window(view, group, tp));
}

}  // namespace kafkasim::sim
