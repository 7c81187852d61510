// The names in the stored data of kafkasim 0.8.0 or an earlier release that have changed since.
// Some old names have another meaning today. Only the version of the data tells which meaning a name has there, and a
// conversion must replace all names at once.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace kafkasim::sim::older {

/// Each kind says what Renamed::scope has. Several scopes are separated by spaces, and an empty one means all.
enum class NameKind : std::uint8_t {
  lesson,         // in a link: the name of its file, without the folder and the extension
  metric,         // scope: the roles of the client in its first argument, as in result.json
  plot,           // in the key `plots` and in plots.json
  figure_name,    // `name` in `measurements`, and `metric` in `problems`; scope: the roles, as in result.json
  json_field,     // a path in one run, where * is any key or element; scope: the files
  series_file,    // a file in series/
  series_column,  // a value of the column `file`; scope: the file in series/
};

struct Renamed {
  NameKind kind;
  std::string_view scope;
  std::string_view old_name;
  std::string_view new_name;

  bool has_scope(std::string_view name) const;
};

std::span<const Renamed> renamed_names();

/// The first row for an old name, or null. An empty `scope` matches all rows.
const Renamed* find_renamed(NameKind kind, std::string_view old_name, std::string_view scope = {});

}  // namespace kafkasim::sim::older
