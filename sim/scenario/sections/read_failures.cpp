// Reads the consumer keys `on.failure`, `slow.records`, `workers` and `deduplicate`.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/sections/check_limits.hpp"
#include "sim/scenario/sections/read_share_groups.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// Reads a retry or dead letter topic. The topic must exist and must not be an input topic of the group.
std::optional<std::string> read_sink_topic(Context& context, const Node& node, const MemberSpec& member) {
  if (!context.topics.contains(node.text)) {
    context.error(node.place, "there is no topic " + in_quotes(node.text) + hint(node.text, keys_of(context.topics)) +
                                  "; add it under 'topics', such as " + node.text + ": {}");
    return std::nullopt;
  }
  if (std::ranges::contains(member.topics, node.text)) {
    context.error(node.place, "the group consumes " + in_quotes(node.text) +
                                  ", so failed records would loop; send them to a separate topic");
    return std::nullopt;
  }
  return node.text;
}

/// Reads `then`, which is one word or `dead_letter(TOPIC)`.
void read_then(Context& context, const SectionReader& section, const MemberSpec& member, FailureSpec& failure) {
  const Node* node = section.text("then");
  if (node == nullptr) return;
  static const std::vector<std::pair<std::string, OnRecordFailure>> kFailureWords{
      {"retry", OnRecordFailure::retry},
      {"skip", OnRecordFailure::skip},
      {"crash", OnRecordFailure::crash},
      {"close", OnRecordFailure::close},
      {"dead_letter", OnRecordFailure::dead_letter},
      {"retry_topics", OnRecordFailure::retry_topics},
      {"release", OnRecordFailure::release},
      {"reject", OnRecordFailure::reject}};
  const std::string_view text = trimmed(node->text);
  const std::size_t bracket = text.find('(');
  const std::string word{trimmed(text.substr(0, bracket))};
  std::vector<std::string> words;
  for (const auto& [name, then] : kFailureWords) words.push_back(name);
  const auto found = std::ranges::find(words, word);
  const bool names_topic = bracket != std::string_view::npos;
  if (found == words.end() || (names_topic && (word != "dead_letter" || text.back() != ')'))) {
    const std::string suggestion = hint(word, words);
    context.error(node->place,
                  in_quotes(node->text) + " is not a valid value for 'then'" +
                      (!suggestion.empty() ? suggestion
                       : member.share      ? "; write release, reject, retry, skip, crash, close or dead_letter(TOPIC)"
                                           : "; write retry, skip, crash, close, dead_letter(TOPIC) or retry_topics"));
    return;
  }
  failure.then = kFailureWords[static_cast<std::size_t>(found - words.begin())].second;
  if (!names_topic) return;
  Node topic = *node;
  topic.text = trimmed(text.substr(bracket + 1, text.size() - bracket - 2));
  if (const auto name = read_sink_topic(context, topic, member)) failure.dead_letter = *name;
}

/// Reads a map of offsets, such as `{ orders-0: 37 }` or `{ orders-0: [37, 40] }`.
void read_selected_offsets(Context& context, const Node* partitions, RecordSelection& selection) {
  if (partitions == nullptr) return;
  for (const Field& field : partitions->fields) {
    const auto partition = read_partition(context, field.key, field.place, false);
    if (!partition) continue;
    std::vector<const Node*> offsets{&field.value};
    if (field.value.is_list()) offsets = sound_items(context, field.value);
    for (const Node* offset : offsets) {
      const auto value = read_integer(offset->is_text() ? offset->text : "");
      if (value && *value >= 0)
        selection.places.push_back({partition->topic, partition->partition, *value});
      else
        context.error(offset->place, "an offset must be a whole number, such as { " + field.key + ": 37 }");
    }
  }
}

/// Reads `keys`, `offsets`, `during` and `times`, each with `prefix` before its name.
void read_selection(Context& context, const SectionReader& section, const std::string& prefix,
                    RecordSelection& selection) {
  for (const Node* key : section.items(prefix + "keys")) selection.keys.push_back(key->text);
  read_selected_offsets(context, section.map(prefix + "offsets"), selection);
  if (const auto during = section.get<DurationRange>(prefix + "during")) {
    selection.during = *during;
    if (during->low == during->high)
      section.error(prefix + "during", "'" + prefix + "during' must be a time interval, such as 10s..40s");
  }
  section.read(prefix + "times", selection.times);
}

void read_retry_topics(Context& context, const Node& list, const MemberSpec& member, FailureSpec& failure) {
  if (!list.is_list() || list.items.empty()) {
    context.error(list.place, "'retry_topics' must be a list, such as [{ topic: orders-retry, delay: 10s }]");
    return;
  }
  for (const Node* item : sound_items(context, list)) {
    const SectionReader section(context, *item, "consumers/*/on.failure/retry_topics/*", "retry_topics");
    RetryTopic retry;
    const Node* topic = section.text("topic");
    if (topic == nullptr) {
      if (!section.wrote("topic")) section.error("topic", "a retry topic needs a name, such as topic: orders-retry");
      continue;
    }
    section.read("delay", retry.delay);
    const auto name = read_sink_topic(context, *topic, member);
    if (!name) continue;
    retry.topic = *name;
    const bool duplicate =
        std::ranges::any_of(failure.retry_topics, [&](const RetryTopic& other) { return other.topic == retry.topic; });
    if (duplicate)
      context.error(topic->place,
                    in_quotes(retry.topic) + " is already a retry topic; each attempt needs its own topic");
    else
      failure.retry_topics.push_back(std::move(retry));
  }
}

/// Reports keys that have no effect or that contradict each other.
void check_failure(Context& context, const SectionReader& section, const FailureSpec& failure) {
  const bool stops_consumer = failure.then == OnRecordFailure::crash || failure.then == OnRecordFailure::close;
  const bool retries_forever = failure.then == OnRecordFailure::retry;
  if (failure.then == OnRecordFailure::retry_topics && failure.retry_topics.empty() && !section.wrote("retry_topics"))
    section.error(
        "then",
        "'then: retry_topics' needs a list of topics, such as retry_topics: [{ topic: orders-retry, delay: 10s }]");
  if (failure.then != OnRecordFailure::retry_topics && !failure.retry_topics.empty())
    section.error("then", "'retry_topics' is used only with 'then: retry_topics'; remove 'then' or 'retry_topics'");
  const Node* then = section.text("then");
  const bool names_topic = then != nullptr && then->text.contains('(');  // the topic may be invalid
  if (failure.then == OnRecordFailure::dead_letter && failure.dead_letter.empty() && !names_topic)
    section.error("then", "'then: dead_letter' needs a topic, such as dead_letter(orders-dlt)");
  if (section.has("dead_letter") && failure.then != OnRecordFailure::dead_letter &&
      failure.then != OnRecordFailure::retry_topics)
    section.error("dead_letter", "without retry topics, write then: dead_letter(" + failure.dead_letter + ")");
  if (section.has("restart") && !stops_consumer)
    context.warning(section.field("restart")->place, "'restart' applies only with 'then: crash' or 'then: close'");
  const bool invalid_then = then != nullptr && retries_forever && trimmed(then->text) != "retry";  // already reported
  if (failure.retries > 0 && retries_forever && !invalid_then)
    section.error("retries", "'then: retry' retries forever; with 'retries: " + std::to_string(failure.retries) +
                                 "', choose what happens after the last retry, such as then: skip");
  const bool waits = retries_forever || failure.retries > 0;
  for (const std::string_view key : {"backoff", "backoff.max", "keep.polling"})
    if (section.has(key) && !waits)
      context.no_effect(section.field(key)->place,
                        "this key has no effect without blocking retries; add a number of retries, such as retries: 3");
  if (failure.backoff_max > Duration{} && failure.backoff_max < failure.backoff)
    section.error("backoff.max", "'backoff.max' is below 'backoff'");
}

void read_failure(Context& context, const SectionReader& consumer, MemberSpec& member) {
  FailureSpec& failure = member.failure;
  const Field* field = consumer.field("on.failure");
  if (field != nullptr && field->value.is_text()) {
    consumer.error("on.failure",
                   "'on.failure' must also select the records that fail, as in on.failure: { fail: 1%, then: " +
                       field->value.text + " }");
    return;
  }
  const Node* node = consumer.map("on.failure");
  if (node == nullptr) return;
  failure.given = true;
  const SectionReader section(context, *node, "consumers/*/on.failure", consumer.shown() + ".on.failure");
  failure.unreadable = section.has("fail") && section.field("fail")->value.text == "unreadable";
  const bool has_share = !failure.unreadable && section.read("fail", failure.records.share);
  read_selection(context, section, "fail.", failure.records);
  if (failure.unreadable && !(failure.records == RecordSelection{}))
    section.error("fail", "'fail: unreadable' selects the records by itself; remove the other keys that select them");
  section.read("retries", failure.retries);
  section.read("backoff", failure.backoff);
  section.read("backoff.max", failure.backoff_max);
  section.read("keep.polling", failure.keeps_polling);
  section.read("restart", failure.restart);
  if (const Field* list = section.field("retry_topics")) read_retry_topics(context, list->value, member, failure);
  if (const Node* topic = section.text("dead_letter"))
    if (const auto name = read_sink_topic(context, *topic, member)) failure.dead_letter = *name;
  if (member.share && acknowledges_explicitly(member.config)) failure.then = OnRecordFailure::release;
  if (!failure.retry_topics.empty()) failure.then = OnRecordFailure::retry_topics;
  read_then(context, section, member, failure);
  if (failure.then == OnRecordFailure::crash && !failure.restart) failure.restart = 5s;
  check_failure(context, section, failure);
  failure.records.is_empty = has_share && !failure.records.names_records();
}

/// Reads `pause.above`, such as `1000 records`.
void read_pause(Context& context, const SectionReader& section, WorkerSpec& workers) {
  const Node* node = section.text("pause.above");
  if (node == nullptr) return;
  const std::string_view text = trimmed(node->text);
  const std::size_t blank = std::min(text.find(' '), text.size());
  const std::string_view unit = trimmed(text.substr(blank));
  const auto count = read_integer(text.substr(0, blank));
  if (count && *count > 0 && (unit.empty() || unit == "records" || unit == "record"))
    workers.pause_above = *count;
  else
    context.error(node->place, "'pause.above' must be a number of records, such as 1000 records");
}

void read_workers(Context& context, const SectionReader& consumer, MemberSpec& member) {
  const Field* field = consumer.field("workers");
  if (field == nullptr) return;
  if (field->value.is_text()) {  // workers: 4
    const auto threads = read_integer(field->value.text);
    if (threads && *threads >= 1 && *threads <= 1000)
      member.workers.threads = static_cast<int>(*threads);
    else
      context.error(field->value.place, "'workers' must be a number of threads, or { threads: 4, order: key }");
  } else if (const Node* node = consumer.map("workers")) {
    const SectionReader section(context, *node, "consumers/*/workers", consumer.shown() + ".workers");
    if (!section.wrote("threads"))
      section.error("threads", section.shown() + " needs 'threads': the number of worker threads");
    section.read("threads", member.workers.threads);
    if (const auto order = section.get<std::string>("order"))
      member.workers.order = order == "none"        ? WorkerSpec::Order::none
                             : order == "partition" ? WorkerSpec::Order::partition
                                                    : WorkerSpec::Order::key;
    read_pause(context, section, member.workers);
  }
  if (member.workers.threads > 0 && member.failure.keeps_polling)
    consumer.error("workers", "with worker threads the consumer always keeps polling; remove 'keep.polling'");
}

bool forwards_failed_records(const MemberSpec& member) {
  return member.failure.given && (!member.failure.dead_letter.empty() || !member.failure.retry_topics.empty());
}

}  // namespace

void read_slow_records(Context& context, const SectionReader& consumer, bool has_offsets, SlowRecordSpec& slow) {
  const Node* node = consumer.map("slow.records");
  if (node == nullptr) return;
  slow.given = true;
  const SectionReader section(context, *node, "consumers/*/slow.records", consumer.shown() + ".slow.records");
  const bool has_share = section.read("share", slow.records.share);
  if (!has_offsets && section.has("offsets"))
    return section.error("offsets", "the messages of a queue have no offsets; select them with 'keys' or 'share'");
  read_selection(context, section, "", slow.records);
  section.read("process", slow.process);
  if (!section.wrote("process"))
    section.error("process", "'slow.records' needs the processing time of a slow record, such as process: 30s");
  if (slow.records.names_records()) return;
  const Node* offsets = node->find("offsets");
  const bool has_offset = offsets != nullptr && !(offsets->is_map() && offsets->fields.empty());  // it may be invalid
  if (has_share)
    section.error("share", "with 'share: 0%' no record is slow; remove 'slow.records'");
  else if (!section.wrote("share") && !has_offset && !section.wrote("during"))
    section.error("keys", "'slow.records' must select records with 'share', 'keys', 'offsets' or 'during'");
}

void subscribe_to_retries(MemberSpec& member) {
  for (const RetryTopic& retry : member.failure.retry_topics)
    if (!std::ranges::contains(member.topics, retry.topic)) member.topics.push_back(retry.topic);
}

void check_record_work(const SectionReader& section, const MemberSpec& member) {
  if (member.share && member.commits_own_records())
    section.error("commit", "the worker threads of a share consumer cannot commit each record; write commit: sync");
  if (member.manual && member.config.heartbeats_between_records)
    section.error("process", "'heartbeats: between_records' needs a poll loop; write a processing time for 'process'");
  else if (member.manual && member.one_by_one() && !section.wrote("acknowledge"))
    section.error("process",
                  "'on.failure', 'slow.records', 'workers' and 'deduplicate' need a poll loop, which 'process: manual' "
                  "disables; write "
                  "a processing time instead");
  if (!member.pattern.empty() && !member.failure.retry_topics.empty())
    section.error("pattern", "retry topics need a subscription by name; write 'topics' instead of 'pattern'");
}

void read_record_work(Context& context, const SectionReader& consumer, GroupSpec& group) {
  MemberSpec& member = group.prototype;
  read_failure(context, consumer, member);
  read_slow_records(context, consumer, true, member.slow);
  read_acknowledge(context, consumer, member);
  read_workers(context, consumer, member);
  if (const auto method = consumer.get<std::string>("deduplicate"))
    member.deduplicate = method == "id"       ? Deduplicate::id
                         : method == "offset" ? Deduplicate::offset
                                              : Deduplicate::none;
  if (!group.assign.empty() && !member.failure.retry_topics.empty())
    consumer.error("assign", "retry topics need a subscription; write 'topics' instead of 'assign'");
  check_record_work(consumer, member);
  subscribe_to_retries(member);
}

void add_senders(Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    if (!forwards_failed_records(group.prototype)) continue;
    std::vector<std::string> racks;  // of all members, with those that join
    for (const MemberSpec& member : group.members) racks.push_back(member.rack);
    for (const Entry& entry : scenario.timeline)
      for (const Target& target : entry.targets) {
        if (!entry.is<verbs::Join>() || target.name != group.name) continue;
        const MemberSpec& settings = entry.targets.size() == 1 ? entry.get<verbs::Join>().member : group.prototype;
        for (int left = joining_members(entry, scenario.duration); left > 0; --left)
          racks.push_back(group.new_member(settings, static_cast<int>(racks.size()) + 1).rack);
      }
    const FailureSpec& failure = group.prototype.failure;
    ProducerSpec sender;
    sender.manual_start = true;  // it starts with its consumer
    sender.place = group.place;
    sender.bootstrap = group.bootstrap;
    sender.principal = group.prototype.principal;
    for (const RetryTopic& retry : failure.retry_topics) sender.topics.push_back(retry.topic);
    if (!failure.dead_letter.empty()) sender.topics.push_back(failure.dead_letter);
    for (int number = 1; number <= std::ssize(racks); ++number) {
      sender.member = group.name + "/" + std::to_string(number);
      sender.name = sender.member + kMemberProducerSuffix;
      sender.rack = racks[static_cast<std::size_t>(number) - 1];
      scenario.producers.push_back(sender);
    }
  }
}

}  // namespace kafkasim::sim
