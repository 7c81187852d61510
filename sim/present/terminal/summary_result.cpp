// The section Result of the summary: an entry for each harm, the worst one first, and a line on what went well.
#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/result_entries.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/measured_order.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// Whether a wait of a second or more can have no entry, such as one that the settings or the start-up explain.
bool has_usual_long_waits(const Result& result) {
  Duration longest{};
  for (const auto& [name, figures] : result.records)
    longest = std::max({longest, Duration{figures["outage"]}, Duration{figures["overdue"]}});
  for (const auto& [name, latency] : result.produce_latency) longest = std::max(longest, latency.max);
  for (const auto& [name, latency] : result.first_delivery) longest = std::max(longest, latency.max);
  for (const auto& [name, group] : result.groups) longest = std::max(longest, group.longest_pause());
  for (const auto& [name, group] : result.delivery) {
    if (group.is_scripted) return true;
    longest = std::max(longest, group.waited);
  }
  return longest >= 1s || result.shortest_unusual_wait > 1s;
}

// The sentences on the variants without a harm. A short latency is no harm beside the harm of another variant.
VariantLine unharmed_line(const std::vector<Result>& variants, bool has_entries) {
  VariantLine line;
  std::vector<const Result*> results;
  bool has_long_waits = false;
  for (const Result& result : variants) {
    bool has_harm = false;
    for (const Problem& problem : result.problems) has_harm = has_harm || is_in_summary(variants, problem);
    if (has_harm) continue;
    line.variants.push_back(result.variant);
    results.push_back(&result);
    has_long_waits = has_long_waits || has_usual_long_waits(result);
  }
  if (results.empty()) return line;
  const OutsideFigures* outside = results.front()->outside.get();
  line.text = say(outside != nullptr ? "problem.none-in-requests"
                  : has_long_waits   ? "problem.none-of-records"
                                     : "problem.none");
  if (outside != nullptr)
    for (const Message& sentence : limits_of_requests(*outside)) line.text += " " + sentence.text();
  if (const std::vector<Message> order = measured_order(results); !has_entries && !order.empty())
    line.text += " " + order.back().text();
  return line;
}

}  // namespace

std::string result_text(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  std::string text = style(Colour::bold, say("problem.heading")) + "\n";
  const auto add = [&](const VariantLine& line, std::size_t indent, Colour colour) {
    std::vector<std::string> names;  // in the order of the variants
    for (const Result& result : variants)
      if (std::ranges::contains(line.variants, result.variant)) names.push_back(result.variant);
    const bool is_for_all = names.empty() || names.size() == variants.size();
    const std::string prefix = is_for_all ? "" : say("problem.variants", {{"variants", names}}) + " ";
    for (const std::string& row : wrap(printable_line(prefix + line.text), options.columns - indent))
      text += std::string(indent, ' ') + style(colour, row) + "\n";
  };
  const std::vector<ResultEntry> entries = result_entries(variants, options.all_figures);
  for (const ResultEntry& entry : entries) {
    add(entry.statement, 2, Colour::red);
    for (const VariantLine& cause : entry.causes) add(cause, 4, Colour::plain);
  }
  if (const VariantLine line = unharmed_line(variants, !entries.empty()); !line.text.empty())
    add(line, 2, Colour::green);
  return text;
}

}  // namespace kafkasim::sim
