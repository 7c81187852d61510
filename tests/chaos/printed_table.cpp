#include "tests/chaos/printed_table.hpp"

#include <algorithm>
#include <map>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "tests/chaos/properties.hpp"

namespace kafkasim::chaos {
namespace {

constexpr std::size_t kPrintedColumns = 80;

struct PrintedFigure {
  std::string_view metric;  // of its problem
  const char* label;        // the message "summary.row.LABEL"
  bool needs_entry = true;  // unless it is 0, or a time below 1 s
  const char* statistic = "";
};

constexpr PrintedFigure kPrintedFigures[] = {
    {"lost", "lost"},
    {"failed", "failed"},
    {"not_taken", "not-taken"},
    {"failed_in_log", "failed-in-log"},
    {"indeterminate", "indeterminate", false},
    {"duplicated", "duplicated"},
    {"reordered", "reordered"},
    {"split_keys", "split-keys"},
    {"outage", "gap"},
    {"max_latency", "produce-latency", false, "max"},
    {"median_latency", "produce-latency", false, "median"},
    {"never_processed", "never-processed"},
    {"missed", "missed"},
    {"given_up", "given-up"},
    {"skipped", "skipped"},
    {"before_start", "before-start", false},
    {"deleted_before_start", "deleted-before-start", false},
    {"redelivered", "redelivered"},
    {"processed_again", "processed-again", false},
    {"processed_out_of_order", "processed-out-of-order", false},
    {"out_of_key_order", "out-of-key-order", false},
    {"max_time_to_processed", "time-to-processed", false, "max"},
    {"aborted_reads", "aborted-reads"},
    {"unread", "unread", false},
    {"pause", "pause"},
    {"max_end_to_end", "end-to-end", false, "max"},
    {"median_end_to_end", "end-to-end", false, "median"},
    {"delivery_gap", "delivery-gap", false},
    {"blocked", "blocked", false},
    {"twice", "effect-twice"},
    {"unfounded", "effect-aborted"},
    {"missing", "effect-missing"},
    {"overcounted", "overcounted"},
    {"undercounted", "undercounted"},
};

std::string printed_label(const std::string& id, const char* statistic = "") {
  return sim::say("summary.row." + id, {{"statistic", statistic}});
}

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
      const std::string label = row.label().text();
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
    if (!fields.empty()) label_ += (label_.empty() ? "" : " ") + fields[0];
    if (fields.size() < 2) return;
    const std::size_t open = label_.ends_with(')') ? label_.rfind(" (") : std::string::npos;
    std::string names = open == std::string::npos ? "" : label_.substr(open + 2, label_.size() - open - 3);
    if (names.starts_with("each: ")) names.erase(0, names.find(' ') + 1);
    is_folded = is_folded || names.find(" of ") != std::string::npos;
    for (const std::string& name : names.empty() ? std::vector{names} : printed_parts(names, ", "))
      by_name_[name][label_.substr(0, open)] = fields[1];
    label_.clear();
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
    fixed_rows_are_there(summary, all_figures);
    for (const sim::Problem& problem : result_.problems) total_is_in_the_table(summary, problem);
    for (auto& [client, row] : summary.cells)
      for (const PrintedFigure& figure : kPrintedFigures)
        if (const std::string& cell = row[printed_label(figure.label, figure.statistic)];
            figure.needs_entry && is_harm(cell))
          require(has_entry(summary, client, figure.metric, cell),
                  "Result has no entry for " + std::string{figure.metric} + " of " + client + ", " + cell);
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

  void fixed_rows_are_there(PrintedSummary& summary, bool all_figures) {
    const auto has_rows = [&](const std::string& name, std::initializer_list<const char*> ids) {
      const std::string client = name.substr(0, name.find('/'));
      for (const char* id : ids) {
        bool found = summary.cells[client].contains(printed_label(id, "median"));
        const bool has_percentiles = std::string_view{id} == "produce-latency"
                                         ? all_figures && sim::find_figures(result_.produce_latency, name)->p99 > 0s
                                         : std::string_view{id} == "end-to-end";
        if (has_percentiles)
          for (const char* statistic : {"p99", "max"})
            found = found && summary.cells[client].contains(printed_label(id, statistic));
        require(found, client + " lacks the row " + id);
      }
    };
    for (const auto& [name, figures] : result_.records)
      if (figures["sent"] > 0)
        has_rows(name, {"acked", "failed", "lost", "duplicated", "reordered", "gap", "produce-latency"});
    for (const auto& [name, figures] : result_.delivery) {
      has_rows(name, {"redelivered", "max-backlog", figures.share ? "share-lag" : "max-lag"});
      if (sim::find_figures(result_.start_ups, name)->latency.count > 0) has_rows(name, {"end-to-end"});
      if (!figures.share) has_rows(name, {"rebalances"});
      if (!figures.share && sim::find_figures(result_.start_ups, name)->rebalances > 0) has_rows(name, {"pause"});
      if (all_figures && figures["delivered"] > 0) has_rows(name, {"delivered"});
      if (all_figures && !figures.share && sim::find_figures(result_.lag, name)->with_traffic.value_or(0) > 0)
        has_rows(name, {"final-lag"});
    }
    for (const auto& [name, figures] : result_.effects)
      has_rows(name, {"effect-once", "effect-twice", "effect-missing"});
    for (const auto& [name, figures] : result_.senders) has_rows(name, {"acked", "failed", "lost"});
    for (const auto& [name, figures] : result_.receivers) has_rows(name, {"delivered", "redelivered", "processed"});
  }

  void total_is_in_the_table(PrintedSummary& summary, const sim::Problem& problem) {
    const std::string statement = problem.statement.text();
    std::int64_t sum = problem.unexplained;
    for (const sim::ProblemPart& part : problem.parts) sum += part.amount;
    if (problem.is_sum)
      require(sum == problem.total && problem.unexplained >= 0,
              "the parts are " + sim::grouped(sum) + ": " + statement);
    if (problem.figure == Figure::none) return;
    std::string cell;
    for (const PrintedFigure& figure : kPrintedFigures)
      if (figure.metric == problem.metric)
        cell = summary.cells[problem.client][printed_label(figure.label, figure.statistic)];
    const std::string total =
        is_time(problem.kind) ? sim::short_duration(Duration{problem.total}) : sim::grouped(problem.total);
    require(cell == total || is_shared_cell(cell, problem), "the table has '" + cell + "': " + statement);
  }

  // Clients share the highest of their times if it is below 1 s, and the others are at most a tenth lower.
  bool is_shared_cell(const std::string& cell, const sim::Problem& problem) const {
    for (const sim::Measurement& row : sim::measurements_of(result_))
      if (const Duration time{row.value.number};
          row.name() == problem.metric && cell == "~" + sim::short_duration(time) && time < 1s &&
          problem.total <= time.count() && time.count() - problem.total <= time.count() / 10)
        return true;
    return false;
  }

  // The property `incidents` checks that Result prints these figures, and that no longer wait is missing.
  bool is_in_incident(const std::string& client, std::string_view metric, const std::string& cell) const {
    for (const sim::Incident& incident : result_.incidents)
      for (const sim::IncidentFigure& figure : incident.figures)
        if (figure.client == client && id_of(figure_of(figure.measure)) == metric &&
            sim::short_duration(figure.time) == cell)
          return true;
    // A wait that a setting such as linger.ms causes is no incident.
    for (const sim::Measurement& row : sim::measurements_of(result_))
      if (metric == "outage" && row.name() == metric && row.client == client)
        return Duration{row.value.number} < result_.shortest_incident;
    return false;
  }

  // Result names only the worst clients of a problem, so the others must have their entry with --metrics all.
  bool has_entry(const PrintedSummary& summary, const std::string& client, std::string_view metric,
                 const std::string& cell) const {
    if (is_in_incident(client, metric, cell)) return true;
    bool has_worse_client = false;
    for (const sim::Problem& problem : result_.problems) {
      if (problem.metric != metric) continue;
      has_worse_client = has_worse_client || problem.client != client;
      const std::string statement = problem.statement.text();
      if (problem.client != client || statement.find(cell) == std::string::npos) continue;
      const auto is_in = [&](const PrintedSummary& printed) {
        return printed.entries.find(without_blanks(statement)) != std::string::npos ||
               printed.entries.find(without_blanks(problem.statement.sentence())) != std::string::npos;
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
