#include "sim/scenario/reader/fault_sets.hpp"

#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"

namespace kafkasim::sim {

// The changes are a JSON object in the second line.
std::string fault_name(const std::string& set) { return set.substr(0, set.find('\n')).substr(kFaultPrefix.size()); }

std::string fault_set(const std::string& name, const std::map<std::string, std::vector<std::string>>& changes) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.named(changes, [&](const std::vector<std::string>& sets) { json.value(sets); });
  return std::string{kFaultPrefix} + name + "\n" + json.take();
}

std::vector<std::string> with_fault_expanded(const std::vector<std::string>& sets, const std::string& variant) {
  std::vector<std::string> plain;
  for (const std::string& set : sets) {
    if (!is_fault(set)) {
      plain.push_back(set);
    } else if (const std::size_t line_end = set.find('\n'); line_end != std::string::npos) {
      const std::vector<std::string> changes = JsonValue::parse(set.substr(line_end + 1))[variant].strings();
      plain.append_range(changes);
    }
  }
  return plain;
}

}  // namespace kafkasim::sim
