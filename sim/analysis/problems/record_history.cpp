// Turns the reasons of a finding, which lead from the symptom to its root, into the history of its records.
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// Whether the id begins with one of the prefixes, which are separated by spaces.
bool has_id_prefix(std::string_view id, std::string_view prefixes) {
  for (std::size_t begin = 0, end = 0; begin < prefixes.size(); begin = end + 1) {
    end = std::min(prefixes.find(' ', begin), prefixes.size());
    if (id.starts_with(prefixes.substr(begin, end - begin))) return true;
  }
  return false;
}

bool has_step(const std::vector<Message>& steps, std::string_view prefixes) {
  for (const Message& step : steps)
    if (has_id_prefix(step.id(), prefixes)) return true;
  return false;
}

// The steps in the order of time. The empty row stands for all other steps, which keep their order.
constexpr std::string_view kHistoryOrder[] = {
    "reason.output-first store.changelog-first loss.acks- loss.only-in-sync loss.appended",
    ("loss.last-in-sync loss.not-leader-yet decision.activity slow.one- slow.records reason.failing-offset "
     "reason.failing-record reason.share.processing-failed reason.share.too-many-records reason.partitions-added"),
    "",
    ("copy.late-request copy.resent reason.share.delivery-limit reason.stopped-after reason.stored-out-of-order "
     "reason.no-seek-after-abort reason.share.offsets-reused"),
    "copy.repeats-older-records",
    "copy.not-idempotent"};

std::size_t place_in_history(const Message& step) {
  std::size_t others = 0;
  for (std::size_t i = 0; i < std::size(kHistoryOrder); ++i) {
    if (has_id_prefix(step.id(), kHistoryOrder[i])) return i;
    if (kHistoryOrder[i].empty()) others = i;
  }
  return others;
}

// A fault is part of a history only beside a step that proves its effect on the records.
struct FaultStep {
  std::string_view steps, faults;  // prefixes of ids; those of faults lack "impairment."
  enum class Place : std::uint8_t { before, instead, after } place;
  bool names_host;        // the step must name the host of the fault
  std::string_view id{};  // of the sentence around the fault
};
constexpr std::string_view kEndingFaults = "crashed power-lost shut-down halted exited";
constexpr std::string_view kStoppingFaults = "crashed power-lost shut-down halted exited frozen";
constexpr std::string_view kSilencingFaults = "crashed power-lost shut-down halted exited frozen partitioned sleeping";
constexpr FaultStep kFaultSteps[] = {
    {"loss.not-flushed", "power-lost", FaultStep::Place::instead, true, "history.before-flush"},
    {"loss.never-appended", kStoppingFaults, FaultStep::Place::instead, true, "history.before-append"},
    {"loss.never-appended", "partitioned messages-dropped", FaultStep::Place::before, false},
    {"loss.not-replicated", kStoppingFaults, FaultStep::Place::before, true, "history.follower-stopped"},
    {"loss.not-replicated", "partitioned messages-held", FaultStep::Place::before, false, "history.not-fetched"},
    {"loss.not-replicated", kStoppingFaults, FaultStep::Place::before, false, "history.before-fetch"},
    {"loss.unclean-election loss.requested-unclean-election", kEndingFaults, FaultStep::Place::before, false},
    {"loss.led-without loss.joined-without reason.one-replica position.offsets-lost reason.group-lost",
     "data-lost log-damaged power-lost", FaultStep::Place::before, false},
    {"copy.appended-before", kEndingFaults, FaultStep::Place::after, true, "history.before-response"},
    {"decision.member_session_expired decision.client_session_expired decision.poll_interval_exceeded "
     "decision.member_rejoin_timed_out reason.share.lock-expired reason.share.connection-closed "
     "reason.share.session-closed queue.unacknowledged",
     kSilencingFaults, FaultStep::Place::before, true},
    {"reason.committed-first reason.auto-commit reason.offset-stored reason.share.accepted-first", kEndingFaults,
     FaultStep::Place::after, false, "history.before-processing"},
    {"reason.offsets-first reason.deduplicated", kEndingFaults, FaultStep::Place::after, false,
     "history.before-output"},
    {"position.closed-in-rebalance position.committed position.never-committed", kEndingFaults,
     FaultStep::Place::before, false, "history.before-commit"},
    {"finding.never-sent", kEndingFaults, FaultStep::Place::before, false},
    {"queue.", kSilencingFaults, FaultStep::Place::after, true},
};

bool step_names_host(const Message& step, const Message& fault) {
  const MessageArgument* host = fault.find("host");
  for (const MessageArgument& argument : step.arguments())
    if (host != nullptr && std::count(argument.names.begin(), argument.names.end(), host->names.front()) > 0)
      return true;
  return false;
}

Message with_arguments_of(const Message& source, Message message) {
  for (const MessageArgument& argument : source.arguments()) message.set(argument);
  return message;
}

// The template "history.ID" replaces the template ID. It omits the values that differ between partitions.
Message history_wording(const Message& step) {
  if (step.id() == "decision.activity") return step.find("activity")->messages.front();
  std::string id = "history." + std::string{step.id()};
  if (const MessageArgument* policy = step.find("policy")) id += "." + policy->names.front();
  return find_template(id) == nullptr ? step : with_arguments_of(step, Message{id});
}

class RecordHistory {
 public:
  explicit RecordHistory(const Finding& finding) : finding_{finding} {
    for (const Message& clause : finding.explanation.reasons) {
      if (names_fault(clause))
        faults_.push_back(clause);
      else if (finding.explanation.observation_of(clause) != nullptr)
        add_state(clause);
      else if (clause.id() != "position.rest-in-log")  // see complete_record_parts()
        steps_.push_back(clause);
    }
    if (finding.kind == SymptomKind::errors) faults_.clear();  // no step proves which fault caused an error
    stable_order(steps_, [](const Message& a, const Message& b) { return place_in_history(a) < place_in_history(b); });
  }

  std::vector<Message> sentences() {
    const Message& symptom = finding_.symptom;
    const bool is_step = find_template("history." + std::string{symptom.id()}) != nullptr;
    if (is_step) steps_.insert(finding_.kind == SymptomKind::failed ? steps_.begin() : steps_.end(), symptom);
    if (symptom.id() == "finding.output-missing" && has_step(steps_, "loss."))
      history_.emplace_back("history.output-lost");
    for (const Message& step : steps_) add_step(step);
    // These faults are the whole cause: a client did not run, or the last copy was destroyed.
    for (const Message& fault : faults_)
      if (steps_.empty() ? finding_.explanation.cause != Cause::unknown
                         : finding_.kind == SymptomKind::lost && fault.id() == "impairment.data-lost")
        history_.push_back(fault);
    // A wait has no other state if its requests cannot pass a network partition.
    if (finding_.kind == SymptomKind::failed && has_step(faults_, "impairment.partitioned") && faults_.size() == 1 &&
        has_id_prefix(steps_.empty() ? "" : steps_.back().id(), "decision.batch_expired decision.message_timed_out"))
      history_.push_back(with_arguments_of(faults_.front(), {"history.isolated"}));
    if (const MessageArgument* fatal = symptom.find("fatal"); is_step && fatal != nullptr)
      history_.push_back(history_wording(fatal->messages.front()));
    return std::move(history_);
  }

 private:
  // The times of a state are those of one record's wait, so the history omits them.
  void add_state(const Message& state) {
    for (Message& known : steps_)
      if (known.absorb(state)) return;
    steps_.push_back(state);
  }

  void add_step(const Message& step) {
    Message sentence = history_wording(step);
    if (is_state(step) && !finding_.explanation.observations.empty() && !has_step(history_, "history.while-waiting"))
      sentence = {"history.while-waiting", {{"state", step}}};
    const bool resumes = step.id() == "position.committed" || step.id() == "position.never-committed";
    const bool removed = has_step(history_, "decision.member_ decision.poll_interval decision.client_session");
    if (resumes && has_step(history_, "decision.")) faults_.clear();  // the decision has caused the redelivery
    if (resumes && removed) history_.emplace_back("history.lost-partitions");
    std::vector<Message> after;
    for (const FaultStep& row : kFaultSteps)
      for (std::size_t i = 0; i < faults_.size() && has_id_prefix(step.id(), row.steps); ++i) {
        if (!proves(row, step, faults_[i])) continue;
        const Message fault = std::exchange(faults_[i], {});
        const bool is_told = row.id == "history.before-fetch" && has_step(history_, kNotFetched);
        (row.place == FaultStep::Place::after ? after : history_)
            .push_back(row.id.empty() || is_told ? fault : with_arguments_of(step, {row.id, {{"fault", fault}}}));
        if (row.place == FaultStep::Place::instead) sentence = {};
      }
    std::erase(faults_, Message{});
    if (step.id() == "loss.not-replicated" && has_step(history_, kNotFetched))
      sentence = with_arguments_of(step, {"loss.led-without"});
    if (sentence) history_.push_back(sentence);
    history_.insert(history_.end(), after.begin(), after.end());
  }

  static bool proves(const FaultStep& row, const Message& step, const Message& fault) {
    if (!fault || !has_id_prefix(fault.id().substr(fault.id().find('.') + 1), row.faults)) return false;
    // A leader that is isolated only from other machines still serves the follower.
    if (const MessageArgument* peers = fault.find("peers");
        row.id == "history.not-fetched" && peers != nullptr && !step_names_host(step, fault))
      return std::count(peers->names.begin(), peers->names.end(), step.find("leader")->names.front()) > 0;
    return !row.names_host || step_names_host(step, fault);
  }

  static constexpr std::string_view kNotFetched = "history.follower-stopped history.not-fetched history.before-fetch";

  const Finding& finding_;
  std::vector<Message> steps_, faults_, history_;
};

// Some figures count records that are no symptom of their own. The definition of the figure explains them.
std::string_view history_of_remainder(const Result& result, const Problem& problem) {
  std::int64_t resent = 0, in_flight = 0;
  for (const auto& [name, figures] : result.records) {
    if (!matches_client(name, problem.client) || figures.outside) continue;
    resent += figures["failed_in_log"] - figures.uncertain;
    in_flight += problem.parts.empty() ? figures["indeterminate"] : figures.under_way;
  }
  if (problem.metric == "failed_in_log" && resent == problem.unexplained) return "history.stored-by-resend";
  if (problem.metric == "indeterminate" && in_flight > 0) return "history.in-flight";
  const DeliveryFigures* group = find_figures(result.delivery, problem.client);
  if (group == nullptr) return "";
  if (problem.metric == "given_up" && problem.total - group->abandoned == problem.unexplained)
    return "history.skipped-and-processed";
  return problem.metric == "processed_again" && (*group)["redelivered"] == 0 ? "history.several-offsets" : "";
}

// How many indeterminate records are in the log. Empty if the figures do not determine that.
Message indeterminate_in_log(const Result& result, const Problem& problem) {
  std::int64_t count = 0, total = 0;
  for (const auto& [name, figures] : result.records) {
    if (!matches_client(name, problem.client)) continue;
    if (figures.outside || figures["removed"] > 0) return {};
    count += figures["sent"] - figures["acked"] - figures["lost_unacked"] - figures["failed_in_log"];
    total += figures["indeterminate"];
  }
  if (total != problem.total || count < 0 || count > total) return {};
  return {"history.indeterminate-in-log", {{"count", count}, {"total", total}}};
}

}  // namespace

std::vector<Message> record_history(const Finding& finding) { return RecordHistory{finding}.sentences(); }

void complete_record_parts(const Result& result, Problem& problem) {
  const bool has_remainder = problem.unexplained > 0;
  if (has_remainder) {
    if (const std::string_view id = history_of_remainder(result, problem); !id.empty())
      problem.parts.push_back(
          {std::exchange(problem.unexplained, 0), {}, {Message{id}}, {kStart, kStart + result.simulated}});
  }
  if (problem.metric == "indeterminate")
    if (const Message stored = indeterminate_in_log(result, problem))
      for (ProblemPart& part : problem.parts) part.reasons.push_back(stored);
  if (has_remainder) return;
  std::int64_t records = 0, count = 0;
  for (const ProblemPart& part : problem.parts)
    for (const std::size_t index : part.findings) {
      const Finding& finding = result.findings[index];
      if (!has_id_prefix(finding.symptom.id(), "finding.redelivered finding.share.redelivered") &&
          !has_step(finding.explanation.reasons, "position.partly-deleted position.deleted-unread"))
        return;
      records += finding.amount;
      count += finding.part;
    }
  if (count == 0 || records != problem.total) return;
  // A removed member can finish records after their redelivery. Only the table's figure includes those.
  if (const DeliveryFigures* group = find_figures(result.delivery, problem.client);
      problem.kind == SymptomKind::duplicated && group != nullptr && count < records &&
      (*group)["processed_again"] > count)
    return;
  const Message total{problem.kind != SymptomKind::duplicated ? "history.still-in-log"
                      : count == records                      ? "history.all-processed"
                                                              : "history.processed",
                      {{"count", count}, {"total", records}}};
  for (ProblemPart& part : problem.parts) part.reasons.push_back(total);
}

}  // namespace kafkasim::sim
