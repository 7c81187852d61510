#include "sim/run/workload/share_calls.hpp"

#include <algorithm>

#include "sim/run/history/share_history.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;

constexpr std::string_view kIllegalShareState = "IllegalStateException";

core::ShareConsumer& share_consumer_of(World& world, const ConsumerDriver& driver) {
  return get<core::ShareConsumer>(world.hosts[driver.host].program);
}

template <class Call>
void call_share_consumer(World& world, const ConsumerDriver& driver, Call&& call) {
  call_process(world, world.hosts[driver.host], [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::ShareConsumer>) call(program, turn);
  });
}

bool is_explicit(const ConsumerDriver& driver) { return driver.member.config.share.explicit_acknowledgement; }

// The records of `range` from `first` to before `end`; the count is 0 if there are none.
PolledRecords clipped(PolledRecords range, Offset first, Offset end) {
  first = std::max(first, range.first);
  range.count = static_cast<std::int32_t>(std::max<std::int64_t>(0, std::min(end, range.first + range.count) - first));
  range.skip += static_cast<std::int32_t>(first - range.first);
  range.first = first;
  return range;
}

// Removes the offsets of `range` from the records that a member without a poll loop holds, and returns the removed
// ones.
std::vector<PolledRecords> take_held(ConsumerDriver& driver, const PolledRecords& range) {
  std::vector<PolledRecords> taken;
  const Offset end = range.first + range.count;
  for (std::size_t left = driver.to_process.size(); left > 0; --left) {
    PolledRecords held = std::move(driver.to_process.front());
    driver.to_process.pop_front();
    const PolledRecords common = clipped(held, range.first, end);
    if (held.partition != range.partition || common.count == 0) {
      driver.to_process.push_back(std::move(held));
      continue;
    }
    taken.push_back(common);
    for (const PolledRecords& rest :
         {clipped(held, held.first, range.first), clipped(held, end, held.first + held.count)})
      if (rest.count > 0) driver.to_process.push_back(rest);
  }
  return taken;
}

std::vector<PolledRecords> selected_records(World& world, const ConsumerDriver& driver,
                                            const verbs::Acknowledge& call) {
  std::vector<PolledRecords> selected;
  for (const PolledRecords& range : share_consumer_of(world, driver).unacknowledged()) {
    const auto is_its_partition = [&](const AssignedPartition& named) {
      return range.partition == TopicPartition{View{world}.topic(named.topic), named.partition};
    };
    for (const auto& [named, offset] : call.offsets)
      if (const PolledRecords record = clipped(range, Offset{offset}, Offset{offset} + 1);
          record.count > 0 && is_its_partition(named))
        selected.push_back(record);
    if (call.offsets.empty() && (call.partitions.empty() || std::ranges::any_of(call.partitions, is_its_partition)))
      selected.push_back(range);
  }
  return selected;
}

// Returns false if the call throws. An accepted record counts as processed.
bool acknowledge_call(World& world, ConsumerDriver& driver, const verbs::Acknowledge& call) {
  static constexpr AcknowledgeType kTypes[] = {AcknowledgeType::accept, AcknowledgeType::release,
                                               AcknowledgeType::reject, AcknowledgeType::renew};
  const AcknowledgeType type = kTypes[static_cast<std::size_t>(call.type)];
  const std::vector<PolledRecords> selected = selected_records(world, driver, call);
  if (selected.empty() || selected.size() < call.offsets.size()) return false;
  world.touched |= domain::consumers;
  for (const PolledRecords& range : selected) {
    if (!share_consumer_of(world, driver).acknowledge(range.partition, range.first, range.count, type)) return false;
    if (type == AcknowledgeType::renew) continue;
    take_held(driver, range);
    if (type == AcknowledgeType::accept) report_processed(world, driver, range, world.now(), {});
  }
  return true;
}

void end_share_call(World& world, ConsumerDriver& driver, std::string_view exception) {
  if (!exception.empty()) world.history.threw(driver.host, exception);
  driver.step = Step::waiting;
  call_over(world, driver, exception);
  wake_member(world, driver, world.now());
}

// In the implicit mode, the records of the last poll() count as processed when a call accepts them.
void share_poll_call(World& world, ConsumerDriver& driver, Duration timeout) {
  const bool processes = !is_explicit(driver) && !driver.to_process.empty();
  if (processes) count_processed(world, driver);
  if ((processes || std::exchange(driver.work.acknowledged, false)) && commit_polled(world, driver)) {
    driver.calls.push_front(*std::exchange(driver.calling, std::nullopt));
    return;
  }
  poll(world, driver, timeout);
}

void share_commit_call(World& world, ConsumerDriver& driver, bool async) {
  if (!is_explicit(driver)) count_processed(world, driver);
  driver.work.acknowledged = false;
  if (async) {
    const std::size_t entry = *driver.calling;
    share_commit(world, driver, false);
    end_share_call(world, driver, {});
    world.hooks().call_made(world, entry);
    return;
  }
  driver.step = Step::calling;
  const std::int32_t call = driver.awaited_call = driver.next_call++;
  call_share_consumer(world, driver,
                      [call](core::ShareConsumer& consumer, Turn& turn) { consumer.commit_sync(call, turn); });
}

}  // namespace

void share_poll(World& world, ConsumerDriver& driver, Duration timeout) {
  call_share_consumer(world, driver,
                      [timeout](core::ShareConsumer& consumer, Turn& turn) { consumer.poll(timeout, turn); });
}

void share_commit(World& world, ConsumerDriver& driver, bool wait) {
  if (!wait)
    return call_share_consumer(world, driver,
                               [](core::ShareConsumer& consumer, Turn& turn) { consumer.commit_async(turn); });
  ++driver.unanswered;
  driver.step = Step::committing;
  const std::int32_t call = driver.awaited_call = driver.next_call++;
  call_share_consumer(world, driver,
                      [call](core::ShareConsumer& consumer, Turn& turn) { consumer.commit_sync(call, turn); });
}

void share_close(World& world, ConsumerDriver& driver) {
  call_share_consumer(world, driver, [](core::ShareConsumer& consumer, Turn& turn) { consumer.close(turn); });
}

void record_share_poll(World& world, ConsumerDriver& driver, const PollReturned& polled) {
  if (driver.to_process.empty()) return world.shares->polled(driver.host, polled, world.now(), world.history);
  PollReturned deliveries;
  for (const PolledRecords& range : polled.records) {
    IntervalSet renewed;
    for (const PolledRecords& held : take_held(driver, range))
      if (held.delivery_count == range.delivery_count)
        renewed.insert(held.first.value(), held.first.value() + held.count);
    each_gap(renewed, range.first.value(), range.first.value() + range.count,
             [&](std::int64_t begin, std::int64_t end) {
               deliveries.records.push_back(clipped(range, Offset{begin}, Offset{end}));
             });
  }
  world.shares->polled(driver.host, deliveries, world.now(), world.history);
}

void acknowledge_record(World& world, ConsumerDriver& driver, const UnprocessedRecord& record, AcknowledgeType type) {
  driver.work.acknowledged = true;
  if (is_explicit(driver)) share_consumer_of(world, driver).acknowledge(record.partition, record.offset, 1, type);
}

void make_share_call(World& world, ConsumerDriver& driver) {
  const Entry& entry = world.scenario().timeline[*driver.calling];
  if (const auto* call = entry.get_if<verbs::Poll>()) return share_poll_call(world, driver, call->timeout);
  if (const auto* call = entry.get_if<verbs::Commit>()) return share_commit_call(world, driver, call->async);
  if (const auto* call = entry.get_if<verbs::Acknowledge>()) {
    const bool acknowledged = acknowledge_call(world, driver, *call);
    driver.work.acknowledged = driver.work.acknowledged || acknowledged;
    return end_share_call(world, driver, acknowledged ? std::string_view{} : kIllegalShareState);
  }
  if (const auto* call = entry.get_if<verbs::Subscribe>()) {
    std::vector<TopicId> topics;
    for (const std::string& name :
         call->topics.empty() ? world.scenario().consumers[driver.group].topics : call->topics)
      topics.push_back(View{world}.topic(name));
    call_share_consumer(
        world, driver, [&](core::ShareConsumer& consumer, Turn& turn) { consumer.subscribe(std::move(topics), turn); });
  } else {
    INVARIANT(entry.is<verbs::Unsubscribe>(), "the reader refuses the other calls for a share consumer");
    call_share_consumer(world, driver, [](core::ShareConsumer& consumer, Turn& turn) { consumer.unsubscribe(turn); });
    driver.to_process.clear();
  }
  end_share_call(world, driver, {});
}

}  // namespace kafkasim::sim
