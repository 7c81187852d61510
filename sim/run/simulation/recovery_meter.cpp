#include "sim/run/simulation/recovery_meter.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <ranges>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/run/timeline/timeline_progress.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLowestLimit = 1s;
// The time between samples. A further one is taken exactly when a waiting record would exceed its limit.
constexpr Duration kStepBelowLimit = 100ms, kStepAboveLimit = 50ms;
constexpr Duration kLongestStep = 500ms;  // in a quiet or very large cluster
// An age is rising if its lowest value has grown by this much from each of three windows to the next.
constexpr Duration kLeastRise = 50ms, kLongestWindow = 5s;

std::set<std::string> topics_of(const GroupSpec& group) {
  std::set<std::string> topics{std::from_range, group.topics};
  for (const AssignedPartition& assigned : group.assign) topics.insert(assigned.topic);
  return topics;
}

bool is_sending(const World& world, const ProducerDriver& driver, Instant now) {
  const std::optional<Duration>& stop = world.scenario().producers[driver.spec].stop;
  if ((stop && now >= kStart + *stop) || (!driver.closed_loop && driver.traffic.next_at() == kNever)) return false;
  if (world.mirror && world.mirror->moved_hosts.contains(driver.host)) return true;
  return world.hosts[driver.host].state == ProcessState::running && (!driver.stopped || driver.gave_up);
}

Instant latest_step(const World& world, Instant now) {
  Instant step = kStart;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (disturbs_clients(world, i)) step = std::max(step, progress_of(world, i, now).changed);
  return step;
}

// `ages` ends at `now`.
bool is_rising(const std::vector<std::pair<Instant, Duration>>& ages, Instant now, Duration window, Duration normal) {
  std::array<Duration, 3> lowest{Duration::max(), Duration::max(), Duration::max()};  // the latest window first
  for (const auto& [at, age] : ages)
    if (const auto index = static_cast<std::size_t>((now - at) / window); index < lowest.size())
      lowest[index] = std::min(lowest[index], age);
  if (std::ranges::contains(lowest, Duration::max())) return false;
  return lowest[0] > normal && lowest[0] - lowest[1] >= kLeastRise && lowest[1] - lowest[2] >= kLeastRise;
}

}  // namespace

Duration RecoveryMeter::Client::limit() const {
  return given_limit.value_or(std::max(kLowestLimit, 2 * peak_before_fault));
}

RecoveryMeter::RecoveryMeter(const World& world)
    : producers_(world.producers.size()),
      oldest_of_producers_(world.producers.size()),
      oldest_of_groups_(world.scenario().consumers.size()),
      start_ups_{world} {
  for (std::int32_t group = 0; group < std::ssize(world.scenario().consumers); ++group)
    groups_.emplace_back(View{world}, GroupId{group});
  add_clients(world);
  for (Client& client : clients_) {
    const auto given = world.scenario().recovery.limits.find(client.name);
    if (given != world.scenario().recovery.limits.end()) client.given_limit = given->second;
    client.start_up.is_over = client.group ? !start_ups_.group(*client.group).is_open : world.scenario().starts_warm;
  }
  if (clients_.empty()) next_ = kNever;
}

void RecoveryMeter::add_clients(const World& world) {
  const Scenario& scenario = world.scenario();
  std::map<std::string, std::size_t> places;                // in `clients_`
  std::map<std::string, std::vector<std::size_t>> writers;  // by topic, in World::producers
  const auto group_of = [&world](const ProducerDriver& driver) {
    return View{world}.consumer_driver(*driver.member)->group;
  };
  for (std::size_t i = 0; i < world.producers.size(); ++i) {
    const ProducerDriver& driver = world.producers[i];
    const ProducerSpec& spec = scenario.producers[driver.spec];
    if (is_member_producer(spec.name)) continue;
    for (const std::string& topic : spec.topics) writers[topic].push_back(i);
    const auto [place, is_new] = places.try_emplace(without_instance(spec.name), clients_.size());
    if (is_new) clients_.push_back({place->first, driver.member ? ClientRole::pipeline : ClientRole::producer});
    Client& client = clients_[place->second];
    client.instances.push_back(i);
    if (driver.member)
      client.group = group_of(driver);
    else
      client.sources.push_back(i);
  }
  for (std::size_t i = 0; i < scenario.consumers.size(); ++i)
    clients_.push_back(
        {scenario.consumers[i].name, scenario.consumers[i].share() ? ClientRole::share_group : ClientRole::group, i});
  for (Client& client : clients_) {
    if (!client.group) continue;
    std::vector<std::size_t> upstream{*client.group};
    for (std::size_t next = 0; next < upstream.size(); ++next)
      for (const std::string& topic : topics_of(scenario.consumers[upstream[next]]))
        for (const std::size_t writer : writers[topic]) {
          const ProducerDriver& driver = world.producers[writer];
          if (!driver.member)
            client.sources.push_back(writer);
          else if (!std::ranges::contains(upstream, group_of(driver)))
            upstream.push_back(group_of(driver));
        }
    client.follows_pipeline = upstream.size() > 1;
  }
}

void RecoveryMeter::advance(const World& world, Instant until) {
  while (next_ < until) {
    sample(world, next_);
    const auto waits = [](const Client& client) { return client.oldest != kNever; };
    if (until - next_ > kLongestStep && std::ranges::none_of(clients_, waits)) next_ = until;
  }
}

void RecoveryMeter::sample(const World& world, Instant now) {
  next_ = now + kStepBelowLimit;
  if (fault_ == kNever && world.active_at >= sampled_at_) {
    for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
      if (const Instant at = world.timeline.entries[i].applied_at; at < fault_ && disturbs_clients(world, i))
        fault_ = at;
    if (fault_ != kNever)
      for (Client& client : clients_) client.peak_before_fault = exact_peak(world, client).value_or(Duration{});
  }
  if (read_waits(world, now)) {
    start_ups_.advance(world, now);
    crossing_ = kNever;
    for (Client& client : clients_) {
      follow_age(world, now, client);
      follow_load(world, now, client);
      if (client.is_above) next_ = now + kStepAboveLimit;
      if (client.oldest != kNever) crossing_ = std::min(crossing_, later(client.oldest, client.limit() + 1ns));
    }
    sampled_at_ = now;
  }
  for (const Client& client : clients_)
    if (const Instant at = later(client.oldest, client.limit() + 1ns); at > now)
      next_ = std::min(next_, std::max(at, now + kStepAboveLimit / 5));
}

// Sets Client::oldest. Returns false if the sample is not needed and would cost more than the events since the last.
bool RecoveryMeter::read_waits(const World& world, Instant now) {
  const View view{world, now};
  if (now < read_at_ + kLongestStep) {
    const auto is_busy = [](const GroupWaits& group) { return group.is_busy(); };
    if (world.active_at < read_at_ && std::ranges::none_of(groups_, is_busy)) return true;
    const std::size_t work = view.metadata().partitions.size() / 16 + clients_.size();
    if (now < crossing_ && world.scheduler.executing() - read_event_ < work) return false;
  }
  read_at_ = now;
  read_event_ = world.scheduler.executing();
  unanswered_.clear();
  for (std::size_t i = 0; i < producers_.size(); ++i)
    oldest_of_producers_[i] = producers_[i].oldest(view, world.producers[i], unanswered_);
  const auto by_topic = [](const UnansweredRecords& a, const UnansweredRecords& b) {
    return a.partition.topic < b.partition.topic;
  };
  if (!std::ranges::is_sorted(unanswered_, by_topic)) stable_order(unanswered_, by_topic);
  for (std::size_t i = 0; i < groups_.size(); ++i) oldest_of_groups_[i] = groups_[i].oldest(view, unanswered_);
  for (Client& client : clients_) {
    client.oldest = client.group ? oldest_of_groups_[*client.group] : kNever;
    for (const std::size_t i : client.instances) client.oldest = std::min(client.oldest, oldest_of_producers_[i]);
  }
  return true;
}

// The start-up is over when the records that waited for it are finished.
void RecoveryMeter::follow_start_up(const World& world, Instant now, Client& client) const {
  StartUp& start_up = client.start_up;
  if (client.group) {
    const StartUpMeter::Group& group = start_ups_.group(*client.group);
    start_up.ready = group.completed;
    // A group whose start-up was disturbed has no such time.
    if (!group.is_open && group.completed == kNever && client.age < kStepBelowLimit) start_up.ready = kStart;
  } else {
    for (const std::size_t i : client.instances)
      if (world.history.producer(world.producers[i].host)->counts.acked > 0)
        start_up.ready = std::min(start_up.ready, now);
  }
  start_up.peak = std::max(start_up.peak, client.age);
  start_up.is_over = fault_ != kNever || (start_up.ready != kNever && client.oldest >= start_up.ready);
  if (!start_up.is_over) return;
  for (const LatencyHistogram* histogram : histograms_of(world, client))
    client.latencies.emplace_back().advance(*histogram);
}

std::vector<const LatencyHistogram*> RecoveryMeter::histograms_of(const World& world, const Client& client) const {
  std::vector<const LatencyHistogram*> histograms;
  if (client.group)
    histograms.push_back(
        &world.history.group(GroupId{static_cast<std::int32_t>(*client.group)}).time_to_processed.histogram());
  for (const std::size_t i : client.instances)
    histograms.push_back(&world.history.producer(world.producers[i].host)->latency);
  return histograms;
}

// The samples miss the end of a wait, and the slowest record gives it. A latency that is much higher includes something
// else, such as earlier attempts in another topic. Returns nothing if no record has waited since the start-up.
std::optional<Duration> RecoveryMeter::exact_peak(const World& world, const Client& client) const {
  if (!client.start_up.is_over) return std::nullopt;
  std::optional<Duration> peak = client.peak > Duration{} ? std::optional{client.peak} : std::nullopt;
  const std::vector<const LatencyHistogram*> histograms = histograms_of(world, client);
  for (std::size_t i = 0; i < histograms.size(); ++i) {
    LatencyWindow window = i < client.latencies.size() ? client.latencies[i] : LatencyWindow{};
    window.advance(*histograms[i]);
    if (const std::optional<Duration> slowest = window.percentile(100); slowest <= client.peak + kLongestStep)
      peak = std::max(peak, slowest);
  }
  return peak;
}

void RecoveryMeter::follow_age(const World& world, Instant now, Client& client) const {
  client.age = now - std::min(client.oldest, now);
  if (!client.start_up.is_over) follow_start_up(world, now, client);
  if (client.start_up.is_over) client.peak = std::max(client.peak, client.age);
  if (fault_ == kNever) client.peak_before_fault = client.peak;
  const bool was_above = std::exchange(client.is_above, client.age > client.limit());
  if (was_above && !client.is_above) client.fell_at = now;
  if (fault_ == kNever) return;
  if (client.is_above && !was_above) {
    client.step = std::min(latest_step(world, now), client.oldest);
    // A record that already waited when the age fell below the limit continues that wait.
    if (client.last_wait.to == kNever || client.oldest > client.last_wait.to)
      client.last_wait = {.from = client.oldest, .caught_up = client.last_wait.to};
  }
  if (client.is_above) client.last_wait.peak_age = std::max(client.last_wait.peak_age, client.age);
  if (was_above && !client.is_above) client.last_wait.to = now;
  if (was_above && !client.is_above)
    client.longest_step = std::max(client.longest_step, now - std::max(client.step, fault_));
  std::vector<std::pair<Instant, Duration>>& recent = client.recent;
  if (!recent.empty() && now - recent.front().first > 6 * kLongestWindow)
    std::erase_if(recent, [now](const auto& entry) { return now - entry.first > 3 * kLongestWindow; });
  recent.emplace_back(now, client.age);
}

void RecoveryMeter::follow_load(const World& world, Instant now, Client& client) const {
  const bool has_load =
      std::ranges::any_of(client.sources, [&](std::size_t i) { return is_sending(world, world.producers[i], now); });
  if (has_load) client.load_ended = kNever;
  if (std::exchange(client.has_load, has_load) && !has_load && fault_ != kNever) {
    client.load_ended = now;
    client.was_unproven = is_unproven(world, now, client);
  }
}

// Whether more traffic could show a later recovery.
bool RecoveryMeter::is_unproven(const World& world, Instant now, const Client& client) const {
  if (client.is_above) return true;
  // A fault of members delays only their own group, and the readers of a pipeline's output.
  const auto is_other_member = [&](HostIndex host) {
    const ConsumerDriver* member = View{world}.consumer_driver(host);
    return member != nullptr && member->group != client.group && !client.follows_pipeline;
  };
  Instant changed = kEarliest;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const std::vector<HostIndex>& hosts = world.timeline.entries[i].hosts;
    if (!disturbs_clients(world, i) || (!hosts.empty() && std::ranges::all_of(hosts, is_other_member))) continue;
    const EntryProgress entry = progress_of(world, i, now);
    const Instant applied = world.timeline.entries[i].applied_at;
    if (entry.is_endless ? client.fell_at > fault_ : entry.is_planned || entry.is_running) return true;
    if (applied != kNever) changed = std::max(changed, entry.is_endless ? applied : entry.changed);
  }
  if (changed == kEarliest) return false;
  if (now - changed <= client.limit()) return true;  // no record can have exceeded the limit since then
  const Duration window = std::clamp<Duration>((now - changed) / 3, 1ns, kLongestWindow);
  return is_rising(client.recent, now, window, client.peak_before_fault);
}

bool RecoveryMeter::is_calm(const World& world, Instant now, Duration span) const {
  return std::ranges::none_of(clients_, [&](const Client& client) {
    return client.is_above || now - client.fell_at < span || (client.has_load && is_unproven(world, now, client));
  });
}

Duration RecoveryMeter::recovery_of(const World& world, const Client& client) const {
  const bool has_drained = client.load_ended != kNever && (client.was_unproven || client.fell_at > client.load_ended);
  // Without a load, only the records that still wait can delay the recovery.
  const bool is_open = (client.has_load || client.oldest != kNever) && is_unproven(world, world.now(), client);
  if (has_drained || is_open) return Duration{kNotRecovered};
  return std::chrono::round<std::chrono::milliseconds>(std::max(Duration{}, client.fell_at - fault_));
}

void RecoveryMeter::finish(const World& world) {
  if (next_ == kNever) return;
  advance(world, world.now());
  read_at_ = kEarliest;
  sample(world, world.now());
  next_ = kNever;
  for (const Client& client : clients_) {
    ClientRecovery& figures = figures_.emplace_back(ClientRecovery{client.name, client.role});
    figures.peak_age = exact_peak(world, client).value_or(client.start_up.peak);
    if (fault_ != kNever) figures.recovery = recovery_of(world, client);
    figures.step_recovery = figures.recovery == Duration{kNotRecovered}
                                ? Duration{kNotRecovered}
                                : std::chrono::round<std::chrono::milliseconds>(client.longest_step);
    if (figures.recovery != Duration{kNotRecovered} && client.last_wait.from != kNever && !client.is_above)
      figures.last_wait = client.last_wait;
    figures.limit = client.limit();
    figures.had_load = client.has_load || client.load_ended != kNever;
    if (client.role != ClientRole::group) continue;
    const std::vector<MemberSpec>& members = world.scenario().consumers[*client.group].members;
    const auto is_instance = [](const MemberSpec& member) { return member.pipeline.on(); };
    figures.is_of_pipeline = !members.empty() && std::ranges::all_of(members, is_instance);
  }
}

}  // namespace kafkasim::sim
