#include "sim/scenario/reader/saved_scenario.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/literals/spec_parser.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

bool stays_in_folder(const fs::path& path) {
  return path.is_relative() &&
         std::ranges::none_of(path, [](const fs::path& part) { return part == ".." || part == "."; });
}

// Replaces control characters, so that a file name contains no line break or escape sequence.
std::string sanitized_name(std::string name) {
  for (char& c : name)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = '_';
  return name;
}

// Returns the file name of `path`, with a prefix if `files` already has that name.
std::string unique_file_name(const fs::path& path, const std::vector<SavedFile>& files) {
  std::string name = sanitized_name(path.filename().string());
  const auto taken = [&] {
    return std::ranges::any_of(files, [&](const SavedFile& file) { return file.name == name; });
  };
  while (taken()) name.insert(0, "other-");
  return name;
}

// Adds the files of `empirical(FILE)` distributions to `files`. Returns whether it changed a file name in the tree.
bool collect_sample_files(Node& node, const fs::path& folder, std::vector<SavedFile>& files) {
  bool renamed = false;
  const auto call = read_call(node.text);
  if (node.is_text() && call && call->name == "empirical" && call->arguments.size() == 1) {
    const fs::path written = std::string{call->arguments.front()};
    const std::string source = (written.is_absolute() ? written : folder / written).string();
    auto known = std::ranges::find_if(files, [&](const SavedFile& file) { return file.copy_of == source; });
    if (known == files.end()) {
      const std::string name =
          stays_in_folder(written) ? sanitized_name(written.string()) : unique_file_name(written, files);
      known = files.insert(files.end(), {name, "", source});
    }
    renamed = known->name != written;
    if (renamed) node.text = "empirical(" + known->name + ")";
  }
  for (Field& field : node.fields) renamed = collect_sample_files(field.value, folder, files) || renamed;
  for (Node& item : node.items) renamed = collect_sample_files(item, folder, files) || renamed;
  return renamed;
}

// The change without private values, with its properties inlined, and with the saved names of its sample files.
Change saved_change(const Change& change, const fs::path& folder, std::vector<SavedFile>& files) {
  Diagnostics ignored;
  Node value = change.value();
  const bool inlined = expand_config_file(ignored, change.path().text(), value, folder.string());
  const bool moved = collect_sample_files(value, folder, files) || inlined;
  return redact_values(value) || moved ? Change{change.path(), std::move(value)} : change;
}

}  // namespace

std::vector<SavedFile> files_to_save(const std::string& path, std::string_view text, Overrides& overrides) {
  Diagnostics ignored;  // the scenario has been read and checked before
  Node root = parse_yaml(path, text, ignored);
  fs::path name = fs::path{path}.filename();
  if (!name.has_extension()) name += ".yaml";  // the scenario may come from a pipe
  std::vector<SavedFile> files{{sanitized_name(name.string()), std::string{text}, ""}};
  const fs::path folder = fs::path{path}.parent_path();
  const bool expanded = expand_config_files(ignored, root, folder.string());
  const bool renamed = collect_sample_files(root, folder, files) || expanded;
  const bool redacted = redact_values(root);
  if (renamed || redacted || mentions_unmodelled(text))
    files.front().text =
        "# The scenario as it was run. Comments and the values of unmodelled settings are omitted.\n" + yaml_text(root);
  for (std::vector<Change>* changes : {&overrides.changes, &overrides.changes_after_fault}) {
    std::erase_if(*changes, [](const Change& change) { return is_unmodelled_key(change.path().text()); });
    for (Change& change : *changes) change = saved_change(change, folder, files);
  }
  std::erase_if(overrides.varied, [](const VariedKey& key) { return is_unmodelled_key(key.path.text()); });
  for (VariedKey& key : overrides.varied)
    for (std::string& value : key.values) value = saved_change({key.path, value}, folder, files).yaml();
  return files;
}

}  // namespace kafkasim::sim
