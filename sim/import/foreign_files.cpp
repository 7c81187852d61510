#include "sim/import/foreign_files.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/pasted/lines.hpp"
#include "sim/scenario/literals/properties.hpp"

namespace kafkasim::sim {
namespace {

struct ForeignKind {
  std::string_view extensions;  // or whole file names, in lower case
  std::string_view keys;        // beginnings of keys in a properties file, or of top-level keys in YAML or JSON
  std::string_view what, instead;
};

constexpr std::string_view kBrokerFiles = "import the brokers' server.properties or their Compose file";
constexpr std::string_view kCopySettings = "copy its Kafka settings to a properties file and import that";

constexpr std::string_view kClientLog =
    "import the application's log, whose ProducerConfig and ConsumerConfig values are those that it really uses";

constexpr ForeignKind kForeignKinds[] = {
    {"dockerfile containerfile .dockerfile", "", "a Dockerfile",
     "import the Compose file that runs the image, or the properties file that it copies"},
    {"chart.yaml chart.lock", "", "the description of a Helm chart",
     "import the chart's values.yaml or the output of helm template"},
    {"kustomization.yaml kustomization.yml", "", "a Kustomize file", "import the output of kubectl kustomize"},
    {".j2 .jinja .jinja2 .erb .tpl .tmpl .gotmpl", "", "a template", "import the file that is generated from it"},
    {".tf .tfvars .tfstate .hcl .bicep", "", "infrastructure code, such as Terraform", kCopySettings},
    {"pom.xml .gradle .sbt package.json", "", "a build file", "import the application's configuration file"},
    {".java .kt .kts .scala .groovy .py .go .js .mjs .ts .cs .rs .rb .php .c .cc .cpp .h .hpp .ex .exs .clj", "",
     "source code", kCopySettings},
    {".md .rst .adoc .html .htm", "", "a document", "save the configuration in it as a file and import that"},
    {".xml .toml", "", "XML or TOML", kCopySettings},
    {".log", "", "a log without ProducerConfig or ConsumerConfig values", kBrokerFiles},
    {".pem .crt .key", "", "a certificate or a key", kBrokerFiles},
    {".avsc .proto", "", "a schema of records", "describe schema changes with the scenario key `schemas`"},
    {"", "clusters source.cluster.alias", "a MirrorMaker configuration",
     "import the brokers of one cluster, and see docs/features/mirroring.md"},
    {"", "connector.class", "the configuration of a Kafka Connect connector, which is not modelled", kBrokerFiles},
    {"", "key.converter value.converter offset.storage.",
     "the configuration of a Kafka Connect worker, which is not modelled", kBrokerFiles},
    {"", "application.id processing.guarantee num.stream.threads", "a Kafka Streams configuration",
     "describe the application under `pipelines`, and import the brokers' files"},
    {"", "kafkastore.", "a Schema Registry configuration", kBrokerFiles},
    {"", "confluent.controlcenter.", "a Control Center configuration", kBrokerFiles},
    {"", "metric.sampler.class sample.store.class", "a Cruise Control configuration", kBrokerFiles},
    {"", "secor.", "a Secor configuration", kBrokerFiles},
    {"", "ksql.", "a ksqlDB configuration", kBrokerFiles},
    {"", "dataDir clientPort tickTime", "a ZooKeeper configuration",
     "import the brokers' server.properties, whose zookeeper.connect selects ZooKeeper mode"},
    {"", "log4j. rootLogger. appender. Configuration", "a logging configuration", kBrokerFiles},
    {"", "KafkaServer KafkaClient", "a JAAS file", "import the properties file that sets security.protocol"},
};

std::string foreign_text(std::string_view what, std::string_view instead) {
  return "this seems to be " + std::string{what} + "; " + std::string{instead};
}

std::vector<std::string> top_level_keys(const InputFile& file) {
  std::vector<std::string> keys;
  for (const Node& document : file.documents) {
    for (const Field& field : document.fields) keys.push_back(field.key);
    if (find_below(&document, {"config", "connector.class"}) != nullptr) keys.emplace_back("connector.class");
  }
  if (keys.empty())
    for (Property& property : parse_properties(file.text)) keys.push_back(std::move(property.key));
  return keys;
}

// It has a block that begins with a line such as `kafka-clients {`. JAAS files have such lines, too.
bool is_hocon(const InputFile& file) {
  if (file.extension == ".hocon" || file.name == "application.conf" || file.name == "reference.conf") return true;
  if (file.extension == ".sh" || file.text.starts_with("#!") || file.text.contains("LoginModule") ||
      (!file.documents.empty() && file.documents.front().is_map() && file.extension != ".conf") ||
      file.extension == ".yaml" || file.extension == ".yml" || file.extension == ".json")
    return false;
  const std::vector<std::string> lines = list_items(file.text, "\n");
  return std::ranges::contains(lines, "}") && std::ranges::any_of(lines, [](const std::string& line) {
           const std::size_t end = lower_case(line).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-");
           return end > 0 && line.ends_with('{') && line.find_first_not_of(" \t=:", end) == line.size() - 1;
         });
}

}  // namespace

bool has_property_blocks(const InputFile& file) {
  for (const Node& document : file.documents)
    for (const Field& field : document.fields)
      if (field.value.is_text() && field.value.text.contains('\n') && field.value.text.contains('=')) return true;
  return false;
}

std::string describe_foreign_file(const InputFile& file) {
  const std::string name = lower_case(file.name);
  for (const ForeignKind& kind : kForeignKinds)
    for (const std::string& mark : list_items(kind.extensions, " "))
      if (mark == file.extension || mark == name || (mark == "dockerfile" && name.starts_with("dockerfile.")))
        return foreign_text(kind.what, kind.instead);
  const std::vector<std::string> keys = top_level_keys(file);
  const auto has = [&](std::string_view mark) {
    return std::ranges::any_of(
        keys, [&](const std::string& key) { return mark.ends_with('.') ? key.starts_with(mark) : key == mark; });
  };
  if (!file.documents.empty() && has("name") && (has("topics") || has("queues")) &&
      (has("producers") || has("consumers") || has("timeline") || has("duration")))
    return foreign_text("a kafkasim scenario", "use it with kafkasim run");
  const bool has_spring = has("spring") || has("spring.");
  if (!has_spring && (has("micronaut") || has("micronaut.") || has("kafka.producers.") || has("kafka.consumers.") ||
                      (!file.documents.empty() && !is_kubernetes_file(file) &&
                       (find_below(&file.documents.front(), {"kafka", "producers", "default"}) != nullptr ||
                        find_below(&file.documents.front(), {"kafka", "consumers", "default"}) != nullptr))))
    return foreign_text("a Micronaut configuration", kClientLog);
  if (has("akka.") || has("pekko.") || is_hocon(file))
    return foreign_text("HOCON, as Akka and Pekko use it", kClientLog);
  // The files of applications and brokers can have such keys among their own.
  if (has("services") || has("kind") || has("process.roles") || has("log.dirs") || has("broker.id") ||
      file.extension == ".sh" || is_application_file(file) || is_kubernetes_file(file))
    return "";
  for (const Property& property : parse_properties(file.text))
    if (property.key == "listeners" && property.value.starts_with("http") && !has("kafkastore.") && !has("ksql.") &&
        !has("offset.storage."))
      return foreign_text("the configuration of an HTTP server, such as REST Proxy or Schema Registry", kBrokerFiles);
  if (!has("bootstrap.servers") && (has("producer.type") || has("serializer.class") || has("key.serializer.class")))
    return foreign_text("a file of the old Scala producer, which is not modelled",
                        "import a file with the settings of the Java producer");
  if (has("zookeeper.connect") && !has("bootstrap.servers") &&
      (has("group.id") || has("consumer.id") || has("auto.commit.enable") || has("auto.offset.reset")))
    return foreign_text("a file of the old ZooKeeper-based consumer, which is not modelled",
                        "replace zookeeper.connect with bootstrap.servers to import it as a Java consumer");
  for (const ForeignKind& kind : kForeignKinds)
    for (const std::string& mark : list_items(kind.keys, " "))
      if (has(mark)) return foreign_text(kind.what, kind.instead);
  return "";
}

std::string describe_unknown_file(const InputFile& file) {
  constexpr std::string_view kSupported =
      "import a Kafka properties file, a Compose file, Kubernetes resources, Helm values, a Spring Boot or Quarkus "
      "configuration, a client's log, or the --describe output of Kafka's tools";
  const auto mentions = [&](std::string_view text) { return file.text.contains(text); };
  if (parse_properties(file.text).empty()) return "the file is empty or has only comments; " + std::string{kSupported};
  if (mentions("LoginModule") && mentions("{")) return foreign_text("a JAAS file", kBrokerFiles);
  if (mentions("\"replicas\"") && mentions("\"partitions\""))
    return foreign_text("a partition reassignment", "write it as a topic's `assignment` or as a `reassign` entry");
  if (mentions("AWS::MSK::")) return foreign_text("a CloudFormation template", kCopySettings);
  if (file.extension == ".json") return foreign_text("JSON, but not a Kubernetes resource", kCopySettings);
  if (mentions("hosts:") && (mentions("tasks:") || mentions("roles:") || mentions("vars:")))
    return foreign_text("an Ansible file", kBrokerFiles);
  if (mentions("helm install") || mentions("helm upgrade"))
    return foreign_text("a call of Helm for a chart other than Bitnami's Kafka",
                        "replace install or upgrade with template, and send the output to kafkasim import -");
  if (mentions("kubectl apply") || mentions("kubectl create"))
    return foreign_text("a script that calls kubectl", "import the manifests that it applies");
  if (file.text.starts_with("#!") || file.extension == ".sh")
    return foreign_text("a script that neither sets KAFKA_ variables nor creates topics", kBrokerFiles);
  if (has_property_blocks(file))
    return foreign_text("YAML with blocks of properties, such as a benchmark's",
                        "save each block as a properties file, such as producer.properties, and import those");
  if (pasted::assigns_setting(file.text, "\":") || pasted::assigns_setting(file.text, "':"))
    return "the import cannot tell what the quoted settings configure; write each one as name=value in a properties "
           "file";
  if (!file.documents.empty() && file.documents.front().is_map())
    return foreign_text("YAML of an unknown tool", kSupported);
  return "found no Kafka settings; " + std::string{kSupported};
}

}  // namespace kafkasim::sim
