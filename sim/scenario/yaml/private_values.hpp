// Settings that are not modelled change nothing here, and may hold passwords (`sasl.jaas.config`). So only their names
// are ever shown or kept, never their values.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A key of a scenario, or the path of a --set, that ends with one of Kafka's settings that are not modelled.
bool names_unmodelled(std::string_view key);

/// Takes the values of such settings out of a tree. False: it holds none. `settings`: the node is a `config:` itself.
bool forget_values(Node& node, bool settings = false);

/// `PATH=VALUE` without such values; PATH alone when nothing else was set.
std::string shown_set(const std::string& set);

/// Puts a line of the file below a finding, without values of settings that are not modelled or that nobody knows.
void show_source(Diagnostic& finding, std::string_view line);

/// The text mentions such a setting together with a value, be it in a comment.
bool mentions_unmodelled(std::string_view text);

}  // namespace kafkasim::sim
