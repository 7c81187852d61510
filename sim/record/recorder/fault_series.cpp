#include "sim/record/recorder/fault_series.hpp"

#include <algorithm>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool affects_any(const EntryState& state, const std::vector<HostIndex>& hosts) {
  return std::any_of(state.in_force.begin(), state.in_force.end(), [&](const FaultOn& fault) {
    return std::find(hosts.begin(), hosts.end(), fault.host) != hosts.end();
  });
}

std::string fault_row(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts, Instant start,
                      Instant end) {
  std::string names;
  for (const HostIndex host : hosts) names += (names.empty() ? "" : " + ") + view.host(host).name;
  std::string label = entry.is<verbs::Note>() ? entry.get<verbs::Note>().text
                                              : hosts_text(view, hosts) + " " + verb_word(entry, hosts.size() != 1);
  if (hosts.size() > 3) label = std::to_string(hosts.size()) + " machines " + verb_word(entry, true);
  if (const auto* isolate = entry.get_if<verbs::Isolate>(); isolate != nullptr && isolate->except_clients)
    label += ", but not from clients";
  return csv_field(entry.id) + "," + verb_name(entry) + "," + csv_field(names) + "," + seconds_text(start - kStart) +
         "," + (end == kNever ? "" : seconds_text(end - kStart)) + "," + (entry.verb().fault ? "1" : "0") + "," +
         csv_field(label) + "\n";
}

}  // namespace

FaultSeries::FaultSeries(const World& world) {
  const std::vector<Entry>& entries = world.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (entries[i].when.kind == When::Kind::every) repeated_[i];
}

void FaultSeries::observe(const World& world, Instant next_event) {
  for (auto& [index, repetitions] : repeated_) {
    const EntryState& state = world.timeline.entries[index];
    if (state.applied_at == kNever) continue;
    auto& [next, applied, first_open] = repetitions;
    // Each application schedules the next one.
    if (applied.empty() || (state.again != next && next <= last_event_))
      applied.push_back(
          {applied.empty() ? state.applied_at : next, kNever, state.hosts, affects_any(state, state.hosts)});
    next = state.again;
    for (; first_open < applied.size(); ++first_open) {
      Application& oldest = applied[first_open];
      const bool ended = state.active ? oldest.per_host && !affects_any(state, oldest.hosts) : state.ended != kNever;
      if (!ended) break;
      oldest.end = state.ended == kNever ? last_event_ : std::max(last_event_, state.ended);
    }
  }
  last_event_ = next_event;
}

std::vector<FaultSeries::Application> FaultSeries::applications(const View& view, std::size_t entry) const {
  const EntryState& state = view.timeline().entries[entry];
  if (state.applied_at == kNever) return {};
  if (repeated_.contains(entry)) return repeated_.at(entry).applications;
  return {{state.applied_at, state.ended, state.hosts}};
}

std::string FaultSeries::csv(const View& view) const {
  std::string text = "id,verb,struck,start_s,end_s,fault,label\n";
  const std::vector<Entry>& entries = view.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i)
    for (const Application& application : applications(view, i))
      if (!entries[i].is<verbs::Wait, verbs::Expect>())
        text += fault_row(view, entries[i], application.hosts, application.start, application.end);
  return text;
}

}  // namespace kafkasim::sim
