// Parses what operators paste: the --describe output of Kafka's tools, and the settings in the log of a Java client.
// Other lines, such as a shell prompt or further log lines, are ignored.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim::pasted {

/// Values by Kafka's names. They are not checked yet, and may be secrets.
using Settings = std::map<std::string, std::string>;

struct Topic {
  std::string partitions, replicas;  // empty if no line states them
  std::map<int, std::vector<int>> assignment;
  Settings config;
  int partitions_seen = 0;  // in the offsets of groups
  bool has_shrunk_isr = false;
  bool has_observers = false;  // of Confluent Platform; they are not in `assignment`
};

struct Broker {
  Settings config;  // without Kafka's defaults
  std::string version;
};

struct Group {
  std::set<std::string> topics, members;
  int member_count = 0;  // of --state
  std::string assignor;  // its short name, such as "range"
  bool has_offsets = false, has_lag = false;
};

/// A block of `ProducerConfig values:` or `ConsumerConfig values:`.
struct Client {
  bool consumes = false;
  Settings config;  // with the defaults
};

struct Text {
  std::map<std::string, Topic> topics;
  std::map<int, Broker> brokers;
  Settings cluster_defaults;
  std::map<std::string, Group> groups;
  std::vector<Client> clients;
  std::set<std::string> client_versions;
  std::set<std::string> other_entities;  // kinds that kafka-configs describes, such as "user-principal"

  bool empty() const {
    return topics.empty() && brokers.empty() && cluster_defaults.empty() && groups.empty() && clients.empty();
  }
};

/// Adds what `text` describes to `found`.
void parse(std::string_view text, Text& found);

}  // namespace kafkasim::sim::pasted
