// Log compaction: which records it removes, when it removes them, and which it must keep (R1.24-R1.28).
#include "core/log/cleaner.hpp"

#include <sstream>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/log/record_keys.hpp"
#include "core/protocol/record_size.hpp"
#include "tests/core/log/batches.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::cleaner_test {
namespace {

constexpr Duration kDay = 24h;

/// A batch with one record per word: "a b" has two records, and "-a" is a tombstone. Each record has the size of key
/// "k0" with value "v00".
Batch keyed(const std::string& text, Instant at = kStart) {
  RecordKeys keys;
  std::istringstream words{text};
  for (std::string word; words >> word;) {
    const bool tombstone = word.front() == '-';
    keys.push_back({key_hash(word.substr(tombstone ? 1 : 0)), tombstone ? 9 : 12, tombstone});
  }
  Batch result = kafkasim::test::batch(static_cast<std::int32_t>(keys.size()), kBatchHeaderBytes);
  for (const RecordKey& key : keys) result.size_bytes += key.record_bytes;
  result.keys = RecordKeysPtr{std::move(keys)};
  result.max_timestamp = at;
  return result;
}

void write(Log& log, Batch next) { REQUIRE(log.append_as_leader(next, LeaderEpoch{0}).error == ErrorCode::NONE); }

/// Builds a log from text. Commas separate batches and bars separate segments. The last segment is the active one.
Log log_of(const std::string& text, const TopicConfig& config = {}) {
  Log log{config};
  std::istringstream segments{text};
  for (std::string segment; std::getline(segments, segment, '|');) {
    if (log.log_end() > Offset{0}) log.roll();
    std::istringstream batches{segment};
    for (std::string batch; std::getline(batches, batch, ',');)
      if (batch.find_first_not_of(' ') != std::string::npos) write(log, keyed(batch));
  }
  if (text.back() == '|') log.roll();
  log.on_high_watermark(log.log_end());
  return log;
}

char letter_of(kafkasim::KeyHash key) {
  for (char letter = 'a'; letter <= 'z'; ++letter)
    if (key_hash(std::string(1, letter)) == key) return letter;
  return '?';
}

/// The offsets and keys of the remaining records, such as "0a 3-b".
std::string records(const Log& log) {
  std::vector<std::string> texts;
  for (const Batch& batch : log.batches()) {
    if (batch.kind == Batch::Kind::control) continue;
    each_record(batch, [&](std::size_t, std::int32_t delta, const RecordKey& key) {
      texts.push_back(std::to_string((batch.base_offset + delta).value()) + (key.tombstone ? "-" : "") +
                      letter_of(key.key));
    });
  }
  return fmt::to_string(fmt::join(texts, " "));
}

/// The base offset and the size in bytes of each segment, such as "0:365 10:0".
std::string segments(const Log& log) {
  std::vector<std::string> texts;
  for (std::size_t i = 0; i < log.segments().size(); ++i) {
    const bool last = i + 1 == log.segments().size();
    const std::int64_t end = last ? log.end_position() : log.segments()[i + 1].position;
    texts.push_back(fmt::format("{}:{}", log.segments()[i].base.value(), end - log.segments()[i].position));
  }
  return fmt::to_string(fmt::join(texts, " "));
}

/// Runs one compaction pass. Returns the offset at which the next pass begins.
Offset clean(Log& log, Offset cleaned = {}, Instant wall = kStart) {
  CompactionPass pass{log, cleanable(log, cleaned, log.log_end(), wall), wall};
  while (!pass.done()) pass.write_next(log);
  return pass.end();
}

}  // namespace

TEST_CASE("compaction keeps the newest record of each key at its offset", "[cleaner]") {
  struct Row {
    const char* log;
    const char* left;
  };
  for (const Row& row :
       {Row{"a, b, a, c |", "1b 2a 3c"}, Row{"a b a c |", "1b 2a 3c"}, Row{"a | b, a | c |", "1b 2a 3c"},
        // The cleaner neither reads nor changes the active segment.
        Row{"a, b | a, a", "0a 1b 2a 3a"}, Row{"a, a", "0a 1a"},
        // A tombstone is kept like any other value until its delete horizon.
        Row{"a, -a, b |", "1-a 2b"}, Row{"-a, a |", "1a"}}) {
    INFO(row.log);
    Log log = log_of(row.log);
    const Offset end = log.log_end();
    CHECK(clean(log) == log.segments().back().base);
    CHECK(records(log) == row.left);
    CHECK(log.log_end() == end);
    CHECK(log.log_start() == Offset{0});
  }
}

TEST_CASE("two passes over five rotating keys leave the same segments as Kafka (recorded)", "[cleaner]") {
  TopicConfig config;
  config.segment_bytes = 800;
  Log log{config};
  const auto write_up_to = [&log](std::int64_t end) {
    while (log.log_end() < Offset{end})
      write(log, keyed(std::string(1, static_cast<char>('a' + log.log_end().value() % 5))));
    log.on_high_watermark(log.log_end());
  };
  write_up_to(35);
  CHECK(segments(log) == "0:730 10:730 20:730 30:365");
  const Offset cleaned = clean(log);
  CHECK(cleaned == Offset{30});
  CHECK(segments(log) == "0:0 10:0 20:365 30:365");
  CHECK(records(log) == "25a 26b 27c 28d 29e 30a 31b 32c 33d 34e");
  write_up_to(47);
  CHECK(clean(log, cleaned) == Offset{40});
  CHECK(segments(log) == "0:0 30:365 40:511");
  // A read skips the gap.
  const ReadResult from_the_start = log.read(Offset{0}, log.log_end(), 1 << 20, true);
  CHECK(from_the_start.records.front().base_offset == Offset{35});
}

TEST_CASE("a tombstone stays for delete.retention.ms after the first pass over it (KIP-534)", "[cleaner]") {
  Log log = log_of("a, -a, b |");
  Offset cleaned = clean(log, {}, kStart + 1h);
  CHECK(log.batches().front().delete_horizon == kStart + 1h + kDay);
  write(log, keyed("c"));
  log.roll();
  cleaned = clean(log, cleaned, kStart + 1h + kDay - 1ms);
  CHECK(records(log) == "1-a 2b 3c");
  write(log, keyed("d"));
  log.roll();
  clean(log, cleaned, kStart + 1h + kDay);
  CHECK(records(log) == "2b 3c 4d");
}

TEST_CASE("a log is due for compaction by its dirty ratio, without the active segment (recorded)", "[cleaner]") {
  TopicConfig config;
  struct Row {
    std::int64_t clean, dirty;
    bool due;
  };
  for (const Row& row : {Row{1396, 1332, false}, Row{1396, 1998, true}, Row{1000, 1000, false}, Row{0, 0, false},
                         Row{0, 1, true}, Row{9'000'000'000'000 / 2, 9'000'000'000'000 / 2 + 10'000'000, true}}) {
    INFO(row.clean << " " << row.dirty);
    CleanableRange part;
    part.clean_bytes = row.clean;
    part.cleanable_bytes = row.dirty;
    CHECK(part.due(config) == row.due);
  }
  const Log log = log_of("a, b | c | d");
  const CleanableRange part = cleanable(log, Offset{2}, log.log_end(), kStart);
  CHECK(part.clean_bytes == 2 * 73);
  CHECK(part.cleanable_bytes == 73);
  CHECK(part.dirty_ratio() == 333'333);
}

TEST_CASE("the cleanable range ends at young records, open transactions and the high watermark", "[cleaner]") {
  TopicConfig config;
  config.min_compaction_lag = 1min;
  Log log{config};
  for (int segment = 0; segment < 4; ++segment) {
    write(log, keyed("a", kStart + 1min * segment));
    write(log, keyed("b", kStart + 1min * segment));
    log.roll();
  }
  struct Row {
    const char* description;
    Duration wall;
    std::int64_t high_watermark, first_uncleanable, end;
  };
  for (const Row& row : {Row{"all are old", 1h, 8, 8, 8}, Row{"the third is a minute old", 3min, 8, 6, 6},
                         Row{"the third is just under a minute old", 3min - 1ms, 8, 4, 4},
                         Row{"the high watermark is lower", 1h, 5, 5, 4}, Row{"nothing is replicated", 1h, 0, 0, 0}}) {
    INFO(row.description);
    const CleanableRange part = cleanable(log, {}, Offset{row.high_watermark}, kStart + row.wall);
    CHECK(part.first_uncleanable == Offset{row.first_uncleanable});
    CHECK(part.end == Offset{row.end});
  }
  Batch open = keyed("c", kStart);
  open.producer_id = ProducerId{7};
  open.producer_epoch = ProducerEpoch{0};
  open.base_sequence = 0;
  open.transactional = true;
  write(log, open);
  log.roll();
  write(log, keyed("d"));
  log.roll();
  CHECK(cleanable(log, {}, log.log_end(), kStart + 1h).end == Offset{8});
}

TEST_CASE("max.compaction.lag.ms rolls the active segment and overrides the dirty ratio", "[cleaner]") {
  TopicConfig config;
  config.compacts = true;
  config.max_compaction_lag = 10s;
  Log log{config};
  write(log, keyed("a", kStart));
  write(log, keyed("b", kStart + 10s));
  CHECK(log.segments().size() == 1);
  write(log, keyed("c", kStart + 11s));
  CHECK(segments(log) == "0:146 2:73");
  const auto overdue = [&](Duration wall) { return cleanable(log, {}, log.log_end(), kStart + wall).overdue; };
  CHECK(overdue(10s) == Duration{});
  CHECK(overdue(12s) == 2s);
  const Offset cleaned = clean(log, {}, kStart + 12s);
  CHECK_FALSE(cleanable(log, cleaned, log.log_end(), kStart + 1h).due(config));
}

TEST_CASE("a cleaner checkpoint outside the log is reset to the log start offset", "[cleaner]") {
  Log log = log_of("a | b | c");
  CHECK(cleanable(log, Offset{2}, log.log_end(), kStart).first_dirty == Offset{2});
  CHECK(cleanable(log, Offset{9}, log.log_end(), kStart).first_dirty == Offset{0});
  log.increment_log_start(Offset{1});
  CHECK(cleanable(log, Offset{0}, log.log_end(), kStart).first_dirty == Offset{1});
}

TEST_CASE("aborted records are removed by the first pass, and their marker by a later pass (R1.28)", "[cleaner]") {
  Log log;
  std::int32_t sequence = 0;
  const auto in_transaction = [&](const std::string& keys) {
    Batch next = keyed(keys);
    next.producer_id = ProducerId{7};
    next.producer_epoch = ProducerEpoch{0};
    next.base_sequence = sequence;
    next.transactional = true;
    sequence += next.record_count;
    write(log, next);
  };
  const auto end = [&](bool commit) {
    const TransactionMarker contents{
        .commit = commit, .coordinator_epoch = CoordinatorEpoch{0}, .producer_id = ProducerId{7}};
    Batch marker = marker_batch(contents, ProducerEpoch{0});
    write(log, marker);
  };
  const auto markers = [&] {
    std::string text;
    for (const Batch& batch : log.batches())
      if (batch.kind == Batch::Kind::control) text += std::to_string(batch.base_offset.value()) + " ";
    return text;
  };
  Offset cleaned;
  const auto next_pass = [&](Duration wall) {
    write(log, keyed("z"));
    log.roll();
    log.on_high_watermark(log.log_end());
    cleaned = clean(log, cleaned, kStart + wall);
  };
  write(log, keyed("a"));
  in_transaction("a b");  // 1 and 2
  end(false);             // 3
  in_transaction("c");    // 4
  end(true);              // 5
  next_pass(0h);
  CHECK(records(log) == "0a 4c 6z");  // The aborted value of key a has not replaced the older value.
  CHECK(markers() == "3 5 ");
  CHECK(log.aborted_index().size() == 1);
  next_pass(1h);  // This pass finds no aborted record, so the marker expires a day later.
  CHECK(markers() == "3 5 ");
  CHECK(log.aborted_index().empty());
  next_pass(25h - 1ms);
  CHECK(markers() == "3 5 ");
  next_pass(25h);
  CHECK(markers() == "5 ");  // The commit marker stays while its record exists.
}

TEST_CASE("an empty batch is kept while it is the last batch of an active producer", "[cleaner]") {
  Log log;
  const auto batch_from = [](std::int64_t producer, std::int32_t sequence, const char* keys) {
    Batch next = keyed(keys);
    next.producer_id = ProducerId{producer};
    next.producer_epoch = ProducerEpoch{0};
    next.base_sequence = sequence;
    return next;
  };
  write(log, batch_from(7, 0, "a"));
  write(log, batch_from(7, 1, "a"));
  write(log, keyed("a"));
  log.roll();
  log.on_high_watermark(log.log_end());
  const Offset cleaned = clean(log);
  REQUIRE(log.batches().size() == 2);  // the producer's last batch, and the key's newest record
  CHECK(log.batches()[0].record_count == 0);
  CHECK(log.batches()[0].size_bytes == kBatchHeaderBytes);
  log.load(Offset{0});  // Recovery after a crash restores the producer state from the empty batch.
  Batch repeated = batch_from(7, 1, "a"), next = batch_from(7, 2, "a");
  CHECK(log.append_as_leader(repeated, LeaderEpoch{0}).duplicate);
  CHECK(log.append_as_leader(next, LeaderEpoch{0}).appended());
  log.roll();
  log.expire_producers(kStart + 48h, 24h);
  log.on_high_watermark(log.log_end());
  clean(log, cleaned);
  CHECK(records(log) == "3a");
  CHECK(log.batches().size() == 1);
}

TEST_CASE("a rewritten batch has the same size as in Kafka (recorded)", "[cleaner]") {
  // The delete horizon is 4 s after the pass. The record's timestamp is stored relative to it, in two bytes.
  TopicConfig config;
  config.delete_retention = 4s;
  Log log = log_of("-a |", config);
  CHECK(segments(log) == "0:70 1:0");
  clean(log, {}, kStart + 500ms);
  CHECK(segments(log) == "0:71 1:0");
}

TEST_CASE("coordinator records are compacted by their logical key", "[cleaner]") {
  const auto commit = [](std::int32_t group, std::int64_t offset) {
    OffsetCommitRecord record;
    record.group = GroupId{group};
    record.partition = {TopicId{0}, 0};
    record.offset = Offset{offset};
    return GroupRecord{record};
  };
  Log log;
  const auto append = [&](GroupRecords records) {
    Batch next = kafkasim::test::batch(static_cast<std::int32_t>(records.size()), 200);
    next.contents = RecordContentsPtr{RecordContents{std::move(records)}};
    write(log, next);
  };
  append({commit(1, 5), commit(2, 7)});
  append({commit(1, 6)});
  append({GroupRecord{OffsetTombstone{GroupId{2}, {TopicId{0}, 0}}}});
  log.roll();
  log.on_high_watermark(log.log_end());
  Offset cleaned = clean(log);
  CHECK(kafkasim::test::offsets(log.batches()) == "2-2 3-3");
  append({commit(3, 1), commit(1, 9), commit(4, 2)});
  log.roll();
  log.on_high_watermark(log.log_end());
  cleaned = clean(log, cleaned, kStart + kDay);
  REQUIRE(kafkasim::test::offsets(log.batches()) == "4-6");
  append({commit(1, 10)});
  log.roll();
  log.on_high_watermark(log.log_end());
  clean(log, cleaned, kStart + kDay);
  const Batch& shortened = log.batches().front();
  CHECK(shortened.record_count == 2);
  CHECK(get<GroupRecords>(*shortened.contents) == GroupRecords{commit(3, 1), commit(4, 2)});
}

TEST_CASE("each group of segments is replaced as soon as the cleaner has written it", "[cleaner]") {
  TopicConfig config;
  config.segment_bytes = 146;  // two batches
  Log log = log_of("a, b | a, b | a, b |", config);
  CompactionPass pass{log, cleanable(log, {}, log.log_end(), kStart), kStart};
  pass.write_next(log);
  CHECK(records(log) == "2a 3b 4a 5b");
  const CompactionPass::Written second = pass.write_next(log);
  CHECK(records(log) == "4a 5b");
  CHECK(second.upto == Offset{4});
  CHECK(second.bytes == 146);
  pass.write_next(log);
  CHECK(pass.done());
  CHECK(records(log) == "4a 5b");
}

}  // namespace kafkasim::core::cleaner_test
