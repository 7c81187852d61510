#include "sim/commands/engine/request_handler.hpp"

#include <charconv>
#include <exception>
#include <filesystem>
#include <new>
#include <optional>
#include <utility>
#include <vector>

#include "sim/analysis/story/story.hpp"
#include "sim/commands/engine/standalone_scenario.hpp"
#include "sim/commands/engine/timeline_edit.hpp"
#include "sim/commands/runner/exit_code.hpp"
#include "sim/commands/runner/load.hpp"
#include "sim/commands/runner/recorded_run.hpp"
#include "sim/commands/search/answer_search.hpp"
#include "sim/commands/search/lesson_search.hpp"
#include "sim/commands/why/page_causes.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/present/terminal/shell_text.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kDiagnosticColumns = 160;  // the width that `check` uses in a pipe

std::string diagnostics_json(const std::vector<Diagnostic>& findings, const std::string& text,
                             const std::string& saved_scenario = "") {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.field("text", text);
  if (!saved_scenario.empty()) json.field("scenario", saved_scenario);
  json.key("places").begin_array();
  for (const Diagnostic& finding : findings)
    json.record({{"error", finding.severity == Diagnostic::Severity::error},
                 {"file", finding.place.file},
                 {"line", finding.place.line},
                 {"column", finding.place.column},
                 {"message", finding.message}});
  json.end_array();
  json.end_object();
  return json.take();
}

struct EngineSearchIndex {
  explicit EngineSearchIndex(const JsonValue& request)
      : lessons{{}, request["synonyms"].string()}, answers{request["synonyms"].string()} {
    for (const JsonValue& lesson : request["lessons"].elements()) {
      const std::filesystem::path file = lesson["file"].string();
      lessons.add({lesson["folder"].string(), file.stem().string(), lesson["text"].string()});
    }
    for (const JsonValue& answer : request["answers"].elements())
      answers.add_answer({.question = answer["question"].string(),
                          .text = answer["text"].string(),
                          .wordings = answer["wordings"].strings()});
  }

  LessonSearch lessons;
  AnswerSearch answers;
};

EngineResponse handle_search(const JsonValue& request) {
  static std::optional<EngineSearchIndex> index;
  if (request["lessons"]) index.emplace(request);
  if (!index) throw OutputError{"the search request has no lessons"};
  const std::string query = request["query"].string();
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.key("hits").list(index->lessons.find(query), [&](std::size_t hit) { json.value(hit); });
  const AnswerHits answers = index->answers.find(query);
  json.key("answers").list(answers.entries, [&](std::size_t entry) { json.value(entry); });
  json.field("fits", answers.fits);
  json.end_object();
  return {exit_code::holds, json.take()};
}

std::optional<std::uint64_t> requested_seed(const JsonValue& request) {
  const std::string text = request["seed"].string();
  if (text.empty()) return std::nullopt;
  std::uint64_t seed = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seed);
  if (error != std::errc{} || end != text.data() + text.size())
    throw OutputError{"the seed must be a whole number from 0 to 18446744073709551615"};
  return seed;
}

// Loads `text` as the request's scenario.
LoadedFiles load_requested(const JsonValue& request, const std::string& text, const std::vector<std::string>& variants,
                           MemoryFiles& files) {
  files.add(request["file"].string(), text);
  return read_files({request["file"].string()}, {request["sets"].strings(), requested_seed(request), variants});
}

// The variant that the request names, or else all variants.
std::vector<ScenarioPtr> requested_variants(const JsonValue& request, const LoadedFiles& loaded) {
  for (const ScenarioPtr& scenario : loaded.scenarios.front())
    if (scenario->variant == request["variant"].string()) return {scenario};
  return loaded.scenarios.front();
}

LoadedFiles load_with_added_entries(const JsonValue& request, MemoryFiles& files) {
  const std::string variant = request["variant"].string();
  std::vector<std::string> wanted;  // all variants if possible, so that the edited text stays valid in each one
  LoadedFiles original = load_requested(request, request["text"].string(), wanted, files);
  if (original.scenarios.empty()) {
    wanted = {variant};
    original = load_requested(request, request["text"].string(), wanted, files);
  }
  const std::vector<std::string> entries = request["add"].strings();
  if (entries.empty() || original.scenarios.empty()) return original;

  const std::string& text = original.texts.front();
  LoadedFiles edited = load_requested(request, with_timeline_entries(text, variant, entries), wanted, files);
  if (edited.scenarios.empty()) {  // another variant may lack the entry's target, or end before its time
    const std::string separate = with_own_timeline(text, variant);
    LoadedFiles retried = load_requested(request, with_timeline_entries(separate, variant, entries), wanted, files);
    if (retried.scenarios.empty()) return edited;
    edited = std::move(retried);
  }
  if (requested_variants(request, edited).front()->timeline.size() ==
      requested_variants(request, original).front()->timeline.size())
    throw OutputError{"cannot add an entry, because a --set option replaces the timeline"};
  return edited;
}

void run_for_page(const std::vector<ScenarioPtr>& scenarios, PageContents page, EngineProgress progress,
                  EngineResponse& response) {
  std::vector<Result> results;
  for (const ScenarioPtr& scenario : scenarios) {
    std::string data;
    RunWatch watch;
    if (results.size() < kMaxPageRuns) watch.page = &data;
    watch.causes = page_causes;
    watch.go_on = [progress](std::uint64_t, Instant now) {
      progress(now);
      return true;
    };
    results.push_back(run_recorded(scenario, watch).value());
    if (!results.back().holds()) response.status = exit_code::fails;
    if (watch.page != nullptr) page.runs.push_back({scenario->variant, std::move(data)});
  }
  std::vector<std::vector<StoryLine>*> stories;
  stories.reserve(results.size());
  for (Result& result : results) stories.push_back(&result.story);
  merge_variant_stories(std::move(stories));
  response.document = result_document(results);
  response.page = page_document(page);
}

EngineResponse handle_run(const JsonValue& request, EngineProgress progress) {
  MemoryFiles files;
  for (const JsonValue& data : request["data"].elements()) files.add(data["file"].string(), data["text"].string());
  const LoadedFiles loaded = load_with_added_entries(request, files);
  const std::string messages = render_within(loaded.findings, false, kDiagnosticColumns);
  if (loaded.scenarios.empty()) return {exit_code::usage, diagnostics_json(loaded.findings, messages)};

  const std::vector<ScenarioPtr> scenarios = requested_variants(request, loaded);
  const Scenario& first = *scenarios.front();
  const std::string& text = loaded.texts.front();
  const std::vector<std::string> sets = request["sets"].strings();
  const std::string saved = request["save"] ? standalone_scenario(first, text, sets, request["save"].string()) : "";
  EngineResponse response{exit_code::holds, diagnostics_json(loaded.findings, messages, saved)};
  if (request["run"].text() == "false") return response;

  PageContents page;
  page.sources.push_back({first.file, text});
  page.command = replay_command(first.file, first.seed, sets);
  if (loaded.scenarios.front().size() == 1) page.command += variant_options({first.variant});
  run_for_page(scenarios, std::move(page), progress, response);
  return response;
}

}  // namespace

EngineResponse engine_error(int status, const std::string& message) {
  const char* const prefix = status == exit_code::broken ? "kafkasim: internal error: " : "kafkasim: error: ";
  return {status, diagnostics_json({}, prefix + message + "\n")};
}

EngineResponse handle_engine_request(std::string_view request, EngineProgress progress) {
  try {
    const JsonValue parsed = JsonValue::parse(request);
    if (!parsed.is_object()) throw OutputError{"the request is not a JSON object"};
    return parsed["query"] ? handle_search(parsed) : handle_run(parsed, progress);
  } catch (const OutputError& error) {
    return engine_error(exit_code::usage, error.what());
  } catch (const RunStopped& stop) {
    return engine_error(stop.reason() == StopReason::no_progress ? exit_code::usage : exit_code::limit, stop.what());
  } catch (const std::bad_alloc&) {
    return engine_error(exit_code::usage, "the run needs more memory than a page may use; try `kafkasim run`");
  } catch (const std::exception& error) {
    return engine_error(exit_code::broken, error.what());
  }
}

}  // namespace kafkasim::sim
