// The section Result of the summary: an entry for each incident and for each other problem, the worst one first.
#include <algorithm>
#include <cstdlib>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/incident_entries.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/measured_order.hpp"
#include "sim/record/result/outside_figures.hpp"

namespace kafkasim::sim {
namespace {

// A problem that one or more variants have.
struct ResultEntry {
  const Problem* problem;
  std::vector<std::string> details;
  std::vector<std::string> variants{};
  std::vector<Message> times{};  // of each variant
  bool times_differ = false, details_differ = false;
  std::vector<std::string> other_clients{};
};

// Variants share the entry of a wait that has the same states, if their times differ by at most a fifth.
std::string sharing_key(const Problem& problem, const std::vector<std::string>& details) {
  if (problem.figure == Figure::none || !is_time(problem.kind)) return problem.statement.text() + joined(details);
  std::string key = Message{problem.statement}.set({"time", "-"}).text();
  for (const ProblemPart& part : problem.parts) key += clauses(part.reasons).key();
  return key;
}

// For each problem of the result, whether the entry of an incident has it.
std::vector<bool> problems_in_incidents(const Result& result) {
  std::vector<bool> included(result.problems.size());
  for (const Incident& incident : result.incidents)
    for (const std::vector<std::size_t>* problems : {&incident.measured_problems, &incident.explained_problems})
      for (const std::size_t problem : *problems) included[problem] = true;
  return included;
}

std::vector<ResultEntry> result_entries(const std::vector<Result>& variants, const TextOptions& options) {
  constexpr std::size_t kMaxClients = 4;  // with the same kind of problem
  std::vector<ResultEntry> entries;
  std::map<std::string, std::size_t> by_key;
  for (const Result& result : variants) {
    std::vector<Message> kinds;  // one statement for each template
    std::vector<std::vector<std::size_t>> by_kind;
    const std::vector<bool> included = problems_in_incidents(result);
    for (const Problem& problem : result.problems) {
      if (included[static_cast<std::size_t>(&problem - result.problems.data())]) continue;
      std::size_t kind = 0;
      while (kind < kinds.size() && !kinds[kind].has_template_of(problem.statement)) ++kind;
      if (kind == kinds.size()) kinds.push_back(problem.statement);
      by_kind.resize(kinds.size());
      std::vector<std::size_t>& similar = by_kind[kind];
      if (similar.size() == kMaxClients && !options.all_figures) {
        std::vector<std::string>& others = entries[similar.back()].other_clients;
        if (std::count(others.begin(), others.end(), problem.client) == 0) others.push_back(problem.client);
        continue;
      }
      const std::vector<std::string> details = problem_details(problem);
      auto [place, is_new] = by_key.try_emplace(sharing_key(problem, details), entries.size());
      if (!is_new && 5 * std::abs(entries[place->second].problem->total - problem.total) > problem.total) {
        is_new = true;
        place->second = entries.size();
      }
      if (is_new) entries.push_back({&problem, details});
      ResultEntry& entry = entries[similar.emplace_back(place->second)];
      entry.variants.push_back(result.variant);
      entry.times.push_back({"problem.in-variant", {{"value", Duration{problem.total}}, {"variant", result.variant}}});
      entry.times_differ = entry.times_differ || problem.statement.text() != entry.problem->statement.text();
      entry.details_differ = entry.details_differ || details != entry.details;
    }
  }
  // A variant with another problem does not list a short latency, which would then seem to differ between the variants.
  const auto is_short_latency = [](const ResultEntry& entry) {
    return is_slight(*entry.problem) && is_time(entry.problem->kind);
  };
  if (variants.size() > 1 && (std::any_of(variants.begin(), variants.end(), has_incident) ||
                              !std::all_of(entries.begin(), entries.end(), is_short_latency)))
    std::erase_if(entries, is_short_latency);
  stable_order(entries, [](const ResultEntry& a, const ResultEntry& b) { return a.problem->rank > b.problem->rank; });
  return entries;
}

// Whether a wait of a second or more can have no entry, because the settings or the start-up explain it.
bool has_usual_long_waits(const Result& result) {
  return result.shortest_incident > 1s || !result.incidents.empty() ||
         std::any_of(result.delivery.begin(), result.delivery.end(),
                     [](const auto& group) { return group.second.is_scripted; });
}

class ResultSection {
 public:
  ResultSection(const std::vector<Result>& variants, const TextOptions& options)
      : variants_{variants}, options_{options}, entries_{result_entries(variants, options)} {}

  std::string text() {
    text_ = style_(Colour::bold, say("problem.heading")) + "\n";
    // A later incident can follow from an earlier one, so they stand together, in the order of time.
    std::vector<IncidentEntry> incidents = incident_entries(variants_);
    std::int64_t worst = -1;
    for (const IncidentEntry& incident : incidents) worst = std::max(worst, incident.rank);
    const auto add_incidents = [&] {
      for (const IncidentEntry& incident : std::exchange(incidents, {})) {
        for (const ResultLine& line : incident_lines(variants_, incident, options_))
          add(line, line.is_statement ? Colour::red : Colour::plain);
        previous_ = nullptr;
      }
    };
    for (const ResultEntry& entry : entries_) {
      if (worst > entry.problem->rank) add_incidents();
      add_problem(entry);
    }
    add_incidents();
    add_unharmed();
    add_start_ups();
    return std::move(text_);
  }

 private:
  // The further rows of a line are indented more than its first one.
  void add(const ResultLine& line, Colour colour) {
    const std::size_t indent = line.indent + width(line.cells);
    if (line.text.empty())
      text_ += std::string(line.indent, ' ') + style_(Colour::dim, line.cells.substr(0, line.cells.size() - 2)) + "\n";
    std::string start = std::string(line.indent, ' ') + line.cells;
    const std::size_t columns = options_.columns - std::min(options_.columns / 4 * 3, indent + 2);
    for (const std::string& row :
         line.text.empty() ? std::vector<std::string>{} : wrap(printable_line(line.text), columns))
      text_ += std::exchange(start, std::string(indent + (indent > 2 ? 2 : 0), ' ')) + style_(colour, row) + "\n";
  }

  std::string prefix(const std::vector<std::string>& names) const {
    return names.size() == variants_.size() ? "" : say("problem.variants", {{"variants", names}}) + " ";
  }

  void add_problem(const ResultEntry& entry) {
    Message statement = entry.problem->statement;
    if (entry.times_differ) statement.set({"time", entry.times});
    if (entry.problem->of_start_up && entry.problem->kind != SymptomKind::passed)
      statement = {"summary.during-start-up", {{"what", statement}}};
    add({(entry.times_differ ? "" : prefix(entry.variants)) + statement.sentence(), 2}, Colour::red);
    if (previous_ != nullptr && entry.details.size() > 1 && entry.details == previous_->details) {
      add({say("problem.same-details")}, Colour::plain);
    } else {
      for (const std::string& line : entry.details) {
        const std::size_t nesting = line.starts_with("  ") ? 2 : 0;
        add({line.substr(nesting), 4 + nesting}, Colour::plain);
      }
    }
    if (entry.details_differ) add({say("problem.details-of", {{"variant", entry.variants.front()}})}, Colour::dim);
    if (!entry.other_clients.empty())
      add({say("problem.more-clients", {{"count", entry.other_clients.size()}, {"clients", entry.other_clients}}), 2},
          Colour::red);
    previous_ = &entry;
  }

  void add_unharmed() {
    std::vector<std::string> unharmed;
    std::vector<const Result*> results;
    bool has_long_waits = false;
    for (const Result& result : variants_) {
      if (has_incident(result) || std::any_of(entries_.begin(), entries_.end(), [&](const ResultEntry& entry) {
            return std::count(entry.variants.begin(), entry.variants.end(), result.variant) > 0;
          }))
        continue;
      unharmed.push_back(result.variant);
      results.push_back(&result);
      has_long_waits = has_long_waits || has_usual_long_waits(result);
    }
    if (unharmed.empty()) return;
    const OutsideFigures* outside = results.front()->outside.get();
    add({prefix(unharmed) + say(outside != nullptr ? "problem.none-in-requests"
                                : has_long_waits   ? "problem.none-of-records"
                                                   : "problem.none"),
         2},
        Colour::green);
    if (outside != nullptr)
      for (const Message& sentence : limits_of_requests(*outside)) add({sentence.text()}, Colour::plain);
    for (const Message& sentence : measured_order(results)) add({sentence.text()}, Colour::green);
  }

  // One line has the longest wait of all start-ups that have no entry.
  void add_start_ups() {
    std::vector<std::string> names, groups;
    Duration longest{};
    for (const Result& result : variants_)
      for (const Incident& incident : result.incidents) {
        const std::string& group = incident.figures.front().client;
        if (!incident.of_start_up ||
            std::any_of(result.problems.begin(), result.problems.end(), [&](const Problem& other) {
              return other.of_start_up && is_time(other.kind) && other.client == group;
            }))
          continue;
        longest = std::max(longest, incident.longest_wait());
        if (names.empty() || names.back() != result.variant) names.push_back(result.variant);
        if (std::count(groups.begin(), groups.end(), group) == 0) groups.push_back(group);
      }
    if (!groups.empty())
      add({prefix(names) + say("incident.start-up", {{"groups", groups}, {"time", longest}}), 2}, Colour::dim);
  }

  const std::vector<Result>& variants_;
  const TextOptions& options_;
  const Style style_{options_.coloured};
  const std::vector<ResultEntry> entries_;
  const ResultEntry* previous_ = nullptr;  // null after an incident
  std::string text_;
};

}  // namespace

std::string result_text(const std::vector<Result>& variants, const TextOptions& options) {
  return ResultSection{variants, options}.text();
}

}  // namespace kafkasim::sim
