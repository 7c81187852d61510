#include <algorithm>
#include <map>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/experiments/explore/exploration.hpp"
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
  std::string text(const std::string& harm) const {
    Message message{"explore.cell", {{"low", least}, {"harm", harm}}};
    if (most > least) message.set({"high", most});
    return message.text();
  }
};

// "processed again", or "duplicates in the log (checkout)" for another client than the worker.
std::string harm_label(const RecordHarm& harm, const std::string& worker) {
  const std::string words{row_of(harm.figure).label};
  return harm.client == worker ? words : words + " (" + harm.client + ")";
}

// The outcomes of one machine's crashes in one phase.
struct Cell {
  std::size_t tried = 0;
  std::map<std::string, Range> harms;  // by label

  // A reader that processes a duplicate output adds nothing to the table. The list of the crashes has it.
  void add(const CrashResult& crash, const Exploration& found) {
    ++tried;
    const bool has_duplicates = crash.outcome.twice > found.baseline.twice;
    for (const RecordHarm& harm : crash.outcome.worse_than(found.baseline))
      if (!has_duplicates || harm.figure != Figure::processed_again || harm.client == found.worker)
        harms[harm_label(harm, found.worker)].add(harm.count);
  }
  std::string text() const {
    if (tried == 0) return "";
    std::vector<std::string> counts;
    counts.reserve(harms.size());
    for (const auto& [label, range] : harms) counts.push_back(range.text(label));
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

std::vector<Message> statements_of(const std::vector<RecordHarm>& harms) {
  std::vector<Message> statements;
  statements.reserve(harms.size());
  for (const RecordHarm& harm : harms) statements.push_back(harm.statement);
  return statements;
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
  std::string outcome_text(const CrashResult& crash) const {
    return say("explore.outcome", {{"harms", statements_of(crash.outcome.worse_than(found_.baseline))}});
  }

  void paragraph(const std::string& words) {
    for (const std::string& line : wrap(printable(words), columns_ - 2)) text_ += "  " + line + "\n";
  }

  void heading() {
    const std::size_t harmful = found_.harmful_count();
    const std::string name = printable_line(found_.variant.empty() ? found_.worker : found_.variant);
    text_ += style_(Colour::bold, say("explore.heading", {{"name", name}, {"mode", mode_of(found_)}})) + "\n";
    const bool reorders = std::ranges::any_of(
        found_.examples, [](const ExampleCrash& crash) { return crash.kind == SymptomKind::reordered; });
    const char* const unsafe = reorders ? "explore.unsafe-order" : "explore.unsafe";
    const Message verdict{harmful == 0 ? "explore.safe" : unsafe,
                          {{"harmful", harmful}, {"count", found_.crashes.size()}}};
    text_ += "  " + style_(harmful == 0 ? Colour::green : Colour::red, verdict.text()) + "\n";
    std::string method = say("explore.method", {{"inputs", found_.inputs},
                                                {"begin", clock_text(found_.path.begins)},
                                                {"end", clock_text(found_.path.ends)},
                                                {"downtime", found_.downtime}});
    for (const CrashResult& crash : found_.crashes) {
      if (crash.point.phase != WorkPhase::covered) continue;
      method += " " + say("explore.covered", {{"time", clock_text(crash.point.at)}});
      if (crash.spec.held) method += " " + say("explore.held", {{"process", crash.spec.held->process}});
    }
    if (found_.faults_removed) method += " " + say("explore.faults-removed");
    if (!found_.baseline.harms.empty())
      method += " " + say("explore.baseline", {{"harms", statements_of(found_.baseline.harms)}});
    paragraph(method);
    text_ += "\n";
  }

  // The table has a row for each phase, in the order of the work, and a column for each machine.
  void table() {
    std::map<WorkPhase, std::vector<Cell>> rows;
    const std::vector<RoundParticipant>& participants = found_.path.participants;
    for (const CrashResult& crash : found_.crashes) {
      auto& row = rows.try_emplace(crash.point.phase, participants.size()).first->second;
      row[crash.point.participant].add(crash, found_);
    }
    const std::string corner = say("explore.table-corner");
    std::size_t left = width(corner);
    for (const auto& [phase, row] : rows) left = std::max(left, width(found_.phase(phase).text()));
    std::vector<std::size_t> widths;
    for (std::size_t i = 0; i < participants.size(); ++i) {
      widths.push_back(width(participants[i].target));
      for (const auto& [phase, row] : rows) widths.back() = std::max(widths.back(), row[i].text().size());
    }
    text_ += "  " + pad_left(corner, left);
    for (std::size_t i = 0; i < participants.size(); ++i) text_ += "   " + pad_right(participants[i].target, widths[i]);
    end_line();
    for (const auto& [phase, row] : rows) {
      text_ += "  " + pad_right(found_.phase(phase).text(), left);
      for (std::size_t i = 0; i < row.size(); ++i) {
        const bool affected = !row[i].harms.empty();
        text_ += "   " + style_(affected ? Colour::red : Colour::plain, pad_right(row[i].text(), widths[i]));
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
        while (end < crashes.size() && outcome_text(*crashes[end].first) == outcome_text(first)) ++end;
        line(first, end - i, crashes[i].second, crashes[end - 1].second);
        i = end;
      }
    }
  }

  void explain(const ExampleCrash& example) {
    const CrashPoint& point = found_.crashes[example.crash].point;
    text_ += "\n";
    paragraph(say(
        example.problem ? "explore.example" : "explore.example-unexplained",
        {{"process", found_.path.participants[point.participant].target}, {"time", seconds_text(point.at - kStart)}}));
    if (example.problem) text_ += problem_paragraphs(*example.problem, 4, columns_);
  }

  void line(const CrashResult& crash, std::size_t count, std::size_t first_file, std::size_t last_file) {
    Message point{"explore.point", {{"time", seconds_text(crash.point.at - kStart)}, {"outcome", outcome_text(crash)}}};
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
