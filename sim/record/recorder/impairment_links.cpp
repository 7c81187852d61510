// Impairments of links: network partitions, degraded links, and held or dropped messages.
#include <algorithm>

#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

using Directions = std::vector<std::pair<HostIndex, HostIndex>>;

// Takes out the directions of the host that has the most of them.
std::pair<HostIndex, Directions> take_directions(Directions& directions, const std::vector<HostIndex>& hosts) {
  std::pair<HostIndex, Directions> most{directions.front().first, {}};
  for (const HostIndex host : hosts) {
    Directions own;
    std::copy_if(directions.begin(), directions.end(), std::back_inserter(own),
                 [host](const auto& link) { return link.first == host || link.second == host; });
    if (own.size() > most.second.size()) most = {host, std::move(own)};
  }
  if (most.second.empty()) most.second = directions;
  std::erase_if(directions,
                [&](const auto& link) { return std::binary_search(most.second.begin(), most.second.end(), link); });
  return most;
}

}  // namespace

void ImpairmentTracker::look_at_links(const World& world, std::size_t entry) {
  const Entry& spec = world.scenario().timeline[entry];
  const EntryState& state = world.timeline.entries[entry];
  if (!state.active && of_entry_[entry].empty()) return;
  Impairment fault{.kind = ImpairmentKind::partitioned, .links = state.cuts, .entry = entry};
  if (spec.verb == Verb::isolate || spec.verb == Verb::cut || spec.verb == Verb::partition) {
    std::sort(fault.links.begin(), fault.links.end());
    fault.links.erase(std::unique(fault.links.begin(), fault.links.end()), fault.links.end());
    keep_links(world, fault);
  }
  if (spec.verb != Verb::degrade) return;
  Duration delay{};
  for (const auto& [link, degradations] : world.network.degradations()) {
    const auto own = std::find_if(degradations.begin(), degradations.end(),
                                  [entry](const Degradation& degradation) { return degradation.fault == entry; });
    if (own == degradations.end()) continue;
    fault.links.push_back(link);
    delay = Duration{own->quality.latency.quantile(1, 2) + own->quality.jitter.quantile(1, 2)};
  }
  const auto keep = [&](ImpairmentKind kind, Duration value) {
    fault.kind = kind;
    fault.value = value;
    keep_links(world, fault);
  };
  if (!spec.degrade.latency.is_zero() || !spec.degrade.jitter.is_zero()) keep(ImpairmentKind::slow_link, delay);
  if (spec.degrade.loss.numerator > 0) keep(ImpairmentKind::lossy_link, {});
  if (spec.degrade.bandwidth_bits > 0) keep(ImpairmentKind::narrow_link, {});
}

// Makes the entry's impairments of this kind cover exactly `fault.links`.
void ImpairmentTracker::keep_links(const World& world, const Impairment& fault) {
  Ids& ids = of_entry_[*fault.entry];
  Directions uncovered = fault.links;
  for (const std::size_t id : ids) {
    const Directions& links = at(id).links;
    if (at(id).kind != fault.kind) continue;
    if (std::includes(fault.links.begin(), fault.links.end(), links.begin(), links.end()))
      std::erase_if(uncovered, [&](const Link& link) { return std::binary_search(links.begin(), links.end(), link); });
    else
      close(id);
  }
  std::erase_if(ids, [&](std::size_t id) { return at(id).end.known(); });
  while (!uncovered.empty()) {
    Impairment part = fault;
    std::tie(part.host, part.links) = take_directions(uncovered, world.timeline.entries[*fault.entry].hosts);
    ids.push_back(open(std::move(part)));
  }
}

// A hold or a drop selects some kinds of messages, so it impairs a direction only once it has caught one there.
void ImpairmentTracker::look_at_catches(const World& world, std::size_t entry) {
  const Verb verb = world.scenario().timeline[entry].verb;
  if (verb != Verb::hold && verb != Verb::drop) return;
  const EntryState& state = world.timeline.entries[entry];
  const ImpairmentKind kind = verb == Verb::hold ? ImpairmentKind::messages_held : ImpairmentKind::messages_dropped;
  Ids& ids = of_entry_[entry];
  if (ids.empty() && state.catching)
    ids.push_back(
        open({.kind = kind, .host = state.hosts.empty() ? HostIndex{} : state.hosts.front(), .entry = entry}));
  if (ids.empty()) return;
  if (std::exchange(caught_[entry], state.caught) < state.caught && link_ && link_->first != link_->second) {
    Impairment& impairment = impairments_->at(ids.front());
    if (state.hosts.empty() && impairment.links.empty()) {  // the entry names no host: the first sender stands for it
      std::erase(index_[{kind, impairment.host, impairment.host}], ids.front());
      impairment.host = link_->first;
      index_[{kind, impairment.host, impairment.host}].push_back(ids.front());
    }
    const auto place = std::lower_bound(impairment.links.begin(), impairment.links.end(), *link_);
    if (place == impairment.links.end() || *place != *link_) {
      impairment.links.insert(place, *link_);
      index_[{kind, link_->first, link_->second}].push_back(ids.front());
    }
  }
  if (state.catching || !state.held.empty()) return;
  close(ids.front());
  ids.clear();
}

}  // namespace kafkasim::sim
