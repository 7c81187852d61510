#include "sim/scenario/rewrites/rewrite_table.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/other_words.hpp"
#include "sim/scenario/rewrites/message_parts.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

using Rewrites = std::vector<Rewrite>;
constexpr std::size_t kNowhere = std::string::npos;
constexpr std::string_view kDecimalDigits = "0123456789";
constexpr std::string_view kKeyCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

Rewrite replacing(const ErrorSite& site, LineSpan span, std::string text,
                  Rewrite::Kind kind = Rewrite::Kind::possible) {
  return {{{site.error.line, span, std::move(text)}}, kind};
}

// A list or a map also replaces the quotes around a value.
LineSpan with_quotes(const LineScalar& scalar, LineSpan span) {
  return scalar.quoted && span.begin == scalar.begin ? LineSpan{span.begin - 1, span.end + 1} : span;
}

// The parts of `billing-1` or `billing[1]`. Both are empty if the text does not end with a number.
struct NumberedName {
  std::string name, number;
};
NumberedName numbered_name(std::string text) {
  if (text.ends_with(']') || text.ends_with(')')) text.pop_back();
  const std::size_t digits = text.find_last_not_of(kDecimalDigits) + 1;
  if (digits == text.size()) return {};
  const std::string name = text.substr(0, digits);
  return {name.substr(0, name.find_last_not_of(" -_.:#/[(") + 1), text.substr(digits)};
}

// The position of the separator if the text begins with `key=value` or `key:value`, or else 0.
std::size_t assignment_sign(std::string_view text) {
  const std::size_t sign = text.find_first_not_of(' ', text.find_first_not_of(kKeyCharacters));
  if (sign == kNowhere || sign + 1 == text.size() || text.find_first_of(kDecimalDigits) == 0) return 0;
  if (static_cast<unsigned char>(text[sign + 1]) >= 0x80) return 0;  // such as a no-break space
  return (text[sign] == '=' || text[sign] == ':') && text.find_first_of("=<>/", sign + 1) != sign + 1 ? sign : 0;
}

// Converts `a=1 b=2` to `a: 1, b: 2`. The text must begin with an assignment.
std::string as_fields(std::string_view text, bool in_braces) {
  std::vector<std::string> fields;
  while (!text.empty()) {
    const std::size_t sign = assignment_sign(text);
    std::size_t end = in_braces ? text.find_first_of(" ,;", sign) : kNowhere;
    while (end != kNowhere && assignment_sign(trimmed(text.substr(end + 1))) == 0)
      end = text.find_first_of(" ,;", end + 1);
    const std::string_view value = trimmed(text.substr(0, end).substr(sign + 1));
    const char* quote = in_braces && value.find(',') != kNowhere && value.find_first_of("[\"'") != 0 ? "\"" : "";
    fields.push_back(fmt::format("{}: {}{}{}", trimmed(text.substr(0, sign)), quote, value, quote));
    text = end == kNowhere ? "" : trimmed(text.substr(end + 1));
  }
  return joined(fields, ", ");
}

// Rewrites the assignments that stand where a key belongs. Returns whether the line has any, or is empty.
bool rewrite_assignments(const ErrorSite& site, std::size_t line, Rewrite& rewrite) {
  const std::vector<LineScalar> scalars = scalars_of(site.lines[line]);
  const std::size_t before = rewrite.edits.size();
  for (auto scalar = scalars.rbegin(); scalar != scalars.rend(); ++scalar)
    if (const std::string text = scalar->in(site.lines[line]); !scalar->follows_key && assignment_sign(text) > 0)
      rewrite.edits.push_back({line, with_quotes(*scalar, *scalar), as_fields(text, scalar->bracket != 0)});
  return scalars.empty() || rewrite.edits.size() > before;
}

// `acks=1` becomes `acks: 1`. YAML joins adjacent lines of this form, and reports the error at the key after them.
Rewrites assignments(const ErrorSite& site) {
  const std::string text = site.text(site.scalar);
  const bool is_syntax = site.error.is_syntax, is_assignment = assignment_sign(text) > 0;
  if (!is_syntax && site.error.column > site.scalar.begin) return {};  // the text is a condition
  Rewrite adjacent{
      {}, is_syntax || (is_assignment && !site.scalar.follows_key) ? Rewrite::Kind::probable : Rewrite::Kind::possible};
  std::size_t line = site.error.line;
  while (is_syntax && line > 0 && rewrite_assignments(site, line - 1, adjacent)) --line;
  line = site.error.line;
  while (line < site.lines.size() && rewrite_assignments(site, line, adjacent) && site.scalar.bracket == 0) ++line;
  if (!is_assignment) return {adjacent};
  // A hint cannot show the text after a private value.
  if (site.scalar.bracket != 0 && redacted_text(site.line()) != site.line()) adjacent.edits.clear();
  const LineSpan span = with_quotes(site.scalar, site.scalar);
  const std::string fields = as_fields(text, true);
  return {adjacent,
          replacing(site, span, site.scalar.bracket == '{' && !site.scalar.follows_key ? fields : "{ " + fields + " }",
                    Rewrite::Kind::partial)};
}

// `{ partitions 3 }` becomes `{ partitions: 3 }`.
Rewrites missing_colon(const ErrorSite& site) {
  Rewrites found;
  for (const LineScalar& scalar : scalars_of(site.line())) {
    std::string text = site.text(scalar);
    const std::size_t blank = std::min(text.find_first_not_of(kKeyCharacters), text.size());
    const bool concerned = scalar.begin == site.error.column || site.error.column < site.scalar.begin;
    if (concerned && !scalar.is_key && !scalar.follows_key && text[blank] == ' ' &&
        text.find_first_of("=<>") == kNowhere)
      found.push_back(replacing(site, scalar, text.insert(blank, ":")));
  }
  return found;
}

// `1,000` becomes `1000`.
Rewrites thousands_separator(const ErrorSite& site) {
  std::string value = site.text(site.value);
  for (std::size_t at = 0; (at = value.find(',', at + 1)) != kNowhere;)
    if (kDecimalDigits.find(value[at - 1]) != kNowhere &&
        std::min(value.find_first_not_of(kDecimalDigits, at + 1), value.size()) == at + 4)
      value.erase(at, 1);
  if (site.scalar.is_key || value == site.text(site.value)) return {};
  return {replacing(site, site.value, value, Rewrite::Kind::partial)};
}

// `a, b` and `a and b` become `[a, b]`. In `brokers 1, 2`, each number gets the name.
Rewrites several_values(const ErrorSite& site) {
  const std::string value = site.text(site.value);
  if (value.find_first_of("=<>(") != kNowhere) return {};
  std::vector<std::string> parts, members;
  std::string name;
  for (std::string part : list_items(with_all_replaced(value, " and ", ","), ",&+\n")) {
    const NumberedName numbered = numbered_name(part);
    if (!numbered.name.empty()) name = numbered.name == "brokers" ? "broker" : numbered.name;
    if (!numbered.number.empty() && numbered.name != name) part = name + " " + numbered.number;
    parts.push_back(part);
    if (!numbered.number.empty() && name != "broker") part = name + "/" + numbered.number;
    members.push_back(part);
  }
  const std::string list = joined(parts, ", ");
  if (list.find(',') == kNowhere) return {};
  if (site.key.empty() && site.scalar.bracket != '[') return {};
  const auto as_list = [&](const std::string& items, Rewrite::Kind kind) {
    return replacing(site, with_quotes(site.scalar, site.value), site.key.empty() ? items : "[" + items + "]", kind);
  };
  return {as_list(list, name == "broker" ? Rewrite::Kind::probable : Rewrite::Kind::partial),
          as_list(joined(members, ", "), Rewrite::Kind::possible)};
}

// A member is `billing/1`, a server is `broker 1`, and a partition is `orders-1`.
Rewrites number_separator(const ErrorSite& site) {
  const auto [name, number] = numbered_name(site.text(site.phrase));
  if (site.scalar.is_key || name.empty() || name.find_first_of(",(=<>") != kNowhere ||
      name.find_first_of(kDecimalDigits) == 0)
    return {};
  Rewrites found;
  for (const char* separator : {"/", " ", "-"})
    found.push_back(replacing(site, site.phrase, std::string{name}.append(separator).append(number),
                              *separator == '/' ? Rewrite::Kind::partial : Rewrite::Kind::possible));
  return found;
}

// Each row has a form that users write and its replacement. `*` is any text, and `#` is a number.
constexpr std::pair<std::string_view, std::string_view> kOtherForms[] = {
    {"#", "broker #"},
    {"#", "#/s"},
    {"all", "all brokers"},
    {"brokers", "all brokers"},
    {"member # of *", "*/#"},
    {"consumer # of *", "*/#"},
    {"instance # of *", "*/#"},
    {"* member #", "*/#"},
    {"one of *", "*/1"},
    {"group *", "*"},
    {"consumer *", "*"},
    {"producer *", "*"},
    {"the *", "*"},
    {"leader(*)", "leader of *"},
    {"leader *", "leader of *"},
    {"* leader", "leader of *"},
    {"coordinator(*)", "coordinator of *"},
    {"key: #", "key: uniform(#)"},
};

// Fills the placeholders of `replacement` if the text has the form. Otherwise the result is empty.
std::string in_other_form(std::string_view text, std::string_view form, std::string_view replacement) {
  std::string_view any, number;
  for (std::size_t i = 0; i < form.size(); ++i) {
    std::size_t length = text.starts_with(form[i]) ? 1 : 0;
    if (form[i] == '#') length = (number = text.substr(0, text.find_first_not_of(kDecimalDigits))).size();
    if (form[i] == '*') length = (any = i + 1 == form.size() ? text : text.substr(0, text.find(form[i + 1]))).size();
    if (length == 0) return {};
    text.remove_prefix(length);
  }
  std::string filled;
  for (const char& c : replacement) filled += c == '*' ? any : c == '#' ? number : std::string_view{&c, 1};
  return text.empty() ? filled : "";
}

Rewrites other_forms(const ErrorSite& site) {
  Rewrites found;
  if (site.scalar.is_key) return found;
  for (const auto& [form, replacement] : kOtherForms) {
    const LineSpan span = form.find(':') == kNowhere ? site.value : site.item;
    if (std::string text = in_other_form(site.text(span), form, replacement); !text.empty())
      found.push_back(replacing(site, span, std::move(text)));
  }
  return found;
}

// `warm: true` becomes `start: warm`. This works for each key that has a choice of words.
Rewrites choice_as_flag(const ErrorSite& site) {
  const std::string value = site.text(site.value);
  const bool is_on = name_for_other_word(value, {"true", "yes", "on"}).has_value();
  Rewrites found;
  if (!site.scalar.is_key || (!is_on && !name_for_other_word(value, {"false", "no", "off"}))) return found;
  for (const Option& option : option_table()) {
    if (option.kind != ValueKind::words) continue;
    const std::string key{option.key()};
    const std::vector<std::string> words = list_items(option.words, " ");
    for (std::size_t i = 0; i < words.size(); ++i) {
      // A flag that is off means the other of two words, and otherwise the default.
      const std::string meant = is_on ? words[i] : words.size() == 2 ? words[1 - i] : std::string{option.fallback};
      if (!std::ranges::contains(words, meant) || (!is_on && meant == words[i])) continue;
      if (name_for_other_word(site.text(site.key), {words[i], words[i] + "." + key, key + "." + words[i],
                                                    words[i] + "up", words[i] + ".up"}))
        found.push_back(
            replacing(site, site.item, key + ": " + meant,
                      site.key.begin == 0 && option.path == key ? Rewrite::Kind::probable : Rewrite::Kind::possible));
    }
  }
  return found;
}

// `min_lag(g)` becomes `min(lag(g))`. The nearest metric, `lag`, would be the final value.
Rewrites extreme_of_metric(const ErrorSite& site) {
  const std::size_t at = site.error.column;
  if (site.scalar.is_key || !site.value.touches(at)) return {};
  const std::string rest = site.text({at, site.value.end});
  if (!rest.starts_with("max_") && !rest.starts_with("min_")) return {};
  std::size_t end = std::min(rest.find_first_not_of(kKeyCharacters), rest.size());
  if (rest[end] == '(') end = std::min(rest.find(')'), rest.size() - 1) + 1;
  return {replacing(site, {at, at + end}, rest.substr(0, 3) + "(" + rest.substr(4, end - 4) + ")",
                    Rewrite::Kind::probable)};
}

// A metric needs its parentheses if it is compared with another one: `lost() < 0.01 * acked()`.
Rewrites metric_without_parentheses(const ErrorSite& site) {
  const std::string value = site.text(site.value);
  const std::size_t end = value.find_first_not_of(kKeyCharacters);
  if (site.error.column != site.value.begin || end == kNowhere || value.find_first_of(" =<>!") != end ||
      value.find('(') == kNowhere)
    return {};
  return {replacing(site, {site.value.begin, site.value.begin + end}, value.substr(0, end) + "()")};
}

// Inside brackets, a value with a comma or a bracket needs quotes.
Rewrites quoted_value(const ErrorSite& site) {
  const std::string value = site.text(site.value);
  if (site.scalar.bracket == 0 || site.scalar.quoted || site.scalar.is_key || value.find_first_of(",[") == kNowhere ||
      assignment_sign(site.text(site.scalar)) > 0)
    return {};
  return {replacing(site, site.value, '"' + value + '"',
                    value.find('(') == kNowhere ? Rewrite::Kind::possible : Rewrite::Kind::probable)};
}

// The replacement that the reader has put into its message.
Rewrites proposal_of_reader(const ErrorSite& site) {
  const MessageParts parts = parts_of_message(site.error.message);
  const std::string& text = parts.proposal;
  const std::string& line = site.line();
  const std::size_t at = site.error.column;
  if (text.empty() || !site.item.touches(at)) return {};
  const auto proposed = [&](LineSpan span) { return replacing(site, span, text, Rewrite::Kind::proposed); };
  const auto run_of = [&](std::string_view characters) {
    return LineSpan{at == 0 ? 0 : line.find_last_not_of(characters, at - 1) + 1,
                    std::min(line.find_first_not_of(characters, at), line.size())};
  };
  if (text.ends_with('}')) return {proposed(site.item)};
  if (text.ends_with('=')) return {proposed(run_of("=<>is"))};
  if (parts.subject.empty()) {  // a number in a condition
    if (line.find_first_of(kDecimalDigits, at) != at) return {};
    const std::size_t end = run_of("0123456789.%/sminh").end;
    return {proposed({at, line.compare(end, 2, " %") == 0 ? end + 2 : end})};
  }
  const std::string scalar = site.text(site.scalar);
  if (!site.scalar.is_key && at == site.scalar.begin && scalar.find_first_of(kDecimalDigits) == 0 &&
      (!parts.is_guess || text.find('/') != kNowhere))
    return {proposed(text.starts_with('"') ? with_quotes(site.scalar, site.scalar) : LineSpan{site.scalar})};

  Rewrites found;
  if (site.scalar.is_key && scalar != parts.subject && text.find('.') != kNowhere)
    found.push_back(proposed(site.scalar));  // a path
  const NumberedName written = numbered_name(parts.subject), meant = numbered_name(text);
  const bool changes_number = !site.scalar.is_key && !written.name.empty() && written.number != meant.number;
  const auto is_letter = [&](std::size_t i) { return i < line.size() && line[i] >= 'a' && line[i] <= 'z'; };
  for (std::size_t begin = at; (begin = line.find(parts.subject, begin)) < site.item.end; ++begin) {
    const LineSpan span{begin, begin + parts.subject.size()};
    if (is_letter(begin - 1) || is_letter(span.end)) continue;
    // The nearest name of `billing-7` is `billing`, but the writer means one member.
    const std::string stem = meant.number.empty() ? text + "/" : text.substr(0, text.rfind(meant.number));
    found.push_back(changes_number ? replacing(site, span, stem + written.number, Rewrite::Kind::probable)
                                   : proposed(span));
  }
  return found;
}

}  // namespace

std::vector<Rewrite> rewrites_at(const ErrorSite& site) {
  Rewrites rewrites;
  for (const auto rule :
       {assignments, choice_as_flag, extreme_of_metric, thousands_separator, several_values, missing_colon,
        proposal_of_reader, number_separator, other_forms, metric_without_parentheses, quoted_value})
    for (Rewrite& rewrite : rule(site)) {
      // A probable rewrite explains the error better than the nearest name does.
      const bool is_overruled =
          rewrite.kind == Rewrite::Kind::proposed &&
          std::ranges::any_of(rewrites, [](const Rewrite& r) { return r.kind == Rewrite::Kind::probable; });
      if (!rewrite.edits.empty() && !is_overruled) rewrites.push_back(std::move(rewrite));
    }
  return rewrites;
}

}  // namespace kafkasim::sim
