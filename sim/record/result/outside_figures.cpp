#include "sim/record/result/outside_figures.hpp"

#include <algorithm>
#include <set>

#include "sim/record/result/field_reader.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {
namespace {

std::vector<std::string> acks_names(const std::set<Acks>& values) {
  std::vector<std::string> names;
  for (const Acks acks : values) names.push_back(acks == Acks::all ? "all" : std::to_string(static_cast<int>(acks)));
  return names;
}

std::int64_t exact_in_javascript(std::uint64_t hash) { return static_cast<std::int64_t>(hash >> 12); }

OutputFigures output_figures(const View& view, const Verdict& verdict, HostIndex host, TopicId id) {
  const OutsideApplication& application = view.outside()->applications.at(host);
  const OutsideTopic& topic = application.topics.at(id);
  const OutsideApplicationVerdict judged = judge_outside_application(view, host, id);
  std::int64_t lost = 0, removed = 0;
  for (const auto& [tp, records] : verdict.producers.at(host).by_partition) {
    lost += tp.topic == id ? records.lost.total() : 0;
    removed += tp.topic == id && view.incarnations().of(id) == 0 ? records.removed : 0;
  }
  OutputFigures figures{{}, acks_names(topic.acks), judged.words};
  figures.set("sent", topic.records);
  figures.set("stored", judged.stored + removed);
  figures.set("lost", lost);
  figures.set("extra_copies", judged.extra_copies);
  figures.set("equal_records", topic.repeats);
  figures.set("equal_copies", judged.equal_copies);
  figures.set("content_hash", exact_in_javascript(judged.content_hash));
  figures.set("probable_retries", topic.probable_retries);
  figures.set("resent", judged.resent);
  figures.set("abandoned_rejected", judged.abandoned_rejected);
  figures.set("abandoned_unfinished", judged.abandoned_unfinished);
  figures.set("lacks_idempotence", topic.lacks_idempotence ? 1 : 0);
  figures.set("has_transactions", topic.has_transactions ? 1 : 0);
  figures.set("follows_commit",
              application.offset_commits > 0 && topic.last_new_record > application.last_commit ? 1 : 0);
  return figures;
}

void add_topic_figures(const View& view, const Verdict& verdict, HostIndex host, OutsideApplicationFigures& figures) {
  constexpr std::size_t kMostOutputs = 32;
  const OutsideApplication& application = view.outside()->applications.at(host);
  OutsideTopic total;
  Instant last_result = view.outside()->last_witness;
  for (const auto& [id, topic] : application.topics) {
    figures.topics.push_back(view.names().topic(id));
    if (application.topics.size() <= kMostOutputs)
      figures.outputs.emplace_back(figures.topics.back(), output_figures(view, verdict, host, id));
    total.repeats += topic.repeats;
    total.probable_retries += topic.probable_retries;
    total.acks.insert_range(topic.acks);
    total.lacks_idempotence = total.lacks_idempotence || topic.lacks_idempotence;
    last_result = std::max(last_result, topic.last_new_record);
  }
  figures.acks = acks_names(total.acks);
  figures.set("probable_retries", total.probable_retries);
  figures.set("lacks_idempotence", total.lacks_idempotence ? 1 : 0);
  figures.set("equal_records", total.repeats);
  if (last_result < application.first_received) last_result = application.last_commit;
  if (last_result > application.first_received)
    figures.set("processing_s", (last_result - application.first_received).count());
}

// Sets the figures that no metric measures.
void add_request_figures(const View& view, HostIndex host, OutsideApplicationFigures& figures) {
  const OutsideApplication& application = view.outside()->applications.at(host);
  const OutsideApplicationVerdict verdict = judge_outside_application(view, host);
  for (const GroupId group : application.groups) figures.groups.push_back(real_group_name(view, group));
  figures.errors = application.errors;
  figures.injected = application.injected;
  figures.set("throttled_responses", application.throttled);
  figures.set("connections", application.connections);
  figures.set("rejected_connections", application.rejected);
  figures.set("requests", application.requests);
  figures.set("longest_between_acks_s", application.longest_silence.count());
  figures.set("commits_in_transactions", application.commits_in_transactions ? 1 : 0);
  figures.set("joins_group", application.joins_group ? 1 : 0);
  figures.set("joins_classic_group", application.joins_classic_group ? 1 : 0);
  figures.set("owes_offsets", application.owes_offsets ? 1 : 0);
  figures.set("resets_forward", application.resets_forward ? 1 : 0);
  figures.set("commit_lead", application.commit_lead);
  figures.set("equal_copies", verdict.equal_copies);
  figures.set("content_hash", exact_in_javascript(verdict.content_hash));
  figures.set("unread", unread_records(view, host));
  const Instant witnessed = application.received > 0 ? view.outside()->last_witness : kStart;
  figures.set("last_work_s", (std::max(application.last_work, witnessed) - kStart).count());
  figures.libraries.assign_range(application.libraries);
  figures.set("extra_copies", verdict.extra_copies);
  figures.set("abandoned_rejected", verdict.abandoned_rejected);
  figures.set("abandoned_unfinished", verdict.abandoned_unfinished);
  figures.set("uncommitted_reads", verdict.uncommitted_reads);
}

void add_group_figures(const View& view, GroupId id, OutsideGroupFigures& figures) {
  using Key = OutsideGroupFigures::Key;
  const OutsideGroup& group = view.outside()->groups.at(id);
  figures.has_joined = !group.rebalances.empty();
  figures.set("has_uncommitted", has_uncommitted_records(view, id) ? 1 : 0);
  if (const std::optional<std::int64_t> unread = unread_records(view, id)) figures.set("unread", *unread);
  if (figures.peak.max) figures.set("peak_committed_lag", *figures.peak.max);
  Duration longest{};
  for (const OutsidePause& pause : outside_pauses(group, view.now())) longest = std::max(longest, pause.length());
  if (!group.owners.empty() && !group.shared_fetches) figures.set("pause_s", longest.count());
  const auto is_fetched = [](const auto& entry) { return entry.second.back().first_fetch != kNever; };
  figures.set("never_resumed", !group.owners.empty() && std::ranges::none_of(group.owners, is_fetched) ? 1 : 0);
  std::int64_t early = 0, late = 0, overtaking = 0, fetched = 0, one_too_low = 0, backward = 0, early_starts = 0;
  std::int64_t premature = 0;
  for (const auto& [read, reading] : group.partitions) {
    if (only_restores(view, id, read.first.topic)) continue;
    premature += premature_commits(reading);
    early += reading.committed_early;
    late += reading.late_lines;
    for (const OutsideCommit& commit : reading.commits) overtaking += commit.overtakes ? 1 : 0;
    backward += backward_commits(reading);
    for (const OutsideResumption& start : reading.resumptions)
      early_starts += start.is_new_owner && start.offset < start.committed.value() ? 1 : 0;
    fetched += reading.fetched.empty() ? 0 : 1;
    one_too_low += reading.committed_at != kNever && uncommitted_offsets(view, id, read) == 1 ? 1 : 0;
  }
  figures.set("commits_one_too_low", fetched > 0 && one_too_low == fetched && !group.shared_fetches ? 1 : 0);
  static constexpr Key kOfLines[] = {"processed", "processed_again", "unprocessed"};
  for (const Key key : kOfLines)
    if (!group.has_lines()) figures.values[key.row].reset();
  if (group.shared_fetches) return;
  figures.set("backward_commits", backward);
  figures.set("premature_commits", premature);
  figures.set("early_starts", early_starts);
  if (!group.has_lines() || !view.outside()->orders_lines) return;
  const OutsideGroupVerdict verdict = judge_outside_group(view, id);
  figures.set("unprocessed_first", verdict.unprocessed_first);
  figures.set("unprocessed_last", verdict.unprocessed_last);
  figures.set("committed_early", early);
  figures.set("late_lines", late);
  figures.set("overtaking_commits", overtaking);
}

}  // namespace

std::vector<Message> limits_of_requests(const OutsideFigures& outside) {
  std::vector<Message> sentences;
  std::vector<std::string> groups;
  for (const auto& [name, figures] : outside.groups)
    if (figures.known("fetched") != 0 && !figures.known("processed"))
      groups.push_back(say("state.group-title", {{"name", name}}));
  if (!groups.empty()) sentences.push_back({"problem.unseen.processing", {{"groups", groups}}});
  std::int64_t copies = 0;
  bool writes = false;
  for (const auto& [name, figures] : outside.applications) {
    if (name == kFeedName) continue;
    copies += figures["equal_copies"];
    writes = writes || figures["sent"] > 0;
  }
  if (writes) sentences.emplace_back("problem.unseen.failures");
  if (copies > 0) sentences.push_back({"problem.unseen.copies", {{"count", copies}}});
  return sentences;
}

void add_outside_figures(const View& view, const Verdict& verdict, const RealLagMeter& lag, Result& result) {
  const OutsideHistory* history = view.outside();
  if (history == nullptr) return;
  auto outside = std::make_shared<OutsideFigures>();
  const FieldReader applications{result_fields::kApplication, {"application", "R"}};
  for (const auto& [host, application] : history->applications) {
    Subject subject;
    subject.producers = {view.history().host_name(host)};
    OutsideApplicationFigures figures;
    applications.read(view, verdict, subject, figures.values);
    add_request_figures(view, host, figures);
    add_topic_figures(view, verdict, host, figures);
    outside->applications.emplace_back(subject.producers.front(), std::move(figures));
  }
  const FieldReader groups{result_fields::kRealGroup, {"real_group"}};
  for (const auto& [id, group] : history->groups) {
    Subject subject;
    subject.group = view.names().group(id);
    OutsideGroupFigures figures;
    groups.read(view, verdict, subject, figures.values);
    figures.peak = lag.peak(id);
    add_group_figures(view, id, figures);
    outside->groups.emplace_back(real_group_name(view, id), figures);
  }
  outside->behind = history->behind;
  result.outside = std::move(outside);
}

}  // namespace kafkasim::sim
