// Reads the section `ask`: the multiple-choice questions that `kafkasim drill` asks before it shows a run.
#include <algorithm>

#include <fmt/format.h>

#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

namespace {

constexpr std::size_t kMinAnswers = 2;
constexpr std::size_t kMaxAnswers = 9;  // the user answers with one digit

/// `applies` says whether the question is about the variant that is being read.
void read_answer(Context& context, const Node& item, bool applies, std::vector<AnswerSpec>& answers) {
  if (!item.is_map() || item.fields.size() != 1) {
    context.error(item.place,
                  "each item must be one answer of the form TEXT: CONDITION, such as 'nothing is lost: lost() == 0'");
    return;
  }
  const Field& field = item.fields.front();
  const bool duplicate = std::ranges::any_of(answers, [&](const AnswerSpec& other) { return other.text == field.key; });
  if (duplicate) context.error(field.place, "the answer " + in_quotes(field.key) + " is listed twice");
  if (field.value.kind == Node::Kind::nothing)
    context.error(field.place, "the answer " + in_quotes(field.key) + " has no condition");
  AnswerSpec answer{field.key, {}};
  const bool reads = field.value.kind != Node::Kind::nothing && (applies || context.first);
  if (reads) answer.lines = read_expect(context, field.value);
  if (!applies) answer.lines.clear();  // the conditions were read only to report their errors
  answers.push_back(std::move(answer));
}

void check_names(Context& context, const SectionReader& section, const AskSpec& ask) {
  if (!ask.until.empty() && !context.ids.contains(ask.until))
    section.error("until",
                  "no timeline entry has the id " + in_quotes(ask.until) + hint(ask.until, keys_of(context.ids)));
  std::vector<std::string> variants;
  for (const Field* variant : context.variants) variants.push_back(variant->key);
  if (!ask.variant.empty() && !std::ranges::contains(variants, ask.variant))
    section.error("variant", "unknown variant " + in_quotes(ask.variant) +
                                 (variants.empty() ? "; the scenario has none" : hint(ask.variant, variants)));
}

AskSpec read_question(Context& context, const Node& node) {
  AskSpec ask;
  const SectionReader section(context, node, "ask/*", "ask");
  if (!node.is_map()) return ask;
  section.read("question", ask.question);
  section.read("until", ask.until);
  section.read("variant", ask.variant);
  section.read("overlooked", ask.overlooked);
  section.read("next", ask.next);
  if (section.read("next.answer", ask.next_answer) && !section.wrote("next"))
    section.error("next.answer", "'next.answer' needs the question 'next'");
  check_names(context, section, ask);
  for (const char* required : {"question", "answers"})
    if (!section.wrote(required)) section.error(required, "a question needs " + in_quotes(required));
  const Field* answers = section.field("answers");
  if (answers == nullptr) return ask;
  const std::vector<Node>& items = answers->value.items;
  if (!answers->value.is_list() || items.size() < kMinAnswers || items.size() > kMaxAnswers) {
    section.error("answers", fmt::format("'answers' must be a list of {} to {} answers, each with a condition",
                                         kMinAnswers, kMaxAnswers));
    return ask;
  }
  for (const Node* item : sound_items(context, answers->value))
    read_answer(context, *item, ask.concerns(context.variant), ask.answers);
  return ask;
}

}  // namespace

std::vector<AskSpec> read_ask(Context& context, const Node& node) {
  std::vector<AskSpec> questions;
  if (!node.is_list()) {
    context.error(node.place, "'ask' must be a list of questions, not " + std::string(kind_name(node)));
    return questions;
  }
  for (const Node* item : sound_items(context, node)) questions.push_back(read_question(context, *item));
  return questions;
}

}  // namespace kafkasim::sim
