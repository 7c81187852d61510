#include "sim/analysis/causes/waits/wait_rules.hpp"

#include "core/base/lookup.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/waits/chain_facts.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr WaitRule kWaitRules[] = {
    {WaitKind::topic_missing, Cause::topic_missing},
    {WaitKind::linger, Cause::linger_for_a_full_batch},
    {WaitKind::in_flight_limit, Cause::one_round_trip_at_a_time},
    {WaitKind::rejected, Cause::repeated_rejections},
    {WaitKind::retry_backoff, Cause::retry_backoff},
    {WaitKind::circuit_breaker, Cause::leader_lookup_failed},
    {WaitKind::schema_lookup, Cause::registry_unavailable},
    {WaitKind::unreadable_record, Cause::schema_unreadable},
    {WaitKind::not_started, Cause::reader_came_late},
    {WaitKind::no_members, Cause::client_not_running},
    {WaitKind::partition_unknown, Cause::partition_not_seen},
    {WaitKind::session, Cause::dead_member_until_session_ends},
    {WaitKind::static_session, Cause::static_member_away},
    {WaitKind::heartbeat, Cause::heard_with_the_next_heartbeat},
    {WaitKind::target_assignment, Cause::assigned_with_the_next_heartbeat},
    {WaitKind::member_heartbeat, Cause::assigned_with_the_next_heartbeat},
    {WaitKind::initial_delay, Cause::initial_rebalance_delay},
    {WaitKind::listener, Cause::listener_takes_long},
    {WaitKind::processing, Cause::reader_too_slow},
    {WaitKind::retrying_record, Cause::failing_record},
    {WaitKind::between_polls, Cause::few_records_per_poll},
    {WaitKind::committing, Cause::commit_for_each_record},
    {WaitKind::paused, Cause::paused_by_the_application},
    {WaitKind::restoring, Cause::state_restore},
    {WaitKind::pending_offsets, Cause::pending_offsets},
    {WaitKind::fetch_min_bytes, Cause::fetch_waits_for_bytes},
    {WaitKind::fetch_wait, Cause::fetch_waits_for_bytes},
    {WaitKind::fetch_size, Cause::small_fetches},
    {WaitKind::queue_backoff, Cause::prefetch_queue_full},
    {WaitKind::error_backoff, Cause::fetch_error_backoff},
    {WaitKind::follower_high_watermark, Cause::follower_high_watermark},
    {WaitKind::transaction, Cause::open_transaction},
    {WaitKind::hanging_transaction, Cause::hanging_transaction},
    {WaitKind::stale_leader, Cause::former_leader},
    {WaitKind::failover, Cause::leader_dead_until_session_ends},
    {WaitKind::no_leader, Cause::last_in_sync_replica_away},
    {WaitKind::min_isr, Cause::min_isr_not_met},
    {WaitKind::follower, Cause::isr_waits_for_the_slowest},
    {WaitKind::fetch_backoff, Cause::follower_paused_at_a_new_leader},
    {WaitKind::replica_fetch_wait, Cause::isr_waits_for_the_slowest},
    {WaitKind::bandwidth, Cause::full_links},
    {WaitKind::produce_quota, Cause::quota_exceeded},
    {WaitKind::fetch_quota, Cause::quota_exceeded},
    {WaitKind::request_quota, Cause::quota_exceeded},
    {WaitKind::disk, Cause::slow_disk},
    {WaitKind::cold_read, Cause::page_cache_miss},
    {WaitKind::encrypting, Cause::tls_encryption},
    {WaitKind::copying, Cause::no_zero_copy},
    {WaitKind::loading_logs, Cause::many_logs_to_load},
    {WaitKind::applying_metadata, Cause::many_partitions},
    {WaitKind::damaged_log, Cause::unreadable_batch},
    {WaitKind::share_joining, Cause::share_assignment_delay},
    {WaitKind::share_session, Cause::share_dead_member},
    {WaitKind::share_lock, Cause::share_lock_held},
    {WaitKind::share_lock_limit, Cause::share_lock_limit},
    {WaitKind::share_held_batch, Cause::share_batch_held},
    {WaitKind::share_commit, Cause::share_commit_wait},
    {WaitKind::fresh_session, Cause::broker_session_restarted},
    {WaitKind::starting, Cause::broker_starting, true},
    {WaitKind::network, Cause::far_away, true},
    {WaitKind::request_queue, Cause::busy_broker, true},
    {WaitKind::dead_connection, Cause::leader_silent_not_reset, true},
};

Cause cause_of_busy_member(const ChainFacts& chain) {
  const FactIndex& index = chain.analyzer.index;
  if (chain.reconciles()) return Cause::busy_member_delays_reconciliation;
  if (chain.find(WaitKind::rebalance) != nullptr) return Cause::busy_member_holds_the_rebalance;
  if (chain.slow_record_of(*chain.state).attempts > 0) return Cause::slow_record;
  if (chain.is_state(WaitKind::processing) && chain.fault != nullptr)
    return index.group_spec(index.host_fact(chain.state->host).spec).share() ? Cause::share_member_slowed
                                                                             : Cause::member_slowed;
  if (chain.is_state(WaitKind::between_polls) && (chain.state->limit == 0 || chain.fault != nullptr))
    return Cause::not_polling;
  return wait_rule(chain.state->kind)->cause;
}

}  // namespace

const WaitRule* wait_rule(WaitKind kind) {
  return find_element(kWaitRules, [&](const WaitRule& rule) { return rule.kind == kind; });
}

Cause control_cause(WaitKind kind) {
  switch (kind) {
    case WaitKind::no_majority:
      return Cause::no_controller_majority;
    case WaitKind::controller_election:
      return Cause::controller_election;
    case WaitKind::zookeeper_down:
      return Cause::zookeeper_unavailable;
    case WaitKind::controller_session:
      return Cause::controller_session;
    case WaitKind::controller_loading:
      return Cause::controller_loading;
    case WaitKind::former_controller:
      return Cause::former_controller;
    case WaitKind::no_session:
      return Cause::no_zookeeper_session;
    default:
      return Cause::unknown;
  }
}

Cause cause_of_state(const ChainFacts& chain) {
  if (chain.state == nullptr || chain.details.cause != Cause::unknown) return chain.details.cause;
  if (chain.is_busy()) return cause_of_busy_member(chain);
  const Wait& state = *chain.state;
  const Catalogue& names = chain.analyzer.index.view.names();
  if (state.kind == WaitKind::topic_missing && state.partition.topic == names.offsets_topic)
    return Cause::no_offsets_topic;
  if (state.kind == WaitKind::topic_missing && state.partition.topic == names.transactions_topic)
    return Cause::no_transactions_topic;
  if (state.kind == WaitKind::heartbeat && state.consumer_protocol) return Cause::assigned_with_the_next_heartbeat;
  if (state.kind == WaitKind::fetch_wait && state.observed > 0) return Cause::unknown;  // consume(n) waits
  if (state.kind == WaitKind::controller) return Cause::controller_down;
  const WaitRule* rule = wait_rule(state.kind);
  return rule != nullptr ? rule->cause : control_cause(state.kind);
}

Cause cause_of_fault(const ChainFacts& chain) {
  using enum ImpairmentKind;
  const ImpairmentKind kind = chain.fault_kind();
  if (kind == slow_link && chain.find(WaitKind::committing) != nullptr) return Cause::commit_for_each_record;
  // These ids say only that requests took their time.
  const Cause of_state = cause_of_state(chain);
  if (of_state != Cause::unknown && of_state != Cause::far_away && of_state != Cause::one_round_trip_at_a_time &&
      of_state != Cause::small_fetches && of_state != Cause::commit_for_each_record)
    return of_state;
  if (blocks_messages(kind) && !chain.has_client_fault() && chain.find(WaitKind::coordinator) != nullptr)
    return Cause::coordinator_unavailable;
  if (slows_messages(kind)) return kind == lossy_link ? Cause::lossy_link : Cause::slow_on_the_way;
  if (is_process_outage(kind)) {
    const Wait* metadata = chain.find(WaitKind::metadata);
    const bool blocks_send =
        chain.find(WaitKind::call) != nullptr && metadata != nullptr && metadata->partition.partition < 0;
    return chain.has_client_fault() ? Cause::client_not_running
           : blocks_send            ? Cause::no_metadata
                                    : Cause::broker_unavailable;
  }
  if (!blocks_messages(kind)) return of_state;
  return chain.has_client_fault() && chain.fault->links.size() > 2 ? Cause::client_cut_off : Cause::leader_out_of_reach;
}

bool has_host(WaitKind kind) {
  using enum WaitKind;
  return kind != topic_missing && kind != not_started && kind != no_members && kind != partition_unknown &&
         kind != initial_delay && kind != target_assignment && kind != pending_offsets && kind != no_leader &&
         kind != no_majority && kind != zookeeper_down && kind != consume && kind != rebalance &&
         kind != share_joining && kind != share_state;
}

}  // namespace kafkasim::sim
