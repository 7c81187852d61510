#include "sim/cli/run_output.hpp"

#include <ranges>
#include <set>

#include <fmt/format.h>

#include "sim/common/text/message.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/files/run_files.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLongestName = 150;  // in bytes; file systems allow 255

// Makes a safe folder name from the name of a scenario file or of a variant.
std::string folder_word(std::string word) {
  for (char& c : word)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f || c == '/') c = '_';
  if (word.size() > kLongestName) {
    word.resize(kLongestName);
    while (!word.empty() && (static_cast<unsigned char>(word.back()) & 0x80U) != 0) word.pop_back();
  }
  if (word.empty() || word.front() == '.') word.insert(0, "_");
  return word;
}

}  // namespace

RunOutput::RunOutput(const RunOptions& options, const std::vector<std::vector<ScenarioPtr>>& files,
                     const std::vector<std::string>& texts)
    : options_{options}, directory_{options.out} {
  choose_names(files);
  saved_ = save_scenarios(options, texts, directory_.path());
  std::vector<std::string> wanted = saved_.written;
  wanted.insert(wanted.end(), {"result.json", "run.json"});
  for (const auto& variants : files)
    for (const ScenarioPtr& scenario : variants) {
      const std::uint64_t first = options.seeds ? options.seeds->first : 0;
      const std::uint64_t last = options.seeds ? options.seeds->second : 0;
      for (std::uint64_t seed = first;; ++seed) {
        const fs::path run = name(scenario.get(), options.seeds ? std::optional{seed} : std::nullopt);
        if (run.empty() || fs::exists(fs::symlink_status(options.out / run)))
          for (const std::string& file : run_file_names(*scenario, options.recording))
            wanted.push_back((run / file).string());
        if (seed == last) break;
      }
    }
  directory_.check_conflicts(wanted);
}

void RunOutput::choose_names(const std::vector<std::vector<ScenarioPtr>>& files) {
  std::set<std::string> taken{"", "scenario", "series", "latency", "result.json", "run.json"};
  for (std::size_t i = 0; i < files.size(); ++i)
    for (const ScenarioPtr& scenario : files[i]) {
      std::string word = files.size() > 1 ? folder_word(fs::path{options_.files[i]}.stem().string()) : "";
      if (!scenario->variant.empty()) word += (word.empty() ? "" : ".") + folder_word(scenario->variant);
      std::string name = word;
      if (!word.empty())
        for (int other = 2; !taken.insert(name).second; ++other) name = word + "-" + std::to_string(other);
      names_[scenario.get()] = name;
    }
}

std::string RunOutput::name(const Scenario* scenario, std::optional<std::uint64_t> seed) const {
  const std::string& name = names_.at(scenario);
  if (!seed) return name;
  return fmt::format("{}{}seed-{}", name, name.empty() ? "" : ".", *seed);
}

std::string RunOutput::publish(const std::vector<Result>& results) {
  write_file(directory_.path() / "result.json", result_document(results));
  save_run(options_, saved_, finished_, directory_.path());
  directory_.publish();
  std::vector<std::string> notices;
  const auto notify = [&](Message notice) { notices.push_back(notice.set({"directory", options_.out}).text()); };
  if (!directory_.recording_folder().empty())
    notify({"run.out.recording", {{"target", directory_.recording_folder().string()}}});
  if (directory_.replaced_another()) notify({"run.out.replaced"});
  for (const std::string& file : directory_.kept()) notify({"run.out.kept-file", {{"file", file}}});
  return joined(notices, "\n");
}

std::string RunOutput::publish_finished(const std::vector<Result>& results) {
  if (directory_.has_result()) return say("run.stopped.earlier-results", {{"directory", options_.out}});
  if (finished_.empty()) return say("run.stopped.none-finished");
  std::set<std::string> complete{std::from_range, finished_};
  complete.insert("scenario");
  std::vector<fs::path> unfinished;
  for (const auto& entry : fs::directory_iterator{directory_.path()})  // a single run has no folder of its own
    if (!complete.contains("") && !complete.contains(entry.path().filename().string()))
      unfinished.push_back(entry.path());
  for (const fs::path& path : unfinished) fs::remove_all(path);
  publish(results);
  return say("run.stopped.saved", {{"count", finished_.size()}, {"directory", options_.out}});
}

}  // namespace kafkasim::sim
