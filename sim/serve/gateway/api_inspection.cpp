// The requests that describe log directories, the controller quorum, producers and transactions.
#include <algorithm>

#include "core/controller/controller.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/broker_pattern.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

void describe_log_dir(Call& call, const core::Broker& broker, std::int32_t index, Data& answer) {
  const core::DirState& dir = broker.disk().dirs[static_cast<std::size_t>(index)];
  answer.set_text("path", log_dir_path(index));
  if (dir.offline) return void(answer.set("error", ErrorCode::KAFKA_STORAGE_ERROR));
  const Assignment asked = call.partitions_in(call.in);
  Assignment listed;
  std::int64_t used = 0;
  for (const auto& [tp, registration] : broker.image().partitions) {
    if (broker.partition(tp) == nullptr || broker.disk().replicas.at(tp).dir != index) continue;
    used += broker.partition(tp)->log().size_bytes();
    if (call.in["topics"].null() || std::ranges::binary_search(asked, tp)) listed.push_back(tp);
  }
  call.add_topics(answer, listed, [&broker](Data& topic, TopicPartition tp) {
    topic.add("partitions").set("index", tp.partition).set("size", broker.partition(tp)->log().size_bytes());
  });
  if (dir.capacity != kUnlimited)
    answer.set("total", dir.capacity).set("usable", std::max<std::int64_t>(0, dir.capacity - used));
}

void describe_voters(Call& call, Data& answer) {
  const View view{call.world()};
  const BrokerId active = view.active_controller();
  const core::Controller* leader = active.known() ? view.controller(active) : nullptr;
  if (leader == nullptr) return void(answer.set("error", ErrorCode::NOT_LEADER_OR_FOLLOWER));
  const core::VoterStatus status = leader->status();
  answer.set("leader", active.value()).set("epoch", status.election.epoch).set("high_watermark", status.high_watermark);
  for (const Host* voter : view.voters()) {
    Data& state = answer.add("voters").set("node", voter->node.value());
    if (const core::Controller* running = view.controller(voter->node)) state.set("end", running->status().log_end);
    const std::int64_t now = call.shared.unix_ms(view.now());
    if (voter->node == active) state.set("fetched", now).set("caught_up", now);
    call.out.add("nodes").set("node", voter->node.value());
  }
  for (const BrokerId id : call.shared.brokers)
    if (view.broker(id) != nullptr && !view.scenario().cluster.is_voter(id.value()))
      answer.add("observers").set("node", id.value()).set("end", view.broker(id)->image().end);
}

// Null unless this broker coordinates the id.
const TransactionRecord* transaction_of(const core::Broker& broker, TransactionalId id) {
  const core::TransactionMetadata* known = id.known() ? broker.transactions().transaction(id) : nullptr;
  return known == nullptr || known->current().state == TransactionState::dead ? nullptr : &known->current();
}

std::int32_t transaction_partitions(const Call& call, const core::Broker& broker) {
  return broker.image().partition_count(call.world().plan->names->transactions_topic);
}

ErrorCode transaction_coordinator_error(const Call& call, const core::Broker& broker, std::string_view id) {
  if (call.authorize(AclResource::Type::transactional_id, id) != ErrorCode::NONE)
    return ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  if (id.empty()) return ErrorCode::INVALID_REQUEST;
  if (transaction_partitions(call, broker) == 0) return ErrorCode::NOT_COORDINATOR;
  const std::int32_t partition = core::coordinator_partition(id, transaction_partitions(call, broker));
  if (!broker.transactions().leads(partition)) return ErrorCode::NOT_COORDINATOR;
  return broker.transactions().loading(partition) ? ErrorCode::COORDINATOR_LOAD_IN_PROGRESS : ErrorCode::NONE;
}

std::int64_t start_of(const Call& call, const TransactionRecord& record) {
  return record.started == kNoTransaction ? -1 : call.shared.unix_ms(record.started);
}

bool passes_filters(const Call& call, const TransactionRecord& record) {
  const Data &states = call.in["states"], &producers = call.in["producer_ids"];
  const std::int64_t age = call.shared.unix_ms(call.world().now()) - start_of(call, record);
  return (states.size() == 0 ||
          std::ranges::any_of(states, [&](const Data& state) { return state.view() == name(record.state); })) &&
         (producers.size() == 0 ||
          std::ranges::any_of(producers, [&](const Data& id) { return id.number() == record.producer_id.value(); })) &&
         (call.in["duration"].number() < 0 || age > call.in["duration"].number());
}

bool is_transaction_state(std::string_view text) {
  for (int state = 0; state <= static_cast<int>(TransactionState::prepare_epoch_fence); ++state)
    if (name(static_cast<TransactionState>(state)) == text) return true;
  return false;
}

}  // namespace

void describe_log_dirs(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    for (std::int32_t index = 0; index < std::ssize(broker.disk().dirs); ++index)
      describe_log_dir(call, broker, index, call.out.add("dirs"));
  });
}

void describe_quorum(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    if (broker.zookeeper_mode() != nullptr) return void(call.out.set("error", ErrorCode::UNSUPPORTED_VERSION));
    for (const Data& topic : call.in["topics"]) {
      Data& topic_answer = call.out.add("topics").set_text("name", topic["name"].text());
      for (const Data& partition : topic["partitions"]) {
        Data& answer = topic_answer.add("partitions").set("index", partition["index"].number());
        const bool is_alone = call.in["topics"].size() == 1 && topic["partitions"].size() == 1;
        if (is_alone && topic["name"].view() == "__cluster_metadata" && partition["index"].number() == 0)
          describe_voters(call, answer);
        else
          answer.set("error", ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
      }
    }
  });
}

void describe_producers(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    call.each_partition(
        call.in, call.out,
        [&](TopicPartition tp, const Data&, Data& answer) {
          if (call.authorize(tp.topic) != ErrorCode::NONE) return ErrorCode::TOPIC_AUTHORIZATION_FAILED;
          if (broker.image().partition(tp) == nullptr) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
          if (broker.partition(tp) == nullptr) return ErrorCode::NOT_LEADER_OR_FOLLOWER;
          for (const auto& [id, entry] : broker.partition(tp)->log().producers().entries())
            answer.add("producers")
                .set("producer_id", id.value())
                .set("producer_epoch", entry.epoch.value())
                .set("sequence", entry.last_sequence())
                .set("timestamp", call.shared.unix_ms(entry.last_timestamp))
                .set("coordinator_epoch", entry.coordinator_epoch.value())
                .set("transaction_start", entry.transaction_start.value());
          return ErrorCode::NONE;
        },
        ErrorCode::UNKNOWN_TOPIC_OR_PARTITION,
        call.rules().validates_requests ? ErrorCode::INVALID_TOPIC_EXCEPTION : ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
  });
}

void describe_transactions(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    for (const Data& id : call.in["transactional_ids"]) {
      const ErrorCode error = transaction_coordinator_error(call, broker, id.view());
      Data& answer = call.out.add("transactions").set_text("transactional_id", id.text()).set("error", error);
      if (error != ErrorCode::NONE) continue;
      const TransactionRecord* record = transaction_of(broker, View{call.world()}.transactional_id(id.view()));
      if (record == nullptr) {
        answer.set("error", kTransactionalIdNotFound);
        continue;
      }
      answer.set_text("state", std::string{name(record->state)}).set("timeout", record->timeout / 1ms);
      answer.set("started", start_of(call, *record)).set("producer_id", record->producer_id.value());
      Assignment visible;
      for (const TopicPartition tp : record->partitions)
        if (!call.rules().checks_all_permissions || call.may_see(tp.topic)) visible.push_back(tp);
      call.add_topics(answer.set("producer_epoch", record->producer_epoch.value()), visible);
    }
  });
}

void list_transactions(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    for (std::int32_t i = 0; i < transaction_partitions(call, broker); ++i)
      if (broker.transactions().loading(i)) return void(call.out.set("error", ErrorCode::COORDINATOR_LOAD_IN_PROGRESS));
    const bool lists_all = call.in["pattern"].view().empty();
    BrokerPattern pattern{call, call.in["pattern"].view()};
    if (!lists_all && !pattern.is_valid()) return void(call.out.set("error", kInvalidRegularExpression));
    for (const Data& state : call.in["states"])
      if (!is_transaction_state(state.view())) call.out.push_text("unknown_states", state.text());
    const std::vector<std::string>& ids = call.world().plan->names->transactional_ids;
    for (std::size_t i = 0; i < ids.size(); ++i)
      if (const TransactionRecord* record = transaction_of(broker, TransactionalId{static_cast<std::int32_t>(i)});
          record != nullptr && call.may_see(AclResource::Type::transactional_id, ids[i]) &&
          passes_filters(call, *record) && (lists_all || pattern.matches(ids[i])))
        call.out.add("transactions")
            .set_text("transactional_id", ids[i])
            .set("producer_id", record->producer_id.value())
            .set_text("state", std::string{name(record->state)});
    if (!pattern.is_valid()) call.out = Data{call.api.response}.set("error", kInvalidRegularExpression);
  });
}

}  // namespace kafkasim::sim::wire
