#include "sim/scenario/reader/kept_scenario.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/literals/model_text.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

bool below_its_folder(const fs::path& path) {
  return path.is_relative() &&
         std::none_of(path.begin(), path.end(), [](const fs::path& part) { return part == ".." || part == "."; });
}

// No line break or escape sequence gets into a name.
std::string plain_name(std::string name) {
  for (char& c : name)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = '_';
  return name;
}

// A name that no other file has.
std::string data_name(const fs::path& path, const std::vector<KeptFile>& files) {
  std::string name = plain_name(path.filename().string());
  const auto taken = [&] {
    return std::any_of(files.begin(), files.end(), [&](const KeptFile& file) { return file.name == name; });
  };
  while (taken()) name.insert(0, "other-");
  return name;
}

// Files that distributions are read from. True when one got a new name in the tree.
bool keep_data(Node& node, const fs::path& folder, std::vector<KeptFile>& files) {
  bool renamed = false;
  const auto call = read_call(node.text);
  if (node.is_text() && call.ok() && call.value.name == "empirical" && call.value.arguments.size() == 1) {
    const fs::path written = std::string{call.value.arguments.front()};
    const std::string source = (written.is_absolute() ? written : folder / written).string();
    auto known = std::find_if(files.begin(), files.end(), [&](const KeptFile& file) { return file.copy_of == source; });
    if (known == files.end()) {
      const std::string name = below_its_folder(written) ? plain_name(written.string()) : data_name(written, files);
      known = files.insert(files.end(), {name, "", source});
    }
    renamed = known->name != written;
    if (renamed) node.text = "empirical(" + known->name + ")";
  }
  for (Field& field : node.fields) renamed = keep_data(field.value, folder, files) || renamed;
  for (Node& item : node.items) renamed = keep_data(item, folder, files) || renamed;
  return renamed;
}

}  // namespace

std::vector<KeptFile> kept_files(const std::string& path, std::string_view text, std::vector<std::string>& sets) {
  Diagnostics known;  // all of it has been read before
  Node root = parse_yaml(path, text, known);
  fs::path name = fs::path{path}.filename();
  if (!name.has_extension()) name += ".yaml";  // a pipe
  std::vector<KeptFile> files{{plain_name(name.string()), std::string{text}, ""}};
  const fs::path folder = fs::path{path}.parent_path();
  const bool expanded = expand_config_files(known, root, folder.string());
  const bool renamed = keep_data(root, folder, files) || expanded;
  const bool forgot = forget_values(root);
  if (renamed || forgot || mentions_unmodelled(text))
    files.front().text =
        "# The scenario as it was run. Comments and the values of unmodelled settings are omitted.\n" + yaml_text(root);
  std::erase_if(sets, [](const std::string& set) { return names_unmodelled(set.substr(0, set.find('='))); });
  for (std::string& set : sets) {
    const std::size_t value = set.find('=') + 1;
    Node node = parse_yaml("", std::string_view{set}.substr(value), known);
    const bool read = expand_config_file(known, std::string_view{set}.substr(0, value - 1), node, folder.string());
    const bool moved = keep_data(node, folder, files) || read;
    if (forget_values(node) || moved) set = set.substr(0, value) + yaml_text(node, YamlStyle::one_line);
  }
  return files;
}

}  // namespace kafkasim::sim
