// Calls of clients' APIs: send, resend, flush, poll, commit, seek, and those of transactions.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/sections/operations/read_registry.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {

namespace {

/// `+1s`, `-5s`: from now; `5s`: since the start of the run.
std::optional<TimeSpec> read_time(Context& context, const Node& node, std::string_view text) {
  text = trimmed(text);
  const auto value = read_duration(text, true);
  if (!value) {
    context.error(node.place, value.error());
    return std::nullopt;
  }
  return TimeSpec{*value, text.front() == '+' || text.front() == '-'};
}

std::optional<std::string> text_or_null(Context& context, const Node& node) {
  const bool null = node.kind == Node::Kind::nothing || (node.is_text() && !node.quoted && node.text == "null");
  if (null) return std::nullopt;
  if (!node.is_text())
    context.error(node.place, "a record's key or value must be text, not " + std::string(kind_name(node)));
  return node.text;
}

void read_record(Context& context, const Node& node, std::vector<verbs::GivenRecord>& batch) {
  const std::size_t parts = node.items.size();
  if (!node.is_list() || parts < 2 || parts > 3) {
    context.error(node.place, "a record in a batch must be [key, value] or [key, value, time]");
    return;
  }
  verbs::GivenRecord record;
  record.key = text_or_null(context, node.items[0]);
  record.value = text_or_null(context, node.items[1]);
  if (parts == 3) {
    if (!node.items[2].is_text())
      context.error(node.items[2].place, "a record's timestamp must be a duration, such as -5s");
    else if (const auto time = read_time(context, node.items[2], node.items[2].text))
      record.time = *time;
  }
  batch.push_back(std::move(record));
}

void read_batches(Context& context, const SectionReader& section, verbs::SendRecords& send) {
  const Field* field = section.field("batches");
  if (field == nullptr) return;
  const auto wrong = [&](const Node& node) {
    context.error(node.place,
                  "'batches' must be a list of batches, each a list of records, such as [[[k0, v0], [k1, v1, -5s]]]");
  };
  if (!field->value.is_list() || field->value.items.empty()) return wrong(field->value);
  for (const Node* batch : sound_items(context, field->value)) {
    if (!batch->is_list() || batch->items.empty()) {
      wrong(*batch);
      continue;
    }
    send.batches.emplace_back();
    for (const Node* record : sound_items(context, *batch)) read_record(context, *record, send.batches.back());
  }
}

void read_destination(Context& context, const SectionReader& section, verbs::SendRecords& send) {
  if (section.read("topic", send.topic) && !context.topics.contains(*send.topic))
    section.error("topic", "unknown topic " + in_quotes(*send.topic) + hint(*send.topic, keys_of(context.topics)));
  section.read("partition", send.partition);
  if (send.topic && send.partition && context.topics.contains(*send.topic) &&
      *send.partition >= context.topics.at(*send.topic))
    section.error("partition", in_quotes(*send.topic) + " has no partition " + std::to_string(*send.partition));
  section.read("wait", send.wait);
}

/// Whose settings a target's process has.
std::optional<Section> settings_of(const Context& context, const Target& target, int depth = 0) {
  if (target.kind == TargetKind::client) {
    const std::string name = target.name.substr(0, target.name.find('/'));
    if (context.pipelines.contains(name)) return std::nullopt;  // of two clients
    return context.producers.contains(name) ? Section::producer : Section::consumer;
  }
  if (target.kind == TargetKind::clients || target.kind == TargetKind::others) return std::nullopt;
  if (target.kind != TargetKind::entry) return Section::broker;
  const auto of = context.entry_targets.find(target.name);
  if (of == context.entry_targets.end() || of->second.empty() || depth > 10) return std::nullopt;
  return settings_of(context, of->second.front(), depth + 1);
}

ClientKind library_of(const Context& context, const Target& target, int depth = 0) {
  const auto entry = context.entry_targets.find(target.name);
  if (target.kind == TargetKind::entry && entry != context.entry_targets.end() && !entry->second.empty() && depth <= 10)
    return library_of(context, entry->second.front(), depth + 1);
  const bool librdkafka = context.librdkafka_clients.contains(target.name.substr(0, target.name.find('/')));
  return target.kind == TargetKind::client && librdkafka ? ClientKind::librdkafka : ClientKind::java;
}

/// `transactional`: one of the producers is.
UserSettings check_settings(Context& context, const Node& map, Section section, ClientKind kind, bool transactional) {
  UserSettings user;
  if (section == Section::broker) {
    BrokerConfig config;
    user = read_config(context, &map, section, config);
  } else if (section == Section::producer) {
    ProducerConfig config = default_producer_config(kind);
    user = read_config(context, &map, section, config);
    if (user.has("transactional.id"))
      context.error(user.place("transactional.id", map.place),
                    "'transactional.id' cannot change; define a second producer for the other id");
    const bool idempotent =
        config.enable_idempotence && config.acks == Acks::all && config.retries > 0 && config.max_in_flight <= 5;
    if (transactional && !idempotent && kind == ClientKind::java)
      context.error(map.place, "a transactional.id needs the idempotent producer: the client refuses to start");
  } else {
    ConsumerConfig config = default_consumer_config(kind);
    user = read_config(context, &map, section, config);
  }
  return user;
}

bool names_producer(const ActionReader& in) {
  return std::any_of(in.entry.targets.begin(), in.entry.targets.end(), [&](const Target& target) {
    return target.kind == TargetKind::client &&
           in.context.producers.contains(target.name.substr(0, target.name.find('/')));
  });
}

void check_transactional(const ActionReader& in) {
  for (const Target& target : in.entry.targets) {
    const std::string name = target.name.substr(0, target.name.find('/'));
    if (in.context.producers.contains(name) && !in.context.transactional.contains(name))
      in.context.error(in.head.value.place, in_quotes(target.text) + " has no transactional.id in its 'config'");
  }
}

}  // namespace

void check_clients(const ActionReader& in, bool producer) {
  const Verb& verb = in.entry.verb();
  for (const Target& target : in.entry.targets) {
    const std::string name = target.name.substr(0, target.name.find('/'));
    const bool fits = target.kind == TargetKind::entry ||
                      (target.kind == TargetKind::client &&
                       (producer ? in.context.producers.contains(name) : in.context.groups.contains(name))) ||
                      (verb.is<verbs::Slow>() && in.context.receivers.contains(name)) ||
                      (verb.allowed_on_pipelines && in.context.pipelines.contains(name));
    if (producer && in.context.pipelines.contains(name))
      in.context.error(
          in.head.value.place,
          in_quotes(target.text) + " is a pipeline, which makes its own producer calls; name a producer instead");
    if (!fits)
      in.context.error(in.head.value.place, in_quotes(in.head.key) + " needs a " +
                                                (producer ? "producer" : "consumer group or member") + ", not " +
                                                in_quotes(target.text));
  }
}

void read_offsets(Context& context, const SectionReader& section, PartitionOffsets& offsets) {
  const Node* map = section.map("offsets");
  if (map == nullptr) return;
  for (const Field& field : map->fields) {
    auto partition = read_partition(context, field.key, field.place, false);
    if (!partition) continue;
    const auto offset = read_integer(field.value.is_text() ? field.value.text : "");
    if (offset && *offset >= 0)
      offsets.emplace_back(std::move(*partition), *offset);
    else
      context.error(field.value.place, "an offset must be a whole number, 0 or above");
  }
}

void read_offset_to(Context& context, const SectionReader& section, SeekTarget& target) {
  const Node* node = section.text("to");
  if (node == nullptr) return;
  constexpr std::string_view kTimestamp = "timestamp ";
  if (node->text == "beginning") {
    target.to = SeekTarget::To::beginning;
  } else if (node->text == "end") {
    target.to = SeekTarget::To::end;
  } else if (node->text.starts_with(kTimestamp)) {
    target.to = SeekTarget::To::time;
    target.time =
        read_time(context, *node, std::string_view{node->text}.substr(kTimestamp.size())).value_or(TimeSpec{});
  } else if (const auto offset = read_integer(node->text); offset && *offset >= 0) {
    target.offset = *offset;
  } else {
    context.error(node->place, "'to' must be an offset, beginning, end, or a time such as timestamp -1h");
  }
}

void read_partitions(Context& context, const SectionReader& section, std::string_view key, bool whole,
                     std::vector<AssignedPartition>& partitions) {
  for (const Node* node : section.items(key))
    if (auto one = read_partition(context, node->text, node->place, whole)) partitions.push_back(std::move(*one));
}

void verbs::Send::read(ActionReader& in) {
  check_clients(in, true);
  const SectionReader& section = in.section;
  section.read("records", records);
  for (const Node* value : section.items("values")) values.push_back(value->text);
  read_batches(in.context, section, *this);
  const int said =
      (section.wrote("records") ? 1 : 0) + (section.wrote("values") ? 1 : 0) + (section.wrote("batches") ? 1 : 0);
  if (said != 1) section.error("send", "'send' needs exactly one of 'records', 'values' and 'batches'");
  if (const auto end = section.get<std::string>("transaction")) {
    commits = end == "commit";
    check_transactional(in);
  }
  read_destination(in.context, section, *this);
}

void verbs::Resend::read(ActionReader& in) {
  check_clients(in, true);
  const Field* field = in.section.field("records");
  if (!in.section.wrote("records"))
    in.section.error("resend", "'resend' needs 'records': a list of record numbers, such as [0, 1]");
  const auto one = [&](const Node& node) {
    const auto number = read_integer(node.is_text() ? node.text : "");
    if (number && *number >= 0)
      again.push_back(*number);
    else
      in.context.error(node.place, "'records' must list record numbers; the producer's first record has the number 0");
  };
  if (field != nullptr && field->value.is_list())
    for (const Node* item : sound_items(in.context, field->value)) one(*item);
  else if (field != nullptr)
    one(field->value);
  read_destination(in.context, in.section, *this);
}

void verbs::Flush::read(ActionReader& in) { check_clients(in, true); }

void verbs::Poll::read(ActionReader& in) {
  check_clients(in, false);
  in.section.read("timeout", timeout);
}

void verbs::Commit::read(ActionReader& in) {
  if (names_producer(in)) {
    TransactionCall::read(in);
    for (const std::string_view key : {"async", "offsets"})
      if (in.section.wrote(key)) in.section.error(key, in_quotes(key) + " is allowed only when a consumer commits");
    return;
  }
  check_clients(in, false);
  in.section.read("async", async);
  read_offsets(in.context, in.section, offsets);
}

void verbs::Seek::read(ActionReader& in) {
  check_clients(in, false);
  const SectionReader& section = in.section;
  read_offsets(in.context, section, target.offsets);
  if (section.wrote("to") == section.wrote("offsets"))
    section.error("seek", "'seek' needs exactly one of 'to' and 'offsets'");
  if (section.wrote("offsets") && section.wrote("partitions"))
    section.error("partitions", "'offsets' already names the partitions; remove 'partitions'");
  read_offset_to(in.context, section, target);
  read_partitions(in.context, section, "partitions", false, target.partitions);
}

void verbs::FlowControl::read(ActionReader& in) {
  check_clients(in, false);
  read_partitions(in.context, in.section, "partitions", false, partitions);
}

void verbs::Unsubscribe::read(ActionReader& in) { check_clients(in, false); }

void verbs::Subscribe::read(ActionReader& in) {
  check_clients(in, false);
  for (const Node* node : in.section.items("to")) {
    if (!in.context.topics.contains(node->text))
      in.context.error(node->place,
                       "unknown topic " + in_quotes(node->text) + hint(node->text, keys_of(in.context.topics)));
    topics.push_back(node->text);
  }
}

void verbs::Acknowledge::read(ActionReader& in) {
  check_clients(in, false);
  if (const auto word = in.section.get<std::string>("type"))
    type = static_cast<Type>(std::find(std::begin(kTypeNames), std::end(kTypeNames), *word) - std::begin(kTypeNames));
  if (in.section.wrote("offsets") && in.section.wrote("partitions"))
    in.section.error("partitions", "'offsets' already names the partitions; remove 'partitions'");
  read_offsets(in.context, in.section, offsets);
  read_partitions(in.context, in.section, "partitions", false, partitions);
}

void verbs::TransactionCall::read(ActionReader& in) {
  check_clients(in, true);
  check_transactional(in);
}

void verbs::SendOffsets::read(ActionReader& in) {
  TransactionCall::read(in);
  const Context& context = in.context;
  read_offsets(in.context, in.section, offsets);
  if (!in.section.read("group", group)) {
    if (!in.section.wrote("group"))
      in.section.error("send_offsets", "'send_offsets' needs 'group': the consumer group that the offsets belong to");
    return;
  }
  const std::size_t slash = group.find('/');
  const std::string group_name = group.substr(0, slash);
  const auto number = read_integer(slash == std::string::npos ? "1" : std::string_view{group}.substr(slash + 1));
  const auto known = context.groups.find(group_name);
  if (known == context.groups.end())
    in.section.error("group", "unknown group " + in_quotes(group) + hint(group_name, keys_of(context.groups)));
  else if (!number || *number < 1 || (*number > known->second && !context.growing_groups.contains(group_name)))
    in.section.error("group", in_quotes(group_name) + " has no member " + in_quotes(group));
  if (slash == std::string::npos && offsets.empty() && !in.section.wrote("offsets"))
    in.section.error("group", "without 'offsets', 'group' must name a member, such as " + in_quotes(group_name + "/1") +
                                  ", whose positions are then committed");
}

/// `config`: settings that differ from now on.
void verbs::ProcessStart::read(ActionReader& in) {
  version = read_new_version(in);
  const Context& context = in.context;
  schema = read_schema_version(context, in.section, 0);
  const Node* map = in.section.map("config");
  if (map == nullptr || in.entry.targets.empty()) return;
  const std::vector<Target>& targets = in.entry.targets;
  const std::optional<Section> whose = settings_of(context, targets.front());
  const bool same = std::all_of(targets.begin(), targets.end(),
                                [&](const Target& target) { return settings_of(context, target) == whose; });
  if (!whose || !same) {
    in.section.error("config", "'config' needs targets of one kind: brokers, a producer, or a consumer group");
    return;
  }
  const ClientKind kind = library_of(context, targets.front());
  if (std::any_of(targets.begin(), targets.end(),
                  [&](const Target& target) { return library_of(context, target) != kind; }))
    return in.section.error("config", "'config' needs targets with the same client library");
  const bool transactional = std::any_of(targets.begin(), targets.end(), [&](const Target& target) {
    return context.transactional.contains(target.name.substr(0, target.name.find('/')));
  });
  in.context.of_share_consumer = std::any_of(targets.begin(), targets.end(), [&](const Target& target) {
    return context.share_groups.contains(target.name.substr(0, target.name.find('/')));
  });
  const UserSettings user = check_settings(in.context, *map, *whose, kind, transactional);
  in.context.changed_settings[{in.entry.place.line, in.entry.place.column}] = user;
  in.context.of_share_consumer = false;
  for (const Field& field : map->fields) {
    const bool is_ignored_codec =
        (field.key == "compression.type" || field.key == "compression.codec") && !user.has("compression.type");
    if (is_unmodelled_key(field.key) || is_ignored_codec) continue;
    std::vector<std::string> texts{field.value.text};
    for (const Node& item : field.value.items) texts.push_back(item.text);
    std::erase(texts, "");
    config.push_back({field.key, joined(texts, ",")});
  }
}

}  // namespace kafkasim::sim
