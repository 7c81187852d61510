// Collects the topics and partitions that kafka-topics and kcat list.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {

std::string check_topic_count(Statements statements) {
  int listed = 0;
  for (const Statement& statement : statements.subspan(1)) {
    if (statement.kind == Kind::topic_count) break;
    listed += statement.kind == Kind::topic ? 1 : 0;
  }
  const int announced = id_in(statements.front().value);
  if (listed >= announced) return kUsed;
  return fmt::format("the text shows only {} of {} topics", listed, announced);
}

std::optional<Statement> topic_without_name(Statements statements) {
  const Statement& first = statements.front();
  const std::size_t start = first.value.find("PartitionCount:");
  if ((first.kind != Kind::unread && first.kind != Kind::command) || start == kAbsent || first.value.contains("Topic:"))
    return std::nullopt;
  for (const Statement& next : statements.subspan(1)) {
    if (next.kind == Kind::unread && !next.value.contains("PartitionCount:")) continue;
    if (next.kind != Kind::partition || next.name.empty()) break;
    const std::string line = "Topic: " + next.name + " " + first.value.substr(start);
    Cursor cursor{line};
    Statement topic = take_statement(cursor, {});
    if (topic.kind != Kind::topic || !topic.problem.empty()) break;
    return topic;
  }
  return std::nullopt;
}

std::string collect_topic(const Statement& statement, Text& found) {
  const std::string partitions = value_in(statement.fields, "partitions");
  Topic& topic = found.topics[statement.name];
  const bool is_resized = !topic.partitions.empty() && topic.partitions != partitions;
  if (is_resized) topic.assignment.clear();
  topic.partitions = partitions;
  const std::string replicas = value_in(statement.fields, "replicas");
  if (replicas.empty()) return is_resized ? kReplaces : kUsed;
  const bool differs =
      !topic.replicas.empty() && (topic.replicas != replicas || topic.config.set != statement.settings);
  if (differs) topic.config.set.clear();
  topic.replicas = replicas;
  return overwrite(statement.settings, topic.config.set) || differs || is_resized ? kReplaces : kUsed;
}

std::string collect_partition(const Statement& statement, const std::string& heading, Text& found) {
  const auto brokers = [&](const char* label) { return list_items(value_in(statement.fields, label)); };
  const std::string& name = statement.name.empty() ? heading : statement.name;
  if (name.empty()) return "not used, because no line names the topic";
  Topic& topic = found.topics[name];
  std::vector<int> replicas;
  for (const std::string& id : brokers("replicas")) replicas.push_back(id_in(id));
  for (const std::string& id : brokers("observers")) topic.has_observers |= std::erase(replicas, id_in(id)) > 0;
  for (const std::string& id : brokers("adding replicas")) {
    std::erase(replicas, id_in(id));
    found.brokers[id_in(id)];
  }
  const int partition = id_in(statement.value);
  if (partition < 0 || replicas.empty() || std::erase(replicas, -1) > 0) return "the partition has no valid replicas";
  topic.has_shrunk_isr = topic.has_shrunk_isr || brokers("isr").size() < replicas.size();
  const std::vector<int> earlier = std::exchange(topic.assignment[partition], replicas);
  if (!brokers("adding replicas").empty() || !brokers("removing replicas").empty())
    return "the scenario has the replicas from before this reassignment";
  return earlier.empty() || earlier == replicas ? kUsed : kReplaces;
}

}  // namespace kafkasim::sim::pasted
