#include "sim/scenario/reader/varied_checks.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "sim/scenario/reader/overrides.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/reader/varied_values.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kCannotApply = "this option cannot change the results: ";

std::string assigned_key(const std::string& assignment) { return assignment.substr(0, assignment.find('=')); }

}  // namespace

// A value is still in the tree if applying it again changes nothing. That covers maps, null and a number of members.
std::optional<std::size_t> first_overridden(Node root, std::span<const std::string> varied,
                                            std::span<const std::string> later, const std::string& folder) {
  if (varied.empty() || varied.size() + later.size() == 1) return std::nullopt;
  Diagnostics errors;                 // the reader reports them
  std::vector<std::string> resolved;  // a later option can change the meaning of a short key
  for (const std::string& assignment : varied) {
    const std::string key = assigned_key(assignment);
    resolved.push_back(full_path(root, key) + assignment.substr(key.size()));
    apply_set(errors, root, assignment, folder);
  }
  for (const std::string& assignment : later) apply_set(errors, root, assignment, folder);
  if (errors.has_errors()) return std::nullopt;
  for (std::size_t i = 0; i < resolved.size(); ++i) {
    Node again = root;
    apply_set(errors, again, resolved[i], folder);
    if (errors.has_errors() || !has_same_values(root, again)) return i;
  }
  return std::nullopt;
}

Place varied_option_place(const std::string& assignment) {
  return {std::string{kVaryPrefix} + assigned_key(assignment)};
}

void IneffectiveOptions::add_variant(std::span<const std::string> varied, std::span<const Diagnostic> findings) {
  for (std::size_t i = 0; i < varied.size(); ++i) {
    if (i == options_.size()) options_.push_back({assigned_key(varied[i])});
    const std::string start = varied_option_place(varied[i]).file + "=";
    const auto found = std::ranges::find_if(findings, [&](const Diagnostic& finding) {
      return finding.no_effect && (finding.place.file + "=").starts_with(start);
    });
    // A map or a file of settings can have other keys that apply.
    const std::string_view value = std::string_view{varied[i]}.substr(options_[i].key.size() + 1);
    const bool has_several_keys = value.ends_with(".properties") || (value.starts_with('{') && value.contains(','));
    if (found == findings.end() || has_several_keys)
      options_[i].applies = true;
    else
      options_[i].reason = found->message;
  }
}

void IneffectiveOptions::report(Diagnostics& diagnostics) const {
  for (const VariedOption& option : options_)
    if (!option.applies)
      diagnostics.error(varied_option_place(option.key), std::string{kCannotApply} + option.reason);
}

void remove_repeated_reasons(std::vector<Diagnostic>& findings) {
  std::set<std::string> refused;
  for (const Diagnostic& finding : findings)
    if (finding.message.starts_with(kCannotApply)) refused.insert(finding.place.file);
  std::erase_if(findings, [&](const Diagnostic& finding) {
    return finding.no_effect && refused.contains(assigned_key(finding.place.file));
  });
}

}  // namespace kafkasim::sim
