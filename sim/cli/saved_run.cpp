#include "sim/cli/saved_run.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "sim/cli/serve/served_run.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr const char* kRunFile = "run.json";

void write_strings(JsonWriter& json, const char* key, const std::vector<std::string>& values) {
  json.key(key).list(values, [&](const std::string& value) { json.string(value); });
}

void take_seeds(const JsonValue& document, RunOptions& options) {
  if (options.seed || options.seeds) return;
  options.seed = document["seed"].unsigned_integer();
  const std::vector<JsonValue> seeds = document["seeds"].elements();
  if (seeds.size() != 2) return;
  const auto first = seeds[0].unsigned_integer(), last = seeds[1].unsigned_integer();
  if (first && last && *first <= *last) options.seeds = {*first, *last};
}

std::vector<JsonValue> saved_results(const fs::path& file) {
  const JsonValue results = read_json(file);
  return results.is_object() ? std::vector{results} : results.elements();
}

}  // namespace

SavedRun save_scenarios(const RunOptions& options, const std::vector<std::string>& texts, const fs::path& folder) {
  SavedRun saved;
  saved.overrides = options.overrides;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    // With several scenarios, each gets its own folder, because their file names may be equal.
    const fs::path subfolder = texts.size() > 1 ? fs::path{"scenario"} / std::to_string(i + 1) : fs::path{"scenario"};
    Overrides overrides = options.overrides;
    const std::vector<SavedFile> files = files_to_save(options.files[i], texts[i], overrides);
    const std::optional<StoredScenario> stored = stored_scenario(options.files[i]);
    if (stored) saved.rules = stored->rules.text();
    if (stored && stored->is_converted) forget_input(options.files[i]);  // its new copy replaces it
    for (const SavedFile& file : files) {
      fs::create_directories((folder / subfolder / file.name).parent_path());
      write_file(folder / subfolder / file.name, file.copy_of.empty() ? file.text : read_file(file.copy_of));
      saved.written.push_back((subfolder / file.name).string());
      // A replay cannot change its scenario, so the saved copy remains a file of the result.
      if (!options.journal.empty()) forget_input(file.copy_of.empty() ? options.files[i] : file.copy_of);
    }
    saved.files.push_back((subfolder / files.front().name).string());
    saved.overrides = std::move(overrides);
  }
  saved.has_journal = !options.journal.empty();
  if (std::error_code error;
      saved.has_journal && !fs::equivalent(options.journal, fs::path{options.out} / kJournalFile, error)) {
    fs::copy_file(options.journal, folder / kJournalFile);
    saved.written.emplace_back(kJournalFile);
  }
  if (saved.has_journal) note_input(options.journal);
  return saved;
}

void save_run(const RunOptions& options, const SavedRun& saved, const std::vector<std::string>& runs,
              const fs::path& folder) {
  JsonWriter json;
  json.begin_object();
  json.fields({{"format", kSavedRunFormat}, {"program", program_name()}});
  write_strings(json, "files", saved.files);
  write_strings(json, "set", stored_overrides(saved.overrides));
  if (!options.variants.empty()) write_strings(json, "variants", options.variants);
  if (options.seed) json.key("seed").raw(std::to_string(*options.seed));
  if (options.seeds) json.key("seeds").raw(fmt::format("[{}, {}]", options.seeds->first, options.seeds->second));
  if (!options.start_date.empty()) json.key("start_date").string(options.start_date);
  if (options.focus) json.key("focus").boolean(true);
  if (saved.has_journal) json.key("journal").string(kJournalFile);
  if (!saved.rules.empty()) json.key("rules").raw(saved.rules);
  write_strings(json, "runs", runs);
  json.end_object();
  write_file(folder / kRunFile, json.take());
}

void note_result_files(const fs::path& directory) {
  std::vector<std::string> files{FileList::kName, kJournalFile};
  const FileList list = FileList::read(directory);
  for (const auto& [file, hash] : list.files) files.push_back(file);
  // Without a list, each data file can belong to the result.
  if (std::error_code error; !list.files.contains("result.json") && fs::exists(directory / "result.json", error))
    for (const auto& entry : fs::recursive_directory_iterator{directory, fs::directory_options::skip_permission_denied})
      if (const fs::path type = entry.path().extension();
          type == ".json" || type == ".csv" || type == ".hgrm" || type == ".zst")
        note_input(entry.path());
  for (const std::string& file : files)
    if (!file.ends_with(".png") && !file.ends_with(".svg") && !file.ends_with(".html")) note_input(directory / file);
}

bool is_repeatable(const fs::path& directory) {
  const JsonValue document = read_json(directory / kRunFile);
  return document["format"].unsigned_integer() == std::uint64_t{kSavedRunFormat} &&
         !document["files"].strings().empty() && document["program"].string() == program_name();
}

RunOptions with_saved_run(RunOptions options, const Terminal& terminal) {
  std::error_code error;
  const auto directory =
      std::ranges::find_if(options.files, [&](const std::string& file) { return fs::is_directory(file, error); });
  if (directory == options.files.end()) return options;
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the stored files replace `options.files` below
  const std::string from = *directory;
  ResultDirectory::recover(from);
  const JsonValue document = stored_command(from);
  const std::vector<std::string> names = document["files"].strings();
  if (names.empty())
    throw OutputError{from +
                      ": this directory contains no saved run (kafkasim run FILE --out DIR saves one); to run the "
                      "scenarios in it, name the files: " +
                      shell_path(from) + "/*.yaml"};
  if (options.files.size() > 1)
    throw OutputError{from + ": a result directory cannot be rerun together with other files"};
  if (!document["journal"].string().empty()) options.journal = (fs::path{from} / kJournalFile).string();
  if (!options.overrides.empty()) reject_journal(options, "--set");
  if (options.seed || options.seeds) reject_journal(options, "another random seed");
  if (!options.variants.empty() && options.variants != document["variants"].strings())
    reject_journal(options, "--variant");
  if (options.remedies) reject_journal(options, "--what-if");
  options.is_unchanged_rerun = options.overrides.empty() && !options.seed && !options.seeds;
  options.files.clear();
  for (const std::string& name : names) options.files.push_back((fs::path{from} / name).string());
  Overrides overrides = read_stored_overrides(document["set"].strings());
  overrides.append(options.overrides);
  options.overrides = std::move(overrides);
  take_seeds(document, options);
  options.focus = options.focus || document["focus"].text() == "true";
  if (options.start_date.empty()) options.start_date = document["start_date"].string();
  if (options.variants.empty()) options.variants = document["variants"].strings();
  if (const std::string program = document["program"].string(); !program.empty() && program != program_name())
    terminal.err << from << " was written by " << program << ", but this is " << program_name()
                 << ", so the results may differ\n";
  const fs::path result = fs::path{from} / "result.json";
  const std::vector<JsonValue> runs = saved_results(result);
  if (std::ranges::none_of(runs, [](const JsonValue& run) { return run["partial"].is_object(); })) return options;
  if (!options.repeats_stops) {
    terminal.err << say("run.partial-repeated", {{"directory", from}}) << "\n";
    return options;
  }
  options.stopped_result = result.string();
  const auto may_be_missing = [&](const std::string& variant) {
    const auto is_its_run = [&](const JsonValue& run) { return run["variant"].string() == variant; };
    return names.size() > 1 || std::ranges::none_of(runs, is_its_run);
  };
  if (options.variants == document["variants"].strings()) std::erase_if(options.variants, may_be_missing);
  return options;
}

void repeat_stops(const fs::path& result, std::vector<ScenarioPtr>& variants) {
  const std::vector<JsonValue> runs = saved_results(result);
  for (ScenarioPtr& variant : std::exchange(variants, {})) {
    const auto run = std::ranges::find_if(runs, [&](const JsonValue& saved) {
      return saved["scenario"].string() == variant->name && saved["variant"].string() == variant->variant;
    });
    if (run == runs.end()) continue;
    if (const JsonValue partial = (*run)["partial"]) {
      const double seconds = std::clamp(std::strtod(partial["stopped_at_s"].text().c_str(), nullptr), 0.0, 1e9);
      const Duration stop{std::max<std::int64_t>(1, std::llround(seconds * 1e9))};
      auto scenario = std::make_shared<Scenario>(*variant);
      scenario->repeated_stop = {partial["reason"].string() == "timeout", variant->duration};
      scenario->duration = std::min(stop, variant->duration.value_or(stop));
      variant = std::move(scenario);
    }
    variants.push_back(std::move(variant));
  }
  if (variants.empty())
    throw OutputError{result.string() + ": the command was stopped before this run began; name the scenario file"};
}

}  // namespace kafkasim::sim
