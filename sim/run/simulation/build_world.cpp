#include "sim/run/simulation/build_world.hpp"

#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/group/coordinator.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/outside_clients.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/monitoring/alerts.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/simulation/build_catalogue.hpp"
#include "sim/run/simulation/build_storage.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/simulation/producer_traits.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/run/timeline/network_faults.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/mirror.hpp"
#include "sim/run/workload/record_keys.hpp"
#include "sim/run/workload/schema_clients.hpp"
#include "sim/run/workload/store_tasks.hpp"
#include "sim/run/world/name_index.hpp"
#include "sim/run/world/security.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/mirror_verbs.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kStartsWithCluster = 5s;  // who starts before counts as one who was there

// Whom hosts and applications tell what happens to them.
constexpr Hooks kHooks{.catch_up = catch_up,
                       .before_success_response = before_success_response,
                       .after_step = after_step,
                       .process_started = on_process_started,
                       .process_ending = on_process_ending,
                       .process_ended = on_process_ended,
                       .shutdown_begun = on_shutdown_begun,
                       .freezing = on_freezing,
                       .thawed = on_thawed,
                       .send_unblocked = on_send_unblocked,
                       .producer_note = on_producer_note,
                       .request_written = on_request_written,
                       .poll_returned = on_poll_returned,
                       .call_returned = on_call_returned,
                       .listener_called = on_listener_called,
                       .caught = caught,
                       .call_completed = call_completed,
                       .call_made = call_made,
                       .admin_responded = admin_responded};

std::vector<TimelineExpectation> expectations_of(const Scenario& scenario, const Entry& entry,
                                                 std::vector<Diagnostic>& diagnostics) {
  std::vector<TimelineExpectation> items;
  if (!entry.is<verbs::Expect>()) return items;
  for (const ExpectLine& line : entry.get<verbs::Expect>().lines) {
    TimelineExpectation item{.text = line.text, .alternatives = {}};
    const auto compile = [&](const ExpectLine& one) {
      return compile_condition(one.text, one.place, scenario, diagnostics);
    };
    if (line.any.empty()) item.alternatives.push_back({compile(line)});
    for (const auto& alternative : line.any) {
      item.alternatives.emplace_back();
      for (const ExpectLine& one : alternative) item.alternatives.back().push_back(compile(one));
    }
    items.push_back(std::move(item));
  }
  return items;
}

// Adds the entries of the plan's scenario that its tables lack.
void plan_new_entries(Plan& plan, TimelineConditions& conditions) {
  const Scenario& scenario = *plan.scenario;
  std::vector<Diagnostic> unused;
  for (std::size_t i = plan.acting_number.size(); i < scenario.timeline.size(); ++i) {
    const Entry& entry = scenario.timeline[i];
    plan.acting_number.push_back(static_cast<std::uint32_t>(plan.acting.size()));
    if (!entry.verb().only_observes) plan.acting.push_back(i);
    conditions.when.push_back(
        entry.when.kind == When::Kind::condition
            ? compile_condition(entry.when.condition, entry.when.condition_place, scenario, unused)
            : Condition{});
    const WrittenCondition* awaited = entry.action().awaited_condition();
    conditions.wait.push_back(awaited != nullptr ? compile_condition(awaited->text, awaited->place, scenario, unused)
                                                 : Condition{});
    conditions.expectations.push_back(expectations_of(scenario, entry, unused));
    if (watches(entry)) plan.watchful.push_back(i);
  }
}

struct Builder {
  World world;
  const Scenario& scenario;
  std::vector<MetricUse> uses;
  std::shared_ptr<NameIndex> name_index = std::make_shared<NameIndex>();

  Builder(std::shared_ptr<const Scenario> from, Instant origin) : scenario{*from}, uses{metric_uses(scenario)} {
    world.scheduler = Scheduler{origin};
    auto plan = std::make_shared<Plan>();
    plan->scenario = std::move(from);
    plan->hooks = kHooks;
    plan->costs.atomic_metadata = scenario.rules.simplified.atomic_metadata;
    plan->names = build_catalogue(scenario);
    plan->index = name_index;
    plan->fsync = distribution_of(scenario.cluster.disk.fsync);
    plan->gc_enabled = gc_roots(scenario).empty();
    plan->no_broker_faults = no_broker_faults(scenario);
    plan->each_send_seen = waits_for_growth(domain::producers);
    plan->each_record_seen = scenario.wakes_for_each_record || waits_for_growth(domain::consumers);
    plan->compresses = scenario.sets_a_codec;
    for (const ProducerSpec& producer : scenario.producers)
      plan->splits_keys |= may_resend(scenario, producer) ||  // a second copy can go to another partition
                           (may_have_keys(scenario, producer) && !keeps_keys_together(scenario, producer));
    plan->one_by_one = tracks_each_record(scenario);
    for (const TopicSpec& topic : scenario.topics) plan->preloaded_keys.push_back(preloaded_keys(scenario, topic));
    const auto& topics = plan->names->topics;
    for (const std::string& name : compacted_topics(scenario))
      plan->compacted.push_back(
          TopicId{static_cast<std::int32_t>(std::find(topics.begin(), topics.end(), name) - topics.begin())});
    world.processed.resize(scenario.consumers.size());
    auto conditions = std::make_shared<TimelineConditions>();
    plan_new_entries(*plan, *conditions);
    std::vector<Condition> lines;
    for (const auto& items : conditions->expectations)
      for (const TimelineExpectation& item : items)
        for (const auto& alternative : item.alternatives)
          lines.insert(lines.end(), alternative.begin(), alternative.end());
    for (Condition& line : final_expressions(scenario)) lines.push_back(std::move(line));
    for (Condition& line : alert_conditions(scenario)) lines.push_back(std::move(line));
    world.metric_history = watch_metrics(lines);
    plan->conditions = std::move(conditions);
    world.plan = std::move(plan);
    world.rng = SeededStreams{scenario.seed};
  }

  template <class Test>
  bool asks(Test&& test) const {
    return std::any_of(uses.begin(), uses.end(), test);
  }

  // A `when` or a `wait` for what grows between events: it has to come true on time.
  bool waits_for_growth(Domains of) const {
    return asks([of](const MetricUse& use) {
      return use.triggers && use.name->growth != nullptr && use.name->dimension == Dimension::count &&
             (use.name->domains & of) != 0;
    });
  }

  // --- machines ---------------------------------------------------------------------------------------------------

  Host& add_host(Role role, NodeId node, std::string name, std::string rack) {
    Host host;
    host.node = node;
    host.name = std::move(name);
    host.role = role;
    host.voter = scenario.cluster.is_voter(node.value());
    host.index = static_cast<HostIndex>(world.hosts.size());
    host.rng_stream = world.rng.stream_id(host.name);
    host.rack = std::move(rack);
    const BrokerConfig& config = config_of(node);
    // The controller's event loop is one thread (R3.7).
    host.io_threads.free_at.assign(role == Role::broker ? static_cast<std::size_t>(config.num_io_threads) : 1,
                                   world.now());
    host.network_threads.assign(static_cast<std::size_t>(config.num_network_threads), world.now());
    world.hosts.push_back(std::move(host));
    return world.hosts.back();
  }

  const BrokerConfig& config_of(NodeId node) const {
    const auto own = scenario.cluster.broker_configs.find(node.value());
    return own == scenario.cluster.broker_configs.end() ? scenario.cluster.config : own->second;
  }

  void hosts() {
    const ClusterSpec& cluster = scenario.cluster;
    for (int i = cluster.first_broker; i <= cluster.last_broker(); ++i)
      add_host(Role::broker, NodeId{i}, "broker " + std::to_string(i), rack_of(scenario, i));
    for (const int id : cluster.added_brokers)
      add_host(Role::broker, NodeId{id}, "broker " + std::to_string(id), rack_of(scenario, id)).in_cluster = false;
    for (int id = kFirstControllerId; id < kFirstControllerId + cluster.dedicated_controllers(); ++id)
      add_host(Role::controller, NodeId{id}, "controller " + std::to_string(id),
               cluster.controller_racks.contains(id) ? cluster.controller_racks.at(id) : "");
    for (int i = 1; i <= cluster.zookeeper; ++i)
      add_host(Role::zookeeper, NodeId{kFirstZooKeeperId + i - 1}, "zookeeper " + std::to_string(i), "");
    for (const ProducerSpec& producer : scenario.producers)
      add_host(Role::producer, NodeId{}, producer.name, producer.rack).principal = producer.principal;
    for (std::size_t g = 0; g < scenario.consumers.size(); ++g) group_hosts(g);
    if (scenario.outside)
      for (const ApplicationSpec& application : scenario.outside->applications)
        add_host(Role::outside, NodeId{}, application.name, application.rack);
    if (scenario.outside || std::any_of(scenario.timeline.begin(), scenario.timeline.end(),
                                        [](const Entry& entry) { return entry.verb().admin_request; }))
      add_host(Role::admin, NodeId{}, "operator", "");
    if (scenario.registry.enabled()) add_host(Role::registry, NodeId{}, "registry", "");
    if (scenario.mirror) add_host(Role::mirror, NodeId{}, std::string{kMirrorName}, "");
    for (const QueueSpec& queue : scenario.queues) add_host(Role::queue, NodeId{}, queue.name, "");
    for (const SenderSpec& sender : scenario.senders) add_host(Role::sender, NodeId{}, sender.name, "");
    for (const QueueGroupSpec& group : scenario.receivers)
      for (int number = 1; number <= group.members; ++number)
        add_host(Role::worker, NodeId{}, group.name + "/" + std::to_string(number), "");
  }

  std::vector<std::string> host_names() const {
    std::vector<std::string> names;
    for (const Host& host : world.hosts) names.push_back(host.name);
    return names;
  }

  // View finds by name only the hosts that exist at this call.
  void index_names() {
    const Catalogue& names = *world.plan->names;
    *name_index = {NamePositions{names.topics}, NamePositions{names.groups}, NamePositions{names.transactional_ids},
                   NamePositions{host_names()}};
  }

  // Each instance of a pipeline with a state store has a restore consumer, which is named after the instance.
  void restorer_hosts() {
    for (const ProducerSpec& producer : scenario.producers) {
      if (producer.pipeline.empty()) continue;
      const ConsumerDriver& driver = *consumer_driver(world, View{world}.find(producer.member)->index);
      if (!driver.member.pipeline.stateful()) continue;
      Host& host = add_host(Role::restorer, NodeId{}, producer.name + "/restore", driver.member.rack);
      host.principal = producer.principal;
      add_store_instance(world, driver, host.index);
    }
  }

  // How often an entry strikes at most.
  int times(const Entry& entry) const {
    const When& when = entry.when;
    if (when.kind != When::Kind::every) return 1;
    const Duration end = when.until == Duration{} ? scenario.duration.value_or(when.from) : when.until;
    return static_cast<int>((end - when.from) / when.period) + 1;
  }

  // Members of the start, then one host for every member a `join` will add.
  void group_hosts(std::size_t g) {
    const GroupSpec& group = scenario.consumers[g];
    int last = 0;
    for (const MemberSpec& member : group.members) {
      add_member(g, member, false);
      last = std::max(last, member.number);
    }
    for (const Entry& entry : scenario.timeline) {
      const auto* join = entry.get_if<verbs::Join>();
      if (join == nullptr) continue;
      for (const Target& target : entry.targets)
        for (int i = 0; target.name == group.name && i < join->members * times(entry); ++i)
          add_member(g, group.new_member(entry.targets.size() == 1 ? join->member : group.prototype, ++last), true);
    }
  }

  void add_member(std::size_t g, const MemberSpec& member, bool later) {
    const GroupSpec& group = scenario.consumers[g];
    const std::string name = group.name + "/" + std::to_string(member.number);
    Host& host = add_host(Role::consumer, NodeId{}, name, member.rack);
    host.principal = member.principal;
    ConsumerDriver driver;
    driver.host = host.index;
    driver.group = g;
    driver.member = member;
    driver.joins_later = later;
    driver.process = distribution_of(member.process);
    driver.process_poll = distribution_of(member.process_poll);
    driver.stream = stream(scenario.seed, "consumer/" + name + "/process");
    world.consumers.push_back(std::move(driver));
  }

  void network() {
    const NetworkSpec& spec = scenario.cluster.network;
    TopologySpec topology;
    topology.latency = Duration{spec.latency.first};
    topology.between_racks = scenario.cluster.racks.empty() ? Duration{} : spec.between_racks;
    topology.clients = spec.clients;
    for (const Host& host : world.hosts) {
      const bool client = !is_server_role(host.role);
      // A client without a rack sits beside the first one.
      topology.hosts.push_back(
          {host.rack.empty() ? rack_of(scenario, scenario.cluster.first_broker) : host.rack, client, host.name});
    }
    NetworkCosts costs;
    if (scenario.rules.simplified.exponential_syn_timeouts) costs.linear_syn_timeouts = 0;
    if (spec.latency.kind != DistributionSpec::Kind::constant) {
      costs.latency = distribution_of(spec.latency);
      topology.latency = {};  // drawn for each envelope
    }
    costs.jitter = jitter_of(spec.jitter);
    costs.bandwidth_bits = spec.bandwidth_bits;
    world.network = Network{Topology{topology}, costs};
  }

  // --- processes --------------------------------------------------------------------------------------------------

  Duration drawn(const Host& host, Choice what, Duration below) {
    if (below <= Duration::zero()) return {};  // an interval of 0 has no phase
    const auto bound = static_cast<std::uint64_t>(nanoseconds(below));
    return Duration{static_cast<std::int64_t>(world.rng.choices(host.rng_stream).below(what, bound))};
  }

  // Producers that start with the cluster had their ids before. Nobody else has asked a broker for one.
  bool anybody_has_ids() const {
    return std::any_of(scenario.producers.begin(), scenario.producers.end(), [](const ProducerSpec& producer) {
      return producer.config.enable_idempotence && !producer.manual_start && producer.start.low < kStartsWithCluster;
    });
  }

  Duration drawn(const Host& host, const DurationRange& start) {
    if (start.low == start.high) return start.low;
    return start.low + drawn(host, Choice::start_time, start.high - start.low + Duration{1});
  }

  void cluster() {
    const MetadataImage image = initial_metadata(world);
    world.last_metadata = image;
    for (Host& host : world.hosts) {
      if (host.role != Role::broker) continue;
      core::LogDir disk;
      if (host.in_cluster) disk.metadata = image;
      const DiskSpec& spec = scenario.cluster.disk;
      disk.dirs.assign(static_cast<std::size_t>(spec.dirs), {.capacity = spec.capacity_bytes.value_or(kUnlimited)});
      if (scenario.cluster.host.page_cache_bytes == 0) host.page_cache.turn_off();
      host.disks.resize(static_cast<std::size_t>(spec.dirs));
      for (std::size_t dir = 0; dir < host.disks.size(); ++dir)
        host.disks[dir].rng_stream = world.rng.stream_id(host.name + " disk " + std::to_string(dir + 1));
      for (const auto& [tp, registration] : image.partitions)
        if (std::find(registration.replicas.begin(), registration.replicas.end(), host.node) !=
            registration.replicas.end()) {
          const std::int32_t dir = disk.next_dir();
          core::StoredReplica& replica =
              disk.replicas.edit().emplace(tp, initial_replica(world, tp, image)).first->second;
          replica.dir = dir;
          host.disk.flushed(tp, {replica.log.log_end(), replica.log.end_position()});
        }
      host.log_dir = std::move(disk);
      if (!host.in_cluster) {
        world.scheduler.schedule(world.now() + Disk::kScan, host.index, event_kind::writeback, 0);
        continue;
      }
      fill_page_cache(world, host);
      host.program = make_program(world, host, true);
      host.state = ProcessState::running;
      if (anybody_has_ids()) host.broker()->set_producer_ids(std::int64_t{host.index} * kProducerIdBlock);
      world.scheduler.schedule(world.now() + drawn(host, Choice::timer_phase, Disk::kScan), host.index,
                               event_kind::writeback, 0);
    }
    for (const auto& [tp, registration] : image.partitions)
      if (registration.leader.known()) world.history.add_partition(tp);
    IdMap<BrokerId, Duration> first_heartbeat;
    for (Host& host : world.hosts) {
      if (host.role != Role::broker || !host.in_cluster) continue;
      const Duration phase = drawn(host, Choice::timer_phase, config_of(host.node).broker_heartbeat_interval);
      first_heartbeat[host.node] = phase;
      host.broker()->set_heartbeat_phase(phase);
    }
    for (Host& host : world.hosts)
      if (host.voter) form_controller(host, image, first_heartbeat);
    form_zookeeper(world, image);
    for (Host& host : world.hosts)
      if (host.up() && (host.role == Role::broker || host.voter))
        call_process(world, host, [](auto& program, Turn& turn) { program.on_start(turn); });
    for (const auto& [tp, registration] : image.partitions)
      if (const core::Log* log = View{world}.log(tp, registration.leader))
        world.history.from_the_start(tp, registration.leader, log->log_end());
  }

  // A broker whose next heartbeat is due at T was last heard of one interval before.
  void form_controller(Host& host, const MetadataImage& image, const IdMap<BrokerId, Duration>& first_heartbeat) {
    if (host.role == Role::controller) host.program = make_program(world, host, true);
    core::Controller& controller = *host.controller();
    controller.form(image, std::int64_t{scenario.cluster.brokers} * kProducerIdBlock, world.now());
    for (const auto& [broker, phase] : first_heartbeat)
      controller.assume_contact(broker, world.now() + phase - config_of(broker).broker_heartbeat_interval);
    host.state = ProcessState::running;
    if (host.node.value() == scenario.cluster.first_controller())
      world.controllers.activated({host.node, host.index, kFirstQuorumEpoch, world.now()});
  }

  void clients() {
    for (std::size_t i = 0; i < scenario.producers.size(); ++i) producer(i);
    for (ConsumerDriver& driver : world.consumers)
      if (!driver.joins_later && !driver.member.manual_start)
        start_at(driver.host, lead_of(driver) + start_of(driver), driver.member.stop);
    for (const Host& host : world.hosts)
      if (host.role == Role::admin) start_at(host.index, Duration{}, std::nullopt);
    for (Host& host : world.hosts)
      if (host.role == Role::registry) create_registry(world, host);
    queues::create_all(world);
    if (scenario.mirror) {
      const HostIndex host = View{world}.find(kMirrorName)->index;
      mirror::create(world, host);
      start_at(host, Duration{}, std::nullopt);
    }
  }

  void applications() {
    OutsideHistory& history = world.outside_history.emplace();
    for (const ApplicationSpec& application : scenario.outside->applications) {
      Host& host = world.hosts[View{world}.find(application.name)->index];
      host.node = NodeId{world.next_client_node++};
      host.state = ProcessState::running;
      world.history.process_started(host.index, host.node, kStart);
      history.applications[host.index];
      for (const std::string& group : application.groups) history.groups[add_group_name(world, group)];
    }
  }

  // A member of a warm start begins before time 0. The random part varies the phases of its group's timers.
  Duration lead_of(const ConsumerDriver& driver) const {
    if (!starts_warm(scenario, driver)) return {};
    Stream random = stream(scenario.seed, "warm start/" + scenario.consumers[driver.group].name);
    return world.now() - kStart + 1us * static_cast<std::int64_t>(random.below(5'000'000));
  }

  // Members of a group are processes of their own. Unless told when, they start somewhen in a heartbeat interval, so
  // that what happens at a given instant meets them between other heartbeats in each run. A timeline with drawn
  // instants sees to that itself: then, and where some are told when, the others are there from the beginning.
  Duration start_of(const ConsumerDriver& driver) {
    const MemberSpec& member = driver.member;
    const GroupSpec& group = scenario.consumers[driver.group];
    const bool dated = std::any_of(group.members.begin(), group.members.end(),
                                   [](const MemberSpec& one) { return one.start.has_value(); });
    if (member.start) return drawn(world.hosts[driver.host], *member.start);
    const bool varies = draws_instants(scenario.timeline);
    if (member.manual || !group.assign.empty() || dated ||
        (varies && (group.members.size() == 1 || scenario.rules.simplified.fixed_times)))
      return {};
    Duration interval = member.config.heartbeat_interval;
    if (member.config.group_protocol == GroupProtocol::consumer) {
      interval = group.prototype.config.group.heartbeat_interval;
      if (interval < Duration{}) interval = scenario.cluster.config.group_consumer_heartbeat_interval;
    }
    if (varies) {  // they start one after another within a poll timeout, so that they do not poll at the same times
      const Duration turn = Duration{100ms} / std::ssize(group.members);
      const Duration start = turn * (member.number - 1) + drawn(world.hosts[driver.host], Choice::start_time, turn / 4);
      return member.stop && *member.stop <= start ? Duration{} : start;
    }
    return drawn(world.hosts[driver.host], Choice::start_time, std::min(interval, member.stop.value_or(interval)));
  }

  void producer(std::size_t i) {
    const ProducerSpec& spec = scenario.producers[i];
    const Host* host = View{world}.find(spec.name);
    INVARIANT(host != nullptr, "every producer has a host");
    ProducerDriver driver;
    driver.host = host->index;
    driver.spec = i;
    for (const std::string& topic : spec.topics) driver.topics.push_back(View{world}.topic(topic));
    driver.keys = KeyModel{spec, stream(scenario.seed, "producer/" + spec.name + "/keys").word()};
    driver.value_seed = stream(scenario.seed, "producer/" + spec.name + "/values").word();
    driver.value_size = distribution_of(spec.value_size);
    driver.key_size = distribution_of(spec.key_size);
    driver.header_bytes = spec.header_bytes;
    driver.time_offset = distribution_of(spec.timestamp_offset);
    if (!spec.member.empty()) {
      driver.member = View{world}.find(spec.member)->index;
      consumer_driver(world, *driver.member)->sender = host->index;
    }
    world.producers.push_back(std::move(driver));
    if (spec.manual_start) return;
    start_at(host->index, drawn(*host, spec.start) + (spec.has_start ? 0ns : world.now() - kStart), std::nullopt);
  }

  void start_at(HostIndex index, Duration start, std::optional<Duration> stop) {
    Host& host = world.hosts[index];
    host.state = ProcessState::starting;
    world.scheduler.schedule(kStart + start, index, event_kind::started, host.generation);
    if (stop) world.scheduler.schedule(kStart + *stop, index, event_kind::stop_client, host.generation);
  }
};

void build_processes(Builder& builder) {
  builder.hosts();
  builder.index_names();
  builder.restorer_hosts();
  builder.index_names();
  builder.network();
  const std::vector<std::string> names = builder.host_names();
  // A poll() that the timeline makes is told with what it returned. The analysis of a failover follows each record.
  const bool polls = std::any_of(builder.scenario.timeline.begin(), builder.scenario.timeline.end(),
                                 [](const Entry& entry) { return entry.is<verbs::Poll, verbs::FailOver>(); });
  builder.world.history =
      History{builder.scenario, builder.world.plan->names, names, polls || builder.asks([](const MetricUse& use) {
                const bool of_readers = (use.name->domains & domain::consumers) != 0;
                const bool timed = use.name->past == Past::polls || (use.name->past == Past::dates && of_readers);
                return use.name->past == Past::deliveries || (timed && use.over_time);
              })};
  create_security_state(builder.world);
  if (builder.world.plan->names->share_state_topic.known()) builder.world.shares.emplace(builder.scenario, names);
  builder.cluster();
  builder.clients();
  for (const ProducerDriver& driver : builder.world.producers) {
    const ProducerSpec& spec = builder.scenario.producers[driver.spec];
    builder.world.history.describe_producer(driver.host, may_resend(builder.scenario, spec),
                                            keeps_keys_together(builder.scenario, spec));
  }
  if (builder.scenario.outside) builder.applications();
}

}  // namespace

void extend_timeline(World& world, std::shared_ptr<const Scenario> scenario) {
  auto plan = std::make_shared<Plan>(*world.plan);
  auto conditions = std::make_shared<TimelineConditions>(*plan->conditions);
  plan->scenario = std::move(scenario);
  plan_new_entries(*plan, *conditions);
  plan->conditions = std::move(conditions);
  world.plan = std::move(plan);
  const std::vector<Entry>& entries = world.scenario().timeline;
  for (std::size_t i = world.timeline.entries.size(); i < entries.size(); ++i, ++world.timeline.unfinished)
    world.timeline.entries.emplace_back().rng_stream = world.rng.stream_id("told entry " + std::to_string(i));
}

World build_world(std::shared_ptr<const Scenario> scenario) {
  // A replay begins exactly as the served run did, which did not know its told entries yet.
  if (scenario->outside && scenario->outside->told > 0) {
    auto written = std::make_shared<Scenario>(*scenario);
    auto outside = std::make_shared<OutsideSpec>(*scenario->outside);
    written->timeline.resize(written->timeline.size() - std::exchange(outside->told, 0));
    written->outside = std::move(outside);
    World world = build_world(std::move(written));
    extend_timeline(world, std::move(scenario));
    return world;
  }
  const std::vector<Duration> lengths = warm_up_times(*scenario);
  for (const Duration length : lengths) {
    Builder builder{scenario, scenario->starts_warm ? kStart - length : kStart};
    build_processes(builder);
    if (scenario->starts_warm && !warm_up(builder.world, length == lengths.back())) continue;
    begin_alerts(builder.world);
    begin_timeline(builder.world);
    return std::move(builder.world);
  }
  INVARIANT(false, "the last attempt succeeds or throws");
  return {};
}

}  // namespace kafkasim::sim
