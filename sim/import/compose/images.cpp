#include "sim/import/compose/images.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/tools.hpp"

namespace kafkasim::sim::compose {
namespace {

// The differences between the server.properties files that Kafka ships and Kafka's defaults.
constexpr std::string_view kSingleReplicas =
    "offsets.topic.replication.factor=1 transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1";
constexpr std::string_view kSingleShareReplica =
    "share.coordinator.state.topic.replication.factor=1 share.coordinator.state.topic.min.isr=1";
constexpr std::string_view kNoRebalanceDelay = "group.initial.rebalance.delay.ms=0";
constexpr std::string_view kCombinedNode = "process.roles=broker,controller node.id=1";

// The Bitnami image also accepts these names without CFG_. Such an alias overrides the KAFKA_CFG_ variable.
constexpr std::string_view kBitnamiAliases =
    "advertised.listeners auto.create.topics.enable broker.id controller.quorum.voters default.replication.factor "
    "delete.topic.enable inter.broker.listener.name listener.security.protocol.map listeners log.dirs "
    "log.flush.interval.messages log.flush.interval.ms log.message.format.version log.retention.bytes "
    "log.retention.hours log.segment.bytes message.max.bytes node.id num.io.threads num.network.threads num.partitions "
    "num.recovery.threads.per.data.dir offsets.topic.replication.factor process.roles socket.receive.buffer.bytes "
    "socket.request.max.bytes socket.send.buffer.bytes ssl.endpoint.identification.algorithm "
    "transaction.state.log.min.isr transaction.state.log.replication.factor zookeeper.connect "
    "zookeeper.connection.timeout.ms";
constexpr std::pair<std::string_view, std::string_view> kBitnamiOldNames[] = {
    {"KAFKA_LOGS_DIRS", "log.dirs"},
    {"KAFKA_SEGMENT_BYTES", "log.segment.bytes"},
    {"KAFKA_MAX_MESSAGE_BYTES", "message.max.bytes"},
    {"KAFKA_ZOOKEEPER_CONNECT_TIMEOUT_MS", "zookeeper.connection.timeout.ms"}};

// Converts NUM_PARTITIONS to num.partitions. "__" stands for '_' and "___" for '-'.
std::string setting_name(std::string_view variable) {
  std::string name;
  while (!variable.empty()) {
    const std::size_t count = std::min(variable.find_first_not_of('_'), variable.size());
    name += count == 0 ? variable.front() : count == 1 ? '.' : count == 2 ? '_' : '-';
    variable.remove_prefix(std::max<std::size_t>(count, 1));
  }
  return lower_case(name);
}

// Whether a KAFKA_ variable configures the JVM, the logging or the start script.
bool is_launcher_variable(std::string_view name) {
  return name.ends_with("_OPTS") || name.ends_with("_CREDENTIALS") || name.ends_with("STORE_FILENAME") ||
         has_any_part(name, "KAFKA_JMX_ LOG4J KAFKA_REST_ KAFKA_CREATE_TOPICS") ||
         has_word("KAFKA_VERSION KAFKA_HOME KAFKA_ENABLE_KRAFT", name);
}

bool is_bitnami_security_variable(std::string_view name) {
  return has_any_part(name,
                      "_USER _PASSWORD _TLS_ KAFKA_CLIENT_LISTENER_NAME KAFKA_CLIENT_SASL_ KAFKA_ZOOKEEPER_PROTOCOL");
}

// Whether all JVM options concern security, logging or metrics. Others can change memory, pauses or timeouts.
bool has_only_deployment_options(const std::string& options) {
  const Words words = list_items(options, " \t\n\"'");
  return std::ranges::all_of(words, [](const std::string& word) {
    return has_any_part(lower_case(word.substr(0, word.find('='))),
                        "security ssl sasl javax.net jmx jolokia prometheus java.rmi log4j preferipv");
  });
}

class NodeReader {
 public:
  NodeReader(const Container& container, const ShellTrace& trace, ImportedConfig& imported)
      : container_{container},
        trace_{trace},
        imported_{imported},
        left_{trace.exported},
        family_{family_of(container.image)} {
    node_.name = imported.place;
    node_.count = container.count;
    node_.version = kafka_version_of_image(container.image);
  }

  void read() {
    const auto start = std::ranges::find_if(trace_.calls, starts_server);
    if (start != trace_.calls.end())
      read_start_command(start->words);
    else
      read_as_image();
    for (const char* name : {"CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CLUSTER_ID"}) take(name, "cluster.id");
    list_rest();
    imported_.nodes.push_back(std::move(node_));
  }

 private:
  void add(const std::string& name, std::string value, const std::string& written) {
    node_.settings.push_back({name, usable_broker_value(name, std::move(value)), written});
  }

  void take(const std::string& variable, const std::string& setting) {
    if (const auto entry = left_.extract(variable)) add(setting, entry.mapped(), variable);
  }

  // Takes the variables with a prefix. If `only` is not empty, it lists the settings to take.
  void take_prefixed(std::string_view prefix, std::string_view only = "") {
    for (const auto& entry : trace_.exported) {
      const std::string& variable = entry.first;
      if (!variable.starts_with(prefix) || printable_name(variable) != variable) continue;
      const std::string name = setting_name(variable.substr(prefix.size()));
      if (name.starts_with("cfg.") || name == "kraft.cluster.id" || is_launcher_variable(variable)) continue;
      if (only.empty() || has_word(only, name)) take(variable, name);
    }
  }

  std::string value_of(std::string_view name) const {
    for (const RawSetting& setting : node_.settings)
      if (setting.name == name) return setting.value.value_or("?");
    return "";
  }

  void add_defaults(std::string_view list) {
    for (const std::string& entry : list_items(list, " "))
      if (const std::string name = entry.substr(0, entry.find('=')); value_of(name).empty())
        add(name, entry.substr(name.size() + 1), "");
  }

  void add_single_replicas() {
    add_defaults(kSingleReplicas);
    if (imported_.release.number >= Release{4, 0}) add_defaults(kSingleShareReplica);
  }

  void add_shipped_file() {
    if (value_of("offsets.topic.replication.factor").empty())
      imported_.remark("Where the files set none, the image's server.properties gives internal topics one replica.");
    add_single_replicas();
    const bool is_kraft = !value_of("process.roles").empty();
    if (!is_kraft && family_ == ImageFamily::bitnami && value_of("group.initial.rebalance.delay.ms").empty())
      imported_.remark(
          "group.initial.rebalance.delay.ms is assumed to be 0, as in Kafka's example file. Some Bitnami images "
          "leave it at 3000; check the server.properties in yours.");
    if (!is_kraft) add_defaults(kNoRebalanceDelay);
  }

  // Without process.roles and ZooKeeper, a voter or a node with a controller listener must be a KRaft controller.
  void add_implied_roles() {
    if (!value_of("process.roles").empty() || !value_of("zookeeper.connect").empty()) return;
    const std::string id = value_of("node.id").empty() ? value_of("broker.id") : value_of("node.id");
    const Words voters = list_items(value_of("controller.quorum.voters"), ", ");
    const Words listeners = list_items(value_of("listeners"), ", ");
    const std::string named = value_of("controller.listener.names");
    const auto controller_listeners = std::ranges::count_if(listeners, [&](const std::string& entry) {
      return entry.starts_with((named.empty() ? "CONTROLLER" : named) + ":");
    });
    const auto is_this_node = [&](const std::string& voter) { return voter.starts_with(id + "@"); };
    if (controller_listeners == 0 && std::ranges::none_of(voters, is_this_node)) return;
    const bool is_dedicated = controller_listeners > 0 && controller_listeners == std::ssize(listeners);
    add("process.roles", is_dedicated ? "controller" : "broker,controller", "");
    imported_.remark("A node without process.roles is taken as a controller if it is a voter or has its listener.");
  }

  void add_properties(const std::string& text) {
    for (RawSetting& setting : settings_in_properties(text))
      if (setting.value && !is_determined(*setting.value))
        add(setting.name, *setting.value, setting.written);
      else
        node_.settings.push_back(std::move(setting));
  }

  // Returns whether a file is mounted at `path`. A data volume that does not exist yet does not count.
  bool read_mounted(const std::string& path) {
    const auto file = find_mounted(container_, path);
    if (!file || (!file->text && !has_any_part(file->target, "conf .properties"))) return false;
    used_mount_ = file->target;
    if (file->text) {
      imported_.add_referenced_file(file->source);
      add_properties(*file->text);
      return true;
    }
    imported_.omit(base_name(path),
                   "cannot read this mounted file, so Kafka's example file is assumed; put it at the "
                   "path that the container mounts");
    add_single_replicas();
    return true;
  }

  // Returns the path of the properties file among the arguments, or "".
  std::string read_overrides(const Words& words) {
    std::string path;
    for (std::size_t i = words.size(); i-- > 0;) {  // the last --override wins
      const bool is_joined = words[i].starts_with("--override=");
      if (is_joined || (i > 0 && words[i - 1] == "--override")) {
        const std::string entry = words[i].substr(is_joined ? 11 : 0), name = entry.substr(0, entry.find('='));
        if (name != entry && printable_name(name) == name)
          add(name, entry.substr(name.size() + 1), "--override " + name);
        else
          imported_.omit("--override", "not in the form NAME=VALUE");
      } else if (words[i].ends_with(".properties")) {
        path = words[i];
      }
    }
    return path;
  }

  void read_start_command(const Words& words) {
    ignored_reason_ = "the command starts Kafka without the script that reads the variables";
    const std::string path = read_overrides(words);
    const auto written = trace_.files.find(base_name(path));
    if (written != trace_.files.end()) add_properties(written->second.text);
    used_file_ = base_name(path);
    const auto configures = [](const ShellCall& call) {
      return call.words.back().ends_with("docker/configure") || joined(call.words, " ").contains("KafkaDockerWrapper");
    };
    if (std::ranges::any_of(trace_.calls, configures)) return read_as_image();
    if ((written != trace_.files.end() && written->second.replaces) || (!path.empty() && read_mounted(path))) return;
    const bool is_kraft = path.contains("kraft/") || (value_of("zookeeper.connect").empty() && node_.version >= "4");
    if (used_file_ == "broker.properties" || used_file_ == "controller.properties")
      add_defaults("process.roles=" + used_file_.substr(0, used_file_.find('.')));
    else if (is_kraft)
      add_defaults(kCombinedNode);
    else if (value_of("process.roles").empty() && !node_.version.empty())
      add_defaults("zookeeper.connect=localhost:2181");
    add_shipped_file();
    imported_.remark("The start command of " + node_.name +
                     " uses a properties file in the image. The import assumes that it is Kafka's example file.");
  }

  void read_as_image() {
    ignored_reason_ = "this image does not read KAFKA_CFG_ variables";
    if (family_ == ImageFamily::none || family_ == ImageFamily::unknown) return read_unknown();
    if (used_file_.empty() && (trace_.text + joined(container_.command, " ")).contains("--override"))
      imported_.omit("--override", "it is read only in a call of kafka-server-start");
    if (family_ == ImageFamily::bitnami) return read_bitnami();
    if (family_ == ImageFamily::debezium) return read_debezium();
    take_prefixed("KAFKA_");
    if (family_ == ImageFamily::apache) {
      // The image uses its own file only if there is no other setting.
      if (read_mounted("/mnt/shared/config/server.properties")) return;
      if (node_.settings.empty() && !read_mounted("/etc/kafka/docker/server.properties")) {
        add_defaults(kCombinedNode);
        add_shipped_file();
      }
    } else if (family_ == ImageFamily::confluent_local) {
      for (const std::string_view list : {kCombinedNode, kSingleReplicas, kNoRebalanceDelay}) add_defaults(list);
    } else if (family_ == ImageFamily::wurstmeister) {
      read_topics("KAFKA_CREATE_TOPICS");
      if (!read_mounted("/opt/kafka/config/server.properties")) add_shipped_file();
    }
  }

  void read_bitnami() {
    ignored_reason_ = "the Bitnami image ignores variables if server.properties is mounted";
    if (read_mounted("/bitnami/kafka/config/server.properties") ||
        read_mounted("/opt/bitnami/kafka/config/server.properties"))
      return;
    ignored_reason_ = "the Bitnami image reads this setting only with the prefix KAFKA_CFG_";
    take_prefixed("KAFKA_", kBitnamiAliases);
    for (const auto& [variable, setting] : kBitnamiOldNames) take(std::string{variable}, std::string{setting});
    take_prefixed("KAFKA_CFG_");
    add_implied_roles();
    add_shipped_file();
  }

  void read_debezium() {
    take("NODE_ID", "node.id");
    take("BROKER_ID", "node.id");
    take("ZOOKEEPER_CONNECT", "zookeeper.connect");
    take_prefixed("KAFKA_");
    const std::string role = value_in(left_, "NODE_ROLE");
    if (left_.contains("CLUSTER_ID") || !role.empty())
      add_defaults("process.roles=" + (has_word("broker controller", role) ? role : "broker,controller"));
    else if (value_of("process.roles").empty())
      add_defaults("zookeeper.connect=zookeeper:2181");
    read_topics("CREATE_TOPICS");
    if (!read_mounted("/kafka/config/server.properties")) add_shipped_file();
  }

  void read_unknown() {
    read_overrides(container_.command);
    take_prefixed("KAFKA_CFG_");
    take_prefixed("KAFKA_");
    take("ZOOKEEPER_CONNECT", "zookeeper.connect");
    take("ZOOKEEPER_HOST", "zookeeper.connect");
    read_topics("KAFKA_CREATE_TOPICS");
    const bool is_mounted = read_mounted("server.properties");
    add_implied_roles();
    if (!is_mounted) add_shipped_file();
    imported_.remark(
        std::string{"The rules of a broker's image are unknown. KAFKA_ variables are assumed to override "} +
        (is_mounted ? "the mounted" : "Kafka's example") + " server.properties.");
  }

  void read_topics(const std::string& variable) {
    const std::string separator = value_in(left_, "KAFKA_CREATE_TOPICS_SEPARATOR");
    if (left_.contains(variable)) imported_.omit(variable, "", OmissionKind::converted);
    if (const auto entry = left_.extract(variable))
      read_topic_list(entry.mapped(), separator.empty() || separator.contains("\\n") ? ",\n" : separator, variable,
                      imported_);
  }

  void list_variable(const std::string& name) {
    if (printable_name(name) != name)
      imported_.omit(printable_name(name), "write it as NAME=VALUE");
    else if (name == "KAFKA_CREATE_TOPICS")
      imported_.omit(name, "this image does not create topics from it", OmissionKind::unused);
    else if (name.ends_with("_COMMAND") || name == "CUSTOM_INIT_SCRIPT")
      imported_.omit(name, "the import does not run commands");
    else if (name.ends_with("_OPTS") && !has_only_deployment_options(value_in(left_, name)))
      imported_.omit(name, "the options of the JVM, such as its memory and system properties, are not imported");
    else if (!name.starts_with("KAFKA_") || is_launcher_variable(name) ||
             (family_ == ImageFamily::bitnami && is_bitnami_security_variable(name)))
      imported_.omit(name, "", OmissionKind::deployment);
    else
      imported_.omit(name, ignored_reason_, OmissionKind::unused);
  }

  bool edits_properties() const {
    const auto edits = [](const ShellCall& call) {
      return joined(call.words, " ").contains(".properties") &&
             (has_word("sed cp mv tee awk perl", base_name(call.words[0])) || call.words.back().starts_with('>'));
    };
    const auto is_unread = [&](const auto& file) {
      return file.first != used_file_ && file.first.contains(".properties");
    };
    return std::ranges::any_of(trace_.calls, edits) || std::ranges::any_of(trace_.files, is_unread);
  }

  void list_rest() {
    const bool edits = edits_properties();
    if (edits) imported_.omit("command", "it changes a properties file, and the import does not apply the change");
    const bool is_custom = edits || family_ == ImageFamily::none || family_ == ImageFamily::unknown;
    for (const auto& entry : left_) {
      const std::string& name = entry.first;
      if (trace_.text.contains("$" + name) || trace_.text.contains("${" + name)) continue;  // the script uses it
      const bool is_setting = find_setting(Section::broker, setting_name(name)) != nullptr;
      if (has_word("LOG_DIR ALLOW_PLAINTEXT_LISTENER",
                   name))  // LOG_DIR is the directory of the log4j files, not log.dir
        imported_.omit(name, "", OmissionKind::deployment);
      else if (is_custom && (is_setting || name.starts_with("AUTO_CREATE") || (edits && name.starts_with("KAFKA_"))))
        imported_.omit(printable_name(name), "the import does not know whether the container uses it");
      else if (is_setting)
        imported_.omit(name, "this image reads only variables with its prefix", OmissionKind::unused);
      else if (has_any_part(lower_case(name), "kafka confluent zookeeper _command init_script broker topic _opts"))
        list_variable(name);
    }
    for (const ContainerMount& mount : container_.mounts) {
      const std::string name = base_name(mount.target);
      if (mount.target != used_mount_ && has_word("server.properties kafka.properties", name)) {
        imported_.add_referenced_file(mount.source);
        imported_.omit("mounted " + name, "Kafka is not started with the file at this path");
      } else if (mount.target.contains("initdb.d") ||
                 (name.ends_with(".sh") && !trace_.read_scripts.contains(mount.source))) {
        imported_.omit("mounted " + printable_name(name), "it is not read; import it, too, if it creates topics");
      }
    }
  }

  const Container& container_;
  const ShellTrace& trace_;
  ImportedConfig& imported_;
  Variables left_;  // the variables that have not been taken
  const ImageFamily family_;
  ImportedNode node_;
  std::string ignored_reason_;  // why the KAFKA_ variables in `left_` have no effect
  std::string used_mount_, used_file_;
};

}  // namespace

void read_node(const Container& container, const ShellTrace& trace, ImportedConfig& imported) {
  NodeReader{container, trace, imported}.read();
}

}  // namespace kafkasim::sim::compose
