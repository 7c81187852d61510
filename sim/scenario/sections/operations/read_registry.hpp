// Reads the schema registry, the schemas of topics, and the schema versions of clients.
#pragma once

#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Reads `registry` and the `schemas` of the topics. Call it before the clients are read.
void read_registry(Context& context, const SectionReader& top, RegistrySpec& registry);
/// Reads the key `schema` of a client or a timeline entry. Returns `otherwise` without a valid one, and 0 if the
/// scenario has no registry.
int read_schema_version(const Context& context, const SectionReader& section, int otherwise);
/// Reports the clients and timeline entries that cannot be combined with the registry.
void check_registry(Context& context, const Scenario& scenario);

}  // namespace kafkasim::sim
