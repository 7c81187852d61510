// Remembers how measured values changed, for those lines of a scenario that ask about the past.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/domains.hpp"
#include "sim/measure/condition.hpp"
#include "sim/measure/series.hpp"

namespace kafkasim::sim {

struct WatchList;
struct World;

/// Part of the run's value; its copies share what is watched. Watches nothing unless a line needs it.
class Recorder {
 public:
  Recorder() = default;
  explicit Recorder(const std::vector<Condition>& lines);

  Domains domains() const { return domains_; }
  /// After an event that touched some of domains().
  void observe(const View& view);
  /// Some of what is watched grows between events: observe_growth() before each is executed, at its instant.
  bool grows() const { return grows_; }
  void observe_growth(const World& world);
  /// A timeline entry is about to act, or (`end`) to be undone: a line may ask for the values just before.
  void before_entry(const View& view, std::size_t entry, bool end);
  /// Null when nobody asked for that name's past.
  const Series* series(const std::string& key) const;
  /// What that name was just before the entry acted; none when nobody asked for it.
  std::optional<Value> before_entry(const std::string& key, std::size_t entry, bool end) const;

  template <std::same_as<Recorder> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.series_ == b.series_ && a.parted_ == b.parted_ && a.grown_until_ == b.grown_until_;
  }
  FIELDS(series_, parted_, grown_until_)
  NOT_STATE(watched_, domains_, grows_)  // what the scenario asks for

 private:
  /// An entry parts its instant: what happened earlier in it lies before the entry.
  struct Parted {
    std::size_t entry = 0;
    bool end = false;
    std::vector<Value> values;  // of each series
    friend bool operator==(const Parted&, const Parted&) = default;
    FIELDS(entry, end, values)
  };

  std::shared_ptr<const WatchList> watched_;
  std::vector<Series> series_;
  std::vector<Parted> parted_;
  Domains domains_ = 0;
  bool grows_ = false;
  Instant grown_until_ = kStart;
};

}  // namespace kafkasim::sim
