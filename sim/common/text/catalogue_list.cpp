// Joins the parts of the catalogue. This runs once, so it is not optimized.
#include <map>

#include "core/base/invariant.hpp"
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {

const std::vector<Template>& templates() {
  static const std::vector<Template> kSorted = [] {
    std::map<std::string_view, const Template*> by_id;
    for (const auto part :
         {fact_templates,    finding_templates, rule_templates,     load_templates,      story_templates,
          warning_templates, why_templates,     quota_templates,    diagram_templates,   summary_templates,
          problem_templates, schema_templates,  command_templates,  share_templates,     mirror_templates,
          outside_templates, control_templates, security_templates, operation_templates, test_templates,
          picture_templates, cause_templates, short_templates})
      for (const Template& entry : part()) {
        const bool fresh = by_id.emplace(entry.id, &entry).second;
        INVARIANT(fresh, "a message id has one template");
      }
    std::vector<Template> sorted;
    for (const auto& [id, entry] : by_id) sorted.push_back(*entry);
    return sorted;
  }();
  return kSorted;
}

}  // namespace kafkasim::sim
