#include "sim/advice/why/record_events.hpp"

#include <utility>

#include "core/base/error_code.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

std::string place_of_step(const View& view, const TrailStep& step) {
  return view.names().name(step.partition) + "@" + std::to_string(step.offset.value());
}

// The last partition that the producer has chosen for the record up to this call of send(). If there is none, the
// function returns the first later choice. The topic is unknown if the record was rejected before any choice.
TopicPartition partition_at_send_call(const Trail& trail, const TrailStep& call) {
  TopicPartition chosen;
  for (const TrailStep& step : trail.steps) {
    if (step.kind != TrailStep::Kind::partition) continue;
    const bool is_first_choice = !chosen.topic.known();
    if (is_first_choice || step.at <= call.at) chosen = step.partition;
  }
  return chosen;
}

// A driver runs a simulated producer. A run that comes from the journal of a real application has no driver.
bool is_real_producer(const ProducerDriver* driver) { return driver == nullptr; }

// The Java client calls the method send(), and the other clients call it produce().
const char* send_call_message_id(const View& view, const ProducerDriver* driver) {
  if (is_real_producer(driver)) return "journey.real.first-seen";
  const bool is_java = view.scenario().producers[driver->spec].config.client.kind == ClientKind::java;
  return is_java ? "journey.send" : "journey.produce";
}

Message send_call_message(const View& view, const Trail& trail, const TrailStep& call, const ProducerDriver* driver) {
  const TopicPartition partition = partition_at_send_call(trail, call);
  if (!partition.topic.known()) return {};
  return {send_call_message_id(view, driver), {{"producer", call.who}, {"partition", view.names().name(partition)}}};
}

// A retry after MESSAGE_TOO_LARGE has its own message, because the producer splits the batch before that retry.
const char* produce_error_message_id(const TrailStep& step) {
  if (!step.is_retried) return "journey.error";
  return step.detail == name(ErrorCode::MESSAGE_TOO_LARGE) ? "journey.split" : "journey.retriable-error";
}

// Returns no message for a step that `why` leaves out.
Message step_message(const View& view, const Trail& trail, const TrailStep& step, const ProducerDriver* driver) {
  using enum TrailStep::Kind;
  // `step.who` is the producer, the broker or the group member that takes the step. `step.broker` is the broker that
  // gets a request or becomes the leader.
  const MessageArgument producer{"producer", step.who};
  const MessageArgument acting_broker{"broker", step.who};
  const MessageArgument group{"group", without_instance(step.who)};
  const MessageArgument broker_id{"broker", step.broker.value()};
  switch (step.kind) {
    case send:
    case resend:
      return send_call_message(view, trail, step, driver);
    case second_cluster:
      return {"journey.second-cluster"};
    case request:
      return {"journey.sent", {broker_id}};
    case retry:
      return {"journey.retried", {broker_id}};
    case error:
      return {produce_error_message_id(step), {{"error", step.detail}}};
    case acknowledged:
      return {is_real_producer(driver) ? "journey.real.acked" : "journey.acked", {producer}};
    case failed:
      return {"journey.failed", {{"exception", step.detail}}};
    case rejected:
      return {"journey.threw", {{"exception", step.detail}}};
    case producer_ended:
      return is_real_producer(driver) ? Message{} : Message{"journey.producer-ended", {producer}};
    case appended:
      return {"journey.appended", {acting_broker, {"place", place_of_step(view, step)}}};
    case duplicated:
      return {"journey.appended-again", {acting_broker, {"place", place_of_step(view, step)}}};
    case deduplicated:
      return {"journey.deduplicated", {acting_broker}};
    case replicated:
      return {"journey.replicated", {acting_broker}};
    case leader_with_record:
    case leader_without_record:
      return {step.kind == leader_with_record ? "journey.leader-has-it" : "journey.leader-lacks-it",
              {broker_id, {"partition", view.names().name(step.partition)}}};
    case transaction_committed:
      return {"journey.committed"};
    case transaction_aborted:
      return {"journey.aborted"};
    case transaction_timed_out:
      return {"journey.timed-out"};
    case truncated:
      return {"journey.truncated", {acting_broker}};
    case disk_loss:
      return {"journey.disk-loss", {acting_broker}};
    case deleted:
      return {"journey.deleted", {acting_broker}};
    case compacted:
      return {"journey.compacted", {acting_broker}};
    case replica_deleted:
      return {"journey.replica-deleted", {acting_broker}};
    case topic_deleted:
      return {"journey.topic-deleted", {{"topic", view.names().topic(step.partition.topic)}}};
    case delivered:
      return {"journey.delivered", {group}};
    case redelivered:
      return {"journey.redelivered", {group}};
    case duplicate_delivered:
      return {"journey.duplicate-delivered", {{"place", place_of_step(view, step)}, group}};
    case passed:
      return {"journey.skipped", {{"member", step.who}, {"offset", step.number}}};
    default:
      return {};
  }
}

bool is_minor_step(TrailStep::Kind kind) {
  using enum TrailStep::Kind;
  return kind == request || kind == retry || kind == error || kind == replicated || kind == deduplicated ||
         kind == deleted || kind == compacted || kind == replica_deleted;
}

}  // namespace

std::vector<RecordEvent> record_events(const View& view, const Trail& trail) {
  using enum TrailStep::Kind;
  const ProducerDriver* driver = view.producer_driver(view.find(trail.record.producer)->index);
  std::vector<RecordEvent> events;
  bool was_appended = false;
  for (const TrailStep& step : trail.steps) {
    was_appended = was_appended || step.kind == appended;
    // Before the first append, no leader can have the record, so a leader without it is not worth a line.
    if (step.kind == leader_without_record && !was_appended) continue;
    if (Message message = step_message(view, trail, step, driver))
      events.push_back(
          {.at = step.at, .event = step.event, .message = std::move(message), .is_minor = is_minor_step(step.kind)});
    // One error step also stands for the `number` later attempts that fail in the same way.
    const bool is_repeated_error = step.kind == error && step.number > 0;
    if (is_repeated_error)
      events.push_back({.at = step.at,
                        .event = step.event,
                        .message = {"journey.repeated", {{"until", step.until}, {"count", step.number}}},
                        .is_minor = true});
  }
  return events;
}

std::string record_place(const View& view, const Trail& trail) {
  std::string place;
  for (const TrailStep& step : trail.steps)
    if (step.kind == TrailStep::Kind::appended || step.kind == TrailStep::Kind::duplicated)
      place = place_of_step(view, step);
  return place;
}

}  // namespace kafkasim::sim
