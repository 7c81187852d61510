#include "sim/scenario/rewrites/message_parts.hpp"

namespace kafkasim::sim {
namespace {

// Whether the text after "write" is YAML, as in `16000`, `==` and `config: { acks: 1 }`.
bool is_literal_advice(std::string_view text) {
  if (text.contains("...")) return false;
  if (text.ends_with('}')) return text.find(": {") + 1 == text.find(' ');
  if (text.starts_with('"')) return text.ends_with('"');
  return text.find_first_of("0123456789=<>!") == 0 && (!text.contains(' ') || text.ends_with(')'));
}

}  // namespace

MessageParts parts_of_message(std::string_view message) {
  MessageParts parts;
  std::size_t end = 0;
  for (; end < message.size(); ++end) {
    const std::string_view rest = message.substr(end);
    if (rest.starts_with("; ") || rest.starts_with(": write ")) break;
    if (!rest.starts_with('\'') || (end > 0 && message[end - 1] != ' ')) continue;
    const std::size_t closing = rest.find('\'', 1);
    if (closing == std::string_view::npos) continue;
    if (parts.subject.empty()) parts.subject = rest.substr(1, closing - 1);
    end += closing;
  }
  parts.problem = message.substr(0, end);
  parts.without_proposal = message;

  parts.is_guess = message.ends_with("'?");
  const std::string_view opening = parts.is_guess ? " did you mean '" : " write ";
  const std::size_t clause = message.find(opening, end);
  if (clause == std::string_view::npos) return parts;
  std::string_view text = message.substr(clause + opening.size());
  text = text.substr(0, text.rfind(parts.is_guess ? "'?" : " (or "));
  if (!parts.is_guess && !is_literal_advice(text)) return parts;
  parts.proposal = text;
  parts.without_proposal = message.substr(0, message.find_last_of(";:,", clause));
  return parts;
}

}  // namespace kafkasim::sim
