#include "sim/import/compose/project.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/compose/interpolation.hpp"
#include "sim/import/compose/shell_syntax.hpp"
#include "sim/import/compose/variables.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim::compose {
namespace {

constexpr int kMaxReferences = 16;  // the depth of `include` and `extends`
constexpr int kMaxFileReads = 1'000;

// The folder and the variables that apply to the texts of a file.
struct FileScope {
  std::string folder;
  Variables variables;

  std::string text(const Node* node) const { return interpolate(text_of(node), variables); }
  std::string resolve(const std::string& path) const { return path.starts_with('/') ? path : folder + "/" + path; }
};

// An entrypoint or command. `text` is set if it is written as one string.
struct CommandLine {
  Words words;
  std::string text;
  bool has_operator = false;
};

// A service while its definitions are merged.
struct ServiceDraft {
  Service service;
  Variables from_files;  // `environment` overrides them
  CommandLine entrypoint, command;
};

std::string folder_of(const std::string& path) {
  const std::string folder = std::filesystem::path{path}.parent_path().string();
  return folder.empty() ? "." : folder;
}

// parse_foreign_yaml() keeps the tags !reset and !override as the text of a node that is not a scalar.
bool is_reset(const Node& node) { return !node.is_text() && node.text == "!reset"; }
bool replaces(const Node& node) { return is_reset(node) || (!node.is_text() && node.text == "!override"); }

// The entries of a value that is one entry or a list.
std::vector<const Node*> entries_of(const Node* node) {
  std::vector<const Node*> entries;
  if (node == nullptr) return entries;
  if (node->is_text() || node->is_map()) entries.push_back(node);
  for (const Node& item : node->items) entries.push_back(&item);
  return entries;
}

CommandLine command_line(const Node& node, const FileScope& scope) {
  CommandLine line;
  line.text = scope.text(&node);
  line.words = split_command(line.text, line.has_operator);
  for (const Node& item : node.items) line.words.push_back(scope.text(&item));
  return line;
}

// `node` is a map or a list of "NAME=VALUE". A name without a value takes it from the environment of Compose.
void merge_environment(const Node& node, const FileScope& scope, Variables& variables) {
  if (replaces(node)) variables.clear();
  const auto inherited = [&](const std::string& name) {
    return scope.variables.contains(name) ? value_in(scope.variables, name) : std::string{kUnknownText};
  };
  for (const Field& field : node.fields)
    if (is_reset(field.value))
      variables.erase(field.key);
    else
      variables[field.key] = field.value.is_text() ? scope.text(&field.value) : inherited(field.key);
  for (const Node& item : node.items) {
    if (item.is_map()) merge_environment(item, scope, variables);  // "- NAME: VALUE" is a common error
    if (!item.is_text()) continue;
    const std::string text = scope.text(&item), name = text.substr(0, text.find('='));
    variables[name] = name == text ? inherited(name) : text.substr(name.size() + 1);
  }
}

// Records the variables without a value that the entries of `environment` use.
void note_unset_variables(const Node& node, const FileScope& scope, ImportedConfig& imported) {
  const auto note = [&](const std::string& name, const std::string& value) {
    imported.note_unset_variables(name, unset_shell_variables(value, scope.variables), "in the .env file");
  };
  for (const Field& field : node.fields) note(field.key, field.value.is_text() ? field.value.text : "$" + field.key);
  for (const Node& item : node.items) {
    if (item.is_map()) note_unset_variables(item, scope, imported);
    const std::string text = text_of(&item), name = text.substr(0, text.find('='));
    note(name, name == text ? "$" + name : text.substr(name.size()));
  }
}

void add_mount(ContainerMount mount, std::vector<ContainerMount>& mounts) {
  std::erase_if(mounts, [&](const ContainerMount& other) { return other.target == mount.target; });
  mounts.push_back(std::move(mount));
}

void merge_volumes(const Node& volumes, const FileScope& scope, std::vector<ContainerMount>& mounts) {
  if (replaces(volumes)) mounts.clear();
  for (const Node& volume : volumes.items) {
    Words parts = volume.is_text() ? list_items(scope.text(&volume), ":")
                                   : Words{scope.text(volume.find("source")), scope.text(volume.find("target"))};
    if (parts.size() > 2 && parts[0].size() == 1 && parts[0] != ".") parts.erase(parts.begin());  // a Windows drive
    if (parts.size() < 2) continue;
    const bool is_named_volume = !parts[0].starts_with('.') && !has_any_part(parts[0], "/ \\ .properties");
    add_mount({parts[1], is_named_volume ? "" : scope.resolve(parts[0]), {}}, mounts);
  }
}

class ProjectLoader {
 public:
  explicit ProjectLoader(ImportedConfig& imported) : imported_{imported} {}

  Project load(InputFiles files) {
    // A shell pattern lists compose.override.yaml before compose.yaml.
    std::ranges::stable_partition(files, [](const auto* file) { return !file->name.contains("override"); });
    const InputFile& first = *files.front();
    imported_.place = first.path;
    FileScope scope{folder_of(first.path), {}};
    scope.variables = read_variables(scope.resolve(".env"), {}).value_or(Variables{});
    scope.variables.try_emplace("PWD", ".");
    if (scope.variables.contains("COMPOSE_FILE"))
      imported_.omit("COMPOSE_FILE", "name these files on the command line, in the same order");
    for (const InputFile* file : files)
      for (const Node& document : file->documents) merge_document(document, scope, 0);
    if (files.size() > 1) imported_.remark("The Compose files are merged into one project, as with docker compose -f.");
    if (files.size() == 1) merge_override_file(first, scope);
    Project project{{}, scope.variables};
    for (ServiceDraft& draft : drafts_) project.services.push_back(finish(std::move(draft)));
    return project;
  }

 private:
  std::optional<std::string> read_file(const std::string& path) {
    if (++reads_ > kMaxFileReads)
      throw OutputError{imported_.place + ": refers to too many files; check include and extends for a cycle"};
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
    imported_.add_referenced_file(path);
    const TextFile file = read_text_file(path);
    if (file.problem) throw OutputError{problem_text(path, *file.problem)};
    return file.text;
  }

  std::optional<Variables> read_variables(const std::string& path, const Variables& known) {
    const auto text = read_file(path);
    return text ? std::optional{parse_environment_file(*text, known)} : std::nullopt;
  }

  // Returns null if the file is unreadable.
  const Node* read_document(const std::string& path) {
    const auto text = read_file(path);
    if (!text) return nullptr;
    const auto [entry, is_new] = documents_.try_emplace(path);
    if (is_new) entry->second = parse_foreign_yaml(*text);
    if (const int line = entry->second.broken_line; line > 0)
      throw OutputError{fmt::format("{}:{}: not valid YAML", path, line)};
    return entry->second.documents.empty() ? nullptr : entry->second.documents.data();
  }

  void merge_override_file(const InputFile& file, const FileScope& scope) {
    const std::string stem = file.name.substr(0, file.name.rfind('.'));
    if (stem != "compose" && stem != "docker-compose") return;
    for (const std::string name : {"compose.override.yml", "compose.override.yaml", "docker-compose.override.yml",
                                   "docker-compose.override.yaml"})
      if (const Node* document = read_document(scope.resolve(name))) {
        imported_.remark("The import also read " + name + ", as docker compose up does.");
        return merge_document(*document, scope, 0);
      }
  }

  void merge_document(const Node& document, const FileScope& scope, int depth) {
    for (const Node* entry : entries_of(document.find("include"))) include(*entry, scope, depth);
    for (const char* section : {"configs", "secrets"})
      if (const Node* definitions = document.find(section))
        for (const Field& field : definitions->fields) {
          ContainerMount& file = configs_[section + field.key];
          if (const Node* path = field.value.find("file")) file.source = scope.resolve(scope.text(path));
          if (const Node* content = field.value.find("content")) file.text = scope.text(content);
        }
    const Node* services = services_in(document);
    if (services == nullptr) return;
    for (const Field& field : services->fields) {
      const auto has_name = [&](const ServiceDraft& draft) { return draft.service.name == field.key; };
      if (replaces(field.value)) std::erase_if(drafts_, has_name);
      if (!field.value.is_map() || field.key.starts_with("x-")) continue;
      auto draft = std::ranges::find_if(drafts_, has_name);
      if (draft == drafts_.end()) draft = drafts_.emplace(drafts_.end());
      draft->service.name = field.key;
      merge_service(field.value, *services, scope, *draft, 0);
    }
  }

  // An included project has its own folder and .env file. The variables of the including project have priority.
  void include(const Node& entry, const FileScope& outer, int depth) {
    std::optional<FileScope> scope;
    for (const Node* path_node : entries_of(entry.is_text() ? &entry : entry.find("path"))) {
      const std::string path = outer.resolve(outer.text(path_node));
      if (depth > kMaxReferences) throw OutputError{path + ": the include entries form a cycle; remove one of them"};
      const Node* document = read_document(path);
      if (document == nullptr) {
        imported_.omit("include " + printable_name(base_name(path)), "cannot read this file");
        continue;
      }
      if (!scope) scope = included_scope(entry, path, outer);
      merge_document(*document, *scope, depth + 1);
    }
  }

  FileScope included_scope(const Node& entry, const std::string& path, const FileScope& outer) {
    const Node* folder = entry.find("project_directory");
    FileScope scope{folder == nullptr ? folder_of(path) : outer.resolve(outer.text(folder)), outer.variables};
    Words paths;
    for (const Node* file : entries_of(entry.find("env_file"))) paths.push_back(outer.resolve(outer.text(file)));
    if (paths.empty()) paths.push_back(scope.resolve(".env"));
    for (const std::string& file : paths)
      for (const auto& [name, value] : read_variables(file, outer.variables).value_or(Variables{}))
        if (!outer.variables.contains(name)) scope.variables[name] = value;
    return scope;
  }

  void merge_base(const Node& base, const Node* services, FileScope scope, ServiceDraft& draft, int depth) {
    const std::string name = scope.text(base.is_text() ? &base : base.find("service"));
    if (const Node* file = base.find("file")) {
      const std::string path = scope.resolve(scope.text(file));
      const Node* document = read_document(path);
      services = document == nullptr ? nullptr : services_in(*document);
      scope.folder = folder_of(path);
    }
    const Node* extended = services == nullptr ? nullptr : services->find(name);
    if (extended != nullptr && depth < kMaxReferences)
      return merge_service(*extended, *services, scope, draft, depth + 1);
    imported_.omit("extends of " + draft.service.name,
                   extended == nullptr ? "cannot read the extended service" : "the services extend each other");
  }

  void merge_env_files(const Node& files, const FileScope& scope, ServiceDraft& draft) {
    if (replaces(files)) draft.from_files.clear();
    for (const Node* file : entries_of(&files)) {
      const Node* written = file->is_text() ? file : file->find("path");
      const std::string path = scope.resolve(scope.text(written));
      const auto variables = read_variables(path, scope.variables);
      if (!variables && lower_case(text_of(file->find("required"))) != "false")
        draft.service.gaps.emplace_back("env_file " + text_of(written), "cannot read this file");
      for (const auto& [name, value] : variables.value_or(Variables{})) draft.from_files[name] = value;
    }
  }

  void merge_configs(const std::string& section, const Node& list, const FileScope& scope, Container& container) {
    for (const Node& entry : list.items) {
      const std::string name = scope.text(entry.is_text() ? &entry : entry.find("source"));
      ContainerMount file = configs_[section + name];
      file.target = entry.find("target") == nullptr ? name : scope.text(entry.find("target"));
      if (!file.target.starts_with('/')) file.target.insert(0, section == "secrets" ? "/run/secrets/" : "/");
      add_mount(std::move(file), container.mounts);
    }
  }

  void merge_service(const Node& node, const Node& services, const FileScope& scope, ServiceDraft& draft, int depth) {
    if (const Node* base = node.find("extends")) merge_base(*base, &services, scope, draft, depth);
    Service& service = draft.service;
    for (const Field& field : node.fields) {
      const std::string& key = field.key;
      const Node& value = field.value;
      if (key == "image") service.container.image = scope.text(&value);
      if (key == "environment") merge_environment(value, scope, service.container.variables);
      if (key == "environment") note_unset_variables(value, scope, imported_);
      if (key == "env_file") merge_env_files(value, scope, draft);
      if (key == "entrypoint") draft.entrypoint = command_line(value, scope);
      if (key == "command") draft.command = command_line(value, scope);
      if (key == "volumes") merge_volumes(value, scope, service.container.mounts);
      if (key == "configs" || key == "secrets") merge_configs(key, value, scope, service.container);
      if (key == "scale") service.replicas = scope.text(&value);
      if (key == "deploy" && (replaces(value) || value.find("replicas") != nullptr))
        service.replicas = scope.text(value.find("replicas"));
      merge_other_key(field, scope, service);
    }
  }

  static void merge_other_key(const Field& field, const FileScope& scope, Service& service) {
    const Node& value = field.value;
    if (field.key == "profiles") {
      if (replaces(value)) service.profiles.clear();
      for (const Node* profile : entries_of(&value)) service.profiles.push_back(scope.text(profile));
    } else if (field.key == "hostname" || field.key == "container_name") {
      service.hosts.push_back(scope.text(&value));
    } else if (field.key == "networks") {
      for (const Field& network : value.fields)
        for (const Node* alias : entries_of(network.value.find("aliases"))) service.hosts.push_back(scope.text(alias));
    } else if (field.key == "build") {
      const std::string context = scope.text(value.is_text() ? &value : value.find("context"));
      const std::string file = scope.text(value.find("dockerfile"));
      service.dockerfile = is_reset(value) ? "" : scope.resolve(context) + "/" + (file.empty() ? "Dockerfile" : file);
    } else if (field.key == "healthcheck") {
      for (const Node* word : entries_of(value.find("test")))
        if (word->text.contains("--create"))
          service.gaps.emplace_back("healthcheck", "the topic that it creates is not imported");
    } else if (field.key == "post_start") {
      service.gaps.emplace_back("post_start", "its commands are not imported");
    }
  }

  static Service finish(ServiceDraft draft) {
    Service& service = draft.service;
    Container& container = service.container;
    container.variables.merge(draft.from_files);
    container.entrypoint = draft.entrypoint.words;
    container.command = draft.command.words;
    // People write a script as `command` without the quotes or the shell that Compose needs for it.
    const bool follows_shell = !container.entrypoint.empty() && container.entrypoint.back() == "-c";
    const std::string_view text = trimmed(draft.command.text);
    if (!text.empty() && (follows_shell ? container.command.size() > 1 : draft.command.has_operator)) {
      const bool is_quoted = text.starts_with('"') || text.starts_with('\'');
      container.command = {is_quoted ? joined(container.command, " ") : std::string{text}};
      if (!follows_shell) container.command[0].insert(0, joined(container.entrypoint, " ") + " ");
      if (!follows_shell) container.entrypoint = {"sh", "-c"};
      service.gaps.emplace_back("quoting of command", "Compose splits it into words; it is read as one shell script");
    }
    return std::move(service);
  }

  ImportedConfig& imported_;
  std::vector<ServiceDraft> drafts_;
  std::map<std::string, ContainerMount> configs_;  // by the section and the name
  std::map<std::string, ForeignYaml> documents_;
  int reads_ = 0;
};

}  // namespace

const Node* services_in(const Node& document) {
  constexpr std::string_view kTopKeys = "version name services networks volumes configs secrets include models";
  constexpr std::string_view kServiceKeys =
      "annotations attach build cgroup command configs cpus cpuset deploy develop devices dns dockerfile domainname "
      "entrypoint environment expose extends gpus healthcheck hostname image init ipc isolation labels links logging "
      "net networks pid platform ports privileged profiles restart runtime scale secrets sysctls tmpfs tty ulimits "
      "user "
      "uts volumes";
  // The other keys of Compose have an underscore, and those of Helm do not.
  const auto has_only = [](const Node& map, std::string_view keys) {
    return std::ranges::all_of(map.fields, [&](const Field& field) {
      return has_word(keys, field.key) || field.key.starts_with("x-") || field.key.contains("_");
    });
  };
  const auto is_service = [&](const Field& field) {
    return has_only(field.value, kServiceKeys) &&
           (!text_of(field.value.find("image")).empty() || field.value.find("build") != nullptr ||
            field.value.find("extends") != nullptr);
  };
  // Helm values also have the keys `services` and `image`, but among keys that Compose does not know.
  if (const Node* services = document.find("services"))
    return services->is_map() && (has_only(document, kTopKeys) || std::ranges::any_of(services->fields, is_service))
               ? services
               : nullptr;
  const bool is_version_1 = !document.fields.empty() && std::ranges::all_of(document.fields, is_service);
  return is_version_1 ? &document : nullptr;
}

Project load_project(InputFiles files, ImportedConfig& imported) {
  return ProjectLoader{imported}.load(std::move(files));
}

}  // namespace kafkasim::sim::compose
