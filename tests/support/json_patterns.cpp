#include "tests/support/json_patterns.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <span>
#include <sstream>
#include <vector>

#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim::test {
namespace {

struct PatternTerm {
  std::string key, value;  // the key is empty for the id of a message
};
using PatternStep = std::vector<PatternTerm>;

std::vector<std::string> split_at(const std::string& text, const std::string& separator) {
  std::vector<std::string> parts;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(separator, begin), text.size());
    parts.push_back(text.substr(begin, end - begin));
    begin = end + separator.size();
  }
  return parts;
}

std::vector<PatternStep> read_pattern(const std::string& pattern) {
  std::vector<PatternStep> steps;
  if (pattern.empty()) return steps;
  for (const std::string& text : split_at(pattern, " > ")) {
    PatternStep& step = steps.emplace_back();
    for (const std::string& term : split_at(text, "; ")) {
      const std::size_t equals = term.find('=');
      step.push_back(equals == std::string::npos ? PatternTerm{"", term}
                                                 : PatternTerm{term.substr(0, equals), term.substr(equals + 1)});
    }
  }
  return steps;
}

bool value_matches(const nlohmann::json& value, const std::string& wanted) {
  if (value.is_array() && wanted.contains('+')) {
    const std::vector<std::string> items = split_at(wanted, "+");
    return items.size() == value.size() &&
           std::ranges::all_of(items, [&](const auto& item) { return value_matches(value, item); });
  }
  if (value.is_array())
    return std::ranges::any_of(value, [&](const auto& item) { return value_matches(item, wanted); });
  if (value.is_number()) {
    const std::vector<std::string> range = split_at(wanted, "..");
    return value.get<double>() >= std::stod(range.front()) && value.get<double>() <= std::stod(range.back());
  }
  const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  return wanted.starts_with('*') ? text.ends_with(wanted.substr(1)) : text == wanted;
}

bool has_term(const nlohmann::json& object, const PatternTerm& term) {
  if (!object.is_object()) return false;
  const std::string key = term.key.empty() ? "id" : term.key;
  if (object.contains(key) && value_matches(object.at(key), term.value)) return true;
  if (term.key.empty() && object.contains("message_ids") && value_matches(object.at("message_ids"), term.value))
    return true;
  return (object.contains("args") && has_term(object.at("args"), term)) ||
         (object.contains("message") && has_term(object.at("message"), term));
}

bool occurs_in(const nlohmann::json& value, std::span<const PatternStep> steps) {
  if (steps.empty()) return true;
  if (!value.is_structured()) return false;
  const PatternStep& step = steps.front();
  const bool matches = std::ranges::all_of(step, [&](const auto& term) { return has_term(value, term); });
  if (matches && occurs_in(value, steps.subspan(1))) return true;
  return std::ranges::any_of(value, [&](const auto& part) { return occurs_in(part, steps); });
}

// Whether each of the patterns that " & " joins occurs in `value`. A pattern about messages ignores `skipped`.
bool all_occur_in(nlohmann::json value, const std::string& patterns, const char* skipped) {
  if (value.is_object()) value.erase(skipped);
  const std::vector<std::string> parts = split_at(patterns, " & ");
  return std::ranges::all_of(parts, [&](const auto& part) { return occurs_in(value, read_pattern(part)); });
}

std::vector<std::string> sides_of(const std::string& pattern) {
  return split_at(pattern.starts_with("because ") ? " " + pattern : pattern, " because ");
}

bool item_matches(const nlohmann::json& item, const std::string& pattern) {
  const std::vector<std::string> sides = sides_of(pattern);
  return all_occur_in(item, sides.front(), "reason") &&
         (sides.size() == 1 || all_occur_in(item.at("reason"), sides.back(), ""));
}

// A negated pattern with a misspelled or renamed id would always pass.
bool names_known_ids(const std::string& pattern) {
  for (const std::string& side : sides_of(pattern))
    for (const std::string& part : split_at(side, " & "))
      for (const PatternStep& step : read_pattern(part))
        for (const PatternTerm& term : step)
          if (term.key.empty() && find_template(term.value) == nullptr) return false;
  return true;
}

}  // namespace

std::string unmet_patterns(const std::string& json, const std::string& patterns) {
  const nlohmann::json document = nlohmann::json::parse(json);
  std::string unmet;
  std::istringstream lines{patterns};
  auto next = document.begin();
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line.starts_with('#')) continue;
    const bool negated = line.starts_with("! ");
    const std::string pattern = line.substr(negated ? 2 : 0);
    bool occurs = false;
    if (document.is_array()) {
      const auto found = std::find_if(negated ? document.begin() : next, document.end(),
                                      [&](const nlohmann::json& item) { return item_matches(item, pattern); });
      occurs = found != document.end();
      if (occurs && !negated) next = found + 1;
    } else {
      occurs = occurs_in(document, read_pattern(pattern));
    }
    if (!names_known_ids(pattern) || occurs == negated) unmet += line + "\n";
  }
  return unmet;
}

}  // namespace kafkasim::sim::test
