#include "sim/state/beliefs.hpp"

#include <algorithm>
#include <type_traits>

#include <fmt/format.h>

#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/group/coordinator.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/present/files/problem_json.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/recorder/initial_notes.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/registry_state.hpp"
#include "sim/run/world/state_stores.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/state/control_beliefs.hpp"
#include "sim/state/group_beliefs.hpp"
#include "sim/state/mirror_beliefs.hpp"
#include "sim/state/share_beliefs.hpp"

namespace kafkasim::sim {
namespace {

// The offset that librdkafka's next commit would send, and the committed offset that it last learned.
Message describe_offsets(const core::consumer::OffsetStore& offsets, TopicPartition tp) {
  const Offset stored = offsets.stored(tp), committed = offsets.committed(tp);
  return clauses(
      {{stored.known() ? "state.client.stored" : "state.client.nothing-stored", {{"offset", stored.value()}}},
       {committed.known() ? "state.client.committed" : "state.client.nothing-committed",
        {{"offset", committed.value()}}}});
}

Message process_label(const Host& host) {
  const bool producer = host.role == Role::producer || host.role == Role::sender;
  const bool consumer = host.role == Role::consumer || host.role == Role::worker;
  return {producer ? "state.producer" : consumer ? "state.consumer" : "state.process", {{"name", host.name}}};
}

// Empty for a healthy process.
Message process_condition(const View& view, const Host& host) {
  std::vector<Message> conditions;
  if (view.mirror() != nullptr && view.mirror()->moved_hosts.contains(host.index))
    return {"state.impaired",
            {{"process", process_label(host)}, {"conditions", Message{"state.condition.failed-over"}}}};
  if (!host.up() && !host.in_cluster) {
    conditions.emplace_back(host.generation == 0 ? "state.condition.not-added" : "state.condition.removed");
    return {"state.impaired", {{"process", process_label(host)}, {"conditions", conditions}}};
  }
  if (!host.up())
    conditions.emplace_back(host.generation == 0 ? "state.condition.not-started" : "state.condition.down");
  if (host.up() && host.frozen) conditions.emplace_back("state.condition.frozen");
  if (host.up() && is_cut_off(view, host)) conditions.emplace_back("state.condition.isolated");
  if (const auto* broker = host.role == Role::broker ? view.metadata().broker(host.node) : nullptr;
      broker != nullptr && broker->fenced)
    conditions.emplace_back(
        variant_id("state.condition.fenced", view.scenario().cluster.zookeeper > 0 ? kZooKeeperVariant : ""));
  if (conditions.empty()) return {};
  return {"state.impaired", {{"process", process_label(host)}, {"conditions", conditions}}};
}

// Empty unless the last stable offset is below the high watermark.
Message open_transactions(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || leader->last_stable_offset() >= leader->high_watermark()) return {};
  const core::Log& log = leader->log();
  std::vector<Message> writers;
  for (const auto& [first, producer] : log.producers().open()) {
    const Batch* batch = first < log.first_held() ? nullptr : log.batch_at(first);
    const auto host = batch == nullptr ? std::nullopt : view.history().producer_of(batch->payload);
    const Message writer =
        host ? process_label(view.host(*host)) : Message{"state.producer-id", {{"id", producer.value()}}};
    if (!std::ranges::contains(writers, writer)) writers.push_back(writer);
  }
  return {"state.last-stable-offset", {{"offset", leader->last_stable_offset().value()}, {"producers", writers}}};
}

// Empty if the broker that the controller lists as the leader serves the partition.
Message leader_condition(const View& view, TopicPartition tp, BrokerId leader) {
  const Host* host = leader.known() ? view.broker_host(leader) : nullptr;
  if (host == nullptr) return {};
  if (!host->up()) return {"state.leader.down"};
  if (host->frozen) return {"state.leader.frozen"};
  if (host->broker() != nullptr && !host->broker()->accepts_clients()) return {"state.leader.starting"};
  if (view.replica(tp, leader) != nullptr) return {};
  const bool is_offline = host->broker() != nullptr && host->broker()->disk().offline(tp);
  return {is_offline ? "state.leader.offline" : "state.leader.unaware"};
}

// Empty unless a reassignment is in progress.
Message reassignment_of(const View& view, const PartitionRegistration& registration) {
  if (registration.adding.empty() && registration.removing.empty()) return {};
  const auto names = [&](const std::vector<BrokerId>& brokers) {
    std::vector<std::string> hosts;
    for (const BrokerId broker : brokers) hosts.push_back(view.broker_host(broker)->name);
    return hosts;
  };
  return {"state.partition.reassigning",
          {{"adding", names(registration.adding)}, {"removing", names(registration.removing)}}};
}

Belief obsolete_replica(BrokerId broker) {
  const Message label{"state.broker", {{"id", broker.value()}}};
  Belief belief{label.text(), label, {"state.replica.obsolete"}};
  belief.stale_reason = {"state.wrong.metadata"};
  return belief;
}

PartitionBeliefs deleted_topic(const View& view, TopicId topic) {
  PartitionBeliefs state{view.names().topic(topic), {"state.topic.deleted"}, {}};
  for (const Host& host : view.hosts()) {
    if (host.role != Role::broker || (host.broker() == nullptr && !host.log_dir)) continue;
    const core::LogDir& disk = host.broker() != nullptr ? host.broker()->disk() : *host.log_dir;
    const auto first = disk.replicas.lower_bound({topic, 0});
    if (first != disk.replicas.end() && first->first.topic == topic)
      state.beliefs.push_back(obsolete_replica(host.node));
  }
  return state;
}

// Whether the application has paused the partition with pause().
bool is_paused(const core::Consumer& consumer, TopicPartition tp) {
  bool paused = false;
  consumer.each_field([&](const char*, const auto& member) {
    if constexpr (std::is_same_v<std::remove_cvref_t<decltype(member)>, core::consumer::SubscriptionState>)
      if (const auto* state = member.find(tp)) paused = state->paused;
  });
  return paused;
}

// Empty unless the deserializer keeps poll() from returning records. The model pauses partitions then, but the
// application has not.
Message blocked_deserializer(const View& view, const Host& host) {
  if (view.registry() == nullptr) return {};
  const SchemaProcess& process = view.registry()->clients[host.index].process;
  if (process.lookup) return {"state.client.schema-lookup"};
  if (!process.stuck) return {};
  return {"state.client.unreadable",
          {{"offset", process.stuck->offset.value()}, {"partition", view.names().name(process.stuck->partition)}}};
}

// Whether the consumer is still a member of its group and still the partition's owner.
bool owns(const View& view, const Host& host, const core::Consumer& consumer, TopicPartition tp) {
  const core::GroupCoordinator* coordinator = view.coordinator(consumer.group());
  if (coordinator != nullptr && coordinator->summary(consumer.group()) &&
      !coordinator->describe(consumer.group(), consumer.member_id()))
    return false;
  return GroupProgress{view, without_instance(host.name)}.owner(tp) == &consumer;
}

// Tracks which leader each client knows, and captures the state just before the first event after the given time.
class BeliefObserver : public EventObserver {
 public:
  explicit BeliefObserver(Instant at) : at_{at} {}

  void executing(const World& world, std::uint64_t, const Event& event) override {
    if (event.at > at_ && !beliefs_) capture(View{world, at_});
  }
  void noted(const World&, HostIndex host_index, const Note& note) override {
    if (const auto* learned = get_if<LeaderLearned>(&note))
      leaders_[{host_index, learned->partition}] = learned->leader;
  }
  const std::optional<Beliefs>& beliefs() const { return beliefs_; }

 private:
  void capture(const View& view) {
    Beliefs state{at_, {}, {}};
    for (const Host& host : view.hosts())
      if (Message condition = process_condition(view, host);
          condition && host.role != Role::admin && host.role != Role::restorer)
        state.impaired.push_back(std::move(condition));
    for (const TopicId topic : view.topics_of_interest()) {
      for (const TopicPartition tp : view.partitions(topic)) state.partitions.push_back(partition(view, tp));
      if (view.incarnations().of(topic) > 0 && view.metadata().partition_count(topic) == 0)
        state.partitions.push_back(deleted_topic(view, topic));
    }
    for (std::size_t i = 0; i < view.queues().servers.size(); ++i) state.partitions.push_back(queue(view, i));
    for (const GroupSpec& group : view.scenario().consumers)
      if (group.share())
        add_share_beliefs(view, group, state.groups);
      else if (auto members = consumer_group_beliefs(view, group.name))
        state.groups.push_back(std::move(*members));
    add_mirror_beliefs(view, state.partitions);
    state.controller = control_beliefs(view);
    beliefs_ = std::move(state);
  }

  // A queue or a service has no partitions. Its consumers have the messages that they are processing.
  static PartitionBeliefs queue(const View& view, std::size_t server) {
    const QueueSystems& systems = view.queues();
    const QueueSpec& spec = view.scenario().queues[server];
    PartitionBeliefs state{spec.name, {"state.queue.service"}, {}};
    if (spec.kind != QueueKind::service)
      state.truth = {"state.queue.holds", {{"count", queues::messages_in(systems.servers[server], view.now())}}};
    if (const auto* sqs = get_if<queue::SqsQueue>(&systems.servers[server].store))
      state.truth.set({"hidden", sqs->hidden(view.now())});
    for (const QueueWorker& worker : systems.workers) {
      if (systems.groups[worker.group].server != server) continue;
      const Host& host = view.host(worker.host);
      state.beliefs.push_back(
          {host.name, process_label(host), {"state.queue.unprocessed", {{"count", worker.unprocessed.size()}}}});
    }
    return state;
  }

  PartitionBeliefs partition(const View& view, TopicPartition tp) const {
    const PartitionRegistration& registration = *view.metadata().partition(tp);
    PartitionBeliefs state{view.names().name(tp), truth(view, tp, registration), {}};
    for (const BrokerId id : registration.replicas) broker(view, tp, id, registration, state);
    for (const Host& host : view.hosts())
      if (host.role == Role::producer || host.role == Role::consumer) client(view, tp, host, registration, state);
    return state;
  }

  static Message truth(const View& view, TopicPartition tp, const PartitionRegistration& registration) {
    std::vector<std::string> isr;
    for (const BrokerId id : registration.isr) isr.push_back(std::to_string(id.value()));
    if (isr.empty()) isr.push_back(say("state.partition.empty-isr"));
    const Message metadata{
        registration.leader.known() ? "state.partition.online" : "state.partition.offline",
        {{"leader", registration.leader.value()}, {"epoch", registration.leader_epoch.value()}, {"isr", isr}}};
    return clauses({metadata, leader_condition(view, tp, registration.leader), reassignment_of(view, registration),
                    open_transactions(view, tp)});
  }

  static void broker(const View& view, TopicPartition tp, BrokerId id, const PartitionRegistration& registration,
                     PartitionBeliefs& out) {
    if (view.is_obsolete(tp, *view.broker_host(id))) return out.beliefs.push_back(obsolete_replica(id));
    const core::Partition* replica = view.replica(tp, id);
    const core::Log* log = view.log(tp, id);
    const Message label{"state.broker", {{"id", id.value()}}};
    Belief belief{label.text(), label, {"state.replica.missing"}};
    if (replica != nullptr) {
      const bool leads = replica->is_leader();
      belief.description = {leads                       ? "state.replica.leader"
                            : replica->leader().known() ? "state.replica.follower"
                                                        : "state.replica.leaderless",
                            {{"epoch", replica->leader_epoch().value()},
                             {"leader", replica->leader().value()},
                             {"end", replica->log().log_end().value()},
                             {"watermark", replica->high_watermark().value()}}};
      // The leader rejects the fetches of a follower with an older epoch.
      if ((leads ? id : replica->leader()) != registration.leader ||
          (registration.leader.known() && replica->leader_epoch() != registration.leader_epoch))
        belief.stale_reason = {"state.wrong.metadata"};
    } else if (log != nullptr) {
      belief.description = {"state.replica.offline", {{"end", log->log_end().value()}}};
    }
    out.beliefs.push_back(std::move(belief));
  }

  void client(const View& view, TopicPartition tp, const Host& host, const PartitionRegistration& registration,
              PartitionBeliefs& out) const {
    const auto learned = leaders_.find({host.index, tp});
    // A consumer can own a partition before it knows a leader.
    if (!host.up() || (learned == leaders_.end() && host.role != Role::consumer)) return;
    const BrokerId leader = learned != leaders_.end()    ? learned->second
                            : host.consumer() != nullptr ? host.consumer()->believed_leader(tp)
                                                         : BrokerId{};
    Belief belief{host.name, process_label(host), {}};
    if (leader != registration.leader) belief.stale_reason = {"state.wrong.metadata"};
    std::vector<Message> parts{
        Message{leader.known() ? "state.client.leader" : "state.client.no-leader", {{"leader", leader.value()}}}};
    if (const ProducerDriver* driver = view.producer_driver(host.index)) {
      if (!std::ranges::contains(driver->topics, tp.topic)) return;
    } else if (const core::ShareConsumer* member = host.share_consumer()) {
      if (!std::ranges::binary_search(member->assignment(), tp)) return;
    } else if (const core::Consumer* consumer = host.consumer()) {
      const auto& owned = consumer->assignment();
      if (!std::ranges::contains(owned, tp)) return;
      if (consumer->subscribed() && !owns(view, host, *consumer, tp)) belief.stale_reason = {"state.wrong.ownership"};
      if (const Offset position = consumer->position(tp); position.known())
        parts.push_back({"state.client.position", {{"offset", position.value()}}});
      if (consumer->librdkafka() != nullptr) parts.push_back(describe_offsets(consumer->librdkafka()->offsets(), tp));
      if (const Message blocked = blocked_deserializer(view, host))
        parts.push_back(blocked);
      else if (view.state_stores() != nullptr && view.state_stores()->holding_up(host.index, tp) != nullptr)
        parts.emplace_back("state.client.restoring");
      else if (is_paused(*consumer, tp))
        parts.emplace_back("state.client.paused");
    }
    belief.description = clauses(parts);
    out.beliefs.push_back(std::move(belief));
  }

  Instant at_;
  std::map<std::pair<HostIndex, TopicPartition>, BrokerId> leaders_;
  std::optional<Beliefs> beliefs_;
};

std::string section_text(const std::string& title, const PartitionBeliefs& group, std::size_t columns) {
  std::string text = "\n";
  for (const std::string& line : wrap(title + ": " + group.truth.text(), columns - 2)) text += "  " + line + "\n";
  std::size_t widest = 0;
  for (const Belief& belief : group.beliefs) widest = std::max(widest, width(belief.label.text()));
  for (const Belief& belief : group.beliefs) {
    std::string label = belief.label.text();
    const std::string description =
        belief.description.text() + (belief.stale_reason ? "   <- " + belief.stale_reason.text() : "");
    for (const std::string& line : wrap(description, std::max(columns, widest + 36) - widest - 6))
      text += "    " + pad_right(std::exchange(label, {}), widest) + "  " + line + "\n";
  }
  return text;
}

// `subject` is the key for the name of each element.
void write_beliefs(JsonWriter& json, std::string_view subject, const std::vector<PartitionBeliefs>& elements) {
  json.begin_array();
  for (const PartitionBeliefs& element : elements) {
    json.begin_object();
    json.fields({{subject, element.partition}, {"truth", element.truth.text()}});
    json.key("beliefs").begin_array();
    for (const Belief& belief : element.beliefs) {
      json.begin_object(true);
      json.field("who", belief.name);
      json.field("says", belief.description.text());
      json.field("wrong", static_cast<bool>(belief.stale_reason));
      json.end_object();
    }
    json.end_array();
    json.end_object();
  }
  json.end_array();
}

}  // namespace

bool is_cut_off(const View& view, const Host& host) {
  const auto& hosts = view.hosts();
  const auto reaches = [&](const Host& other) {
    return view.topology().reachable(host.index, other.index) && view.topology().reachable(other.index, host.index);
  };
  const auto matters = [&](const Host& other) {
    return other.index != host.index &&
           (other.role == Role::broker || other.role == Role::controller || other.role == Role::zookeeper);
  };
  return host.role != Role::admin && std::ranges::any_of(hosts, matters) &&
         std::ranges::none_of(hosts, [&](const Host& other) { return matters(other) && reaches(other); });
}

std::optional<Beliefs> beliefs_at(std::shared_ptr<const Scenario> scenario, Instant at) {
  Simulation simulation{std::move(scenario)};
  BeliefObserver observer{at};
  note_initial_state(simulation.world(), observer);
  simulation.inspect_at(at);
  simulation.observe(&observer);
  while (!observer.beliefs() && simulation.step()) {
  }
  simulation.observe(nullptr);
  return observer.beliefs();
}

std::string beliefs_text(const Beliefs& beliefs, std::size_t columns) {
  std::string text;
  for (const std::string& line : wrap(clauses(beliefs.impaired).text(), columns - 2)) text += "  " + line + "\n";
  if (beliefs.controller) text += section_text(beliefs.controller->partition, *beliefs.controller, columns);
  std::size_t widest = 0;
  for (const PartitionBeliefs& partition : beliefs.partitions)
    for (const Belief& belief : partition.beliefs) widest = std::max(widest, width(belief.label.text()));
  for (const PartitionBeliefs& partition : beliefs.partitions) {
    text += "\n";
    for (const std::string& line : wrap(partition.partition + ": " + partition.truth.text(), columns - 2))
      text += "  " + line + "\n";
    for (const Belief& belief : partition.beliefs)
      text += fmt::format("    {}  {}{}\n", pad_right(belief.label.text(), widest), belief.description.text(),
                          belief.stale_reason ? "   <- " + belief.stale_reason.text() : "");
  }
  for (const PartitionBeliefs& group : beliefs.groups)
    text += section_text(say("state.group-title", {{"name", group.partition}}), group, columns);
  if (!beliefs.problems.empty()) text += "\n  " + say("state.findings") + "\n";
  for (const Problem& problem : beliefs.problems) text += problem_paragraphs(problem, 4, columns);
  return text;
}

std::string beliefs_json(const Beliefs& beliefs) {
  JsonWriter json;
  json.begin_object();
  json.key("at_s").raw(seconds_text(beliefs.at - kStart));
  if (!beliefs.caveat.empty()) json.field("caveat", beliefs.caveat);
  json.key("away").list(beliefs.impaired, [&](const Message& condition) { json.string(condition.text()); }, true);
  if (beliefs.controller) write_beliefs(json.key("control_plane"), "subject", {*beliefs.controller});
  write_beliefs(json.key("partitions"), "partition", beliefs.partitions);
  if (!beliefs.groups.empty()) write_beliefs(json.key("groups"), "group", beliefs.groups);
  json.key("problems").list(beliefs.problems, [&](const Problem& problem) { write_problem(json, problem); });
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
