#include "sim/advice/why/record_events.hpp"

#include <charconv>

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

// The driver is null for a real application. A record that is rejected at once never gets a partition.
Message call_message(const View& view, const Trail& trail, const TrailStep& call, const ProducerDriver* driver) {
  TopicPartition tp;
  for (const TrailStep& step : trail.steps)
    if (step.kind == TrailStep::Kind::partition && (!tp.topic.known() || step.at <= call.at)) tp = step.partition;
  if (!tp.topic.known()) return {};
  const bool is_java =
      driver != nullptr && view.scenario().producers[driver->spec].config.client.kind == ClientKind::java;
  const char* id = driver == nullptr ? "journey.real.first-seen" : is_java ? "journey.send" : "journey.produce";
  return {id, {{"producer", call.who}, {"partition", view.names().name(tp)}}};
}

// Returns no message for a step that `why` leaves out.
Message step_message(const View& view, const Trail& trail, const TrailStep& step, const ProducerDriver* driver) {
  using enum TrailStep::Kind;
  const MessageArgument producer{"producer", step.who}, host{"broker", step.who}, broker{"broker", step.broker.value()},
      group{"group", without_instance(step.who)};
  switch (step.kind) {
    case send:
    case resend:
      return call_message(view, trail, step, driver);
    case second_cluster:
      return {"journey.second-cluster"};
    case request:
      return {"journey.sent", {broker}};
    case retry:
      return {"journey.retried", {broker}};
    case error: {
      const char* id = step.detail == name(ErrorCode::MESSAGE_TOO_LARGE) ? "journey.split" : "journey.retriable-error";
      return {step.is_retried ? id : "journey.error", {{"error", step.detail}}};
    }
    case acknowledged:
      return {driver == nullptr ? "journey.real.acked" : "journey.acked", {producer}};
    case failed:
      return {"journey.failed", {{"exception", step.detail}}};
    case rejected:
      return {"journey.threw", {{"exception", step.detail}}};
    case producer_ended:
      return driver == nullptr ? Message{} : Message{"journey.producer-ended", {producer}};
    case appended:
      return {"journey.appended", {host, {"place", place_of_step(view, step)}}};
    case duplicated:
      return {"journey.appended-again", {host, {"place", place_of_step(view, step)}}};
    case deduplicated:
      return {"journey.deduplicated", {host}};
    case replicated:
      return {"journey.replicated", {host}};
    case leader_with_record:
    case leader_without_record:
      return {step.kind == leader_with_record ? "journey.leader-has-it" : "journey.leader-lacks-it",
              {broker, {"partition", view.names().name(step.partition)}}};
    case transaction_committed:
      return {"journey.committed"};
    case transaction_aborted:
      return {"journey.aborted"};
    case transaction_timed_out:
      return {"journey.timed-out"};
    case truncated:
      return {"journey.truncated", {host}};
    case disk_loss:
      return {"journey.disk-loss", {host}};
    case deleted:
      return {"journey.deleted", {host}};
    case compacted:
      return {"journey.compacted", {host}};
    case replica_deleted:
      return {"journey.replica-deleted", {host}};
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

std::optional<RecordName> parse_record_name(std::string_view text) {
  const std::size_t hash = text.rfind('#');
  if (hash == std::string_view::npos || hash == 0) return std::nullopt;
  std::int64_t index = 0;
  const std::string_view digits = text.substr(hash + 1);
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
  if (error != std::errc{} || end != digits.data() + digits.size() || index < 0) return std::nullopt;
  return RecordName{std::string{text.substr(0, hash)}, index};
}

std::vector<RecordEvent> record_events(const View& view, const Trail& trail) {
  using enum TrailStep::Kind;
  const ProducerDriver* driver = view.producer_driver(view.find(trail.record.producer)->index);
  std::vector<RecordEvent> events;
  bool was_appended = false;
  for (const TrailStep& step : trail.steps) {
    was_appended = was_appended || step.kind == appended;
    if (step.kind == leader_without_record && !was_appended) continue;
    if (Message message = step_message(view, trail, step, driver))
      events.push_back({step.at, step.event, std::move(message), is_minor_step(step.kind)});
    if (step.kind == error && step.number > 0)
      events.push_back(
          {step.at, step.event, {"journey.repeated", {{"until", step.until}, {"count", step.number}}}, true});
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
