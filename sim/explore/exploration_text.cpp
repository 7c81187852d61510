#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/explore/exploration.hpp"
#include "sim/report/style.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {
namespace {

struct Range {
  std::int64_t least = 0, most = 0;
  std::size_t crashes = 0;

  void add(std::int64_t records) {
    least = crashes == 0 ? records : std::min(least, records);
    most = std::max(most, records);
    ++crashes;
  }
  std::string text() const { return least == most ? grouped(most) : grouped(least) + " to " + grouped(most); }
};

// What crashes of one machine did in one phase.
struct Cell {
  std::size_t tried = 0;
  Range twice, missing;

  void add(const TriedCrash& crash) {
    ++tried;
    if (crash.harmful && crash.effects.twice > 0) twice.add(crash.effects.twice);
    if (crash.harmful && crash.effects.missing > 0) missing.add(crash.effects.missing);
  }
  std::string text() const {
    if (tried == 0) return "";
    std::vector<std::string> harm;
    if (twice.crashes > 0) harm.push_back(twice.text() + " twice");
    if (missing.crashes > 0) harm.push_back(missing.text() + " never");
    return harm.empty() ? "fine" : joined(harm);
  }
};

const char* promise_of(const PipelineSpec& pipeline) {
  switch (pipeline.mode) {
    case DeliveryMode::at_least_once:
      return "at_least_once: output first, then the offsets";
    case DeliveryMode::at_most_once:
      return "at_most_once: the offsets first, then the work";
    case DeliveryMode::transactional:
      return "transactional: output and offsets become valid together";
  }
  return "";
}

const char* promise_of(CommitMode commits, Deduplicate known) {
  if (known == Deduplicate::offset) return "its database holds the work and the offset";
  if (known == Deduplicate::id) return "its database holds the work and the records' ids";
  switch (commits) {
    case CommitMode::automatic:
      return "commits by itself, from time to time";
    case CommitMode::before:
      return "the offsets first, then the work";
    case CommitMode::none:
      return "no commits";
    default:
      return "the work first, then the offsets";
  }
}

std::string counted(std::size_t count, const std::string& what, const char* several) {
  return grouped(static_cast<std::int64_t>(count)) + " " + what + (count == 1 ? "" : several);
}

std::string harm_text(const Effects& effects) {
  const auto records = [](std::int64_t count, const char* what) {
    return grouped(count) + (count == 1 ? " record " : " records ") + what;
  };
  if (effects.missing == 0) return records(effects.twice, "done twice");
  return (effects.twice == 0 ? "" : records(effects.twice, "done twice, ")) + records(effects.missing, "never done");
}

class Writer {
 public:
  Writer(const Exploration& found, const std::vector<std::string>& files, std::size_t columns, bool coloured)
      : found_{found}, files_{files}, columns_{columns}, style_{coloured} {}

  std::string text() {
    heading();
    table();
    if (found_.harmful() > 0) points();
    return std::move(text_);
  }

 private:
  void paragraph(const std::string& words) {
    for (const std::string& line : wrap(words, columns_ - 2)) text_ += "  " + line + "\n";
  }

  void heading() {
    const std::size_t harmful = found_.harmful(), tried = found_.crashes.size();
    text_ += style_(Colour::bold, (found_.variant.empty() ? found_.worker : found_.variant) + " (" +
                                      (found_.commits ? promise_of(*found_.commits, found_.deduplicate)
                                                      : promise_of(found_.promise)) +
                                      ")") +
             "\n";
    const std::string verdict = (harmful == 0 ? "none" : grouped(static_cast<std::int64_t>(harmful))) + " of " +
                                counted(tried, "crash", "es") +
                                (harmful > 1 ? " lose or repeat records" : " loses or repeats a record");
    text_ += "  " + style_(harmful == 0 ? Colour::green : Colour::red, verdict) + "\n";
    paragraph("One round of work: " + joined(found_.inputs) + ", " + clock_text(found_.path.begins) + " to " +
              clock_text(found_.path.ends) +
              ". After each event on its way the machine where it happened crashes for " +
              short_duration(found_.lasts) + "." + (found_.left_out ? " The file's own faults are left out." : "") +
              (found_.calm.twice + found_.calm.missing == 0
                   ? ""
                   : " Without any crash there are " + harm_text(found_.calm) + "; only more than that counts."));
    text_ += "\n";
  }

  // Rows: phases in the order in which the work goes through them.
  void table() {
    std::map<WorkPhase, std::vector<Cell>> rows;
    const std::vector<Party>& parties = found_.path.parties;
    for (const TriedCrash& crash : found_.crashes) {
      auto& row = rows.try_emplace(crash.point.phase, parties.size()).first->second;
      row[crash.point.party].add(crash);
    }
    std::size_t left = 0;
    for (const auto& [phase, row] : rows) left = std::max(left, words(phase, !found_.commits).size());
    std::vector<std::size_t> widths;
    for (std::size_t i = 0; i < parties.size(); ++i) {
      widths.push_back(width(parties[i].target));
      for (const auto& [phase, row] : rows) widths.back() = std::max(widths.back(), row[i].text().size());
    }
    text_ += "  " + pad_right("a crash of", left);
    for (std::size_t i = 0; i < parties.size(); ++i) text_ += "   " + pad_right(parties[i].target, widths[i]);
    end_line();
    for (const auto& [phase, row] : rows) {
      text_ += "  " + pad_right(std::string{words(phase, !found_.commits)}, left);
      for (std::size_t i = 0; i < row.size(); ++i) {
        const bool harm = row[i].twice.crashes + row[i].missing.crashes > 0;
        text_ += "   " + style_(harm ? Colour::red : Colour::plain, pad_right(row[i].text(), widths[i]));
      }
      end_line();
    }
    text_ += "\n";
    for (const Party& party : parties)
      if (!party.parts.empty()) paragraph(party.target + " " + joined(party.parts));
  }

  void end_line() {
    while (text_.ends_with(' ')) text_.pop_back();
    text_ += "\n";
  }

  // Neighbours with the same outcome share a line.
  void points() {
    text_ += "\n";
    std::size_t file = 0;
    std::map<std::pair<WorkPhase, std::size_t>, std::vector<std::pair<const TriedCrash*, std::size_t>>> groups;
    for (const TriedCrash& crash : found_.crashes)
      if (crash.harmful) groups[{crash.point.phase, crash.point.party}].emplace_back(&crash, file++);
    for (const auto& [group, crashes] : groups) {
      text_ += "  " + found_.path.parties[group.second].target + " crashes when " +
               std::string{words(group.first, !found_.commits)} + "\n";
      for (std::size_t i = 0; i < crashes.size();) {
        std::size_t end = i + 1;
        const TriedCrash& first = *crashes[i].first;
        while (end < crashes.size() && crashes[end].first->effects.twice == first.effects.twice &&
               crashes[end].first->effects.missing == first.effects.missing)
          ++end;
        line(first, end - i, crashes[i].second, crashes[end - 1].second);
        i = end;
      }
    }
  }

  void line(const TriedCrash& crash, std::size_t count, std::size_t first_file, std::size_t last_file) {
    text_ += "    at " + seconds_text(crash.point.at - kStart) + "s  " + harm_text(crash.effects);
    if (count > 1) text_ += ", and so after " + counted(count - 1, "more event", "s");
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
