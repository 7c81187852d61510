#include "sim/course/challenge/challenge_check.hpp"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "sim/api/run.hpp"
#include "sim/course/challenge/challenge_json.hpp"
#include "sim/record/replay/record_picture.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/challenge.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

class ChallengeCheck {
 public:
  ChallengeCheck(const Scenario& first, const std::string& text, const std::function<bool(Instant)>& go_on)
      : root_{parse_yaml(first.file, text, diagnostics_)}, go_on_{go_on} {
    diagnostics_.add_source(first.file, text);
  }

  std::vector<Diagnostic> findings_of(const std::vector<ScenarioPtr>& variants) {
    const Scenario& first = *variants.front();
    const std::optional<Result> harm = run(first);
    const bool shows_harm = harm && check_harm(first, *harm);
    bool has_repair = false;
    for (const ScenarioPtr& variant : variants) {
      const auto is_its_repair = [&](const SettingText& repair) { return repair.name == variant->variant; };
      if (std::ranges::none_of(first.challenge->repairs, is_its_repair)) continue;
      const std::optional<Result> result = run(*variant);
      if (!result || !shows_harm || !result->holds()) continue;
      has_repair = true;
      check_repair(*variant, *harm, *result);
    }
    if (shows_harm && !has_repair && !is_stopped_ && !diagnostics_.has_errors())
      diagnostics_.warning(place_in("challenge", "goal"),
                           "no repair meets this goal, so the challenge has no solution");
    std::vector<Diagnostic> findings = diagnostics_.sorted();
    make_printable(findings);
    return findings;
  }

 private:
  // A --set option can add a key that the text lacks.
  Place place_in(std::string_view section, std::string_view key) const {
    const Node* map = root_.find(section);
    const Field* field = map == nullptr ? nullptr : map->find_field(key);
    return field == nullptr ? root_.place : field->place;
  }

  void reject(const Scenario& variant, const std::string& cause) {
    diagnostics_.error(place_in("variants", variant.variant), "variant " + in_quotes(variant.variant) + " " + cause);
  }

  // Returns nothing if the playground cannot show the run.
  std::optional<Result> run(const Scenario& variant) {
    RecordPictures size_watch;  // it ends a large run early
    std::vector<RecordPicture> pictures;
    RunWatch watch;
    watch.observer = &size_watch;
    watch.pictures = &pictures;
    watch.go_on = [&](std::uint64_t, Instant now) {
      is_stopped_ = is_stopped_ || !go_on_(now);
      return !is_stopped_ && !size_watch.has_given_up();
    };
    std::optional<Result> result = run_scenario(with_challenge_goal(variant), watch);
    if (is_stopped_) return std::nullopt;
    if (!result || pictures.empty()) {
      reject(variant, result && !size_watch.has_given_up()
                          ? "writes no record, so the picture is empty; give the producer a rate"
                          : fmt::format("is too large for the picture, which shows at most {} records in {} "
                                        "partitions; lower the rate, the duration or the partitions",
                                        RecordPictures::kMaxRecords, RecordPictures::kMaxPartitions));
      return std::nullopt;
    }
    if (std::ranges::none_of(result->timeline, [](const EntryResult& entry) { return entry.at.has_value(); })) {
      reject(variant, "runs no timeline entry, and the replay starts at the first one; keep a milder fault in it");
      return std::nullopt;
    }
    return result;
  }

  bool check_harm(const Scenario& first, const Result& harm) {
    if (harm.holds()) {
      reject(first, "must show the harm, because it is the first one, but it meets challenge.goal");
      return false;
    }
    const FigureValue measured = challenge_figure(*first.challenge, harm);
    if (measured.amount == 0)
      diagnostics_.error(place_in("challenge", "measure"),
                         "this measure shows " + in_quotes(row_of(measured.figure).label) + ", which is 0 in variant " +
                             in_quotes(first.variant) + "; choose the measure that fits the goal");
    return measured.amount > 0;
  }

  void check_repair(const Scenario& variant, const Result& harm, const Result& result) {
    const FigureValue before = challenge_figure(*variant.challenge, harm);
    const FigureValue after = challenge_figure(*variant.challenge, result);
    if (after.amount >= before.amount)
      reject(variant,
             fmt::format(
                 "meets challenge.goal, but the measure {} goes from {} to {}; choose the measure that fits the goal",
                 in_quotes(row_of(after.figure).label), amount_text(before.figure, before.amount),
                 amount_text(after.figure, after.amount)));
  }

  Diagnostics diagnostics_;
  Node root_;
  const std::function<bool(Instant)>& go_on_;
  bool is_stopped_ = false;
};

}  // namespace

std::vector<Diagnostic> check_challenge(const std::vector<ScenarioPtr>& variants, const std::string& text,
                                        const std::function<bool(Instant)>& go_on) {
  return ChallengeCheck{*variants.front(), text, go_on}.findings_of(variants);
}

}  // namespace kafkasim::sim
