// What the timeline asks of a producer's application: send, resend, flush, and the calls of transactions.
#include <algorithm>

#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

TopicId named_topic(const World& world, const verbs::SendRecords& send) {
  return send.topic ? View{world}.topic(*send.topic) : TopicId{};
}

// Several topics: in turn, by the record's number.
TopicId topic_of(const ProducerDriver& driver, TopicId named, std::int64_t index) {
  return named.known() ? named : driver.topics[static_cast<std::size_t>(index) % driver.topics.size()];
}

GivenText spelt_out(const verbs::GivenRecord& record, Instant now) {
  GivenText given{.says_key = true, .key = record.key, .value = record.value, .created = std::nullopt};
  if (record.time) given.created = record.time->from_now ? now + record.time->time : kStart + record.time->time;
  return given;
}

// Calls that nobody in the timeline waits for.
constexpr std::int32_t kOwnCall = -2;

template <class Call>
void on_producer(World& world, const ProducerDriver& driver, Call&& call) {
  call_process(world, world.hosts[driver.host], [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Producer>) call(program, turn);
  });
}

struct SentOffsets {
  std::vector<OffsetCommitRequest::Partition> offsets;
  core::GroupMembership group;
};

core::GroupMembership membership_of(const View& view, const Host& host) {
  const core::Consumer& member = *host.consumer();
  core::GroupMembership of;
  of.group = view.group(host.name.substr(0, host.name.find('/')));
  of.generation = member.group_metadata().generation;
  of.member = member.group_metadata().member_id;
  of.instance_id = consumer_settings(host, view.consumer_driver(host.index)->member).group_instance_id;
  return of;
}

// As ConsumerGroupMetadata names them: the group alone, or a member with its generation. Offsets that the scenario does
// not give are the member's positions.
SentOffsets offsets_of(const World& world, const verbs::SendOffsets& call) {
  const View view{world};
  const Host* host = view.find(call.group);
  const core::Consumer* member = host == nullptr ? nullptr : host->consumer();
  SentOffsets sent;
  sent.group.group = view.group(call.group.substr(0, call.group.find('/')));
  if (member != nullptr) sent.group = membership_of(view, *host);
  for (const auto& [named, offset] : call.offsets)
    sent.offsets.push_back({{view.topic(named.topic), named.partition}, Offset{offset}, LeaderEpoch{}});
  if (!call.offsets.empty() || member == nullptr) return sent;
  for (const TopicPartition tp : member->assignment())
    if (member->position(tp).known()) sent.offsets.push_back({tp, member->position(tp), LeaderEpoch{}});
  return sent;
}

// An exception of beginTransaction() leaves the block: neither its records nor its end are reached.
void leave_block(World& world, ProducerDriver& driver, std::size_t entry) {
  for (bool over = false; !over;) {
    INVARIANT(!driver.manual.empty(), "a transaction that was asked for as a whole has an end");
    const ManualRecord skipped = driver.manual.front();
    driver.manual.pop_front();
    over = skipped.entry.has_value();
    if (!over) {
      const auto [first, last] = driver.answers_wanted.equal_range(skipped.index);
      driver.answers_wanted.erase(std::find_if(first, last, [entry](const auto& one) { return one.second == entry; }));
      if (!skipped.again) world.history.given_up(driver.host, {.first = skipped.index});
    }
    world.hooks().call_completed(world, entry, {});
  }
}

void begin_transaction(World& world, ProducerDriver& driver, std::optional<std::size_t> entry) {
  ErrorCode thrown = ErrorCode::NONE;
  std::string_view exception;
  on_producer(world, driver, [&](core::Producer& producer, Turn&) {
    thrown = producer.begin_transaction();
    if (thrown != ErrorCode::NONE)
      exception = producer.librdkafka() != nullptr ? librdkafka_name(thrown) : exception_name(thrown);
  });
  if (thrown != ErrorCode::NONE) {
    if (world.observer != nullptr) world.observer->call_returned(world, driver.host, {kOwnCall, thrown, exception});
    world.history.call_threw(driver.host, thrown);
  }
  if (entry) {
    world.hooks().call_completed(world, *entry, exception);
    const auto* send = world.scenario().timeline[*entry].get_if<verbs::Send>();
    if (thrown != ErrorCode::NONE && send != nullptr && send->commits) leave_block(world, driver, *entry);
  } else {
    loop_call_returned(world, driver, ProducerMethod::begin_transaction, thrown);
  }
}

}  // namespace

void send_records(World& world, ProducerDriver& driver, const verbs::SendRecords& send, std::size_t entry) {
  const TopicId named = named_topic(world, send);
  const auto add = [&](std::int64_t index, ManualRecord record) {
    driver.answers_wanted.emplace(index, entry);
    record.index = index;
    record.topic = topic_of(driver, named, index);
    record.partition = send.partition;
    driver.manual.push_back(record);
  };
  if (send.commits) driver.manual.push_back({.entry = entry, .call = ProducerMethod::begin_transaction});
  for (std::int64_t i = 0; i < send.records; ++i) add(driver.next_index++, {});
  for (const std::string& value : send.values) {
    driver.given[driver.next_index].value = value;
    add(driver.next_index++, {.own_batch = true});
  }
  for (const auto& batch : send.batches)
    for (std::size_t i = 0; i < batch.size(); ++i) {
      const bool last = i + 1 == batch.size();
      driver.given[driver.next_index] = spelt_out(batch[i], world.now());
      add(driver.next_index++, {.position = static_cast<std::int32_t>(i), .more = !last, .own_batch = last});
    }
  for (const std::int64_t index : send.again) add(index, {.again = true});
  if (send.commits)
    driver.manual.push_back(
        {.entry = entry,
         .call = *send.commits ? ProducerMethod::commit_transaction : ProducerMethod::abort_transaction});
  drive_manual(world, driver);
}

bool has_sent(const ProducerDriver& driver, const verbs::SendRecords& send) {
  return std::all_of(send.again.begin(), send.again.end(),
                     [&](std::int64_t index) { return index < driver.next_index; });
}

void ask_producer(World& world, ProducerDriver& driver, ProducerMethod call, std::size_t entry) {
  driver.manual.push_back({.entry = entry, .call = call});
  drive_manual(world, driver);
}

void call_producer(World& world, ProducerDriver& driver, const ProducerCall& call) {
  if (call.call == ProducerMethod::begin_transaction) return begin_transaction(world, driver, call.entry);
  driver.blocked = true;
  driver.blocked_since = world.now();
  driver.calling = call;
  if (world.observer != nullptr) world.observer->call_began(world, driver.host);
  const std::int32_t number = call.entry ? static_cast<std::int32_t>(*call.entry) : kOwnCall;
  on_producer(world, driver, [&](core::Producer& producer, Turn& turn) {
    using enum core::TransactionManager::Operation;
    if (call.call == ProducerMethod::flush) producer.flush(number, turn);
    if (call.call == ProducerMethod::init_transactions) producer.call_transaction(init, number, turn);
    if (call.call == ProducerMethod::commit_transaction) producer.call_transaction(commit, number, turn);
    if (call.call == ProducerMethod::abort_transaction) producer.call_transaction(abort, number, turn);
    if (call.call != ProducerMethod::send_offsets) return;
    const SentOffsets sent = offsets_of(world, world.scenario().timeline[call.entry.value()].get<verbs::SendOffsets>());
    producer.send_offsets(sent.offsets, sent.group, number, turn);
  });
}

void send_offsets_of(World& world, ProducerDriver& driver, const std::vector<OffsetCommitRequest::Partition>& offsets,
                     const Host& member) {
  driver.blocked = true;
  driver.blocked_since = world.now();
  driver.calling = ProducerCall{ProducerMethod::send_offsets, std::nullopt};
  if (world.observer != nullptr) world.observer->call_began(world, driver.host);
  const core::GroupMembership group = membership_of(View{world}, member);
  on_producer(world, driver,
              [&](core::Producer& producer, Turn& turn) { producer.send_offsets(offsets, group, kOwnCall, turn); });
}

void on_producer_call_returned(World& world, Host& host, const CallReturned& returned) {
  ProducerDriver* driver = producer_driver(world, host.index);
  INVARIANT(driver != nullptr, "only a producer makes such calls");
  if (returned.call == -1 || !driver->calling) return;  // a flush() at the end, which nobody waits for
  const ProducerCall call = *std::exchange(driver->calling, std::nullopt);
  driver->blocked = false;
  driver->able_from = world.now();
  if (returned.error != ErrorCode::NONE) world.history.call_threw(host.index, returned.error);
  if (!call.entry) loop_call_returned(world, *driver, call.call, returned.error);
  loop_goes_on(world, *driver);
  wake_producer(world, *driver, world.now());
  if (call.entry) world.hooks().call_completed(world, *call.entry, returned.exception);
}

void call_lost(World& world, ProducerDriver& driver) {
  if (driver.calling && driver.calling->entry)
    world.hooks().call_completed(world, *driver.calling->entry, "the process ended before the call returned");
  driver.calling.reset();
}

}  // namespace kafkasim::sim
