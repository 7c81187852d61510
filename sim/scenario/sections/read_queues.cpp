// Reads the sections `queues` and `direct`, and checks the timeline entries that target them.
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// A key that only some kinds of queue accept.
struct KindKey {
  std::string_view key;
  std::string_view kinds;
};
constexpr std::array<KindKey, 8> kKindKeys{{{"single.active.consumer", "classic quorum"},
                                            {"delivery.limit", "quorum"},
                                            {"fifo", "sqs"},
                                            {"visibility.timeout", "sqs"},
                                            {"max.receive.count", "sqs"},
                                            {"retention", "sqs"},
                                            {"saves", "redis"},
                                            {"last.save", "redis"}}};

QueueKind queue_kind_of(std::string_view word) {
  if (word == "quorum") return QueueKind::quorum;
  if (word == "sqs") return QueueKind::sqs;
  return word == "redis" ? QueueKind::redis : QueueKind::classic;
}

void read_queue(Context& context, const SectionReader& section, QueueSpec& queue) {
  const std::string kind = section.get<std::string>("kind").value_or("classic");
  queue.kind = queue_kind_of(kind);
  for (const KindKey& rule : kKindKeys)
    if (section.has(rule.key) && !rule.kinds.contains(kind))
      section.error(rule.key, in_quotes(rule.key) + " is allowed with 'kind: " +
                                  std::string(rule.kinds.substr(0, rule.kinds.find(' '))) + "', not with " + kind);
  queue.rabbit.quorum = queue.kind == QueueKind::quorum;
  section.read("single.active.consumer", queue.rabbit.single_active_consumer);
  section.read("delivery.limit", queue.rabbit.delivery_limit);
  section.read("fifo", queue.sqs.fifo);
  section.read("visibility.timeout", queue.sqs.visibility_timeout);
  if (queue.kind == QueueKind::sqs && queue.sqs.visibility_timeout == Duration{} && section.has("visibility.timeout"))
    context.warning(section.field("visibility.timeout")->place,
                    "with a 'visibility.timeout' of 0 a received message is visible again at once, so consumers can "
                    "receive it forever");
  section.read("max.receive.count", queue.sqs.max_receive_count);
  section.read("retention", queue.sqs.retention);
  section.read("last.save", queue.last_save);
  const auto saves = section.get<std::string>("saves");
  const bool always = saves == "always";
  if (always && section.has("last.save"))
    context.no_effect(section.field("last.save")->place, "'last.save' has no effect with saves: always");
  if (section.has("saves"))
    queue.persistence = saves == "always"         ? queue::RedisPersistence::always
                        : saves == "every_second" ? queue::RedisPersistence::every_second
                                                  : queue::RedisPersistence::snapshots;
}

QueueSpec& add_queue(Context& context, const Field& field, const char* noun, std::vector<QueueSpec>& specs) {
  declare_name(context, field.key, noun, field.place);
  QueueSpec& queue = specs.emplace_back();
  queue.name = field.key;
  queue.place = field.place;
  return queue;
}

/// Explains why the entry cannot target `name`. Returns "" if it can.
std::string queue_problem(const Context& context, const Entry& entry, const std::string& name) {
  const std::string verb = in_quotes(entry.verb().name);
  if (const auto queue = context.queues.find(name); queue != context.queues.end()) {
    if (queue->second == QueueKind::service) return in_quotes(name) + " is a service; use its instances as the target";
    if (!has_machine(queue->second))
      return in_quotes(name) + " cannot be a target: it has no machine in the simulation";
    return entry.verb().allowed_on_queues ? "" : not_modelled(verb + " on a queue");
  }
  const bool slows_consumer = entry.is<verbs::Slow>() && context.receivers.contains(name);
  if (slows_consumer || entry.verb().allowed_on_queue_clients) return "";
  return not_modelled(verb + " on a client that uses a queue");
}

void check_targets(Context& context, const Entry& entry, const std::vector<Target>& targets) {
  for (const Target& target : targets) {
    const std::string name = without_instance(target.name);
    if (target.kind != TargetKind::client || !context.beside_kafka(name)) continue;
    if (const std::string problem = queue_problem(context, entry, name); !problem.empty())
      context.error(entry.place, problem);
  }
}

}  // namespace

void read_queues(Context& context, const Node* queues, const Node* services, std::vector<QueueSpec>& specs) {
  if (queues != nullptr)
    for (const Field& field : queues->fields) {
      QueueSpec& queue = add_queue(context, field, "queue", specs);
      read_queue(context, SectionReader{context, field.value, "queues/*", "queues." + field.key}, queue);
      context.queues[field.key] = queue.kind;
    }
  if (services != nullptr)
    for (const Field& field : services->fields) {
      QueueSpec& service = add_queue(context, field, "service", specs);
      service.kind = QueueKind::service;
      const SectionReader section(context, field.value, "direct/*", "direct." + field.key);
      section.read("attempts", service.call.attempts);
      section.read("timeout", service.call.timeout);
      context.queues[field.key] = service.kind;
    }
}

void check_queue_entries(Context& context, const std::vector<Entry>& timeline) {
  for (const Entry& entry : timeline) {
    check_targets(context, entry, entry.targets);
    for (const std::vector<Target>* targets : entry.action().other_targets()) check_targets(context, entry, *targets);
  }
}

}  // namespace kafkasim::sim
