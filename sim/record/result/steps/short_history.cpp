#include "sim/record/result/steps/short_history.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace short_histories {

// The two sentences with the highest priority remain. A minor one remains only if there is no other.
enum class Priority : std::uint8_t { none, minor, background, fact, mechanism, cause };

struct Sentence {
  Message message;
  Priority priority = Priority::none;
};

Message shortened(const Message& clause) {
  const MessageArgument* policy = clause.find("policy");
  Message wording = clause.reworded("short");
  if (!wording && policy != nullptr) wording = clause.reworded("short", policy->names.front());
  if (!wording) wording = clause;
  return wording;
}

// A fault with such an effect has a sentence of its own. Any other one joins the step that proves its effect.
std::string_view own_sentence(FaultEffect effect) {
  using enum FaultEffect;
  return effect == before_commit       ? "short.before-commit"
         : effect == before_processing ? "short.before-processing"
         : effect == before_output     ? "short.before-output"
                                       : "";
}

// Otherwise the records would be lost with acks=all and a full ISR too.
bool depends_on_acknowledgement(const Explanation& loss) {
  using enum Cause;
  return loss.cause == acked_by_leader_alone || loss.cause == acked_by_the_socket || loss.cause == zombie_leader ||
         loss.cause == isr_shrunk_to_one || loss.find(StepKind::never_appended) != nullptr;
}

// The first decision with which a member loses its partitions, or null.
const FindingStep* first_removal(const Explanation& explanation) {
  for (const FindingStep& step : explanation.steps)
    if (ends_membership(step.decision)) return &step;
  return nullptr;
}

class ShortHistory {
 public:
  explicit ShortHistory(const Finding& finding)
      : finding_{finding}, explanation_{finding.explanation}, told_(explanation_.steps.size()) {}

  std::vector<Message> sentences() && {
    if (finding_.type() == FindingType::output_missing && explanation_.find(StepKind::acknowledged) != nullptr)
      add({"history.output-lost"}, Priority::cause);
    // A timeout has the causes of its wait. Any other history needs its own steps first, and names no cause alone.
    const bool is_timeout = (finding_.kind == SymptomKind::failed || finding_.kind == SymptomKind::errors) &&
                            explanation_.find(StepKind::outcome) == nullptr;
    for (const FindingStep& cause : finding_.causes)
      if (is_timeout || finding_.causes.size() == 1)
        add(for_all_partitions(cause.clause), is_timeout ? Priority::cause : Priority::fact);
    // A step takes the others that it can tell, before they get their own sentences.
    std::vector<std::vector<Sentence>> by_step;
    for (const FindingStep& step : explanation_.steps) by_step.push_back(sentences_of(step));
    // A retry has no time of its own, and it follows the append that got no response.
    const FindingStep *const first = explanation_.steps.data(), *const retry = explanation_.find(StepKind::retried);
    if (const FindingStep* append = explanation_.find(StepKind::unanswered_append);
        retry != nullptr && append != nullptr && retry < append)
      by_step[static_cast<std::size_t>(retry - first)].swap(by_step[static_cast<std::size_t>(append - first)]);
    for (std::size_t i = 0; i < by_step.size(); ++i) {
      const FindingStep& step = explanation_.steps[i];
      if (step.is_fault() && !told_[i]) add_faults(step);
      for (const Sentence& sentence : by_step[i])
        if (!told_[i]) add(sentence.message, sentence.priority);
    }
    add(finding_.symptom.reworded("short"), Priority::mechanism);
    return selection();
  }

 private:
  void add(const Message& message, Priority priority) {
    if (message && priority != Priority::none) sentences_.push_back({message, priority});
  }

  // The causes are those of one wait. The records of other partitions can have waited for something else.
  Message for_all_partitions(const Message& cause) const {
    const MessageArgument* named = cause.find("partition");
    const bool has_others = named != nullptr && named->names.size() < finding_.partition_names.size();
    return has_others && finding_.causes.size() == 1 ? Message{"short.example", {{"cause", cause}}} : cause;
  }

  // Among equals, the first and the last sentence remain: how the history begins, and how it ends.
  std::vector<Message> selection() const {
    if (sentences_.empty()) return {};
    const Sentence *first = sentences_.data(), *second = nullptr;
    for (const Sentence& sentence : sentences_)
      if (sentence.priority > first->priority) first = &sentence;
    for (const Sentence& sentence : sentences_)
      if (&sentence != first && (second == nullptr || sentence.priority >= second->priority)) second = &sentence;
    if (second == nullptr || second->priority == Priority::minor) return {first->message};
    return {std::min(first, second)->message, std::max(first, second)->message};
  }

  // Returns false if another sentence has the step already.
  bool take(const FindingStep& step) {
    const auto index = static_cast<std::size_t>(&step - explanation_.steps.data());
    if (told_[index]) return false;
    told_[index] = true;
    return true;
  }

  // The other steps of a wait are no causes, but only facts of the same time.
  Priority priority_of(const FindingStep& step) const {
    using enum StepKind;
    if (step.is_fault() || step.is(appended) || step.is(still_in_log) || step.is(activity) ||
        (step.is_state() && has_wait_))
      return Priority::none;
    if (step.is(acknowledged)) {
      // With a second in-sync replica, the loss of one broker's data would have lost no record.
      const bool was_alone =
          explanation_.cause != Cause::only_one_copy && step.clause.has_template_of({"loss.only-in-sync"});
      return was_alone || explanation_.find(unclean_election) != nullptr ? Priority::fact : Priority::none;
    }
    const bool is_plain = step.is(fact) || step.is(event) || step.is(premise) || step.is(resumed) || step.is_state();
    if (step.clause.reworded("minor")) return Priority::minor;
    if (ends_membership(step.decision) && !has_wait_) return &step == removal_ ? Priority::cause : Priority::none;
    if (removal_ != nullptr && is_plain && !step.is(resumed) && !step.leads()) return Priority::none;
    // This step connects a wrong count with the records that the other steps are about.
    if (step.leads() && (finding_.type() == FindingType::overcounted || finding_.type() == FindingType::undercounted))
      return Priority::cause;
    if (has_wait_ && (is_plain || step.is(decision)) && !step.leads() && !is_expiry(step)) return Priority::none;
    return is_plain && !step.leads() ? Priority::fact : Priority::mechanism;
  }

  static bool is_expiry(const FindingStep& step) {
    return step.decision == Decision::batch_expired || step.decision == Decision::message_timed_out;
  }

  // Takes the faults whose effect this step proves, as one clause for each kind. `effect` selects some of them.
  std::vector<Message> take_faults(StepKind proof, bool (*selects)(FaultEffect)) {
    std::vector<Message> faults;
    for (const FindingStep& fault : explanation_.steps)
      if (fault.is_fault() && fault.proof == proof && selects(fault.effect)) take_fault(fault, "short.fault", faults);
    return faults;
  }

  void take_fault(const FindingStep& fault, std::string_view id, std::vector<Message>& faults) {
    if (!take(fault)) return;
    const Message verb = fault.clause.reworded("verb");
    const Message clause = verb ? Message{id, {*fault.clause.find("host"), {"verb", verb}}} : shortened(fault.clause);
    for (Message& known : faults)
      if (known.absorb(clause)) return;
    faults.push_back(clause);
  }

  // The faults with the same effect share a sentence, so that none of them is named alone.
  void add_faults(const FindingStep& first) {
    const bool is_proven = first.effect != FaultEffect::none && explanation_.find(first.proof) != nullptr;
    if (!is_proven && (has_wait_ || has_property(explanation_.cause, CauseProperty::moves_position))) return;
    if (first.effect == FaultEffect::isolated && !finding_.causes.empty()) return;  // the cause names that fault
    const std::string_view id = is_proven ? own_sentence(first.effect) : "";
    std::vector<Message> faults;
    for (const FindingStep& fault : explanation_.steps)
      if (fault.is_fault() && fault.effect == first.effect) take_fault(fault, id.empty() ? "short.fault" : id, faults);
    add(conjunction(faults), is_proven ? Priority::cause : Priority::background);
  }

  // What kept a member from its poll(), its heartbeat or its acknowledgement. A later step is more exact than an
  // earlier one.
  Message take_activity(const FindingStep& removal) {
    const bool is_reason = removal.decision == Decision::poll_interval_exceeded ||
                           removal.decision == Decision::member_rejoin_timed_out || removal.is(StepKind::released) ||
                           explanation_.cause == Cause::no_heartbeat_in_handler;
    Message verb;
    for (const FindingStep& step : explanation_.steps) {
      const Message& clause =
          step.is(StepKind::activity) ? step.clause.find("activity")->messages.front() : step.clause;
      const Message own = step.is_fault() || step.is_state() ? Message{} : clause.reworded("verb");
      if (!own) continue;
      take(step);
      if (is_reason && (step.hosts.empty() || step.hosts == removal.hosts)) verb = own;
    }
    return verb;
  }

  void take_asides(Message& sentence) {
    if (!sentence.lists("aside")) return;
    std::vector<Message> asides;
    for (const FindingStep& step : explanation_.steps)
      if (const Message aside = step.clause.reworded("aside");
          aside && (!step.is(StepKind::acknowledged) || depends_on_acknowledgement(explanation_)) && take(step))
        asides.push_back(aside);
    sentence.set({"aside", asides});
  }

  // The step with its faults. Those of its own machine do not repeat the name.
  Sentence compose(const FindingStep& step, Message sentence, std::vector<Message> faults, Priority priority) {
    if (!faults.empty()) priority = Priority::cause;
    take_asides(sentence);
    std::vector<Message> verbs;
    for (const Message& fault : faults)
      if (fault.find("verb") != nullptr && sentence.lists("verb") &&
          std::ranges::is_permutation(step.host_names, fault.find("host")->names))
        verbs.push_back(fault.find("verb")->messages.front());
    if (verbs.size() == faults.size())
      faults.clear();
    else
      verbs.clear();
    if ((step.is(StepKind::decision) || step.is(StepKind::released)) && sentence.lists("verb"))
      verbs.push_back(take_activity(step));
    if (sentence.lists("verb")) sentence.set({"verb", verbs});
    if (sentence.lists("fault")) return {sentence.set({"fault", conjunction(faults)}), priority};
    faults.push_back(sentence);
    return {conjunction(faults), priority};
  }

  static bool joins_step(FaultEffect effect) { return effect != FaultEffect::none && own_sentence(effect).empty(); }
  static bool is_of_leader(FaultEffect effect) { return effect == FaultEffect::before_fetch; }
  static bool is_of_follower(FaultEffect effect) { return joins_step(effect) && !is_of_leader(effect); }

  // One sentence says why the next leader lacked the records, and the other one that it took over.
  std::vector<Sentence> missed_replication(const FindingStep& step) {
    const std::vector<Message> of_follower = take_faults(step.kind, is_of_follower);
    const std::vector<Message> of_leader = take_faults(step.kind, is_of_leader);
    const bool is_leader_alone = of_follower.empty() && !of_leader.empty();
    return {compose(step, step.clause.with_template(is_leader_alone ? "short.before-fetch" : "short.not-fetched"),
                    is_leader_alone ? of_leader : of_follower, Priority::cause),
            compose(step, step.clause.with_template("short.loss.led-without"),
                    is_leader_alone ? of_follower : of_leader, Priority::mechanism)};
  }

  std::vector<Sentence> sentences_of(const FindingStep& step) {
    const Priority priority = priority_of(step);
    if (priority == Priority::none) return {};
    if (step.is(StepKind::not_replicated)) return missed_replication(step);
    if (step.is(StepKind::resumed)) {
      for (const FindingStep& other : explanation_.steps)
        if (other.effect == FaultEffect::before_commit) return {};
      if (removal_ != nullptr && finding_.kind == SymptomKind::duplicated)
        return {{{"short.not-committed"}, Priority::mechanism}};
    }
    Message sentence = priority == Priority::minor ? step.clause.reworded("minor") : shortened(step.clause);
    std::vector<Message> faults;
    if (!step.is(StepKind::decision) || follows_silence(step.decision)) faults = take_faults(step.kind, joins_step);
    // Such a fact says what role the machine of a fault had.
    for (const FindingStep& fault : explanation_.steps)
      if (step.is(StepKind::fact) && sentence.lists("verb") && fault.is_fault() && fault.hosts == step.hosts)
        take_fault(fault, "short.fault", faults);
    // An unclean election also needs a fault of the followers, which is unknown. And any failure can cause a retry.
    if (step.is(StepKind::unclean_election) || step.is(StepKind::retried)) faults.clear();
    return {compose(step, std::move(sentence), std::move(faults), priority)};
  }

  const Finding& finding_;
  const Explanation& explanation_;
  const bool has_wait_ = explanation_.is_sampled;
  const FindingStep* const removal_ = first_removal(explanation_);
  std::vector<bool> told_;  // for each step, whether the sentence of another one has it
  std::vector<Sentence> sentences_;
};

}  // namespace short_histories

std::vector<Message> short_history(const Finding& finding) {
  return short_histories::ShortHistory{finding}.sentences();
}

}  // namespace kafkasim::sim
