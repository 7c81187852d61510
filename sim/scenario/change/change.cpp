#include "sim/scenario/change/change.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {

Change::Change(KeyPath path, std::string yaml) : path_{std::move(path)}, yaml_{std::move(yaml)} {
  if (path_.text().empty() || yaml_.empty()) {
    errors_.emplace_back("write PATH=VALUE, such as producers.checkout.config.acks=1");
    return;
  }
  Diagnostics diagnostics;
  value_ = parse_yaml("--set", yaml_, diagnostics);
  for (const Diagnostic& finding : diagnostics.sorted()) errors_.push_back(finding.message);
}

Change::Change(KeyPath path, Node value)
    : path_{std::move(path)}, yaml_{yaml_text(value, YamlStyle::one_line)}, value_{std::move(value)} {}

Change Change::parse(std::string_view argument) {
  const std::size_t equals = std::min(argument.find('='), argument.size());
  return {KeyPath::parse(argument.substr(0, equals)),
          std::string{argument.substr(std::min(equals + 1, argument.size()))}};
}

std::optional<std::int64_t> Change::count() const {
  std::int64_t number = 0;
  const char* const end = yaml_.data() + yaml_.size();
  const auto [stop, error] = std::from_chars(yaml_.data(), end, number);
  return error == std::errc{} && stop == end && number >= 0 ? std::optional{number} : std::nullopt;
}

Change Change::moved_to(KeyPath path) const {
  Change moved = *this;
  moved.path_ = std::move(path);
  return moved;
}

std::string Change::redacted_text() const {
  // A path such as topics.orders ends with a name that the user chose. Its map is checked key by key.
  const bool ends_with_name = value_.is_map() && path_.key().empty() && !path_.owner().name.contains('.');
  if (!ends_with_name && hides_value(path_.text()) && yaml_ != "null") return path_.text();
  Node shown = value_;
  return redact_values(shown) ? Change{path_, std::move(shown)}.text() : text();
}

std::vector<Change> parse_changes(const std::vector<std::string>& arguments) {
  std::vector<Change> changes;
  changes.reserve(arguments.size());
  for (const std::string& argument : arguments) changes.push_back(Change::parse(argument));
  return changes;
}

std::vector<std::string> change_texts(const std::vector<Change>& changes) {
  std::vector<std::string> texts;
  texts.reserve(changes.size());
  for (const Change& change : changes) texts.push_back(change.text());
  return texts;
}

}  // namespace kafkasim::sim
