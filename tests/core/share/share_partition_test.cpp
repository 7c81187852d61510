#include "core/share/share_partition.hpp"

#include <map>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/share/share_state.hpp"
#include "tests/support/catch.hpp"

namespace share_partition_test {

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

constexpr SharePartitionKey kShareKey{GroupId{0}, {TopicId{0}, 0}};

// "3-5x2" names the offsets 3 to 5 with delivery count 2.
std::string batches_text(const std::vector<ShareStateBatch>& batches, bool with_state) {
  std::vector<std::string> texts;
  for (const ShareStateBatch& batch : batches)
    texts.push_back(fmt::format("{}-{}x{}{}", batch.first.value(), batch.last.value(), batch.delivery_count,
                                with_state ? ":" + std::string{name(batch.state)} : ""));
  return fmt::to_string(fmt::join(texts, " "));
}

// A share-partition with its log and its share coordinator, driven by commands.
class ShareScript final : Choices {
 public:
  ShareScript(const ShareGroupConfig& config, const std::vector<std::pair<int, int>>& batches)
      : settings_{ShareSettings{{}, {{kShareKey.group, config}}}.of(kShareKey.group)},
        partition_{{kShareKey, LeaderEpoch{0}, Offset{0}}, settings_} {
    stored_.replay({{kShareKey}, true});
    for (const auto& [first, last] : batches) {
      Batch batch;
      batch.base_offset = Offset{first};
      batch.set_records(last - first + 1);
      batch.size_bytes = 100;
      batch.leader_epoch = LeaderEpoch{0};
      log_.append_as_follower(batch);
    }
  }

  std::string run(const std::string& line) {
    std::istringstream words{line};
    std::string verb, member;
    std::int64_t first = 0, last = 0;
    words >> verb >> member >> first >> last;
    Turn turn{now_, now_, *this, outbox_};
    if (verb == "fetch") return fetch(member, {first, last > 0 ? last : 1'000'000}, turn);
    if (verb == "fetch_exactly") return fetch(member, {first, 1'000'000, true}, turn);
    if (verb == "close") return begin_write(partition_.release(member, ShareCause::session_closed, ++write_), turn);
    if (verb == "state") return state();
    if (verb == "stored") return stored();
    if (verb == "wait") {
      turn.now = now_ += std::chrono::seconds{std::stoi(member)};
      return begin_write(partition_.expire_locks(turn), turn);
    }
    if (const auto type = kTypes.find(verb); type != kTypes.end())
      return begin_write(partition_.acknowledge(member, {{Offset{first}, Offset{last}, type->second}}, ++write_, turn),
                         turn);
    if (verb == "delay_writes") delays_ = true;
    if (verb == "write_succeeds" || verb == "write_fails") finish_write(verb == "write_succeeds", turn);
    if (verb == "log_start") log_.increment_log_start(Offset{std::stoi(member)});
    if (verb == "new_leader") partition_ = SharePartition{*stored_.find(kShareKey), settings_};
    return "";
  }

 private:
  inline static const std::map<std::string, AcknowledgeType> kTypes{{"accept", AcknowledgeType::accept},
                                                                    {"release", AcknowledgeType::release},
                                                                    {"reject", AcknowledgeType::reject},
                                                                    {"renew", AcknowledgeType::renew}};
  std::uint64_t below(Choice, std::uint64_t) override { return 0; }

  std::string fetch(const std::string& member, const SharePartition::Limits& limits, Turn& turn) {
    if (partition_.acquirable_bytes(log_, log_.log_end(), turn) == 0) return "";
    return batches_text(partition_.acquire(log_, log_.log_end(), {member, member}, limits, turn).acquired, false);
  }
  std::string begin_write(SharePartition::Change change, Turn& turn) {
    if (change.state) {
      pending_ = {write_, *change.state};
      if (!delays_) finish_write(true, turn);
    }
    return change.error == ErrorCode::NONE ? "" : std::string{name(change.error)};
  }
  void finish_write(bool succeeded, Turn& turn) {
    if (succeeded) stored_.replay({pending_.second});
    partition_.finish_write(pending_.first, pending_.second, succeeded, turn);
  }
  std::string state() const {
    std::vector<ShareStateBatch> batches;
    for (const auto& [first, range] : partition_.ranges()) append_merged(batches, range.records);
    return std::to_string(partition_.start_offset().value()) + "|" + batches_text(batches, true);
  }
  std::string stored() const {
    const ShareState state = *stored_.find(kShareKey);
    return std::to_string(state.start_offset.value()) + "|" + batches_text(state.batches, true);
  }

  ShareGroupSettings settings_;
  SharePartition partition_;
  ShareStates stored_;
  Log log_;
  Outbox outbox_;
  Instant now_{};
  std::uint64_t write_ = 0;
  std::pair<std::uint64_t, ShareState> pending_;
  bool delays_ = false;
};

struct ShareCase {
  const char* title;
  std::vector<std::pair<const char*, const char*>> steps;  // a command and its result
  ShareGroupConfig config{};
  std::vector<std::pair<int, int>> batches{{0, 3}, {4, 7}, {8, 11}, {12, 15}};
};

const ShareCase kShareCases[] = {
    {"a fetch acquires whole batches",
     {{"fetch a 5", "0-7x1"}, {"fetch b 1", "8-11x1"}, {"fetch a 99", "12-15x1"}, {"fetch b 99", ""}}},
    {"record_limit splits batches",
     {{"fetch_exactly a 5", "0-4x1"}, {"fetch_exactly b 1", "5-5x1"}, {"close a", ""}, {"fetch_exactly b 2", "0-1x2"}}},
    {"the byte limit allows at least one batch", {{"fetch a 99 1", "0-3x1"}, {"fetch a 99 250", "4-11x1"}}},
    {"the start offset passes only complete records",
     {{"fetch a 8", "0-7x1"},
      {"accept a 2 5", ""},
      {"state", "0|0-1x1:acquired 2-5x1:acknowledged 6-7x1:acquired"},
      {"reject a 0 1", ""},
      {"state", "6|6-7x1:acquired"},
      {"stored", "0|0-1x1:archived 2-5x1:acknowledged"},
      {"accept a 6 7", ""},
      {"stored", "6|6-7x1:acknowledged"}}},
    {"a lock expires exactly, and the batch is redelivered as a whole",
     {{"fetch a 8", "0-7x1"}, {"wait 29", ""}, {"fetch b 1", "8-11x1"}, {"wait 1", ""}, {"fetch b 1", "0-7x2"}}},
    {"a renewal restarts the lock",
     {{"fetch a 4", "0-3x1"},
      {"wait 20", ""},
      {"renew a 0 1", ""},
      {"wait 29", ""},
      {"state", "0|0-1x1:acquired 2-3x1:available"},
      {"wait 1", ""},
      {"state", "0|0-3x1:available"}}},
    {"a group can forbid renewals",
     {{"fetch a 4", "0-3x1"}, {"renew a 0 1", "INVALID_RECORD_STATE"}},
     {.renew_acknowledge_enable = false}},
    {"only the holder acknowledges, and an error changes nothing",
     {{"fetch a 4", "0-3x1"},
      {"fetch b 4", "4-7x1"},
      {"accept a 0 4", "INVALID_RECORD_STATE"},
      {"accept b 4 8", "INVALID_REQUEST"},
      {"wait 30", ""},
      {"accept a 0 3", "INVALID_RECORD_STATE"},
      {"fetch b 4", "0-3x2"},
      {"accept b 0 3", ""},
      {"accept a 0 3", ""}}},
    {"a record is archived at the delivery count limit",
     {{"fetch a 4", "0-3x1"},
      {"release a 0 3", ""},
      {"fetch a 4", "0-3x2"},
      {"release a 1 1", ""},
      {"close a", ""},
      {"state", "4|"}},
     {.delivery_count_limit = 2}},
    {"records that fail often are delivered in smaller parts",
     {{"fetch a 8", "0-7x1"},
      {"close a", ""},
      {"fetch a 8", "0-7x2"},
      {"close a", ""},
      {"fetch a 8", "0-7x3"},
      {"close a", ""},
      {"fetch a 99", "0-3x4"},
      {"close a", ""},
      {"fetch a 99", "0-0x5"},
      {"close a", ""},
      {"state", "1|1-3x4:available 4-7x3:available"}}},
    {"the limit on in-flight records is soft, and counts complete records",
     {{"fetch a 99", "0-7x1"},
      {"accept a 1 7", ""},
      {"fetch b 99", ""},
      {"release a 0 0", ""},
      {"fetch b 99", "0-0x2"},
      {"accept b 0 0", ""},
      {"fetch b 99", "8-15x1"}},
     {.partition_max_record_locks = 6}},
    {"an acknowledgement waits for its write",
     {{"delay_writes", ""},
      {"fetch a 99", "0-15x1"},
      {"release a 0 3", ""},
      {"fetch b 99", ""},
      {"accept a 0 3", "INVALID_RECORD_STATE"},
      {"write_fails", ""},
      {"accept a 0 3", ""},
      {"write_succeeds", ""},
      {"state", "4|4-15x1:acquired"}}},
    {"a new leader knows releases and completions, but no acquisitions",
     {{"fetch a 99", "0-15x1"},
      {"accept a 2 5", ""},
      {"release a 10 11", ""},
      {"new_leader", ""},
      {"fetch b 99", "0-1x1 6-9x1 10-11x2 12-15x1"}}},
    {"the start offset follows the log start offset",
     {{"fetch a 4", "0-3x1"},
      {"log_start 10", ""},
      {"fetch b 1", "10-11x1"},
      {"accept a 0 3", ""},
      {"state", "10|10-11x1:acquired"}}},
    {"a fetch skips the compacted offsets before its first batch",
     {{"fetch a 1", "5-6x1"}, {"state", "5|5-6x1:acquired"}, {"fetch a 99", "10-21x1"}},
     {},
     {{5, 6}, {10, 11}, {20, 21}}},
};

}  // namespace

TEST_CASE("a share-partition tracks the state of each record", "[share][partition]") {
  for (const ShareCase& test : kShareCases) {
    ShareScript script{test.config, test.batches};
    for (const auto& [command, expected] : test.steps) {
      INFO(test.title << ": " << command);
      CHECK(script.run(command) == expected);
    }
  }
}

TEST_CASE("the share coordinator keeps the most advanced state, and fences earlier leaders", "[share][state]") {
  using enum ShareRecordState;
  ShareStates states;
  const auto call = [&](ShareStateOperation operation, const ShareState& request) {
    const ShareStates::Result result = states.handle(operation, request);
    if (result.record) states.replay(*result.record);
    return result.response.error;
  };
  const auto write = [&](std::int32_t epoch, std::int64_t start, ShareStateBatch batch) {
    return call(ShareStateOperation::write, {kShareKey, LeaderEpoch{epoch}, Offset{start}, {batch}});
  };
  CHECK(call(ShareStateOperation::read, {kShareKey}) == ErrorCode::INVALID_REQUEST);
  CHECK(call(ShareStateOperation::initialize, {kShareKey}) == ErrorCode::NONE);
  CHECK(write(0, 2, {Offset{4}, Offset{5}, acknowledged, 2}) == ErrorCode::NONE);
  CHECK(write(0, 0, {Offset{0}, Offset{7}, available, 1}) == ErrorCode::NONE);  // a write that was retried
  CHECK(call(ShareStateOperation::initialize, {kShareKey}) == ErrorCode::NONE);
  CHECK(call(ShareStateOperation::read, {kShareKey, LeaderEpoch{1}}) == ErrorCode::NONE);
  CHECK(write(0, 2, {Offset{2}, Offset{3}, acknowledged, 2}) == ErrorCode::FENCED_LEADER_EPOCH);
  CHECK(batches_text(states.find(kShareKey)->batches, true) == "2-3x1:available 4-5x2:acknowledged 6-7x1:available");

  ShareStates restored;
  for (const ShareStateRecord& snapshot : states.snapshots()) restored.replay(snapshot);
  CHECK(restored.find(kShareKey) == states.find(kShareKey));
}

}  // namespace share_partition_test
