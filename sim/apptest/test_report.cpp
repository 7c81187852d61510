#include "sim/apptest/test_report.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim::apptest {
namespace {

using Status = ScheduleResult::Status;

constexpr std::size_t kStatusWidth = 6;

std::size_t count_of(const TestReport& report, Status status) {
  return static_cast<std::size_t>(std::ranges::count_if(
      report.schedules, [status](const ScheduleResult& other) { return other.status == status; }));
}

class Lines {
 public:
  explicit Lines(std::size_t columns) : columns_{std::max<std::size_t>(columns, 60)} {}

  // `label` may be coloured, so its width is given. A command is not wrapped.
  void add(const std::string& label, std::size_t indent, const std::string& words, bool wraps = true) {
    const std::string safe = printable_line(words);
    std::string before = label;
    for (const std::string& line : wraps ? wrap(safe, columns_ - indent) : std::vector{safe})
      text += std::exchange(before, std::string(indent, ' ')) + line + "\n";
  }
  void field(const char* id, const std::string& words, bool wraps = true) {
    constexpr std::size_t kIndent = 16;
    std::string label = "      " + say(id);
    label.resize(kIndent, ' ');
    if (!words.empty()) add(label, kIndent, words, wraps);
  }

  std::string text, last_cure;

 private:
  std::size_t columns_;
};

void add_details(Lines& lines, const Bug& bug, const ScheduleResult& where, const std::vector<std::string>& also) {
  lines.field("test.label.when", say("test.when", {{"title", where.schedule.title}, {"also", also}}));
  lines.field("test.label.evidence", bug.evidence);
  if (!bug.is_proven) lines.field("test.label.confirm", bug.confirmation.text());
  const bool is_repeated = std::exchange(lines.last_cure, bug.cure) == bug.cure;
  lines.field("test.label.cure", is_repeated ? say("test.same-cure") : bug.cure);
  lines.field("test.label.repeat", where.repeat, false);
  lines.field("test.label.recorded", where.recording.empty() ? "" : "kafkasim run " + shell_path(where.recording),
              false);
}

std::string bug_title(const Bug& bug) { return say("test.bug." + bug.id) + " [" + bug.id + "]"; }

// Returns the bug with this rank, or null.
const Bug* add_finding(Lines& lines, const TestReport& report, int rank, const Style& style) {
  for (const ScheduleResult& result : report.schedules)
    for (const Bug& bug : result.bugs) {
      if (bug.rank != rank) continue;
      lines.text += "\n";
      lines.add((bug.is_proven ? style(Colour::red, "FAIL") : style(Colour::yellow, "WARN")) + "  ", kStatusWidth,
                bug_title(bug));
      add_details(lines, bug, result, bug.also);
      return &bug;
    }
  return nullptr;
}

std::string xml(const std::string& text) {
  std::string escaped;
  std::size_t begin = 0;
  for (std::size_t end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find('\n', begin), text.size());
    for (const char letter : printable_line(text.substr(begin, end - begin)))
      escaped += letter == '&'   ? "&amp;"
                 : letter == '<' ? "&lt;"
                 : letter == '>' ? "&gt;"
                 : letter == '"' ? "&quot;"
                                 : std::string{letter};
    if (end < text.size()) escaped += '\n';
  }
  return escaped;
}

std::string junit_case(const ScheduleResult& result) {
  std::string text = "    <testcase classname=\"kafkasim\" name=\"" + xml(result.schedule.name) + "\" time=\"" +
                     seconds_text(result.took) + "\">\n";
  Lines proven{120}, guessed{120};
  std::vector<std::string> titles;
  for (const Bug& bug : result.bugs) {
    Lines& lines = bug.is_proven ? proven : guessed;
    lines.add("", 0, bug_title(bug));
    add_details(lines, bug, result, {});
    if (bug.is_proven) titles.push_back(bug_title(bug));
  }
  if (result.status == Status::bug)
    text += "      <failure message=\"" + xml(joined(titles, "; ")) + "\">" + xml(proven.text) + "</failure>\n";
  if (result.status == Status::error || result.status == Status::not_tested)
    text += std::string{result.status == Status::error ? "      <error" : "      <skipped"} + " message=\"" +
            xml(result.detail) + "\"/>\n";
  if (result.status == Status::reported) guessed.add("", 0, result.detail);
  for (const Bug& bug : result.expected) guessed.add("", 0, bug.note.text() + " " + bug.evidence);
  if (!guessed.text.empty()) text += "      <system-out>" + xml(guessed.text) + "</system-out>\n";
  return text + "    </testcase>\n";
}

}  // namespace

std::string_view name(Status status) {
  constexpr std::string_view kNames[] = {"ok", "reported", "warning", "bug", "not_tested", "error"};
  return kNames[static_cast<std::size_t>(status)];
}

std::string report_text(const TestReport& report, std::size_t columns, bool coloured) {
  const Style style{coloured};
  Lines lines{columns};
  if (!report.baseline.empty()) lines.add("", 0, report.baseline);
  int findings = 0, proven = 0;
  for (; const Bug* bug = add_finding(lines, report, findings + 1, style); ++findings) proven += bug->is_proven ? 1 : 0;
  lines.text += "\n";
  std::vector<std::pair<std::string, std::vector<std::string>>> untested;  // by reason
  std::vector<std::string> passed, reported;
  for (const ScheduleResult& result : report.schedules) {
    if (result.status == Status::error) lines.add(style(Colour::red, "ERROR") + " ", kStatusWidth, result.detail);
    if (result.status == Status::ok) passed.push_back(result.schedule.name);
    if (result.status == Status::reported) reported.push_back(result.schedule.name);
    if (result.status != Status::not_tested) continue;
    if (untested.empty() || untested.back().first != result.detail) untested.push_back({result.detail, {}});
    untested.back().second.push_back(result.schedule.name);
  }
  if (!passed.empty()) lines.add(style(Colour::green, "ok") + "    ", kStatusWidth, joined(passed, ", "));
  if (!reported.empty())
    lines.add(style(Colour::green, "ok") + "    ", kStatusWidth,
              say("test.reported", {{"names", joined(reported, ", ")}}));
  for (const auto& [why, names] : untested)
    lines.add("--    ", kStatusWidth, say("test.not-tested", {{"names", joined(names, ", ")}, {"why", why}}));
  std::vector<std::string> reasons;
  for (const LeftOut& first : report.left_out) {
    if (std::ranges::contains(reasons, first.reason.text())) continue;
    std::vector<std::string> kinds;
    for (const LeftOut& other : report.left_out)
      if (other.reason == first.reason) kinds.push_back(other.kind);
    lines.add(
        "--    ", kStatusWidth,
        say("test.left-out", {{"names", joined(kinds, ", ")}, {"why", reasons.emplace_back(first.reason.text())}}));
  }
  for (const std::string& note : report.notes) lines.add("note  ", kStatusWidth, note);
  if (!report.error.empty()) lines.add(style(Colour::red, "ERROR") + " ", kStatusWidth, report.error);
  if (count_of(report, Status::error) == 0 && report.error.empty())
    lines.add("", 0,
              say("test.total", {{"bugs", proven},
                                 {"warnings", findings - proven},
                                 {"tested", report.schedules.size() - count_of(report, Status::not_tested)},
                                 {"schedules", report.schedules.size()},
                                 {"time", report.took}}));
  return lines.text;
}

std::string report_json(const TestReport& report) {
  JsonWriter json;
  json.begin_object();
  json.fields({{"test_version", kTestResultVersion},
               {"version", program_version()},
               {"exit_status", report.exit_status},
               {"seconds", JsonText{seconds_text(report.took)}},
               {"baseline", report.baseline},
               {"error", JsonScalar::or_null(report.error)},
               {"notes", report.notes}});
  json.key("left_out").list(report.left_out, [&](const LeftOut& schedule) {
    json.record({{"name", schedule.kind}, {"reason", schedule.reason.text()}});
  });
  json.key("schedules").list(report.schedules, [&](const ScheduleResult& result) {
    json.begin_object();
    json.fields({{"name", result.schedule.name},
                 {"title", result.schedule.title},
                 {"status", name(result.status)},
                 {"detail", JsonScalar::or_null(result.detail)},
                 {"seconds", JsonText{seconds_text(result.took)}},
                 {"scenario", JsonScalar::or_null(result.file)},
                 {"log", JsonScalar::or_null(result.log)},
                 {"recording", JsonScalar::or_null(result.recording)},
                 {"repeat", JsonScalar::or_null(result.repeat)}});
    json.key("bugs").list(result.bugs, [&](const Bug& bug) {
      json.record({{"id", bug.id},
                   {"proven", bug.is_proven},
                   {"rank", bug.rank},
                   {"count", bug.count},
                   {"text", say("test.bug." + bug.id)},
                   {"evidence", bug.evidence},
                   {"cure", bug.cure},
                   {"confirm", JsonScalar::or_null(bug.is_proven ? "" : bug.confirmation.text())}},
                  false);
    });
    json.key("expected").list(result.expected, [&](const Bug& bug) {
      json.record({{"id", bug.id}, {"count", bug.count}, {"evidence", bug.evidence}, {"reason", bug.note.text()}},
                  false);
    });
    json.end_object();
  });
  json.end_object();
  return json.take() + "\n";
}

std::string report_junit(const TestReport& report) {
  const auto attribute = [](const char* key, std::size_t value) { return fmt::format(" {}=\"{}\"", key, value); };
  const std::size_t whole = report.error.empty() ? 0 : 1;
  std::string text = fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  <testsuite name=\"kafkasim test\"{}{}{}{} "
      "time=\"{}\">\n",
      attribute("tests", report.schedules.size() + whole), attribute("failures", count_of(report, Status::bug)),
      attribute("errors", count_of(report, Status::error) + whole),
      attribute("skipped", count_of(report, Status::not_tested)), seconds_text(report.took));
  for (const ScheduleResult& result : report.schedules) text += junit_case(result);
  if (whole > 0)
    text += junit_case({.schedule = {"all schedules", ""}, .status = Status::error, .detail = report.error});
  return text + "  </testsuite>\n</testsuites>\n";
}

}  // namespace kafkasim::sim::apptest
