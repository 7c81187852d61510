// Decides what a container or a script runs, and passes it to the matching reader.
#include "sim/import/compose/container.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/images.hpp"
#include "sim/import/compose/interpolation.hpp"
#include "sim/import/compose/tools.hpp"
#include "sim/import/kubernetes/helm_commands.hpp"
#include "sim/import/readers.hpp"

namespace kafkasim::sim {
namespace compose {
namespace {

struct ServiceKind {
  std::string_view image_parts, reason;  // the reason is empty if the service has no effect on the result
};

constexpr ServiceKind kServiceKinds[] = {
    {"kafka-ui kafka_ui kafdrop akhq kafkahq kowl redpandadata/console vectorized/console conduktor control-center "
     "kafka-manager cmak kafka-exporter lag-exporter kminion burrow kafka-magic kouncil topics-ui registry-ui "
     "connect-ui debezium-ui kafka-eagle kafka-map zoonavigator kpow",
     ""},
    {"redpanda", "Redpanda is not Kafka, so its brokers and settings are not imported"},
    {"mirror-maker mirrormaker replicator", "mirroring between clusters is not imported"},
    {"kafka-connect server-connect debezium/connect debezium/server", "Kafka Connect is not modelled"},
    {"schema-registry karapace apicurio", "the schema registry is not imported; it may store its data in Kafka"},
    {"ksql kafka-rest", "this client of Kafka is not imported"}};

constexpr const char* kMentionsKafka = "it mentions Kafka; if it is a client, import its configuration, too";

// Whether `image` has a word of the list `parts`. A project names its own images PROJECT-SERVICE, and the words of
// PROJECT do not say what the service runs.
bool image_names(const std::string& image, const Container& container, std::string_view parts) {
  const std::string name = image.substr(0, image.find_first_of(":@", image.rfind('/') + 1));
  const std::string service = container.label.substr(container.label.rfind(' ') + 1);
  if (!name.ends_with("-" + service) && !name.ends_with("_" + service)) return has_any_part(image, parts);
  const Words words = list_items(parts, " ");
  return std::ranges::any_of(words, [&](const std::string& part) {
    return name.contains(part) && name.rfind(part) + part.size() > name.size() - service.size();
  });
}

std::string container_label(const Container& container, const ImportedConfig& imported) {
  return container.label.empty() ? imported.place : container.label;
}

// Whether the call runs the script with which an image configures and starts Kafka.
bool starts_image(const ShellCall& call) {
  const std::string text = " " + joined(call.words, " ") + " ";
  return !has_word("echo sed chmod", call.words[0]) &&
         (has_any_part(text, "/docker/run /docker/launch scripts/kafka/run.sh start-kafka.sh") ||
          text.contains(" /run.sh ") || call.words.back() == "start");
}

// An image with Kafka and further servers starts them with a process supervisor.
bool starts_supervisor(const ShellCall& call) {
  return has_word("supervisord runsvdir s6-svscan my_init", base_name(call.words[0]));
}

bool calls_local_kafka(const ShellCall& call) {
  return program_name(call.words[0]).starts_with("kafka-") &&
         has_any_part(joined(call.words, " "), "localhost 127.0.0.1");
}

bool is_zookeeper(const Container& container, const ShellTrace& trace) {
  return image_names(base_name(container.image), container, "zookeeper") ||
         std::ranges::any_of(trace.calls, [](const ShellCall& call) {
           return program_name(call.words[0]) == "zookeeper-server-start";
         });
}

// A container with a broker image and its own command often runs only a tool, for example to create topics.
bool runs_node(const Container& container, const ShellTrace& trace, bool calls_tool) {
  const auto any_call = [&](auto&& test) { return std::ranges::any_of(trace.calls, test); };
  if (any_call(starts_server)) return true;
  const bool has_image = family_of(container.image) != ImageFamily::none;
  const bool has_settings = has_node_variables(container.variables) ||
                            std::ranges::any_of(container.mounts, [](const auto& mount) {
                              return base_name(mount.target) == "server.properties" &&
                                     has_any_part(mount.target + mount.source, "kafka kraft broker");
                            });
  if (!has_image && (!has_settings || is_zookeeper(container, trace))) return false;
  if (any_call(starts_image) || any_call(starts_supervisor)) return true;
  if (container.entrypoint.empty() && container.command.empty()) return true;
  const bool idles = any_call([](const ShellCall& call) {
    return call.words[0] == "tail" || (call.words[0] == "sleep" && call.words.back() == "infinity");
  });
  const bool passes_arguments = container.entrypoint.empty() && container.command[0].ends_with(".properties");
  return passes_arguments || (has_settings && !calls_tool && !idles);
}

bool names_kafka(const std::string& name, const std::string& value) {
  return has_any_part(lower_case(name), "kafka bootstrap_server bootstrapserver bootstrap.server mp_messaging") ||
         has_any_part(value, "kafka: :9092 :29092");
}

ApplicationEnvironment environment_of(const Container& container, const std::string& place) {
  ApplicationEnvironment environment{place, container.variables, container.count, container.label};
  for (auto& [name, value] : environment.variables)
    if (!is_determined(value)) value = "${" + name + "}";
  return environment;
}

// Passes the variables of a Spring Boot or Quarkus application to their reader, and lists those of other clients.
bool read_client(const Container& container, bool calls_tool, ImportedConfig& imported) {
  bool has_framework = false;
  Words names;
  for (const auto& [name, value] : container.variables) {
    const std::string lower = lower_case(name);
    const bool is_framework = has_word("spring quarkus mp", lower.substr(0, lower.find_first_of("._")));
    has_framework = has_framework || is_framework;

    if (!is_framework && names_kafka(name, value)) names.push_back(printable_name(name));
  }
  const bool is_application = has_framework || (!names.empty() && !calls_tool);
  if (is_application) imported.environments.push_back(environment_of(container, imported.place));
  if (has_framework && names.empty()) return true;
  const std::string command = joined(container.entrypoint, " ") + " " + joined(container.command, " ");
  const bool is_environment_file = container.label.empty() && container.command.empty();
  if (!calls_tool && !is_environment_file &&
      (!names.empty() || container.image.contains("kafka") || names_kafka(command, command)) && !has_framework)
    imported.omit(compose::container_label(container, imported),
                  family_of(container.image) == ImageFamily::none
                      ? kMentionsKafka
                      : "it has a Kafka image, but its command does not seem to start a broker");
  else if (names.empty())
    return calls_tool;
  for (const auto& [name, value] : container.variables)
    if (!has_framework && !calls_tool && !names_kafka(name, value) &&
        has_any_part(lower_case(name), "topic group commit offset acks consumer producer partition"))
      names.push_back(printable_name(name));
  // The reader of applications takes or lists the KAFKA_ variables.
  if (is_application) std::erase_if(names, [](const std::string& name) { return name.starts_with("KAFKA_"); });
  for (const std::string& name : names)
    if (calls_tool || has_any_part(lower_case(name), "server broker host url addr port pass user sasl ssl"))
      imported.omit(name, "", OmissionKind::deployment);
    else
      imported.omit(name, "not imported; the application's code may read it");
  return true;
}

bool read_tool_calls(const ShellTrace& trace, const std::string& local_host, ImportedConfig& imported) {
  bool calls_tool = false;
  for (const ShellCall& call : trace.calls) {
    if (read_tool_call(call, local_host, imported)) {
      calls_tool = true;
    } else if (call.words.size() > 2 && has_word("docker podman", call.words[0]) && call.words[1] == "run" &&
               joined(call.words, " ").contains("kafka")) {
      imported.omit("docker run", "describe the container in a Compose file to import it");
    }
  }
  if (trace.truncated) imported.omit("command", "the script is too long or too deeply nested, so a part is not read");
  return calls_tool;
}

// Lists the scripts that may concern Kafka and whose text is not available. Returns whether there is one.
bool list_unread_scripts(const ShellTrace& trace, bool is_kafka, ImportedConfig& imported) {
  bool found = false;
  for (const std::string& path : trace.unread_scripts) {
    ImportedConfig ignored;
    const ShellCall call{{path}, false};
    const bool is_tool = (path.contains("bin/") || !path.contains("/")) && read_tool_call(call, "", ignored);
    if (is_tool || starts_server(call) || starts_image(call) || has_any_part(path, "/opt/bitnami/scripts zookeeper-") ||
        !(is_kafka || has_any_part(path, "kafka topic")))
      continue;
    imported.omit("script " + printable_name(base_name(path)),
                  "cannot read it; it may create topics or change settings");
    found = true;
  }
  return found;
}

// A script or an environment file by itself.
Container container_of(const InputFile& file) {
  Container container;
  if (file.extension == ".env" || (file.extension != ".sh" && !file.text.contains("kafka-"))) {
    container.variables = parse_environment_file(file.text, {});
    return container;
  }
  const std::string folder = file.path.substr(0, file.path.size() - file.name.size());
  container.mounts = {{"/script", folder.empty() ? "." : folder, {}}, {"/script/" + file.name, "", file.text}};
  container.command = {"sh", "/script/" + file.name};
  return container;
}

bool read_shell_file(const InputFile& file, ImportedConfig& imported) {
  imported.place = file.path;
  const Container container = container_of(file);
  if (!container.command.empty()) {
    const bool concerns_kafka = read_container(container, imported);
    if (kubernetes::helm_commands(file).empty()) return concerns_kafka;
    imported.omissions.erase({file.path, kMentionsKafka});  // the script installs the cluster
    return true;
  }
  const auto is_setting = [](const auto& variable) {
    const std::string& name = variable.first;
    std::string setting = lower_case(name.substr(std::min<std::size_t>(6, name.size())));
    std::ranges::replace(setting, '_', '.');
    return name.starts_with("KAFKA_CFG_") ||
           (name.starts_with("KAFKA_") && find_setting(Section::broker, setting) != nullptr &&
            find_setting(Section::producer, setting) == nullptr && find_setting(Section::consumer, setting) == nullptr);
  };
  if (std::ranges::none_of(container.variables, is_setting)) return read_client(container, false, imported);
  ShellTrace trace;
  trace.exported = container.variables;
  read_node(container, trace, imported);
  return true;
}

}  // namespace
}  // namespace compose

bool read_container(const Container& container, ImportedConfig& imported) {
  const compose::ShellTrace trace = compose::trace_container(container);
  for (const std::string& path : trace.read_scripts) imported.add_referenced_file(path);
  const bool has_image = compose::family_of(container.image) != compose::ImageFamily::none;
  for (const auto& kind : compose::kServiceKinds)
    if (!has_image && compose::image_names(container.image, container, kind.image_parts)) {
      imported.omit(compose::container_label(container, imported), std::string{kind.reason},
                    kind.reason.empty() ? OmissionKind::deployment : OmissionKind::may_affect_result);
      compose::list_unread_scripts(trace, compose::read_tool_calls(trace, "", imported), imported);
      return true;
    }
  const std::size_t defined = imported.topics.size() + imported.users.size();
  const bool calls_tool = compose::read_tool_calls(trace, has_image ? imported.place : "", imported);
  const bool has_unread_script = compose::list_unread_scripts(trace, has_image || calls_tool, imported);
  if (compose::runs_node(container, trace, calls_tool)) {
    compose::read_node(container, trace, imported);
    return true;
  }
  if (!compose::is_zookeeper(container, trace)) {
    if (compose::has_node_variables(container.variables))
      imported.omit(compose::container_label(container, imported),
                    "it has the variables of a broker, but its command does not seem to start one");
    else if (has_image && std::ranges::any_of(trace.calls, compose::calls_local_kafka))
      imported.omit(compose::container_label(container, imported),
                    "it calls Kafka on localhost, but its command does not seem to start a broker");
    if (has_unread_script && !container.label.empty())
      imported.omit(container.label, "it runs a script that is not read");
    else if (calls_tool && !container.label.empty() && defined == imported.topics.size() + imported.users.size())
      imported.omit(container.label, "only its calls of Kafka's tools are imported or listed",
                    OmissionKind::irrelevant);
    const std::size_t known = imported.environments.size();
    for (const auto& [name, value] : container.variables)
      if (has_unread_script && compose::has_any_part(lower_case(name), "topic partition replica retention"))
        imported.omit(compose::printable_name(name), "a script that is not read may use it");
    const bool is_client = compose::read_client(container, calls_tool || has_unread_script, imported);
    if (imported.environments.size() == known && !calls_tool && !container.variables.empty())
      imported.other_environments.push_back(compose::environment_of(container, imported.place));
    return is_client;
  }
  for (const auto& variable : container.variables) {
    const std::string name = compose::printable_name(variable.first);
    if (compose::has_any_part(name, "TICK LIMIT TIMEOUT SYNC PEER_TYPE"))
      imported.omit(name, "the settings of ZooKeeper servers are not imported");
    else if (name.starts_with("ZOO"))
      imported.omit(name, "", OmissionKind::deployment);
  }
  const bool is_used = imported.release.zookeeper_servers > 0;
  imported.omit(compose::container_label(container, imported), is_used ? "" : "the scenario does not use ZooKeeper",
                is_used ? OmissionKind::converted : OmissionKind::irrelevant);
  return true;
}

bool is_shell_file(const InputFile& file) {
  if (file.extension == ".env") return true;  // a Compose file may refer to it
  ImportedConfig ignored;
  return !has_word(".yaml .yml .json .html", file.extension) && compose::read_shell_file(file, ignored) &&
         (file.extension == ".sh" || !ignored.empty() ||
          compose::has_any_part(file.text, "SPRING_KAFKA_ MP_MESSAGING_"));
}

void read_shell_files(const InputFiles& files, ImportedConfig& imported) {
  for (const InputFile* file : files) {
    if (imported.is_referenced_file(file->path)) continue;
    if (!compose::read_shell_file(*file, imported))
      imported.omit(file->name, "it has no Kafka settings, and no Compose file refers to it");
    if (file->text.contains("apiVersion:"))
      imported.omit("the manifests in " + file->name, "they are not read; save them as a YAML file, and pass that");
  }
}

}  // namespace kafkasim::sim
