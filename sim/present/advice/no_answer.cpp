#include "sim/present/advice/no_answer.hpp"

#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/advice/answer_json.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

// The value in each variant, and the definition.
std::string figure_text(const NoAnswer& none, Figure figure, std::size_t columns) {
  std::string text;
  for (const Result& result : none.results)
    if (const std::optional<FigureValue> value = highest_value(result, figure, none.client))
      text +=
          printable_line((result.variant.empty() ? "" : result.variant + ": ") + figure_message(*value).text()) + "\n";
  if (text.empty()) return say("why.no-figure", {{"label", row_of(figure).label}, {"of", none.client}});
  for (const std::string& line :
       wrap(std::string{row_of(figure).definition} + " " + say("why.no-explanation"), columns - 2))
    text += "  " + line + "\n";
  text.pop_back();
  return text;
}

// The requests of real consumers show what went wrong, but no chain of causes.
std::string problems_in_journal(const NoAnswer& none) {
  std::string text;
  for (const StoryLine& line : none.results.front().story)
    if (line.kind == StoryKind::bad && !line.repeated && line.type() == ClauseType::real_application)
      text += "\n  " + printable_line(line.text() + (line.reason() ? " (" + line.reason().text() + ")" : ""));
  return text.empty() ? say("why.journal.scope") : say("why.journal.problems") + text;
}

std::string absence_text(const NoAnswer& none, std::size_t columns) {
  std::vector<std::string> failed;
  for (const Result& result : none.results)
    for (std::size_t i = 0; i < result.expectations.size(); ++i)
      if (const std::string number = std::to_string(i + 1);
          !result.expectations[i].holds && !std::ranges::contains(failed, number))
        failed.push_back(number);
  const WhySubject& asked = none.subject;
  if (asked.kind == SymptomKind::controller) return say("why.controller-works");
  if (asked.figure != Figure::none) return figure_text(none, asked.figure, columns);
  const bool of_records =
      asked.kind == SymptomKind::lost || asked.kind == SymptomKind::duplicated || asked.kind == SymptomKind::reordered;
  if (none.from_journal && asked.expectation == 0 && !of_records) return problems_in_journal(none);
  Message others =
      failed.empty() ? Message{} : Message{"why.failed-checks", {{"checks", failed}, {"first", failed.front()}}};
  for (const Result& result : none.results)
    if (!others && none.subject.text.empty()) others = warm_start_hint(result);
  return say(asked.expectation > 0 ? "why.check-passes"
             : asked.kind          ? "why.no-such-harm"
                                   : "why.no-problem",
             {{"subject", none.subject.text},
              {"of", none.client},
              {"unmeasured", asked.kind == SymptomKind::reordered ? Message{"why.order-unmeasured"} : Message{}},
              {"others", others}});
}

std::string keyless_order_text(const NoAnswer& none, std::size_t columns) {
  const auto& [note, changes] = none.order;
  if (!note) return "";
  std::string text = "\n";
  for (const std::string& line : wrap(note.text(), columns - 2)) text += "  " + line + "\n";
  text += "    " + with_shortest_key(none.tree, changes.front()).text() + "\n";
  if (changes.size() > 1)
    text += "    " + say("why.together-with", {{"set", with_shortest_key(none.tree, changes.back()).text()}}) + "\n";
  return text;
}

}  // namespace

std::string no_answer_text(const NoAnswer& none, std::size_t columns) {
  return absence_text(none, columns) + "\n" + keyless_order_text(none, columns);
}

std::string no_answer_json(const NoAnswer& none) {
  JsonWriter json;
  json.begin_object();
  json.key("harm").null();
  if (const Figure figure = none.subject.figure; figure != Figure::none && !none.results.empty())
    write_figure(json, highest_value(none.results.front(), figure, none.client));
  if (!none.caveat.empty()) json.field("caveat", none.caveat);
  if (const KeylessOrder& order = none.order; order.note) {
    json.key("advice").begin_object();
    json.field("text", order.note.text());
    write_message(json, "message", order.note);
    json.field("set", order.changes.front().text());
    if (order.changes.size() > 1) json.field("with", order.changes.back().text());
    json.end_object();
  }
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
