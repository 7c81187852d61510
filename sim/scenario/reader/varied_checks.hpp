// The name of a variant must be true: `acks=0` has that value. These checks find the --vary options that break this.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

inline constexpr const char* kOverriddenValue = "another --vary or --set option overrides this value; remove one";

/// Applies `varied` and then `later` to the tree. Returns the first index in `varied` whose value
/// the tree then lacks. Files are looked for in `folder`.
std::optional<std::size_t> first_overridden(Node root, std::span<const Change> varied, std::span<const Change> later,
                                            const std::string& folder);

/// Finds the options of --vary that have no effect in any variant.
class IneffectiveOptions {
 public:
  /// `varied` has one change for each option, and `findings` are those of the reader for that variant.
  void add_variant(std::span<const Change> varied, std::span<const Diagnostic> findings);
  /// Reports an error for each such option.
  void report(Diagnostics& diagnostics) const;

 private:
  struct VariedOption {
    KeyPath path;
    std::string reason{};  // why it has no effect
    bool applies = false;
  };
  std::vector<VariedOption> options_;
};

/// Removes the warnings on the values of an option that IneffectiveOptions has refused.
void remove_repeated_reasons(std::vector<Diagnostic>& findings);

/// The place of an error about a whole option, such as "--vary acks".
Place varied_option_place(const KeyPath& path);

}  // namespace kafkasim::sim
