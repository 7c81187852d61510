#include "sim/run/check/dead_letters.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/run/check/sent_records.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

using IdsByPartition = std::map<TopicPartition, IntervalSet>;

// Unknown if the member of this sender has no such topic.
TopicId dead_letter_topic(const View& view, HostIndex sender) {
  const std::optional<HostIndex> member = view.producer_driver(sender)->member;
  if (!member) return {};
  const std::string& topic = view.consumer_driver(*member)->member.failure.dead_letter;
  return topic.empty() ? TopicId{} : view.topic(topic);
}

bool is_processed_by_some_group(const History& history, TopicPartition tp, RecordId id) {
  return std::ranges::any_of(history.groups(), [&](const auto& entry) {
    const auto partition = entry.second.partitions.find(tp);
    if (partition == entry.second.partitions.end()) return false;
    const ReceivedRecords& records = entry.second.records_like(partition->second, id);
    return records.processed.contains(id) || records.processed_as_copy.contains(id);
  });
}

// Adds the originals of all dead letters of one sender that are kept.
void add_kept(const View& view, HostIndex sender, const IdsByPartition& stored, IdsByPartition& kept) {
  const History& history = view.history();
  const ProducerHistory& producer = *history.producer(sender);
  const TopicId topic = dead_letter_topic(view, sender);
  const auto keep = [&](std::int64_t number) {
    const LedgerEntry& original = view.producer_driver(sender)->sent_on.at(number).entry;
    kept[id_partition(original.partition, original.id)].insert(original.id, original.id + 1);
  };
  if (const auto forgotten = producer.forgotten_copies.find(topic); forgotten != producer.forgotten_copies.end())
    for (const auto& [first, end] : forgotten->second.intervals())
      for (std::int64_t number = first; number < end; ++number) keep(number);
  producer.payloads.each([&](PayloadId, const Payload& payload) {
    if (payload.partition.topic != topic) return;
    const auto in_log = stored.find(payload.partition);
    for (const RecordSpan& span : history.identify(sender, payload, 0))
      each_numbered(span, [&](RecordId id, std::int64_t number) {
        if ((in_log != stored.end() && in_log->second.contains(id)) ||
            is_processed_by_some_group(history, payload.partition, id))
          keep(number);
      });
  });
}

}  // namespace

IdsByPartition lost_dead_letters(const View& view, const GroupHistory& group, const SentRecords& sent) {
  std::map<HostIndex, TopicId> senders;
  for (const auto& [host, producer] : view.history().producers())
    if (producer.forwards_for == group.name) senders[host] = dead_letter_topic(view, host);
  if (senders.empty()) return {};
  IdsByPartition stored;
  bool has_loss = false;
  for (const auto& [tp, ranges] : sent.ranges())
    for (const SentRange& range : ranges) {
      const auto sender = range.is_preloaded() ? senders.end() : senders.find(range.producer);
      if (sender == senders.end() || sender->second != tp.topic) continue;
      has_loss = has_loss || range.place == SentRange::Place::lost;
      if (range.place == SentRange::Place::stored || range.place == SentRange::Place::removed)
        stored[tp].insert(range.id, range.id + range.count);
    }
  // A record counts as dead-lettered only after an acknowledgement.
  if (!has_loss) return {};
  IdsByPartition kept, lost;
  for (const auto& [sender, topic] : senders) add_kept(view, sender, stored, kept);
  const auto add_lost = [&](TopicPartition tp, const ReceivedRecords& records) {
    for (const auto& [first, end] : records.dead_lettered.intervals())
      each_gap(kept[tp], first, end, [&](RecordId from, RecordId to) { lost[tp].insert(from, to); });
  };
  add_lost({}, group.numbered);
  for (const auto& [tp, partition] : group.partitions) add_lost(tp, partition.records);
  return lost;
}

}  // namespace kafkasim::sim
