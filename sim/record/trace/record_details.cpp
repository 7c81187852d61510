// The `details` of a trace's events: which records a leader stored, a cleaner removed, or poll() returned.
#include <string>

#include "core/log/log.hpp"
#include "core/protocol/effects.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/trace/trace_log.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

void TraceLog::begin_detail(const World& world, std::string_view kind, HostIndex who, TopicPartition tp) {
  if (details_->view().empty()) details_->begin_array();
  details_->begin_object();
  details_->fields({{"detail", kind}, {"who", world.hosts.at(who).name}, {"partition", world.plan->names->name(tp)}});
}

void TraceLog::add_details(const World& world, HostIndex who, const LogAppended& appended) {
  const core::Partition* replica = View{world}.replica(appended.partition, world.hosts.at(who).node);
  if (replica == nullptr || !replica->is_leader() || appended.from < replica->log().first_held()) return;
  const Batch* batch = replica->log().batch_at(appended.from);
  if (batch == nullptr || !batch->transactional) return;
  begin_detail(world, "transactional", who, appended.partition);
  details_->fields({{"from", appended.from.value()}, {"producer_id", batch->producer_id.value()}});
  if (const TransactionMarker* marker = batch->contents ? get_if<TransactionMarker>(&*batch->contents) : nullptr)
    details_->field("marker", marker->commit ? "commit" : "abort");
  details_->end_object();
}

void TraceLog::add_details(const World& world, HostIndex who, const LogCompacted& compacted) {
  for (const CompactedRecords& batch : compacted.records)
    for (const OffsetRun& run : batch.records) {
      begin_detail(world, "compacted", who, compacted.partition);
      details_->fields(
          {{"from", batch.base_offset.value() + run.first}, {"to", batch.base_offset.value() + run.end()}});
      details_->end_object();
    }
}

void TraceLog::poll_returned(const World& world, HostIndex who, const PollReturned& returned) {
  if (!open_) return;
  for (const PolledRecords& range : returned.records) {
    begin_detail(world, "delivered", who, range.partition);
    details_->fields({{"from", range.first.value()}, {"to", range.first.value() + range.count}});
    if (const PayloadId id = range.batch->payload; id.client >= 0) details_->field("batch", batch_name(id));
    details_->end_object();
  }
  for (const auto& [tp, next] : returned.next_offsets) {
    begin_detail(world, "position", who, tp);
    details_->field("to", next.value());
    details_->end_object();
  }
}

}  // namespace kafkasim::sim
