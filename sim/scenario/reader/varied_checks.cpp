#include "sim/scenario/reader/varied_checks.hpp"

#include <algorithm>
#include <string_view>

#include "sim/scenario/reader/load_factor.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/reader/varied_values.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kCannotApply = "this option cannot change the results: ";

// Whether the finding is about any value of the option at this place. The place of a value is "--vary acks=0".
bool is_about_option(const Diagnostic& finding, const Place& option) {
  return finding.place.file == option.file || finding.place.file.starts_with(option.file + "=");
}

// Whether a later change replaces a rate that the factor has multiplied. `root` has neither of them.
bool overrides_load(const Node& root, const Change& load, std::span<const Change> later, const std::string& folder) {
  Diagnostics ignored;
  Node load_first = root, load_last = root;
  apply_change(ignored, load_first, load, folder);
  for (const Change& change : later) {
    apply_change(ignored, load_first, change, folder);
    apply_change(ignored, load_last, change, folder);
  }
  apply_change(ignored, load_last, load, folder);
  return !has_same_values(load_first, load_last);
}

}  // namespace

// A value is still in the tree if applying it again changes nothing. That covers maps, null and a number of members.
std::optional<std::size_t> first_overridden(Node root, std::span<const Change> varied, std::span<const Change> later,
                                            const std::string& folder) {
  if (varied.empty() || varied.size() + later.size() == 1) return std::nullopt;
  Diagnostics errors;            // the reader reports them
  std::vector<Change> resolved;  // a later option can change the meaning of a short key
  std::optional<std::size_t> load;
  for (std::size_t i = 0; i < varied.size(); ++i) {
    const Change& change = varied[i];
    resolved.push_back(change.moved_to(KeyPath::parse(full_path(root, change.path().text()))));
    // A factor would change the rates again, so it has a check of its own.
    if (is_load_factor(change.path())) {
      load = i;
      std::vector<Change> after_load{std::from_range, varied.subspan(i + 1)};
      after_load.append_range(later);
      if (overrides_load(root, change, after_load, folder)) return i;
    } else {
      apply_change(errors, root, change, folder);
    }
  }
  for (const Change& change : later)
    if (!is_load_factor(change.path())) apply_change(errors, root, change, folder);
  if (errors.has_errors()) return std::nullopt;
  for (std::size_t i = 0; i < resolved.size(); ++i) {
    if (i == load) continue;
    Node again = root;
    apply_change(errors, again, resolved[i], folder);
    if (errors.has_errors() || !has_same_values(root, again)) return i;
  }
  return std::nullopt;
}

Place varied_option_place(const KeyPath& path) { return {std::string{kVaryPrefix} + path.text()}; }

void IneffectiveOptions::add_variant(std::span<const Change> varied, std::span<const Diagnostic> findings) {
  for (std::size_t i = 0; i < varied.size(); ++i) {
    if (i == options_.size()) options_.push_back({varied[i].path()});
    const Place place = varied_option_place(varied[i].path());
    const auto found = std::ranges::find_if(
        findings, [&](const Diagnostic& finding) { return finding.no_effect && is_about_option(finding, place); });
    // A map or a file of settings can have other keys that apply.
    const Node& value = varied[i].value();
    const bool has_several_keys = value.text.ends_with(".properties") || value.fields.size() > 1 ||
                                  (value.is_map() && value.fields.size() == 1 && value.fields.front().value.is_map());
    if (found == findings.end() || has_several_keys)
      options_[i].applies = true;
    else
      options_[i].reason = found->message;
  }
}

void IneffectiveOptions::report(Diagnostics& diagnostics) const {
  for (const VariedOption& option : options_)
    if (!option.applies) diagnostics.error(varied_option_place(option.path), std::string{kCannotApply} + option.reason);
}

void remove_repeated_reasons(std::vector<Diagnostic>& findings) {
  std::vector<Place> refused;
  for (const Diagnostic& finding : findings)
    if (finding.message.starts_with(kCannotApply)) refused.push_back(finding.place);
  std::erase_if(findings, [&](const Diagnostic& finding) {
    return finding.no_effect &&
           std::ranges::any_of(refused, [&](const Place& option) { return is_about_option(finding, option); });
  });
}

}  // namespace kafkasim::sim
