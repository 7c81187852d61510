#include "sim/present/terminal/anki_cards.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Escapes HTML, the field syntax, and the characters with which Anki starts sounds, formulas and cloze deletions. The
// element around the text keeps a spreadsheet from reading a formula, and Anki from reading a comment.
std::string anki_paragraph(std::string text) {
  std::ranges::replace_if(text, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  std::string html = "<div>";
  for (const char c : printable_line(text))
    html += !std::string_view{"&<>\"[{\\"}.contains(c) ? std::string{c} : "&#" + std::to_string(c) + ";";
  return html + "</div>";
}

std::string anki_tags(const std::string& tag) {
  std::string tags = "\tkafkasim ";
  for (const char c : tag) tags += (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ? c : '-';
  return tags;
}

}  // namespace

std::string anki_card(const std::string& question, const std::string& answer, const std::string& tag) {
  return anki_paragraph(question) + "\t" + anki_paragraph(answer) + anki_tags(tag) + "\n";
}

std::string anki_cards(const DrillQuestion& question, const std::string& tag) {
  const std::string tags = anki_tags(tag);
  const AskedResult& asked = question.asked();
  const std::vector<std::size_t> right = question.right();
  if (right.size() != 1) return "";
  const std::string front = anki_paragraph(asked.question), answer = anki_paragraph(asked.answers[right.front()].text);
  std::string cards = front + "<ol>";
  for (const AnswerResult& choice : asked.answers) cards += "<li>" + anki_paragraph(choice.text) + "</li>";
  cards += fmt::format("</ol>\t<b>{}</b>{}{}\n", answer, anki_paragraph(asked.overlooked), tags);
  if (asked.next.empty() || asked.next_answer.empty()) return cards;
  return fmt::format("{}{}<i>{}</i><b>{}</b>\t{}{}\n", cards, front, answer, anki_paragraph(asked.next),
                     anki_paragraph(asked.next_answer), tags);
}

}  // namespace kafkasim::sim
