// Reads the producers and consumers that have the key `queue`.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

constexpr std::array<std::string_view, 8> kSenderKeys{"queue", "rate", "burst", "phase",
                                                      "count", "key",  "start", "stop"};
constexpr std::array<std::string_view, 11> kReceiverKeys{"queue", "members",    "process",     "start",
                                                         "stop",  "on.failure", "prefetch",    "confirm",
                                                         "from",  "claim",      "slow.records"};
/// Keys that a consumer may have only together with `queue`.
constexpr std::array<std::string_view, 4> kQueueOnlyKeys{"prefetch", "confirm", "from", "claim"};

/// Reports each key that is not in `keys`. Those keys apply only to Kafka clients.
template <class Keys>
void reject_other_keys(const SectionReader& section, const Node& client, const Keys& keys) {
  for (const Field& field : client.fields)
    if (section.has(field.key) && !std::ranges::contains(keys, field.key))
      section.error(field.key, in_quotes(field.key) + " cannot be combined with 'queue'");
}

/// Reports an unknown queue. If the name is a topic, the error suggests `key` instead of `queue`.
bool known_queue(Context& context, const Node& name, const std::string& key) {
  if (context.queues.contains(name.text)) return true;
  const std::string topic = key == "topics" ? "[" + name.text + "]" : name.text;
  context.error(name.place, context.topics.contains(name.text)
                                ? in_quotes(name.text) + " is a topic; write " + key + ": " + topic
                                : "unknown queue " + in_quotes(name.text) + hint(name.text, keys_of(context.queues)));
  return false;
}

bool is_paced(const RateSpec& rate) {
  return rate.kind == RateSpec::Kind::even || rate.kind == RateSpec::Kind::poisson ||
         rate.kind == RateSpec::Kind::on_off || rate.kind == RateSpec::Kind::steps;
}

void read_sender(Context& context, const Field& field, std::vector<SenderSpec>& senders) {
  declare_name(context, field.key, "producer", field.place);
  const SectionReader section(context, field.value, "producers/*", "producers." + field.key);
  reject_other_keys(section, field.value, kSenderKeys);
  SenderSpec sender;
  sender.name = field.key;
  sender.place = field.place;
  for (const Node* name : section.items("queue")) {
    if (!known_queue(context, *name, "topic")) continue;
    if (std::ranges::contains(sender.queues, name->text))
      context.error(name->place, in_quotes(name->text) + " is listed twice");
    sender.queues.push_back(name->text);
  }
  section.read("rate", sender.rate);
  if (!is_paced(sender.rate))
    section.error("rate",
                  section.shown() + " sends to a queue, so it needs a 'rate' other than max or await, such as 200/s");
  section.read("burst", sender.burst);
  section.read("phase", sender.phase);
  section.read("count", sender.count);
  section.read("key", sender.key);
  sender.start = read_start(context, section, sender.manual_start).value_or(sender.start);
  if (section.read("stop", sender.stop) && *sender.stop <= sender.start.high && !sender.manual_start)
    section.error("stop", section.shown() + " stops before it starts");
  context.senders[field.key] = 0;
  senders.push_back(std::move(sender));
}

/// Reads `on.failure`. The valid values of `then` and its default depend on the kind of queue.
void read_failure(Context& context, const Node* node, const std::string& shown, QueueKind kind, QueueGroupSpec& group) {
  group.on_failure = is_pull_based(kind) ? OnMessageFailure::keep : OnMessageFailure::reject;
  if (node == nullptr) return;
  const SectionReader section(context, *node, "consumers/*/on.failure", shown + ".on.failure");
  reject_other_keys(section, *node, std::array<std::string_view, 2>{"fail.keys", "then"});
  const auto keys = section.items("fail.keys");
  for (const Node* key : keys) group.failing_keys.push_back(key->text);
  if (keys.empty() && !section.wrote("fail.keys"))
    section.error("fail.keys", "with 'queue', 'on.failure' needs 'fail.keys': the keys of the messages that fail");
  const Node* then = section.text("then");
  if (then == nullptr) return;
  struct Choice {
    std::string_view word;
    OnMessageFailure reaction;
    bool supported;  // by this kind of queue
  };
  const bool rabbit = kind == QueueKind::classic || kind == QueueKind::quorum;
  const std::array<Choice, 4> choices{{{"reject", OnMessageFailure::reject, !is_pull_based(kind)},
                                       {"nack", OnMessageFailure::nack, rabbit || kind == QueueKind::sqs},
                                       {"discard", OnMessageFailure::discard, kind != QueueKind::service},
                                       {"keep", OnMessageFailure::keep, kind != QueueKind::service}}};
  std::vector<std::string> words;
  for (const Choice& choice : choices) {
    if (!choice.supported) continue;
    if (choice.word == then->text) {
      group.on_failure = choice.reaction;
      return;
    }
    words.emplace_back(choice.word);
  }
  context.error(then->place, in_quotes(then->text) + " is not a valid value for 'then' with this kind of queue" +
                                 hint(then->text, words));
}

void read_number_of_members(Context& context, const SectionReader& section, QueueGroupSpec& group) {
  const Node* node = section.text("members");
  if (node == nullptr) return;
  const auto number = read_integer(node->text);
  if (number && *number >= 1 && *number <= 1000)
    group.members = static_cast<int>(*number);
  else
    context.error(node->place, "with 'queue', 'members' must be a number from 1 to 1000");
}

void read_receiver(Context& context, const Field& field, std::vector<QueueGroupSpec>& groups) {
  declare_name(context, field.key, "consumer group", field.place);
  const SectionReader section(context, field.value, "consumers/*", "consumers." + field.key);
  reject_other_keys(section, field.value, kReceiverKeys);
  QueueGroupSpec group;
  group.name = field.key;
  group.place = field.place;
  QueueKind kind = QueueKind::classic;
  if (const Node* name = section.text("queue"); name != nullptr && known_queue(context, *name, "topics")) {
    group.queue = name->text;
    kind = context.queues.at(name->text);
  }
  read_number_of_members(context, section, group);
  section.read("process", group.process);
  read_slow_records(context, section, false, group.slow);
  if (section.read("prefetch", group.prefetch) && kind == QueueKind::sqs &&
      *group.prefetch > queue::SqsQueue::kMaxMessagesPerCall)
    section.error("prefetch", "an SQS queue returns at most 10 messages per call");
  if (section.has("prefetch") && kind == QueueKind::service)
    context.no_effect(section.field("prefetch")->place,
                      "'prefetch' has no effect: an instance of a service processes one call at a time");
  group.confirms_together = section.get<std::string>("confirm") == "together";
  if (group.confirms_together && kind == QueueKind::service) {
    context.no_effect(section.field("confirm")->place, "'confirm' has no effect: a service responds to each call");
    group.confirms_together = false;
  }
  group.from_start = section.get<std::string>("from") != "new";
  section.read("claim", group.claim);
  for (const std::string_view key : {"from", "claim"})
    if (section.has(key) && kind != QueueKind::redis)
      section.error(key, in_quotes(key) + " is allowed only with a Redis stream ('kind: redis')");
  group.start = read_start(context, section, group.manual_start).value_or(group.start);
  if (section.read("stop", group.stop) && *group.stop <= group.start.high && !group.manual_start)
    section.error("stop", section.shown() + " stops before it starts");
  read_failure(context, section.map("on.failure"), section.shown(), kind, group);
  context.receivers[field.key] = group.members;
  groups.push_back(std::move(group));
}

}  // namespace

bool uses_queue(const Node& client) { return client.is_map() && client.find("queue") != nullptr; }

bool goes_with(const Node& client, std::string_view path) {
  const auto has = [path](const auto& keys) {
    return std::ranges::any_of(keys, [path](std::string_view key) {
      return path.starts_with(key) && (path.size() == key.size() || path[key.size()] == '.');
    });
  };
  return uses_queue(client) ? has(kSenderKeys) || has(kReceiverKeys) : !has(kQueueOnlyKeys);
}

void read_queue_clients(Context& context, const Node* producers, const Node* consumers, Scenario& scenario) {
  if (producers != nullptr)
    for (const Field& field : producers->fields)
      if (uses_queue(field.value)) read_sender(context, field, scenario.senders);
  if (consumers == nullptr) return;
  for (const Field& field : consumers->fields) {
    if (uses_queue(field.value)) {
      read_receiver(context, field, scenario.receivers);
      continue;
    }
    for (const std::string_view key : kQueueOnlyKeys)
      if (const Node* value = field.value.is_map() ? field.value.find(std::string(key)) : nullptr)
        context.error(value->place, in_quotes(key) + " is allowed only with 'queue'");
  }
}

}  // namespace kafkasim::sim
