#include "sim/experiments/sweep/sweep_inputs.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

// From the path of a properties file, relative to the scenario, to the content of its copy.
using PropertiesCopies = std::map<std::filesystem::path, std::string>;

std::string properties_text(Node settings) {
  redact_values(settings, true);
  std::string text = "# Comments and settings that are not modelled are omitted.\n";
  for (const Field& setting : settings.fields) {
    // A setting without a line is a default that the reader has added.
    if (!setting.value.is_text() || setting.place.line == 0) continue;
    text += setting.key + "=";
    for (const char c : setting.value.text)
      text += c == '\\' ? "\\\\" : c == '\n' ? "\\n" : c == '\r' ? "\\r" : std::string(1, c);
    text += "\n";
  }
  return text;
}

void find_properties_files(const std::string& path, const Node& value, const std::string& folder,
                           PropertiesCopies& copies) {
  for (const Field& field : value.fields) find_properties_files(path + "." + field.key, field.value, folder, copies);
  for (const Node& item : value.items) find_properties_files(path, item, folder, copies);
  if (!value.is_text()) return;
  Node settings = value;
  settings.place = {};
  Diagnostics problems;
  if (expand_config_file(problems, path, settings, folder) && !problems.has_errors())
    copies.emplace(std::filesystem::path{value.text}.lexically_normal(), properties_text(std::move(settings)));
}

// A copy keeps its relative path, so that the value of the axis also works with the copy of the scenario. A file from
// outside of the scenario's folder keeps only its name.
void add_properties_files(const SweepDefinition& sweep, const std::string& folder, std::vector<SweepInput>& inputs) {
  PropertiesCopies copies;
  Diagnostics ignored;
  for (const SweepAxis& axis : sweep.axes)
    for (const SweepValue& value : axis.values)
      find_properties_files(axis.name, parse_yaml("", value.text, ignored), folder, copies);
  for (const bool outside : {false, true})
    for (const auto& [path, text] : copies) {
      if (outside != (path.is_absolute() || *path.begin() == "..")) continue;
      std::string name = printable_line((outside ? path.filename() : path).string());
      const auto has_name = [&](const SweepInput& input) { return input.name == "scenario/" + name; };
      while (std::ranges::any_of(inputs, has_name)) name.insert(0, "other-");
      inputs.push_back({"scenario/" + name, text});
    }
}

}  // namespace

std::vector<SweepInput> collect_inputs(const SweepRequest& request, const std::string& text, SweepDefinition& sweep) {
  Overrides saved{request.changes};
  files_to_save(request.file, text, saved);
  sweep.changes = saved.changes;
  std::vector<Change> written = request.changes;
  std::erase_if(written, [](const Change& change) { return is_unmodelled_key(change.path().text()); });
  for (const SweepAxis& axis : sweep.axes)
    for (const SweepValue& value : axis.values) written.emplace_back(KeyPath::parse(axis.name), value.text);
  Overrides with_axes{written};
  const std::vector<Change>& adapted = with_axes.changes;
  std::vector<SweepInput> inputs;
  for (const SavedFile& file : files_to_save(request.file, text, with_axes))
    if (file.copy_of.empty() || std::filesystem::exists(file.copy_of))  // no valid cell reads a missing file
      inputs.push_back({"scenario/" + file.name, file.copy_of.empty() ? file.text : read_file(file.copy_of)});
  sweep.file = inputs.front().name;

  Diagnostics ignored;  // the file has been checked
  Node root = parse_yaml("", inputs.front().text, ignored);
  std::erase_if(root.fields, [](const Field& field) { return field.key == "sweep" || field.key == "about"; });
  std::string content = yaml_text(root);
  for (const Change& change : sweep.changes) content += "\n" + change.text();
  for (std::size_t i = 1; i < inputs.size(); ++i) content += "\n" + content_hash(inputs[i].text);
  for (std::size_t i = sweep.changes.size(); i < adapted.size(); ++i)
    if (adapted[i] != written[i]) content += "\n" + adapted[i].text();  // the value names a properties file
  sweep.hash = content_hash(content);
  add_properties_files(sweep, std::filesystem::path{request.file}.parent_path().string(), inputs);
  return inputs;
}

}  // namespace kafkasim::sim
