// Recognizes the containers that run Kafka.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/images.hpp"

namespace kafkasim::sim::compose {

ImageFamily family_of(std::string_view image) {
  const std::string file = base_name(image.substr(0, image.find('@'))), name = file.substr(0, file.find(':'));
  if (has_word("cp-kafka cp-server cp-enterprise-kafka cp-server-native", name)) return ImageFamily::confluent;
  if (name == "confluent-local") return ImageFamily::confluent_local;
  if (has_word("fast-data-dev kafka-kraft kafka-broker kafka-docker docker-kafka", name)) return ImageFamily::unknown;
  if (has_word("bitnami-kafka bitnamilegacy-kafka", name)) return ImageFamily::bitnami;
  if (name != "kafka" && name != "kafka-native") return ImageFamily::none;
  constexpr std::pair<std::string_view, ImageFamily> kPublishers[] = {{"apache/", ImageFamily::apache},
                                                                      {"bitnami", ImageFamily::bitnami},
                                                                      {"wurstmeister/", ImageFamily::wurstmeister},
                                                                      {"debezium/", ImageFamily::debezium}};
  for (const auto& [publisher, family] : kPublishers)
    if (image.contains(publisher)) return family;
  return ImageFamily::unknown;
}

bool has_node_variables(const Variables& variables) {
  for (const std::string prefix : {"KAFKA_", "KAFKA_CFG_"})
    for (const char* name : {"LISTENERS", "ADVERTISED_LISTENERS", "ADVERTISED_HOST_NAME", "PROCESS_ROLES",
                             "CONTROLLER_QUORUM_VOTERS", "BROKER_ID"})
      if (const std::string value = value_in(variables, prefix + name); !value.empty() && value != "ignored")
        return true;
  return false;
}

bool starts_server(const ShellCall& call) {
  return !has_word("echo sed chmod grep cp", call.words[0]) &&
         std::ranges::any_of(call.words, [](const std::string& word) {
           return program_name(word) == "kafka-server-start" || word == "kafka.Kafka";
         });
}

}  // namespace kafkasim::sim::compose
