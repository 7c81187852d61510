// Collects the topics, brokers, groups and clients that the statements of pasted text describe.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/import/pasted/statement.hpp"
#include "sim/import/readers.hpp"

namespace kafkasim::sim::pasted {

struct Config {
  Settings set;     // a user has set these
  Settings listed;  // these may be Kafka's defaults
};

struct Topic {
  std::string partitions, replicas;  // empty if no line states them
  std::map<int, std::vector<int>> assignment;
  Config config;
  int partitions_seen = 0;        // in the assignments of whole groups
  int partitions_of_members = 0;  // in the logs of single members, which can lack the last partitions
  bool has_shrunk_isr = false;
  bool has_observers = false;  // of Confluent Platform; they are not in `assignment`
};

struct Broker {
  Config config;
  std::string version;
};

/// Topics, or partitions such as "orders 3", by the id of a member or by a logged client.
using ByMember = std::map<std::string, std::set<std::string>>;

struct Group {
  std::set<std::string> topics, members, client_ids;
  std::set<std::string> patterns;
  std::set<std::pair<std::string, int>> manual_partitions;  // of assign()
  ByMember owned;                        // partitions, in a table or in the assignment that the leader has logged
  ByMember subscribed, assigned;         // topics, in the logs of single clients
  std::set<std::string> static_members;  // ids in tables, and logged clients
  int owned_table = 0;                   // the table that `owned` comes from
  int member_count = 0;                  // of --state
  int table = 0;                         // the table that `members` comes from
  std::string assignor;                  // its short name, such as "range"
  std::set<std::string> logged_clients;  // those that have logged an assignment since the leader's last one
  int assigned_members = 0;              // in the last assignment that the group's leader has logged
  std::string likely_assignor;           // the usual one for the rebalance protocol in the log
  bool has_offsets = false, has_lag = false;
  bool has_dynamic_client = false;  // in a log
  bool has_new_protocol = false;    // the member ids or the log lines are those of the consumer protocol
  bool is_share = false;
  bool has_spring_container = false, has_spring_binder = false;  // a binder also has a container
};

/// The settings below a line such as `ProducerConfig values:`.
struct LogBlock {
  Section section = Section::broker;
  Settings config;      // with the defaults; null is ""
  std::string version;  // of a broker
  std::string origin;   // the file and the container
  bool is_share = false;
  std::string application;  // the Spring Boot application whose start is the last one above
};

inline constexpr int kUnknownBroker = -1;
inline constexpr const char* kProtocolVersion = "inter.broker.protocol.version";

struct Text {
  std::map<std::string, Topic> topics;
  std::map<int, Broker> brokers;
  int broker_count = 0;  // of kcat
  Config cluster_defaults;
  std::map<std::string, Group> groups;
  std::vector<LogBlock> blocks;
  std::set<std::string> client_versions;
  std::string stated_version;    // of the brokers
  std::vector<InputFile> files;  // the properties files inside the text
  std::vector<LineWarning> warnings;
  std::vector<std::string> paths;
};

/// Adds each statement to `found`, or a warning with the reason why it is not used.
void collect(const std::string& path, const std::vector<Statement>& statements, Text& found);

using Statements = std::span<const Statement>;

inline constexpr const char* kUsed = "";  // instead of a warning
inline constexpr const char* kReplaces = "this description replaces a different one above";

/// Copies the settings to `target`. Returns whether an earlier value was different.
bool overwrite(const Settings& settings, Settings& target);

/// Each adds a line of kafka-topics or kcat, and returns a warning or kUsed. `heading` is the topic named above.
[[nodiscard]] std::string collect_topic(const Statement& statement, Text& found);
[[nodiscard]] std::string collect_partition(const Statement& statement, const std::string& heading, Text& found);

/// Returns a warning if fewer topics follow than the heading of kcat announces.
std::string check_topic_count(Statements statements);

/// Reads a "PartitionCount:" that lacks its "Topic:" in the first statement. The next partition gives the name.
std::optional<Statement> topic_without_name(Statements statements);

/// Adds the partitions in "a(0,1),b(0)", or from Kafka 4.0 "a:0,1;b:0". Returns whether that is the whole text.
/// `owned` gets the partitions, too.
bool note_assignment(std::string_view text, Group& group, Text& found, std::set<std::string>& owned);

/// Notes what read_log_context() has found. Returns the key of the client, or "" if the line does not name it.
std::string note_client(const Statement& statement, const std::string& origin, Group& group);

/// Adds a line in which a consumer names its topics, its pattern or its partitions. Returns a warning or kUsed.
[[nodiscard]] std::string collect_subscription(const Statement& statement, const std::string& origin, Text& found);

/// Adds a logged assignment. Without a group, it adds only the partitions. `origin` is as in LogBlock.
void collect_assignment(const Statement& statement, const std::string& group_name, const std::string& origin,
                        Text& found);

/// Adds a row of kafka-consumer-groups. `table` counts the tables. Returns a warning, or "".
/// With `is_share`, the row is one of kafka-share-groups.
[[nodiscard]] std::string collect_row(const Settings& cells, const std::string& group_name, int table, bool is_share,
                                      Text& found);

}  // namespace kafkasim::sim::pasted
