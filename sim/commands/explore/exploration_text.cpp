#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/commands/explore/exploration.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {
namespace {

// The smallest and largest number of affected records over several crashes.
struct Range {
  std::int64_t least = 0, most = 0;
  std::size_t crashes = 0;

  void add(std::int64_t records) {
    least = crashes == 0 ? records : std::min(least, records);
    most = std::max(most, records);
    ++crashes;
  }
  std::string text(const char* id) const {
    Message message{id, {{"low", least}}};
    if (most > least) message.set({"high", most});
    return message.text();
  }
};

// The outcomes of one machine's crashes in one phase.
struct Cell {
  std::size_t tried = 0;
  Range twice, missing;

  void add(const CrashResult& crash) {
    ++tried;
    if (crash.harmful && crash.outcome.twice > 0) twice.add(crash.outcome.twice);
    if (crash.harmful && crash.outcome.missing > 0) missing.add(crash.outcome.missing);
  }
  std::string text(bool pipeline) const {
    if (tried == 0) return "";
    std::vector<std::string> counts;
    if (twice.crashes > 0)
      counts.push_back(twice.text(pipeline ? "explore.cell.duplicated" : "explore.cell.reprocessed"));
    if (missing.crashes > 0)
      counts.push_back(missing.text(pipeline ? "explore.cell.missing" : "explore.cell.unprocessed"));
    return counts.empty() ? say("explore.cell.ok") : joined(counts);
  }
};

Message mode_of(const Exploration& found) {
  static constexpr const char* kPipelines[] = {"explore.mode.at-least-once", "explore.mode.at-most-once",
                                               "explore.mode.transactional"};
  if (!found.commits) return {kPipelines[static_cast<std::size_t>(found.pipeline.mode)]};
  if (found.deduplicate == Deduplicate::offset) return {"explore.mode.stored-offsets"};
  if (found.deduplicate == Deduplicate::id) return {"explore.mode.stored-ids"};
  switch (*found.commits) {
    case CommitMode::automatic:
      return {"explore.mode.auto-commit"};
    case CommitMode::before:
      return {"explore.mode.commit-before"};
    case CommitMode::none:
      return {"explore.mode.no-commits"};
    default:
      return {"explore.mode.commit-after"};
  }
}

std::vector<Message> outcome_of(const ProcessingOutcome& outcome, bool pipeline) {
  std::vector<Message> counts;
  if (outcome.twice > 0)
    counts.push_back(
        {pipeline ? "explore.outcome.duplicated" : "explore.outcome.reprocessed", {{"count", outcome.twice}}});
  if (outcome.missing > 0)
    counts.push_back(
        {pipeline ? "explore.outcome.missing" : "explore.outcome.unprocessed", {{"count", outcome.missing}}});
  return counts;
}

class Writer {
 public:
  Writer(const Exploration& found, const std::vector<std::string>& files, std::size_t columns, bool coloured)
      : found_{found}, files_{files}, columns_{columns}, style_{coloured} {}

  std::string text() {
    heading();
    table();
    if (found_.harmful_count() > 0) points();
    for (const ExampleCrash& example : found_.examples) explain(example);
    return std::move(text_);
  }

 private:
  bool pipeline() const { return !found_.commits; }

  void paragraph(const std::string& words) {
    for (const std::string& line : wrap(words, columns_ - 2)) text_ += "  " + line + "\n";
  }

  void heading() {
    const std::size_t harmful = found_.harmful_count();
    const std::string& name = found_.variant.empty() ? found_.worker : found_.variant;
    text_ += style_(Colour::bold, say("explore.heading", {{"name", name}, {"mode", mode_of(found_)}})) + "\n";
    const Message verdict{harmful == 0 ? "explore.safe" : "explore.unsafe",
                          {{"harmful", harmful}, {"count", found_.crashes.size()}}};
    text_ += "  " + style_(harmful == 0 ? Colour::green : Colour::red, verdict.text()) + "\n";
    std::string method = say("explore.method", {{"inputs", found_.inputs},
                                                {"begin", clock_text(found_.path.begins)},
                                                {"end", clock_text(found_.path.ends)},
                                                {"downtime", found_.downtime}});
    if (found_.faults_removed) method += " " + say("explore.faults-removed");
    if (const std::vector<Message> baseline = outcome_of(found_.baseline, pipeline()); !baseline.empty())
      method += " " + say("explore.baseline", {{"outcome", baseline}});
    paragraph(method);
    text_ += "\n";
  }

  // The table has a row for each phase, in the order of the work, and a column for each machine.
  void table() {
    std::map<WorkPhase, std::vector<Cell>> rows;
    const std::vector<RoundParticipant>& participants = found_.path.participants;
    for (const CrashResult& crash : found_.crashes) {
      auto& row = rows.try_emplace(crash.point.phase, participants.size()).first->second;
      row[crash.point.participant].add(crash);
    }
    const std::string corner = say("explore.table-corner");
    std::size_t left = width(corner);
    for (const auto& [phase, row] : rows) left = std::max(left, width(found_.phase(phase).text()));
    std::vector<std::size_t> widths;
    for (std::size_t i = 0; i < participants.size(); ++i) {
      widths.push_back(width(participants[i].target));
      for (const auto& [phase, row] : rows) widths.back() = std::max(widths.back(), row[i].text(pipeline()).size());
    }
    text_ += "  " + pad_left(corner, left);
    for (std::size_t i = 0; i < participants.size(); ++i) text_ += "   " + pad_right(participants[i].target, widths[i]);
    end_line();
    for (const auto& [phase, row] : rows) {
      text_ += "  " + pad_right(found_.phase(phase).text(), left);
      for (std::size_t i = 0; i < row.size(); ++i) {
        const bool affected = row[i].twice.crashes + row[i].missing.crashes > 0;
        text_ += "   " + style_(affected ? Colour::red : Colour::plain, pad_right(row[i].text(pipeline()), widths[i]));
      }
      end_line();
    }
    text_ += "\n";
    for (const RoundParticipant& participant : participants)
      if (!participant.roles.empty())
        paragraph(say("explore.roles", {{"process", participant.target}, {"roles", participant.roles}}));
  }

  void end_line() {
    while (text_.ends_with(' ')) text_.pop_back();
    text_ += "\n";
  }

  // Consecutive crash points with the same outcome share a line.
  void points() {
    text_ += "\n";
    std::size_t file = 0;
    std::map<std::pair<WorkPhase, std::size_t>, std::vector<std::pair<const CrashResult*, std::size_t>>> groups;
    for (const CrashResult& crash : found_.crashes)
      if (crash.harmful) groups[{crash.point.phase, crash.point.participant}].emplace_back(&crash, file++);
    for (const auto& [group, crashes] : groups) {
      const std::string& process = found_.path.participants[group.second].target;
      text_ += "  " + say("explore.crash", {{"process", process}, {"phase", found_.phase(group.first)}}) + "\n";
      for (std::size_t i = 0; i < crashes.size();) {
        std::size_t end = i + 1;
        const CrashResult& first = *crashes[i].first;
        while (end < crashes.size() && crashes[end].first->outcome.twice == first.outcome.twice &&
               crashes[end].first->outcome.missing == first.outcome.missing)
          ++end;
        line(first, end - i, crashes[i].second, crashes[end - 1].second);
        i = end;
      }
    }
  }

  void explain(const ExampleCrash& example) {
    const CrashPoint& point = found_.crashes[example.crash].point;
    text_ += "\n";
    paragraph(say(
        example.finding ? "explore.example" : "explore.example-unexplained",
        {{"process", found_.path.participants[point.participant].target}, {"time", seconds_text(point.at - kStart)}}));
    if (example.finding) text_ += finding_paragraph(*example.finding, 4, columns_);
  }

  void line(const CrashResult& crash, std::size_t count, std::size_t first_file, std::size_t last_file) {
    Message point{
        "explore.point",
        {{"time", seconds_text(crash.point.at - kStart)}, {"outcome", outcome_of(crash.outcome, pipeline())}}};
    if (count > 1) point.set({"count", count});
    text_ += "    " + point.text();
    if (!files_.empty())
      text_ += "   " + files_[first_file] + (count == 1 ? "" : (count == 2 ? ", " : " ... ") + files_[last_file]);
    text_ += "\n";
  }

  const Exploration& found_;
  const std::vector<std::string>& files_;
  std::size_t columns_;
  Style style_;
  std::string text_;
};

}  // namespace

std::string exploration_text(const Exploration& found, const std::vector<std::string>& files, std::size_t columns,
                             bool coloured) {
  return Writer{found, files, columns, coloured}.text();
}

}  // namespace kafkasim::sim
