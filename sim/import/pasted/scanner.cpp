#include "sim/import/pasted/scanner.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/imported_config.hpp"
#include "sim/import/pasted/lines.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr std::size_t kNarrowestWindow = 36;  // a shorter line was not wrapped
constexpr std::size_t kMostWrappedLines = 16;
constexpr std::size_t kMostWrappedLinesOfRow = 6;
constexpr std::size_t kIndependentBreaks = 4;  // further line breaks are treated like the last of these

struct Table {
  std::string columns;
  std::size_t prefix_words = 0;  // before the header, and therefore before each row
};

// One interpretation of one or more lines.
struct Reading {
  std::vector<Statement> statements;
  Table table;         // that applies afterwards
  std::string prefix;  // before the first statement
  std::size_t lines = 1;

  bool is_complete() const {
    for (const Statement& statement : statements)
      if (statement.kind == Kind::unread || !statement.problem.empty()) return false;
    return !statements.empty();
  }
  bool begins_with(Kind kind) const { return !statements.empty() && statements.front().kind == kind; }
};

// Reads statements while that is possible, and returns the remaining text.
std::string_view take_statements(std::string_view text, Reading& reading) {
  Cursor cursor{text};
  while (!cursor.at_end()) {
    Statement statement = take_statement(cursor, {reading.prefix, reading.table.columns});
    // A property has its own line. After another statement, such text is the rest of a list.
    if (statement.kind == Kind::unread || (statement.kind == Kind::property && !reading.statements.empty())) break;
    if (statement.kind == Kind::table_header) reading.table = {statement.value, list_items(reading.prefix, " ").size()};
    if (statement.kind == Kind::command && statement.value.contains("kafka-")) reading.table = {};
    reading.statements.push_back(std::move(statement));
    text = cursor.rest();
  }
  return text;
}

bool take_prefixed_row(std::string_view text, Reading& reading) {
  Cursor cursor{text};
  for (std::size_t i = 0; i < reading.table.prefix_words; ++i) cursor.take("*");
  if (!is_prefix(trimmed(text.substr(0, text.size() - cursor.rest().size())))) return false;
  Statement row = take_statement(cursor, {"", reading.table.columns});
  if (row.kind != Kind::table_row || !cursor.at_end()) return false;
  reading.statements.push_back(std::move(row));
  return true;
}

bool take_caption(std::string_view text, Reading& reading) {
  const std::string words = lower_case(text.substr(0, kNarrowestWindow));
  if (text.size() > kNarrowestWindow || has_any(words, "=|$|#|cat ") ||
      !has_any(words, " config| setting|properties") || (!words.ends_with(':') && !words.ends_with(".properties")))
    return false;
  for (const char* role : {"producer", "consumer", "broker", "server"})
    if (words.contains(role)) {
      reading.statements.emplace_back().kind = Kind::caption;
      reading.statements.back().name = std::string{role} + ".properties";
      return true;
    }
  return false;
}

// Reads a whole line such as "- [x] Apache Kafka version: kafka_2.13-3.6.1" or "Broker: 3.6.1".
bool take_stated_version(std::string_view text, Reading& reading) {
  // "kafka: 3.6.1" in lower case may be a key of a YAML file.
  if (!has_any(text, " version| Version|Kafka|Broker")) return false;
  const std::string words = lower_case(text);
  Cursor cursor{words};
  for (const char* optional : {"-", "[ ]", "[ x ]", "my", "apache"}) cursor.take(optional);
  if (cursor.rest().starts_with('*')) cursor.take("*");
  if (!begins_with_any(cursor.rest(), "kafka|broker")) return false;
  for (const char* optional : {"kafka", "brokers", "broker", "server", "cluster"}) cursor.take(optional);
  const bool is_labelled = cursor.take("version") || cursor.take("release");
  for (const char* optional : {":", "is", "kafka_", "v"}) cursor.take(optional);
  if (begins_with_any(cursor.rest(), "2.#-#.#")) cursor.take("2.#-");  // the version of Scala
  const bool may_be_address = begins_with_any(cursor.rest(), "#.#.#.|#.#.x.") && !begins_with_any(cursor.rest(), "0.1");
  if (may_be_address && !is_labelled) return false;
  Statement statement;
  statement.kind = Kind::stated_version;
  if (!begins_with_any(cursor.rest(), "#.#") || !cursor.take("%", &statement.value) || !cursor.at_end()) return false;
  reading.statements.push_back(std::move(statement));
  return true;
}

bool take_assignment(std::string_view text, Reading& reading) {
  const auto statement = logged_assignment(text);
  if (statement) reading.statements.push_back(*statement);
  return statement.has_value();
}

// Spring Boot logs "Starting Shop using Java 21 with PID 7".
bool take_application_start(std::string_view text, Reading& reading) {
  if (!has_log_level(text) || !after(text, "Starting ").contains(" with PID ")) return false;
  reading.statements.emplace_back().kind = Kind::application_start;
  reading.statements.back().name = before(after(text, "Starting "), " ");
  return true;
}

// Output behind a # may be a comment on an earlier state, so it is neither used nor noise.
bool is_commented_output(std::string_view text, const Table& table) {
  if (!text.starts_with('#')) return false;
  Cursor cursor{text.substr(1)};
  const Kind kind = take_statement(cursor, {"", table.columns}).kind;
  return kind != Kind::unread && kind != Kind::command && kind != Kind::options && kind != Kind::property;
}

Reading read_line(std::string_view line, const Table& table) {
  const std::string spaced = with_single_spaces(line);
  const std::string_view text = spaced;
  Reading reading{{}, table, ""};
  if (is_commented_output(text, table)) return {std::vector<Statement>(1), table, ""};
  if (take_stated_version(text, reading)) return reading;
  std::vector<std::size_t> ends;
  if (!text.starts_with('#')) ends = statement_starts(text);
  if (ends.empty() && (take_caption(text, reading) || take_assignment(text, reading))) return reading;
  if (ends.empty() && take_application_start(text, reading)) return reading;
  if (ends.empty() && table.prefix_words > 0 && take_prefixed_row(text, reading)) return reading;
  if (ends.empty() && table.columns.empty() && is_noise(text) && !is_command(text)) return reading;
  ends.push_back(text.size());
  std::size_t begin = 0;
  for (const std::size_t end : ends) {
    const std::string_view rest = take_statements(trimmed(text.substr(begin, end - begin)), reading);
    const bool is_assignment = take_assignment(rest, reading);
    if (end < text.size() && is_prefix(rest) && (begin == 0 || is_noise(rest)))
      reading.prefix = rest;
    else if (!is_assignment && !is_noise(rest))
      reading.statements.emplace_back().value = rest;
    begin = end;
  }
  if (reading.begins_with(Kind::unread) && reading.statements.size() == 1 && is_noise(text)) reading.statements.clear();
  return reading;
}

// A sentence that mentions "acks = 0" does not show a setting.
bool is_mention(const Reading& reading) {
  int settings = 0;
  for (const Statement& statement : reading.statements) {
    if (statement.kind != Kind::logged_setting && statement.kind != Kind::unread) return false;
    settings += statement.kind == Kind::logged_setting ? 1 : 0;
  }
  return settings == 1 &&
         (reading.begins_with(Kind::unread) || (!reading.prefix.empty() && reading.statements.size() > 1));
}

// "Spring Kafka version: 2.2.1" does not name a release of Kafka.
bool is_version_of_other_product(const Reading& reading) {
  return reading.begins_with(Kind::unread) && reading.statements.size() > 1 &&
         reading.statements[1].kind == Kind::version;
}

class Scanner {
 public:
  explicit Scanner(std::string_view text) : lines_{cleaned_lines(text)} {}

  std::vector<Statement> scan() {
    std::vector<Statement> statements;
    while (next_ < lines_.size()) {
      Reading reading = best_reading();
      if (is_mention(reading) || continues_prefixed_output(reading)) reading.statements = std::vector<Statement>(1);
      if (is_version_of_other_product(reading)) reading.statements[1] = {};
      const bool ends_with_list = reading.begins_with(Kind::topic) || reading.begins_with(Kind::entity);
      open_prefix_ = ends_with_list || reading.begins_with(Kind::logged_setting) ? reading.prefix : "";
      for (Statement& statement : reading.statements) {
        statement.first_line = line(0).number;
        statement.last_line = line(reading.lines - 1).number;
        statement.source = line(0).source;
        statements.push_back(std::move(statement));
      }
      table_ = reading.table;
      next_ += reading.lines;
    }
    return statements;
  }

 private:
  const Line& line(std::size_t offset) const { return lines_[next_ + offset]; }

  // A log prefix does not turn the rest of a wrapped value into noise.
  bool continues_prefixed_output(const Reading& reading) const {
    if (!reading.statements.empty() || open_prefix_.empty()) return false;
    const std::vector<std::string> words = list_items(line(0).text, " ");
    return words.size() == list_items(open_prefix_, " ").size() + 1 && !is_noise(words.back());
  }

  // Prefers the most lines that are complete statements together. A line break stands for a space or for nothing.
  Reading best_reading() const {
    Reading alone = read_line(line(0).text, table_);
    for (std::size_t count = joinable_lines(alone); count > 1; --count)
      for (unsigned spaces = 0; spaces < 1U << std::min(count - 1, kIndependentBreaks); ++spaces) {
        Reading joined = read_line(joined_text(count, spaces), table_);
        joined.lines = count;
        if (is_wrapped_statement(joined)) return joined;
      }
    return alone;
  }

  bool is_wrapped_statement(const Reading& joined) const {
    if (!joined.is_complete() || joined.begins_with(Kind::command) || joined.begins_with(Kind::property)) return false;
    const Statement& last = joined.statements.back();
    if (joined.statements.size() > 1) return last.kind == Kind::logged_setting;
    return last.kind == Kind::table_row ? !last.fields.contains("GROUP") || !last.fields.at("GROUP").contains(" ")
                                        : joined.prefix.size() < line(0).text.size();
  }

  // `spaces` has a bit for each line break that stands for a space. Returns "" if no window would wrap like that.
  std::string joined_text(std::size_t count, unsigned spaces) const {
    std::string text = line(0).text;
    for (std::size_t i = 1; i < count; ++i) {
      const bool is_space = ((spaces >> (std::min(i, kIndependentBreaks) - 1)) & 1U) != 0;
      if (line(i - 1).width + (is_space ? line(i).width : 0) < kNarrowestWindow) return "";
      text.append(is_space ? " " : "").append(line(i).text);
    }
    return text;
  }

  std::size_t joinable_lines(const Reading& alone) const {
    for (const Kind kind : {Kind::stated_version, Kind::assignment, Kind::application_start})
      if (alone.begins_with(kind)) return 1;
    if (trimmed(line(0).text).empty() || !may_continue(1, alone.is_complete())) return 1;
    bool has_start = has_any(line(0).text, "CONSUMER-ID|COORDINATOR");
    for (const unsigned spaces : {0U, 1U})
      has_start = has_start || !statement_starts(with_single_spaces(joined_text(2, spaces))).empty();
    const std::size_t most = has_start ? kMostWrappedLines : table_.columns.empty() ? 1 : kMostWrappedLinesOfRow;
    std::size_t count = 1;
    while (count < most && may_continue(count, false)) ++count;
    return count;
  }

  bool may_continue(std::size_t offset, bool follows_statement) const {
    if (next_ + offset >= lines_.size() || line(offset).source != line(0).source) return false;
    const std::string text = with_single_spaces(line(offset).text);
    if (Reading ignored; take_stated_version(text, ignored) || take_assignment(text, ignored)) return false;
    if (text.empty() || has_any(text, "...|INFO ") || is_command(text)) return false;
    if (is_noise(text)) return !follows_statement && begins_with_any(text, "-|}|]|)|:|=");
    const std::vector<std::size_t> starts = statement_starts(text);
    if (starts.empty()) return table_.columns.empty() || !read_line(text, table_).begins_with(Kind::table_row);
    if (starts.front() > 0) return !is_prefix(trimmed(std::string_view{text}.substr(0, starts.front())));
    // The end of a name resembles a name.
    std::string name;
    return !follows_statement && !line(offset).text.starts_with(' ') &&
           (Cursor{text}.take("% =", &name) || Cursor{text}.take("% values:", &name)) && !is_known_setting(name) &&
           (name.front() < 'A' || name.front() > 'Z' || name == "Config");
  }

  std::vector<Line> lines_;
  std::size_t next_ = 0;
  Table table_;
  std::string open_prefix_;  // of the previous line, if that ends with a value
};

}  // namespace

std::vector<Statement> scan(std::string_view text) { return Scanner{text}.scan(); }

bool is_output(const std::vector<Statement>& statements) {
  std::size_t logged = 0;
  bool has_heading = false;
  bool has_log_form = false;
  bool follows_prompt = false;
  for (const Statement& it : statements) {
    for (const Kind kind :
         {Kind::topic, Kind::partition, Kind::entity, Kind::described_setting, Kind::table_row, Kind::subscription})
      if (it.kind == kind) return true;
    // A script may search for one of these lines.
    if (has_heading && (it.kind == Kind::broker || it.kind == Kind::logged_setting)) return true;
    has_heading = has_heading || it.kind == Kind::metadata || it.kind == Kind::log_header;
    const bool is_setting = (it.kind == Kind::property || it.kind == Kind::logged_setting) && is_known_setting(it.name);
    if (is_setting && follows_prompt) return true;
    follows_prompt = it.kind == Kind::caption || (it.kind == Kind::command && has_prompt(it.value));
    if (it.kind != Kind::logged_setting || !is_setting) continue;
    ++logged;
    has_log_form = has_log_form || it.value == "null" || it.value.starts_with('[') || it.value.starts_with("class ") ||
                   it.source > 0;
  }
  return has_log_form && logged * 2 > statements.size();
}

}  // namespace kafkasim::sim::pasted
