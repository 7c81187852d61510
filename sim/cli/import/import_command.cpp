// `kafkasim import`: makes a scenario from the configuration files of a real cluster.
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <ostream>
#include <set>

#include <fmt/format.h>

#include "sim/cli/command_line.hpp"
#include "sim/cli/import/import_trial.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/import.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

const char* title_of(OmissionKind kind) {
  switch (kind) {
    case OmissionKind::deployment:
      return "connections, security, serializers, directories, metrics, startup: ";
    case OmissionKind::irrelevant:
      return "for other reasons: ";
    case OmissionKind::removed:
      return "only in other releases: ";
    case OmissionKind::unused:
      return "overridden, ignored or not started by default: ";
    case OmissionKind::controller:
      return "broker settings of dedicated controllers: ";
    case OmissionKind::other_cluster:
      return "in other clusters: ";
    default:
      return "unknown to kafkasim: ";
  }
}

void show_names(const std::string& text, const Terminal& terminal) {
  std::string indent = "  ";
  for (const std::string& line : wrap(text, static_cast<std::size_t>(terminal.err_columns) - 4)) {
    terminal.err << indent << line << "\n";
    indent = "    ";
  }
}

std::string in_parentheses(const std::string& text) { return text.empty() ? "" : " (" + text + ")"; }

// Returns the places of an omission, except the one that its name repeats.
std::string places_of(const std::string& written, const Omission& entry) {
  constexpr std::size_t kMostPlaces = 4;
  std::vector<std::string> places;
  for (const std::string& place : entry.places)
    if (written != place && written != "service " + place) places.push_back(place);
  if (places.size() <= kMostPlaces) return joined(places, ", ");
  return fmt::format("{} and {} others", places.front(), places.size() - 1);
}

// Lists the omitted settings. A setting that may affect the result gets its own line, and the others are grouped.
void show_left_out(const ImportedConfig& found, const Terminal& terminal) {
  std::set<std::string> places;
  std::map<std::string, int> ranks;  // by name
  for (const auto& [key, entry] : found.omissions) {
    places.insert_range(entry.places);
    ranks[key.first] = std::max(ranks[key.first], rank_of(entry.kind));
  }
  std::string matters;
  std::map<OmissionKind, std::vector<std::string>> others;
  for (const auto& [key, entry] : found.omissions) {
    const auto& [written, reason] = key;
    if (rank_of(entry.kind) < ranks[written]) continue;
    const std::string where = places.size() > 1 ? places_of(written, entry) : "";
    if (entry.kind == OmissionKind::may_affect_result) {
      matters += "  " + printable_line(written + in_parentheses(where) + (reason.empty() ? "" : ": " + reason)) + "\n";
      continue;
    }
    // The scenario may use the same name from another place.
    const bool needs_place = entry.kind == OmissionKind::unused || entry.kind == OmissionKind::controller;
    std::string details = needs_place ? where : "";
    if (!reason.empty()) details += (details.empty() ? "" : ": ") + reason;
    others[entry.kind].push_back(printable_line(written + in_parentheses(details)));
  }
  if (!matters.empty()) terminal.err << "omitted settings that may affect the result:\n" << matters;
  if (const auto clients = others.extract(OmissionKind::possible_client)) {
    terminal.err << "not imported; no image, command or variable mentions Kafka, but these may still be clients:\n";
    show_names(joined(clients.mapped(), ", "), terminal);
  }
  const auto converted = others.extract(OmissionKind::converted);
  if (!others.empty()) terminal.err << "omitted settings that have no effect in the simulator:\n";
  for (const auto& [kind, names] : others) show_names(title_of(kind) + joined(names, ", "), terminal);
  if (converted.empty()) return;
  terminal.err << "settings that became other keys of the scenario:\n";
  show_names(joined(converted.mapped(), ", "), terminal);
}

// Returns a text such as "lines 3-5, 9".
std::string line_ranges(const std::set<int>& lines) {
  std::vector<std::string> ranges;
  for (const int line : lines)
    if (!lines.contains(line - 1))
      ranges.push_back(std::to_string(line));
    else if (!lines.contains(line + 1))
      ranges.back() += "-" + std::to_string(line);
  return (lines.size() == 1 ? "line " : "lines ") + joined(ranges, ", ");
}

// Prints one warning for each file and reason.
void show_line_warnings(const std::vector<LineWarning>& warnings, const Terminal& terminal) {
  std::set<std::string> shown;
  for (const LineWarning& warning : warnings) {
    if (!shown.insert(warning.path + warning.reason).second) continue;
    std::set<int> lines;
    for (const LineWarning& other : warnings)
      if (other.path == warning.path && other.reason == warning.reason)
        for (int line = other.first; line <= other.last; ++line) lines.insert(line);
    terminal.err << "warning: " << printable_line(warning.path) << ", " << line_ranges(lines) << ": "
                 << printable_line(warning.reason) << "\n";
  }
}

// A client that never becomes ready is a finding about the user's files, and only a cold start can show it.
std::string with_cold_start(std::string text) {
  constexpr std::string_view kWarm = "\nstart: warm\n";
  return text.replace(
      text.find(kWarm), kWarm.size(),
      "\n# A client does not become ready with these settings. Run the scenario to see why.\nstart: cold\n");
}

// Returns "" unless the shell has redirected the stream to a file, and the system shows its name.
std::string redirected_file(const std::ostream& out) {
  std::error_code error;
  const std::filesystem::path file = std::filesystem::read_symlink("/proc/self/fd/1", error);
  if (&out != &std::cout || !std::filesystem::is_regular_file(file, error)) return "";
  const std::string relative = std::filesystem::proximate(file, error).string();
  return relative.starts_with("..") || relative.starts_with('-') ? file.string() : relative;
}

// Ends the scenario and the messages with the command that reviews it.
void suggest_review(const Terminal& terminal) {
  const std::string file = redirected_file(terminal.out);
  const std::filesystem::path path = file.empty() ? "imported.yaml" : file;
  const auto command_for = [](const std::string& it) { return printable_line("kafkasim review " + shell_path(it)); };
  const std::string command = command_for(path.string());
  terminal.out << "# Replace each guess with your own value. Then try the standard faults: "
               << command_for(path.filename().string()) << "\n";
  terminal.err << "next: " << (file.empty() ? "save the scenario as imported.yaml, " : "")
               << "replace the values that are marked as guesses, and try the standard faults\n  " << command << "\n";
}

}  // namespace

int import_command(const std::vector<std::string>& files, const std::string& cluster,
                   const std::vector<std::string>& profiles, const Terminal& terminal) {
  if (files.empty() && ::isatty(STDIN_FILENO) != 0)
    throw OutputError{"`import` needs a file; write `kafkasim import -` to paste text, and end it with Ctrl-D"};
  const std::vector<std::string> paths = files.empty() ? std::vector<std::string>{"-"} : files;
  ImportedConfig found = import_files(paths, {cluster, profiles});
  const std::string scenario =
      found.empty()
          ? ""
          : write_scenario(found, paths.front() == "-" ? "" : std::filesystem::path{paths.front()}.stem().string());
  const ImportTrial trial = scenario.empty() ? ImportTrial{} : try_import(scenario);
  terminal.out << (trial.starts_warm ? scenario : with_cold_start(scenario));
  show_left_out(found, terminal);
  show_line_warnings(found.warnings, terminal);
  if (scenario.empty())
    throw OutputError{printable_line(paths.front() == "-" ? kStandardInput : paths.front()) +
                      (paths.size() > 1 ? " and the other files contain" : " contains") +
                      " no broker, topic or client settings; import the files that configure Kafka or its clients"};
  if (!trial.problems.empty()) terminal.err << "warning: a check and a short run without a fault found problems:\n";
  for (const std::string& problem : trial.problems) show_names(printable_line(problem), terminal);
  suggest_review(terminal);
  return exit_code::holds;
}

}  // namespace kafkasim::sim
