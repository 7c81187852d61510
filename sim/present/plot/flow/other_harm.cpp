#include "sim/present/plot/flow/other_harm.hpp"

#include <cmath>
#include <utility>

#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

std::string chart_words(const Chart& chart) {
  std::string words;
  for (const Panel& panel : chart.panels) {
    words += " " + panel.caption + ";";
    for (const std::string& note : panel.notes) words += " " + note + ";";
    for (const TextLabel& label : panel.labels) words += " " + label.text + ";";
  }
  return words;
}

// A count is stated with its word, or as a value of its own.
std::string unstated_harm(const RunData& run, const SlideOptions& options, const std::string& words) {
  static constexpr std::pair<const char*, const char*> kHarms[] = {{"lost", "lost"},
                                                                   {"failed", "failed"},
                                                                   {"not_taken", "never sent"},
                                                                   {"skipped", "skipped"},
                                                                   {"never_processed", "never processed"},
                                                                   {"duplicated", "duplicated"},
                                                                   {"reordered", "reordered"}};
  std::string text;
  for (const auto& [field, word] : kHarms) {
    double total = 0;
    bool is_stated = true;
    for (const char* section : {"records", "delivery"})
      for (const std::string& client : run.result[section].keys()) {
        double count = number_of(run.result[section][client][field]);
        if (const std::size_t rows = run.records.rows.size(); std::isnan(count) && rows > 0 && section[0] == 'd')
          count = run.records.number(rows - 1, run.records.column(client + " " + field));
        if (client == "total" || !(count > 0) || !options.includes(client)) continue;
        total += count;
        const std::string number = " " + value_text(count, "");
        bool occurs = false;
        for (const std::string& end :
             {std::string{";"}, " " + std::string{word}, std::string{" acknowledged, then "} + word})
          occurs = occurs || words.find(number + end) != std::string::npos;
        is_stated = is_stated && occurs;
      }
    if (const std::string sum = value_text(total, "") + " " + word;
        !is_stated && words.find(" " + sum) == std::string::npos)
      text += (text.empty() ? "" : ", ") + sum;
  }
  return text;
}

}  // namespace

void name_other_harm(const std::vector<RunData>& runs, const SlideOptions& options, Chart& chart) {
  if (options.from || options.to || has_several_seeds(runs)) return;
  const std::string words = chart_words(chart);
  std::string footnote;
  for (const RunData& run : runs)
    if (const std::string harm = unstated_harm(run, options, words); !harm.empty())
      footnote += (footnote.empty() ? "Records of the whole run: " : "; ") + harm +
                  (runs.size() > 1 ? " (" + name_of(runs, run) + ")" : "");
  if (!footnote.empty()) chart.footnotes.push_back(footnote);
}

}  // namespace kafkasim::sim
