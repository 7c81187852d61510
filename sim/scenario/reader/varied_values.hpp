// `run --vary`: one variant for each value. The option is kept among the arguments of --set, so that each command that
// loads the scenario again, also from a result directory, gets the same variants.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A `set` with this prefix is KEY=VALUES, with a comma between two values and no ranges.
inline constexpr std::string_view kVaryPrefix = "--vary ";

inline bool is_varied(std::string_view set) { return set.starts_with(kVaryPrefix); }

/// Splits at the commas that are outside of brackets and quotes.
std::vector<std::string> split_values(std::string_view text);

/// One combination of the varied values.
struct VariedValues {
  std::string name;               // "acks=0,linger.ms=5"; empty without --vary
  std::vector<std::string> sets;  // KEY=VALUE for each --vary
};

/// All combinations; the last --vary changes fastest. Throws InputTooLarge.
std::vector<VariedValues> varied_values(const Node& root, const std::vector<std::string>& sets);

/// The name of a variant of the file with these values, such as "slow-disk,acks=0".
std::string variant_name(const std::string& of_file, const VariedValues& values);
/// The part of such a name that the file has. It is empty if the file has no variants.
std::string variant_of_file(const std::string& name);
/// Whether `--variant wanted` selects this variant. A variant of the file selects all its values.
bool selects_variant(std::string_view wanted, std::string_view name);
/// The plain arguments of --set that turn the variant of the file into the named one.
std::vector<std::string> sets_of_variant(const Node& root, const std::vector<std::string>& sets,
                                         const std::string& name);

}  // namespace kafkasim::sim
