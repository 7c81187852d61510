#include "sim/scenario/literals/hints.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/other_words.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kListedCandidates = 28;  // enough for the top-level keys

/// The parts of a dotted name in alphabetical order. It detects the right words in the wrong order.
std::vector<std::string_view> sorted_words(std::string_view name) {
  std::vector<std::string_view> words = split_at(name, "._");
  std::ranges::sort(words);
  return words;
}

}  // namespace

std::optional<std::string> nearest(std::string_view name, const std::vector<std::string>& candidates) {
  if (name.size() > 80) return std::nullopt;
  std::optional<std::string> best;
  std::size_t best_distance = 0;
  for (const std::string& candidate : candidates) {
    const std::size_t allowed = std::max<std::size_t>(1, std::min(name.size(), candidate.size()) / 3);
    const std::size_t distance = typo_distance(name, candidate);
    const bool nothing_in_common = distance >= std::max(name.size(), candidate.size());
    if (distance == 0 || distance > allowed || nothing_in_common) continue;
    if (!best || distance < best_distance) {
      best = candidate;
      best_distance = distance;
    }
  }
  if (best) return best;
  const auto same_words = std::ranges::find_if(candidates, [&](const std::string& candidate) {
    return candidate != name && sorted_words(candidate) == sorted_words(name);
  });
  return same_words == candidates.end() ? std::nullopt : std::optional<std::string>(*same_words);
}

std::string hint(std::string_view name, const std::vector<std::string>& candidates) {
  std::optional<std::string> found = name_for_other_word(name, candidates);
  if (!found || *found == name) found = nearest(name, candidates);
  if (found) return "; did you mean '" + *found + "'?";
  if (candidates.empty() || candidates.size() > kListedCandidates) return {};
  return "; expected one of: " + joined(candidates, ", ");
}

}  // namespace kafkasim::sim
