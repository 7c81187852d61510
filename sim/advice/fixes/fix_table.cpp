// Joins the rows for causes from table/ with the rows of this file, which are chosen by the kind of symptom. A row that
// begins with `Fix{{},` names no cause. The order of the rows in each list is the order in which they are tried.
#include "sim/advice/fixes/fix_table.hpp"

#include <algorithm>
#include <ranges>

#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim {
namespace fixes {
namespace {

struct SymptomFix {
  SymptomKind kind;
  Fix fix;
};

// The changes that an engineer tries for a kind of symptom, whatever its cause is.
constexpr SymptomFix kSymptomFixes[] = {
    {SymptomKind::duplicated, Fix{{}, set(of::group, "commit", "sync")}},
    {SymptomKind::duplicated, Fix{{}, set(of::group, "deduplicate", "id")}},
    {SymptomKind::aborted, Fix{{}, set(of::group, "config.isolation.level", "read_committed")}},
    {SymptomKind::latency,
     Fix{{}, set(of::producer, "rate", to::ten_times_the_awaited_sends).only_if(when::awaits_each_send)}},
    {SymptomKind::skipped, Fix{{},
                               set(of::group, "on.failure.backoff", to::backoff_that_outlasts_failures)
                                   .only_if(when::retries_during_failures)}},
    {SymptomKind::pause, Fix{{}, set(of::group, "static", "true").only_if(when::has_several_members)}},
    {SymptomKind::pause, Fix{{},
                             set(of::group, "config.partition.assignment.strategy", "cooperative-sticky")
                                 .only_if(when::has_several_members, when::uses_classic_protocol)}},
    {SymptomKind::pause, Fix{{},
                             set(of::group, "config.group.protocol", "consumer")
                                 .only_if(when::has_several_members, when::has_default_session)}},
    {SymptomKind::outage, Fix{{}, set(of::group, "commit", "sync").only_if(when::commits_each_record)}},
    {SymptomKind::latency, Fix{{}, set(of::group, "commit", "sync").only_if(when::commits_each_record)}},
    {SymptomKind::outage, Fix{{}, lower(of::producer, "config.request.timeout.ms", "5000")}},
    {SymptomKind::outage,
     Fix{{}, set(of::scenario, "consumers", to::own_group_for_busy_topics).only_if(when::has_quiet_topic)}.risks(
         "risk.own-consumer", ChangePriority::first)},
    {SymptomKind::latency,
     Fix{{}, set(of::scenario, "consumers", to::own_group_for_busy_topics).only_if(when::has_quiet_topic)}.risks(
         "risk.own-consumer", ChangePriority::first)},
    {SymptomKind::lag, Fix{{}, set(of::producer, "partition", "round_robin").only_if(when::sticks_to_one_partition)}},
    {SymptomKind::lag, Fix{{}, set(of::group, "commit", "auto").only_if(when::commits_asynchronously)}},
    {SymptomKind::errors, Fix{{}, set(of::group, "commit", "auto").only_if(when::commits_asynchronously)}},
    {SymptomKind::latency, Fix{{}, raise(of::producer, "config.linger.ms", "25")}},
    {SymptomKind::blocked, Fix{{}, lower(of::producer, "config.max.block.ms", "5000")}},
};

// These fixes correct a design that makes records wait. A record that waits can also expire or stay unsent, so they are
// tried for each delay and for failed sends.
constexpr Fix kSlowDesignFixes[] = {
    Fix{{}, set(of::writer_of_tiny_transactions, "transaction.every", "100 records")},
    Fix{{}, set(of::producer, "partition", "{ others: hash }").only_if(when::bypasses_sticky_partitioner)},
    Fix{{}, set(of::producer, "bootstrap", "all brokers").only_if(when::producer_lacks_bootstrap_broker)},
    Fix{{}, set(of::group, "bootstrap", "all brokers").only_if(when::group_lacks_bootstrap_broker)},
    Fix{{}, raise(of::group, "config.max.poll.records", "500").only_if(when::has_cost_for_each_poll)},
};

// A smaller buffer makes send() wait, so that no batch expires in the buffer. That only moves the wait into the
// application, so this fix is tried only for failed sends that have one of these causes.
constexpr Fix kSmallBuffer{{Cause::thin_link, Cause::slow_on_the_way, Cause::full_links,
                            Cause::one_round_trip_at_a_time, Cause::quota_exceeded},
                           lower(of::producer, "config.buffer.memory", "2000000")};

// The common fixes for a wait, and for sends that time out. They are tried if the other rows do not help.
constexpr Fix kUsualFixes[] = {
    Fix{{}, lower(of::cluster, "config.broker.session.timeout.ms", "3000").only_if(when::has_kraft_failover)}
        .with(kFastBrokerHeartbeat)
        .after_a_fault(),
    Fix{{}, lower(of::cluster, "config.zookeeper.session.timeout.ms", "6000").only_if(when::uses_zookeeper)}
        .after_a_fault(),
    Fix{{}, lower(of::group, "config.session.timeout.ms", "6000").only_if(when::uses_classic_protocol)}
        .with(kShortHeartbeat)
        .after_a_fault(),
    Fix{{}, raise(of::topic, "replication.factor", "3")}.after_a_fault(),
    Fix{{}, kOneMoreReplica}.with(kOneMoreBroker).after_a_fault(),
    Fix{{}, kOneMoreAssignedReplica}.with(kOneMoreBroker).after_a_fault(),
    Fix{{}, raise(of::producer, "config.linger.ms", "100")}.with(raise(of::producer, "config.batch.size", "262144")),
    Fix{{}, lower(of::producer, "config.max.in.flight.requests.per.connection", "5")},
    Fix{{}, kCompression},
    Fix{{}, kThrottle}.with(kThrottledReplicas).after_a_fault(),
};

std::vector<Fix> fixes_with_causes() {
  std::vector<Fix> rows;
  rows.append_range(availability_fixes());
  rows.append_range(compaction_and_polling_fixes());
  rows.append_range(replication_fixes());
  rows.append_range(mirror_fixes());
  rows.append_range(broker_log_fixes());
  rows.append_range(retention_fixes());
  rows.append_range(administration_fixes());
  rows.append_range(producer_fixes());
  rows.append_range(consumer_fixes());
  rows.append_range(outage_fixes());
  rows.append_range(rebalance_fixes());
  rows.append_range(throughput_fixes());
  rows.append_range(share_group_fixes());
  return rows;
}

}  // namespace
}  // namespace fixes

std::vector<Fix> all_fixes() {
  std::vector<Fix> rows = fixes::fixes_with_causes();
  rows.append_range(fixes::kUsualFixes);
  rows.push_back(fixes::kSmallBuffer);
  for (const fixes::SymptomFix& row : fixes::kSymptomFixes) rows.push_back(row.fix);
  rows.append_range(fixes::kSlowDesignFixes);
  return rows;
}

std::vector<Fix> fixes_for(SymptomKind kind, Cause cause) {
  std::vector<Fix> chosen = fixes::fixes_with_causes();
  std::erase_if(chosen, [&](const Fix& fix) { return !fix.is_for(cause); });
  for (const fixes::SymptomFix& row : fixes::kSymptomFixes)
    if (row.kind == kind) chosen.push_back(row.fix);
  if (kind == SymptomKind::failed && fixes::kSmallBuffer.is_for(cause)) chosen.push_back(fixes::kSmallBuffer);
  if (severity_of(kind) == SymptomSeverity::delay || kind == SymptomKind::failed)
    chosen.append_range(fixes::kSlowDesignFixes);
  return chosen;
}

std::vector<Fix> usual_fixes(SymptomKind kind) {
  using enum SymptomKind;
  constexpr SymptomKind kWaitsAndTimeouts[] = {outage, pause, lag, latency, blocked, failed, uncertain};
  if (!std::ranges::contains(kWaitsAndTimeouts, kind)) return {};
  return {std::from_range, fixes::kUsualFixes};
}

}  // namespace kafkasim::sim
