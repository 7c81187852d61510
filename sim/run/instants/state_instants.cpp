#include "sim/run/instants/state_instants.hpp"

#include <boost/mp11/algorithm.hpp>
#include <string_view>
#include <type_traits>
#include <utility>

#include "core/base/tagged_union.hpp"
#include "core/broker/quorum/quorum_observer.hpp"
#include "core/broker/zookeeper/zookeeper_mode.hpp"
#include "core/client/consumer/network_thread.hpp"
#include "core/group/consumer_groups.hpp"
#include "core/raft/voter.hpp"
#include "core/zookeeper/ensemble.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

template <class T, template <class> class Template>
constexpr bool kIsA = false;
template <class T, template <class> class Template>
constexpr bool kIsA<Template<T>, Template> = true;

// Data whose timestamps never move, settings, and processes of runs that skip nothing.
template <class T>
concept LeftOut = boost::mp11::mp_contains<
    boost::mp11::mp_list<core::Log, core::LogDir, core::FetchedPartitions, core::ShareConsumer, Boxed<core::ShareHost>,
                         Batch, Request, Response, Note, MetadataImage, BrokerConfig, TopicConfig, ClientConfig,
                         ProducerConfig, ConsumerConfig, Rules, MemberSpec, Distribution, std::string,
                         std::string_view>,
    T>::value;

template <class T>
concept HasFields = requires(const T& value, int visitor) {
  value.each_field(visitor);  // the body is not instantiated
};
template <class T>
concept IsRange = requires(const T& value) {
  value.begin();
  value.end();
};
template <class T>
concept IsMap = IsRange<T> && requires { typename T::mapped_type; };
template <class T>
concept IsPair = requires(const T& value) {
  value.first;
  value.second;
};
template <class T>
concept IsNumbered = requires(const T& key) {
  { key.value() } -> std::integral;
};

constexpr std::uint64_t path_to(std::uint64_t path, std::uint64_t step) {
  const std::uint64_t mixed = (path + step + 1) * 0x9e37'79b9'7f4a'7c15;
  return mixed ^ mixed >> 29;
}

// Whether a T may hold an Instant. It saves the walk over containers of numbers.
template <class T>
constexpr bool kMayHoldInstant = !std::is_scalar_v<T> && !LeftOut<T> && !std::is_same_v<T, Duration> &&
                                 !std::is_same_v<T, TopicPartition> && (!IsNumbered<T> || kIsA<T, std::optional>);

struct SpecialInstant {
  const Instant* instant = nullptr;
  InstantUse use = InstantUse::other;
};

// The member of an object that has a special use, if it has one.
template <class T>
SpecialInstant special_instant(const T& value) {
  if constexpr (std::is_same_v<T, core::GroupCoordinator>)
    return {&value.timer_deadline(), InstantUse::group_timer};
  else if constexpr (std::is_same_v<T, core::GroupShard>)
    return {&value.sweep_at, InstantUse::offsets_sweep};
  else if constexpr (std::is_same_v<T, core::ClassicGroup>)
    return {&value.state_since(), InstantUse::offsets_retained};
  else if constexpr (std::is_same_v<T, core::CommittedOffset> || std::is_same_v<T, OffsetCommitRecord>)
    return {&value.committed_at, InstantUse::offsets_retained};
  else if constexpr (std::is_same_v<T, TransactionRecord>)
    return {&value.updated, InstantUse::transaction_update};
  else
    return {};
}

class InstantFinder {
 public:
  InstantFinder(StateInstants& found, bool is_warm) : found_{found}, earliest_{is_warm ? kEarliest : kStart} {}

  bool is_set(Instant instant) const { return instant != kNever && instant != kStart && instant > earliest_; }

  void host(Host& machine) {
    host_ = &machine;
    const std::uint64_t path = path_to(0, machine.index);
    walk(machine.program, path_to(path, 0));
    for (std::size_t i = 0; i < machine.timers.size(); ++i) {
      if (!is_set(machine.timers[i].deadline)) continue;
      walk(machine.timers[i].deadline, path_to(path, i + 1));
      found_.held.back().timer = true;
      found_.held.back().key = static_cast<std::int32_t>(i);
    }
    host_ = nullptr;
  }

  template <class T>
  void walk(const T& value, std::uint64_t path) {
    if constexpr (std::is_same_v<T, Instant>) {
      if (!is_set(value)) return;
      // FIELDS shows members as const, but the World that has them is not.
      Instant* const place = fixed_ > 0 ? nullptr : const_cast<Instant*>(&value);
      const InstantUse use = &value == special_.instant ? special_.use : InstantUse::other;
      found_.held.push_back({path, value, place, use, host_, key_, queued_ > 0});
    } else if constexpr (!kMayHoldInstant<T>) {
      return;
    } else if constexpr (std::is_same_v<T, Boxed<core::Consumer::Librdkafka>> ||
                         std::is_same_v<T, Boxed<core::LibrdkafkaProducer>>) {
      found_.has_librdkafka = found_.has_librdkafka || static_cast<bool>(value);
    } else if constexpr (std::is_same_v<T, core::Deadlines>) {
      group_deadlines(value, path);
    } else if constexpr (HasFields<T>) {
      inspect(value);
      const SpecialInstant outer = std::exchange(special_, special_instant(value));
      fields(value, path);
      special_ = outer;
    } else if constexpr (kIsA<T, std::optional> || kIsA<T, Boxed>) {
      if (value) walk(*value, path);
    } else if constexpr (IsTaggedUnion<T>) {
      value.visit([&](const auto& held) { this->walk(held, path_to(path, value.index())); });
    } else if constexpr (IsPair<T>) {
      walk(value.first, path_to(path, 0));
      walk(value.second, path_to(path, 1));
    } else if constexpr (IsRange<T>) {
      const bool shared = kIsA<T, SharedDeque> || kIsA<T, SharedMap>, queue = kIsA<T, RingBuffer>;
      fixed_ += shared;
      queued_ += queue;
      elements(value, path);
      fixed_ -= shared;
      queued_ -= queue;
    }
  }

 private:
  // A generic lambda would be instantiated for each pair of a class and a member type.
  struct FieldWalker {
    InstantFinder& finder;
    std::uint64_t path;
    std::uint64_t number = 0;

    template <class T>
    void operator()(const char* /*name*/, const T& member) {
      if constexpr (std::is_same_v<T, Instant> || kMayHoldInstant<T>) finder.walk(member, path_to(path, number));
      ++number;
    }
  };

  template <class T>
  void fields(const T& value, std::uint64_t path) {
    value.each_field(FieldWalker{*this, path});
  }

  template <class T>
  void key(const T& value, std::uint64_t path) {
    ++fixed_;
    walk(value, path_to(path, 0));
    --fixed_;
  }

  // An id stays with its element. Other keys, such as the tags of requests, do not recur, so the position counts.
  template <class T>
  void elements(const T& range, std::uint64_t path) {
    std::uint64_t position = 0;
    for (const auto& element : range) {
      std::uint64_t here = path_to(path, position++);
      if constexpr (IsMap<T>) {
        if constexpr (IsNumbered<typename T::key_type>)
          here = path_to(path, static_cast<std::uint64_t>(element.first.value()));
        if constexpr (std::is_same_v<typename T::key_type, std::int32_t>) key_ = element.first;
        key(element.first, here);
        walk(element.second, path_to(here, 1));
      } else if constexpr (requires { typename T::key_type; }) {
        key(element, here);
      } else {
        walk(element, here);
      }
    }
  }

  void group_deadlines(const core::Deadlines& deadlines, std::uint64_t path) {
    const std::size_t first = found_.held.size();
    fields(deadlines, path);
    for (std::size_t i = first; i < found_.held.size(); ++i) {
      found_.held[i].use = InstantUse::group_deadline;
      found_.held[i].queued = true;
    }
    found_.group_deadlines.push_back(const_cast<core::Deadlines*>(&deadlines));
  }

  template <class T>
  void inspect(const T& value) {
    if constexpr (std::is_same_v<T, core::NetworkClient>) computed(value.next_connection_deadline());
    if constexpr (std::is_same_v<T, core::ClientMetadata>) computed(value.rests_until());
    if constexpr (std::is_same_v<T, TransactionRecord>)
      found_.open_transaction = found_.open_transaction || value.state == TransactionState::ongoing;
  }

  void computed(Instant deadline) {
    if (deadline != kNever) found_.computed_deadlines.push_back(deadline);
  }

  StateInstants& found_;
  Instant earliest_;
  SpecialInstant special_;  // of the innermost object
  const Host* host_ = nullptr;
  std::int32_t key_ = 0;
  int fixed_ = 0, queued_ = 0;  // the number of such containers around the current value
};

}  // namespace

StateInstants instants_of(World& world) {
  StateInstants found;
  found.held.reserve(1024);
  InstantFinder finder{found, world.scenario().starts_warm};
  for (Host& host : world.hosts) finder.host(host);
  finder.walk(world.zookeeper, path_to(0, world.hosts.size()));
  finder.walk(world.consumers, path_to(0, world.hosts.size() + 1));
  return found;
}

void postpone(core::Deadlines& deadlines, Duration gap) {
  std::vector<std::pair<core::DeadlineKey, Instant>> moved;
  for (Instant at = deadlines.next(); const auto key = deadlines.take_due(at); at = deadlines.next())
    moved.emplace_back(*key, later(at, gap));
  for (const auto& [of, at] : moved) deadlines.set(of, at);
}

}  // namespace kafkasim::sim
