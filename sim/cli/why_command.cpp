// `kafkasim why`: prints each part of the answer as soon as ask_why() has it.
#include <filesystem>
#include <ostream>
#include <utility>

#include "sim/advice/why/why.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/inspected_runs.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/advice/answer_json.hpp"
#include "sim/present/advice/answer_text.hpp"
#include "sim/present/advice/no_answer.hpp"
#include "sim/present/files/test_verdict.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/present/terminal/warnings_text.hpp"

namespace kafkasim::sim {
namespace {

std::string verdict_text(const TestVerdict& verdict, std::size_t columns) {
  std::string text = verdict.bugs.empty() ? verdict.heading + ".\n\n" : "";
  for (const TestVerdict::Bug& bug : verdict.bugs) {
    for (const std::string& line : wrap(printable(bug.heading), columns)) text += line + "\n";
    for (const std::string* paragraph : {&bug.evidence, &bug.cure})
      for (const std::string& line : wrap(printable(*paragraph), columns - 2)) text += "  " + line + "\n";
    text += "\n";
  }
  const std::string& run = verdict.runs.front();
  return run.empty() || verdict.bugs.empty() ? text
                                             : text + printable_line(say("test.verdict.run", {{"name", run}})) + "\n";
}

// Makes the verdict the first member of a JSON object.
std::string with_verdict(std::string object, const std::optional<TestVerdict>& verdict) {
  if (!verdict) return object;
  JsonWriter json{JsonWriter::Style::one_line};
  write_test_verdict(json, *verdict);
  return object.insert(object.find('{') + 1, "\n  \"test\": " + json.take() + ",");
}

class WhyPrinter final : public WhyListener {
 public:
  /// `verdict` is that of `kafkasim test`, if the input is its directory.
  WhyPrinter(const WhyOptions& options, std::optional<TestVerdict> verdict, const Terminal& terminal)
      : terminal_{terminal},
        columns_{static_cast<std::size_t>(terminal.columns)},
        is_json_{options.json},
        verdict_{std::move(verdict)},
        text_{columns_, options.all_changes},
        progress_{terminal} {}

  bool go_on() override {
    progress_.show_search(say("why.progress"));
    return !interrupted();
  }
  void variants_have_run(const std::vector<Result>& results) override {
    progress_.clear();
    terminal_.err << warning_lines(shown_warnings(results));
  }
  void harm_is_known(const Answer& answer) override { print_text(opening(answer.caveat) + text_.harm(answer)); }
  void evidence_is_known(const Answer& answer) override { print_text(text_.evidence(answer)); }
  void changes_are_tested(const Answer& answer, const std::vector<Remedy>& remedies) override {
    print_text(text_.changes(answer, remedies));
  }

  void finish(const Answer& answer) {
    print(is_json_ ? with_verdict(answer_json(answer), verdict_) : text_.end(answer));
  }
  void finish(const NoAnswer& none) {
    print(is_json_ ? with_verdict(no_answer_json(none), verdict_)
                   : opening(none.caveat) + no_answer_text(none, columns_));
  }

 private:
  std::string opening(const std::string& caveat) const {
    return (verdict_ ? verdict_text(*verdict_, columns_) : "") +
           (caveat.empty() ? "" : say("why.caveat", {{"caveat", caveat}}) + "\n");
  }
  void print_text(const std::string& text) {
    if (!is_json_ && !text.empty() && !interrupted()) print(text);
  }
  void print(const std::string& text) {
    progress_.clear();
    terminal_.out << text << std::flush;
  }

  const Terminal& terminal_;
  std::size_t columns_;
  bool is_json_;
  std::optional<TestVerdict> verdict_;
  AnswerText text_;
  Progress progress_;
  ProgressLine line_{progress_};
};

}  // namespace

int why_command(const WhyOptions& given, const Terminal& terminal) {
  WhyOptions options = given;
  std::optional<TestVerdict> verdict = read_test_verdict(options.file);
  if (verdict) options.file = (std::filesystem::path{options.file} / verdict->runs.front()).string();
  std::optional<InspectedRuns> runs = load_inspected(options, terminal);
  if (!runs) return exit_code::usage;
  const std::expected<WhySubject, std::string> subject = read_subject(options.subject);
  if (!subject) throw OutputError{subject.error()};

  const WhyQuestion question{.file = runs->options.files.front(),
                             .text = runs->text,
                             .overrides = runs->options.overrides,
                             .variants = runs->variants,
                             .subject = *subject,
                             .client = options.of,
                             .extra_seeds = options.seeds,
                             .seed_range = options.seed_range,
                             .is_complete = options.json,  // scripts rely on all fields
                             .jobs = options.jobs};
  WhyPrinter printer{options, std::move(verdict), terminal};
  const std::variant<Answer, NoAnswer> outcome = ask_why(question, printer);
  stop_if_interrupted();
  std::visit([&](const auto& answer) { printer.finish(answer); }, outcome);
  return exit_code::holds;
}

}  // namespace kafkasim::sim
