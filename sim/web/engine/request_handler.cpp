#include "sim/web/engine/request_handler.hpp"

#include <algorithm>
#include <charconv>
#include <exception>
#include <filesystem>
#include <functional>
#include <new>
#include <optional>
#include <utility>
#include <vector>

#include "sim/advice/review/chosen_fault.hpp"
#include "sim/advice/review/review.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/api/exit_code.hpp"
#include "sim/api/load.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/course/challenge/challenge_check.hpp"
#include "sim/course/challenge/challenge_json.hpp"
#include "sim/course/exercise/attempt.hpp"
#include "sim/course/exercise/exercise_json.hpp"
#include "sim/course/search/answer_search.hpp"
#include "sim/course/search/lesson_search.hpp"
#include "sim/present/advice/page_causes.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/edit/settings_edit.hpp"
#include "sim/scenario/edit/standalone_scenario.hpp"
#include "sim/scenario/edit/timeline_edit.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"
#include "sim/web/engine/comparison_json.hpp"
#include "sim/web/engine/review_response.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kDiagnosticColumns = 160;  // the width that `check` uses in a pipe

std::string diagnostics_json(const std::vector<Diagnostic>& findings, const std::string& text,
                             const std::string& saved_scenario = "", bool is_challenge = false) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.field("text", text);
  if (!saved_scenario.empty()) json.field("scenario", saved_scenario);
  if (is_challenge) json.field("is_challenge", true);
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
  json.fields({{"fits", answers.fits}, {"is_name", !index->lessons.named_by(query).empty()}});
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

// The engine has one thread.
JudgeHost host_in_sequence(EngineProgress progress) {
  const auto for_each = [](std::size_t count, const std::function<void(std::size_t)>& work) {
    for (std::size_t i = 0; i < count; ++i) work(i);
  };
  const auto go_on = [progress](Instant now) {
    progress(now);
    return true;
  };
  return {for_each, go_on};
}

// The scenario that a request names, and its changes.
class RequestedScenario {
 public:
  RequestedScenario(const JsonValue& request, MemoryFiles& files)
      : files_{files},
        file_{request["file"].string()},
        variant_{request["variant"].string()},
        options_{read_stored_overrides(request["sets"].strings()), requested_seed(request), {}} {
    load_valid_variants(request["text"].string());
  }

  const LoadedFiles& loaded() const { return loaded_; }
  bool is_valid() const { return !loaded_.scenarios.empty(); }
  const Overrides& overrides() const { return options_.overrides; }

  // The variant that the request names, or else all variants.
  std::vector<ScenarioPtr> variants() const {
    for (const ScenarioPtr& scenario : loaded_.scenarios.front())
      if (scenario->variant == variant_) return {scenario};
    return loaded_.scenarios.front();
  }

  void edit(const std::vector<Change>& edits) {
    const ScenarioPtr scenario = variants().front();
    const std::string text = loaded_.texts.front();
    const Overrides written = std::exchange(options_, {}).overrides;
    variant_ = variant_of_file(variant_);
    // A change for all variants can make another variant invalid.
    for (const EditScope scope : {EditScope::all_variants, EditScope::own_variant, EditScope::without_variants}) {
      const std::string changed = with_settings(*scenario, text, written, edits, scope);
      LoadedFiles loaded = load(changed);
      if (loaded.scenarios.empty()) loaded = load(without_invalid_statements(changed, loaded.findings));
      if (scope == EditScope::all_variants || !loaded.scenarios.empty()) loaded_ = std::move(loaded);
      if (is_valid()) return;
    }
  }

  void add(const std::vector<std::string>& entries) {
    const std::string text = loaded_.texts.front();
    const std::size_t count = variants().front()->timeline.size();
    loaded_ = load(with_timeline_entries(text, variant_of_file(variant_), entries));
    if (!is_valid()) {  // another variant may lack the entry's target, or end before its time
      LoadedFiles retried = load(with_timeline_entries(with_own_timeline(text, variant_), variant_, entries));
      if (retried.scenarios.empty()) return;
      loaded_ = std::move(retried);
    }
    if (variants().front()->timeline.size() == count)
      throw OutputError{"cannot add an entry, because a --set option replaces the timeline"};
  }

  // Throws OutputError if the key `review` is invalid, or if the scenario has no traffic.
  Review pending_review() const {
    Diagnostics diagnostics;
    std::optional<Review> review = prepare_review({file_, loaded_.texts.front(), overrides(), variants()}, diagnostics);
    if (!review) throw OutputError{render_within(diagnostics.sorted(), false, kDiagnosticColumns)};
    return std::move(*review);
  }

  // Turns the scenario into one run of a row of its review, as `--fault` does.
  void inject(const std::string& fault, const JudgeHost& host) {
    ChosenFault chosen = choose_fault_run(pending_review(), fault, options_.seed, host);
    options_.overrides.append({.fault = std::move(chosen.fault)});
    options_.seed = chosen.seed;
    if (!variant_.empty()) options_.variants = {variant_};
    loaded_ = load(loaded_.texts.front());
  }

  // Changes nothing if the timeline does not fit into the duration, or if the run would send far more than `records`.
  void set_duration(const std::string& seconds, std::int64_t records) {
    constexpr std::int64_t kMaxExtraRecords = 500'000;
    std::int64_t per_second = 0;
    for (const ProducerSpec& producer : variants().front()->producers) per_second += producer.rate.per_1000s / 1000;
    if (per_second > (records + kMaxExtraRecords) / std::max(1LL, std::stoll(seconds))) return;
    options_.overrides.add(Change::of_scenario("duration", seconds + "s"));
    options_.variants.clear();
    if (const std::string& name = variants().front()->variant; !name.empty()) options_.variants = {name};
    LoadedFiles changed = load(loaded_.texts.front());
    if (!changed.scenarios.empty()) loaded_ = std::move(changed);
  }

 private:
  LoadedFiles load(const std::string& text) {
    files_.add(file_, text);
    return load_files({file_}, options_);
  }

  // Loads all variants if possible, so that a changed text stays valid in each one.
  void load_valid_variants(const std::string& text) {
    options_.variants.clear();
    loaded_ = load(text);
    if (is_valid() || variant_.empty()) return;
    options_.variants = {variant_};
    loaded_ = load(text);
  }

  MemoryFiles& files_;
  std::string file_, variant_;
  LoadOptions options_;
  LoadedFiles loaded_;
};

// `page` receives the data of the report, unless it is null. A run that only serves a comparison explains nothing.
Result run_with_progress(const ScenarioPtr& scenario, PageRun* page, EngineProgress progress, bool explains = true) {
  RunWatch watch;
  RunDocuments documents;
  if (page != nullptr) {
    documents.page = &page->data;
    documents.stored = &page->stored;
    documents.causes = page_causes;
    watch.output = &documents;
  }
  watch.story = explains;
  watch.go_on = [progress](std::uint64_t, Instant now) {
    progress(now);
    return true;
  };
  return run_scenario(scenario, watch).value();
}

void add_comparison(RequestedScenario before, const std::vector<Result>& results, PageContents& page,
                    EngineProgress progress) {
  if (!before.is_valid()) return;
  std::size_t index = 0;
  while (index < page.runs.size() && results[index].variant != before.variants().front()->variant) ++index;
  if (results.size() == 1) index = 0;
  if (index == page.runs.size()) return;
  EarlierRun earlier{.own_duration = before.variants().front()->duration};
  if (earlier.own_duration != results[index].traffic)
    before.set_duration(traffic_seconds(results[index]), results[index].total["sent"]);
  PageRun run;
  Result result = run_with_progress(before.variants().front(), &run, progress);
  earlier.page = std::move(run.data);
  page.runs[index].comparison = comparison_json(std::move(result), results[index], earlier);
}

EngineResponse handle_run(const JsonValue& request, EngineProgress progress) {
  MemoryFiles files;
  for (const JsonValue& data : request["data"].elements()) files.add(data["file"].string(), data["text"].string());
  RequestedScenario requested{request, files};
  if (request["edit"] && requested.is_valid()) requested.edit(parse_changes(request["edit"].strings()));
  if (const std::vector<std::string> entries = request["add"].strings(); !entries.empty() && requested.is_valid())
    requested.add(entries);
  if (request["fault"] && requested.is_valid()) requested.inject(request["fault"].string(), host_in_sequence(progress));
  const LoadedFiles& loaded = requested.loaded();
  const std::string messages = render_within(loaded.findings, false, kDiagnosticColumns);
  if (loaded.scenarios.empty()) return {exit_code::usage, diagnostics_json(loaded.findings, messages)};
  if (request["review"]) {
    std::string data;
    for (const JsonValue& file : request["data"].elements())
      data += json_string(file["file"].string()) + json_string(file["text"].string());
    return review_response(requested.pending_review(), request["review"].string(), data, host_in_sequence(progress));
  }

  const std::vector<ScenarioPtr> scenarios = requested.variants();
  const Scenario& first = *scenarios.front();
  const std::string& text = loaded.texts.front();
  const Overrides& overrides = requested.overrides();
  std::string saved = request["edit"] ? text : "";
  if (request["save"]) saved = standalone_scenario(first, text, overrides, request["save"].string());
  EngineResponse response{exit_code::holds, diagnostics_json(loaded.findings, messages, saved)};
  if (request["run"].text() == "false") return response;

  PageContents page;
  page.sources.push_back({first.file, text});
  page.command = replay_command(first.file, first.seed, overrides);
  if (loaded.scenarios.front().size() == 1) page.command += variant_options({first.variant});
  std::vector<Result> results;
  for (const ScenarioPtr& scenario : scenarios) {
    if (results.size() < kMaxPageRuns) page.runs.push_back({scenario->variant, ""});
    results.push_back(
        run_with_progress(scenario, results.size() < kMaxPageRuns ? &page.runs.back() : nullptr, progress));
    if (!results.back().holds()) response.status = exit_code::fails;
  }
  if (request["before"]) add_comparison({request["before"], files}, results, page, progress);
  std::vector<std::vector<StoryLine>*> stories;
  stories.reserve(results.size());
  for (Result& result : results) stories.push_back(&result.story);
  merge_variant_stories(std::move(stories));
  response.document = result_document(results);
  response.page = page_document(page);
  return response;
}

EngineResponse handle_conversion(const JsonValue& request) {
  std::string text = request["text"].string();
  std::vector<std::string> sets = request["sets"].strings();
  convert_linked_scenario(text, sets);
  JsonWriter json{JsonWriter::Style::one_line};
  json.record({{"scenario", text}, {"sets", sets}, {"lesson", linked_lesson(request["lesson"].string())}});
  return {exit_code::holds, json.take()};
}

EngineResponse handle_check(const JsonValue& request, EngineProgress progress) {
  MemoryFiles files;
  for (const JsonValue& data : request["data"].elements()) files.add(data["file"].string(), data["text"].string());
  const RequestedScenario requested{request, files};
  std::vector<Diagnostic> findings = requested.loaded().findings;
  const bool is_challenge = requested.is_valid() && requested.variants().front()->challenge != nullptr;
  const std::function<bool(Instant)> go_on = host_in_sequence(progress).go_on;
  if (is_challenge)
    for (Diagnostic& finding : check_challenge(requested.loaded().scenarios.front(), request["text"].string(), go_on))
      findings.push_back(std::move(finding));
  return {has_errors(findings) ? exit_code::usage : exit_code::holds,
          diagnostics_json(findings, render_within(findings, false, kDiagnosticColumns), "", is_challenge)};
}

EngineResponse handle_challenge(const JsonValue& request, EngineProgress progress) {
  MemoryFiles files;
  const RequestedScenario requested{request, files};
  const LoadedFiles& loaded = requested.loaded();
  if (!requested.is_valid())
    return {exit_code::usage,
            diagnostics_json(loaded.findings, render_within(loaded.findings, false, kDiagnosticColumns))};
  const ScenarioPtr first = loaded.scenarios.front().front(), variant = requested.variants().front();
  PageContents page;
  page.runs.push_back({variant->variant, ""});
  Result result = run_with_progress(with_challenge_goal(*variant), &page.runs.front(), progress);
  Result harm = variant == first ? result : run_with_progress(with_challenge_goal(*first), nullptr, progress, false);
  EngineResponse response{exit_code::holds, challenge_json(*variant, harm, result)};
  harm.shown.clear();
  result.shown.clear();
  page.runs.front().comparison = comparison_json(std::move(harm), std::move(result));
  response.page = page_document(page);
  return response;
}

EngineResponse handle_exercise(const JsonValue& request, EngineProgress progress) {
  MemoryFiles files;
  files.add(request["file"].string(), request["text"].string());
  const auto [exercise, findings] = read_exercise(request["file"].string());
  if (!exercise)
    return {exit_code::usage, diagnostics_json(findings, render_within(findings, false, kDiagnosticColumns))};
  const Attempt attempt = with_changes(*exercise, exercise->start, request["changes"].strings());
  int status = exit_code::holds;
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  write_exercise(json.key("exercise"), *exercise, attempt);
  if (request["judge"].text() == "true") {
    const ExerciseVerdict verdict = judge_attempt(*exercise, attempt, host_in_sequence(progress));
    write_exercise_verdict(json.key("verdict"), verdict);
    if (!verdict.is_solved()) status = exit_code::fails;
  }
  json.end_object();
  return {status, json.take()};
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
    if (parsed["changes"]) return handle_exercise(parsed, progress);
    if (parsed["convert"]) return handle_conversion(parsed);
    if (parsed["check"]) return handle_check(parsed, progress);
    if (parsed["challenge"]) return handle_challenge(parsed, progress);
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
