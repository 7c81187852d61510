#include "sim/import/pasted/pasted_text.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/pasted/lines.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr const char* kMisplaced = "not used, because the setting does not belong to the heading above";
constexpr const char* kForeignBlock = "not used, because these are not the settings of a broker, producer or consumer";
constexpr const char* kAmbiguous = "not used, because the settings have no heading and fit several kinds of client";
// A heading ends the previous one even if it is not understood.
constexpr const char* kHeadingWords = "configs for|Configs for| partitions:|PartitionCount|Config values";

bool belongs_to(Section section, std::string_view name) { return find_in_any_release(section, name) != nullptr; }

// Returns the section that has the most of the settings at the start of `statements`, unless several have as many.
std::optional<Section> likely_section(Statements statements, std::initializer_list<Section> candidates) {
  std::optional<Section> best;
  int most = 0;
  for (const Section section : candidates) {
    int count = 0;
    for (const Statement& statement : statements) {
      if (statement.kind != statements.front().kind && statement.kind != Kind::unread) break;
      // An admin client also has retries, so that setting does not identify a producer.
      count += belongs_to(section, statement.name) && statement.name != "retries" ? 1 : 0;
    }
    if (count == most) best.reset();
    if (count > most) best = section;
    most = std::max(most, count);
  }
  return best;
}

// The headings under which the next statement stands.
struct Headings {
  std::string command, topic, group;
  std::string logged_group;  // of the last assignment that names one
  Config* entity = nullptr;
  Section entity_section = Section::topic;
  bool has_synonyms = false;
  bool in_block = false;  // the last of Text::blocks
  bool in_file = false;   // the last of Text::files
  bool is_foreign = false;
  bool is_ambiguous = false;  // the settings have no heading, and their names do not replace it
  bool is_doubtful = false;   // a setting did not fit the heading, so the next heading may be missing
  bool has_table = false;     // below the line that names `group`
};

// The part of a log from one start of a Spring Boot application to the next.
struct ApplicationRun {
  const Statement* start = nullptr;  // its name is that of the application
  std::set<std::string> groups;
  bool has_producer = false;
};

// Each add function returns the warning for its statement, or kUsed.
class Collector {
 public:
  Collector(const std::string& path, Text& found) : path_{path}, found_{found} {}

  void collect(Statements statements) {
    for (int source = 0; !statements.empty(); statements = statements.subspan(1)) {
      const Statement& statement = statements.front();
      if (source != 0 && source != statement.source) under_ = {};
      source = statement.source;
      if (statement.last_line > statement.first_line) warn(statement, "joined, because the text seems to be wrapped");
      if (const auto topic = topic_without_name(statements)) {
        warn(statement,
             "the partition count is assumed to belong to topic " + topic->name + "; other text is not used");
        warn(statement, add_topic(*topic));
        continue;
      }
      warn(statement, statement.problem);
      warn(statement, forget_earlier_start(statement));
      warn(statement, add(statements));
      warn(statement, forget_earlier_producers(statement));
      if (!statement.settings.empty()) line_of_value_ = statement.last_line;
    }
    for (const auto& [origin, runs] : runs_) warn_of_earlier_groups(runs);
  }

 private:
  void warn(const Statement& statement, const std::string& reason) {
    if (!reason.empty()) found_.warnings.push_back({path_, reason, statement.first_line, statement.last_line});
  }

  [[nodiscard]] std::string add(Statements statements) {
    const Statement& statement = statements.front();
    switch (statement.kind) {
      case Kind::unread:
        if (has_any(statement.value, kHeadingWords)) under_ = {};
        break;
      case Kind::command:
        if (has_any(statement.value, "kafka|cat |grep |logs |.properties")) under_ = {};
        [[fallthrough]];
      case Kind::options:
        under_.command += " " + statement.value;
        return kUsed;
      case Kind::caption:
        under_ = {};
        under_.command = statement.name;
        return kUsed;
      case Kind::topic:
        return add_topic(statement);
      case Kind::partition:
        return collect_partition(statement, under_.topic, found_);
      case Kind::metadata:
        found_.broker_count = std::max(found_.broker_count, id_in(statement.value));
        return kUsed;
      case Kind::topic_count:
        return check_topic_count(statements);
      case Kind::broker:
        found_.brokers[id_in(statement.value)];
        return kUsed;
      case Kind::entity:
        select_entity(statement.value, statement.name);
        return add_to_entity(statement, &Config::set);
      case Kind::described_setting:
        return add_described_setting(statements);
      case Kind::table_header:
        if (std::exchange(under_.has_table, true)) under_.group.clear();
        table_ = statement.first_line;
        return kUsed;
      case Kind::table_row:
        return collect_row(statement.fields, under_.group.empty() ? option("--group") : under_.group, table_,
                           under_.command.contains("kafka-share-groups"), found_);
      case Kind::group_notice:
        under_.group = statement.name;
        under_.has_table = false;
        found_.groups[statement.name];
        return kUsed;
      case Kind::log_header:
        return add_log_header(statement);
      case Kind::logged_setting:
        if (under_.command.contains(".properties") && has_any(under_.command, "cat |grep "))
          return add_property(statements);
        return add_logged_setting(statements);
      case Kind::version:
      case Kind::stated_version:
        return add_version(statement);
      case Kind::application_start:
        under_ = {};
        runs_[origin_of(statement)].push_back({&statement, {}});
        return kUsed;
      case Kind::subscription:
        return collect_subscription(statement, origin_of(statement), found_);
      case Kind::assignment:
        if (!statement.name.empty()) under_.logged_group = statement.name;
        collect_assignment(statement, under_.logged_group, origin_of(statement), found_);
        return kUsed;
      case Kind::property:
        return add_property(statements);
    }
    if (line_of_value_ > 0 && statement.first_line <= line_of_value_ + 1)
      return "text after a setting is not understood; check that the value is complete";
    return "not understood";
  }

  ApplicationRun* run_of(const Statement& statement) {
    const auto runs = runs_.find(origin_of(statement));
    return runs == runs_.end() ? nullptr : &runs->second.back();
  }

  // Spring creates a producer for the first record, so a run without a producer replaces none.
  std::string forget_earlier_producers(const Statement& statement) {
    ApplicationRun* const run = run_of(statement);
    if (run == nullptr || !under_.in_block || found_.blocks.back().section != Section::producer) return kUsed;
    const std::string& application = found_.blocks.back().application = run->start->name;
    if (std::exchange(run->has_producer, true)) return kUsed;
    const auto is_earlier = [&](const LogBlock& block) {
      return block.section == Section::producer && block.origin == origin_of(statement) &&
             (block.application.empty() || block.application == application);
    };
    const auto open = std::prev(found_.blocks.end());
    const auto end = std::remove_if(found_.blocks.begin(), open, is_earlier);
    if (end == open) return kUsed;
    found_.blocks.erase(end, open);
    return "the application has started again, so this producer replaces its producers above; "
           "pass the logs of several instances as separate files";
  }

  // The last run may have ended before a listener started, so a group that it lacks stays in the scenario.
  void warn_of_earlier_groups(const std::vector<ApplicationRun>& runs) {
    std::map<std::string, const ApplicationRun*> last_of_application, last_of_group;
    for (const ApplicationRun& run : runs)
      for (const std::string& group : run.groups) last_of_application[run.start->name] = last_of_group[group] = &run;
    for (const auto& [group, run] : last_of_group)
      if (const ApplicationRun* last = last_of_application[run->start->name]; last != run)
        warn(*last->start, "this start has no member of group " + group + "; remove the group if it no longer runs");
  }

  // The client ids can change from one start of an application to the next, so equal ids do not find the same member.
  std::string forget_earlier_start(const Statement& statement) {
    std::string name;
    if (statement.kind == Kind::subscription || statement.kind == Kind::assignment) name = statement.name;
    if (name.empty() && under_.in_block) name = value_in(statement.settings, "group.id");
    const std::string origin = origin_of(statement);
    ApplicationRun* const run = run_of(statement);
    if (name.empty() || run == nullptr || !run->groups.insert(name).second) return kUsed;
    std::size_t forgotten = std::erase_if(found_.blocks, [&](const LogBlock& block) {
      const bool is_open = under_.in_block && &block == &found_.blocks.back();
      return !is_open && block.origin == origin && value_in(block.config, "group.id") == name;
    });
    if (const auto known = found_.groups.find(name); known != found_.groups.end()) {
      Group& group = known->second;
      const auto is_own = [&](const std::string& client) { return client.starts_with(origin + " "); };
      for (ByMember* topics : {&group.subscribed, &group.assigned})
        forgotten += std::erase_if(*topics, [&](const auto& entry) { return is_own(entry.first); });
      for (auto* clients : {&group.logged_clients, &group.static_members}) std::erase_if(*clients, is_own);
    }
    return forgotten == 0 ? kUsed
                          : "the application has started again, so this member replaces those of its group above; "
                            "pass the logs of several instances as separate files";
  }

  std::string option(const std::string& flag) const {
    for (const char* separator : {" ", "="})
      if (std::string value{before(after(under_.command, flag + separator), " ")}; !value.empty()) {
        std::erase(value, '"');
        std::erase(value, '\'');
        return consists_of(value, kNameLetters) ? value : "";
      }
    return "";
  }

  std::string add_topic(const Statement& statement) {
    under_ = {};
    if (value_in(statement.fields, "partitions") == "0") return "not used, because the topic has no partitions";
    under_.topic = statement.name;
    return collect_topic(statement, found_);
  }

  void select_entity(const std::string& type, const std::string& name) {
    under_ = {};
    if (type == "topic" || type == "topics") {
      under_.entity = &found_.topics[name].config;
    } else if (type == "broker" || type == "brokers") {
      under_.entity = id_in(name) >= 0 ? &found_.brokers[id_in(name)].config : &found_.cluster_defaults;
      under_.entity_section = Section::broker;
    }
    under_.is_foreign = under_.entity == nullptr;
  }

  std::string add_to_entity(const Statement& statement, Settings Config::*part) const {
    if (under_.entity == nullptr) return "not used, because these are not the settings of a topic or a broker";
    const bool is_reset = part == &Config::listed && under_.entity->set.erase(statement.name) > 0;
    return overwrite(statement.settings, under_.entity->*part) || is_reset ? kReplaces : kUsed;
  }

  // `grep` removes the heading. The command or the names of the settings then show what they belong to.
  std::string infer_entity(Statements statements) {
    std::string type = option("--entity-type");
    std::string name = option("--entity-name") + option("--topic") + option("--broker");
    const bool is_named = !name.empty() || has_any(under_.command, "--entity-default|--broker-defaults");
    if (under_.command.contains("--topic")) type = "topic";
    if (under_.command.contains("--broker")) type = "broker";
    if (type.empty())
      type = section_name(likely_section(statements, {Section::topic, Section::broker}).value_or(Section::topic));
    if (name.empty() && type.starts_with("topic"))
      name = found_.topics.size() == 1 ? found_.topics.begin()->first : "unnamed";
    select_entity(type, name);
    if (is_named || under_.is_foreign) return kUsed;
    if (name.empty()) under_.entity = &found_.brokers[kUnknownBroker].config;
    return "the settings have no heading, and are assumed to belong to " +
           (name.empty() ? "a broker" : "topic " + name);
  }

  std::string add_described_setting(Statements statements) {
    const Statement& statement = statements.front();
    if (under_.entity == nullptr && !under_.is_foreign) warn(statement, infer_entity(statements));
    under_.has_synonyms = true;
    if (is_misplaced(under_.entity_section, statement)) return kMisplaced;
    // A value without a source need not be the default: retention.ms has none if it comes from log.retention.hours.
    const bool is_default = statement.value == "DEFAULT_CONFIG";
    if (is_default && !is_modelled(under_.entity_section, statement.name) && statement.name != kProtocolVersion)
      return kUsed;
    return add_to_entity(statement, is_default || statement.value.empty() ? &Config::listed : &Config::set);
  }

  static bool is_misplaced(Section section, const Statement& statement) {
    if (belongs_to(section, statement.name)) return false;
    for (const Section other : {Section::broker, Section::topic, Section::producer, Section::consumer})
      if (is_modelled(other, statement.name)) return true;
    return false;
  }

  void begin_block(Section section, const Statement& statement) {
    under_ = {};
    under_.in_block = true;
    found_.blocks.push_back({section, {}, "", origin_of(statement), false, ""});
  }

  std::string origin_of(const Statement& statement) const { return path_ + ":" + std::to_string(statement.source); }

  std::string add_log_header(const Statement& statement) {
    under_ = {};
    if (statement.name == "Kafka") begin_block(Section::broker, statement);
    if (statement.name == "Producer") begin_block(Section::producer, statement);
    if (statement.name == "Consumer" || statement.name == "ShareConsumer") begin_block(Section::consumer, statement);
    if (statement.name == "ShareConsumer") found_.blocks.back().is_share = true;
    under_.is_foreign = !under_.in_block;
    return under_.is_foreign ? kForeignBlock : kUsed;
  }

  std::string add_logged_setting(Statements statements) {
    const Statement& statement = statements.front();
    if (under_.is_foreign) return kForeignBlock;
    if (under_.is_ambiguous) return kAmbiguous;
    if (!under_.in_block) {
      if (!is_known_setting(statement.name)) return "not understood";
      const auto section = likely_section(statements, {Section::producer, Section::consumer, Section::broker});
      under_.is_ambiguous = !section;
      if (!section) return kAmbiguous;
      begin_block(*section, statement);
      warn(statement,
           "the settings have no heading, and are assumed to belong to a " + std::string{section_name(*section)});
    }
    LogBlock& block = found_.blocks.back();
    if (is_misplaced(block.section, statement)) {
      under_.is_doubtful = true;
      return kMisplaced;
    }
    for (const auto& [name, value] : statement.settings)
      if (block.config.try_emplace(name, value).first->second != value) {
        under_.is_doubtful = true;
        return "not used, because the setting has another value above";
      }
    return under_.is_doubtful ? "read as a part of the log above, but a heading may be missing" : kUsed;
  }

  // A process logs its version after its settings.
  std::string add_version(const Statement& statement) {
    const std::string version = kafka_version_of_client(statement.value);
    if (version.empty()) return "the version is not understood";
    if (statement.kind == Kind::stated_version) {
      const std::string earlier = std::exchange(found_.stated_version, version);
      return earlier.empty() || earlier == version ? kUsed : kReplaces;
    }
    under_ = {};
    LogBlock* const block = found_.blocks.empty() ? nullptr : &found_.blocks.back();
    if (block != nullptr && block->section == Section::broker && block->origin == origin_of(statement) &&
        block->version.empty())
      block->version = version;
    else
      found_.client_versions.insert(version);
    return kUsed;
  }

  std::string add_property(Statements statements) {
    const Statement& statement = statements.front();
    if (statement.settings.empty()) return statement.problem;
    if (under_.in_block && !under_.in_file && belongs_to(found_.blocks.back().section, statement.name)) {
      warn(statement, "read as a part of the log above");
      return add_logged_setting(statements);
    }
    if (under_.command.contains("kafka-configs")) warn(statement, infer_entity(statements));
    if (under_.entity != nullptr && !under_.has_synonyms && belongs_to(under_.entity_section, statement.name))
      return add_to_entity(statement, &Config::set);
    const std::string_view path = before(under_.command, ".properties");
    const bool is_named = path.size() < under_.command.size() && !under_.command.contains(" --describe");
    if (!std::exchange(under_.in_file, true)) {
      const std::string name{path.substr(path.find_last_not_of(kNameLetters) + 1)};  // kAbsent + 1 = 0
      found_.files.push_back({path_, "", is_named ? name + ".properties" : "the pasted text", ".properties", {}});
      line_of_file_ = 1;
    }
    // The lines keep their numbers for the warnings of the file's reader.
    std::string& text = found_.files.back().text;
    const int gap = statement.first_line - std::exchange(line_of_file_, statement.first_line + 1);
    text.append(static_cast<std::size_t>(std::max(gap, 0)), '\n').append(statement.name + "=" + statement.value + "\n");
    return is_named ? kUsed : "read as a properties file";
  }

  const std::string& path_;
  Text& found_;
  std::map<std::string, std::vector<ApplicationRun>> runs_;  // by origin
  Headings under_;
  int table_ = 0, line_of_value_ = 0, line_of_file_ = 0;
};

}  // namespace

bool overwrite(const Settings& settings, Settings& target) {
  bool differs = false;
  for (const auto& [name, value] : settings) {
    differs = differs || (target.contains(name) && target[name] != value);
    target[name] = value;
  }
  return differs;
}

void collect(const std::string& path, const std::vector<Statement>& statements, Text& found) {
  for (auto& [name, group] : found.groups) group.table = group.owned_table = -1;
  found.paths.push_back(path);
  Collector{path, found}.collect(statements);
}

}  // namespace kafkasim::sim::pasted
