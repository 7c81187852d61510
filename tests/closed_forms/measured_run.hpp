// A run of a scenario text, asked for numbers: the theory's closed forms are held against them.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::closed_forms {

inline double seconds(Duration span) { return static_cast<double>(span.count()) / 1e9; }

/// Runs a text to its end and asks it for numbers (durations in seconds, the rest as it is).
class Run : EventObserver {
 public:
  Run(const std::string& yaml, const std::vector<std::string>& lines, std::uint64_t seed)
      : simulation_{testing::load_text(testing::with_lines(yaml, lines), seed).at(0)} {
    simulation_.observe(this);
    simulation_.run();
    const Verdict verdict = judge(simulation_.view());
    outcomes_ = evaluate_expectations(simulation_.view(), verdict);
    for (const Outcome& outcome : outcomes_) holds_ = holds_ && outcome.holds;
  }

  bool holds() const { return holds_; }
  const std::vector<Outcome>& outcomes() const { return outcomes_; }
  View view() const { return simulation_.view(); }

  /// The time of the first fencing or partition change at or after `from`; -1 if there is none.
  template <class Told>
  double first(double from) const {
    for (const auto& [kind, at] : notes_)
      if (kind == kNoteKind<Told> && at >= from) return at;
    return -1;
  }
  const ProducerHistory& producer(const std::string& name) const {
    return *view().history().producer(view().find(name)->index);
  }
  const GroupHistory& group(const std::string& name) const { return *view().history().group(name); }
  /// Instant of the timeline's entry `index`.
  double applied_at(std::size_t index) const {
    return seconds(view().timeline().entries.at(index).applied_at - kStart);
  }

 private:
  bool watches_events() const override { return false; }
  bool watches(std::size_t kind) const override {
    return kind == kNoteKind<BrokerFencing> || kind == kNoteKind<PartitionChanged>;
  }
  void executing(const World&, std::uint64_t, const Event&) override {}
  void noted(const World& world, HostIndex, const Note& note) override {
    notes_.emplace_back(note.index(), seconds(world.now() - kStart));
  }

  std::vector<std::pair<std::size_t, double>> notes_;
  Simulation simulation_;
  std::vector<Outcome> outcomes_;
  bool holds_ = true;
};

struct Moments {
  std::vector<double> values{};
  void add(double value) { values.push_back(value); }
  double mean() const {
    double sum = 0;
    for (const double value : values) sum += value;
    return sum / static_cast<double>(values.size());
  }
  double least() const { return *std::min_element(values.begin(), values.end()); }
  double greatest() const { return *std::max_element(values.begin(), values.end()); }
};

/// The text with every `name` replaced.
inline std::string with(std::string text, const std::string& name, const std::string& value) {
  for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + value.size()))
    text.replace(at, name.size(), value);
  return text;
}

}  // namespace kafkasim::sim::closed_forms
