#include "sim/commands/apptest/bugs.hpp"

#include <algorithm>

#include "sim/commands/apptest/cures.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::apptest {
namespace {

constexpr std::pair<std::string_view, Cure> kBugRows[] = {{"lost", Cure::acks},
                                                          {"weak-acks", Cure::acks},
                                                          {"duplicated", Cure::idempotence},
                                                          {"resent", Cure::none},
                                                          {"redelivered", Cure::none},
                                                          {"reordered", Cure::idempotence},
                                                          {"ignored-error", Cure::errors},
                                                          {"unfinished-send", Cure::flush},
                                                          {"missing", Cure::flush},
                                                          {"aborted-read", Cure::isolation},
                                                          {"uncommitted-read", Cure::isolation},
                                                          {"poll-timeout", Cure::poll},
                                                          {"unprocessed", Cure::commit},
                                                          {"skipped", Cure::reset},
                                                          {"unfinished-worker", Cure::none},
                                                          {"crashed", Cure::none},
                                                          {"hang", Cure::none},
                                                          {"failed", Cure::none},
                                                          {"check-failed", Cure::none}};

std::int64_t distinct_records(const ObservedApplication& of) { return of["stored"] - of["equal_copies"] + of["lost"]; }

class BugFinder {
 public:
  BugFinder(const Schedule& schedule, const Observed& run, const Baseline& baseline, const TestOptions& options)
      : schedule_{schedule}, run_{run}, baseline_{baseline}, options_{options} {}

  std::vector<Bug> find() {
    for (std::size_t i = 0; i < run_.applications.size(); ++i) {
      libraries_ = run_.applications[i].libraries;
      copies(i);
      missing(i);
      reads(run_.applications[i]);
    }
    libraries_ = reader().libraries;
    for (const ObservedGroup& group : run_.groups) commits(group);
    unfinished_worker();
    if (run_.fault_at) processes();
    check();
    std::erase_if(bugs_, [this](const Bug& bug) {
      return std::count(options_.ignored.begin(), options_.ignored.end(), bug.id) > 0;
    });
    return bugs_;
  }

 private:
  bool has_fault() const { return schedule_.name != kBaseline; }
  bool is_worker(const ObservedApplication& application) const {
    return !options_.processes.worker.empty() && application.name == kWorkerName;
  }
  const ObservedApplication& reader() const {
    return *std::max_element(run_.applications.begin(), run_.applications.end(),
                             [](const auto& a, const auto& b) { return a["received"] < b["received"]; });
  }
  // A check that fails does not report a fault.
  bool has_failed() const { return run_.timed_out || !run_.outcome.command.empty() || !run_.outcome.worker.empty(); }

  void set_cure(Bug* bug, const Message& general, Cure cure) const {
    if (bug != nullptr) bug->cure = general.text() + (cure == Cure::none ? "" : " " + library_cure(cure, libraries_));
  }

  Bug* add_bug(const std::string& id, std::int64_t count, std::string evidence) {
    const auto* row =
        std::find_if(std::begin(kBugRows), std::end(kBugRows), [&id](const auto& known) { return known.first == id; });
    Bug& bug = bugs_.emplace_back(Bug{id, true, count, std::move(evidence)});
    set_cure(&bug, {"test.cure." + id}, row->second);
    return &bug;
  }

  // The evidence begins with the count. It goes on with the explanation that has the message id `explained_by`.
  Bug* add(const std::string& id, std::int64_t count, const std::string& of, const char* explained_by = "") {
    if (count <= 0) return nullptr;
    const auto reason = run_.reasons.find(explained_by);
    std::string evidence = say("test.evidence." + id, {{"count", count}, {"of", of}});
    if (reason != run_.reasons.end() && !reason->second.empty()) evidence += " " + reason->second;
    return add_bug(id, count, std::move(evidence));
  }

  Bug* add_ending(const std::string& id, const char* who, const std::string& outcome,
                  const std::vector<std::string>& output) {
    return add_bug(
        id, 1,
        say("test.evidence." + id, {{"who", Message{who}}, {"outcome", outcome}, {"output", last_words(output)}}));
  }

  static void guess(Bug* bug, Message confirmation) {
    if (bug == nullptr) return;
    bug->is_proven = false;
    bug->confirmation = std::move(confirmation);
  }

  // --- records ----------------------------------------------------------------------------------------------------

  // Without faults, the application writes a fixed number of records that all differ. This run has the same number.
  bool has_fixed_records(std::size_t index, std::int64_t equal) const {
    const ObservedApplication &first = baseline_.first.applications[index],
                              &second = baseline_.second.applications[index];
    return has_fault() && first["equal_records"] + second["equal_records"] + first["resent"] + second["resent"] == 0 &&
           first.written() == second.written() && run_.applications[index].written() - equal == first.written();
  }

  // Both runs without faults have written the same records, or the same number for each record that they have read.
  // Otherwise the output can depend on the timing, as with the cache of Kafka Streams.
  bool follows_from_input(std::size_t index) const {
    const ObservedApplication &first = baseline_.first.applications[index],
                              &second = baseline_.second.applications[index];
    const std::int64_t input = baseline_.first.input_of(index);
    return first["stored"] == second["stored"] && input == baseline_.second.input_of(index) &&
           input == run_.input_of(index) &&
           (first["content_hash"] == second["content_hash"] || (input > 0 && first["stored"] % input == 0));
  }

  bool reads_again(std::size_t index) const {
    const ObservedApplication& application = run_.applications[index];
    const auto has_refetched = [](const ObservedGroup& group) { return group["refetched"] > 0; };
    return has_fault() && application["received"] > 0 &&
           (application["received"] > std::max(baseline_.first.applications[index]["received"],
                                               baseline_.second.applications[index]["received"]) ||
            (&application == &reader() && std::any_of(run_.groups.begin(), run_.groups.end(), has_refetched)));
  }

  // `retried`: copies that look like retries with a new timestamp.
  void redelivered(std::size_t index, std::int64_t retried) {
    const ObservedApplication &application = run_.applications[index], &first = baseline_.first.applications[index];
    if (run_.input_of(index) > baseline_.first.input_of(index)) return;  // the input itself has duplicates
    const bool are_distinct = first["equal_copies"] + baseline_.second.applications[index]["equal_copies"] == 0;
    const std::int64_t again = std::max(are_distinct || options_.unique_records ? application["equal_copies"] : 0,
                                        follows_from_input(index) ? application["stored"] - first["stored"] : 0);
    Bug* bug = add("redelivered", again + retried, application.name);
    if (application["committed_transactions"] == 0) {
      if (!options_.unique_records) guess(bug, {"test.confirm.at-least-once"});
    } else if (application["commits_in_transactions"] == 0) {
      set_cure(bug, {"test.cure.redelivered-outside"}, Cure::offsets);
    } else {
      set_cure(bug, {"test.cure.redelivered-inside"}, Cure::none);
    }
  }

  // The retry of some libraries looks like an application that sends a record again. It never counts as a resend.
  void equal_records(std::size_t index, std::int64_t retried) {
    const ObservedApplication& application = run_.applications[index];
    const std::int64_t others =
        application["committed_transactions"] > 0 ? 0 : application["equal_records"];  // those may be aborted
    const bool is_fixed = has_fixed_records(index, others), is_sure = is_fixed || options_.unique_records;
    if (!is_sure && has_fault() && baseline_.first.applications[index]["equal_records"] > 0) return;
    const bool lacks_idempotence = application["lacks_idempotence"] != 0;
    const bool by_library = schedule_.kind == "lost-produce-response" ||  // no application has a timeout in it
                            (has_fault() && lacks_idempotence && may_renew_timestamps(libraries_));
    const std::int64_t count = retried + application["resent"] + (is_sure ? others : 0);
    Bug* bug =
        add(by_library ? "duplicated" : "resent", count, application.name, by_library ? "finding.duplicated" : "");
    if (bug == nullptr) return;
    if (!by_library && lacks_idempotence) set_cure(bug, {"test.cure.resent-without-idempotence"}, Cure::idempotence);
    if (is_fixed)
      bug->evidence += " " + say("test.evidence.distinct", {{"count", application.written() - others}});
    else if (!is_sure)
      guess(bug, {"test.confirm.unique-records"});
  }

  void copies(std::size_t index) {
    const ObservedApplication& application = run_.applications[index];
    const bool waits_for_all = application.acks == std::vector<std::string>{"all"};
    Bug* lost = add("lost", application["lost"], application.name, "finding.lost");
    if (waits_for_all && schedule_.kind.ends_with("-produce-response"))  // no broker fails in these
      set_cure(lost, {"test.cure.lost-in-retry"}, Cure::idempotence);
    else if (waits_for_all)
      set_cure(lost, {"test.cure.lost-with-acks-all"}, Cure::none);
    if (schedule_.kind == "lagging-followers" && application["lost"] == 0 && application["sent"] > 0 && !waits_for_all)
      guess(add("weak-acks", 1, application.name), {"test.confirm.replicas"});
    const std::int64_t proven =
        std::max<std::int64_t>(application["extra_copies"] - application["probable_retries"], 0);
    add("duplicated", proven, application.name, "finding.duplicated");
    if (reads_again(index))
      redelivered(index, application["extra_copies"] - proven);
    else if (application["received"] == 0 || run_.input_of(index) <= baseline_.first.input_of(index))
      equal_records(index, application["extra_copies"] - proven);
    if (application["duplicated"] == 0 && !reads_again(index))
      guess(add("reordered", application["reordered"], application.name, "finding.reordered"), {"test.confirm.order"});
  }

  // A command that fails has reported the fault. A worker that has not committed its input can still do the rest.
  void missing(std::size_t index) {
    const ObservedApplication& application = run_.applications[index];
    if (has_failed() || (is_worker(application) && !run_.has_finished_input())) return;
    const ObservedApplication &first = baseline_.first.applications[index],
                              &second = baseline_.second.applications[index];
    const auto count = [&](const ObservedApplication& of) {
      return is_worker(of) && first["equal_copies"] == 0 ? distinct_records(of) : of.written();
    };
    const bool is_stated = index == 0 && options_.records;
    const std::int64_t expected = is_stated ? *options_.records : std::min(count(first), count(second));
    const std::int64_t fewer = expected - count(application);
    const std::size_t before = bugs_.size();
    // With all records there, the application has sent other ones in the place of those that failed.
    if ((fewer > 0 && !(is_worker(application) && schedule_.kind.starts_with("kill-"))) || !has_fault()) {
      const std::int64_t usual = has_fault() ? first["abandoned_rejected"] : 0;
      Bug* rejected =
          add("ignored-error", application["abandoned_rejected"] - usual, application.name, "finding.real.unstored");
      if (fewer <= 0) guess(rejected, {"test.confirm.rejection"});
      add("unfinished-send", application["abandoned_unfinished"], application.name, "finding.real.unstored");
    }
    const bool is_sure = is_stated || (is_worker(application) && follows_from_input(index));
    if (bugs_.size() > before || (!is_sure && (index > 0 || is_worker(application) || count(first) != count(second))))
      return;
    Bug* bug = add("missing", fewer, application.name);
    if (bug == nullptr) return;
    bug->evidence += " " + say(is_stated ? "test.evidence.of-stated" : "test.evidence.of-baseline",
                               {{"written", count(application)}, {"expected", expected}});
    if (is_worker(application)) set_cure(bug, {"test.cure.missing-output"}, Cure::commit);
    if (!is_sure) guess(bug, {"test.confirm.records"});
  }

  // --- consumers --------------------------------------------------------------------------------------------------

  void reads(const ObservedApplication& application) {
    add("aborted-read", application["aborted_reads"], application.name);
    if (has_fault()) return;  // a fault can delay any handler
    add("poll-timeout", application["poll_timeouts"], application.name, "story.real-group.poll-timeout");
    if (application["aborted_reads"] == 0)
      guess(add("uncommitted-read", application["uncommitted_reads"], application.name), {"test.confirm.abort"});
  }

  void commits(const ObservedGroup& group) {
    if (group["processed"] > 0 || baseline_.has_witness(group.name))
      add("unprocessed", group["unprocessed"], group.name);
    Bug* skipped = add("skipped", group["skipped"], group.name);
    const std::vector<ObservedGroup>& before = baseline_.first.groups;
    if (!has_fault() || std::any_of(before.begin(), before.end(),
                                    [](const ObservedGroup& earlier) { return earlier.known("skipped") != 0; }))
      guess(skipped, {"test.confirm.seek"});
  }

  // It is proven if the worker finishes the same input without faults, because `serve` has then waited for long.
  void unfinished_worker() {
    const auto worker = std::find_if(run_.applications.begin(), run_.applications.end(),
                                     [this](const ObservedApplication& application) { return is_worker(application); });
    if (worker == run_.applications.end() || run_.timed_out || !run_.outcome.command.empty() ||
        wire::is_death_by_signal(run_.outcome.worker))
      return;
    std::int64_t certain = (*worker)["unread"], possible = 0;
    for (const ObservedGroup& group : run_.groups)
      if (group["has_uncommitted"] != 0)
        (baseline_.has_witness(group.name) ? certain : possible) += std::max<std::int64_t>(
            group["fetched"] - group["refetched"] - group["processed"] + group["processed_again"], 0);
    if (const auto index = static_cast<std::size_t>(worker - run_.applications.begin());
        has_fault() && certain == 0 && follows_from_input(index))
      certain = std::clamp<std::int64_t>(
          distinct_records(baseline_.first.applications[index]) - distinct_records(*worker), 0, possible);
    if (!options_.processes.check.empty()) possible = 0;
    if (certain + possible == 0) return;
    Bug* bug = add_bug(
        "unfinished-worker", std::max<std::int64_t>(certain, 1),
        say("test.evidence.unfinished-worker",
            {{"left", certain > 0 ? Message{"test.left.records", {{"count", certain}}} : Message{"test.left.commit"}},
             {"output", last_words(run_.log.application)}}));
    if (certain == 0 || !run_.fault_at || !baseline_.has_finished_input()) guess(bug, {"test.confirm.worker"});
  }

  // --- processes --------------------------------------------------------------------------------------------------

  // Then the command has no failure of Kafka to report.
  bool has_done_all() const {
    const ObservedApplication &command = run_.applications.front(), &first = baseline_.first.applications.front(),
                              &second = baseline_.second.applications.front();
    const auto reaches = [&](ObservedApplication::Key figure) {
      return command[figure] >= std::min(first[figure], second[figure]);
    };
    return command["indeterminate"] + command["abandoned"] == 0 && reaches("stored") && reaches("received") &&
           reaches("committed_transactions") && command["aborted_transactions"] <= first["aborted_transactions"];
  }

  void processes() {
    const std::vector<std::string>& output = run_.log.application;
    if (run_.timed_out) {
      add_bug("hang", 1,
              say("test.evidence.hang",
                  {{"time", *run_.timed_out}, {"usual", baseline_.took}, {"output", last_words(output)}}));
      return;
    }
    for (const auto& [who, outcome] :
         {std::pair{"test.the-command", run_.outcome.command}, {"test.the-worker", run_.worker_failure()}})
      if (wire::is_death_by_signal(outcome))
        add_ending("crashed", who, outcome, output);
      else if (options_.strict && wire::is_exit_status(outcome))
        add_ending("failed", who, outcome, output);
    if (options_.strict || !wire::is_exit_status(run_.outcome.command) || !has_done_all()) return;
    Bug* bug = add_ending("failed", "test.the-command", run_.outcome.command, output);
    bug->evidence += " " + say("test.evidence.did-all");
    guess(bug, {"test.confirm.strict"});
  }

  // After a reported fault, the result may be incomplete.
  void check() {
    if (run_.outcome.check.empty() || run_.timed_out) return;
    Bug* bug = add_ending("check-failed", "test.the-check", run_.outcome.check, run_.log.check);
    if (!has_fault()) {
      set_cure(bug, {"test.cure.check-without-fault"}, Cure::none);
      return;
    }
    if (!options_.strict && !run_.outcome.command.empty() && !has_done_all()) guess(bug, {"test.confirm.check"});
  }

  const Schedule& schedule_;
  const Observed& run_;
  const Baseline& baseline_;
  const TestOptions& options_;
  std::vector<std::string> libraries_;  // of the application that the next bugs concern
  std::vector<Bug> bugs_;
};

}  // namespace

std::vector<std::string> bug_ids() {
  std::vector<std::string> ids;
  for (const auto& [id, cure] : kBugRows) ids.emplace_back(id);
  return ids;
}

std::vector<Bug> find_bugs(const Schedule& schedule, const Observed& run, const Baseline& baseline,
                           const TestOptions& options) {
  return BugFinder{schedule, run, baseline, options}.find();
}

}  // namespace kafkasim::sim::apptest
