#include "sim/experiments/shrink/failure.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {
namespace {

using Side = Failure::Side;

std::string without_characters(std::string text, std::string_view characters) {
  std::erase_if(text, [&](char c) { return characters.contains(c); });
  return text;
}

// An expectation in the timeline has only the text of its value.
bool is_numeric(const Failure& failure) { return failure.number || failure.value.find_first_of("0123456789") == 0; }

Side side_of(const Failure& failure, const Line* line) {
  if (line == nullptr || !is_numeric(failure)) return Side::unknown;
  const Comparison& comparison = line->comparison;
  // Less load also lowers a bound that is a metric, so neither side shows a lack of load.
  if (comparison.right.kind != Expression::Kind::literal) return Side::unknown;
  const bool negated = line->scope.kind == TimeScope::Kind::never;
  if (comparison.op == Operator::less || comparison.op == Operator::less_equal)
    return negated ? Side::too_low : Side::too_high;
  if (comparison.op == Operator::greater || comparison.op == Operator::greater_equal)
    return negated ? Side::too_high : Side::too_low;
  const bool bounded = comparison.op == Operator::equal || comparison.op == Operator::between;
  if (negated || !bounded) return Side::unknown;
  const std::int64_t bound = comparison.right.value.number;
  if (!failure.number) return bound == 0 ? Side::too_high : Side::unknown;
  return *failure.number < bound ? Side::too_low : Side::too_high;
}

// The indices of the expectations with this number or text. If there are none, those that contain the text.
std::vector<std::size_t> named_expectations(const Result& result, const std::string& wanted) {
  const std::string part = without_characters(wanted, " ");
  std::vector<std::size_t> exact, partial;
  for (std::size_t i = 0; i < result.expectations.size(); ++i) {
    const std::string text = without_characters(result.expectations[i].text, " ");
    if (part == text || part == std::to_string(i + 1)) exact.push_back(i);
    if (!is_count(part) && text.contains(part)) partial.push_back(i);
  }
  return exact.empty() ? partial : exact;
}

}  // namespace

Failure failure_of(const Result& result, std::size_t index) {
  const ExpectationResult& expected = result.expectations[index];
  Failure failure{.expectation = expected.text, .value = expected.value, .line = expected.line};
  if (expected.measured.is_number()) failure.number = expected.measured.number;
  failure.side = side_of(failure, expected.condition.get());
  const Symptom symptom = expectation_symptom(result, index);
  if (const Finding* finding = symptom.expects_more ? nullptr : select(result, symptom).finding) {
    failure.symptom = symptom.kind;
    failure.cause = finding->explanation.cause;
  }
  return failure;
}

std::optional<std::size_t> select_expectation(const Result& result, const std::string& wanted) {
  if (wanted.empty()) {
    const std::optional<Symptom> symptom = asked_symptom(result, {}, "");
    return symptom ? symptom->expectation : std::nullopt;
  }
  const std::vector<std::size_t> matches = named_expectations(result, wanted);
  const auto differs = [&](std::size_t i) {
    return result.expectations[i].text != result.expectations[matches.front()].text;
  };
  if (matches.empty() || std::ranges::any_of(matches, differs)) {
    std::string text = say(matches.empty() ? "shrink.of.unknown" : "shrink.of.ambiguous", {{"text", wanted}});
    for (std::size_t i = 0; i < result.expectations.size(); ++i)
      text += fmt::format("\n  {}{}{}", i + 1, result.expectations[i].holds ? "  passes  " : "  fails   ",
                          result.expectations[i].text);
    throw UnknownExpectation{text};
  }
  for (const std::size_t i : matches)
    if (!result.expectations[i].holds) return i;
  return std::nullopt;
}

bool has_same_cause(const Failure& original, const Failure& candidate) {
  if (original.invariant != candidate.invariant) return false;
  if (!original.invariant.empty()) return true;
  if (original.expectation != candidate.expectation || original.side != candidate.side ||
      is_numeric(original) != is_numeric(candidate))
    return false;
  if (original.symptom && original.symptom != candidate.symptom) return false;
  return original.cause == Cause::unknown || original.cause == candidate.cause;
}

bool is_same_failure(const Failure& original, const Failure& candidate, bool needs_faults) {
  if (!has_same_cause(original, candidate)) return false;
  if (!original.invariant.empty() || original.side == Side::too_high) return true;
  if (original.side == Side::too_low)
    return needs_faults || (original.number ? candidate.number >= original.number : candidate.value == original.value);
  if (!needs_faults && !original.symptom) return candidate.value == original.value;
  // Other values, such as the name of an exception, may differ only in their numbers.
  constexpr std::string_view kDigits = "0123456789.,";
  return is_numeric(original) ||
         without_characters(candidate.value, kDigits) == without_characters(original.value, kDigits);
}

}  // namespace kafkasim::sim
