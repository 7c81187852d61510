#include "sim/present/stored/older/renamed.hpp"

#include <fmt/format.h>

namespace kafkasim::sim::older {
namespace {

constexpr Renamed kRenamedRows[] = {
#define KAFKASIM_RENAMED(kind, ...) {NameKind::kind, __VA_ARGS__},
#include "sim/present/stored/older/renamed.inc"
#undef KAFKASIM_RENAMED
};

}  // namespace

bool Renamed::has_scope(std::string_view name) const {
  return scope.empty() || fmt::format(" {} ", scope).contains(fmt::format(" {} ", name));
}

std::span<const Renamed> renamed_names() { return kRenamedRows; }

const Renamed* find_renamed(NameKind kind, std::string_view old_name, std::string_view scope) {
  for (const Renamed& row : kRenamedRows)
    if (row.kind == kind && row.old_name == old_name && (scope.empty() || row.has_scope(scope))) return &row;
  return nullptr;
}

}  // namespace kafkasim::sim::older
