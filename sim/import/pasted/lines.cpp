#include "sim/import/pasted/lines.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/imported_config.hpp"
#include "sim/import/pasted/cursor.hpp"
#include "sim/import/pasted/statement.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim::pasted {
namespace {

using Replacement = std::pair<std::string_view, std::string_view>;
constexpr Replacement kMarkup[] = {
    {"\t", " "},      {"\r", ""},       {"`", ""},        {"**", ""},      {"\\_", "_"},    {"<br>", " "},
    {"<br/>", " "},   {"<br />", " "},  {"<pre>", ""},    {"</pre>", ""},  {"<code>", ""},  {"</code>", ""},
    {"&quot;", "\""}, {"&nbsp;", " "},  {"&gt;", ">"},    {"#012", " "},   {"#011", " "},   {"\ufeff", ""},
    {"\u200b", ""},   {"\u201c", "\""}, {"\u201d", "\""}, {"\u2018", "'"}, {"\u2019", "'"}, {"\u2026", "..."}};
constexpr Replacement kJsonEscapes[] = {{"\\n", " "},     {"\\r", ""},      {"\\t", " "},
                                        {"\\u0009", " "}, {"\\u003d", "="}, {"\\\"", "\""}};

constexpr std::string_view kLogLevels = "INFO|WARN|ERROR|DEBUG|TRACE|FATAL|[info]|\"info\"|=info|[thrd:";
constexpr std::string_view kOutputMarks =
    "PartitionCount|ReplicationFactor|Replicas:|Isr:|isrs:|Configs:|sensitive=|synonyms=|-OFFSET|Config values|"
    "Subscribed to|Subscribing to|Assigned to partition|Kafka version|#MEMBERS|#PARTITIONS|Assignor]";
constexpr std::string_view kConsumerBanner = "(KIP-848)|to try it out|See https:";
constexpr std::string_view kRoutineLines =
    "at %(|at %$|at %/|at %<init>|at %<clinit>|Caused by:|... # more|... # common frames omitted|Note: This will|"
    "Created topic|Completed updating|Defaulted container|SLF4J|Picked up|{code|{noformat}|<details>|</details>|"
    ":: Spring Boot ::";

std::string without_markup(std::string_view line) {
  constexpr std::size_t kNumberWidth = 6;  // of `cat -n`
  if (line.find('\t') == kNumberWidth && line.starts_with("  ") && id_in(trimmed(before(line, "\t"))) > 0)
    line = after(line, "\t");
  if (consists_of(trimmed(before(after(line, "```"), "\r")), "abcdefghijklmnopqrstuvwxyz")) line = before(line, "```");
  std::string text;
  for (; line.contains("\x1b["); line.remove_prefix(std::min(line.find_first_not_of("0123456789;") + 1, line.size()))) {
    text += before(line, "\x1b[");
    line = after(line, "\x1b[");
  }
  text += line;
  if (has_any(text, R"(\n\t|\n"|":")"))
    for (const auto& [escape, plain] : kJsonEscapes) text = with_all_replaced(text, escape, plain);
  for (const auto& [markup, plain] : kMarkup)
    if (text.contains(markup)) text = with_all_replaced(text, markup, plain);
  return text;
}

// Takes the "kafka-1 |" of Docker Compose or the "[pod/kafka-1/kafka]" of kubectl.
bool take_source(Cursor& cursor, std::string& source) {
  constexpr int kBarsOfTable = 5;
  const std::string_view text = cursor.rest();
  if (text.starts_with("[pod/")) return cursor.take("*", &source);
  const std::string_view name = trimmed(before(text, "|"));
  if (!text.contains("|") || !consists_of(name, kSettingLetters) || name.front() < 'a' ||
      std::ranges::count(text, '|') >= kBarsOfTable || is_known_setting(name))
    return false;
  source = name;
  cursor.take_until("|");
  return cursor.take("|");
}

std::string without_margin(const std::string& text, std::string& source) {
  Cursor cursor{text};
  const std::size_t indented = cursor.rest().size();
  if (!begins_with_any(text, "#:#")) cursor.take("#:");  // of `grep -n`
  while (cursor.take(">") || cursor.take("#-#-#T#:#:*") || cursor.take("#-#-# #:#:*") || take_source(cursor, source)) {
  }
  if (cursor.rest().size() == indented) return text;
  // One space belongs to the margin. Further spaces show that a wrapped line was not broken inside a word.
  const std::size_t start = text.size() - cursor.rest().size();
  return text.substr(std::string_view{text}.substr(0, start).ends_with("  ") ? start - 1 : start);
}

bool has_row_of_numbers(std::string_view text) {
  constexpr int kNumbersOfRow = 3;
  int numbers = 0;
  for (; !text.empty() && numbers < kNumbersOfRow; text = after(text, " "))
    numbers = consists_of(before(text, " "), "0123456789-") ? numbers + 1 : 0;
  return numbers == kNumbersOfRow;
}

bool resembles_output(std::string_view text) {
  for (const char* sign : {"=", "->", ": ", "\":"})
    if (assigns_setting(text, sign)) return true;
  return has_any(text, kOutputMarks) || has_row_of_numbers(text);
}

bool is_punctuation(std::string_view text) { return text.empty() || consists_of(text, " .-=*~_+|:()[]{}<>\"'^"); }

// Returns the starts of the line that could name a namespace, a pod and a container. Each ends with a space.
std::vector<std::string> possible_labels(std::string_view text) {
  constexpr std::size_t kMostWords = 3;
  std::vector<std::string> labels;
  std::string label;
  for (std::size_t words = 0; words < kMostWords && text.contains(" "); ++words, text = after(text, " ")) {
    const std::string_view word = before(text, " ");
    if (!consists_of(word, kSettingLetters) || word.front() < 'a') break;
    label.append(word).append(" ");
    if (label.find_first_of("-_0123456789") != kAbsent) labels.push_back(label);
  }
  return labels;
}

// Tools such as stern write "kafka-0 kafka " without a separator. Such words are a label if they stand before a
// statement and begin several lines, and if most lines have a label.
std::set<std::string> source_labels(const std::vector<Line>& lines) {
  std::map<std::string, std::size_t> uses;
  std::set<std::string> labels;
  std::size_t filled = 0;
  for (const Line& line : lines) {
    if (!is_punctuation(line.text)) ++filled;
    for (const std::string& label : possible_labels(line.text)) {
      ++uses[label];
      std::string source;
      const auto starts = statement_starts(with_single_spaces(without_margin(line.text.substr(label.size()), source)));
      if (starts.empty() || starts.front() > 0) continue;
      if (source.empty()) labels.insert(label);
      break;
    }
  }
  std::erase_if(labels, [&](const std::string& label) { return uses[label] == 1; });
  std::size_t labelled = 0;
  for (const std::string& label : labels) labelled += uses[label];
  if (labelled * 2 <= filled) labels.clear();
  return labels;
}

std::string without_label(const std::string& text, const std::set<std::string>& labels, std::string& source) {
  for (const std::string& label : possible_labels(text))
    if (labels.contains(label)) {
      source = label;
      return text.substr(label.size());
    }
  return text;
}

}  // namespace

std::vector<Line> cleaned_lines(std::string_view text) {
  std::vector<Line> lines;
  std::map<std::string, int> sources{{"", 0}};
  std::string source;
  for (const std::string_view end = text.contains("\n") ? "\n" : "\r"; !text.empty(); text = after(text, end)) {
    Line& line = lines.emplace_back();
    line.text = without_markup(before(text, end));
    constexpr std::size_t kTabWidth = 8;
    for (const char letter : before(text, end)) line.width += letter == '\t' ? kTabWidth - line.width % kTabWidth : 1;
    line.number = static_cast<int>(lines.size());
  }
  const std::set<std::string> labels = source_labels(lines);
  for (Line& line : lines) {
    line.text = without_margin(without_label(line.text, labels, source), source);
    line.source = sources.try_emplace(source, static_cast<int>(sources.size())).first->second;
  }
  if (sources.size() > 2) stable_order(lines, [](const Line& a, const Line& b) { return a.source < b.source; });
  return lines;
}

std::string without_quotation(std::string text) {
  if (text.starts_with('`') && !text.starts_with("```")) std::erase(text, '`');
  const bool is_quoted = text.starts_with('>');
  if (!is_quoted && !text.starts_with("```")) return text;
  std::string plain;
  for (std::string_view rest = text; !rest.empty(); rest = after(rest, "\n")) {
    std::string_view line = before(rest, "\n");
    while (is_quoted && line.starts_with('>')) line.remove_prefix(line.starts_with("> ") ? 2 : 1);
    plain.append(line.starts_with("```") && !has_any(line, "=|:") ? "" : line).append("\n");
  }
  return plain;
}

std::string with_single_spaces(std::string_view text) {
  std::string result;
  for (text = trimmed(text); text.contains("  "); text = Cursor{after(text, "  ")}.rest())
    result.append(before(text, "  ")).append(" ");
  return result.append(text);
}

bool has_log_level(std::string_view text) { return has_any(text, kLogLevels); }

bool has_prompt(std::string_view text) {
  if (text == "$" || text.starts_with("$ ") || text.starts_with("% ")) return true;
  if (begins_with_any(text, "\u276f|\u279c|PS %:|C:\\|D:\\|bash-%$|sh-%$")) return true;
  const std::size_t end = text.find_first_of("$#%");
  const std::string_view prompt = text.substr(0, end);
  return end != kAbsent && before(text.substr(end), " ").size() == 1 && has_any(prompt, "@|~") && !prompt.contains("=");
}

bool is_command(std::string_view text) {
  if (has_prompt(text) || text.starts_with("cat ") || text.starts_with("grep ")) return true;
  return has_any(text, " -| \\") && !has_any(text, kLogLevels) &&
         has_any(text,
                 "kafka-topics|kafka-configs|kafka-consumer-groups|kafka-share-groups|"
                 "kcat |kafkacat |docker |kubectl ");
}

bool is_noise(std::string_view text) {
  if (text.starts_with('*') && has_any(text, kConsumerBanner)) return true;
  if (text.starts_with('#')) return !has_any(text, kOutputMarks) && !has_row_of_numbers(text);
  const bool is_logged =
      has_any(text, kLogLevels) || begins_with_any(text, "(org.|(kafka.|(io.|[org.%]|{\"log\":|\",|\"}");
  if (is_logged || begins_with_any(text, kRoutineLines)) return !resembles_output(text);
  if (consists_of(text, " .,=_|()'`/\\")) return true;  // a banner, such as that of Spring Boot
  return is_punctuation(text) || (text.ends_with("Config)") && text.contains(" (") && is_prefix(before(text, " (")));
}

bool is_prefix(std::string_view text) {
  if (is_punctuation(text)) return true;
  if (text.starts_with('#') || resembles_output(text)) return false;
  if (has_any(text, kLogLevels) || std::string_view{":|]-\""}.contains(text.substr(text.size() - 1))) return true;
  for (; !text.empty(); text = after(text, " "))
    if (begins_with_any(text, "#:#:#|[#:#:#|stdout F|stderr F|[%/")) return true;
  return false;
}

bool is_known_setting(std::string_view name) {
  for (const Section section : {Section::broker, Section::consumer, Section::producer, Section::topic})
    if (find_in_any_release(section, name) != nullptr) return true;
  return false;
}

bool assigns_setting(std::string_view text, std::string_view sign) {
  for (; text.contains(sign); text = after(text, sign)) {
    const std::string_view left = trimmed(before(text, sign));
    const std::string_view name = left.substr(left.find_last_not_of(kSettingLetters) + 1);  // kAbsent + 1 = 0
    if (has_any(name, ".|acks|retries") && is_known_setting(name) && !is_deployment_setting(name)) return true;
  }
  return false;
}

}  // namespace kafkasim::sim::pasted
