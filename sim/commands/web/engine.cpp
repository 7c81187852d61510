// The engine as functions of a web page. One order (JSON) goes in; what `kafkasim` says of it comes out.
//   {"file": "a.yaml", "text": "...", "data": [{"file", "text"}], "seed": "7", "sets": ["PATH=VALUE"], "variant": "",
//    "run": true}
// `data`: files that the scenario reads. `variant`: that one alone, if there is one. `run`: false looks for mistakes
// only.
// A search has the form {"query": "...", "lessons": [{"folder", "file", "text"}], "synonyms": "..."}. Only the first
// search needs the last two. Its findings are {"hits": [INDEX]}.
#include <emscripten.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/analysis/story/story.hpp"
#include "sim/commands/cli/command_line.hpp"
#include "sim/commands/cli/load.hpp"
#include "sim/commands/runner/recorded_run.hpp"
#include "sim/commands/search/lesson_search.hpp"
#include "sim/commands/why/page_causes.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/present/terminal/shell_text.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"

// Seconds of simulated time: a page shows them while it waits.
EM_JS(void, tell_progress, (double seconds), {
  if (Module.progress) Module.progress(seconds);
});

namespace {

using namespace kafkasim::sim;
using Order = nlohmann::json;

constexpr std::size_t kColumns = 160;  // as `check` has them in a pipe

struct Answer {
  std::string findings;  // {"text", "places": [{"error", "file", "line", "column", "message"}]}
  std::string document;  // as `run --json`
  std::string page;      // as sim/present/page/README.md describes it
} answer;

std::string text_of(const Order& order, const char* key) { return order.value(key, std::string{}); }

std::string findings_json(const std::vector<Diagnostic>& findings, const std::string& text) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.key("text").string(text);
  json.key("places").begin_array();
  for (const Diagnostic& finding : findings) {
    json.begin_object();
    json.key("error").boolean(finding.severity == Diagnostic::Severity::error);
    json.key("file").string(finding.place.file);
    json.key("line").integer(finding.place.line);
    json.key("column").integer(finding.place.column);
    json.key("message").string(finding.message);
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

void put_files(const Order& order) {
  write_file(text_of(order, "file"), text_of(order, "text"));
  for (const Order& data : order.value("data", Order::array())) {
    const std::filesystem::path file = text_of(data, "file");
    if (file.has_parent_path()) std::filesystem::create_directories(file.parent_path());
    write_file(file, text_of(data, "text"));
  }
}

int run(const std::vector<ScenarioPtr>& scenarios, const std::string& variant, PageContents page) {
  const bool alone =
      std::any_of(scenarios.begin(), scenarios.end(), [&](const auto& one) { return one->variant == variant; });
  std::vector<Result> results;
  for (const ScenarioPtr& scenario : scenarios) {
    if (alone && !variant.empty() && scenario->variant != variant) continue;
    std::string data;
    RunWatch watch;
    if (results.size() < kMaxPageRuns) watch.page = &data;
    watch.causes = page_causes;
    watch.go_on = [](std::uint64_t, kafkasim::Instant now) {
      tell_progress(static_cast<double>(kafkasim::nanoseconds(now)) / 1e9);
      return true;
    };
    results.push_back(*run_recorded(scenario, watch));
    if (watch.page != nullptr) page.runs.push_back({scenario->variant, std::move(data)});
  }
  std::vector<std::vector<StoryLine>*> stories;
  for (Result& result : results) stories.push_back(&result.story);
  merge_variant_stories(std::move(stories));
  answer.document = result_document(results);
  answer.page = page_document(page);
  const bool hold = std::all_of(results.begin(), results.end(), [](const Result& result) { return result.holds(); });
  return hold ? exit_code::holds : exit_code::fails;
}

int search(const Order& order) {
  static std::optional<LessonSearch> index;
  if (order.contains("lessons")) {
    std::vector<LessonFile> lessons;
    for (const Order& lesson : order["lessons"])
      lessons.push_back({text_of(lesson, "folder"), std::filesystem::path{text_of(lesson, "file")}.stem().string(),
                         text_of(lesson, "text")});
    index.emplace(lessons, text_of(order, "synonyms"));
  }
  answer.findings = Order{{"hits", index.value().find(text_of(order, "query"))}}.dump();
  return exit_code::holds;
}

int obey(const Order& order) {
  if (order.contains("query")) return search(order);
  put_files(order);
  const std::string file = text_of(order, "file"), seed = text_of(order, "seed");
  LoadOptions options{order.value("sets", std::vector<std::string>{}), std::nullopt};
  if (!seed.empty()) options.seed = std::stoull(seed);
  const LoadedFiles loaded = read_files({file}, options);
  answer.findings = findings_json(loaded.findings, render_within(loaded.findings, false, kColumns));
  if (loaded.scenarios.empty()) return exit_code::usage;
  if (!order.value("run", true)) return exit_code::holds;
  const std::vector<ScenarioPtr>& scenarios = loaded.scenarios.front();
  PageContents page;
  page.sources.push_back({file, loaded.texts.front()});
  page.command = replay_command(file, scenarios.front()->seed, options.sets);
  return run(scenarios, text_of(order, "variant"), std::move(page));
}

}  // namespace

extern "C" {

/// The exit status of `kafkasim` for the same.
EMSCRIPTEN_KEEPALIVE int kafkasim_obey(const char* order) {
  answer = {};
  try {
    return obey(Order::parse(order));
  } catch (const std::exception& broken) {
    answer.findings = findings_json({}, std::string{"kafkasim: internal error: "} + broken.what() + "\n");
    return exit_code::broken;
  }
}

EMSCRIPTEN_KEEPALIVE const char* kafkasim_findings() { return answer.findings.c_str(); }
EMSCRIPTEN_KEEPALIVE const char* kafkasim_document() { return answer.document.c_str(); }
EMSCRIPTEN_KEEPALIVE const char* kafkasim_page() { return answer.page.c_str(); }
}
