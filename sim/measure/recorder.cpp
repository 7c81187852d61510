#include "sim/measure/recorder.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/measure/compiled.hpp"

namespace kafkasim::sim {

struct WatchList {
  std::vector<BoundName> names;
  std::map<std::string, std::size_t> index;
  std::set<std::pair<std::size_t, bool>> entries;  // that lines name, as in before_entry()
};

Recorder::Recorder(const std::vector<Condition>& lines) {
  auto watched = std::make_shared<WatchList>();
  for (const Condition& condition : lines) {
    if (!condition.line()) continue;
    const CompiledLine& line = *condition.line();
    if (!line.scope.id.empty() && !line.entry.time) watched->entries.emplace(line.entry.entry, line.entry.end);
    if (!line.scope.to.empty() && !line.to.time) watched->entries.emplace(line.to.entry, line.to.end);
    each_name(line.test, line.scope.kind != TimeScope::Kind::plain, [&](const Term& node, bool over_time) {
      const Measure measure = node.name.name->measure;
      if (!over_time || measure == Measure::final || measure == Measure::statistic) return;
      if (!watched->index.try_emplace(node.key, watched->names.size()).second) return;
      watched->names.push_back(node.name);
      domains_ |= node.name.name->domains;
      grows_ = grows_ || node.name.name->growth != nullptr;
    });
  }
  series_.resize(watched->names.size());
  watched_ = std::move(watched);
}

void Recorder::observe(const View& view) {
  if (!watched_) return;
  const Domains touched = view.touched();
  for (std::size_t i = 0; i < series_.size(); ++i)
    if ((touched & watched_->names[i].name->domains) != 0)
      series_[i].set(view.now(), watched_->names[i].evaluate(view, nullptr));
}

void Recorder::observe_growth(const World& world) {
  const View now{world};
  const Instant from = std::exchange(grown_until_, now.now());
  std::vector<Instant> instants;
  for (std::size_t i = 0; i < series_.size(); ++i) {
    const BoundName& watched = watched_->names[i];
    if (watched.name->growth == nullptr) continue;
    instants.clear();
    watched.name->growth({now, watched.subject, nullptr}, from, now.now(), instants);
    std::sort(instants.begin(), instants.end());
    // What is due at an instant counts from then on.
    for (const Instant at : instants) series_[i].set(at, watched.evaluate(View{world, at + Duration{1}}, nullptr));
  }
}

void Recorder::before_entry(const View& view, std::size_t entry, bool end) {
  if (!watched_ || !watched_->entries.contains({entry, end})) return;
  auto at = std::find_if(parted_.begin(), parted_.end(),
                         [&](const Parted& one) { return one.entry == entry && one.end == end; });
  if (at == parted_.end()) at = parted_.insert(at, {entry, end, {}});
  at->values.clear();
  for (std::size_t i = 0; i < series_.size(); ++i) {
    const BoundName& name = watched_->names[i];
    const bool ages = name.name->growth != nullptr && one_of(name.name->dimension) == Dimension::duration;
    const auto& steps = series_[i].steps();
    at->values.push_back(ages ? name.evaluate(view, nullptr) : steps.empty() ? Value::none() : steps.back().second);
  }
}

std::optional<Value> Recorder::before_entry(const std::string& key, std::size_t entry, bool end) const {
  if (!watched_) return std::nullopt;
  const auto name = watched_->index.find(key);
  if (name == watched_->index.end()) return std::nullopt;
  for (const Parted& one : parted_)
    if (one.entry == entry && one.end == end) return one.values[name->second];
  return std::nullopt;
}

const Series* Recorder::series(const std::string& key) const {
  if (!watched_) return nullptr;
  const auto found = watched_->index.find(key);
  return found == watched_->index.end() ? nullptr : &series_[found->second];
}

}  // namespace kafkasim::sim
