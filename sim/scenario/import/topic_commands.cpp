// Imports the topics that `kafka-topics --create` commands create.
#include <algorithm>

#include "sim/scenario/import/imported_config.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kTool = "kafka-topics";

// Splits a shell command into words and removes the quotes.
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

// `call` extends to the next call of the tool. '=' separates words, so `--config retention.ms=1` is three words.
void read_creation(std::string_view call, const Variables& known, ImportedConfig& imported) {
  const std::vector<std::string> words = words_of(call);
  const auto value_of = [&](std::string_view option) {
    const auto at = std::find(words.begin(), words.end(), option);
    return at == words.end() || at + 1 == words.end() ? std::string{} : *(at + 1);
  };
  if (std::find(words.begin(), words.end(), "--create") == words.end()) return;
  ImportedTopic topic;
  const auto name = expand_shell_variables(value_of("--topic"), known);
  if (!name || name->empty() || name->find('$') != std::string::npos)
    return imported.omit(std::string{kTool} + " --create", "the topic name comes from a variable");
  topic.name = *name;
  topic.partitions = expand_shell_variables(value_of("--partitions"), known).value_or("");
  topic.replicas = expand_shell_variables(value_of("--replication-factor"), known).value_or("");
  for (std::size_t i = 0; i + 2 < words.size(); ++i)
    if (words[i] == "--config")
      imported.add_setting(Section::topic, words[i + 1], expand_shell_variables(words[i + 2], known), words[i + 1],
                           topic.config);
  const bool exists = std::any_of(imported.topics.begin(), imported.topics.end(),
                                  [&](const ImportedTopic& other) { return other.name == topic.name; });
  if (!exists) imported.topics.push_back(std::move(topic));
}

}  // namespace

bool read_topic_commands(std::string_view command, const Variables& known, ImportedConfig& imported) {
  const std::size_t topics = imported.topics.size();
  for (std::size_t at = command.find(kTool); at != std::string_view::npos;) {
    const std::size_t next = command.find(kTool, at + kTool.size());
    read_creation(command.substr(at, next - at), known, imported);
    at = next;
  }
  return imported.topics.size() > topics;
}

}  // namespace kafkasim::sim
