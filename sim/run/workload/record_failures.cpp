// Decides how long an attempt takes, which records fail, where they are forwarded, and which are skipped as duplicates.
#include <algorithm>

#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// The key under which a processed record is stored: its id, or its partition and offset. A pipeline's output has the
// id of its input, so a repeated output has the same id.
std::pair<RecordSource, std::int64_t> deduplication_key(const ConsumerDriver& driver, const UnprocessedRecord& record) {
  const RecordLineage& first = record.origin.lineage;
  if (driver.member.deduplicate == Deduplicate::id) return {first.source, first.number};
  return {{0, record.partition}, record.offset.value()};
}

}  // namespace

bool fails(const World& world, const ConsumerDriver& driver, const RecordOrigin& record) {
  const FailureSpec& failure = driver.member.failure;
  if (!failure.given || failure.unreadable || (failure.records.times > 0 && record.failures >= failure.records.times))
    return false;
  const std::string& group = world.scenario().consumers[driver.group].name;
  return selects(world, failure.records, identity_of(world, record), "consumer/" + group + "/failures");
}

Duration begin_attempt(World& world, ConsumerDriver& driver, const RecordOrigin& record) {
  // The usual time is always sampled, so a slow record does not change the times of the other records.
  const Duration usual = drawn_time(driver, driver.process);
  if (!driver.member.slow.given) return usual;
  const std::string& group = world.scenario().consumers[driver.group].name;
  return attempt_time(world, driver.member.slow, group, driver.host, identity_of(world, record), usual);
}

Duration retry_backoff(const FailureSpec& failure, std::int32_t failures) {
  Duration wait = failure.backoff;
  for (std::int32_t i = 1; i < failures && wait > Duration{} && wait < failure.backoff_max; ++i)
    wait = std::min(2 * wait, failure.backoff_max);
  // Endless retries without a pause would stop simulated time.
  constexpr std::int32_t kFreeAttempts = 100;
  return failures > kFreeAttempts ? std::max<Duration>(wait, 1ms) : wait;
}

TopicId next_topic(const World& world, const FailureSpec& failure, TopicId from) {
  const View view{world};
  if (failure.then == OnRecordFailure::retry_topics) {
    const std::string& name = world.plan->names->topic(from);
    const auto at = std::ranges::find_if(failure.retry_topics,
                                         [&](const RetryTopic& retry_topic) { return retry_topic.topic == name; });
    const auto next = at == failure.retry_topics.end() ? failure.retry_topics.begin() : std::next(at);
    if (next != failure.retry_topics.end()) return view.topic(next->topic);
  }
  return failure.dead_letter.empty() ? TopicId{} : view.topic(failure.dead_letter);
}

Duration retry_delay(const World& world, const FailureSpec& failure, TopicId topic) {
  const std::string& name = world.plan->names->topic(topic);
  for (const RetryTopic& retry_topic : failure.retry_topics)
    if (retry_topic.topic == name) return retry_topic.delay;
  return {};
}

bool is_duplicate(const World& world, const ConsumerDriver& driver, const UnprocessedRecord& record) {
  if (driver.member.deduplicate == Deduplicate::none) return false;
  const auto [source, number] = deduplication_key(driver, record);
  const auto& processed = world.processed.at(driver.group);
  const auto found = processed.find(source);
  return found != processed.end() && found->second.contains(number);
}

void mark_processed(World& world, const ConsumerDriver& driver, const UnprocessedRecord& record) {
  if (driver.member.deduplicate == Deduplicate::none) return;
  const auto [source, number] = deduplication_key(driver, record);
  world.processed.at(driver.group)[source].insert(number, number + 1);
}

}  // namespace kafkasim::sim
