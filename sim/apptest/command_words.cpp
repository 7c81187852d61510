#include "sim/apptest/command_words.hpp"

#include <filesystem>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim::apptest {
namespace {

// A value that begins with a dash would be read as an option.
void add_option_words(std::vector<std::string>& words, const std::string& option, const std::string& value) {
  if (value.starts_with('-'))
    words.push_back(option + "=" + value);
  else if (!value.empty())
    words.insert(words.end(), {option, value});
}

std::string time_word(Duration time) {
  return time % 1s == Duration{} ? std::to_string(time / 1s) + "s" : std::to_string(time / 1ms + 1) + "ms";
}

}  // namespace

std::vector<std::string> shared_words(const TestOptions& options, const wire::ProcessOptions& processes) {
  std::vector<std::string> words;
  add_option_words(words, "--witness", processes.witness);
  add_option_words(words, "--worker", processes.worker);
  for (const std::string& feed : processes.feeds) add_option_words(words, "--feed", feed);
  add_option_words(words, "--check", processes.check);
  if (processes.patience) add_option_words(words, "--patience", time_word(*processes.patience));
  if (options.port > 0) add_option_words(words, "--port", std::to_string(options.port));
  add_option_words(words, "--listen", options.listen);
  add_option_words(words, "--advertise", options.advertise);
  add_option_words(words, "--security", options.security.protocol);
  add_option_words(words, "--users", options.security.users);
  add_option_words(words, "--certificate", options.security.certificate);
  add_option_words(words, "--key", options.security.key);
  add_option_words(words, "--truststore", options.security.truststore);
  if (!processes.command.empty()) words.emplace_back("--");
  words.append_range(processes.command);
  return words;
}

wire::PasswordMask password_mask(const TestOptions& options) {
  std::vector<std::string> words{"sh", "-c", options.processes.worker, "sh", "-c", options.processes.check};
  words.append_range(options.processes.command);
  return {options.security.users, words};
}

std::string repeat_command(const TestOptions& options, const std::string& kind, const wire::PasswordMask& mask) {
  const TestOptions defaults;
  const std::filesystem::path out{options.out};
  std::vector<std::string> words;
  if (!options.file.empty()) words.push_back((options.file.starts_with('-') ? "./" : "") + options.file);
  add_option_words(words, "--only", kind);
  add_option_words(words, "--out", out.filename() == "repeat" ? out : out / "repeat");
  for (const std::string& topic : options.topics) add_option_words(words, "--topic", topic);
  for (const std::string& bug : options.ignored) add_option_words(words, "--ignore", bug);
  if (options.records) add_option_words(words, "--records", std::to_string(*options.records));
  if (options.unique_records) words.emplace_back("--unique-records");
  if (options.strict) words.emplace_back("--strict");
  if (options.jobs > 0) add_option_words(words, "--jobs", std::to_string(options.jobs));
  if (options.outage != defaults.outage) add_option_words(words, "--outage", time_word(options.outage));
  if (options.timeout != defaults.timeout) add_option_words(words, "--timeout", time_word(options.timeout));
  wire::ProcessOptions shown = options.processes;
  shown.command = mask.hide_in_words(shown.command);
  shown.worker = mask.hide(shown.worker);
  shown.check = mask.hide(shown.check);
  for (std::string& word : shared_words(options, shown)) words.push_back(std::move(word));
  std::string command = "kafkasim test";
  for (const std::string& word : words) command += " " + shell_word(word);
  return command;
}

}  // namespace kafkasim::sim::apptest
