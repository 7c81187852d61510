// Topics that a container makes when it starts.
#include <algorithm>

#include "sim/scenario/import/foreign.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kTool = "kafka-topics";

// Words of a shell's line, without quotes.
std::vector<std::string> words_of(std::string_view command) {
  std::vector<std::string> words(1);
  for (const char c : command) {
    if (c == '"' || c == '\'' || c == '\\') continue;
    if (c != ' ' && c != '\n' && c != '\t' && c != '=' && c != ';' && c != '&')
      words.back() += c;
    else if (!words.back().empty())
      words.emplace_back();
  }
  return words;
}

// From one call of the tool to the next. `--config retention.ms=1` is three words.
void read_creation(std::string_view call, const Variables& known, Foreign& found) {
  const std::vector<std::string> words = words_of(call);
  const auto behind = [&](std::string_view option) {
    const auto at = std::find(words.begin(), words.end(), option);
    return at == words.end() || at + 1 == words.end() ? std::string{} : *(at + 1);
  };
  if (std::find(words.begin(), words.end(), "--create") == words.end()) return;
  ForeignTopic topic;
  const auto name = fill_shell_variables(behind("--topic"), known);
  if (!name || name->empty() || name->find('$') != std::string::npos)
    return found.leave(std::string{kTool} + " --create", "the topic name comes from a variable");
  topic.name = *name;
  topic.partitions = fill_shell_variables(behind("--partitions"), known).value_or("");
  topic.replicas = fill_shell_variables(behind("--replication-factor"), known).value_or("");
  for (std::size_t i = 0; i + 2 < words.size(); ++i)
    if (words[i] == "--config")
      found.take(Section::topic, words[i + 1], fill_shell_variables(words[i + 2], known), words[i + 1], topic.config);
  const bool again = std::any_of(found.topics.begin(), found.topics.end(),
                                 [&](const ForeignTopic& one) { return one.name == topic.name; });
  if (!again) found.topics.push_back(std::move(topic));
}

}  // namespace

bool read_topic_commands(std::string_view command, const Variables& known, Foreign& found) {
  const std::size_t topics = found.topics.size();
  for (std::size_t at = command.find(kTool); at != std::string_view::npos;) {
    const std::size_t next = command.find(kTool, at + kTool.size());
    read_creation(command.substr(at, next - at), known, found);
    at = next;
  }
  return found.topics.size() > topics;
}

}  // namespace kafkasim::sim
