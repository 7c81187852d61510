// Fails the expectations that are true as written, but miss their own harm.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

class MissFinder {
 public:
  MissFinder(const View& view, const Verdict& verdict) : view_{view}, verdict_{verdict} {}

  // Why the form of a true item does not count. `entry` is the timeline entry that checks it, or null.
  std::optional<HiddenHarm> miss_of(const ExpectLine& item, const Entry* entry) const {
    if (item.any.empty()) return miss_of_line(item, entry);
    std::optional<HiddenHarm> first;
    for (const std::vector<ExpectLine>& alternative : item.any) {
      // The timeline does not record which alternative was true, so each of them must be sound.
      const auto holds = [&](const ExpectLine& line) { return outcome_of(line.text).holds; };
      if (entry == nullptr && !std::ranges::all_of(alternative, holds)) continue;
      std::optional<HiddenHarm> miss;
      for (const ExpectLine& line : alternative)
        if (!miss) miss = miss_of_line(line, entry);
      if (!miss && entry == nullptr) return std::nullopt;
      if (!first) first = std::move(miss);
    }
    return first;
  }

 private:
  std::optional<HiddenHarm> miss_of_line(const ExpectLine& line, const Entry* entry) const {
    const std::optional<MisleadingForm> form = misleading_form(view_.scenario(), line, entry);
    if (!form) return std::nullopt;
    if (form->meant.empty()) return HiddenHarm{form->warning};
    const Outcome meant = outcome_of(form->meant);
    return meant.holds ? std::nullopt : std::optional{HiddenHarm{form->warning, meant}};
  }

  Outcome outcome_of(const std::string& text) const {
    std::vector<Diagnostic> unused;
    const Condition condition = compile_condition(text, {}, view_.scenario(), unused, false);
    return condition.line() ? evaluate_line(*condition.line(), view_, &verdict_) : Outcome{};
  }

  const View& view_;
  const Verdict& verdict_;
};

}  // namespace

void fail_missed_harms(const View& view, const Verdict& verdict, Result& result) {
  const MissFinder finder{view, verdict};
  // By the line number and the text of a check. A check of the timeline has the line number of its entry.
  std::map<std::pair<int, std::string>, HiddenHarm> misses;
  const auto add = [&](const ExpectLine& item, const Entry* entry) {
    if (std::optional<HiddenHarm> miss = finder.miss_of(item, entry))
      misses.try_emplace({(entry != nullptr ? entry->place : item.place).line, item.text}, std::move(*miss));
  };
  for (const Entry& entry : view.scenario().timeline)
    if (const auto* expect = entry.get_if<verbs::Expect>())
      for (const ExpectLine& item : expect->lines) add(item, &entry);
  for (const ExpectLine& item : view.scenario().expect) add(item, nullptr);
  for (const HiddenHarm& harm : hidden_harms(view, verdict, result)) {
    if (harm.own)
      misses.try_emplace({harm.warning.place.line, harm.text}, harm);
    else
      result.warnings.push_back(harm.warning);
  }
  for (ExpectationResult& check : result.expectations) {
    const auto found = misses.find({check.line, check.text});
    if (!check.holds || found == misses.end()) continue;
    const HiddenHarm& harm = found->second;
    if (view.scenario().passes_missed_harms) {
      if (harm.own) result.warnings.push_back(harm.warning);  // warn_of_forms() adds the others
      continue;
    }
    check.holds = false;
    check.miss = harm.warning;
    if (!harm.warning.suggestion.empty()) check.measured_condition = shared_line(harm.warning.suggestion);
    if (!harm.own) continue;
    check.value = harm.own->value;
    check.measured = harm.own->measured;
    check.dimension = harm.own->dimension;
  }
}

}  // namespace kafkasim::sim
