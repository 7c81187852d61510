#include "sim/scenario/rewrites/rewrite_trial.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/rewrites/message_parts.hpp"
#include "sim/scenario/rewrites/rewrite_table.hpp"
#include "sim/scenario/yaml/private_values.hpp"
#include "sim/scenario/yaml/tree.hpp"
#include "sim/scenario/yaml/yaml_hints.hpp"

namespace kafkasim::sim {
namespace {

// The unit of work is the time to read one byte. A clock would make the hints depend on the machine.
constexpr std::size_t kMostTrialWork = 2'000'000, kWorkPerLoad = 1000, kWorkPerObject = 60;
constexpr std::size_t kWorkPerDiagnostic = 200, kWorkPerDiagnosticPair = 20;
constexpr int kMostLoadsPerError = 40;
constexpr int kMostRewritesInSequence = 5;  // `kill: broker-1` needs two
constexpr std::size_t kLongestRewrittenLine = 2000, kMostLinesInHint = 4;

// The number of unchanged bytes at each end of a changed line.
struct KeptEnds {
  std::size_t head = std::string::npos, tail = std::string::npos;
  LineSpan between(const std::string& line) const { return {head, line.size() - tail}; }
};

// The scenario after some rewrites. Each --set follows the lines of the file as a line `PATH: VALUE`.
struct Attempt {
  std::vector<std::string> lines;
  std::map<std::size_t, KeptEnds> changes{};  // by line
  std::optional<TextError> obstacle{};        // the error that remains, or that the rewrites have caused
  bool has_progress = false;                  // the last rewrite has removed its error
  Rewrite::Kind kind = Rewrite::Kind::possible;
};

std::string with_first_replaced(std::string text, std::string_view old, std::string_view replacement) {
  if (const std::size_t at = text.find(old); at != std::string::npos) text.replace(at, old.size(), replacement);
  return text;
}

// The message for a guess that is not known to load.
std::string with_nearest_name(const MessageParts& parts) {
  return parts.without_proposal + "; the closest match is " + in_quotes(parts.proposal);
}

class RewriteTrial {
 public:
  RewriteTrial(const WrittenScenario& written, const TrialLoader& load, const std::vector<Diagnostic>& diagnostics)
      : written_{written}, load_{load}, syntax_errors_{syntax_errors(written)} {
    for (const std::string_view line : text_lines(written.text)) original_.lines.emplace_back(line);
    first_set_ = original_.lines.size();
    for (const Change& change : written.changes)
      original_.lines.push_back(with_first_replaced(change.text(), "=", ": "));
    for (const Diagnostic& diagnostic : diagnostics)
      if (auto error = locate(diagnostic, original_, syntax_errors_)) known_.emplace(error->line, std::move(*error));
  }

  void advise(Diagnostic& diagnostic) {
    const auto error = locate(diagnostic, original_, syntax_errors_);
    if (!error || (diagnostic.place.line > 0 && diagnostic.source.empty())) return;  // the line is private
    loads_left_ = kMostLoadsPerError;
    const std::optional<Attempt> attempt = best_attempt(original_, *error, kMostRewritesInSequence);
    const MessageParts parts = parts_of_message(error->message);
    if (!attempt && !may_load() && parts.is_guess) diagnostic.message = with_nearest_name(parts);
    if (!attempt || (!attempt->obstacle && attempt->kind == Rewrite::Kind::proposed)) return;
    const std::string message =
        attempt->obstacle ? failure_message(parts, *attempt) : hint_message(parts, *attempt, error->line);
    if (!message.empty()) diagnostic.message = message;
  }

 private:
  static std::vector<Diagnostic> syntax_errors(const WrittenScenario& written) {
    Diagnostics found;
    parse_yaml(written.file, written.text, found);
    return found.sorted();
  }

  Change change_of(const Attempt& attempt, std::size_t line) const {
    return attempt.changes.contains(line) ? Change::parse(with_first_replaced(attempt.lines[line], ": ", "="))
                                          : written_.changes[line - first_set_];
  }

  // Returns nothing for a warning, and for an error in another file.
  std::optional<TextError> locate(const Diagnostic& found, const Attempt& attempt,
                                  const std::vector<Diagnostic>& syntax) const {
    if (found.severity != Diagnostic::Severity::error) return std::nullopt;
    if (found.place.file == written_.file && found.place.line > 0 && first_set_ > 0)
      return TextError{std::min(static_cast<std::size_t>(found.place.line), first_set_) - 1,
                       static_cast<std::size_t>(std::max(found.place.column, 1) - 1), found.message,
                       std::ranges::any_of(syntax, [&](const Diagnostic& d) { return d.place == found.place; })};
    for (std::size_t line = first_set_; line < attempt.lines.size(); ++line) {
      if (found.place.file != "--set " + change_of(attempt, line).redacted_text()) continue;
      // An error in a --set has no column, so the text that the message quotes gives it.
      const std::string& text = attempt.lines[line];
      const std::size_t column = text.find(parts_of_message(found.message).subject, text.find(": "));
      return TextError{line, column == std::string::npos ? 0 : column, found.message};
    }
    return std::nullopt;
  }

  std::vector<TextError> errors_of(const Attempt& attempt) {
    WrittenScenario changed{written_.file, {}, {}};
    for (std::size_t line = 0; line < first_set_; ++line) changed.text.append(attempt.lines[line]).append("\n");
    for (std::size_t line = first_set_; line < attempt.lines.size(); ++line)
      changed.changes.push_back(change_of(attempt, line));
    const TrialLoad loaded = load_(changed);
    --loads_left_;
    const std::size_t count = loaded.diagnostics.size();
    work_ += kWorkPerLoad + changed.text.size() + kWorkPerObject * loaded.size +
             (kWorkPerDiagnostic + kWorkPerDiagnosticPair * count) * count;
    const std::vector<Diagnostic> syntax = syntax_errors(changed);
    std::vector<TextError> errors;
    for (const Diagnostic& diagnostic : loaded.diagnostics)
      if (auto error = locate(diagnostic, attempt, syntax)) errors.push_back(std::move(*error));
    return errors;
  }

  // Whether the error is in the rewritten text, or is new and concerns that text.
  bool is_caused(const Attempt& attempt, const TextError& error) const {
    const auto [first, last] = known_.equal_range(error.line);
    const bool is_new =
        std::none_of(first, last, [&](const auto& known) { return known.second.message == error.message; });
    if (error.is_syntax && is_new) return true;
    const auto change = attempt.changes.find(error.line);
    if (change == attempt.changes.end()) return false;
    const LineSpan span = change->second.between(attempt.lines[error.line]);
    // A missing key is reported at the first key of its map, which the rewrite may have changed.
    const auto is_same = [&](const auto& known) {
      return known.second.column == error.column && known.second.message == error.message;
    };
    if (span.touches(error.column))
      return std::none_of(first, last, is_same) ||
             span.in(attempt.lines[error.line]).contains(parts_of_message(error.message).subject);
    const auto site = site_of(attempt.lines, error);
    if (!is_new || !site || site->item.begin > span.end) return false;
    // The item includes the bracket that opens its list or map.
    const LineSpan item{site->item.begin, site->line().find_first_not_of(": ", site->item.end)};
    return item.touches(error.column) && span.begin <= item.end;
  }

  Attempt apply(const Attempt& before, const TextError& error, const Rewrite& rewrite) {
    Attempt after{before.lines, before.changes, {}, true, rewrite.kind};
    std::size_t column = error.column;  // where the error is if it remains
    for (const LineEdit& edit : rewrite.edits) {
      std::string& line = after.lines[edit.line];
      KeptEnds& kept = after.changes[edit.line];
      kept = {std::min(kept.head, edit.span.begin), std::min(kept.tail, line.size() - edit.span.end)};
      line.replace(edit.span.begin, edit.span.end - edit.span.begin, edit.text);
      if (edit.line == error.line && edit.span.end <= column)
        column = column - edit.span.end + edit.span.begin + edit.text.size();
    }
    for (const TextError& found : after.lines == before.lines ? std::vector{error} : errors_of(after)) {
      const bool remains = found.line == error.line && found.column == column && found.message == error.message;
      if (remains) after.has_progress = false;
      const bool is_unread = error.is_syntax && found.is_syntax;  // so the load proves nothing
      if (remains || (!after.obstacle && (is_unread || is_caused(after, found)))) after.obstacle = found;
    }
    return after;
  }

  bool may_load() const { return loads_left_ > 0 && work_ < kMostTrialWork; }

  // Returns an attempt that loads, or else the first probable one. A single rewrite is better than a sequence.
  std::optional<Attempt> best_attempt(const Attempt& before, const TextError& error, int rewrites_left) {
    if (rewrites_left == 0 || !may_load() || before.lines[error.line].size() > kLongestRewrittenLine)
      return std::nullopt;
    const auto site = site_of(before.lines, error);
    if (!site) return std::nullopt;
    std::vector<Attempt> failed;
    for (const Rewrite& rewrite : rewrites_at(*site)) {
      if (!may_load()) break;
      Attempt attempt = apply(before, error, rewrite);
      if (!attempt.obstacle) return attempt;
      failed.push_back(std::move(attempt));
    }
    for (const Attempt& attempt : failed) {
      // A sequence of guesses could change the writer's meaning.
      if (!attempt.has_progress || attempt.kind == Rewrite::Kind::possible) continue;
      if (auto next = best_attempt(attempt, *attempt.obstacle, rewrites_left - 1); next && !next->obstacle) {
        next->kind = Rewrite::Kind::probable;
        return next;
      }
    }
    for (Attempt& attempt : failed)
      if (attempt.kind >= Rewrite::Kind::probable) return std::move(attempt);
    return std::nullopt;
  }

  // The new and the old text of a changed line, in quotes. Both are empty if the change is inside a private value.
  std::pair<std::string, std::string> shown_change(const Attempt& attempt, std::size_t line) const {
    const std::string &before = original_.lines[line], &after = attempt.lines[line];
    const KeptEnds kept = attempt.changes.at(line);
    const std::string old = kept.between(before).in(before), shown_old = redacted_text(old);
    if (!redacted_text(before).contains(shown_old)) return {};
    std::string shown = line < first_set_ ? redacted_text(kept.between(after).in(after))
                                          : with_first_replaced(redacted_text(after), ": ", "=");
    if (shown_old != old && shown.contains(" ...")) shown.resize(shown.find(" ...") + 4);
    return {in_quotes(shown), in_quotes(shown_old)};
  }

  std::string hint_message(const MessageParts& parts, const Attempt& attempt, std::size_t error_line) const {
    std::string message = parts.problem + "; write ";
    std::size_t count = 0;
    for (const auto& [line, kept] : attempt.changes) {
      if (count == kMostLinesInHint)
        return message + ", and so on up to line " + std::to_string(attempt.changes.rbegin()->first + 1);
      const auto [text, old] = shown_change(attempt, line);
      if (text.empty()) return {};
      if (line >= first_set_) return message.append("--set ").append(text);
      message.append(count++ == 0 ? "" : ", and ").append(text).append(" instead of ").append(old);
      if (line != error_line) message += " in line " + std::to_string(line + 1);
    }
    return message;
  }

  std::string failure_message(const MessageParts& parts, const Attempt& attempt) const {
    const TextError& obstacle = *attempt.obstacle;
    const MessageParts next = parts_of_message(obstacle.message);
    const std::size_t line = attempt.changes.contains(obstacle.line) ? obstacle.line : attempt.changes.begin()->first;
    // The next error could quote a private value.
    const bool is_private = redacted_text(original_.lines[line]) != original_.lines[line];
    if (is_private || !attempt.has_progress || (next.is_guess && next.proposal == parts.proposal))
      return parts.is_guess ? with_nearest_name(parts) : "";
    return fmt::format(
        "{}; {} gives another error{}: {}", parts.proposal.empty() ? parts.problem : parts.without_proposal,
        shown_change(attempt, line).first, obstacle.line == line ? "" : " in line " + std::to_string(obstacle.line + 1),
        next.without_proposal);
  }

  const WrittenScenario& written_;
  const TrialLoader& load_;
  std::vector<Diagnostic> syntax_errors_;
  Attempt original_;
  std::size_t first_set_ = 0;                    // its index in the lines
  std::multimap<std::size_t, TextError> known_;  // the original errors by line
  std::size_t work_ = 0;
  int loads_left_ = 0;
};

}  // namespace

void try_rewrites(const WrittenScenario& written, const TrialLoader& load, std::vector<Diagnostic>& diagnostics) {
  if (!has_errors(diagnostics)) return;
  RewriteTrial trial{written, load, diagnostics};
  for (Diagnostic& diagnostic : diagnostics) trial.advise(diagnostic);
}

}  // namespace kafkasim::sim
