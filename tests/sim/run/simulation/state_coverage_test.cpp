// Each member of the simulation state affects the state hash, the printed state and the operator== of each enclosing
// class.
#include <boost/core/demangle.hpp>
#include <set>
#include <typeinfo>

#include "core/base/tagged_union.hpp"
#include "tests/support/boxed_state.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/simulation_state.hpp"
#include "tests/support/state_kinds.hpp"

namespace kafkasim::sim::state_coverage_test {
namespace {

constexpr const char* kBusy = R"(
name: a bit of everything
duration: 20s
cluster: { config: { log.retention.check.interval.ms: 1000, log.initial.task.delay.ms: 1000 } }
topics: { t: { partitions: 2, config: { retention.ms: 3000, internal.segment.bytes: 20000 } } }
producers: { p: { topic: t, rate: 40/s, key: uniform(5) } }
consumers: { g: { topics: [t], members: 2, process: 3ms, commit: async } }
timeline:
  - { at: 0s, degrade: broker 2, to: broker 3, latency: 2ms, bandwidth: 1MB/s }
  - { at: 1s, hold: Produce request, from: p, count: 1 }
  - { at: 3s, alter_config: t, set: { max.message.bytes: 2000000 } }
  - { at: 4s, crash: leader of t-0 }
  - { at: 9s, crash: g/1 }
  - { at: 10s, start: g/1 }
)";

/// Changes a state in place, one member of each class after the other, and compares it with its twin: a run of the same
/// scenario that shares no memory with it.
class Probe {
 public:
  Probe(Simulation& changed, const Simulation& twin) : changed_{changed}, twin_{twin} {}

  void check() {
    REQUIRE(state_difference(changed_, twin_) == "");
    hash_ = state_hash(changed_);
    text_ = state_text(twin_);
    REQUIRE(state_hash(twin_) == hash_);
    walk(changed_.world(), twin_.world(), "World");
    CHECK(state_hash(changed_) == hash_);
  }
  std::size_t members() const { return seen_.size(); }
  const std::string& unnoticed() const { return unnoticed_; }

 private:
  struct Compared {
    const void* value;
    const void* twin;
    bool (*equal)(const void*, const void*);  // null if the class has no operator==
  };

  template <class T>
  void walk(const T& value, const T& twin, const std::string& name) {
    if constexpr (state::Fielded<T>) {
      walk_members(value, twin);
    } else if constexpr (state::Word<T>) {
      if constexpr (std::is_same_v<T, bool>)
        change(value, !value, name);
      else
        change(value, static_cast<T>(static_cast<std::int64_t>(value) ^ 1), name);
    } else if constexpr (state::Named<T>) {
      change(value, T{static_cast<decltype(value.value())>(value.value() + 1)}, name);
    } else if constexpr (state::Span<T> || state::TimePoint<T>) {
      change(value, value == T::max() ? T::min() : T::max(), name);
    } else if constexpr (state::Text<T>) {
      change(value, T{"another"}, name);
    } else if constexpr (state::is_optional<T>) {
      if (value && twin) walk(*value, *twin, name);
    } else if constexpr (IsTaggedUnion<T>) {
      value.visit([&]<class Held>(const Held& held) { walk(held, get<Held>(twin), name); });
    } else if constexpr (state::Range<T>) {
      walk_elements(value, twin, name);
    } else if constexpr (requires { value.first; }) {
      walk(value.first, twin.first, joined(name, " first"));
      walk(value.second, twin.second, joined(name, " second"));
    }
  }

  template <class T>
  void walk_members(const T& value, const T& twin) {
    std::vector<const void*> others;
    twin.each_field([&](std::string_view, const auto& part) { remember(others, &part); });
    Compared compared{&value, &twin, nullptr};
    if constexpr (std::equality_comparable<T>)
      compared.equal = [](const void* a, const void* b) {
        return *static_cast<const T*>(a) == *static_cast<const T*>(b);
      };
    const std::string name = enter(typeid(T), compared);
    std::size_t next = 0;
    value.each_field([&]<class Part>(std::string_view member, const Part& part) {
      const auto* other = static_cast<const Part*>(others[next++]);
      // A value that each_field() computes for the visitor is not a member and cannot be changed.
      const auto at = reinterpret_cast<std::uintptr_t>(&part), begin = reinterpret_cast<std::uintptr_t>(&value);
      if (at >= begin && at < begin + sizeof(T)) walk(part, *other, joined(name, "::", member));
    });
    enclosing_.pop_back();
  }

  template <class T>
  void walk_elements(const T& value, const T& twin, const std::string& name) {
    if constexpr (!std::is_same_v<T, std::vector<bool>> && (state::Map<T> || !requires { typename T::key_type; })) {
      auto other = twin.begin();
      int left = 3;
      for (auto at = value.begin(); at != value.end() && left > 0; ++at, ++other, --left) {
        if constexpr (state::Map<T>)
          walk(at->second, other->second, joined(name, "[]"));
        else
          walk(*at, *other, joined(name, "[]"));
      }
    }
  }

  template <class T>
  void change(const T& value, const T& to, const std::string& name) {
    if (!seen_.insert(name).second) return;
    T& writable = const_cast<T&>(value);
    const T before = value;
    writable = to;
    expect_noticed(name);
    writable = before;
  }

  // The templates above are compiled for hundreds of classes. The rest of the work is in these plain functions.
  [[gnu::noinline]] static void remember(std::vector<const void*>& parts, const void* part) { parts.push_back(part); }
  [[gnu::noinline]] static std::string joined(const std::string& name, std::string_view a, std::string_view b = {}) {
    return name + std::string{a} + std::string{b};
  }

  [[gnu::noinline]] std::string enter(const std::type_info& type, const Compared& compared) {
    std::string name = boost::core::demangle(type.name());
    if (compared.equal != nullptr && classes_.insert(name).second && !compared.equal(compared.value, compared.twin))
      unnoticed_ += name + ": equal ones compare different\n";
    enclosing_.push_back(compared);
    return name;
  }

  [[gnu::noinline]] void expect_noticed(const std::string& name) {
    if (state_hash(changed_) == hash_) unnoticed_ += name + ": not in the hash\n";
    // Printing the whole state takes most of the time.
    if (testing::in_sample(name, 16) && state_text(changed_) == text_) unnoticed_ += name + ": not in the print\n";
    for (const Compared& outer : enclosing_)
      if (outer.equal != nullptr && outer.equal(outer.value, outer.twin)) unnoticed_ += name + ": not compared\n";
  }

  Simulation& changed_;
  const Simulation& twin_;
  std::string hash_, text_;
  std::vector<Compared> enclosing_;  // the states that contain the current member
  std::set<std::string> classes_, seen_;
  std::string unnoticed_;
};

}  // namespace

TEST_CASE("each state member affects the hash, the printed state and comparisons", "[value][state][soak]") {
  Simulation changed{testing::load_text(kBusy).front()};
  Simulation twin{testing::load_text(kBusy).front()};
  Probe probe{changed, twin};
  for (const Duration at : {0ms, 1010ms, 3002ms, 4500ms, 9500ms, 14000ms}) {
    while (changed.now() < kStart + at) {
      changed.step();
      twin.step();
    }
    probe.check();
  }
  CHECK(probe.members() > 500);
  CHECK(probe.unnoticed() == "");
}

}  // namespace kafkasim::sim::state_coverage_test
