// What can be learned of a cluster and its clients from files of other tools.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/import/variables.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Modelled settings alone: the values of others may be passwords.
using ForeignSettings = std::map<std::string, std::string>;

/// One broker, or several that are configured alike.
struct ForeignBroker {
  int count = 1;
  ForeignSettings config;
};

struct ForeignTopic {
  std::string name;
  std::string partitions, replicas;  // "" = not said
  ForeignSettings config;
};

/// What differs in one of an application's profiles.
struct ForeignProfile {
  ForeignSettings config;
  int instances = 0;  // 0 = as without it
};

struct ForeignClient {
  std::string name, topic;  // "" = not said
  std::string commit;       // as a scenario says it; "" = not said
  int instances = 1;
  ForeignSettings config;
  std::map<std::string, ForeignProfile> profiles;
};

/// Properties of a Spring application, as one document of its files or an environment has them.
struct SpringDocument {
  std::string application;   // documents of the same one belong together
  std::string place;         // for messages
  std::string file_profile;  // of application-PROFILE.yml
  Variables properties;
};

/// Why a setting was left out.
enum class LeftOut : std::uint8_t {
  matters,       // it may change a result
  surroundings,  // it is about connections, security, directories or metrics
  removed,       // Kafka 4.0 removed it
  unknown,       // Kafka has no such setting
};

struct LeftOutSettings {
  LeftOut kind = LeftOut::matters;
  std::vector<std::string> places;
};

class Foreign {
 public:
  std::vector<ForeignBroker> brokers;
  int controllers = 0;         // that are no brokers
  ForeignSettings controller;  // their settings
  int pooled = 0;              // brokers of Strimzi's node pools: they count in place of those of the cluster itself
  std::vector<ForeignTopic> topics;
  std::vector<ForeignClient> producers, consumers;
  std::vector<SpringDocument> spring;                                       // until read_spring()
  std::vector<std::string> profiles;                                        // in which clients differ
  std::string base_profile;                                                 // in which they are as they are
  std::map<std::pair<std::string, std::string>, LeftOutSettings> left_out;  // by what the file calls it, and why
  std::vector<std::string> remarks;                                         // for the scenario
  std::string place;  // of what is being read: a file, or a service in it

  /// Nothing was found that a scenario can hold.
  bool empty() const {
    return brokers.empty() && controllers + pooled == 0 && topics.empty() && producers.empty() && consumers.empty();
  }

  /// The value as a scenario takes it; nullopt: it is left out. `written`: as the file calls it. `value`: nullopt when
  /// it stands in a variable.
  std::optional<std::string> accept(Section section, std::string_view name, const std::optional<std::string>& value,
                                    const std::string& written);
  /// Accepts a setting into `settings`, where the first value counts.
  void take(Section section, std::string_view name, const std::optional<std::string>& value, const std::string& written,
            ForeignSettings& settings);
  /// Of a map from Kafka's names to values, or its absence.
  void take_all(Section section, const Node* map, ForeignSettings& settings);
  void leave(const std::string& written, const std::string& why, LeftOut kind = LeftOut::matters);
};

/// Reads a file of any kind that can be imported. Throws OutputError when it is none.
void read_foreign_file(const std::string& path, Foreign& found);

/// False: it is no file of Kafka's settings. `path`: what clients call it tells producers from consumers.
bool read_kafka_properties(const Variables& properties, const std::string& path, Foreign& found);

/// docker-compose; files that it names stand in `folder`.
void read_compose(const Node& document, const std::string& folder, Foreign& found);

/// What containers are told by variables (KAFKA_NUM_PARTITIONS, SPRING_KAFKA_PRODUCER_ACKS). `known`: for `${X}` in
/// them. `broker`: it is one, `count` times.
void read_environment(const Variables& variables, const Variables& known, bool broker, int count, Foreign& found);

/// The broker's setting that a container's variable stands for; "" = none.
std::string setting_of_variable(std::string_view variable);

/// Topics that `kafka-topics --create` makes in commands. False: none does.
bool read_topic_commands(std::string_view command, const Variables& known, Foreign& found);

/// A resource of Kubernetes.
void read_resource(const Node& document, Foreign& found);

/// A document of an application's YAML file, or nothing when it says nothing about Spring. False: nothing.
bool add_spring_document(const Node& document, const std::string& path, Foreign& found);
/// The same of a properties file, whose documents "#---" parts.
bool add_spring_properties(std::string_view text, const std::string& path, Foreign& found);
/// Makes clients of all documents.
void read_spring(Foreign& found);

/// The scenario that says all of it, with traffic where nobody named any.
std::string scenario_of(Foreign& found, const std::string& name);

/// The node at the end of a path of keys; nullptr: there is none.
const Node* find_below(const Node* node, std::initializer_list<std::string_view> path);
std::string text_of(const Node* node);

/// A whole number from 1 to `most`; 0: the text is none.
int count_of(std::string_view text, int most = 100);

}  // namespace kafkasim::sim
