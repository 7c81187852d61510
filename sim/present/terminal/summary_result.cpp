// The section Result of the summary: an entry for each problem, the worst one first.
#include <algorithm>
#include <cstdlib>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"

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
  if (problem.metric.empty() || !is_time(problem.kind)) return problem.statement.text() + joined(details);
  std::string key = Message{problem.statement}.set({"time", "-"}).text();
  for (const ProblemPart& part : problem.parts) key += clauses(part.reasons).key();
  return key;
}

std::vector<ResultEntry> result_entries(const std::vector<Result>& variants, const TextOptions& options) {
  constexpr std::size_t kMaxClients = 4;  // with the same kind of problem
  std::vector<ResultEntry> entries;
  std::map<std::string, std::size_t> by_key;
  for (const Result& result : variants) {
    std::map<std::string, std::vector<std::size_t>> by_kind;
    for (const Problem& problem : result.problems) {
      std::vector<std::size_t>& similar = by_kind[std::string{problem.statement.id()}];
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
  if (variants.size() > 1 && !std::all_of(entries.begin(), entries.end(), is_short_latency))
    std::erase_if(entries, is_short_latency);
  stable_order(entries, [](const ResultEntry& a, const ResultEntry& b) { return a.problem->rank > b.problem->rank; });
  return entries;
}

// The sentences on order that the measurements of all these variants support.
std::vector<std::string> measured_order(const std::vector<Result>& variants, const std::vector<std::string>& names) {
  bool stores_in_order = true, keeps_key_order = true, lacks_keys = true;
  for (const Result& result : variants) {
    if (std::count(names.begin(), names.end(), result.variant) == 0) continue;
    bool has_keys = false, has_keyless_group = false;
    for (const auto& [group, figures] : result.delivery) {
      const bool is_measured = figures.known("out_of_key_order").has_value();
      has_keys = has_keys || is_measured;
      has_keyless_group = has_keyless_group || (!is_measured && figures.has_several_partitions);
      keeps_key_order = keeps_key_order && figures["out_of_key_order"] == 0;
    }
    stores_in_order = stores_in_order && result.total["in_log"] > 0 && result.total["reordered"] == 0;
    keeps_key_order = keeps_key_order && has_keys;
    lacks_keys = lacks_keys && has_keyless_group;
  }
  std::vector<std::string> sentences;
  if (stores_in_order) sentences.push_back(say("problem.none.stored-in-order"));
  if (keeps_key_order) sentences.push_back(say("problem.none.keys-in-order"));
  if (lacks_keys) sentences.push_back(say("problem.none.no-keys"));
  return sentences;
}

}  // namespace

std::string result_text(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  std::string text = style(Colour::bold, say("problem.heading")) + "\n";
  // The further rows of a line are indented more than its first one.
  const auto add = [&](const std::string& words, std::size_t indent, Colour colour) {
    for (std::size_t i = 0; const std::string& row : wrap(printable_line(words), options.columns - indent - 2))
      text += std::string(indent + (i++ > 0 && indent > 2 ? 2 : 0), ' ') + style(colour, row) + "\n";
  };
  const auto prefix = [&](const std::vector<std::string>& names) {
    return names.size() == variants.size() ? "" : say("problem.variants", {{"variants", names}}) + " ";
  };
  const std::vector<ResultEntry> entries = result_entries(variants, options);
  for (const ResultEntry& entry : entries) {
    Message statement = entry.problem->statement;
    if (entry.times_differ) statement.set({"time", entry.times});
    if (entry.problem->of_start_up && entry.problem->kind != SymptomKind::passed)
      statement = {"summary.during-start-up", {{"what", statement}}};
    add((entry.times_differ ? "" : prefix(entry.variants)) + statement.sentence(), 2, Colour::red);
    if (&entry != entries.data() && entry.details.size() > 1 && entry.details == std::prev(&entry)->details) {
      add(say("problem.same-details"), 4, Colour::plain);
    } else {
      for (const std::string& line : entry.details) {
        const std::size_t nesting = line.starts_with("  ") ? 2 : 0;
        add(line.substr(nesting), 4 + nesting, Colour::plain);
      }
    }
    if (entry.details_differ) add(say("problem.details-of", {{"variant", entry.variants.front()}}), 4, Colour::dim);
    if (!entry.other_clients.empty())
      add(say("problem.more-clients", {{"count", entry.other_clients.size()}, {"clients", entry.other_clients}}), 2,
          Colour::red);
  }
  std::vector<std::string> unharmed;
  for (const Result& result : variants)
    if (std::none_of(entries.begin(), entries.end(), [&](const ResultEntry& entry) {
          return std::count(entry.variants.begin(), entry.variants.end(), result.variant) > 0;
        }))
      unharmed.push_back(result.variant);
  if (unharmed.empty()) return text;
  add(prefix(unharmed) + say("problem.none"), 2, Colour::green);
  for (const std::string& sentence : measured_order(variants, unharmed)) add(sentence, 4, Colour::green);
  return text;
}

}  // namespace kafkasim::sim
