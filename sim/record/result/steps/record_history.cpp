#include "sim/record/result/steps/record_history.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {
namespace {

// The sentence around a fault, by its effect.
constexpr std::pair<FaultEffect, std::string_view> kEffectWordings[] = {
    {FaultEffect::before_flush, "history.before-flush"},
    {FaultEffect::before_append, "history.before-append"},
    {FaultEffect::follower_stopped, "history.follower-stopped"},
    {FaultEffect::fetches_blocked, "history.not-fetched"},
    {FaultEffect::fetches_delayed, "history.fetched-late"},
    {FaultEffect::before_fetch, "history.before-fetch"},
    {FaultEffect::before_response, "history.before-response"},
    {FaultEffect::before_processing, "history.before-processing"},
    {FaultEffect::before_output, "history.before-output"},
    {FaultEffect::before_commit, "history.before-commit"},
    {FaultEffect::isolated, "history.isolated"}};

// The clause in the template "history.ID", or an empty message without such a template.
Message reworded_for_history(const Message& clause) {
  const MessageArgument* policy = clause.find("policy");
  return clause.reworded("history", policy == nullptr ? "" : policy->names.front());
}

class RecordHistory {
 public:
  explicit RecordHistory(const Finding& finding) : finding_{finding}, explanation_{finding.explanation} {}

  std::vector<Message> sentences() && {
    if (finding_.type() == FindingType::output_missing && explanation_.find(StepKind::acknowledged) != nullptr)
      history_.emplace_back("history.output-lost");
    for (const FindingStep& step : explanation_.steps) {
      if (step.is_fault())
        add_fault(step);
      else if (step.is_state() && explanation_.has_observations())
        add_state(step);
      else
        add_step(step);
    }
    // Some statements say more than the problem that counts their records.
    if (const Message ending = reworded_for_history(finding_.symptom)) {
      history_.push_back(ending);
      if (const MessageArgument* fatal = finding_.symptom.find("fatal"))
        history_.push_back(history_wording(fatal->messages.front()));
    }
    return std::move(history_);
  }

 private:
  bool has_told(StepKind kind) const { return std::find(told_.begin(), told_.end(), kind) != told_.end(); }

  void add_fault(const FindingStep& fault) {
    const FindingStep* proof = explanation_.find(fault.proof);
    if (fault.effect == FaultEffect::none || proof == nullptr) return;  // the checker can remove the proof
    // Only the first fault says that the next leader lacked the records.
    const bool is_told = fault.effect == FaultEffect::before_fetch && has_told(StepKind::not_replicated);
    Message sentence = fault.clause;
    for (const auto& [effect, id] : kEffectWordings)
      if (effect == fault.effect && !is_told) {
        sentence = (effect == FaultEffect::isolated ? fault : *proof).clause.with_template(id);
        sentence.set({"fault", fault.clause});
        if (effect != FaultEffect::fetches_delayed) told_.push_back(proof->kind);
      }
    if (history_.empty() || !history_.back().absorb(sentence)) history_.push_back(std::move(sentence));
  }

  // The times of a state are those of one record's wait, so the history omits them.
  void add_state(const FindingStep& state) {
    if (!has_told(StepKind::state)) {
      told_.push_back(StepKind::state);
      first_state_ = history_.size();
      history_.push_back({"history.while-waiting", {{"state", state.clause}}});
      return;
    }
    INVARIANT(first_state_ < history_.size(), "the history has its first state");
    if (Message first = history_[first_state_].find("state")->messages.front(); first.absorb(state.clause))
      return void(history_[first_state_].set({"state", first}));
    for (Message& known : history_)
      if (known.absorb(state.clause)) return;
    history_.push_back(state.clause);
  }

  void add_step(const FindingStep& step) {
    using enum StepKind;
    if (step.is(still_in_log)) return;  // only the whole problem has its count
    if ((step.is(not_flushed) || step.is(never_appended)) && has_told(step.kind)) return;
    if (step.is(appended) && explanation_.find(former_leader) != nullptr) return;
    if (step.is(resumed) && was_removed_) history_.emplace_back("history.lost-partitions");
    was_removed_ = was_removed_ || ends_membership(step.decision);
    if (step.is(activity))
      history_.push_back(step.clause.find("activity")->messages.front());
    else if (step.is(not_replicated) && has_told(not_replicated))
      history_.push_back(step.clause.with_template("loss.led-without"));
    else
      history_.push_back(history_wording(step.clause));
  }

  const Finding& finding_;
  const Explanation& explanation_;
  std::vector<Message> history_;
  std::vector<StepKind> told_;  // the sentence of a fault or of a state has stated these
  std::size_t first_state_ = 0;
  bool was_removed_ = false;
};

}  // namespace

Message history_wording(const Message& clause) {
  Message reworded = reworded_for_history(clause);
  if (!reworded) reworded = clause;
  return reworded;
}

bool ends_membership(Decision decision) {
  using enum Decision;
  return decision == member_left || decision == member_session_expired || decision == member_rejoin_timed_out ||
         decision == member_join_timed_out || decision == member_sync_timed_out || decision == member_replaced ||
         decision == member_rejected || decision == member_revocation_timed_out || decision == member_fenced ||
         decision == poll_interval_exceeded || decision == client_session_expired;
}

bool follows_silence(Decision decision) {
  return decision == Decision::member_session_expired || decision == Decision::client_session_expired ||
         decision == Decision::poll_interval_exceeded || decision == Decision::member_rejoin_timed_out;
}

std::vector<Message> record_history(const Finding& finding) { return RecordHistory{finding}.sentences(); }

}  // namespace kafkasim::sim
