// `kafkasim import`: makes a scenario from the configuration files of a real cluster.
#include <filesystem>
#include <map>
#include <ostream>
#include <set>

#include "sim/commands/cli/command_line.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/import/imported_config.hpp"

namespace kafkasim::sim {
namespace {

// Lists the omitted settings. A setting that may affect the result gets its own line, and the others are grouped.
void show_left_out(const ImportedConfig& found, const Terminal& terminal) {
  std::set<std::string> places;
  for (const auto& [key, entry] : found.omissions) places.insert(entry.places.begin(), entry.places.end());
  std::string matters;
  std::map<OmissionKind, std::string> others;
  for (const auto& [key, entry] : found.omissions) {
    const auto& [written, reason] = key;
    if (entry.kind != OmissionKind::may_affect_result) {
      std::string& names = others[entry.kind];
      names += (names.empty() ? "" : ", ") + printable_line(written);
      continue;
    }
    std::string locations;
    if (places.size() > 1)
      for (const std::string& place : entry.places)
        locations += (locations.empty() ? " (" : ", ") + printable_line(place);
    matters += "  " + printable_line(written) + locations + (locations.empty() ? "" : ")") +
               (reason.empty() ? "" : ": " + printable_line(reason)) + "\n";
  }
  if (!matters.empty()) terminal.err << "omitted settings that may affect the result:\n" << matters;
  if (!others.empty()) terminal.err << "omitted settings that have no effect in the simulator:\n";
  for (const auto& [kind, names] : others) {
    const std::string title = kind == OmissionKind::deployment ? "connections, security, directories, metrics: "
                              : kind == OmissionKind::removed  ? "only in other releases: "
                                                               : "unknown to Kafka 4.3: ";
    std::string indent = "  ";
    for (const std::string& line : wrap(title + names, static_cast<std::size_t>(terminal.err_columns) - 4)) {
      terminal.err << indent << line << "\n";
      indent = "    ";
    }
  }
}

}  // namespace

int import_command(const std::vector<std::string>& files, const Terminal& terminal) {
  ImportedConfig found = import_files(files);
  const std::string scenario =
      found.empty() ? "" : write_scenario(found, std::filesystem::path{files.front()}.stem().string());
  terminal.out << scenario;
  show_left_out(found, terminal);
  if (scenario.empty())
    throw OutputError{files.front() + (files.size() > 1 ? " and the other files contain" : " contains") +
                      " no broker, topic or client settings"};
  return exit_code::holds;
}

}  // namespace kafkasim::sim
