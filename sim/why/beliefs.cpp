#include "sim/why/beliefs.hpp"

#include <algorithm>
#include <type_traits>

#include "core/group/coordinator.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/check/history.hpp"
#include "sim/host/host.hpp"
#include "sim/report/json_writer.hpp"
#include "sim/simulation.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/positions.hpp"
#include "sim/workload/consumer_driver.hpp"
#include "sim/workload/producer_driver.hpp"
#include "sim/workload/queue_steps.hpp"

namespace kafkasim::sim {
namespace {

std::string broker_of(BrokerId id) { return id.known() ? "broker " + std::to_string(id.value()) : "nobody"; }

// "; readers of committed records stop at 101: a transaction of frozen is open there"
std::string held_back(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || leader->last_stable_offset() >= leader->high_watermark()) return "";
  const core::Log& log = leader->log();
  const Offset stop = leader->last_stable_offset();
  std::vector<std::string> writers;
  for (const auto& [first, producer] : log.producers().open()) {
    const Batch* batch = first < log.first_held() ? nullptr : log.batch_at(first);
    const auto host = batch == nullptr ? std::nullopt : view.history().producer_of(batch->payload);
    const std::string writer = host ? view.host(*host).name : "producer id " + std::to_string(producer.value());
    if (std::find(writers.begin(), writers.end(), writer) == writers.end()) writers.push_back(writer);
  }
  std::string text = "; readers of committed records stop at " + grouped(stop.value());
  if (writers.size() == 1) text += ": a transaction of " + writers.front() + " is open";
  if (writers.size() > 1) text += ": transactions of " + joined(writers) + " are open";
  return text;
}

// By the application, with pause().
bool is_paused(const core::Consumer& consumer, TopicPartition tp) {
  bool paused = false;
  consumer.each_field([&](const char*, const auto& member) {
    if constexpr (std::is_same_v<std::remove_cvref_t<decltype(member)>, core::consumer::SubscriptionState>)
      if (const auto* state = member.find(tp)) paused = state->paused;
  });
  return paused;
}

// The group has not put it out, nor given the partition to somebody else since.
bool owns(const View& view, const Host& host, const core::Consumer& consumer, TopicPartition tp) {
  const core::GroupCoordinator* coordinator = view.coordinator(consumer.group());
  const core::ClassicGroup* group = coordinator == nullptr ? nullptr : coordinator->group(consumer.group());
  if (group != nullptr && !group->members().contains(consumer.member_id())) return false;
  return owner_of(view, host.name.substr(0, host.name.find('/')), tp) == &consumer;
}

// Remembers what clients learn of leaders, and looks around when the first event after the instant is due.
class Onlooker : public EventObserver {
 public:
  explicit Onlooker(Instant at) : at_{at} {}

  void executing(const World& world, std::uint64_t, const Event& event) override {
    if (event.at > at_ && !seen_) look(View{world, at_});
  }
  void noted(const World&, HostIndex who, const Note& note) override {
    if (const auto* learned = std::get_if<LeaderLearned>(&note)) leaders_[{who, learned->partition}] = learned->leader;
  }
  const std::optional<Beliefs>& seen() const { return seen_; }

 private:
  void look(const View& view) {
    Beliefs all{at_, {}, {}};
    for (const Host& host : view.hosts()) {
      if (host.role == Role::admin) continue;
      if (!host.up()) all.away.push_back(host.name + (host.generation == 0 ? " has not started" : " is down"));
      if (host.up() && host.frozen) all.away.push_back(host.name + " stands still");
      if (host.up() && is_cut_off(view, host)) all.away.push_back(host.name + " is cut off");
      if (host.role != Role::broker) continue;
      const auto known = view.metadata().brokers.find(host.node);
      if (known != view.metadata().brokers.end() && known->second.fenced) all.away.push_back(host.name + " is fenced");
    }
    for (const TopicId topic : view.topics_of_interest())
      for (const TopicPartition tp : view.partitions(topic)) all.partitions.push_back(partition(view, tp));
    for (std::size_t i = 0; i < view.queues().servers.size(); ++i) all.partitions.push_back(queue(view, i));
    seen_ = std::move(all);
  }

  static std::string messages(std::int64_t count) { return grouped(count) + (count == 1 ? " message" : " messages"); }

  // A queue or a service has no partitions: who has what of it in hand.
  static PartitionBeliefs queue(const View& view, std::size_t server) {
    const QueueRoom& room = view.queues();
    const QueueSpec& spec = view.scenario().queues[server];
    PartitionBeliefs one{spec.name, "a service", {}};
    if (spec.kind != QueueKind::service)
      one.truth = "holds " + messages(queues::messages_in(room.servers[server], view.now()));
    if (const auto* sqs = std::get_if<queue::SqsQueue>(&room.servers[server].store))
      one.truth += ", " + grouped(sqs->hidden(view.now())) + " of them hidden until their visibility time-out";
    for (const QueueWorker& worker : room.workers)
      if (room.groups[worker.group].server == server)
        one.beliefs.push_back(
            {view.host(worker.host).name, "has " + messages(std::ssize(worker.hands)) + " in hand", false});
    return one;
  }

  PartitionBeliefs partition(const View& view, TopicPartition tp) const {
    const PartitionRegistration& known = *view.metadata().partition(tp);
    PartitionBeliefs one{view.names().name(tp), truth(view, tp, known), {}};
    for (const BrokerId id : known.replicas) broker(view, tp, id, known, one);
    for (const Host& host : view.hosts())
      if (host.role == Role::producer || host.role == Role::consumer) client(view, tp, host, known, one);
    return one;
  }

  static std::string truth(const View& view, TopicPartition tp, const PartitionRegistration& known) {
    std::vector<std::string> isr;
    for (const BrokerId id : known.isr) isr.push_back(std::to_string(id.value()));
    std::string text =
        broker_of(known.leader) + (known.leader.known() ? " leads in epoch " : " leads; the last epoch was ") +
        std::to_string(known.leader_epoch.value()) + "; in sync: " + (isr.empty() ? "none" : joined(isr));
    const Host* host = known.leader.known() ? view.broker_host(known.leader) : nullptr;
    if (host != nullptr && (!host->up() || host->frozen))
      text += "; but it serves nobody: it is " + std::string{host->up() ? "frozen" : "down"};
    const bool runs = host != nullptr && host->up() && !host->frozen;
    if (runs && host->broker() != nullptr && !host->broker()->accepts_clients())
      text += "; but it takes no requests yet";
    else if (runs && view.leader_replica(tp) == nullptr)
      text += "; but it has not heard of it yet";
    return text + held_back(view, tp);
  }

  static void broker(const View& view, TopicPartition tp, BrokerId id, const PartitionRegistration& known,
                     PartitionBeliefs& out) {
    const core::Partition* replica = view.replica(tp, id);
    const core::Log* log = view.log(tp, id);
    const std::string end = log == nullptr ? "" : "log end " + grouped(log->log_end().value());
    if (replica == nullptr) {
      out.beliefs.push_back({broker_of(id), log == nullptr ? "has no copy" : "on its disk: " + end, false});
      return;
    }
    const bool leads = replica->is_leader();
    Belief belief{broker_of(id), "", false};
    belief.says = leads ? "leads in epoch " + std::to_string(replica->leader_epoch().value())
                        : "follows " + broker_of(replica->leader());
    belief.wrong =
        leads ? known.leader != id || replica->leader_epoch() != known.leader_epoch : replica->leader() != known.leader;
    belief.says += "; " + end + ", readable to " + grouped(replica->high_watermark().value());
    out.beliefs.push_back(std::move(belief));
  }

  void client(const View& view, TopicPartition tp, const Host& host, const PartitionRegistration& known,
              PartitionBeliefs& out) const {
    const auto learned = leaders_.find({host.index, tp});
    if (!host.up() || learned == leaders_.end()) return;
    Belief belief{host.name, "", learned->second != known.leader};
    if (const ProducerDriver* driver = view.producer_driver(host.index)) {
      if (std::find(driver->topics.begin(), driver->topics.end(), tp.topic) == driver->topics.end()) return;
      belief.says = "sends to " + broker_of(learned->second);
    } else if (const core::Consumer* consumer = host.consumer()) {
      const auto& owned = consumer->assignment();
      if (std::find(owned.begin(), owned.end(), tp) == owned.end()) return;
      belief.says = "reads from " + broker_of(learned->second);
      belief.wrong = belief.wrong || (consumer->subscribed() && !owns(view, host, *consumer, tp));
      if (const Offset position = consumer->position(tp); position.known())
        belief.says += ", next record " + grouped(position.value());
      if (is_paused(*consumer, tp)) belief.says += ", paused";
    }
    out.beliefs.push_back(std::move(belief));
  }

  Instant at_;
  std::map<std::pair<HostIndex, TopicPartition>, BrokerId> leaders_;
  std::optional<Beliefs> seen_;
};

}  // namespace

bool is_cut_off(const View& view, const Host& host) {
  const auto& hosts = view.hosts();
  const auto reaches = [&](const Host& other) {
    return view.topology().reachable(host.index, other.index) && view.topology().reachable(other.index, host.index);
  };
  const auto matters = [&](const Host& other) {
    return other.index != host.index && (other.role == Role::broker || other.role == Role::controller);
  };
  return host.role != Role::admin && std::any_of(hosts.begin(), hosts.end(), matters) &&
         std::none_of(hosts.begin(), hosts.end(), [&](const Host& other) { return matters(other) && reaches(other); });
}

std::optional<Beliefs> beliefs_at(std::shared_ptr<const Scenario> scenario, Instant at) {
  Simulation simulation{std::move(scenario)};
  Onlooker onlooker{at};
  simulation.observe(&onlooker);
  while (!onlooker.seen() && simulation.step()) {
  }
  simulation.observe(nullptr);
  return onlooker.seen();
}

std::string beliefs_text(const Beliefs& beliefs, std::size_t columns) {
  std::string text;
  if (!beliefs.away.empty())
    for (const std::string& line : wrap(joined(beliefs.away) + ".", columns - 2)) text += "  " + line + "\n";
  std::size_t widest = 0;
  for (const PartitionBeliefs& partition : beliefs.partitions)
    for (const Belief& belief : partition.beliefs) widest = std::max(widest, width(belief.who));
  for (const PartitionBeliefs& partition : beliefs.partitions) {
    text += "\n  " + partition.partition + ": " + partition.truth + "\n";
    for (const Belief& belief : partition.beliefs)
      text += "    " + pad_right(belief.who, widest) + "  " + belief.says + (belief.wrong ? "   <- not so" : "") + "\n";
  }
  return text;
}

std::string beliefs_json(const Beliefs& beliefs) {
  JsonWriter json;
  json.begin_object();
  json.key("at_s").raw(seconds_text(beliefs.at - kStart));
  json.key("away").begin_array(true);
  for (const std::string& one : beliefs.away) json.string(one);
  json.end_array();
  json.key("partitions").begin_array();
  for (const PartitionBeliefs& partition : beliefs.partitions) {
    json.begin_object();
    json.key("partition").string(partition.partition);
    json.key("truth").string(partition.truth);
    json.key("beliefs").begin_array();
    for (const Belief& belief : partition.beliefs) {
      json.begin_object(true);
      json.key("who").string(belief.who);
      json.key("says").string(belief.says);
      json.key("wrong").boolean(belief.wrong);
      json.end_object();
    }
    json.end_array();
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
