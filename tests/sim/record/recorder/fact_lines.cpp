#include "tests/sim/record/recorder/fact_lines.hpp"

#include <algorithm>
#include <sstream>

namespace kafkasim::sim::testing {
namespace {

// `words` are the names of the enumerators, in their order.
template <class Enum>
std::string enumerator(Enum value, const std::string& words) {
  std::istringstream stream{words};
  std::string word;
  for (int i = 0; i <= static_cast<int>(value); ++i) stream >> word;
  return word;
}

class FactLines {
 public:
  FactLines(const Facts& facts, const Catalogue& names) : facts_{facts}, names_{names} {}

  std::vector<std::string> write() {
    for (const DecisionFact& fact : facts_.decisions) decision(fact);
    timeline();
    for (const auto& [tp, facts] : facts_.partitions) {
      replicas(tp, facts);
      cleanup(tp, facts);
    }
    for (const auto& [producer, facts] : facts_.producers) {
      batches(producer, facts);
      transactions(producer, facts);
    }
    for (const FailureFact& fact : facts_.failures) failure(fact);
    for (const GroupFacts& facts : facts_.groups) group(facts);
    return std::move(lines_);
  }

 private:
  FactLines& line(const std::string& kind, Stamp stamp) {
    lines_.push_back(kind);
    return stamp.known() ? span("at", stamp.at - kStart) : *this;
  }
  FactLines& text(const std::string& key, std::string_view value) {
    if (!value.empty()) lines_.back() += " " + key + "=" + std::string{value};
    return *this;
  }
  FactLines& number(const std::string& key, std::int64_t value) {
    return text(key, value == 0 ? "" : std::to_string(value));
  }
  FactLines& offset(const std::string& key, Offset value) {
    return text(key, value.known() ? std::to_string(value.value()) : "");
  }
  FactLines& span(const std::string& key, Duration value) {
    return text(key, value <= Duration{} ? "" : std::to_string(value / 1ms) + "ms");
  }
  FactLines& flag(const std::string& key, bool value) { return text(key, value ? "yes" : ""); }
  FactLines& error(const std::string& key, ErrorCode code) {
    return text(key, code == ErrorCode::NONE ? "" : name(code));
  }
  FactLines& partition(TopicPartition tp) { return text("partition", tp.partition < 0 ? "" : names_.name(tp)); }
  FactLines& host(const std::string& key, std::optional<HostIndex> index) {
    return text(key, index ? host_name(*index) : "");
  }
  FactLines& decided(const std::string& key, DecisionId id) {
    return text(key, id ? name(facts_.decisions.at(*id).decided.decision) : "");
  }
  FactLines& impairment(ImpairmentId id) {
    if (!id) return *this;
    const Impairment& fault = facts_.impairments.at(*id);
    return text("impairment", enumerator(fault.kind,
                                         "crashed power_lost shut_down halted exited frozen partitioned messages_held "
                                         "messages_dropped slow_link lossy_link narrow_link slow_disk disk_full "
                                         "disk_failed data_lost slow_processing sleeping wrong_clock log_damaged") +
                                  ":" + host_name(fault.host));
  }
  std::string host_name(HostIndex index) const {
    std::string text = facts_.hosts.at(index).name;
    std::erase(text, ' ');
    return text;
  }

  void decision(const DecisionFact& fact) {
    line(std::string{name(fact.decided.decision)}, fact.stamp)
        .host("by", fact.host)
        .host("subject", fact.subject)
        .host("other", fact.other)
        .partition(fact.decided.partition)
        .error("error", fact.decided.error);
    if (setting_of(fact.decided.decision).ends_with(".ms"))
      span("limit", Duration{fact.decided.limit}).number("observed", fact.decided.observed);
    else
      number("limit", fact.decided.limit).number("observed", fact.decided.observed);
    impairment(fact.impairment)
        .text("activity", fact.activity ? name(fact.activity->kind) : "")
        .number("count", fact.count > 1 ? fact.count : 0);
  }

  void timeline() {
    for (const ActionFact& fact : facts_.actions)
      line("action", fact.stamp)
          .text("entry", std::to_string(fact.entry))
          .flag("ended", fact.ended)
          .flag("reacts", fact.is_reaction);
    for (const auto& [entry, fact] : facts_.polls) {
      line("poll", {}).text("entry", std::to_string(entry)).number("records", fact.records);
      for (const std::string& value : fact.values) text("value", value);
    }
    for (const StartFact& fact : facts_.starts)
      line("start", fact.stamp).host("host", fact.host).span("recovery", fact.log_recovery);
    for (const RegistrationFact& fact : facts_.registrations)
      line("registration", fact.stamp).host("broker", fact.broker).span("limit", fact.session_timeout);
    for (const FencingFact& fact : facts_.fencings)
      line(fact.fenced ? "fenced" : "unfenced", fact.stamp)
          .host("broker", fact.broker)
          .decided("decision", fact.decision);
    for (const DisconnectFact& fact : facts_.disconnects)
      line("disconnect", fact.stamp)
          .host("client", fact.client)
          .host("broker", fact.broker)
          .span("timeout", fact.request_timeout)
          .impairment(fact.impairment);
    for (const MissedMarkerFact& fact : facts_.missed_markers)
      line("missed_marker", {}).partition(fact.partition).host("broker", fact.broker).flag("compacted", fact.compacted);
    line("traffic_end", facts_.traffic_end);
    for (const HostIndex repaired : facts_.repaired) host("repaired", repaired);
  }

  void replicas(TopicPartition tp, const PartitionFacts& facts) {
    for (const PartitionFact& fact : facts.changes) {
      line("change", fact.stamp)
          .partition(tp)
          .number("leader", fact.change.after.leader.value())
          .number("isr", std::ssize(fact.change.after.isr))
          .flag("unclean", fact.change.unclean);
      for (const std::size_t id : fact.decisions) decided("decision", id);
    }
    for (const LeaderTerm& fact : facts.terms)
      line("term", fact.stamp)
          .partition(tp)
          .host("broker", fact.broker)
          .number("epoch", fact.epoch.value())
          .offset("log_end", fact.log_end);
    for (const LogLoss& fact : facts.losses)
      line("loss", fact.stamp)
          .text("kind", enumerator(fact.kind, "truncated power_lost data_lost replica_deleted"))
          .partition(tp)
          .host("broker", fact.broker)
          .offset("from", fact.from)
          .offset("to", fact.to)
          .number("epoch", fact.last_epoch.value())
          .number("leader", std::max(0, fact.leader.value()))
          .impairment(fact.impairment);
  }

  template <class Removal>
  void removed(const Removal& fact) {
    for (const auto& [producer, records] : fact.records) number(host_name(producer), records);
    for (const auto& [group, records] : fact.unread) number("unread", records);
  }

  void cleanup(TopicPartition tp, const PartitionFacts& facts) {
    for (const DeletionFact& fact : facts.deletions)
      line("deletion", fact.stamp)
          .partition(tp)
          .offset("from", fact.from)
          .offset("to", fact.to)
          .decided("decision", fact.decision)
          .decided("roll", fact.roll)
          .span("newest", fact.stored_for)
          .span("oldest", fact.oldest_stored_for)
          .impairment(fact.clock)
          .removed(fact);
    if (const auto& fact = facts.compaction)
      line("compaction", fact->stamp)
          .partition(tp)
          .number("superseded", fact->superseded)
          .number("aborted", fact->aborted)
          .number("tombstones", fact->tombstones)
          .number("keyless", fact->keyless)
          .removed(*fact);
    if (const auto& fact = facts.uncleaned)
      line("uncleaned", {})
          .partition(tp)
          .text("reason", enumerator(fact->reason,
                                     "active_segment newer_in_segment check_interval dirty_ratio min_compaction_lag "
                                     "open_transaction high_watermark cleaner_disabled"))
          .flag("compaction", fact->compaction)
          .number("records", fact->records)
          .number("total", fact->total)
          .flag("estimated", fact->estimated);
  }

  void batches(HostIndex producer, const ProducerFacts& facts) {
    for (const auto& [tp, spans] : facts.acks)
      for (const AckSpan& fact : spans)
        line("acks", fact.first)
            .host("producer", producer)
            .partition(tp)
            .host("broker", fact.broker)
            .text("acks", std::to_string(fact.acks))
            .number("epoch", fact.epoch.value())
            .number("isr", fact.isr)
            .number("min_isr", fact.min_isr)
            .flag("stale", fact.stale);
    for (const auto& [payload, fact] : facts.trails) {
      line("trail", fact.done)
          .host("producer", producer)
          .number("attempts", std::ssize(fact.attempts))
          .text("appends", std::to_string(fact.appends.size()));
      for (const BatchTrail::Attempt& attempt : fact.attempts)
        host("to", attempt.broker)
            .error("error", attempt.error)
            .decided("rejection", attempt.rejection)
            .impairment(attempt.impairment);
    }
    if (facts.deduplicated)
      line("deduplicated", facts.deduplicated->stamp)
          .host("producer", producer)
          .number("records", facts.deduplicated->records);
    for (const PartitionGrowthFact& fact : facts.growths)
      line("growth", fact.stamp).host("producer", producer).number("partitions", fact.partitions);
  }

  void transactions(HostIndex producer, const ProducerFacts& facts) {
    for (const ProducerFencing& fact : facts.fencings) {
      line("fencing", fact.stamp).host("producer", producer).text("by", enumerator(fact.by, "successor timeout admin"));
      if (fact.by == ProducerFencing::By::successor) host("successor", fact.successor);
    }
    for (const AbortFact& fact : facts.aborts)
      line("abort", fact.stamp)
          .host("producer", producer)
          .text("by", enumerator(fact.by, "producer successor timeout admin_fence admin_marker"))
          .number("transactions", fact.transactions)
          .number("records", fact.records)
          .span("timeout", fact.timeout);
  }

  void failure(const FailureFact& fact) {
    line("failure", fact.stamp)
        .text("source", enumerator(fact.source, "batch send buffer retried call commit"))
        .host("host", fact.host)
        .text("exception", fact.exception)
        .error("answer", fact.broker_error)
        .number("count", fact.count)
        .span("since", fact.since - kStart)
        .decided("decision", fact.decision)
        .decided("rejection", fact.rejection)
        .impairment(fact.impairment)
        .flag("fatal", fact.fatal);
    if (fact.call)
      text("call", enumerator(*fact.call,
                              "send flush commit_sync init_transactions commit_transaction "
                              "abort_transaction send_offsets"));
  }

  void position(const PositionFact& fact) {
    line("position", fact.stamp)
        .text("source",
              enumerator(fact.source,
                         "committed lowered_commit admin_reset seek seek_after_failure own_offsets truncation "
                         "out_of_range never_committed offsets_expired offsets_deleted offsets_lost new_group_id"))
        .text("reset", enumerator(fact.reset, "none earliest latest by_duration"))
        .host("member", fact.member)
        .partition(fact.partition)
        .offset("to", fact.to)
        .flag("first", fact.first)
        .number("redelivered", fact.redelivered)
        .number("processed", fact.processed)
        .number("deleted", fact.deleted)
        .number("skipped", fact.skipped)
        .number("backlog", fact.backlog)
        .decided("decision", fact.decision);
    if (fact.previous)
      host("previous", fact.previous->member)
          .impairment(fact.previous->impairment)
          .decided("stopped", fact.previous->decision);
  }

  void group(const GroupFacts& facts) {
    for (const RebalanceFact& fact : facts.rebalances) {
      line("rebalance", fact.begin)
          .span("end", fact.end.known() ? fact.end.at - kStart : Duration{})
          .number("members", fact.members)
          .flag("was_empty", fact.was_empty)
          .flag("cooperative", fact.cooperative)
          .decided("trigger", fact.trigger)
          .decided("motive", fact.member_reason);
      for (const std::size_t id : fact.removed) decided("removed", id);
    }
    for (const PositionFact& fact : facts.positions) position(fact);
    for (const StaleReadFact& fact : facts.stale_reads)
      line("stale_read", fact.stamp)
          .host("member", fact.member)
          .number("redelivered", fact.redelivered)
          .decided("removal", fact.removal);
    for (const UnpausedFact& fact : facts.unpaused)
      line("unpaused", fact.stamp).host("member", fact.member).partition(fact.partitions.front());
    for (const OffsetsFact& fact : facts.at_end)
      line("offsets", {})
          .partition(fact.partition)
          .number("high_watermark", fact.high_watermark)
          .number("position", fact.position)
          .number("committed", fact.committed)
          .number("unread", fact.unread)
          .number("uncommitted", fact.uncommitted)
          .number("markers", fact.markers);
  }

  const Facts& facts_;
  const Catalogue& names_;
  std::vector<std::string> lines_;
};

}  // namespace

std::vector<std::string> fact_lines(const Facts& facts, const Catalogue& names) {
  return FactLines{facts, names}.write();
}

}  // namespace kafkasim::sim::testing
