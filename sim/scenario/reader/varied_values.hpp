// `run --vary`: one variant for each value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// One combination of the varied values.
struct VariedValues {
  std::string name;             // "acks=0,linger.ms=5"; empty without --vary
  std::vector<Change> changes;  // one for each --vary
};

/// All combinations; the last --vary changes fastest. Throws InputTooLarge.
std::vector<VariedValues> varied_values(const Node& root, const std::vector<VariedKey>& keys);

/// The name of a variant of the file with these values, such as "slow-disk,acks=0".
std::string variant_name(const std::string& of_file, const VariedValues& values);
/// The part of such a name that the file has. It is empty if the file has no variants.
std::string variant_of_file(const std::string& name);
/// Whether `--variant wanted` selects this variant. A variant of the file selects all its values.
bool selects_variant(std::string_view wanted, std::string_view name);
/// The changes that turn the variant of the file into the named one.
std::vector<Change> changes_of_variant(const Node& root, const Overrides& overrides, const std::string& name);

}  // namespace kafkasim::sim
