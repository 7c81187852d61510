#include "sim/import/pasted/statement.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/imported_config.hpp"
#include "sim/import/pasted/lines.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr const char* kIncomplete = "the end of the line is missing";

// --- values ---------------------------------------------------------------------------------------------------------

bool is_setting_name(std::string_view name) {
  return consists_of(name, kNameLetters) && name.front() >= 'a' && (name.contains(".") || is_known_setting(name));
}

// The range of a number depends on the release, so ImportedConfig checks it later.
bool has_form_of(const KafkaSetting& setting, std::string_view value) {
  if (setting.type == SettingType::boolean) return lower_case(value) == "true" || lower_case(value) == "false";
  if (setting.type == SettingType::number) return consists_of(value, "0123456789.E-");
  if (setting.type != SettingType::string && setting.type != SettingType::list)
    return consists_of(value.substr(value.starts_with('-') ? 1 : 0), kDigits);
  if (!setting.is_modelled()) return true;
  return !has_any(value, "=|...") &&
         (value.empty() ? setting.type == SettingType::list || !setting.valid.starts_with('[')
                        : check_setting(setting, value).empty());
}

// Every value passes here. A malformed one may be cut off, or joined with a secret.
void put_setting(Statement& statement, const std::string& name, const std::string& value) {
  const bool is_unset = value == "null";
  bool is_known = false;
  bool is_valid = is_unset;
  for (const Section section : {Section::broker, Section::topic, Section::producer, Section::consumer})
    if (const KafkaSetting* setting = find_setting(section, name)) {
      is_known = true;
      is_valid = is_valid || has_form_of(*setting, value);
    }
  if (is_valid || !is_known)
    statement.settings[name] = is_unset ? "" : value;
  else
    statement.problem += (statement.problem.empty() ? "" : "; ") + name + " has an incomplete or invalid value";
}

// Reads "a=1,b=compact,delete". A comma can be part of a value.
void take_setting_list(Cursor& cursor, Statement& statement) {
  if (!cursor.rest().contains("=") || !is_setting_name(before(cursor.rest(), "="))) return;
  const std::string list = cursor.take_list();
  if (list.ends_with(',')) statement.problem = kIncomplete;
  Settings settings;
  std::string name;
  for (const std::string& item : list_items(list))
    if (item.contains("=") && is_setting_name(before(item, "="))) {
      name = before(item, "=");
      settings[name] = after(item, "=");
    } else if (item == "...") {
      statement.problem = "some settings are missing";
    } else {
      settings[name] += "," + item;
    }
  for (const auto& [key, value] : settings) put_setting(statement, key, value);
}

// --- kafka-topics and kcat ------------------------------------------------------------------------------------------

bool take_broker_list(Cursor& cursor, Statement& statement) {
  for (const std::string label : {"Replicas", "Isr", "ISR", "Elr", "LastKnownElr", "Offline", "Observers",
                                  "LiveObservers", "Adding Replicas", "Removing Replicas"})
    if (!statement.fields.contains(lower_case(label)) && cursor.take(label + ":"))
      return cursor.take("N/A") || cursor.take("@", &statement.fields[lower_case(label)]);
  return false;
}

Kind read_topic_line(Cursor& cursor, const Preceding&, Statement& statement) {
  const bool has_name = cursor.take("Topic: %", &statement.name);
  if (cursor.take("TopicId:") && !cursor.rest().starts_with("Partition")) cursor.take("*");
  if (has_name && cursor.take("PartitionCount: #", &statement.fields["partitions"])) {
    if (!cursor.take("ReplicationFactor: #", &statement.fields["replicas"])) statement.problem = kIncomplete;
    if (cursor.take("Configs:")) take_setting_list(cursor, statement);
    cursor.take("MarkedForDeletion: %");
    return Kind::topic;
  }
  if (!cursor.take("Partition: #", &statement.value) || !cursor.take("Leader: %")) return Kind::unread;
  while (take_broker_list(cursor, statement)) {
  }
  cursor.take("MarkedForDeletion: %");
  // Only the next label shows that the list of replicas is complete.
  return statement.fields.contains("isr") ? Kind::partition : Kind::unread;
}

Kind read_kcat_line(Cursor& cursor, const Preceding&, Statement& statement) {
  if (cursor.take("# brokers:", &statement.value)) return Kind::metadata;
  if (cursor.take("# topics:", &statement.value)) return Kind::topic_count;
  if (cursor.take("Metadata for")) {
    cursor.take_until("(");
    return cursor.take("(from broker %:") && cursor.take_until(" ").ends_with("):") ? Kind::metadata : Kind::unread;
  }
  if (cursor.take("broker # at", &statement.value)) {
    const bool has_port = cursor.take_until(" (").contains(":");
    cursor.take("(controller)");
    return has_port || cursor.at_end() ? Kind::broker : Kind::unread;
  }
  if (cursor.take("topic \"%\"", &statement.name))
    return cursor.take("with # partitions:", &statement.fields["partitions"]) ? Kind::topic : Kind::unread;
  const bool is_partition = cursor.take("partition #,", &statement.value) &&
                            cursor.take("leader %, replicas: @,", &statement.fields["replicas"]) &&
                            cursor.take("isrs: @", &statement.fields["isr"]);
  cursor.take(", Broker: % not available");
  return is_partition ? Kind::partition : Kind::unread;
}

// --- kafka-configs --------------------------------------------------------------------------------------------------

// "Dynamic configs for topic orders are:", or with --zookeeper "Configs for topic 'orders' are a=1,b=2".
Kind read_entity(Cursor& cursor, const Preceding&, Statement& statement) {
  if (!cursor.take("Configs for") && !cursor.take("SCRAM credential configs for") && !cursor.take("% configs for") &&
      !cursor.take("Default config for"))
    return Kind::unread;
  if (!cursor.take("%", &statement.value)) return Kind::unread;
  cursor.take(":");
  if (!cursor.take("in the cluster are") && !cursor.take("* are", &statement.name)) return Kind::unread;
  std::erase(statement.name, '\'');
  if (!cursor.take(":") || !cursor.rest().contains(" ")) take_setting_list(cursor, statement);
  return Kind::entity;
}

// "NAME=VALUE sensitive=false synonyms={SOURCE:NAME=VALUE, ...}". The first source is the one that applies.
Kind read_described_setting(Cursor& cursor, const Preceding&, Statement& statement) {
  if (!cursor.take("%=", &statement.name) || !is_setting_name(statement.name)) return Kind::unread;
  std::vector<std::string> words;
  while (!cursor.take("sensitive=")) {
    if (cursor.at_end()) return Kind::unread;
    words.push_back(cursor.take_until(" "));
  }
  if (cursor.take("false"))
    put_setting(statement, statement.name, joined(words, " "));
  else if (!cursor.take("true"))
    return Kind::unread;
  if (cursor.take("synonyms={")) {
    statement.value = before(cursor.take_until("}"), ":");
    if (!cursor.take("}")) statement.problem = kIncomplete;
  }
  return Kind::described_setting;
}

// --- logs -----------------------------------------------------------------------------------------------------------

Kind read_logged_setting(Cursor& cursor, const Preceding&, Statement& statement) {
  statement.name = cursor.take_until(" ");
  if (cursor.take_until(" ") != "=" || !is_setting_name(statement.name)) return Kind::unread;
  std::string value;
  if (cursor.take("[")) {
    const std::string list = cursor.take_until("]");
    if (!cursor.take("]")) return Kind::unread;
    std::vector<std::string> items;
    for (const std::string& item : list_items(list))
      items.emplace_back(item.starts_with("class ") ? after(item, " ") : item);
    value = joined(items, ",");
    statement.value = "[" + list + "]";
  } else if (!begins_with_any(cursor.rest(), "(|\",|\"}")) {
    if (cursor.rest().starts_with("class ")) statement.value = cursor.take_until(" ") + " ";
    value = cursor.rest().contains("\"") ? cursor.take_until(" \"") : cursor.take_list();
    statement.value += value;
  }
  put_setting(statement, statement.name, statement.value == "[hidden]" ? "null" : value);
  return Kind::logged_setting;
}

Kind read_message(Cursor& cursor, const Preceding& preceding, Statement& statement) {
  // The "Spring-" of "Spring-Kafka version" is not the prefix of a logger.
  const bool ends_other_name = preceding.prefix.ends_with('-') && preceding.prefix.find_first_of(kDigits) == kAbsent &&
                               !has_any(preceding.prefix, "INFO|AppInfoParser");
  if (!ends_other_name && cursor.take("Kafka version : %", &statement.value)) return Kind::version;
  if (cursor.take("Consumer group '")) {
    statement.name = cursor.take_until("'");
    return cursor.take("' has no active members") || cursor.take("' is rebalancing") ? Kind::group_notice
                                                                                     : Kind::unread;
  }
  if (!cursor.take("% values:", &statement.name) || !statement.name.ends_with("Config")) return Kind::unread;
  statement.name.resize(statement.name.rfind("Config"));
  return Kind::log_header;
}

// --- the shell ------------------------------------------------------------------------------------------------------

Kind read_property(Cursor& cursor, const Preceding&, Statement& statement) {
  if (!cursor.take("%=", &statement.name) || !is_setting_name(statement.name)) return Kind::unread;
  statement.value = cursor.take_until("\\");
  if (assigns_setting(statement.value)) return Kind::unread;
  put_setting(statement, statement.name, statement.value);
  return Kind::property;
}

Kind read_command(Cursor& cursor, const Preceding&, Statement& statement) {
  const bool is_option = cursor.rest().starts_with("--") && !is_noise(cursor.rest());
  if (!is_option && !is_command(cursor.rest())) return Kind::unread;
  statement.value = cursor.take_until("");
  if (has_any(statement.value, "--create|--alter|--delete") || assigns_setting(statement.value))
    statement.problem = "the effect of this command is not imported";
  return is_option ? Kind::options : Kind::command;
}

// --- the starts of statements ---------------------------------------------------------------------------------------

// A text that is quick to find, and the patterns with which a statement continues after it.
constexpr std::pair<std::string_view, std::string_view> kFirstWords[] = {
    {"Topic:", " "},
    {"Metadata for ", "all topics|* (from"},
    {"broker ", "# at %:#"},
    {"topic \"", "%\" with"},
    {"partition ", "#, leader %, r"},
    {"All configs for ", " "},
    {"Dynamic configs for ", " "},
    {"Default config", "s for|for"},
    {"Configs for ", " "},
    {"GROUP", "TOPIC|, TOPIC|CONSUMER-ID|COORDINATOR"},
    {"TOPIC PARTITION", " "},
    {"Consumer group '", " "},
    {"Kafka version", ": #"},
    {"Subscribed to ", "topic(s):|topics:|partition(s):|pattern:"},
    {"Subscribing to regular expression ", " "},
    {"Assigned to partition(s):", " "}};

// Returns the start of the name that ends at `end`. The "12-" of `grep -n` is not part of it.
std::size_t start_of_name(std::string_view text, std::size_t end) {
  const std::size_t start = text.substr(0, end).find_last_not_of(kNameLetters) + 1;  // kAbsent + 1 = 0
  return Cursor{text.substr(start, end - start)}.take("#-") ? text.find('-', start) + 1 : start;
}

// Returns the start of the statement whose first word is followed by the mark at `at`, or kAbsent.
std::size_t start_before_mark(std::string_view text, std::string_view mark, std::size_t at) {
  if (mark == " sensitive=") {
    const std::size_t word = text.substr(0, at).find_last_of(" }") + 1;
    at = text.substr(0, at).find('=', word);
    if (at == kAbsent) return kAbsent;
  }
  const std::size_t start = start_of_name(text, at);
  const std::string_view name = text.substr(start, at - start);
  if (mark == "Config values:") return start + name.find_last_of(".-") + 1;
  if (mark.ends_with(':')) return id_in(name) >= 0 ? start : kAbsent;
  return is_setting_name(name) ? start : kAbsent;
}

}  // namespace

std::vector<std::size_t> statement_starts(std::string_view text) {
  std::vector<std::size_t> starts;
  for (const auto& [words, patterns] : kFirstWords)
    for (std::size_t at = text.find(words); at != kAbsent; at = text.find(words, at + 1))
      if (begins_with_any(text.substr(at + words.size()), patterns) && !text.substr(0, at).ends_with("GROUP "))
        starts.push_back(at);
  for (const std::string_view mark : {" =", " sensitive=", "Config values:", " brokers:", " topics:"})
    for (std::size_t at = text.find(mark); at != kAbsent; at = text.find(mark, at + 1))
      if (const std::size_t start = start_before_mark(text, mark, at); start != kAbsent) starts.push_back(start);
  std::ranges::sort(starts);
  return starts;
}

Statement take_statement(Cursor& cursor, const Preceding& preceding) {
  for (Reader* reader :
       {read_topic_line, read_logged_setting, read_described_setting, read_kcat_line, read_entity, read_message,
        read_subscription_line, read_table_header, read_table_row, read_property, read_command}) {
    Cursor advanced = cursor;
    Statement statement;
    statement.kind = reader(advanced, preceding, statement);
    if (statement.kind == Kind::unread) continue;
    cursor = advanced;
    return statement;
  }
  return {};
}

}  // namespace kafkasim::sim::pasted
