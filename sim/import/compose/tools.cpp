#include "sim/import/compose/tools.hpp"

#include <algorithm>
#include <ranges>

#include "sim/common/util/strings.hpp"

namespace kafkasim::sim::compose {
namespace {

constexpr std::size_t kMaxCreatedTopics = 2'000;
constexpr std::string_view kOptionsWithoutValue =
    "--create --alter --delete --list --describe --if-not-exists --if-exists --force --add --remove --producer "
    "--consumer --idempotent --cluster --entity-default --user-defaults --client-defaults --broker-defaults -v";
constexpr std::string_view kConnectionOptions =
    "--bootstrap-server --bootstrap-controller --zookeeper --command-config --brokers -X --authorizer-properties "
    "--if-not-exists --if-exists --force --password --sasl-mechanism -v";

// Splits "a=1,b=[x,y]" at the commas outside of brackets, and removes the brackets.
Words config_entries(std::string_view text) {
  Words entries(1);
  bool in_brackets = false;
  for (const char c : text)
    if (c == '[' || c == ']')
      in_brackets = c == '[';
    else if (c == ',' && !in_brackets)
      entries.emplace_back();
    else
      entries.back() += c;
  return entries;
}

// One call of a tool. It lists the options that no function has taken.
class ToolCall {
 public:
  ToolCall(std::string tool, const Words& arguments, const std::string& local_host, ImportedConfig& imported)
      : tool_{std::move(tool)}, imported_{imported} {
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      const std::string word{trimmed(arguments[i])};
      const std::size_t equals = word.find('=');
      if (!word.starts_with('-')) {
        if (!word.empty()) operands_.push_back(word);
      } else if (equals != std::string::npos) {
        options_[word.substr(0, equals)].push_back(word.substr(equals + 1));
      } else {
        const bool has_value =
            !has_word(kOptionsWithoutValue, word) && i + 1 < arguments.size() && !arguments[i + 1].starts_with("--");
        options_[word].push_back(has_value ? arguments[++i] : "");
      }
    }
    std::string address = take_last("--bootstrap-server --broker-list --brokers");
    if (!local_host.empty() && has_any_part(address, "localhost 127.0.0.1"))
      address = local_host + address.substr(std::min(address.find(':'), address.size()));
    if (is_determined(address)) cluster_.bootstrap = address;
  }

  // Returns whether the call changes the cluster.
  bool read() {
    const bool is_rpk = tool_ == "rpk" && operands_.size() > 2 && operands_[0] == "topic" && operands_[1] == "create";
    if (is_rpk)
      for (const std::string& name : Words{operands_.begin() + 2, operands_.end()}) create_topic(name);
    else if (tool_ == "kafka-topics" && has("--create"))
      create_topic(take_last("--topic"));
    else if (tool_ == "kafka-topics" && has("--alter"))
      alter_topic(take_last("--topic"));
    else if (tool_ == "kafka-topics" && has("--delete"))
      delete_topic(take_last("--topic"));
    else if (tool_ == "kafka-configs" && has("--alter"))
      alter_entity();
    else if (tool_ == "kafka-acls" && has("--add"))
      add_acls();
    else
      return list_call();
    for (const auto& option : options_)
      if (!taken_.contains(option.first) && !has_word(kConnectionOptions, option.first))
        imported_.omit(tool_ + " " + printable_name(option.first), "this option is not imported");
    if (!is_rpk && !operands_.empty())
      imported_.omit(tool_, "the call has further arguments, for example from an unknown variable");
    return true;
  }

 private:
  Words take(std::string_view names) {
    Words values;
    for (const std::string& name : list_items(names, " "))
      if (const auto option = options_.find(name); option != options_.end()) {
        taken_.insert(name);
        values.append_range(option->second);
      }
    return values;
  }

  std::string take_last(std::string_view names) {
    const Words values = take(names);
    return values.empty() ? "" : values.back();
  }

  bool has(std::string_view names) { return !take(names).empty(); }

  bool list_call() {
    const bool only_reads = has("--list --describe --version") ||
                            has_word("kafka-broker-api-versions kafka-storage kafka-cluster kafka-ready", tool_) ||
                            (tool_.ends_with("cat") && has("-L"));
    if (only_reads)
      imported_.omit(tool_ + " calls that change no topic or setting", "", OmissionKind::irrelevant);
    else
      imported_.omit(tool_, "this command is not imported");
    return false;
  }

  std::string number_of(std::string_view names) {
    const std::string text = take_last(names);
    if (text.empty() || text == "-1") return "";
    if (parse_count(text, 1'000'000) > 0) return std::string{trimmed(text)};
    imported_.omit(tool_ + " " + list_items(names, " ")[0],
                   is_determined(text) ? "not a positive number"
                                       : "its value comes from a variable or command; write the value in the file");
    return "";
  }

  void set_config(ImportedTopic& topic, const std::string& entry) {
    const std::size_t equals = entry.find('=');
    if (equals == std::string::npos) return imported_.omit(tool_ + " --config", "not in the form NAME=VALUE");
    const std::string name = printable_name(std::string{trimmed(entry.substr(0, equals))});
    topic.config.erase(name);
    imported_.add_setting(Section::topic, name, if_determined(entry.substr(equals + 1)), name, topic.config);
  }

  void configure(ImportedTopic& topic) {
    if (const std::string count = number_of("--partitions -p"); !count.empty()) topic.partitions = count;
    for (const std::string& entry : take(tool_ == "rpk" ? "--topic-config --config -c" : "--config"))
      set_config(topic, entry);
    for (const std::string& list : take("--add-config"))
      for (const std::string& entry : config_entries(list)) set_config(topic, entry);
    for (const std::string& list : take("--delete-config"))
      for (const std::string& name : list_items(list, ",")) topic.config.erase(name);
  }

  void read_assignment(ImportedTopic& topic) {
    for (const std::string& partition : list_items(take_last("--replica-assignment"), ",")) {
      std::vector<int>& replicas = topic.assignment.emplace_back();
      for (const std::string& id : list_items(partition, ":"))
        replicas.push_back(id == "0" ? 0 : parse_count(id, 1'000'000'000) == 0 ? -1 : parse_count(id, 1'000'000'000));
      if (replicas.empty() || replicas.size() != topic.assignment[0].size() || std::ranges::contains(replicas, -1)) {
        topic.assignment.clear();
        return imported_.omit(tool_ + " --replica-assignment", "not lists of broker ids with the same length");
      }
    }
    if (topic.assignment.empty()) return;
    topic.partitions = std::to_string(topic.assignment.size());
    topic.replicas = std::to_string(topic.assignment[0].size());
  }

  void create_topic(const std::string& name) {
    ImportedTopic topic{name, "", number_of("--replication-factor --replicas -r"), {}, {}, cluster_, imported_.place};
    configure(topic);
    read_assignment(topic);
    const std::string written = tool_ + (tool_ == "rpk" ? " topic create" : " --create");
    if (name.empty() || !is_determined(name))
      return imported_.omit(written, "the topic name comes from a variable or command; write the name in the file");
    if (imported_.topics.size() >= kMaxCreatedTopics) return imported_.omit(written, "there are too many topics");
    const ImportedTopic* existing = find_topic(name);
    if (existing == nullptr || existing->cluster.bootstrap != cluster_.bootstrap)
      imported_.topics.push_back(std::move(topic));
    else
      imported_.omit("second creation of topic " + name, "the topic exists already", OmissionKind::unused);
  }

  // Prefers the topic that was created through the same address.
  ImportedTopic* find_topic(const std::string& name) {
    ImportedTopic* found = nullptr;
    for (ImportedTopic& topic : imported_.topics)
      if (topic.name == name && (found == nullptr || topic.cluster.bootstrap == cluster_.bootstrap)) found = &topic;
    return found;
  }

  void alter_topic(const std::string& name) {
    ImportedTopic* topic = find_topic(name);
    if (topic == nullptr) return imported_.omit(tool_ + " --alter", "no earlier command creates the topic");
    configure(*topic);
    if (topic->assignment.empty() || topic->partitions == std::to_string(topic->assignment.size())) return;
    topic->assignment.clear();
    imported_.omit("kafka-topics --replica-assignment", "a later command adds partitions");
  }

  void delete_topic(const std::string& name) {
    if (const ImportedTopic* topic = find_topic(name))
      imported_.omit(tool_ + " --delete", "the scenario keeps the topic " + topic->name);
    else
      imported_.omit(tool_ + " --delete", "a simulation starts without earlier topics", OmissionKind::irrelevant);
  }

  ImportedUser& user_named(const std::string& principal) {
    for (ImportedUser& user : imported_.users)
      if (user.principal == principal && user.cluster.bootstrap == cluster_.bootstrap) return user;
    return imported_.users.emplace_back(ImportedUser{principal, {}, {}, cluster_});
  }

  void alter_entity() {
    Words types = take("--entity-type");
    for (const char* type : {"topic", "user", "client", "broker"})
      if (has(std::string{"--"} + type + " --" + type + "-defaults")) types.push_back(type);
    const std::string type = types.size() == 1 ? types[0] : "", name = take_last("--entity-name --topic --user");
    if (type.starts_with("topic")) return alter_topic(name);
    const bool is_user = type.starts_with("user") && !name.empty() && is_determined(name) && !has("--entity-default");
    for (const std::string& list : take("--add-config"))
      for (const std::string& entry : config_entries(list)) {
        const std::size_t equals = entry.find('=');
        const std::string key = equals == std::string::npos ? "--add-config" : printable_name(entry.substr(0, equals));
        const auto amount = read_integer(entry.substr(equals + 1));
        if (key.starts_with("SCRAM-"))
          imported_.omit(tool_ + " " + key, "", OmissionKind::deployment);
        else if (is_user && amount && has_word("producer_byte_rate consumer_byte_rate request_percentage", key))
          user_named(name).quotas[key] = std::to_string(*amount) + (key.ends_with("rate") ? "B/s" : "");
        else
          imported_.omit(tool_ + " " + key, "only topic settings and the quotas of named users are imported");
      }
  }

  // The operations on one kind of resource, with those that --producer and --consumer stand for.
  Words operations_on(const std::string& resource) {
    std::string names = lower_case(joined(take("--operation"), " "));
    if (has("--producer") && resource != "group")
      names += resource == "topic" ? " write describe create" : " write describe";
    if (has("--consumer") && resource != "transactional.id") names += resource == "topic" ? " read describe" : " read";
    if (!has("--operation --producer --consumer")) names = "all";
    const Words written = list_items(names, " ");
    const std::set<std::string> distinct{std::from_range, written};
    return {std::from_range, distinct};
  }

  void add_acls() {
    const bool is_prefix = lower_case(take_last("--resource-pattern-type")) == "prefixed";
    for (const std::string resource : {"topic", "group", "transactional.id"})
      for (const std::string& name : take(resource == "transactional.id" ? "--transactional-id" : "--" + resource))
        for (const bool allows : {true, false})
          for (const std::string& principal : take(allows ? "--allow-principal" : "--deny-principal")) {
            const Words operations = operations_on(resource);
            if (!is_determined(name + principal + joined(operations, " ")) || !principal.starts_with("User:"))
              imported_.omit(tool_ + " --add", "it has an unknown variable, or its principal is not a user");
            else if (!operations.empty())
              user_named(principal.substr(5)).acls.push_back({resource, name, is_prefix, allows, operations});
          }
  }

  const std::string tool_;
  ImportedConfig& imported_;
  std::map<std::string, Words> options_;
  std::set<std::string> taken_;
  Words operands_;
  ClusterReference cluster_;
};

// Returns the name of the Kafka tool that `word` starts, or "". Host and container names also begin with "kafka-".
std::string tool_of(const std::string& word, bool is_first) {
  const std::string name = program_name(word);
  if (name.ends_with(".TopicCommand")) return "kafka-topics";
  const bool is_known = has_word("kafka-topics kafka-configs kafka-acls rpk kcat kafkacat kafka-ready", name) ||
                        has_any_part(name, "-console-producer -console-consumer -perf-test mirror-maker") ||
                        has_word("connect-distributed connect-standalone", name);
  const bool is_other = name.starts_with("kafka-") && (is_first || word.contains("bin/")) &&
                        !has_word("kafka-server-start kafka-run-class", name);
  return is_known || is_other ? printable_name(name) : "";
}

}  // namespace

bool read_tool_call(const ShellCall& call, const std::string& local_host, ImportedConfig& imported) {
  const Words& words = call.words;
  if (has_word("echo printf which command type test [ [[ grep chmod ls sed cp apk apt-get", words[0])) return false;
  auto start = std::ranges::find_if(
      words, [&](const std::string& word) { return !tool_of(word, &word == words.data()).empty(); });
  if (start == words.end() && !(std::ranges::contains(words, "--create") && std::ranges::contains(words, "--topic")))
    return false;
  const std::string tool = start == words.end() ? "kafka-topics" : tool_of(*start, true);
  if (start == words.end()) start = words.begin();  // a variable or an alias names the tool
  const bool changes = ToolCall{tool, {start + 1, words.end()}, local_host, imported}.read();
  if (changes && call.conditional)
    imported.remark("A script calls " + tool + " under a condition. The import assumes that the call runs.");
  return true;
}

void read_topic_list(const std::string& list, const std::string& separators, const std::string& written,
                     ImportedConfig& imported) {
  for (std::string entry : list_items(list, separators)) {
    std::erase_if(entry, [](char c) { return c == '"' || c == '\''; });
    Words parts = list_items(entry, ":");
    if (parts.empty() || !is_determined(parts[0]) || parts.size() > 4) {
      imported.omit(written, "an entry has an unknown variable or is not NAME:PARTITIONS:REPLICAS[:POLICY]");
      continue;
    }
    parts.resize(4);
    Words arguments{"--create", "--topic=" + parts[0], "--partitions=" + parts[1], "--replication-factor=" + parts[2],
                    "--bootstrap-server=" + imported.place};
    if (!parts[3].empty()) arguments.push_back("--config=cleanup.policy=" + parts[3]);
    ToolCall{"kafka-topics", arguments, "", imported}.read();
  }
}

}  // namespace kafkasim::sim::compose
