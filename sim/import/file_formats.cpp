// Detects the format of an imported file and calls the reader for it.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/code/code_files.hpp"
#include "sim/import/foreign_files.hpp"
#include "sim/import/import.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/import/kubernetes/helm_commands.hpp"
#include "sim/import/pasted/lines.hpp"
#include "sim/import/pasted/message.hpp"
#include "sim/import/pasted/pasted_import.hpp"
#include "sim/import/pasted/scanner.hpp"
#include "sim/import/readers.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

[[noreturn]] void refuse_file(const std::string& place, const std::string& reason) {
  throw OutputError{printable_line(place) + ": " + reason};
}

TextFile read_imported_file(const std::string& path) {
  if (std::error_code ignored; fs::is_directory(path, ignored))
    refuse_file(path, "this is a folder; name the files in it, such as compose.yaml or server.properties");
  constexpr std::size_t kMaxPastedBytes = 64 << 20;  // the topics of a large cluster, or the log of a client
  const bool is_properties = lower_case(fs::path{path}.extension().string()) == ".properties";
  TextFile file = read_text_file(path == kStandardInput ? "/dev/stdin" : path,
                                 is_properties ? TextEncoding::latin1 : TextEncoding::utf8, kMaxPastedBytes);
  if (file.problem) throw OutputError{problem_text(path, *file.problem)};
  if (!file.text) refuse_file(path, unreadable_reason(path));
  return file;
}

InputFile load_input(const std::string& path, const std::string& text) {
  if (text.size() > kMaxFileBytes)
    refuse_file(path,
                path == kStandardInput ? "the text is too long; import a part of it" : "the file is larger than 1 MiB");
  const fs::path name = fs::path{path}.filename();
  InputFile file{path, pasted::without_quotation(text), name.string(), lower_case(name.extension().string()), {}};
  if (file.name.starts_with(".env")) file.extension = ".env";
  const bool yaml = file.extension == ".yaml" || file.extension == ".yml" || file.extension == ".json";
  ForeignYaml parsed;
  if (file.extension != ".env" && file.extension != ".properties") parsed = parse_foreign_yaml(file.text);
  if (parsed.broken_line == 0) file.documents = std::move(parsed.documents);
  if (is_code_file(file)) return file;
  if (const std::string foreign = describe_foreign_file(file); !foreign.empty()) refuse_file(path, foreign);
  const auto mentions = [&](std::string_view part) { return file.text.contains(part); };
  // Values files and ConfigMaps can have templates inside their strings.
  const bool is_resource = file.text.starts_with("kind:") || mentions("\nkind:");
  if (yaml && mentions("{{") &&
      (parsed.broken_line > 0 || (is_resource && (mentions(".Values.") || mentions(".Release.")))))
    refuse_file(path, "this seems to be a template; import its output, for example that of helm template");
  // The settings in broken YAML resemble properties, but the structure around them would be lost.
  const bool has_structure = pasted::has_any("\n" + file.text, "apiVersion:|\nspec:|\nservices:|\nspring:");
  if (parsed.broken_line > 0 && (yaml || (has_structure && is_properties_file(file))))
    refuse_file(path + ":" + std::to_string(parsed.broken_line),
                "not valid YAML" + (parsed.hint.empty() ? "" : "; " + parsed.hint));
  return file;
}

std::optional<InputFile> file_in_block(const std::string& path, const pasted::CodeBlock& block) {
  try {
    InputFile file = load_input(path, block.text);
    for (const auto accepts :
         {is_code_file, is_compose_file, is_kubernetes_file, is_application_file, is_properties_file, is_shell_file})
      if (accepts(file)) return file;
    return std::nullopt;
  } catch (const OutputError&) {
    return std::nullopt;  // the other blocks may still be usable
  }
}

// Each code block with a configuration is one file. Without such a block, the whole text is the file.
std::vector<InputFile> files_in_message(const std::string& path, const pasted::Message& message, pasted::Text& found) {
  std::vector<InputFile> files;
  std::vector<LineWarning> warnings;
  for (const int line : message.lines_outside)
    warnings.push_back({path, "not used, because the text is outside the code block", line, line});
  for (const pasted::CodeBlock& block : message.blocks) {
    const auto file = file_in_block(path, block);
    const char* reason = file ? "read as a further file; if it is an alternative to a block above, remove one of them"
                              : "not used, because the import cannot read this code block as a file";
    if (!file || !files.empty()) warnings.push_back({path, reason, block.first_line, block.last_line});
    if (file) files.push_back(*file);
  }
  if (message.has_setting_outside && std::ranges::all_of(files, is_properties_file))
    return {load_input(path, message.text)};
  if (files.empty()) {
    // The reason for a refusal is more exact for the block alone.
    const bool has_one_block = message.blocks.size() == 1 && message.blocks.front().is_closed;
    return {load_input(path, has_one_block ? message.blocks.front().text : message.text)};
  }
  found.warnings.append_range(warnings);
  return files;
}

// Code among the output of tools becomes a file, which keeps the numbers of its lines.
void collect_output(const std::string& path, const std::string& text, std::vector<pasted::Statement> statements,
                    pasted::Text& found, std::vector<InputFile>& files) {
  std::set<int> read;
  for (const pasted::Statement& statement : statements)
    for (int line = statement.first_line; line <= statement.last_line; ++line)
      if (statement.kind != pasted::Kind::unread) read.insert(line);
  InputFile file{path, "", "the pasted text", "", {}};
  int number = 1;
  for (std::string_view rest = text; !rest.empty(); rest = pasted::after(rest, "\n"), ++number) {
    const std::string_view line = pasted::before(rest, "\n");
    file.text.append(read.contains(number) || pasted::has_log_level(line) ? "" : line).append("\n");
  }
  if (file.text.size() <= kMaxFileBytes && is_code_file(file)) {
    const std::set<int> lines = lines_with_client_settings(file);
    std::erase_if(statements, [&](const auto& it) { return lines.contains(it.first_line); });
    files.push_back(std::move(file));
  }
  pasted::collect(path, statements, found);
}

void add_input(const std::string& path, const std::string& text, pasted::Text& found, std::vector<InputFile>& files) {
  if (has_code_extension(path)) return files.push_back(load_input(path, text));
  auto statements = pasted::scan(text);
  if (pasted::is_output(statements)) return collect_output(path, text, std::move(statements), found, files);
  pasted::Message message = pasted::split_message(path, text, statements, found);
  const auto is_assignment = [](const auto& it) { return it.kind == pasted::Kind::assignment; };
  if (std::ranges::any_of(statements, [&](const auto& it) { return is_assignment(it) && !it.value.empty(); })) {
    // A message can have a configuration file beside the log.
    const auto is_file = [&](const pasted::CodeBlock& block) { return file_in_block(path, block).has_value(); };
    const auto whole = file_in_block(path, {text});
    if (std::ranges::none_of(message.blocks, is_file) && (!whole || is_code_file(*whole)))
      return collect_output(path, text, std::move(statements), found, files);
    std::erase_if(statements, std::not_fn(is_assignment));
    pasted::collect(path, statements, found);
    for (const pasted::Statement& it : statements) {
      std::erase(message.lines_outside, it.first_line);
      std::erase_if(message.blocks, [&](const pasted::CodeBlock& block) {
        return block.first_line <= it.first_line && it.first_line <= block.last_line && !is_file(block);
      });
    }
  }
  for (InputFile& file : files_in_message(path, message, found)) files.push_back(std::move(file));
}

void add_pasted_files(pasted::Text& text, std::vector<InputFile>& files) {
  for (const InputFile& file : text.files)
    if (describe_foreign_file(file).empty() && (is_application_file(file) || is_properties_file(file)))
      files.push_back(file);
    else
      text.warnings.push_back({file.path, "not used, because these properties configure no broker or client",
                               static_cast<int>(file.text.find_first_not_of('\n')) + 1,
                               static_cast<int>(std::ranges::count(file.text, '\n'))});
}

void read_input_files(const std::vector<InputFile>& files, const pasted::Text& text, ImportedConfig& imported) {
  InputFiles sources, compose, kubernetes, applications, properties, shell;
  for (const InputFile& file : files) {
    InputFiles* group = is_code_file(file)          ? &sources
                        : is_compose_file(file)     ? &compose
                        : is_kubernetes_file(file)  ? &kubernetes
                        : is_application_file(file) ? &applications
                        : is_properties_file(file)  ? &properties
                        : is_shell_file(file)       ? &shell
                                                    : nullptr;
    if (group == nullptr) refuse_file(file.path, describe_unknown_file(file));
    group->push_back(&file);
    // A script that calls Helm can also create topics.
    if (group == &kubernetes && !kubernetes::helm_commands(file).empty() && is_shell_file(file)) shell.push_back(&file);
  }
  read_compose_files(compose, imported);
  read_kubernetes_files(kubernetes, imported);
  if (!imported.nodes.empty())
    imported.remark(
        "The nodes are assumed to start and to reach each other. Images, plugin classes, ports and addresses are not "
        "checked.");
  std::erase_if(properties, [&](const InputFile* file) { return imported.is_referenced_file(file->path); });
  const std::size_t deployed = imported.nodes.size();
  read_properties_files(properties, imported);
  read_code_files(sources, imported);
  read_shell_files(shell, imported);
  for (std::size_t i = deployed; i < imported.nodes.size(); ++i) imported.nodes[i].is_sample = true;
  read_application_files(applications, imported);
  select_cluster(imported);
  pasted::import_text(text, imported);
  std::vector<std::string> logged;
  for (const pasted::LogBlock& block : text.blocks)
    if (block.config.contains("bootstrap.servers")) logged.push_back(block.config.at("bootstrap.servers"));
  check_bootstrap_addresses(std::move(logged), imported);
}

}  // namespace

ImportedConfig import_files(const std::vector<std::string>& paths, const ImportOptions& options) {
  std::vector<InputFile> files;
  pasted::Text pasted_text;
  std::set<std::string> seen;
  for (const std::string& given : paths) {
    const std::string path = given == "-" ? kStandardInput : given;
    if (!seen.insert(path).second) continue;
    const TextFile content = read_imported_file(path);
    const std::size_t first = files.size();
    // Text that was copied from a web page can have no-break spaces.
    add_input(path, with_all_replaced(*content.text, "\u00A0", "  "), pasted_text, files);
    if (first < files.size()) files[first].has_byte_order_mark = content.has_byte_order_mark;
  }
  add_pasted_files(pasted_text, files);
  ImportedConfig survey, imported;
  survey.options = imported.options = options;
  read_input_files(files, pasted_text, survey);
  imported.release = choose_release(survey, imported.remarks);
  read_input_files(files, pasted_text, imported);
  return imported;
}

}  // namespace kafkasim::sim
