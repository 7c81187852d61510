#include "sim/apptest/cure_choice.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include "sim/apptest/cures.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::apptest {
namespace {

// What the requests show about one application.
struct Conduct {
  const Schedule& schedule;
  const Observed& run;
  const Baseline& baseline;
  const Observed& without_fault;
  const Observed& at_once;  // the second run without faults
  const ObservedApplication& now;
  const ObservedApplication& usual;
  const ObservedApplication& usual_at_once;

  bool has_no_fault() const { return schedule.name == kBaseline; }
  bool is_worker() const { return now.name == kWorkerName && now["received"] > 0; }
  bool is_writer() const { return now.name == kWorkerName && baseline.has_writer(); }
  bool waits_for_all() const { return now.acks == std::vector<std::string>{"all"}; }
  // No broker fails in these schedules.
  bool loses_in_retry() const { return waits_for_all() && schedule.kind.ends_with("-produce-response"); }
  bool is_idempotent() const { return now["lacks_idempotence"] == 0; }
  bool may_resend() const { return now["probable_retries"] + now.equal_copies() > 0; }
  bool has_transactions() const { return now["committed_transactions"] > 0; }
  bool sends_offsets() const { return now["commits_in_transactions"] != 0; }
  bool commits_outside() const { return has_transactions() && !sends_offsets() && now["offset_commits"] > 0; }
  bool reads_once() const { return now["received"] > 0 && now["received"] <= usual["received"]; }
  bool is_killed() const { return schedule.stops_worker(); }
  bool is_terminated() const { return schedule.kind.starts_with("sigterm-"); }
  bool is_rebalanced() const { return schedule.is_rebalance() || schedule.kind == "rejected-commit"; }
  bool gives_up_partitions() const { return is_terminated() || is_rebalanced(); }
  std::int64_t in_run(ObservedGroup::Key figure) const { return run.of_groups(now, figure); }
  std::int64_t without_faults(ObservedGroup::Key figure) const {
    return without_fault.of_groups(usual, figure) + at_once.of_groups(usual_at_once, figure);
  }
  bool has_no_commits() const {
    return usual["received"] > 0 && usual["offset_commits"] + usual_at_once["offset_commits"] == 0;
  }
  // It has written the first quarter of the feed before most faults, so fewer copies show a stored position.
  bool may_start_over() const {
    return has_no_commits() && 4 * (now["stored"] + now["extra_copies"] - usual["stored"]) >= usual["stored"];
  }
  bool changes_group() const { return now.groups.size() > usual.groups.size(); }
  // A record that never gets its witness line may have been dropped, so only a late line proves an early commit.
  bool commits_before_lines() const { return without_faults("late_lines") > 0; }
  bool overtakes() const { return commits_before_lines() && without_faults("overtaking_commits") > 0; }
  bool omits_lines() const { return without_faults("unprocessed") > 0; }
  bool drops_first_poll() const {
    return in_run("unprocessed_first") > 0 && 2 * without_faults("unprocessed_first") > without_faults("unprocessed");
  }
  bool drops_after_restart() const { return is_killed() && in_run("unprocessed_first") > in_run("unprocessed_last"); }
  bool commits_before_kill() const {
    return !has_no_commits() && is_killed() && !is_terminated() && in_run("unprocessed_last") > 0;
  }
  bool commits_ahead() const {
    return in_run("premature_commits") > 0 ||
           std::ranges::any_of(now.groups, [this](const std::string& group) { return baseline.commits_ahead(group); });
  }
  bool uses(const char* library) const { return std::ranges::contains(now.libraries, library); }
  bool uses_kafka_python() const { return uses("kafka-python"); }
  bool commits_ahead_in_loop() const { return commits_ahead() && uses_kafka_python(); }
  bool commits_backwards() const { return in_run("backward_commits") > 0 && !commits_ahead(); }
  // Threads and early commits lose a record only when their process or their assignment ends.
  bool passes_over_records() const {
    const std::int64_t count = in_run("unprocessed");
    if (count == 0 || in_run("unprocessed_first") + in_run("unprocessed_last") > 0) return false;
    return count <= without_fault.of_groups(usual, "unprocessed") || has_no_fault() ||
           (count == 1 && !is_killed() && !is_rebalanced() && !run.has_restarted_worker);
  }
  bool commits_too_low() const { return baseline.commits() == wire::UsualCommits::one_too_low && reads_again(); }
  // In a rebalance, the commit of a member can also arrive after it has asked for the offsets.
  bool starts_early() const { return is_killed() && in_run("early_starts") > 0; }
  bool reads_again() const { return in_run("refetched") > 0; }
  bool commits_before_output() const {
    const auto follows = [](const ObservedApplication& of) {
      return of.outputs.size() == 1 && of.outputs.front()["follows_commit"] != 0;
    };
    // The lead of the commits means nothing for a worker that filters or merges records.
    const bool leads = without_fault.fed > 0 && usual["stored"] > 0 && usual["stored"] % without_fault.fed == 0 &&
                       usual["commit_lead"] + usual_at_once["commit_lead"] > 0;
    return !has_no_commits() && !sends_offsets() && has_fewer() &&
           (leads || follows(usual) || follows(usual_at_once));
  }
  // The requests of a reset and of a seek to an offset from another store look the same.
  bool resets_forward() const { return !has_no_commits() && now["resets_forward"] != 0 && (skips() || reads_once()); }
  bool skips() const { return run.of_groups(now, "skipped") > without_fault.of_groups(usual, "skipped"); }
  bool stops_reading() const { return now["unread"] > usual["unread"]; }
  bool has_fewer() const { return now["stored"] - now.equal_copies() < usual["stored"] || now["abandoned"] > 0; }
  bool loses_output() const { return now["lost"] > 0 && !waits_for_all(); }
  bool retries_twice() const { return now["extra_copies"] > 0 && !is_idempotent() && !reads_again(); }
  bool sends_twice() const { return now["resent"] > 0 && !reads_again() && !is_killed(); }
  bool drops_output() const { return now["abandoned"] > usual["abandoned"] && reads_once() && !is_killed(); }
  bool meets_final_error() const { return schedule.kind == "rejected-records" || schedule.kind == "rejected-topic"; }
  bool meets_failed_send() const {
    return is_worker() && reads_once() &&
           (schedule.kind.ends_with("-produce-response") || schedule.kind == "long-outage" ||
            schedule.kind == "exhausted-retries" || schedule.kind == "retriable-error" || meets_final_error());
  }
  bool commits_during_outage() const {
    return !has_no_commits() && schedule.kind == "kill-during-outage" && has_fewer();
  }
  bool commits_failed_send() const { return !has_no_commits() && is_worker() && drops_output(); }
  bool neglects_partitions() const { return run.neglects_partitions(now); }
  bool ends_without_flush() const { return is_writer() && is_terminated() && has_fewer(); }
  bool drops_rejected() const { return is_writer() && now["abandoned_rejected"] > usual["abandoned_rejected"]; }
  bool drops_unfinished() const {
    return is_writer() && now["abandoned_unfinished"] > 0 &&
           (!is_terminated() || schedule.kind == "sigterm-during-retries");
  }
  bool fails_after_commit() const {
    return !has_no_commits() && run.has_failed_worker && is_worker() && now["abandoned"] > usual["abandoned"] &&
           reads_once();
  }
  bool loses_at_kill() const { return is_killed() && !is_terminated() && reads_once(); }
  bool continues_after_abort() const {
    return sends_offsets() && now["aborted_transactions"] > usual["aborted_transactions"] && !is_killed() &&
           !run.has_failed_worker && now["stored"] < usual["stored"];
  }
  bool idles_after_abort() const { return continues_after_abort() && reads_once() && !stops_reading(); }
  bool does_not_rejoin() const {
    return schedule.kind == "forced-rebalance" && stops_reading() &&
           run.of_groups(now, "rebalances") <= without_fault.of_groups(usual, "rebalances");
  }
  bool calls_consume_once() const { return does_not_rejoin() && uses("sarama"); }
};

// See the members of Causes.
enum class Grounds : std::uint8_t { shown, possible, general };

struct CureRow {
  std::string_view bugs;             // ids, separated by spaces
  Grounds grounds;
  bool (Conduct::*applies)() const;  // null: always
  const char* message;               // null: the one with the id of the bug
  Cure of_library = Cure::none;
  Cure second = Cure::none;
};

// The rows count up to the first general one that applies. Without such a row, that is the message with the bug's id.
constexpr CureRow kCureRows[] = {
    {"check-failed", Grounds::shown, &Conduct::loses_output, "test.cure.check-of-loss", Cure::acks},
    {"check-failed", Grounds::shown, &Conduct::retries_twice, "test.cure.check-of-retries", Cure::idempotence},
    {"check-failed", Grounds::shown, &Conduct::sends_twice, "test.cure.check-of-resends"},

    {"lost", Grounds::general, &Conduct::loses_in_retry, "test.cure.lost-in-retry", Cure::idempotence},
    {"lost", Grounds::general, &Conduct::waits_for_all, "test.cure.lost-with-acks-all"},
    {"lost weak-acks", Grounds::general, nullptr, nullptr, Cure::acks},

    {"duplicated resent", Grounds::general, &Conduct::has_transactions, "test.cure.resent-in-transaction"},
    {"reordered", Grounds::general, &Conduct::meets_final_error, "test.cure.reordered-by-resend"},
    {"duplicated reordered", Grounds::general, &Conduct::is_idempotent, "test.cure.new-sequence"},
    {"duplicated", Grounds::general, &Conduct::may_resend, "test.cure.duplicated-or-resent", Cure::idempotence},
    {"duplicated reordered", Grounds::general, nullptr, nullptr, Cure::idempotence},
    {"resent", Grounds::general, &Conduct::is_writer, "test.cure.resent-by-caller"},
    {"resent", Grounds::general, &Conduct::is_idempotent, nullptr},
    {"resent", Grounds::general, nullptr, "test.cure.resent-without-idempotence", Cure::idempotence},
    {"redelivered check-failed", Grounds::shown, &Conduct::commits_too_low, "test.cure.low-commit"},
    {"redelivered check-failed", Grounds::shown, &Conduct::starts_early, "test.cure.early-start"},
    {"redelivered", Grounds::general, &Conduct::sends_offsets, "test.cure.redelivered-inside"},
    {"redelivered missing check-failed", Grounds::shown, &Conduct::commits_outside, "test.cure.redelivered-outside",
     Cure::offsets},

    {"missing check-failed", Grounds::shown, &Conduct::ends_without_flush, "test.cure.no-flush", Cure::flush},
    {"ignored-error missing check-failed", Grounds::shown, &Conduct::drops_rejected, "test.cure.answer-rejected",
     Cure::errors},
    {"unfinished-send missing check-failed", Grounds::shown, &Conduct::drops_unfinished, "test.cure.answer-unfinished",
     Cure::errors},

    {"skipped unprocessed missing redelivered check-failed", Grounds::shown, &Conduct::changes_group,
     "test.cure.new-group"},
    {"redelivered", Grounds::shown, &Conduct::may_start_over, "test.cure.starts-over"},
    {"skipped unprocessed missing check-failed", Grounds::shown, &Conduct::resets_forward, "test.cure.reset",
     Cure::reset},
    {"unprocessed missing check-failed", Grounds::shown, &Conduct::skips, "test.cure.skipped"},
    {"ignored-error unfinished-send unprocessed missing check-failed", Grounds::shown, &Conduct::continues_after_abort,
     "test.cure.rewind"},
    {"unprocessed", Grounds::general, &Conduct::passes_over_records, "test.cure.caught-error"},
    {"unprocessed missing check-failed early-commit", Grounds::general, &Conduct::commits_ahead_in_loop,
     "test.cure.commit-in-loop", Cure::commit},
    {"unprocessed missing check-failed backward-commit early-commit", Grounds::shown, &Conduct::overtakes,
     "test.cure.overtaken"},
    {"unprocessed missing check-failed backward-commit", Grounds::shown, &Conduct::commits_before_lines,
     "test.cure.commit-before-lines", Cure::commit},
    {"unprocessed missing check-failed early-commit", Grounds::shown, &Conduct::commits_ahead,
     "test.cure.early-commit"},
    {"unprocessed missing check-failed", Grounds::shown, &Conduct::drops_first_poll, "test.cure.first-poll"},
    {"unprocessed", Grounds::general, &Conduct::omits_lines, nullptr},
    {"unprocessed missing check-failed", Grounds::shown, &Conduct::commits_before_kill, "test.cure.commit-before-kill",
     Cure::commit},
    {"unprocessed missing check-failed", Grounds::shown, &Conduct::drops_after_restart, "test.cure.marked-early"},
    {"missing unfinished-send check-failed", Grounds::shown, &Conduct::commits_before_output,
     "test.cure.commit-before-output", Cure::errors, Cure::commit},
    {"missing check-failed", Grounds::shown, &Conduct::fails_after_commit, "test.cure.commit-after-failure"},
    {"ignored-error unfinished-send missing check-failed", Grounds::shown, &Conduct::commits_failed_send,
     "test.cure.commit-without-output", Cure::errors},
    {"missing check-failed", Grounds::shown, &Conduct::commits_during_outage, "test.cure.commit-during-outage",
     Cure::errors},
    {"backward-commit", Grounds::general, &Conduct::uses_kafka_python, "test.cure.backward-commit-or-loop"},
    {"redelivered check-failed", Grounds::shown, &Conduct::commits_backwards, "test.cure.backward-commit"},
    {"check-failed", Grounds::general, &Conduct::has_no_fault, "test.cure.check-without-fault"},
    {"skipped unprocessed missing unfinished-send check-failed", Grounds::general, &Conduct::has_no_commits,
     "test.cure.own-offsets"},
    {"unprocessed missing", Grounds::possible, &Conduct::is_terminated, "test.cure.at-sigterm"},
    {"unprocessed missing", Grounds::possible, &Conduct::is_rebalanced, "test.cure.at-rebalance"},
    {"unprocessed missing", Grounds::possible, &Conduct::gives_up_partitions, "test.cure.at-revocation"},
    {"unprocessed missing", Grounds::general, &Conduct::sends_offsets, "test.cure.offsets-beyond-output"},
    {"missing", Grounds::general, &Conduct::is_writer, "test.cure.missing-requests"},
    {"missing", Grounds::possible, &Conduct::is_killed, "test.cure.at-stop"},
    {"missing", Grounds::possible, &Conduct::meets_failed_send, "test.cure.commit-without-output", Cure::errors},
    {"missing", Grounds::general, &Conduct::is_worker, "test.cure.missing-output"},
    {"ignored-error", Grounds::general, nullptr, nullptr, Cure::errors},
    {"unfinished-send", Grounds::general, &Conduct::is_worker, "test.cure.commit-without-output", Cure::errors},
    {"unfinished-send missing", Grounds::general, nullptr, nullptr, Cure::flush, Cure::errors},

    {"aborted-read uncommitted-read", Grounds::general, nullptr, nullptr, Cure::isolation},
    {"poll-timeout", Grounds::general, nullptr, nullptr, Cure::poll},
    {"unfinished-worker", Grounds::general, &Conduct::idles_after_abort, "test.cure.rewind"},
    {"unfinished-worker check-failed", Grounds::shown, &Conduct::calls_consume_once, "test.cure.consume-in-loop"},
    {"unfinished-worker check-failed", Grounds::shown, &Conduct::does_not_rejoin, "test.cure.rejoin"},
    {"unfinished-worker check-failed", Grounds::shown, &Conduct::neglects_partitions, "test.cure.resume"},
    {"unfinished-worker", Grounds::possible, &Conduct::is_rebalanced, "test.cure.stalls-at-rebalance"},

    {"check-failed", Grounds::general, &Conduct::stops_reading, "test.cure.unfinished-worker"},
    {"check-failed", Grounds::shown, &Conduct::drops_output, "test.cure.ignored-error", Cure::errors},
    {"check-failed", Grounds::possible, &Conduct::loses_at_kill, "test.cure.check-after-kill"},
    {"check-failed", Grounds::possible, &Conduct::reads_again, "test.cure.check-after-redelivery"},
};

}  // namespace

Causes causes_of(const std::string& bug, const Output& output, const Schedule& schedule, const Observed& run,
                 const Baseline& baseline) {
  const Conduct conduct{schedule,        run,        baseline,     baseline.first,
                        baseline.second, output.now, output.first, output.second};
  const std::string own = "test.cure." + bug;
  Causes causes{.general = say(own)};
  for (const CureRow& row : kCureRows) {
    const bool has_bug = (" " + std::string{row.bugs} + " ").contains(" " + bug + " ");
    if (!has_bug || (row.applies != nullptr && !(conduct.*row.applies)())) continue;
    std::string text = say(row.message == nullptr ? own : row.message);
    if (row.of_library != Cure::none) text += " " + library_cure(row.of_library, conduct.now.libraries, row.second);
    if (row.grounds == Grounds::general) {
      causes.general = text;
      break;
    }
    (row.grounds == Grounds::shown ? causes.shown : causes.possible).push_back(text);
  }
  return causes;
}

}  // namespace kafkasim::sim::apptest
