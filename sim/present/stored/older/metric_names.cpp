#include "sim/present/stored/older/metric_names.hpp"

#include <algorithm>

#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim::older {
namespace {

constexpr std::string_view kWordCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789./-#";
constexpr std::string_view kWordStarts = kWordCharacters.substr(0, kWordCharacters.find('0'));

std::string_view from(std::string_view text, std::size_t start) { return text.substr(std::min(start, text.size())); }
std::string_view after(std::string_view text, std::string_view skipped) {
  return from(text, text.find_first_not_of(skipped));
}
std::string first_word(std::string_view text) {
  return std::string{text.substr(0, text.find_first_not_of(kWordCharacters))};
}

}  // namespace

std::string new_name(NameKind kind, const std::string& name, std::string_view role) {
  const Renamed* row = find_renamed(kind, name, role);
  return row == nullptr ? name : std::string{row->new_name};
}

std::string MetricNames::of(NameKind kind, const std::string& name, const std::string& client) const {
  if (const auto role = roles.find(without_instance(client)); role != roles.end())
    return new_name(kind, name, role->second);
  if (!is_served) return new_name(kind, name, "group");
  const std::string of_application = new_name(kind, name, "application");
  return of_application != name ? of_application : new_name(kind, name, "real_group");
}

// The metric was the type of a group with the consumer protocol, and else its assignor. A comparison shows which one.
std::string MetricNames::successor_of_protocol(std::string_view rest) const {
  rest = after(from(rest, rest.find(')')), ") ");
  if (rest.starts_with("==") || rest.starts_with("!=") || rest.starts_with("in ")) {
    const std::string value = first_word(after(rest.substr(2), " [\"'\\"));
    return value == "classic" || value == "consumer" ? "group_type" : "assignor";
  }
  if (!has_consumer_protocol) return "protocol";
  return *has_consumer_protocol ? "group_type" : "assignor";
}

std::string MetricNames::renamed_calls(const std::string& text, bool allows_space) const {
  if (!text.contains('(')) return text;
  std::string renamed;
  for (std::string_view rest = text; !rest.empty();) {
    const std::size_t start = rest.find_first_of(kWordStarts);
    renamed += rest.substr(0, start);
    const std::string word = first_word(from(rest, start));
    rest = from(rest, start).substr(word.size());
    const std::string_view call = allows_space ? after(rest, " ") : rest;
    const std::string client = call.starts_with('(') ? first_word(after(call.substr(1), " ")) : "";
    if (!rest.starts_with('(') && !roles.contains(without_instance(client))) {
      renamed += word;
    } else {
      renamed += word == "protocol" ? successor_of_protocol(rest) : of(NameKind::metric, word, client);
    }
  }
  return renamed;
}

}  // namespace kafkasim::sim::older
