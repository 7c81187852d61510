#include "sim/scenario/model/registry_spec.hpp"

#include <algorithm>

namespace kafkasim::sim {

int breaking_version(const std::vector<SchemaChange>& changes, int reader, int writer) {
  using enum SchemaChange;
  bool field_is_missing = false;  // the older version lacks the field of the latest `add_optional`
  for (int version = std::min(reader, writer) + 1; version <= std::max(reader, writer); ++version) {
    const SchemaChange change = changes.at(static_cast<std::size_t>(version) - 2);
    const bool breaks_new_reader = change == add_required || (change == make_required && field_is_missing);
    if (change == change_type || (reader > writer ? breaks_new_reader : change == remove_required)) return version;
    field_is_missing = field_is_missing || change == add_optional;
  }
  return 0;
}

}  // namespace kafkasim::sim
