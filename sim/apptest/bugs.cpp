#include "sim/apptest/bugs.hpp"

#include <algorithm>

#include "sim/apptest/cure_choice.hpp"
#include "sim/apptest/cures.hpp"
#include "sim/apptest/outputs.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::apptest {
namespace {

class BugFinder {
 public:
  BugFinder(const Schedule& schedule, const Observed& run, const Baseline& baseline, const TestOptions& options)
      : schedule_{schedule}, run_{run}, baseline_{baseline}, options_{options} {}

  std::vector<Bug> find() {
    for (std::size_t i = 0; i < run_.applications.size(); ++i) {
      const std::vector<Output> outputs = outputs_of(i, run_, baseline_);
      const bool is_stated = i == baseline_.subject() && options_.records;
      for (const Output& output : outputs) {
        select(i, output);
        const std::size_t before = bugs_.size();
        copies();
        if (!is_stated) missing(std::nullopt, diverted(outputs));
        if (ids_may_be_counter()) doubt_counts_from(before);
      }
      select(i);
      if (is_stated) missing(options_.records, 0);
      order(outputs);
      reads(run_.applications[i]);
    }
    for (const ObservedGroup& group : run_.groups) commits(group);
    select(baseline_.index_of_worker());
    unfinished_worker();
    unwitnessed();
    if (run_.fault_at) processes();
    check();
    std::erase_if(bugs_, [this](const Bug& bug) { return std::ranges::contains(options_.ignored, bug.id); });
    return bugs_;
  }

 private:
  bool has_fault() const { return schedule_.name != kBaseline; }
  bool is_worker(const ObservedApplication& application) const {
    return !options_.processes.worker.empty() && application.name == kWorkerName;
  }
  bool is_killed(const ObservedApplication& application) const {
    return is_worker(application) && schedule_.stops_worker();
  }
  bool is_writer(const ObservedApplication& application) const {
    return is_worker(application) && baseline_.has_writer();
  }
  // A check that fails does not report a fault.
  bool has_failed() const { return run_.timed_out || !run_.outcome.command.empty() || !run_.outcome.worker.empty(); }

  void select(std::size_t application, Output output) {
    index_ = application;
    output_ = std::move(output);
  }
  void select(std::size_t application) { select(application, whole_output(application, run_, baseline_)); }

  Bug* add_bug(const std::string& id, std::int64_t count, std::string evidence) {
    return &bugs_.emplace_back(
        Bug{id, true, count, std::move(evidence), "", causes_of(id, output_, schedule_, run_, baseline_)});
  }

  // The evidence begins with the count. It goes on with the causes that have the key `explained_by`.
  Bug* add(const std::string& id, std::int64_t count, const std::string& of, const char* explained_by = "") {
    if (count <= 0) return nullptr;
    auto reason = run_.reasons.find(explained_by + (" " + output_.topic));
    if (reason == run_.reasons.end() && run_.applications[index_].topics.size() <= 1)
      reason = run_.reasons.find(explained_by + std::string{" "});
    std::string evidence = say("test.evidence." + id, {{"count", count}, {"of", of}, {"topic", output_.topic}});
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

  // Random values can be equal, and so can the sums or counts of two batches of input.
  bool may_be_equal_by_chance() const {
    const auto& [topic, now, first, second] = output_;
    if (now["extra_copies"] + now["resent"] > 0) return false;
    if (output_.varies()) return now["indeterminate"] == 0;
    return first["content_hash"] != second["content_hash"] && first["stored"] == second["stored"] &&
           first["stored"] == now["stored"];
  }

  // Both runs without faults have written the same number of records. That is enough if a feed has paced them
  // differently. Otherwise the output can still depend on the timing, as with the cache of Kafka Streams.
  bool follows_from_input(const Output& output) const {
    const ObservedApplication &first = output.first, &second = output.second;
    const std::int64_t input = baseline_.first.input_of(index_);
    return first["stored"] == second["stored"] && input == baseline_.second.input_of(index_) &&
           input == run_.input_of(index_) &&
           ((run_.fed > 0 && is_worker(first)) || first["content_hash"] == second["content_hash"] ||
            (first["stored"] > 1 && !output.id_places().empty()) || (input > 0 && first["stored"] % input == 0));
  }

  // A restarted worker has written enough different records, but with too few different ids.
  bool ids_may_be_counter() const {
    const auto& [topic, now, first, second] = output_;
    return (is_killed(now) || run_.has_failed_worker) && now["stored"] - now.equal_copies() >= first["stored"] &&
           output_.distinct_records(now) < first["stored"];
  }

  void doubt_counts_from(std::size_t first_bug) {
    for (std::size_t i = first_bug; i < bugs_.size(); ++i)
      if (const std::string& id = bugs_[i].id; id == "missing" || id == "redelivered" || id == "resent")
        guess(&bugs_[i], {"test.confirm.counter"});
  }

  bool reads_again() const {
    const auto& [topic, now, first, second] = output_;
    return has_fault() && now["received"] > 0 &&
           (now["received"] > std::max(first["received"], second["received"]) || run_.of_groups(now, "refetched") > 0);
  }

  // `retried`: copies that only look like retries.
  void redelivered(std::int64_t retried) {
    const auto& [topic, now, first, second] = output_;
    if (run_.input_of(index_) > baseline_.first.input_of(index_)) return;  // the input itself has duplicates
    const bool are_distinct = first["equal_copies"] + second["equal_copies"] == 0;
    const bool is_fixed = follows_from_input(output_);
    // A worker can put the records that a broker has rejected into a topic for dead letters.
    const bool may_divert = !topic.empty() && run_.applications[index_]["abandoned"] > now["abandoned"];
    const std::int64_t copies = std::max(
        are_distinct || options_.unique_records ? now["equal_copies"] : 0,
        is_fixed && !output_.id_places().empty() ? now["stored"] - now["resent"] - output_.distinct_records(now) : 0);
    // A worker that merges records can write a shorter one when it stops, so a higher count alone proves no copy.
    const std::int64_t input = run_.input_of(index_);
    const bool may_merge = copies + retried == 0 && (input == 0 || first["stored"] % input != 0);
    if (may_merge && !options_.processes.check.empty()) return;
    const std::int64_t surplus = is_fixed && !may_divert ? now["stored"] - first["stored"] : 0;
    Bug* bug = add("redelivered", std::max(copies, surplus) + retried, now.name);
    if (may_merge) return guess(bug, {"test.confirm.output"});
    if (options_.unique_records) return;
    if (now["committed_transactions"] == 0 || (now["commits_in_transactions"] != 0 && output_.varies()))
      guess(bug, {"test.confirm.unique-records"});
  }

  // The requests show only some of the copies as retries or resends. If all records differ without faults, the logs
  // show the others. The retry of some libraries looks like a resend, and never counts as one.
  void equal_records(std::int64_t retried) {
    const ObservedApplication& now = output_.now;
    const bool are_distinct = has_fault() && output_.has_distinct_records();
    const bool counts_all = are_distinct || options_.unique_records;
    if (!counts_all && has_fault() && output_.first["equal_records"] > 0) return;
    const bool by_library = has_fault() && may_renew_timestamps(now.libraries) &&
                            (now["lacks_idempotence"] != 0 ||
                             schedule_.kind == "lost-produce-response");  // no application has a timeout in it
    const std::int64_t copies = are_distinct && follows_from_input(output_)
                                    ? now["stored"] - output_.distinct_records(now)
                                : counts_all ? now.equal_copies()
                                             : now["resent"];
    Bug* bug = add(by_library ? "duplicated" : "resent", retried + copies, now.name, by_library ? "duplicated" : "");
    if (bug == nullptr) return;
    if (are_distinct) bug->evidence += " " + say("test.evidence.distinct", {{"of", now.name}});
    if (!options_.unique_records && (!are_distinct || may_be_equal_by_chance()))
      guess(bug, {"test.confirm.unique-records"});
  }

  void copies() {
    const ObservedApplication& now = output_.now;
    const bool waits_for_all = now.acks == std::vector<std::string>{"all"};
    add("lost", now["lost"], now.name, "lost");
    if (schedule_.kind == "lagging-followers" && run_.applications[index_]["lost"] == 0 && now["sent"] > 0 &&
        !waits_for_all)
      guess(add("weak-acks", 1, now.name), {"test.confirm.replicas"});
    // If a relay keeps the timestamps of its input, the output for redelivered input looks like a retry.
    const bool is_redelivery = reads_again() && (now["lacks_idempotence"] == 0 || is_killed(now));
    const std::int64_t proven =
        is_redelivery ? 0 : std::max<std::int64_t>(now["extra_copies"] - now["probable_retries"], 0);
    const std::size_t before = bugs_.size();
    add("duplicated", proven, now.name, "duplicated");
    if (reads_again())
      redelivered(now["extra_copies"] - proven);
    else if (now["received"] == 0 || run_.input_of(index_) <= baseline_.first.input_of(index_))
      equal_records(now["extra_copies"] - proven);
    if (!has_fault() || options_.unique_records || output_.first["committed_transactions"] > 0) return;
    // The readers of such a relay must tolerate copies anyway, because each crash can make some.
    for (std::size_t i = before; i < bugs_.size(); ++i) {
      Bug& bug = bugs_[i];
      if (!is_worker(now) && bug.id != "redelivered") continue;
      guess(&bug, {"test.confirm.at-least-once"});
      if (fault_explains(bug)) bug.note = {"test.note.at-least-once"};
    }
  }

  // The copies need no error of the application. One that has transactions for other topics may want none at all.
  bool fault_explains(const Bug& copies) const {
    if (!copies.causes.shown.empty() || baseline_.first.applications[index_]["committed_transactions"] > 0)
      return false;
    const bool disturbs_sends = !schedule_.is_rebalance() && schedule_.kind != "rejected-commit";
    return disturbs_sends || reads_again() || run_.has_restarted_worker;
  }

  void order(const std::vector<Output>& outputs) {
    const ObservedApplication& now = output_.now;
    if (!outputs.empty() && now["duplicated"] == 0 && !reads_again())
      guess(add("reordered", now["reordered"], now.name, "reordered"), {"test.confirm.order"});
  }

  // A worker that exits with a failure has reported the error, but it has committed the input of the failed records.
  void missing_after_failure(std::int64_t unstored, bool has_fewer) {
    if (unstored == 0) return;
    Bug* bug = add_bug("missing", unstored,
                       say("test.evidence.missing-after-failure", {{"count", unstored}, {"topic", output_.topic}}));
    if (!has_fewer) guess(bug, {"test.confirm.output"});
  }

  // With all records there, the application has sent other ones in the place of those that failed. A relay that merges
  // records has no fixed number, and writes other ones when it reads its input again.
  void abandoned(bool has_fewer) {
    const ObservedApplication& now = output_.now;
    const bool merges = has_fault() && is_worker(now) && output_.varies();
    if (is_killed(now) || (merges ? reads_again() : has_fault() && !has_fewer)) return;
    const std::int64_t usual = has_fault() ? output_.first["abandoned_rejected"] : 0;
    if (has_fault() && is_worker(now) && run_.has_failed_worker) {
      const std::int64_t rejected = std::max<std::int64_t>(now["abandoned_rejected"] - usual, 0);
      return missing_after_failure(rejected + now["abandoned_unfinished"], has_fewer);
    }
    Bug* rejected = add("ignored-error", now["abandoned_rejected"] - usual, now.name, "real_unstored");
    if (!has_fewer) guess(rejected, {merges ? "test.confirm.output" : "test.confirm.rejection"});
    Bug* unfinished = add("unfinished-send", now["abandoned_unfinished"], now.name, "real_unstored");
    if (merges && !has_fewer) guess(unfinished, {"test.confirm.output"});
  }

  std::int64_t written(const Output& output, const ObservedApplication& of) const {
    return is_worker(of) && output.first["equal_copies"] == 0 ? output.distinct_records(of) + of["lost"] : of.written();
  }

  // The additional records in other topics that can replace the failed ones of the current output, as dead letters do.
  std::int64_t diverted(const std::vector<Output>& outputs) const {
    if (output_.topic.empty() || is_killed(output_.now)) return 0;
    std::int64_t records = 0;
    for (const Output& other : outputs)
      if (other.topic != output_.topic && other.first["stored"] == other.second["stored"])
        records += std::max<std::int64_t>(0, written(other, other.now) - written(other, other.first));
    for (const ObservedTopic& topic : run_.applications[index_].outputs)
      if (baseline_.first.applications[index_].output(topic.name) == nullptr &&
          !baseline_.side_topics.contains(topic.name))
        records += topic["stored"];
    return std::min(records, output_.now["abandoned"]);
  }

  // A command that fails has reported the fault. A worker that has not committed its input can still do the rest.
  void missing(std::optional<std::int64_t> stated, std::int64_t replaced) {
    const ObservedApplication& now = output_.now;
    if (has_failed() || (is_worker(now) && !baseline_.is_finished(run_))) return;
    // A service can refuse a request. A command that has a check need not fail then, because the check knows of it.
    if (is_writer(now) && !schedule_.entries.empty() && !options_.processes.check.empty()) return;
    const std::int64_t first = written(output_, output_.first), second = written(output_, output_.second);
    const std::int64_t expected = stated.value_or(std::min(first, second));
    const std::int64_t fewer = expected - written(output_, now) - replaced;
    const std::size_t before = bugs_.size();
    abandoned(fewer > 0);
    const bool is_sure = stated || (is_writer(now) ? first == second && schedule_.terminates_after_command()
                                                   : is_worker(now) && follows_from_input(output_));
    const bool is_likely =
        first == second &&
        (is_worker(now) ? (run_.fed > 0 || is_writer(now)) && options_.processes.check.empty() : index_ == 0);
    if (bugs_.size() > before || !(is_sure || is_likely)) return;
    Bug* bug = add("missing", fewer, now.name);
    if (bug == nullptr) return;
    bug->evidence += " " + say(stated ? "test.evidence.of-stated" : "test.evidence.of-baseline",
                               {{"written", written(output_, now)}, {"expected", expected}});
    if (!is_sure)
      guess(bug, {is_writer(now)   ? "test.confirm.requests"
                  : is_worker(now) ? "test.confirm.output"
                                   : "test.confirm.records"});
  }

  // --- consumers --------------------------------------------------------------------------------------------------

  void reads(const ObservedApplication& application) {
    add("aborted-read", application["aborted_reads"], application.name);
    if (has_fault()) return;  // a fault can delay any handler
    add("poll-timeout", application["poll_timeouts"], application.name, "poll_timeouts");
    if (application["aborted_reads"] == 0)
      guess(add("uncommitted-read", application["uncommitted_reads"], application.name), {"test.confirm.abort"});
  }

  // Without a restart of the process, each new owner is the result of a rebalance.
  std::string places_of_unprocessed(const ObservedGroup& group) const {
    const std::int64_t total = group["unprocessed"], first = group["unprocessed_first"],
                       last = group["unprocessed_last"];
    if (!group.known("unprocessed_first")) return "";
    const bool is_rebalance = has_fault() && !schedule_.stops_worker() && !run_.has_restarted_worker &&
                              group["rebalances"] > baseline_.first.of_groups(output_.first, "rebalances") &&
                              baseline_.first.of_groups(output_.first, "unprocessed") == 0;
    const auto place = [&](const std::string& id, std::int64_t count) {
      const Message subject{count == total ? "test.place.all" : "test.place.some", {{"count", count}}};
      return count == 0 ? "" : " " + say(id, {{"subject", subject}});
    };
    return (is_rebalance ? place("test.place.rebalance", first + last)
                         : place("test.place.start", first) + place("test.place.stop", last)) +
           place("test.place.between", total - first - last);
  }

  // A client library can retry a commit after a later one, if the coordinator has failed or has not answered.
  void backward_commits(const ObservedGroup& group) {
    if (has_fault() && !schedule_.stops_worker() && !schedule_.is_rebalance() &&
        (schedule_.kind != "rejected-commit" || output_.now["joins_classic_group"] == 0))
      return;
    const bool is_ahead = group["premature_commits"] > 0 || baseline_.commits_ahead(group.name);
    if (Bug* bug = add(is_ahead ? "early-commit" : "backward-commit", group["backward_commits"], group.name))
      bug->group = group.name;
  }

  void commits(const ObservedGroup& group) {
    for (std::size_t i = 0; i < run_.applications.size(); ++i)
      if (run_.applications[i].has_group(group.name)) select(i);
    backward_commits(group);
    if (Bug* bug = add("unprocessed", group["unprocessed"], group.name))
      bug->evidence += places_of_unprocessed(group);
    else if (!has_fault() && group["committed_early"] > 0)
      guess(add_bug("unprocessed", group["committed_early"],
                    say("test.evidence.committed-early", {{"count", group["committed_early"]}, {"of", group.name}})),
            {"test.confirm.early"});
    const bool is_low = is_worker(output_.now) ? baseline_.commits() == wire::UsualCommits::one_too_low
                                               : group["processed"] > 0 && group["processed"] == group["fetched"];
    if (!has_fault() && is_low) add("low-commit", group["commits_one_too_low"], group.name);
    Bug* skipped = add("skipped", group["skipped"], group.name);
    const std::vector<ObservedGroup>& before = baseline_.first.groups;
    if (!has_fault() ||
        std::ranges::any_of(before, [](const ObservedGroup& earlier) { return earlier.known("skipped") != 0; }))
      guess(skipped, {"test.confirm.seek"});
  }

  // It is proven if the worker finishes the same input without faults, because `serve` has then waited for long. It is
  // also proven if both runs without faults show it.
  void unfinished_worker() {
    const auto worker = std::ranges::find_if(
        run_.applications, [this](const ObservedApplication& application) { return is_worker(application); });
    if (worker == run_.applications.end() || run_.timed_out || !run_.outcome.command.empty() ||
        wire::is_death_by_signal(run_.outcome.worker))
      return;
    // The commits of such a worker say nothing about its work.
    if (baseline_.commits() != wire::UsualCommits::complete && baseline_.is_finished(run_)) return;
    std::int64_t certain = (*worker)["unread"], possible = 0;
    for (const ObservedGroup& group : run_.groups)
      if (worker->has_group(group.name)) (group.known("processed") ? certain : possible) += group.unfinished();
    if (has_fault() && certain == 0) {
      std::int64_t fewer = expected_lines() - run_.witnessed;
      for (const Output& output : outputs_of(index_, run_, baseline_))
        if (follows_from_input(output))
          fewer = std::max(fewer, written(output, output.first) - written(output, output.now));
      certain = std::clamp<std::int64_t>(fewer, 0, possible);
    }
    if (!options_.processes.check.empty()) possible = 0;
    if (certain + possible == 0) return;
    Bug* bug = add_bug(
        "unfinished-worker", std::max<std::int64_t>(certain, 1),
        say("test.evidence.unfinished-worker",
            {{"left", certain > 0 ? Message{"test.left.records", {{"count", certain}}} : Message{"test.left.commit"}},
             {"output", last_words(run_.log.worker)}}));
    if (!baseline_.stalls() && (certain == 0 || !run_.fault_at || !baseline_.has_finished_input()))
      guess(bug, {"test.confirm.worker"});
    blame_library(*bug, *worker);
  }

  // Some stalls begin at a point at which no code of the application runs.
  void blame_library(Bug& bug, const ObservedApplication& worker) const {
    const auto uses = [&](const char* name) { return worker.libraries == std::vector<std::string>{name}; };
    const auto blame = [&](const char* evidence, const char* cure) {
      bug.evidence += " " + say(evidence);
      bug.causes = {.general = say(cure)};
      bug.may_be_in_library = true;
      guess(&bug, {"test.confirm.library"});
    };
    if (worker["owes_offsets"] != 0 && uses("librdkafka")) {
      blame("test.evidence.owes-offsets", "test.cure.owes-offsets");
      // One call of the library sends both requests. The application can also cause the other two stalls.
      if (has_fault()) bug.note = {"test.note.in-library", {{"cure", Message{"test.cure.owes-offsets"}}}};
    } else if (run_.of_groups(worker, "never_resumed") > 0 && uses("kafka-python")) {
      blame("test.evidence.never-resumed", "test.cure.never-resumed");
    } else if (schedule_.stops_broker() && run_.neglects_partitions(worker)) {
      blame("test.evidence.lost-broker", "test.cure.lost-broker");
    } else if (schedule_.stops_broker() && !bug.is_proven && baseline_.has_finished_input()) {
      bug.may_be_in_library = true;  // KafkaJS 2.2.4 can keep sending its commits to the old coordinator
    }
  }

  std::int64_t expected_lines() const { return std::min(baseline_.first.witnessed, baseline_.second.witnessed); }

  // This also finds the records of a worker that keeps its offsets elsewhere, or that changes its group id.
  void unwitnessed() {
    const std::int64_t fewer = expected_lines() - run_.witnessed;
    const bool is_known = std::ranges::any_of(
        bugs_, [](const Bug& bug) { return bug.is_proven && (bug.id == "unprocessed" || bug.id == "skipped"); });
    if (fewer <= 0 || is_known || has_failed() || !baseline_.is_finished(run_)) return;
    add_bug("unprocessed", fewer,
            say("test.evidence.fewer-lines", {{"count", run_.witnessed}, {"expected", expected_lines()}}));
  }

  // --- processes --------------------------------------------------------------------------------------------------

  // Then the command has no failure of Kafka to report.
  bool has_done_all() const {
    if (baseline_.has_writer()) return false;  // it can have failed at a request to the service
    const ObservedApplication &command = run_.applications.front(), &first = baseline_.first.applications.front(),
                              &second = baseline_.second.applications.front();
    const auto reaches = [&](ObservedApplication::Key figure) {
      return command[figure] >= std::min(first[figure], second[figure]);
    };
    return command["indeterminate"] + command["abandoned"] == 0 && reaches("stored") && reaches("received") &&
           reaches("committed_transactions") && command["aborted_transactions"] <= first["aborted_transactions"];
  }

  void ending(const char* who, const std::string& outcome, const std::vector<std::string>& output) {
    if (wire::is_death_by_signal(outcome))
      add_ending("crashed", who, outcome, output);
    else if (options_.strict && wire::is_exit_status(outcome))
      add_ending("failed", who, outcome, output);
  }

  void processes() {
    const std::vector<std::string>& output = run_.log.command;
    if (run_.timed_out) {
      // The command may wait for the old address of a service that was restarted.
      if (baseline_.has_writer() && schedule_.kind == "sigterm-during-work") return;
      add_bug("hang", 1,
              say("test.evidence.hang",
                  {{"time", *run_.timed_out},
                   {"usual", baseline_.took},
                   {"output", last_words(options_.processes.worker.empty() ? output : run_.log.worker)}}));
      return;
    }
    ending("test.the-command", run_.outcome.command, output);
    ending("test.the-worker", run_.worker_failure(), run_.log.worker);
    if (options_.strict || !wire::is_exit_status(run_.outcome.command) || !has_done_all()) return;
    Bug* bug = add_ending("failed", "test.the-command", run_.outcome.command, output);
    bug->evidence += " " + say("test.evidence.did-all");
    guess(bug, {"test.confirm.strict"});
  }

  // After a reported fault, the result may be incomplete.
  void check() {
    if (run_.outcome.check.empty() || run_.timed_out) return;
    Bug* bug = add_ending("check-failed", "test.the-check", run_.outcome.check, run_.log.check);
    if (!has_fault()) return;
    if (!options_.strict && !run_.outcome.command.empty() && !has_done_all()) guess(bug, {"test.confirm.check"});
  }

  const Schedule& schedule_;
  const Observed& run_;
  const Baseline& baseline_;
  const TestOptions& options_;
  // The application and its records that the next bugs concern.
  std::size_t index_ = 0;
  Output output_;
  std::vector<Bug> bugs_;
};

}  // namespace

std::vector<std::string> bug_ids() {
  return {"lost",
          "weak-acks",
          "duplicated",
          "resent",
          "redelivered",
          "reordered",
          "ignored-error",
          "unfinished-send",
          "missing",
          "aborted-read",
          "uncommitted-read",
          "poll-timeout",
          "unprocessed",
          "skipped",
          "unfinished-worker",
          "crashed",
          "hang",
          "failed",
          "check-failed",
          "low-commit",
          "backward-commit",
          "early-commit"};
}

std::vector<Bug> find_bugs(const Schedule& schedule, const Observed& run, const Baseline& baseline,
                           const TestOptions& options) {
  return BugFinder{schedule, run, baseline, options}.find();
}

}  // namespace kafkasim::sim::apptest
