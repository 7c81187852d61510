#include "sim/run/workload/schema_clients.hpp"

#include <algorithm>
#include <limits>

#include "core/base/id_map.hpp"
#include "core/protocol/record_size.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/world/registry_state.hpp"

namespace kafkasim::sim {
namespace {

using SchemaStep = SchemaEvent::Kind;

// The defaults of Confluent's Java client: max.retries, retries.wait.ms and the HTTP timeouts.
constexpr int kLookupRetries = 3;
constexpr Duration kLookupBackoff = 1s;
constexpr Duration kLookupTimeout = 60s;
// A request without a response notices the end of a fault within this time.
constexpr Duration kLookupProbe = 100ms;
// A real loop whose poll() keeps throwing does not pause. This pause limits the number of events.
constexpr Duration kStuckPollPause = 100ms;
// A marker byte and the id of the schema precede each value.
constexpr std::int64_t kSchemaPrefixBytes = 5;

SchemaProcess& schema_process(World& world, HostIndex host) { return world.registry->clients[host].process; }

const std::vector<SchemaChange>& schema_changes(const World& world, TopicId topic) {
  return world.scenario().registry.topics.at(world.plan->names->topic(topic));
}

// An application of a later version uses the topic's last one.
int version_for(const World& world, HostIndex host, TopicId topic) {
  return std::min(world.registry->clients[host].version, static_cast<int>(schema_changes(world, topic).size()) + 1);
}

// Adds the event, or extends the series of the same process that it belongs to.
void record_schema_event(World& world, SchemaEvent event) {
  std::vector<SchemaEvent>& events = world.registry->events;
  std::vector<std::size_t>& own = schema_process(world, event.host).events;
  auto series = std::ranges::find_if(own, [&](std::size_t index) {
    const SchemaEvent& known = events[index];
    return known.kind == event.kind && known.partition.topic == event.partition.topic &&
           known.version == event.version && known.other == event.other && known.timed_out == event.timed_out;
  });
  if (series == own.end()) {
    event.first = world.now();
    event.event = world.scheduler.executing();
    series = own.insert(own.end(), events.size());
    events.push_back(event);
  }
  events[*series].last = world.now();
  ++events[*series].count;
}

enum class RegistryReply : std::uint8_t { response, refused, none };

RegistryReply registry_reply(const World& world, HostIndex client) {
  const Host& registry = world.hosts[world.registry->host];
  const Topology& topology = world.network.topology();
  if (!registry.powered || registry.frozen || !topology.reachable(client, registry.index) ||
      !topology.reachable(registry.index, client))
    return RegistryReply::none;
  return registry.state == ProcessState::running ? RegistryReply::response : RegistryReply::refused;
}

// Takes the step of the lookup that is due. A lookup that gets a response ceases to exist.
void advance_lookup(World& world, HostIndex host) {
  SchemaClient& client = world.registry->clients[host];
  SchemaLookup& lookup = client.process.lookup.value();
  if (world.now() < lookup.next) return;
  const RegistryReply reply = registry_reply(world, host);
  if (reply == RegistryReply::response) return client.process.lookup.reset();
  if (lookup.deadline == kNever) lookup.deadline = world.now() + kLookupTimeout;
  if (reply == RegistryReply::none && world.now() < lookup.deadline) {
    lookup.next = std::min(lookup.deadline, world.now() + kLookupProbe);
    return;
  }
  lookup.timed_out = reply == RegistryReply::none;
  lookup.deadline = kNever;
  const auto longest = static_cast<std::uint64_t>(nanoseconds(kLookupBackoff)) << lookup.failures;
  lookup.next = world.now() + Duration{static_cast<std::int64_t>(client.backoff.word() % longest)};
  lookup.failed = ++lookup.failures > kLookupRetries;
}

void begin_lookup(World& world, HostIndex host, TopicId topic, int version) {
  schema_process(world, host).lookup = SchemaLookup{.topic = topic, .version = version, .since = world.now()};
  advance_lookup(world, host);
}

// Ends a lookup that has failed, and returns whether it timed out.
bool end_failed_lookup(World& world, SchemaEvent event) {
  const SchemaLookup lookup = *std::exchange(schema_process(world, event.host).lookup, std::nullopt);
  event.kind = SchemaStep::unavailable;
  event.timed_out = lookup.timed_out;
  event.since = lookup.since;
  record_schema_event(world, event);
  return lookup.timed_out;
}

// Registers the version unless it is registered already. Returns false if the registry rejects it (HTTP 409).
bool register_schema(World& world, SchemaEvent event) {
  std::vector<int>& versions = world.registry->subjects.at(event.partition.topic);
  if (std::ranges::contains(versions, event.version)) return true;
  const std::string& mode = world.scenario().registry.compatibility;
  const std::vector<SchemaChange>& changes = schema_changes(world, event.partition.topic);
  for (auto known = versions.rbegin(); known != versions.rend() && event.breaking == 0; ++known) {
    event.other = *known;
    if (mode.starts_with("BACKWARD") || mode.starts_with("FULL"))
      event.breaking = breaking_version(changes, event.version, *known);
    if (event.breaking == 0 && (mode.starts_with("FORWARD") || mode.starts_with("FULL")))
      event.breaking = breaking_version(changes, *known, event.version);
    if (!mode.ends_with("_TRANSITIVE")) break;
  }
  if (event.breaking == 0) versions.push_back(event.version);
  event.kind = event.breaking == 0 ? SchemaStep::registered : SchemaStep::rejected;
  record_schema_event(world, event);
  return event.breaking == 0;
}

// Reports a note in the name of a client, whose serializer is not a part of its state machine.
template <class What>
void report_for_client(World& world, HostIndex host, const What& note) {
  Outbox outbox;
  outbox.note(note);
  world.touched |= domains_of(world.hosts[host].role);
  perform(world, world.hosts[host], outbox);
}

Serialized fail_send(World& world, ProducerDriver& driver, const RecordRun& run, TopicId topic, ErrorCode error) {
  world.history.handed_over(driver.host, topic, run, world.now());
  if (driver.full_speed) driver.sleeps_until = world.now() + 1ms;  // each call has made a request
  if (core::Producer* producer = world.hosts[driver.host].producer();
      producer != nullptr && error == ErrorCode::SERIALIZATION_TIMED_OUT)
    producer->on_serializer_timeout();
  report_for_client(world, driver.host, RecordsRejected{{topic, -1}, run, error});
  return Serialized::failed;
}

// The size of a record after its value of `value` bytes has got the prefix. The varints of both lengths may grow.
std::int32_t with_schema_prefix(std::int64_t record, std::int64_t value) {
  std::int64_t body = record - 1;
  while (body + varint_bytes(body) > record) --body;
  body += kSchemaPrefixBytes + varint_bytes(value + kSchemaPrefixBytes) - varint_bytes(value);
  return static_cast<std::int32_t>(
      std::min<std::int64_t>(body + varint_bytes(body), std::numeric_limits<std::int32_t>::max()));
}

// 0 if the record has no schema: it is a tombstone, or its topic does not use the registry.
int written_version(const World& world, const RecordOrigin& record) {
  if (!world.registry->subjects.contains(record.partition.topic)) return 0;
  if (record.source.preloaded.topic.known() || world.hosts[record.source.producer].role == Role::outside) return 1;
  if (value_bytes(*View{world}.producer_driver(record.source.producer), record.number) < 0) return 0;
  for (const auto& [version, indices] : world.registry->clients[record.source.producer].written)
    if (indices.contains(record.number)) return version;
  return 1;
}

// Such an application seeks past the record and polls again at once, so one poll() stands for the whole series.
bool continues_after_unreadable(const ConsumerDriver& driver) {
  return driver.member.failure.unreadable && driver.member.failure.then != OnRecordFailure::crash;
}

// `later`: poll() ends before the record, and a later poll() deserializes it.
enum class Deserialized : std::uint8_t { done, failed, later };

// Kafka's consumer returns the records before a failing one first, so only the `first` record of a poll can fail.
Deserialized deserialize_record(World& world, const ConsumerDriver& driver, const UnprocessedRecord& record,
                                bool first) {
  const int version = written_version(world, record.origin);
  if (version == 0) return Deserialized::done;
  const TopicId topic = record.origin.partition.topic;
  SchemaProcess& process = schema_process(world, driver.host);
  SchemaEvent event{.kind = SchemaStep::reads,
                    .host = driver.host,
                    .partition = record.origin.partition,
                    .offset = record.origin.offset,
                    .version = version,
                    .other = version_for(world, driver.host, topic),
                    .since = world.now()};
  if (!process.cache.contains({topic, version})) {
    if (first && process.lookup && process.lookup->topic == topic && process.lookup->version == version) {
      end_failed_lookup(world, event);
      return Deserialized::failed;
    }
    if (registry_reply(world, driver.host) != RegistryReply::response) {
      if (first) begin_lookup(world, driver.host, topic, version);
      return Deserialized::later;
    }
    process.cache.emplace(topic, version);
  }
  event.breaking = breaking_version(schema_changes(world, topic), event.other, version);
  if (event.breaking != 0) {
    if (!first && !continues_after_unreadable(driver)) return Deserialized::later;
    event.kind = SchemaStep::unreadable;
    if (!driver.member.failure.unreadable) process.stuck = event;
  }
  record_schema_event(world, event);
  return event.breaking == 0 ? Deserialized::done : Deserialized::failed;
}

// The record stays at the head of the fetch buffer until a seek or a revocation, and blocks all partitions.
bool is_still_stuck(const World& world, HostIndex host, const SchemaEvent& stuck, const PollReturned& polled) {
  for (const PolledRecords& range : polled.records)
    if (range.partition == stuck.partition) return range.first == stuck.offset;
  const core::consumer::PartitionState* state = world.hosts[host].consumer()->subscriptions().find(stuck.partition);
  return state != nullptr && state->position.offset == stuck.offset;
}

// Keeps the first `kept` records of the poll. The member seeks back to the others before its next step.
void return_only(World& world, ConsumerDriver& driver, PollReturned& polled, std::int64_t kept) {
  IdMap<TopicPartition, Offset> positions;
  for (PolledRecords& range : polled.records) {
    const auto count = static_cast<std::int32_t>(std::min<std::int64_t>(kept, range.count));
    if (count < range.count) positions.try_emplace(range.partition, range.first + count);
    range.count = count;
    kept -= count;
  }
  polled.records.erase_if([](const PolledRecords& range) { return range.count == 0; });
  for (auto& [tp, next] : polled.next_offsets)
    if (const auto position = positions.find(tp); position != positions.end()) next = position->second;
  for (const auto& [tp, offset] : positions) {
    driver.work.pending_seeks.emplace_back(tp, offset);
    driver.work.paused_until[tp] = world.now();  // seek_back() pauses the partition, and the next poll resumes it
  }
}

}  // namespace

void create_registry(World& world, Host& host) {
  RegistryState& registry = world.registry.emplace();
  registry.host = host.index;
  host.state = ProcessState::running;
  for (const auto& [topic, changes] : world.scenario().registry.topics)
    registry.subjects[View{world}.topic(topic)] = {1};
  registry.clients.resize(world.hosts.size());
  for (const Host& client : world.hosts)
    registry.clients[client.index].backoff = stream(world.scenario().seed, "registry/" + client.name);
  for (const ProducerDriver& driver : world.producers)
    registry.clients[driver.host].version = std::max(1, world.scenario().producers[driver.spec].schema);
  for (const ConsumerDriver& driver : world.consumers) registry.clients[driver.host].version = driver.member.schema;
}

void set_schema_version(World& world, HostIndex host, int version) { world.registry->clients[host].version = version; }

void forget_schemas(World& world, HostIndex host) { schema_process(world, host) = {}; }

Serialized serialize(World& world, ProducerDriver& driver, RecordRun& run, TopicId topic) {
  const std::int64_t value = value_bytes(driver, run.first);
  if (value < 0 || !world.registry->subjects.contains(topic)) return Serialized::done;
  SchemaClient& client = world.registry->clients[driver.host];
  const int version = version_for(world, driver.host, topic);
  if (!client.process.cache.contains({topic, version})) {
    SchemaEvent event{.host = driver.host, .partition = {topic, -1}, .version = version, .since = world.now()};
    if (client.process.lookup)
      return fail_send(
          world, driver, run, topic,
          end_failed_lookup(world, event) ? ErrorCode::SERIALIZATION_TIMED_OUT : ErrorCode::SERIALIZATION_FAILED);
    begin_lookup(world, driver.host, topic, version);
    if (client.process.lookup) {
      driver.blocked = true;
      driver.blocked_since = world.now();
      return Serialized::blocked;
    }
    if (!register_schema(world, event)) return fail_send(world, driver, run, topic, ErrorCode::SERIALIZATION_FAILED);
    client.process.cache.emplace(topic, version);
    record_schema_event(world, event);
  }
  if (version > 1) client.written[version].insert(run.first, run.first + 1);
  run.record_bytes = with_schema_prefix(run.record_bytes, value);
  return Serialized::done;
}

void resume_serializer(World& world, ProducerDriver& driver) {
  const SchemaProcess& process = schema_process(world, driver.host);
  if (!process.blocked()) return;
  advance_lookup(world, driver.host);
  if (process.blocked()) return;
  world.touched |= domain::producers;
  driver.blocked = false;
  driver.able_from = world.now();
  world.history.send_waited(driver.host, world.now() - driver.blocked_since);
  if (!driver.queue.empty())  // the end of the traffic drops the record
    world.history.late_sends(driver.host)
        .add_serializer_wait(driver.queue.front().first, driver.blocked_since, world.now());
  loop_goes_on(world, driver);
}

Instant serializer_due(const World& world, const ProducerDriver& driver) {
  const SchemaProcess& process = world.registry->clients[driver.host].process;
  return process.blocked() ? process.lookup->next : kNever;
}

void deserialize(World& world, ConsumerDriver& driver, PollReturned& polled) {
  SchemaProcess& process = schema_process(world, driver.host);
  process.failing.clear();
  if (process.stuck && !is_still_stuck(world, driver.host, *process.stuck, polled)) process.stuck.reset();
  if (!polled.exception.empty()) return;
  const ConsumerException thrown{ErrorCode::DESERIALIZATION_FAILED, exception_name(ErrorCode::DESERIALIZATION_FAILED)};
  if (process.stuck) record_schema_event(world, *process.stuck);
  Deserialized result = process.stuck ? Deserialized::failed : Deserialized::done;
  std::int64_t kept = 0;
  for (const PolledRecords& range : polled.records) {
    if (result != Deserialized::done) break;
    for (const UnprocessedRecord& record : records_of(world, range)) {
      result = deserialize_record(world, driver, record, kept == 0);
      if (result == Deserialized::failed && driver.member.failure.unreadable) {
        process.failing.emplace(record.partition, record.offset);
        report_for_client(world, driver.host, thrown);
        result = continues_after_unreadable(driver) ? Deserialized::done : Deserialized::later;
        ++kept;
      } else if (result == Deserialized::done) {
        ++kept;
      }
      if (result != Deserialized::done) break;
    }
  }
  if (kept > 0 && process.lookup) process.lookup.reset();  // the record that it failed for is no longer the next one
  if (result == Deserialized::done) return;
  return_only(world, driver, polled, kept);
  if (result == Deserialized::later) return;
  report_for_client(world, driver.host, thrown);
  polled.exception = thrown.exception;
  if (process.stuck) driver.sleep += kStuckPollPause;
}

bool waits_for_registry(World& world, ConsumerDriver& driver) {
  SchemaProcess& process = schema_process(world, driver.host);
  if (!process.blocked()) return false;
  const std::pair schema{process.lookup->topic, process.lookup->version};
  advance_lookup(world, driver.host);
  if (!process.lookup) process.cache.insert(schema);
  if (process.blocked()) wake_member(world, driver, process.lookup->next);
  return process.blocked();
}

bool is_unreadable(const World& world, const ConsumerDriver& driver, const UnprocessedRecord& record) {
  return world.registry->clients[driver.host].process.failing.contains({record.partition, record.offset});
}

}  // namespace kafkasim::sim
