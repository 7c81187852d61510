#include "sim/common/text/catalogue.hpp"

#include <algorithm>
#include <map>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

const std::vector<Template>& templates() {
  static const std::vector<Template> kSorted = [] {
    std::map<std::string_view, std::string_view> by_id;
    for (const auto part :
         {fact_templates,    finding_templates, rule_templates,     load_templates,      story_templates,
          warning_templates, why_templates,     quota_templates,    diagram_templates,   summary_templates,
          problem_templates, schema_templates,  command_templates,  share_templates,     mirror_templates,
          outside_templates, control_templates, security_templates, operation_templates, test_templates,
          picture_templates})
      for (const Template& entry : part()) {
        const bool fresh = by_id.emplace(entry.id, entry.text).second;
        INVARIANT(fresh, "a message id has one template");
      }
    std::vector<Template> sorted;
    for (const auto& [id, text] : by_id) sorted.push_back({id, text});
    return sorted;
  }();
  return kSorted;
}

std::string variant_id(std::string id, std::string_view variant) {
  std::string special = id + "." + std::string{variant};
  if (find_template(special) != nullptr) id = std::move(special);
  return id;
}

const Template* find_template(std::string_view id) {
  const std::vector<Template>& sorted = templates();
  const auto found = std::lower_bound(sorted.begin(), sorted.end(), id,
                                      [](const Template& entry, std::string_view key) { return entry.id < key; });
  return found != sorted.end() && found->id == id ? &*found : nullptr;
}

}  // namespace kafkasim::sim
