#include "sim/present/page_data/diagram/grouping.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMaxDiagramLanes = 8;

// A partition has the last of these fates that applies to it.
enum LaneFate : std::uint8_t {
  no_fate,
  stays_empty,
  isr_shrinks,
  large_backlog,
  consumer_fault,
  leader_changes,
  goes_offline
};
constexpr std::string_view kLaneFates[] = {"",
                                           "diagram.fate.empty",
                                           "diagram.fate.isr",
                                           "diagram.fate.backlog",
                                           "diagram.fate.consumer",
                                           "diagram.fate.leader",
                                           "diagram.fate.offline"};

// Groups the items by the first of `levels` keys that gives at most `limit` groups, or else by the last key.
template <class Item, class Key>
std::vector<std::vector<Item>> finest_groups(const std::vector<Item>& items, std::size_t limit, int levels, Key key) {
  for (int level = 0;; ++level) {
    std::vector<std::vector<Item>> groups;
    std::map<std::string, std::size_t> places;
    for (const Item item : items) {
      const std::size_t place = places.emplace(key(item, level), groups.size()).first->second;
      if (place == groups.size()) groups.emplace_back();
      groups[place].push_back(item);
    }
    if (groups.size() <= limit || level + 1 == levels) return groups;
  }
}

}  // namespace

Grouping::Grouping(const View& view, const std::vector<Frame>& frames)
    : view_{view}, is_notable_(frames.front().machines.size()) {
  std::map<TopicPartition, std::size_t> first_leaders;
  for (const Frame& frame : frames) {
    for (const PartitionFrame& partition : frame.partitions)
      first_leaders.emplace(partition.tp, partition.leader.value_or(0));
    for (std::size_t host = 0; host < is_notable_.size(); ++host)
      if (const std::string_view state = frame.machines[host].state; state != "running" && state != "not started")
        is_notable_[host] = true;
  }
  std::vector<TopicPartition> partitions;
  for (const auto& [tp, leader] : first_leaders) {
    partitions.push_back(tp);
    fates_[tp] = no_fate;
  }
  find_fates(frames);
  lanes_ = finest_groups(partitions, kMaxDiagramLanes, 4, [&](TopicPartition tp, int level) {
    if (level == 0) return view.names().name(tp);
    return std::to_string(fates_.at(tp)) + (level < 3 ? " " + view.names().topic(tp.topic) : "") +
           (level < 2 ? " " + std::to_string(first_leaders.at(tp)) : "");
  });
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane)
    for (const TopicPartition tp : lanes_[lane]) lane_of_[tp] = lane;
}

void Grouping::find_fates(const std::vector<Frame>& frames) {
  constexpr std::int64_t kLargeBacklog = 100, kTimesTheMedian = 5;
  const auto raise = [&](TopicPartition tp, LaneFate fate) { fates_[tp] = std::max<std::size_t>(fates_[tp], fate); };
  std::map<TopicPartition, std::int64_t> peaks;
  for (const Frame& frame : frames)
    for (const ReadingFrame& reading : frame.readings) {
      peaks[reading.tp] = std::max(peaks[reading.tp], reading.backlog);
      if (reading.member && is_notable_[*reading.member]) raise(reading.tp, consumer_fault);
    }
  std::vector<std::int64_t> sorted;
  for (const auto& [tp, peak] : peaks) sorted.push_back(peak);
  std::ranges::sort(sorted);
  for (const auto& [tp, peak] : peaks)
    if (peak > std::max(kLargeBacklog, kTimesTheMedian * sorted[sorted.size() / 2])) raise(tp, large_backlog);
  for (const auto& [tp, history] : view_.history().partitions()) {
    if (history.log_end == 0 && !history.was_deleted) raise(tp, stays_empty);
    if (history.isr_shrinks > 0) raise(tp, isr_shrinks);
    if (history.elections_clean + history.elections_unclean > 0) raise(tp, leader_changes);
    if (history.offline > Duration{} || history.offline_since != kNever) raise(tp, goes_offline);
  }
  for (const ReadingFrame& reading : frames[frames.size() / 2].readings)
    if (reading.member && fates_[reading.tp] == large_backlog) is_notable_[*reading.member] = true;
}

std::size_t Grouping::lane_of(TopicPartition tp) const {
  const auto found = lane_of_.find(tp);
  return found == lane_of_.end() ? lanes_.size() : found->second;
}

std::string_view Grouping::fate(std::size_t lane) const {
  return lanes_[lane].size() == 1 ? "" : kLaneFates[fates_.at(lanes_[lane].front())];
}

std::vector<std::vector<HostIndex>> Grouping::cards(const Frame& frame, const std::vector<HostIndex>& clients,
                                                    std::size_t limit) const {
  std::vector<bool> reads(frame.machines.size());
  for (const ReadingFrame& reading : frame.readings)
    if (reading.member) reads[*reading.member] = true;
  return finest_groups(clients, limit, 4, [&](HostIndex host, int level) {
    const std::string& name = view_.history().host_name(host);
    if (level == 0 || (level == 1 && is_notable_[host])) return name;
    const MachineFrame& machine = frame.machines[host];
    return std::string{machine.state} +
           (machine.is_removed ? " removed "
            : reads[host]      ? " reads "
                               : " ") +
           std::string{machine.acks} + (level < 3 ? " " + without_instance(name) : "");
  });
}

}  // namespace kafkasim::sim::page
