#include "sim/commands/apptest/bugs.hpp"

#include <algorithm>

#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::apptest {
namespace {

class BugFinder {
 public:
  BugFinder(const Schedule& schedule, const Observed& run, const Baseline& baseline, const TestOptions& options)
      : schedule_{schedule}, run_{run}, baseline_{baseline}, options_{options} {}

  std::vector<Bug> find() {
    for (std::size_t i = 0; i < run_.applications.size(); ++i) {
      copies(i);
      missing(i);
      reads(run_.applications[i]);
    }
    for (const ObservedGroup& group : run_.groups) commits(group);
    std::erase_if(bugs_, [this](const Bug& bug) {
      return std::count(options_.ignored.begin(), options_.ignored.end(), bug.id) > 0;
    });
    return bugs_;
  }

 private:
  bool has_fault() const { return schedule_.name != kBaseline; }

  // The evidence begins with the count. It goes on with the explanation that has the message id `explained_by`.
  Bug* add(const std::string& id, std::int64_t count, const std::string& of, const char* explained_by = "") {
    if (count <= 0) return nullptr;
    const auto reason = run_.reasons.find(explained_by);
    std::string evidence = say("test.evidence." + id, {{"count", count}, {"of", of}});
    if (reason != run_.reasons.end() && !reason->second.empty()) evidence += " " + reason->second;
    return &bugs_.emplace_back(Bug{id, true, count, std::move(evidence), {"test.cure." + id}});
  }

  static void guess(Bug* bug, Message confirmation) {
    if (bug == nullptr) return;
    bug->is_proven = false;
    bug->confirmation = std::move(confirmation);
  }

  // Without faults, the application writes a fixed number of records that all differ. This run has the same number.
  bool has_fixed_records(std::size_t index, std::int64_t equal) const {
    const ObservedApplication &first = baseline_.first.applications[index],
                              &second = baseline_.second.applications[index];
    return has_fault() && first["equal_records"] + second["equal_records"] + first["resent"] + second["resent"] == 0 &&
           first.written() == second.written() && run_.applications[index].written() - equal == first.written();
  }

  // A client that sets new timestamps in a retry looks like an application that sends a record again.
  void equal_records(std::size_t index, std::int64_t retried) {
    const ObservedApplication& application = run_.applications[index];
    const std::int64_t others =
        application["committed_transactions"] > 0 ? 0 : application["equal_records"];  // those may be aborted
    const bool is_fixed = has_fixed_records(index, others), is_sure = is_fixed || options_.unique_records;
    if (!is_sure && has_fault() && baseline_.first.applications[index]["equal_records"] > 0) return;
    const bool by_library = schedule_.kind == "lost-produce-response";  // no application has a timeout in it
    const std::int64_t again = application["resent"] + (is_sure ? others : 0);
    const std::size_t before = bugs_.size();
    add("duplicated", by_library ? retried : 0, application.name, "finding.duplicated");
    if (Bug* bug = add("resent", again + (by_library ? 0 : retried), application.name);
        bug != nullptr && application["lacks_idempotence"] != 0)
      bug->cure = {"test.cure.resent-without-idempotence"};
    for (std::size_t i = before; i < bugs_.size(); ++i)
      if (is_fixed)
        bugs_[i].evidence += " " + say("test.evidence.distinct", {{"count", application.written() - others}});
      else if (!is_sure)
        guess(&bugs_[i], {"test.confirm.unique-records"});
  }

  void copies(std::size_t index) {
    const ObservedApplication& application = run_.applications[index];
    const bool waits_for_all = application.acks == std::vector<std::string>{"all"};
    if (Bug* bug = add("lost", application["lost"], application.name, "finding.lost"); bug != nullptr && waits_for_all)
      bug->cure = {"test.cure.lost-with-acks-all"};
    if (schedule_.kind == "lagging-followers" && application["lost"] == 0 && application["sent"] > 0 && !waits_for_all)
      guess(add("weak-acks", 1, application.name), {"test.confirm.replicas"});
    const std::int64_t proven = application["extra_copies"] - application["probable_retries"];
    add("duplicated", proven, application.name, "finding.duplicated");
    equal_records(index, application["extra_copies"] - std::max<std::int64_t>(proven, 0));
    if (application["duplicated"] == 0)
      guess(add("reordered", application["reordered"], application.name, "finding.reordered"), {"test.confirm.order"});
  }

  // A command that fails has reported the fault. A worker that has not committed its input can still do the rest.
  void missing(std::size_t index) {
    const ObservedApplication& application = run_.applications[index];
    const bool is_worker = !options_.worker.empty() && application.name == kWorkerName;
    const auto has_uncommitted = [](const ObservedGroup& group) { return group["has_uncommitted"] != 0; };
    if (!run_.failure.empty() || (is_worker && std::any_of(run_.groups.begin(), run_.groups.end(), has_uncommitted)))
      return;
    const ObservedApplication &first = baseline_.first.applications[index],
                              &second = baseline_.second.applications[index];
    const bool is_stated = index == 0 && options_.records;
    const std::int64_t expected = is_stated ? *options_.records : std::min(first.written(), second.written());
    const std::int64_t fewer = expected - application.written();
    const std::size_t before = bugs_.size();
    // With all records there, the application has sent other ones in the place of those that failed.
    if (fewer > 0 || !has_fault()) {
      const std::int64_t usual = has_fault() ? first["abandoned_rejected"] : 0;
      Bug* rejected =
          add("ignored-error", application["abandoned_rejected"] - usual, application.name, "finding.real.unstored");
      if (fewer <= 0) guess(rejected, {"test.confirm.rejection"});
      add("unfinished-send", application["abandoned_unfinished"], application.name, "finding.real.unstored");
    }
    // How many records a worker writes can depend on its timing, as with the cache of Kafka Streams.
    if (bugs_.size() > before || (!is_stated && (index > 0 || first.written() != second.written()))) return;
    Bug* bug = add("missing", fewer, application.name);
    if (bug != nullptr)
      bug->evidence += " " + say(is_stated ? "test.evidence.of-stated" : "test.evidence.of-baseline",
                                 {{"written", application.written()}, {"expected", expected}});
    if (!is_stated) guess(bug, {"test.confirm.records"});
  }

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
    const std::int64_t waiting = group["fetched"] - group["refetched"] - group["processed"];
    if (!options_.worker.empty() && run_.failure.empty() && group["has_uncommitted"] != 0 && waiting > 0)
      guess(add("unfinished-worker", 1, group.name), {"test.confirm.worker"});
    Bug* skipped = add("skipped", group["skipped"], group.name);
    const std::vector<ObservedGroup>& before = baseline_.first.groups;
    if (!has_fault() || std::any_of(before.begin(), before.end(),
                                    [](const ObservedGroup& earlier) { return earlier.known("skipped") != 0; }))
      guess(skipped, {"test.confirm.seek"});
  }

  const Schedule& schedule_;
  const Observed& run_;
  const Baseline& baseline_;
  const TestOptions& options_;
  std::vector<Bug> bugs_;
};

}  // namespace

std::vector<std::string> bug_ids() {
  return {"lost",          "weak-acks",       "duplicated", "resent",           "reordered",
          "ignored-error", "unfinished-send", "missing",    "aborted-read",     "uncommitted-read",
          "poll-timeout",  "unprocessed",     "skipped",    "unfinished-worker"};
}

std::vector<Bug> find_bugs(const Schedule& schedule, const Observed& run, const Baseline& baseline,
                           const TestOptions& options) {
  return BugFinder{schedule, run, baseline, options}.find();
}

}  // namespace kafkasim::sim::apptest
