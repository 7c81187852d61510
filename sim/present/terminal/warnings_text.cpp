#include "sim/present/terminal/warnings_text.hpp"

#include <algorithm>
#include <map>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"

namespace kafkasim::sim {

std::vector<ShownWarning> shown_warnings(std::span<const Result> runs) {
  struct Occurrences {
    const RunWarning* first;
    std::uint64_t seed;
    std::vector<std::string> variants{};  // one for each run
  };
  const bool are_seeds = runs.size() > 1 && runs.front().variant == runs.back().variant;
  std::vector<Occurrences> distinct;
  std::map<std::string, std::size_t> by_key;
  for (const Result& run : runs)
    for (const RunWarning& warning : run.warnings) {
      const auto [known, is_new] =
          by_key.try_emplace(warning.key() + (are_seeds ? "" : warning.text()), distinct.size());
      if (is_new) distinct.push_back({&warning, run.seed});
      distinct[known->second].variants.push_back(run.variant);
    }
  std::vector<ShownWarning> shown;
  shown.reserve(distinct.size());
  for (const auto& [warning, seed, variants] : distinct) {
    Message line{"warning.line", {{"text", warning->text()}}};
    if (are_seeds)
      line.set({"variants", variants.front()})
          .set(
              {"seeds", Message{"warning.seeds",
                                {{"count", variants.size()}, {"total", runs.size()}, {"seed", std::to_string(seed)}}}});
    else if (variants.size() < runs.size())
      line.set({"variants", variants});
    shown.push_back({warning->place, line.text()});
  }
  return shown;
}

std::string warnings_text(const std::vector<ShownWarning>& warnings, const TextOptions& options) {
  constexpr std::size_t kMostShown = 12;
  const std::string label = "  warning: ";
  const std::size_t count = options.all_figures ? warnings.size() : std::min(warnings.size(), kMostShown);
  std::string text;
  for (std::size_t i = 0; i < count; ++i) {
    std::string margin = Style{options.coloured}(Colour::yellow, label);
    for (const std::string& row : wrap(printable_line(warnings[i].text), options.columns - label.size())) {
      text += margin + row + "\n";
      margin.assign(label.size(), ' ');
    }
  }
  if (count < warnings.size()) text += "  " + say("warning.more", {{"count", warnings.size() - count}}) + "\n";
  return text;
}

std::string warning_lines(const std::vector<ShownWarning>& warnings) {
  std::string lines;
  for (const ShownWarning& warning : warnings) {
    const Place& place = warning.place;
    lines += printable_line((place.file.empty() ? "kafkasim" : place.file) +
                            (place.line > 0 ? ":" + std::to_string(place.line) : "") + ": warning: " + warning.text) +
             "\n";
  }
  return lines;
}

}  // namespace kafkasim::sim
