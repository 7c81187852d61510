#include "tests/chaos/printed_table.hpp"

#include <algorithm>
#include <map>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "tests/chaos/properties.hpp"

namespace kafkasim::chaos {
namespace {

constexpr std::size_t kPrintedColumns = 80;

using sim::Figure;

// Result has an entry for each of these, unless it is 0 or a time below 1 s.
constexpr Figure kNeedsEntry[] = {
    Figure::lost,      Figure::failed,     Figure::not_taken,   Figure::failed_in_log,   Figure::duplicated,
    Figure::reordered, Figure::split_keys, Figure::outage,      Figure::never_processed, Figure::missed,
    Figure::given_up,  Figure::skipped,    Figure::redelivered, Figure::aborted_reads,   Figure::pause,
    Figure::twice,     Figure::unfounded,  Figure::missing,     Figure::overcounted,     Figure::undercounted};

std::string printed_label(Figure figure) { return std::string{row_of(figure).label}; }

// The parts that are not blank, without their leading blanks.
std::vector<std::string> printed_parts(const std::string& text, const std::string& separator) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; (at = text.find_first_not_of(' ', at)) != std::string::npos;) {
    parts.push_back(text.substr(at, text.find(separator, at) - at));
    at += parts.back().size() + separator.size();
  }
  return parts;
}

std::string without_blanks(std::string text) {
  std::erase(text, ' ');
  return text;
}

// Parses the text of a summary.
struct PrintedSummary {
  explicit PrintedSummary(const std::string& text) {
    std::string section;
    for (std::size_t at = 0, end = 0; (end = text.find('\n', at)) != std::string::npos; at = end + 1) {
      const std::string line = text.substr(at, end - at);
      if (line.empty() ? section == "Result" : line[0] != ' ') section = line;
      if (line.empty() || (section != "Timeline" && section != "Measurements" && section != "Result")) continue;
      if (sim::width(line) > kPrintedColumns) wide_lines.push_back(line);
      if (section == "Result") entries += without_blanks(line);
      if (section == "Measurements") read_table_line(line);
    }
  }

  // The table names the clients of a row only if they differ, so the measurements say whose rows these are.
  void assign_cells(const sim::Result& result, sim::RowLevel shown) {
    for (const sim::Measurement& row : sim::measurements_of(result)) {
      const std::string label = row.label();
      const std::string client = row.role == sim::ClientRole::group_producers
                                     ? sim::say("summary.client.group-producers", {{"name", row.client}})
                                     : row.client;
      for (const std::string& name : {client, sim::say("summary.client.each"), std::string{}})
        if (const auto cell = by_name_[name].find(label);
            cell != by_name_[name].end() && (name == client || row.level <= shown))
          cells[row.client].insert(*cell);
    }
  }

  std::map<std::string, std::map<std::string, std::string>> cells;  // by client and label
  std::string entries;                                              // the section Result, without blanks
  std::vector<std::string> wide_lines;
  bool is_folded = false;

 private:
  void read_table_line(const std::string& line) {
    std::vector<std::string> fields = printed_parts(line, "  ");
    if (line[0] != ' ') return;
    if (line[2] != ' ') fields.erase(fields.begin());  // the name of a section, or a line below the table
    if (label_.empty() && fields.size() == 1 && fields[0].starts_with('(')) return;  // the rest of the previous cell
    if (!fields.empty()) label_ += (label_.empty() ? "" : " ") + fields[0];
    if (fields.size() < 2) return;
    const std::size_t open = label_.ends_with(')') ? label_.rfind(" (") : std::string::npos;
    std::string names = open == std::string::npos ? "" : label_.substr(open + 2, label_.size() - open - 3);
    if (names.starts_with("each: ")) names.erase(0, names.find(' ') + 1);
    is_folded = is_folded || names.contains(" of ");
    for (const std::string& name : names.empty() ? std::vector{names} : printed_parts(names, ", "))
      read_cell(label_.substr(0, open), fields[1], by_name_[name]);
    label_.clear();
  }

  // The summary has cells such as "0 of 7,000" and "46.6 s (sum 93.7 s, 1 rebalance)".
  static void read_cell(const std::string& label, const std::string& text, std::map<std::string, std::string>& row) {
    row[label] = text.substr(0, std::min(text.find(" of "), text.find(" (")));
  }

  std::map<std::string, std::map<std::string, std::string>> by_name_;  // by the name in parentheses, and by label
  std::string label_;                                                  // it can have several lines
};

class PrintedTableCheck {
 public:
  PrintedTableCheck(const sim::Result& result, ExplanationCheck& check) : result_{result}, check_{check} {}

  void run(bool all_figures) {
    PrintedSummary summary{sim::summary_text({result_}, {.columns = kPrintedColumns, .all_figures = all_figures})};
    require(summary.wide_lines.empty(), "too wide: " + sim::joined(summary.wide_lines));
    if (!all_figures) run(true);
    if (summary.is_folded && !all_figures) return;
    summary.assign_cells(result_, all_figures ? sim::RowLevel::details : sim::RowLevel::table);
    if (all_figures) fixed_rows_are_there(summary);
    for (const sim::Problem& problem : result_.problems) total_is_in_the_table(summary, problem, all_figures);
    for (auto& [client, row] : summary.cells)
      for (const Figure figure : kNeedsEntry)
        if (const std::string& cell = row[printed_label(figure)]; is_harm(cell))
          require(has_entry(summary, client, figure, cell),
                  "Result has no entry for " + figure_call(figure, client) + ", " + cell);
  }

 private:
  // A time that is printed as 1 s can be slightly shorter.
  static bool is_harm(const std::string& cell) {
    return cell.find_first_not_of("0- s") != std::string::npos && cell != "1 s" && !cell.ends_with("ms") &&
           !cell.ends_with("us");
  }

  void require(bool holds, const std::string& problem) {
    check_.compared.emplace_back("table");
    if (!holds) check_.problems.push_back(violation("table", problem));
  }

  void fixed_rows_are_there(PrintedSummary& summary) {
    using enum Figure;
    const auto has_rows = [&](const std::string& name, std::initializer_list<Figure> figures) {
      const std::string client = name.substr(0, name.find('/'));
      for (const Figure figure : figures)
        require(summary.cells[client].contains(printed_label(figure)),
                client + " lacks the row " + printed_label(figure));
    };
    for (const auto& [name, figures] : result_.records) {
      if (figures["sent"] == 0) continue;
      has_rows(name, {acked, failed, lost, duplicated, reordered, outage, median_latency});
      if (sim::find_figures(result_.produce_latency, name)->p99 > 0s) has_rows(name, {p99_latency, max_latency});
    }
    for (const auto& [name, figures] : result_.delivery) {
      has_rows(name, {redelivered, peak_lag, figures.share ? peak_share_lag : peak_committed_lag});
      if (sim::find_figures(result_.start_ups, name)->latency.count > 0)
        has_rows(name, {median_end_to_end, p99_end_to_end, max_end_to_end});
      if (!figures.share) has_rows(name, {rebalances_after_start_up});
      if (!figures.share && sim::find_figures(result_.start_ups, name)->rebalances > 0) has_rows(name, {pause});
      if (figures["delivered"] > 0) has_rows(name, {delivered});
      if (!figures.share && sim::find_figures(result_.lag, name)->with_traffic.value_or(0) > 0)
        has_rows(name, {committed_lag_at_end_of_load});
    }
    for (const auto& [name, figures] : result_.effects) has_rows(name, {once, twice, missing});
    for (const auto& [name, figures] : result_.senders) has_rows(name, {acked, failed, lost});
    for (const auto& [name, figures] : result_.receivers) has_rows(name, {delivered, redelivered, processed});
  }

  void total_is_in_the_table(PrintedSummary& summary, const sim::Problem& problem, bool all_figures) {
    const std::string statement = problem.statement.text();
    std::int64_t sum = problem.unexplained;
    for (const sim::ProblemPart& part : problem.parts) sum += part.amount;
    if (problem.is_sum)
      require(sum == problem.total && problem.unexplained >= 0,
              "the parts are " + sim::grouped(sum) + ": " + statement);
    if (problem.figure == Figure::none) return;
    std::string cell = summary.cells[problem.client][printed_label(problem.figure)];
    // The summary has one row for equal counts of repeated records, and not every measure of a wait.
    if (cell.empty() && !all_figures && is_time(problem.kind)) return;
    if (cell.empty() && !all_figures && problem.figure == Figure::redelivered)
      cell = summary.cells[problem.client][printed_label(Figure::processed_again)];
    const std::string total =
        is_time(problem.kind) ? sim::short_duration(Duration{problem.total}) : sim::grouped(problem.total);
    require(cell == total || is_shared_cell(cell, problem), "the table has '" + cell + "': " + statement);
  }

  // Clients share the highest of their times if it is below 1 s, and the others are at most a tenth lower.
  bool is_shared_cell(const std::string& cell, const sim::Problem& problem) const {
    for (const sim::Measurement& row : sim::measurements_of(result_))
      if (const Duration time{row.value.number};
          row.type->figure == problem.figure && cell == "~" + sim::short_duration(time) && time < 1s &&
          problem.total <= time.count() && time.count() - problem.total <= time.count() / 10)
        return true;
    return false;
  }

  // A wait that a setting such as linger.ms causes needs no entry.
  bool is_usual_wait(const std::string& client, Figure metric) const {
    for (const sim::Measurement& row : sim::measurements_of(result_))
      if (metric == Figure::outage && row.type->figure == metric && row.client == client)
        return Duration{row.value.number} < result_.shortest_unusual_wait;
    return false;
  }

  // Result names only the worst clients of a problem, so the others must have their entry with --metrics all.
  bool has_entry(const PrintedSummary& summary, const std::string& client, Figure metric,
                 const std::string& cell) const {
    if (is_usual_wait(client, metric)) return true;
    bool has_worse_client = false;
    for (const sim::Problem& problem : result_.problems) {
      if (problem.figure != metric) continue;
      has_worse_client = has_worse_client || problem.client != client;
      const std::string statement = problem.statement.text();
      if (problem.client != client || !statement.contains(cell)) continue;
      const auto is_in = [&](const PrintedSummary& printed) {
        return printed.entries.contains(without_blanks(statement)) ||
               printed.entries.contains(without_blanks(problem.statement.sentence()));
      };
      return is_in(summary) ||
             (has_worse_client && is_in(PrintedSummary{sim::result_text({result_}, {.all_figures = true})}));
    }
    return false;
  }

  const sim::Result& result_;
  ExplanationCheck& check_;
};

}  // namespace

void check_printed_table(const sim::Result& result, ExplanationCheck& check) {
  PrintedTableCheck{result, check}.run(false);
}

}  // namespace kafkasim::chaos
