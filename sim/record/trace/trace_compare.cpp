#include "sim/record/trace/trace_compare.hpp"

#include <charconv>
#include <map>
#include <utility>

#include "core/base/time.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/common/util/trace_file.hpp"

namespace kafkasim::sim {
namespace {

// The number behind a key of an event's line. Keys of ours hold no escaped character and stand before the notes, so
// that the first hit is the right one.
std::optional<std::uint64_t> number_behind(const std::string& line, std::string_view key) {
  const std::size_t found = line.find(key);
  if (found == std::string::npos) return std::nullopt;
  std::uint64_t value = 0;
  const char* const begin = line.data() + found + key.size();
  const auto [end, error] = std::from_chars(begin, line.data() + line.size(), value);
  if (error != std::errc{} || end == begin) return std::nullopt;
  return value;
}

// One trace, event by event. What was noted before the first event stands under number 0.
class Side {
 public:
  explicit Side(const std::filesystem::path& path) : path_{path}, reader_{path} {}

  /// False behind the last event.
  bool next() {
    ended_ = !reader_.line(line_);
    if (ended_) return false;
    // The details follow from the events, and the traces of versions up to 0.7.0 lack them.
    if (const std::size_t details = line_.find(",\"details\":["); details != std::string::npos)
      line_.replace(details, std::string::npos, "}");
    const std::optional<std::uint64_t> id = number_behind(line_, "{\"id\":");
    const std::optional<std::uint64_t> cause = number_behind(line_, ",\"cause\":");
    if (!id || (first_ ? *id > 1 : *id != id_ + 1)) refuse("its events are not numbered consecutively");
    if (*id > 0 && (!cause || *cause >= *id)) refuse("the cause of an event is not an earlier event");
    first_ = false;
    id_ = *id;
    cause_ = cause.value_or(0);
    return true;
  }

  const std::string& line() const { return line_; }
  std::optional<std::string> line_or_none() const { return ended_ ? std::nullopt : std::optional{line_}; }
  std::uint64_t id() const { return id_; }
  /// 0: the beginning, or no event.
  std::uint64_t cause() const { return ended_ ? 0 : cause_; }

 private:
  [[noreturn]] void refuse(const std::string& why) const {
    throw OutputError{path_.string() + ": not a valid event trace: " + why};
  }

  std::filesystem::path path_;
  TraceReader reader_;
  std::string line_;
  std::uint64_t id_ = 0, cause_ = 0;
  bool first_ = true, ended_ = false;
};

// The events that led to one whose cause is `nearest`, by their numbers, nearest first.
std::vector<std::uint64_t> chain(std::uint64_t nearest, const std::vector<std::uint64_t>& causes) {
  std::vector<std::uint64_t> ids;
  for (std::uint64_t id = nearest; id != 0; id = causes.at(id)) ids.push_back(id);
  return ids;
}

std::vector<std::string> lines_of(const std::vector<std::uint64_t>& ids,
                                  const std::map<std::uint64_t, std::string>& known) {
  std::vector<std::string> lines;
  for (const std::uint64_t id : ids) lines.push_back(known.at(id));
  return lines;
}

// Everything before the parting is the same on both sides: one trace tells the causes of both.
void tell_causes(Parting& parting, const std::filesystem::path& path, const std::vector<std::uint64_t>& left,
                 const std::vector<std::uint64_t>& right) {
  std::map<std::uint64_t, std::string> wanted;
  for (const auto* ids : {&left, &right})
    for (const std::uint64_t id : *ids) wanted[id];
  if (wanted.empty()) return;
  const std::uint64_t last = wanted.rbegin()->first;
  for (Side again{path}; again.next();) {
    if (const auto found = wanted.find(again.id()); found != wanted.end()) found->second = again.line();
    if (again.id() == last) break;
  }
  parting.left_causes = lines_of(left, wanted);
  parting.right_causes = lines_of(right, wanted);
}

JsonValue parsed(const std::string& line) {
  JsonValue event = JsonValue::parse(line);
  if (!event.is_object()) throw OutputError{"not a trace event: " + line.substr(0, 80)};
  return event;
}

// Of two lists of notes: the first that differs, with its place.
std::string first_note(const std::vector<JsonValue>& left, const std::vector<JsonValue>& right) {
  for (std::size_t i = 0; i < left.size() || i < right.size(); ++i) {
    const std::string a = i < left.size() ? left[i].text() : "-", b = i < right.size() ? right[i].text() : "-";
    if (a != b) return "note " + std::to_string(i + 1) + ": " + a + " | " + b;
  }
  return "";
}

}  // namespace

TraceComparison compare_traces(const std::filesystem::path& left, const std::filesystem::path& right) {
  Side a{left}, b{right};
  TraceComparison result;
  std::vector<std::uint64_t> causes{0};  // [number of an event]
  while (true) {
    bool more_a = a.next(), more_b = b.next();
    // A trace of version 0.6.0 lacks the initial state of a warm start.
    if (more_a && a.id() == 0 && b.id() == 1) more_a = a.next();
    if (more_b && b.id() == 0 && a.id() == 1) more_b = b.next();
    if (!more_a && !more_b) return result;
    if (more_a != more_b || a.line() != b.line()) break;
    if (a.id() == 0) continue;
    causes.push_back(a.cause());
    ++result.same;
  }
  result.parting = Parting{a.line_or_none(), b.line_or_none(), {}, {}};
  tell_causes(*result.parting, left, chain(a.cause(), causes), chain(b.cause(), causes));
  return result;
}

std::string event_text(const std::string& line) {
  const JsonValue event = parsed(line);
  std::string text;
  if (const auto at = event["t"].unsigned_integer()) text = seconds_text(Duration{*at}) + " s";
  if (const std::string where = event["at"].string(); !where.empty()) text += "  " + where;
  text += "  " + event["kind"].string();
  if (const std::string what = event["what"].string(); !what.empty()) text += "  " + what;
  if (const std::string from = event["from"].string(); !from.empty()) text += " from " + from;
  std::vector<std::string> notes;
  for (const JsonValue& note : event["notes"].elements()) notes.push_back(note["note"].string());
  return notes.empty() ? text : text + "  [" + joined(notes, ", ") + "]";
}

std::vector<std::string> event_differences(const std::string& left, const std::string& right) {
  const JsonValue a = parsed(left), b = parsed(right);
  std::vector<std::string> all;
  const auto add = [&](const std::string& key) {
    const JsonValue x = a[key], y = b[key];
    if (key == "notes") {
      if (const std::string note = first_note(x.elements(), y.elements()); !note.empty()) all.push_back(note);
      return;
    }
    const std::string p = x ? x.text() : "-", q = y ? y.text() : "-";
    if (p != q) all.push_back(key + ": " + p + " | " + q);
  };
  for (const std::string& key : a.keys()) add(key);
  for (const std::string& key : b.keys())
    if (!a[key]) add(key);
  return all;
}

}  // namespace kafkasim::sim
