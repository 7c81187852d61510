// The schema registry, and the schema versions of the topics that use it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// How a schema version differs from the previous one. Each change concerns a field of its own, except that
/// `make_required` removes the default from the field of the latest `add_optional`.
enum class SchemaChange : std::uint8_t {
  add_optional,
  remove_optional,
  add_required,
  remove_required,
  make_required,
  change_type
};

struct RegistrySpec {
  std::string compatibility = "BACKWARD";
  /// The topics that use the registry. The first change leads to version 2.
  std::map<std::string, std::vector<SchemaChange>> topics;

  bool enabled() const { return !topics.empty(); }
};

/// The words of scenario files for the changes, in the order of SchemaChange.
inline constexpr const char* kSchemaChangeWords[] = {"add optional",    "remove optional", "add required",
                                                     "remove required", "make required",   "change type"};

/// Applies Avro's rules of schema resolution. Returns the version whose change keeps an application with the version
/// `reader` from reading a record of the version `writer`, or 0 if it can read the record.
int breaking_version(const std::vector<SchemaChange>& changes, int reader, int writer);

}  // namespace kafkasim::sim
