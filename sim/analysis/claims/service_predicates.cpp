// Predicates on the parts of the model that keep their own events: queues, the schema registry, access control and
// slow records.
#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/run/world/registry_state.hpp"
#include "sim/run/world/security.hpp"
#include "sim/run/world/slow_records.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::predicates {
namespace {

bool had_queue_event(In in) {
  using enum QueueEvent::Kind;
  for (const QueueEvent& event : in.run.view.queues().events) {
    const QueueSpec& queue = in.run.view.scenario().queues[event.server];
    const bool snapshots = queue.kind == QueueKind::redis && queue.persistence == queue::RedisPersistence::snapshots;
    if (states(in, "queue", queue.name) &&
        selected(in,
                 {{"after-snapshot", event.kind == lost && snapshots && states_time(in, event.snapshot_at)},
                  {"not-flushed", event.kind == lost && !snapshots},
                  {"visibility-timeout", event.kind == late_delete && states(in, "time", queue.sqs.visibility_timeout)},
                  {"unacknowledged", event.kind == abandoned && states_host(in, "consumer", event.host) &&
                                         states(in, "messages", event.count)}}))
      return true;
  }
  return false;
}

bool is_such_queue(In in) {
  const QueueSystems& queues = in.run.view.queues();
  for (std::size_t server = 0; server < queues.servers.size(); ++server) {
    const QueueSpec& queue = in.run.view.scenario().queues[server];
    std::int64_t workers = 0, throttled = 0, failed = 0;
    for (const QueueWorker& worker : queues.workers) workers += queues.groups[worker.group].server == server ? 1 : 0;
    for (const QueueSender& sender : queues.senders)
      for (const std::size_t own : sender.queues) {
        if (own != server || !concerns(in, sender.host)) continue;
        throttled += sender.throttled;
        failed += sender.failed;
      }
    if (states(in, "queue", queue.name) && selected(in, {{"throttled", throttled > 0},
                                                         {"attempts-failed", failed > 0 && workers > 0},
                                                         {"no-consumer", workers == 0},
                                                         {"parallel", workers > 1}}))
      return true;
  }
  return false;
}

bool had_schema_event(In in) {
  using enum SchemaEvent::Kind;
  const RegistryState* registry = in.run.view.registry();
  if (registry == nullptr) return false;
  const RegistrySpec& spec = in.run.view.scenario().registry;
  for (const SchemaEvent& event : registry->events) {
    const std::string& topic = in.run.view.names().topic(event.partition.topic);
    if (!concerns(in, event.host) || !states(in, "topic", topic) || !states(in, "version", event.version) ||
        !states(in, "other", event.other) || !states(in, "breaking", event.breaking))
      continue;
    std::optional<SchemaChange> change;
    if (event.breaking >= 2) change = spec.topics.at(topic)[static_cast<std::size_t>(event.breaking) - 2];
    if (selected(in, {{"failure", event.kind >= rejected},
                      {"schema-not-cached", event.kind == unavailable},
                      {"registry-refused", event.kind == unavailable && !event.timed_out},
                      {"registry-timed-out", event.kind == unavailable && event.timed_out},
                      {"schema-rejected", event.kind == rejected && states(in, "mode", spec.compatibility)},
                      {"schema-unreadable", event.kind == unreadable},
                      {"add-required", change == SchemaChange::add_required},
                      {"remove-required", change == SchemaChange::remove_required},
                      {"make-required", change == SchemaChange::make_required},
                      {"change-type", change == SchemaChange::change_type}}))
      return true;
  }
  return false;
}

bool states_denial(In in, const core::AclDenial& denial) {
  const std::string resource = std::string{AclResource::kTypeNames[static_cast<std::size_t>(denial.resource.type)]} +
                               " " + printable_line(core::name_of(in.run.view.names(), denial.resource));
  return states(in, "operation", kAclOperationNames[static_cast<std::size_t>(denial.operation)]) &&
         states(in, "resource", resource);
}

bool was_denied(In in) {
  const SecurityState* security = in.run.view.security();
  if (security == nullptr) return false;
  for (const AccessFailure& failure : security->failures) {
    const bool since = states_time(in, failure.since);
    const bool denied = failure.denial && since && states_denial(in, *failure.denial);
    const bool invalid = !failure.denial && since && states_host(in, "owner", failure.owner);
    const bool of_certificate = failure.error == ErrorCode::SSL_AUTHENTICATION_FAILED;
    if (selected(
            in,
            {{"acl-denies", denied && !failure.denial->by_default},
             {"acl-closes", denied && failure.denial->by_default},
             {"certificate-expired", invalid && of_certificate},
             {"credential-revoked", invalid && !of_certificate},
             {"authentication-failed", !failure.denial && states_host(in, "client", failure.client) &&
                                           states_host(in, "broker", failure.server) && states_time(in, failure.first)},
             {"no-response-to-denial", failure.without_response},
             {"denied-heartbeat-is-fatal", denied && failure.denial->resource.type == AclResource::Type::group},
             {"producer-id-request-dropped", failure.before_producer_id}}))
      return true;
  }
  return false;
}

bool states_record(In in, const RecordIdentity& record) {
  const MessageArgument* found = in.clause.find("record");
  if (found == nullptr) return true;
  const PredicateInput named{in.run, in.finding, in.step, found->messages.front(), {}, in.at};
  return states(named, "number", record.number) && states(named, "producer", record.source) &&
         states(named, "offset", record.offset.value()) && states(named, "partition", record.partition) &&
         states(named, "key", record.key.value_or(""));
}

// The consumer has had at least that many slow attempts, and one of them has the stated record and time.
bool had_slow_record(In in) {
  for (const auto& [host, consumer] : in.run.view.slow_records().consumers) {
    if (!states_host(in, "host", host) || (in.clause.find("host") == nullptr && !concerns(in, host))) continue;
    for (const SlowAttempt& attempt : consumer.attempts)
      if (states(in, "time", attempt.time) && states_record(in, attempt.record) &&
          states(in, "key", attempt.record.key.value_or("")))
        return number_in(in, "records") <= std::ssize(consumer.attempts);
  }
  return false;
}

constexpr Predicate kOfServices[] = {
    {"queue_event", false, had_queue_event}, {"queue", false, is_such_queue},
    {"schema", false, had_schema_event},     {"denied", false, was_denied},
    {"slow_record", false, had_slow_record},
};

}  // namespace

std::span<const Predicate> service_predicates() { return kOfServices; }

}  // namespace kafkasim::sim::predicates
