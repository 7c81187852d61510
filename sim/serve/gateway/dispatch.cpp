// Finds the handler of a request, and the reasons to reject a request before that: `reject`, ACLs and its timeout.
#include <algorithm>

#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

struct Handler {
  int key;
  void (*handle)(Call&);
  bool can_expire = false;  // as a whole; see Call::has_expired()
};

constexpr Handler kHandlers[] = {
    {0, produce},
    {1, fetch},
    {2, list_offsets},
    {3, describe_metadata},
    {8, offset_commit},
    {9, offset_fetch},
    {10, find_coordinator},
    {11, join_group},
    {12, heartbeat},
    {13, leave_group},
    {14, sync_group},
    {15, describe_groups},
    {16, list_groups},
    {17, refuse_sasl},
    {18, api_versions},
    {19, create_topics},
    {20, delete_topics},
    {21, delete_records},
    {22, init_producer_id},
    {23, offset_for_leader_epoch},
    {24, add_partitions_to_txn},
    {25, add_offsets_to_txn},
    {26, end_txn},
    {28, txn_offset_commit},
    {29, describe_acls},
    {30, create_acls},
    {31, delete_acls},
    {32, describe_configs},
    {33, alter_configs},
    {35, describe_log_dirs},
    {36, refuse_sasl},
    {37, create_partitions},
    {42, delete_groups},
    {43, elect_leaders, true},
    {44, alter_configs},
    {45, alter_reassignments, true},
    {46, list_reassignments},
    {47, offset_delete},
    {48, describe_quotas},
    {49, alter_quotas},
    {50, describe_credentials},
    {51, alter_credentials},
    {55, describe_quorum},
    {60, describe_cluster},
    {61, describe_producers},
    {65, describe_transactions},
    {66, list_transactions},
    {68, consumer_group_heartbeat},
    {69, consumer_group_describe},
};

// The handlers inject the errors of topics and of lists of groups or keys.
bool has_one_error(const Call& call) {
  return call.out.has("error") && !call.out.has("topics") && !call.out.has("coordinators");
}

bool selects(const verbs::Reject& reject, const EntryState& state, const Call& call) {
  return state.rejections_left > 0 && reject.request == call.api.name &&
         (reject.client.empty() || reject.client == call.sender.client_id) &&
         std::ranges::contains(state.hosts, call.sender.application);
}

// The broker checks the other types of resources itself.
ErrorCode early_rejection(Call& call, const Handler& handler) {
  if (call.authorize_request() == ErrorCode::CLUSTER_AUTHORIZATION_FAILED)
    return ErrorCode::CLUSTER_AUTHORIZATION_FAILED;
  if (handler.can_expire && call.has_expired()) return ErrorCode::REQUEST_TIMED_OUT;
  return has_one_error(call) ? call.injected_error() : ErrorCode::NONE;
}

}  // namespace

ErrorCode Call::injected_error(std::string_view topic) {
  const std::vector<Entry>& timeline = world().scenario().timeline;
  for (std::size_t i = 0; i < timeline.size() && !principal.empty(); ++i) {
    const auto* reject = timeline[i].get_if<verbs::Reject>();
    if (reject == nullptr || (!reject->topic.empty() && reject->topic != topic)) continue;
    if (rejecting_entry_ == i) return injected;
    EntryState& state = world().timeline.entries[i];
    if (rejecting_entry_ || !selects(*reject, state, *this)) continue;
    rejecting_entry_ = i;
    ++state.caught;
    world().touched |= domain::timeline;
    if (--state.rejections_left == 0) end_entry(world(), i);
    return injected = reject->error;
  }
  return ErrorCode::NONE;
}

bool Call::has_expired() const {
  return rules().validates_requests && world().scenario().cluster.zookeeper == 0 && in["timeout"].number() <= 0;
}

void handle_request(Call& call) {
  const Handler* handler = kHandlers;
  while (handler->key != call.api.key) ++handler;
  if (const ErrorCode error = early_rejection(call, *handler); error != ErrorCode::NONE) {
    call.out.set("error", error);
    // These responses repeat the error for each partition. Version 0 of ElectLeaders has no other place for it.
    if (handler->can_expire && call.rules().checks_all_permissions)
      call.each_partition(call.in, call.out, [error](TopicPartition, const Data&, Data&) { return error; }, error);
    return;
  }
  handler->handle(call);
  if (call.steps.empty() && call.out.has("error") && call.out["error"].flag())
    call.out.set("error", call.denial_or(static_cast<ErrorCode>(call.out["error"].number())));
}

}  // namespace kafkasim::sim::wire
