#include "core/transaction/record_size.hpp"

#include "core/base/id_map.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

std::int32_t batch_size(const TransactionRecords& records, const Catalogue& catalogue,
                        std::int32_t transaction_version) {
  constexpr std::size_t kRecordOverhead = 10;  // length, attributes, deltas, lengths of key and value, no headers
  const bool flexible = transaction_version >= 1;
  const std::size_t length = flexible ? 1 : 2;  // in front of a string
  const std::size_t count = flexible ? 1 : 4;   // in front of an array
  std::size_t bytes = static_cast<std::size_t>(kBatchHeaderBytes);
  const auto key = [&](TransactionalId id) { return kRecordOverhead + 2 + 2 + catalogue.transactional_id(id).size(); };
  for (const auto& entry : records) {
    if (const auto* tombstone = get_if<TransactionTombstone>(&entry)) {
      bytes += key(tombstone->transactional_id);
      continue;
    }
    const auto& record = get<TransactionRecord>(entry);
    // Version, producer id, epoch, timeout, state, partitions and two timestamps.
    bytes += key(record.transactional_id) + 2 + 8 + 2 + 4 + 1 + count + 8 + 8;
    IdMap<TopicId, std::size_t> partitions;
    for (const TopicPartition tp : record.partitions) ++partitions[tp.topic];
    for (const auto& [topic, number] : partitions)
      bytes += length + catalogue.topic(topic).size() + count + 4 * number + (flexible ? 1 : 0);
    if (flexible) {  // tagged fields, which are written only when they are set
      bytes += 1;
      if (record.previous_producer_id.known()) bytes += 10;
      if (record.next_producer_id.known()) bytes += 10;
      if (record.client_version != 0) bytes += 4;
    }
  }
  return static_cast<std::int32_t>(bytes);
}

}  // namespace kafkasim::core
