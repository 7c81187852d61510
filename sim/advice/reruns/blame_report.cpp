#include "sim/advice/reruns/blame_report.hpp"

#include <set>
#include <string>
#include <string_view>

#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Collects the statements of each kind in add(), and puts them in order in finish().
class BlameReport {
 public:
  BlameReport(const Scenario& scenario, const Symptom& symptom, const Finding& finding)
      : scenario_{scenario}, symptom_{symptom}, finding_{finding} {}

  void add(const EntryEffect& effect) {
    const RemovalOutcome& outcome = effect.without_entry;
    if (!outcome.remaining) {
      if (is_likely_cause(effect.entry)) has_untested_cause_ = true;
      return;
    }
    if (outcome.has_side_effects && !is_likely_cause(effect.entry)) return;

    if (is_fault(effect.entry) && outcome.is_similar) without_effect_.insert(effect.entry);
    if (outcome.removes_symptom && !outcome.has_side_effects) needed_.push_back(text_of(effect.entry));
    if (effect.kind == EntryEffect::Kind::moves_masked) add_joint_effect(effect);
    add_single_effect(effect);
  }

  Blame finish() const {
    if (has_untested_cause_) return {.needed = needed_, .statements = {}};
    return {.needed = needed_, .statements = ordered_statements(), .without_effect = without_effect_};
  }

 private:
  bool is_blamed(std::size_t entry) const { return finding_.entries.contains(entry); }
  bool is_fault(std::size_t entry) const { return scenario_.timeline[entry].verb().fault; }
  bool is_likely_cause(std::size_t entry) const { return is_blamed(entry) || is_fault(entry); }

  bool leaves_nothing(const RemovalOutcome& outcome) const {
    return symptom_.expectation ? outcome.removes_symptom : *outcome.remaining == 0;
  }

  // Any change of a run moves the metric a little. If the finding does not blame the entry, a wait must therefore fall
  // by more than a fifth, and a count by more than half.
  bool falls_notably(const EntryEffect& effect) const {
    if (effect.kind != EntryEffect::Kind::moves) return false;
    const std::int64_t fall = symptom_.original_amount - *effect.without_entry.remaining;
    if (is_blamed(effect.entry)) return fall > 0;
    const std::int64_t fifth = symptom_.original_amount / 5, half = symptom_.original_amount / 2;
    return fall > (is_time(symptom_.kind) ? fifth : half);
  }

  void add_single_effect(const EntryEffect& effect) {
    const std::size_t entry = effect.entry;
    const RemovalOutcome& outcome = effect.without_entry;
    const bool is_blamed_without_effect = is_blamed(entry) && effect.kind == EntryEffect::Kind::none;
    const bool has_value = symptom_.metric || !outcome.expectation_value.empty();
    if (leaves_nothing(outcome))
      essential_entries_.insert(entry);
    else if (falls_notably(effect))
      notable_effects_.push_back(value_without("why.falls", {entry}, outcome));
    else if (is_blamed_without_effect && symptom_.metric)
      notable_effects_.push_back(value_without("why.no-effect", {entry}, outcome));
    else if (is_likely_cause(entry) && has_value)
      minor_effects_.push_back(value_without("why.without", {entry}, outcome));
  }

  // Two entries can mask each other. Their set gets only one statement.
  void add_joint_effect(const EntryEffect& effect) {
    if (*effect.without_entry_and_others.remaining >= symptom_.original_amount) return;
    EntrySet entries = effect.others;
    entries.insert(effect.entry);
    if (!joint_sets_.insert(entries).second) return;
    const std::vector<std::string> masked_entry{text_of(effect.entry)};
    joint_effects_.push_back(
        value_without("why.together", entries, effect.without_entry_and_others).set({"entry", masked_entry}));
  }

  std::vector<Message> ordered_statements() const {
    std::vector<Message> statements;
    if (!essential_entries_.empty())
      statements.push_back(
          message_about_entries(essential_entries_.size() == 1 ? "why.needs" : "why.needs-each", essential_entries_));
    for (const Message& statement : notable_effects_) statements.push_back(statement);
    if (statements.empty() && joint_effects_.empty()) return {};
    for (const Message& statement : minor_effects_) statements.push_back(statement);
    for (const Message& statement : joint_effects_) statements.push_back(statement);
    return statements;
  }

  std::string text_of(std::size_t entry) const { return entry_text(scenario_, scenario_.timeline[entry]); }

  // The message `id` with the arguments that name these entries.
  Message message_about_entries(std::string_view id, const EntrySet& entries) const {
    std::vector<std::string> texts, names;
    for (const std::size_t entry : entries) {
      texts.push_back(text_of(entry));
      names.push_back(entry_name(scenario_, scenario_.timeline[entry]));
    }
    return {id, {{"entries", texts}, {"names", names}}};
  }

  // Says how much of the symptom is left without these entries. For a failed expectation, the message gives the value
  // of the expectation instead of the metric, as the rest of the answer does.
  Message value_without(std::string_view id, const EntrySet& entries, const RemovalOutcome& outcome) const {
    const Message left = amount_message(symptom_.kind, *outcome.remaining);
    return message_about_entries(id, entries)
        .set({"metric", symptom_.metric.expression()})
        .set({"before", amount_message(symptom_.kind, symptom_.original_amount)})
        .set({"left", left})
        .set({"value", outcome.expectation_value.empty() ? left.text() : outcome.expectation_value});
  }

  const Scenario& scenario_;
  const Symptom& symptom_;
  const Finding& finding_;

  // These become the members of Blame with the same names.
  std::vector<std::string> needed_;
  EntrySet without_effect_;

  // These become the statements.
  EntrySet essential_entries_;  // nothing of the symptom remains if any of them is left out
  std::vector<Message> notable_effects_;
  std::vector<Message> minor_effects_;  // they are stated only beside other statements
  std::vector<Message> joint_effects_;

  std::set<EntrySet> joint_sets_;    // the sets that `joint_effects_` is about
  bool has_untested_cause_ = false;  // the rerun without a fault or a blamed entry did not finish
};

}  // namespace

Blame report_blame(const Scenario& scenario, const Symptom& symptom, const Finding& finding,
                   const std::vector<EntryEffect>& effects) {
  BlameReport report{scenario, symptom, finding};
  for (const EntryEffect& effect : effects) report.add(effect);
  return report.finish();
}

}  // namespace kafkasim::sim
