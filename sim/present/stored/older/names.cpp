// Applies the table of renamed names to the files of a run.
#include <utility>
#include <vector>

#include "sim/present/stored/older/metric_names.hpp"
#include "sim/present/stored/older/older_run.hpp"

namespace kafkasim::sim::older {
namespace {

using FieldPath = std::vector<std::string>;

FieldPath field_path(std::string_view text) {
  FieldPath path{""};
  for (const char c : text) c == '/' ? path.push_back("") : path.back().push_back(c);
  return path;
}

// A value on its way to its new place. Each * of the new path stands for the key that the same * had in the old one.
struct MovedField {
  const Renamed* row;
  FieldPath keys;
  Json value;
};

void take_fields(Json& json, const FieldPath& path, std::size_t depth, MovedField found,
                 std::vector<MovedField>& moved) {
  if (depth == path.size()) {
    found.value = std::move(json);
    return moved.push_back(std::move(found));
  }
  const std::string& key = path[depth];
  if (key == "*" && json.is_structured()) {
    found.keys.emplace_back();
    for (const auto& item : json.items()) {
      found.keys.back() = item.key();
      take_fields(item.value(), path, depth + 1, found, moved);
    }
    if (depth + 1 == path.size()) json.clear();
  } else if (json.contains(key)) {
    take_fields(json[key], path, depth + 1, std::move(found), moved);
    if (depth + 1 == path.size()) json.erase(key);
  }
}

// All fields leave their places before any arrives, because a new name can be the old name of another field.
void move_fields(Json& document, const std::string& file) {
  std::vector<MovedField> moved;
  for (const Renamed& row : renamed_names())
    if (row.kind == NameKind::json_field && row.has_scope(file))
      take_fields(document, field_path(row.old_name), 0, {&row, {}, {}}, moved);
  for (MovedField& field : moved) {
    Json* place = &document;
    auto key = field.keys.begin();
    for (const std::string& part : field_path(field.row->new_name)) {
      const std::string& name = part == "*" ? *key++ : part;
      place = place->is_array() && part == "*" ? &(*place)[std::stoul(name)] : &(*place)[name];
    }
    *place = std::move(field.value);
  }
}

void rename_figures(Json& document, const MetricNames& names) {
  each_at(document, "measurements/*", [](Json& figure) {
    if (!figure.is_object()) return;
    const std::string role = text_at(figure, "role");
    figure["name"] = new_name(NameKind::figure_name, text_at(figure, "name"), role.empty() ? "run" : role);
  });
  each_at(document, "problems/*", [&](Json& problem) {
    if (const std::string metric = text_at(problem, "metric"); !metric.empty())
      problem["metric"] = names.of(NameKind::figure_name, metric, text_at(problem, "client") + text_at(problem, "of"));
  });
}

void rename_series(Run& run, const TextChange& rename_calls) {
  for (auto& [file, table] : std::exchange(run.series, {})) {
    for (std::string& column : table.names) column = rename_calls(column);
    if (const std::size_t source = table.column("file"); file == "extremes.csv")
      for (std::vector<std::string>& row : table.rows) {
        for (std::string& field : row) field = rename_calls(field);
        if (source < row.size()) row[source] = new_name(NameKind::series_column, row[source], file);
      }
    run.series[new_name(NameKind::series_file, file)] = std::move(table);
  }
  // Up to 0.6.0, the only latency was that of all deliveries.
  if (!run.series.contains("first_delivery.csv")) run.series["first_delivery.csv"] = run.series["end_to_end.csv"];
}

}  // namespace

void rename_all(Run& run) {
  MetricNames names;
  each_at(run.result, "measurements/*", [&](const Json& figure) {
    // A name can have several roles. The names of the metrics differ only for these two.
    const std::string role = text_at(figure, "role"), client = text_at(figure, "client");
    if (!client.empty() && (!names.roles.contains(client) || role == "application" || role == "share_group"))
      names.roles[client] = role;
  });
  const TextChange rename_calls = [&](const std::string& text) { return names.in_text(text); };
  for (const auto& [file, document] : run.documents()) {
    change_texts(*document, rename_calls);
    move_fields(*document, file.substr(file.find('/') + 1));
    rename_figures(*document, names);
  }
  each_at(run.plots, "plots", [](Json& plots) {
    change_texts(plots, [](const std::string& plot) { return new_name(NameKind::plot, plot); });
  });
  rename_series(run, rename_calls);
}

}  // namespace kafkasim::sim::older
