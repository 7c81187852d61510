// The section Timeline: the events of all variants in one list, in the order of time.
#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// The timeline's wording of a reason. The first row applies whose ids begin those of the reason and of the event.
// Without a wording, the reason is not the event's own trigger, and only `--events all` shows it.
constexpr struct {
  std::string_view reason, event, wording;
} kTriggerWordings[] = {
    {"impairment.", "", ""},
    {"decision.activity", "", ""},
    {"slow.", "", ""},
    {"story.after", "", ""},
    {"story.initial-delay", "", ""},
    {"story.share.initialized", "", ""},
    {"story.new-member-id", "story.rebalance-", ""},
    {"story.new-member-id", "story.rebalanced", ""},
    {"story.new-member-id", "story.reconciled", ""},
    {"decision.broker_session_expired", "story.fenced", "story.trigger.no-heartbeat"},
    {"decision.member_session_expired.consumer-protocol", "story.member-removed", "story.trigger.consumer-session"},
    {"decision.member_session_expired", "story.member-removed", "story.trigger.session"},
    {"decision.member_rejoin_timed_out", "story.member-removed", "story.trigger.no-rejoin"},
    {"decision.member_revocation_timed_out", "story.member-removed", "story.trigger.no-revocation"},
    {"decision.member_session_expired", "", "story.trigger.removed"},
    {"decision.member_rejoin_timed_out", "", "story.trigger.removed"},
    {"decision.member_revocation_timed_out", "", "story.trigger.removed"},
    {"decision.poll_interval_exceeded", "", "story.trigger.no-poll"},
    {"decision.broker_shutting_down", "story.fenced", "story.trigger.shutdown"},
    {"decision.follower_lagged", "", "story.trigger.lagged"},
    {"decision.preferred_election", "", "story.trigger.preferred"},
    {"decision.rejoin_after_revoking", "", "story.trigger.second-round"},
};

Message trigger_wording(const Message& reason, const Message& event) {
  if (reason.id().ends_with(".zookeeper")) return reason;
  for (const auto& row : kTriggerWordings) {
    if (!reason.id().starts_with(row.reason) || !event.id().starts_with(row.event)) continue;
    if (row.wording.empty()) return {};
    Message trigger{row.wording};
    for (const MessageArgument& argument : reason.arguments()) trigger.set(argument);
    return trigger;
  }
  return reason;
}

// The index of the clause after which the reason stands. Only the controller's lines have several clauses.
std::size_t explained_clause(const std::vector<Message>& events, std::string_view reason) {
  const bool of_offline = reason == "story.no-isr-available" || reason == "story.only-replica";
  const bool of_election = reason.find("election") != std::string_view::npos || reason.ends_with("-leader");
  for (std::size_t i = events.size(); i-- > 0;) {
    const std::string_view id = events[i].id();
    if (of_offline                             ? id == "story.no-leader"
        : of_election                          ? id == "story.leader" || id == "story.new-leaders"
        : reason == "decision.follower_lagged" ? id.find("-shrink") != std::string_view::npos
                                               : id == events.front().id())
      return i;
  }
  return 0;
}

// One sentence for each clause, with its triggers in brackets. With `whole`, it has all reasons and counts no repeats.
std::string event_sentences(const StoryLine& line, bool whole) {
  const std::vector<Message> events = story_clauses(line.message);
  std::string text;
  for (std::size_t i = 0; i < events.size(); ++i) {
    std::vector<Message> triggers;
    for (const Message& reason : story_clauses(line.reason))
      if (explained_clause(events, reason.id()) == i && (whole || line.findings.empty()))
        triggers.push_back(whole ? reason : trigger_wording(reason, events[i]));
    // A note is the user's text, so it keeps its case.
    std::string sentence = events[i].id() == "story.note" ? events[i].text() : events[i].sentence();
    if (sentence.ends_with('.')) sentence.pop_back();
    text += (i == 0 ? "" : ". ") + sentence;
    if (const Message trigger = clauses(triggers)) text += " (" + (whole ? reason_text(trigger) : trigger.text()) + ")";
  }
  if (line.repeats == 0 || whole) return text;
  text += ". " + line.repetition.sentence();
  text.pop_back();
  return text;
}

bool is_named_by_an_entry(const Result& result, const std::string& id) {
  for (const StoryLine& line : result.story)
    if (const MessageArgument* named = line.message.find("id"); named != nullptr && named->names == std::vector{id})
      return true;
  return false;
}

struct TimelineRow {
  const StoryLine* line = nullptr;  // of the first variant
  std::string text;
  Instant first{}, last{};  // among its variants
  std::vector<std::string> variants{};
};

constexpr Duration kSamePrintedTime = 100ms;

// Adds the events of a variant. An event joins a row of other variants that has its text and about its time.
void add_timeline_rows(const Result& result, bool whole, std::vector<TimelineRow>& rows) {
  std::size_t next = 0;  // the rows of this variant are before it
  for (const StoryLine& line : result.story) {
    if (!whole && !line.is_in_timeline()) continue;
    std::string text = event_sentences(line, whole);
    if (!line.entry.empty() && (whole || is_named_by_an_entry(result, line.entry))) text += " <- " + line.entry;
    const auto shares = [&](std::size_t i) {
      const Duration spread = std::max(rows[i].last, line.at) - std::min(rows[i].first, line.at);
      const Duration tolerance = whole || line.is_entry || i < next ? kSamePrintedTime / 2 : Duration{500ms};
      return spread <= std::min(tolerance, result.simulated / 50) && rows[i].variants.back() != result.variant &&
             rows[i].text == text;
    };
    std::size_t place = next;
    while (place > 0 && rows[place - 1].last + kSamePrintedTime > line.at) --place;
    while (place < rows.size() && !shares(place)) ++place;
    if (place == rows.size()) {
      place = next;
      while (place < rows.size() && (rows[place].first < line.at ||
                                     (rows[place].first == line.at && (rows[place].line->is_entry || !line.is_entry))))
        ++place;
      rows.insert(rows.begin() + static_cast<std::ptrdiff_t>(place), {&line, std::move(text), line.at, line.at});
    }
    TimelineRow& row = rows[place];
    row.first = std::min(row.first, line.at);
    row.last = std::max(row.last, line.at);
    row.variants.push_back(result.variant);
    next = std::max(next, place + 1);
  }
}

// "~" marks a time that differs among the variants of the row.
std::string time_column(const TimelineRow& row, std::size_t digits) {
  const Duration half_unit = digits == 1 ? 50ms : digits == 2 ? 5ms : 0ms;
  std::string text = clock_text(row.first + (row.last - row.first) / 2 + half_unit);
  if (const std::size_t point = text.find('.'); point != std::string::npos) text.erase(point + 1 + digits, 3 - digits);
  return row.last - row.first > kSamePrintedTime ? "~" + text : text;
}

// A very short run gets more than one decimal if that separates its events.
std::size_t time_digits(const std::vector<TimelineRow>& rows) {
  std::size_t digits = 1;
  for (std::size_t i = 1; i < rows.size() && rows.back().last <= kStart + 2s; ++i)
    while (digits < 3 && rows[i].first - rows[i - 1].first >= 1ms &&
           time_column(rows[i], digits) == time_column(rows[i - 1], digits))
      ++digits;
  return digits;
}

}  // namespace

std::string story_text(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  std::vector<TimelineRow> rows;
  for (const Result& result : variants) add_timeline_rows(result, options.whole_story, rows);
  std::string text = style(Colour::bold, say("story.title")) + "\n";
  if (rows.empty()) return text + "  " + say("story.no-events") + "\n";
  const std::size_t digits = options.whole_story ? 3 : time_digits(rows);
  std::size_t clock = 0;
  for (const TimelineRow& row : rows) clock = std::max(clock, width(time_column(row, digits)));
  const std::size_t indent = 2 + clock + 3;
  for (const TimelineRow& row : rows) {
    const StoryLine& line = *row.line;
    const Colour colour = line.kind == StoryKind::bad ? Colour::red : line.is_entry ? Colour::bold : Colour::plain;
    const std::string names =
        row.variants.size() == variants.size() ? "" : say("problem.variants", {{"variants", row.variants}}) + " ";
    std::string margin =
        "  " + style(Colour::dim, pad_left(time_column(row, digits), clock)) + (line.is_entry ? " * " : "   ");
    for (const std::string& part : wrap(names + row.text, options.columns - indent)) {
      text += margin + style(colour, part) + "\n";
      margin.assign(indent, ' ');
    }
  }
  return text;
}

}  // namespace kafkasim::sim
