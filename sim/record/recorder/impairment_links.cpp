// Impairments of links: network partitions, degraded links, and held or dropped messages.
#include <algorithm>

#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/network_verbs.hpp"

namespace kafkasim::sim {
namespace {

using Directions = std::vector<std::pair<HostIndex, HostIndex>>;

// Removes and returns the directions of the host that has the most of them.
std::pair<HostIndex, Directions> take_directions(Directions& directions, const std::vector<HostIndex>& hosts) {
  std::pair<HostIndex, Directions> largest{directions.front().first, {}};
  for (const HostIndex host : hosts) {
    Directions of_host;
    std::ranges::copy_if(directions, std::back_inserter(of_host),
                         [host](const auto& link) { return link.first == host || link.second == host; });
    if (of_host.size() > largest.second.size()) largest = {host, std::move(of_host)};
  }
  if (largest.second.empty()) largest.second = directions;
  std::erase_if(directions, [&](const auto& link) { return std::ranges::binary_search(largest.second, link); });
  return largest;
}

}  // namespace

void ImpairmentTracker::update_links(const World& world, std::size_t entry) {
  const Entry& spec = world.scenario().timeline[entry];
  const EntryState& state = world.timeline.entries[entry];
  if (!state.active && by_entry_[entry].empty()) return;
  Impairment fault{.kind = ImpairmentKind::partitioned, .links = state.cuts, .entry = entry};
  if (spec.verb().blocks_links) {
    std::ranges::sort(fault.links);
    fault.links.erase(std::ranges::unique(fault.links).begin(), fault.links.end());
    cover_links(world, fault);
  }
  const auto* degrade = spec.get_if<verbs::Degrade>();
  if (degrade == nullptr) return;
  Duration delay{};
  for (const auto& [link, degradations] : world.network.degradations()) {
    const auto found = std::ranges::find_if(
        degradations, [entry](const Degradation& degradation) { return degradation.fault == entry; });
    if (found == degradations.end()) continue;
    fault.links.push_back(link);
    delay = Duration{found->quality.latency.quantile(1, 2) + found->quality.jitter.quantile(1, 2)};
  }
  const auto keep = [&](ImpairmentKind kind, Duration value) {
    fault.kind = kind;
    fault.value = value;
    cover_links(world, fault);
  };
  if (!degrade->latency.is_zero() || !degrade->jitter.is_zero()) keep(ImpairmentKind::slow_link, delay);
  if (degrade->loss.numerator > 0) keep(ImpairmentKind::lossy_link, {});
  if (degrade->bandwidth_bits > 0) keep(ImpairmentKind::narrow_link, {});
}

// Makes the entry's impairments of this kind cover exactly `fault.links`.
void ImpairmentTracker::cover_links(const World& world, const Impairment& fault) {
  Ids& ids = by_entry_[*fault.entry];
  Directions uncovered = fault.links;
  for (const std::size_t id : ids) {
    const Directions& links = at(id).links;
    if (at(id).kind != fault.kind) continue;
    if (std::ranges::includes(fault.links, links))
      std::erase_if(uncovered, [&](const Link& link) { return std::ranges::binary_search(links, link); });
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
void ImpairmentTracker::update_message_faults(const World& world, std::size_t entry) {
  const Verb& verb = world.scenario().timeline[entry].verb();
  if (!verb.is<verbs::Hold, verbs::Drop>()) return;
  const EntryState& state = world.timeline.entries[entry];
  const ImpairmentKind kind = verb.is<verbs::Hold>() ? ImpairmentKind::messages_held : ImpairmentKind::messages_dropped;
  Ids& ids = by_entry_[entry];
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
    const auto position = std::ranges::lower_bound(impairment.links, *link_);
    if (position == impairment.links.end() || *position != *link_) {
      impairment.links.insert(position, *link_);
      index_[{kind, link_->first, link_->second}].push_back(ids.front());
    }
  }
  if (state.catching || !state.held.empty()) return;
  close(ids.front());
  ids.clear();
}

}  // namespace kafkasim::sim
