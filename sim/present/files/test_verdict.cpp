#include "sim/present/files/test_verdict.hpp"

#include <algorithm>
#include <system_error>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// The result names its recordings by the working directory of the test, so only their last names are used. With
// `only`, the directory is that run itself.
TestVerdict verdict_in(const JsonValue& result, const fs::path& directory, const std::string& only) {
  TestVerdict verdict;
  const auto add_run = [&](const std::string& folder) {
    std::error_code error;
    if (!std::ranges::contains(verdict.runs, folder) && fs::is_regular_file(directory / folder / "run.json", error))
      verdict.runs.push_back(folder);
  };
  // Without a rank, as in older results, the first run with a bug stands for the others.
  const auto add_bugs = [&](bool is_proven, std::uint64_t rank) {
    const std::size_t before = verdict.bugs.size();
    for (const JsonValue& schedule : result["schedules"].elements()) {
      const std::string name = fs::path{schedule["recording"].string()}.filename().string();
      if (name.empty() || (!only.empty() && name != only)) continue;
      const std::string folder = only.empty() ? "runs/" + name : "";
      for (const JsonValue& bug : schedule["bugs"].elements()) {
        if ((bug["proven"].text() == "true") != is_proven || (rank > 0 && bug["rank"].unsigned_integer() != rank))
          continue;
        add_run(folder);
        const std::string id = bug["id"].string();
        if (rank == 0 && std::ranges::any_of(verdict.bugs, [&](const auto& other) { return other.id == id; })) continue;
        const std::string heading =
            say("test.verdict.finding",
                {{"proven", is_proven}, {"title", bug["text"].string()}, {"when", schedule["title"].string()}});
        verdict.bugs.push_back({is_proven, id, printable_line(heading), printable_line(bug["evidence"].string()),
                                printable_line(bug["cure"].string()), folder});
      }
    }
    return verdict.bugs.size() > before;
  };
  std::uint64_t rank = 1;
  for (const bool is_proven : {true, false}) {
    while (only.empty() && add_bugs(is_proven, rank)) ++rank;
    add_bugs(is_proven, 0);
  }
  if (only.empty()) add_run("runs/baseline");
  verdict.heading = !verdict.bugs.empty()
                        ? verdict.bugs.front().heading
                        : say(result["exit_status"].text() == "0" ? "test.verdict.passed" : "test.verdict.none");
  return verdict;
}

}  // namespace

std::optional<TestVerdict> read_test_verdict(const fs::path& directory) {
  std::error_code error;
  if (fs::is_directory(directory / "runs", error))
    if (const JsonValue result = read_json(directory / "result.json"); result["test_version"]) {
      TestVerdict verdict = verdict_in(result, directory, "");
      if (verdict.runs.empty()) throw OutputError{say("test.verdict.no-run", {{"directory", directory.string()}})};
      return verdict;
    }
  const fs::path run = fs::canonical(directory, error);
  if (error || run.parent_path().filename() != "runs") return std::nullopt;
  const JsonValue result = read_json(run.parent_path().parent_path() / "result.json");
  if (!result["test_version"]) return std::nullopt;
  TestVerdict verdict = verdict_in(result, directory, run.filename().string());
  return verdict.runs.empty() ? std::nullopt : std::optional{verdict};
}

void write_test_verdict(JsonWriter& json, const TestVerdict& verdict) {
  json.begin_object();
  json.fields({{"heading", verdict.heading}, {"runs", verdict.runs}});
  json.key("bugs").list(verdict.bugs, [&](const TestVerdict::Bug& bug) {
    json.record({{"id", bug.id},
                 {"proven", bug.is_proven},
                 {"heading", bug.heading},
                 {"evidence", bug.evidence},
                 {"cure", bug.cure},
                 {"run", bug.run}},
                false);
  });
  json.end_object();
}

}  // namespace kafkasim::sim
