#include "sim/record/replay/record_picture.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "core/log/log.hpp"
#include "core/protocol/topic_incarnations.hpp"
#include "core/replication/partition.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/replay/group_owners.hpp"
#include "sim/run/check/ledger.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/workload/record_keys.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// A generated record has its number as its value, with the name of its producer if there are several.
RecordBox produced_box(const View& view, HostIndex producer, std::int64_t index) {
  const std::string number = "#" + std::to_string(index), id = view.history().host_name(producer) + number;
  const ProducerDriver* driver = view.producer_driver(producer);
  RecordBox box{-1, id, key_of(driver, index).value_or(""), view.scenario().producers.size() > 1 ? id : number, ""};
  if (driver != nullptr)
    if (const auto given = driver->given.find(index); given != driver->given.end())
      box.value = given->second.value.value_or("null");
  return box;
}

RecordBox box_of(const View& view, TopicPartition tp, const Batch& batch, std::int32_t delta) {
  const std::int64_t offset = batch.base_offset.value() + delta;
  RecordBox box{offset, view.names().name(tp) + "@" + std::to_string(offset), "", "#" + std::to_string(offset), ""};
  if (const auto* marker = batch.contents ? get_if<TransactionMarker>(&*batch.contents) : nullptr)
    return {offset, box.id, "", marker->commit ? "commit" : "abort", "marker"};
  const Payload* payload = view.history().payload(batch.payload);
  const auto topic = static_cast<std::size_t>(tp.topic.value());
  if (const auto producer = view.history().producer_of(batch.payload); producer && payload != nullptr) {
    box = produced_box(view, *producer, History::record(*payload, delta).first);
    box.offset = offset;
  } else if (topic < view.scenario().topics.size() && view.scenario().topics[topic].preload) {
    if (const KeyModel keys = preloaded_keys(view.scenario(), view.scenario().topics[topic]); keys.keyed())
      box.key = keys.text(offset);
  }
  const auto has_record = [&](const OffsetsByEpoch& offsets) {
    const auto found = offsets.find(batch.leader_epoch);
    return found != offsets.end() && found->second.contains(offset);
  };
  const PartitionHistory& history = view.history().partition(tp);
  if (const auto open = history.undecided.find(batch.producer_id);
      open != history.undecided.end() && has_record(open->second))
    box.mark = "open";
  if (has_record(history.aborted)) box.mark = "aborted";
  return box;
}

std::vector<RecordBox> boxes_of(const View& view, TopicPartition tp, const core::Log& log) {
  std::vector<RecordBox> boxes;
  std::set<std::string> seen;
  for (const Batch& batch : log.batches())
    for (const OffsetRun& run : batch.runs())
      for (std::int32_t delta = run.first; delta < run.end(); ++delta) {
        if (batch.base_offset + delta < log.log_start()) continue;
        RecordBox& box = boxes.emplace_back(box_of(view, tp, batch, delta));
        if (box.mark != "aborted" && !seen.insert(box.id).second) box.mark = "duplicate";
      }
  return boxes;
}

// The partitions to draw. There are none if they, or their offsets, are too many.
std::optional<std::vector<TopicPartition>> few_partitions(const View& view) {
  std::vector<TopicPartition> partitions;
  std::int64_t offsets = 0;
  for (const TopicId topic : view.topics_of_interest()) {
    if (view.names().topic(topic).starts_with("__")) continue;
    // A topic that was created again reuses the offsets of other records.
    if (view.incarnations().of(topic) > 0) return std::nullopt;
    for (const TopicPartition tp : view.partitions(topic)) {
      std::int64_t end = 0;
      for (const BrokerId id : view.served_partition(tp)->replicas)
        if (const core::Log* log = view.log(tp, id)) end = std::max(end, log->log_end().value());
      offsets += end;
      partitions.push_back(tp);
      if (offsets > RecordPictures::kMaxRecords || std::ssize(partitions) > RecordPictures::kMaxPartitions)
        return std::nullopt;
    }
  }
  return partitions;
}

std::int64_t position_in(const RecordPicture& picture, const std::string& group, const std::string& partition) {
  for (const PartitionPicture& drawn : picture.partitions)
    for (const PartitionPicture::Group& reader : drawn.groups)
      if (drawn.name == partition && reader.name == group) return reader.position;
  return -1;
}

// The record that a leader last had at this offset. Retention may have deleted it since.
RecordBox last_box_at(const std::vector<RecordPicture>& pictures, const std::string& partition, std::int64_t offset) {
  RecordBox last{offset, partition + "@" + std::to_string(offset), "", "#" + std::to_string(offset), ""};
  for (const RecordPicture& picture : pictures)
    for (const PartitionPicture& drawn : picture.partitions)
      for (const PartitionPicture::Replica& replica : drawn.replicas) {
        if (drawn.name != partition || replica.broker != drawn.leader) continue;
        for (const RecordBox& box : *replica.records)
          if (box.offset == offset) last = box;
      }
  last.mark.clear();
  return last;
}

}  // namespace

void RecordPictures::give_up() {
  too_large_ = true;
  pictures_.clear();
}

void RecordPictures::executing(const World& world, std::uint64_t, const Event& event) {
  if (too_large_) return;
  if (const View view{world, last_event_}; pictures_.empty() || !arrivals_.empty() || view.touched() != 0)
    capture(view);
  last_event_ = event.at;
}

void RecordPictures::noted(const World& world, HostIndex who, const Note& note) {
  if (too_large_) return;
  const auto& closed = get<BatchClosed>(note);
  batches_.push_back({closed.payload, View{world}.host(who).generation});
  const auto is_long = [](const RecordRun& run) { return run.count > kMaxRecords; };
  if (std::ssize(batches_) > 2 * kMaxRecords || std::ranges::any_of(closed.runs, is_long)) give_up();
}

void RecordPictures::poll_returned(const World& world, HostIndex who, const PollReturned& returned) {
  if (too_large_) return;
  const View view{world};
  const ConsumerDriver* member = view.consumer_driver(who);
  if (member == nullptr) return;
  for (const PolledRecords& range : returned.records) {
    if (range.count > kMaxRecords) return give_up();
    receive(view, view.scenario().consumers[member->group].name, range);
  }
}

// The history does not know this range yet.
void RecordPictures::receive(const View& view, const std::string& group, const PolledRecords& range) {
  using enum RecordArrival::Mark;
  const History& history = view.history();
  const IntervalSet again = history.redeliveries(*history.group(group), range);
  const std::string partition = view.names().name(range.partition);
  const Payload* payload = history.payload(range.batch->payload);
  const std::optional<HostIndex> producer = history.producer_of(range.batch->payload);
  const bool is_produced = payload != nullptr && producer.has_value();  // otherwise its offset gives its order
  const std::string source = group + "\n" + (is_produced ? history.host_name(*producer) : "@" + partition) + "\n";
  auto& received = received_[{group, range.partition}];
  for (std::int32_t i = 0; i < range.count; ++i) {
    RecordBox box = box_of(view, range.partition, *range.batch, range.skip + i);
    box.mark.clear();
    const std::int64_t number = is_produced ? History::record(*payload, range.skip + i).first : box.offset;
    RecordArrival arrival{group, partition, box, number < latest_[source + box.key] ? late : none};
    for (const std::string& sequence : {source, source + box.key})
      latest_[sequence] = std::max(latest_[sequence], number);
    PartitionPicture::Received* known = nullptr;
    for (PartitionPicture::Received& other : received) {
      if (is_produced && other.record.id == box.id) arrival.mark = duplicate;
      if (other.record == box) known = &other;
    }
    if (again.contains(box.offset)) arrival.mark = redelivered;
    ++(known != nullptr ? *known : received.emplace_back(PartitionPicture::Received{box})).count;
    arrivals_.push_back(std::move(arrival));
  }
}

// Each skipped record goes to the first picture in which the group has passed it.
void RecordPictures::add_skipped(const View& view, const GroupSpec& group, TopicPartition tp,
                                 const IntervalSet& skipped) {
  const std::string partition = view.names().name(tp);
  for (std::int64_t offset = skipped.end_value() - 1; offset >= 0; --offset) {
    if (!skipped.contains(offset)) continue;
    const PositionJump* jump = view.history().group(group.name)->jump_over(tp, offset);
    const Instant since = jump != nullptr ? jump->at : kStart;
    RecordPicture* place = &pictures_.back();
    for (RecordPicture& picture : pictures_)
      if (picture.at >= since && position_in(picture, group.name, partition) > offset) {
        place = &picture;
        break;
      }
    place->arrivals.insert(place->arrivals.begin(), {group.name, partition, last_box_at(pictures_, partition, offset),
                                                     RecordArrival::Mark::skipped});
  }
}

void RecordPictures::add_groups(const View& view, TopicPartition tp, PartitionPicture& picture) const {
  for (const GroupSpec& spec : view.scenario().consumers) {
    const GroupOwners owners{view, spec.name};
    const GroupProgress& progress = owners.progress();
    PartitionPicture::Group group{spec.name, "", -1, -1, {}};
    if (const auto found = received_.find({spec.name, tp}); found != received_.end()) group.received = found->second;
    const bool ordinary = progress.kind() == GroupProgress::Kind::ordinary;
    if (ordinary) group.committed = owners.committed(tp).value();
    if (const Host* owner = ordinary ? owners.owner(tp) : nullptr) {
      group.member = owner->name;
      group.position = owner->consumer()->position(tp).value();
    }
    if (group.member.empty() && group.committed < 0 && group.received.empty()) continue;
    group.lag = progress.lag(LagKind::unprocessed, tp).value_or(0);
    const GroupHistory& history = *view.history().group(spec.name);
    const auto delivered = history.partitions.find(tp);
    for (PartitionPicture::Received& received : group.received)
      received.processed =
          delivered != history.partitions.end() && delivered->second.worked.contains(received.record.offset);
    for (const ConsumerDriver& member : view.members(view.group(spec.name))) {
      progress.each_polled(member, [&](const PolledRecords& range, std::int64_t, std::int64_t finished) {
        for (PartitionPicture::Received& received : group.received)
          if (const std::int64_t offset = received.record.offset;
              range.partition == tp && offset >= range.first.value() && offset < finished)
            received.processed = true;
      });
    }
    picture.groups.push_back(std::move(group));
  }
}

const SharedBoxes& RecordPictures::boxes_in(const View& view, TopicPartition tp, BrokerId broker) {
  const core::Log* log = view.log(tp, broker);
  std::vector<std::int64_t> content;
  bool has_marks = false;  // a transaction changes the marks without a change of this log
  if (log != nullptr) {
    content.reserve(1 + 3 * log->batches().size());
    content.push_back(log->log_start().value());
    for (const Batch& batch : log->batches()) {
      content.push_back(batch.base_offset.value() << 32 | batch.record_count);
      content.push_back(batch.payload.client);
      content.push_back(static_cast<std::int64_t>(batch.payload.serial));
      has_marks = has_marks || batch.transactional;
    }
  }
  DrawnLog& drawn = drawn_[tp].logs[broker];
  if (drawn.boxes != nullptr && !has_marks && content == drawn.content) return drawn.boxes;
  drawn.content = std::move(content);
  std::vector<RecordBox> boxes = log == nullptr ? std::vector<RecordBox>{} : boxes_of(view, tp, *log);
  if (drawn.boxes == nullptr || boxes != *drawn.boxes)
    drawn.boxes = std::make_shared<const std::vector<RecordBox>>(std::move(boxes));
  return drawn.boxes;
}

void RecordPictures::add_outside(const View& view, TopicPartition tp, PartitionPicture& picture) {
  const core::Partition* leader = view.leader_replica(tp);
  DrawnPartition& drawn = drawn_[tp];
  std::set<std::string>& stored = drawn.stored;
  SharedBoxes at_leader;
  for (const PartitionPicture::Replica& replica : picture.replicas)
    if (replica.broker == picture.leader) at_leader = replica.records;
  if (std::exchange(drawn.at_leader, at_leader) != at_leader) {
    stored.clear();
    for (std::size_t i = 0; at_leader != nullptr && i < at_leader->size(); ++i) {
      const RecordBox& box = (*at_leader)[i];
      stored.insert(box.id);
      last_offsets_[box.id] = box.offset;
    }
  }
  const auto is_missing = [&](const std::string& id) {
    if (leader == nullptr || stored.contains(id)) return false;
    const auto seen = last_offsets_.find(id);
    return seen == last_offsets_.end() || (seen->second >= leader->log().log_start().value() &&
                                           !view.history().partition(tp).compacted.contains(seen->second));
  };
  for (auto& [id, generation, boxes] : batches_) {
    const Payload* payload = view.history().payload(id);
    if (payload == nullptr || payload->partition != tp) continue;
    const HostIndex producer = *view.history().producer_of(id);
    const bool pending = payload->state == Payload::State::pending, acked = payload->state == Payload::State::acked;
    if (pending && (!view.host(producer).up() || view.host(producer).generation != generation)) continue;
    for (auto i = static_cast<std::int32_t>(boxes.size()); i < payload->records; ++i)
      boxes.push_back(produced_box(view, producer, History::record(*payload, i).first));
    const char* const state = pending ? "sending" : acked ? "missing" : "failed";
    for (const RecordBox& box : boxes)
      if (!acked || is_missing(box.id)) picture.outside.push_back({view.history().host_name(producer), state, box});
  }
}

PartitionPicture RecordPictures::partition(const View& view, TopicPartition tp) {
  const PartitionRegistration& registration = *view.served_partition(tp);
  PartitionPicture picture;
  picture.name = view.names().name(tp);
  picture.leader = registration.leader.value();
  for (const BrokerId id : registration.isr) picture.isr.push_back(id.value());
  std::ranges::sort(picture.isr);
  if (const core::Partition* leader = view.leader_replica(tp))
    picture.high_watermark = leader->high_watermark().value();
  for (const BrokerId id : registration.replicas) {
    const Host* host = view.broker_host(id);
    picture.replicas.push_back({id.value(),
                                host == nullptr || !host->up() ? "down"
                                : host->frozen                 ? "frozen"
                                                               : "",
                                boxes_in(view, tp, id)});
    has_records_ = has_records_ || !picture.replicas.back().records->empty();
  }
  add_groups(view, tp, picture);
  add_outside(view, tp, picture);
  return picture;
}

void RecordPictures::capture(const View& view) {
  // These limits bound the time and the size for a long run.
  constexpr std::int64_t kMaxCaptures = 50'000, kMaxPictures = 600;
  const std::optional<std::vector<TopicPartition>> partitions = few_partitions(view);
  if (!partitions || ++captures_ > kMaxCaptures || std::ssize(pictures_) > kMaxPictures) return give_up();
  RecordPicture picture{view.now(), {}};
  for (const TopicPartition tp : *partitions) picture.partitions.push_back(partition(view, tp));
  picture.arrivals.swap(arrivals_);
  if (pictures_.empty() || !picture.arrivals.empty() || pictures_.back().partitions != picture.partitions)
    pictures_.push_back(std::move(picture));
}

const std::vector<RecordPicture>& RecordPictures::finish(const View& view) {
  if (std::exchange(is_finished_, true)) return pictures_;
  if (!too_large_) capture(view);
  if (!has_records_) give_up();
  for (const GroupSpec& group : view.scenario().consumers)
    if (const GroupProgress progress{view, group.name}; !too_large_ && progress.kind() == GroupProgress::Kind::ordinary)
      for (const GroupLedger ledger = make_ledger(view, group); const auto& [tp, part] : ledger.partitions)
        add_skipped(view, group, tp, part.skipped_offsets);
  return pictures_;
}

void write_pictures(JsonWriter& json, const std::vector<RecordPicture>& pictures) {
  static constexpr std::string_view kMarks[] = {"", "late", "redelivered", "duplicate", "skipped"};
  std::vector<RecordBox> boxes;
  const auto index_of = [&](const RecordBox& box) {
    const auto found = std::ranges::find(boxes, box);
    const auto index = found - boxes.begin();
    if (found == boxes.end()) boxes.push_back(box);
    return index;
  };
  const auto write_partition = [&](const PartitionPicture& partition) {
    json.begin_object();
    json.fields({{"name", partition.name}, {"leader", partition.leader}, {"watermark", partition.high_watermark}});
    json.key("isr").list(partition.isr, [&](std::int32_t broker) { json.integer(broker); });
    json.key("replicas").list(partition.replicas, [&](const PartitionPicture::Replica& replica) {
      json.begin_object();
      json.fields({{"broker", replica.broker}, {"state", replica.state}});
      json.key("boxes").list(*replica.records, [&](const RecordBox& box) { json.integer(index_of(box)); });
      json.end_object();
    });
    json.key("groups").list(partition.groups, [&](const PartitionPicture::Group& group) {
      json.begin_object();
      json.fields({{"name", group.name},
                   {"member", group.member},
                   {"position", group.position},
                   {"committed", group.committed},
                   {"lag", group.lag}});
      json.key("received").list(group.received, [&](const PartitionPicture::Received& received) {
        json.row({index_of(received.record), received.count, received.processed});
      });
      json.end_object();
    });
    json.key("outside").list(partition.outside, [&](const PartitionPicture::Outside& outside) {
      json.row({outside.producer, outside.state, index_of(outside.record)});
    });
    json.end_object();
  };
  json.begin_object();
  json.key("steps").list(pictures, [&](const RecordPicture& picture) {
    json.begin_object();
    json.field("t", JsonText{seconds_text(picture.at - kStart)});
    json.key("partitions").list(picture.partitions, write_partition);
    json.key("arrivals").begin_array();
    for (const RecordArrival& arrival : picture.arrivals)
      json.row(
          {arrival.group, arrival.partition, index_of(arrival.record), kMarks[static_cast<std::size_t>(arrival.mark)]});
    json.end_array();
    json.end_object();
  });
  json.key("boxes").list(boxes,
                         [&](const RecordBox& box) { json.row({box.offset, box.id, box.key, box.value, box.mark}); });
  json.end_object();
}

}  // namespace kafkasim::sim
