#include "sim/record/recorder/pictures/order_excerpt.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace order_excerpt {
namespace {

using Harm = OrderChoice::Harm;
using Mark = OrderCell::Mark;

constexpr std::int64_t kSmallRun = 12;   // records
constexpr std::int64_t kReach = 20'000;  // records before and after the first harm, among which the excerpt is chosen
constexpr std::size_t kLongestRow = 14;
constexpr std::int64_t kNone = -1;

bool belongs_to(const Passage& passage, OrderStage stage, const OrderSource& source) {
  return passage.stage == stage && (stage == OrderStage::stored || passage.owner == source.group);
}

// The worst harm that whole passages show, with its first record. It needs no keys.
std::pair<Harm, std::int64_t> first_harm(const OrderSource& source, std::int64_t late, const IntervalSet& missing) {
  if (late >= source.first) return {Harm::late, late};
  std::pair found{Harm::none, source.first};
  const auto note = [&](Harm harm, std::int64_t number) {
    if (harm > found.first && number >= source.first) found = {harm, number};
  };
  for (const auto& [begin, end] : missing.intervals())
    note(Harm::missing, std::min(end - 1, std::max(begin, source.first)));
  IntervalSet stored, delivered;
  IdMap<TopicPartition, std::int64_t> latest;
  for (const Passage& passage : source.passages) {
    const std::int64_t end = passage.number + passage.count;
    // The group may have started late, or after a cleanup.
    if (found.first == Harm::none && delivered.empty() && belongs_to(passage, OrderStage::delivered, source))
      found.second = std::max(source.first, passage.number);
    if (belongs_to(passage, OrderStage::delivered, source) && delivered.insert(passage.number, end) > 0)
      note(Harm::redelivered, passage.number);
    if (passage.stage != OrderStage::stored) continue;
    std::int64_t& after = latest[passage.partition];
    if (stored.insert(passage.number, end) > 0)
      note(Harm::duplicated, passage.number);
    else if (passage.number < after)
      note(Harm::late, passage.number);
    after = std::max(after, end);
  }
  return found;
}

// Chooses among the records near one of them. It counts them from the first one of this window.
class Window {
 public:
  Window(const OrderSource& source, std::int64_t anchor)
      : source_{source},
        first_{std::max(source.first, anchor - kReach)},
        size_{std::min(source.end, anchor + kReach) - first_},
        sequences_(static_cast<std::size_t>(std::max<std::int64_t>(size_, 0))),
        places_(sequences_.size()) {
    for (const OrderStage stage : {OrderStage::stored, OrderStage::removed})
      for (const Passage& passage : source.passages)
        for (std::int64_t i = begin_of(passage); passage.stage == stage && i < end_of(passage); ++i)
          if (!at(places_, i).topic.known()) at(places_, i) = passage.partition;
    // A record that no broker has appended stays with the record before it.
    for (std::size_t i = 1; i < places_.size(); ++i)
      if (!places_[i].topic.known()) places_[i] = places_[i - 1];
  }

  OrderChoice choose(Harm harm, std::int64_t anchor) {
    const bool has_keys = use_keys();
    std::vector<std::int64_t> chosen = around_inversion();
    if (chosen.empty() && has_keys && harm == Harm::late) {
      use_partitions();
      chosen = around_inversion();
      if (chosen.empty()) use_keys();
    }
    OrderChoice choice;
    choice.harm = !chosen.empty() ? Harm::late : harm == Harm::late ? Harm::none : harm;
    choice.is_complete = first_ == 0 && source_.end <= kSmallRun;
    if (choice.is_complete) {
      chosen.clear();
      for (std::int64_t i = 0; i < size_; ++i) chosen.push_back(i);
    } else if (chosen.empty() && anchor - first_ < size_) {
      chosen = around_record(anchor - first_, harm == Harm::none ? 0 : 1);
    }
    std::ranges::sort(chosen);
    chosen.erase(std::ranges::unique(chosen).begin(), chosen.end());
    name_records(chosen, choice);
    return choice;
  }

 private:
  template <class T>
  static T& at(std::vector<T>& items, std::int64_t i) {
    return items[static_cast<std::size_t>(i)];
  }
  std::int64_t begin_of(const Passage& passage) const { return std::max<std::int64_t>(0, passage.number - first_); }
  std::int64_t end_of(const Passage& passage) const { return std::min(size_, passage.number + passage.count - first_); }

  // A sequence has the number of its first record. Keys count only if all records have one.
  bool use_keys() {
    std::map<std::string, std::int64_t> firsts;
    for (std::int64_t i = 0; i < size_; ++i) {
      const std::optional<std::string> key = key_of(source_.driver, first_ + i);
      if (!key) return use_partitions(), false;
      at(sequences_, i) = firsts.try_emplace(*key, i).first->second;
    }
    return by_key_ = true;
  }

  void use_partitions() {
    IdMap<TopicPartition, std::int64_t> firsts;
    for (std::int64_t i = 0; i < size_; ++i) at(sequences_, i) = firsts.try_emplace(at(places_, i), i).first->second;
    by_key_ = false;
  }

  // The first record that a later one of its sequence precedes in this stage, and the first such later one. It also
  // gives the first record after both that is in order. Only the first copy of a record counts.
  std::vector<std::int64_t> first_inversion(OrderStage stage) {
    std::vector<std::int64_t> order, latest(sequences_.size(), kNone);
    std::vector<bool> is_seen(sequences_.size());
    for (const Passage& passage : source_.passages)
      for (std::int64_t i = begin_of(passage); belongs_to(passage, stage, source_) && i < end_of(passage); ++i)
        if (!is_seen[static_cast<std::size_t>(i)]) {
          is_seen[static_cast<std::size_t>(i)] = true;
          order.push_back(i);
        }
    // The logs of two partitions have no common order.
    const auto is_comparable = [&](std::int64_t a, std::int64_t b) {
      return at(sequences_, a) == at(sequences_, b) &&
             (stage != OrderStage::stored || at(places_, a) == at(places_, b));
    };
    for (auto late = order.begin(); late != order.end(); ++late) {
      std::int64_t& highest = at(latest, at(sequences_, *late));
      if (*late > highest || !is_comparable(*late, highest)) {
        highest = *late;
        continue;
      }
      const auto overtakes = [&](std::int64_t other) { return other > *late && is_comparable(other, *late); };
      const auto follows = [&](std::int64_t other) { return other > highest && is_comparable(other, *late); };
      std::vector<std::int64_t> found{*late, *std::find_if(order.begin(), late, overtakes)};
      if (const auto next = std::find_if(late, order.end(), follows); next != order.end()) found.push_back(*next);
      return found;
    }
    return {};
  }

  // Adds up to `count` records of the sequence of `from`, after it or, with a `step` of -1, before it.
  void add_neighbours(std::int64_t from, std::int64_t step, int count, std::vector<std::int64_t>& chosen) {
    for (std::int64_t i = from + step; count > 0 && i >= 0 && i < size_; i += step)
      if (at(sequences_, i) == at(sequences_, from)) {
        chosen.push_back(i);
        --count;
      }
  }

  // A delivery out of order matters only if no inversion in the log or in the processing goes with it.
  std::vector<std::int64_t> around_inversion() {
    std::vector<std::int64_t> chosen = first_inversion(OrderStage::stored);
    if (const auto processed = first_inversion(OrderStage::processed);
        chosen.empty() || (!processed.empty() && processed.front() < chosen.front()))
      chosen = processed;
    if (chosen.empty()) chosen = first_inversion(OrderStage::delivered);
    if (chosen.empty()) return chosen;
    const std::int64_t late = chosen[0], overtaker = chosen[1];
    add_neighbours(late, -1, 1, chosen);
    add_neighbours(late, 1, 3, chosen);
    add_neighbours(overtaker, 1, 1, chosen);
    return chosen;
  }

  // Four records of the sequence of `record`, and three of another sequence, if possible in another partition.
  std::vector<std::int64_t> around_record(std::int64_t record, int before) {
    std::vector<std::int64_t> chosen{record};
    add_neighbours(record, -1, before, chosen);
    add_neighbours(record, 1, 3 - before, chosen);
    std::int64_t other = record;
    while (other < size_ && at(places_, other) == at(places_, record)) ++other;
    if (other == size_ || at(sequences_, other) == at(sequences_, record)) other = record;
    while (other < size_ && at(sequences_, other) == at(sequences_, record)) ++other;
    if (other == size_) {
      add_neighbours(chosen.back(), 1, 2, chosen);
    } else {
      chosen.push_back(other);
      add_neighbours(other, 1, 2, chosen);
    }
    return chosen;
  }

  void name_records(const std::vector<std::int64_t>& chosen, OrderChoice& choice) {
    std::vector<std::int64_t> firsts;  // of each sequence in the excerpt
    for (const std::int64_t i : chosen) {
      std::size_t sequence = 0;
      while (sequence < firsts.size() && at(sequences_, firsts[sequence]) != at(sequences_, i)) ++sequence;
      if (sequence == firsts.size()) {
        firsts.push_back(i);
        if (by_key_) choice.keys.push_back(key_of(source_.driver, first_ + i).value_or(""));
      }
      choice.records.push_back({first_ + i, sequence});
      if (source_.driver == nullptr) continue;
      if (const auto given = source_.driver->given.find(first_ + i); given != source_.driver->given.end())
        choice.records.back().value = given->second.value.value_or("");
    }
  }

  const OrderSource& source_;
  std::int64_t first_, size_;
  std::vector<std::int64_t> sequences_;
  std::vector<TopicPartition> places_;  // of the first copy in a log, or else of the first that was removed
  bool by_key_ = false;
};

struct PlacedCell {
  OrderCell cell;
  std::int64_t offset = 0;
  std::size_t time = 0;  // the index of its passage
};
using Row = std::vector<PlacedCell>;

// A row has each record at most twice. If it is long, it lacks the later repeats.
Row row_of(const OrderSource& source, OrderStage stage, const OrderChoice& choice) {
  Row row;
  std::vector<int> copies(choice.records.size());
  std::size_t spare = kLongestRow - std::min(kLongestRow, choice.records.size());
  for (std::size_t time = 0; time < source.passages.size(); ++time) {
    const Passage& passage = source.passages[time];
    for (std::size_t i = 0; belongs_to(passage, stage, source) && i < choice.records.size(); ++i) {
      const std::int64_t skip = choice.records[i].number - passage.number;
      if (skip < 0 || skip >= passage.count || ++copies[i] > 2 || (copies[i] > 1 && spare == 0)) continue;
      spare -= copies[i] > 1 ? 1 : 0;
      row.push_back(
          {{i, i, copies[i] > 1 ? Mark::repeated : Mark::none, false, passage.partition}, passage.offset + skip, time});
    }
  }
  return row;
}

// The cell above is the same copy in the log, or the last delivery before the processing.
void link_cells(Row& row, const Row& above, OrderStage stage) {
  std::erase_if(row, [&](PlacedCell& placed) {
    bool is_linked = false;
    for (std::size_t i = 0; i < above.size(); ++i) {
      const PlacedCell& other = above[i];
      const bool is_source = stage == OrderStage::processed
                                 ? other.time < placed.time
                                 : other.offset == placed.offset && other.cell.partition == placed.cell.partition;
      if (other.cell.record == placed.cell.record && (!std::exchange(is_linked, true) || is_source))
        placed.cell.from = i;
    }
    return !is_linked;
  });
}

std::vector<OrderCell> with_late_marks(const Row& row, const std::vector<OrderCell>& above, const OrderChoice& choice) {
  std::vector<OrderCell> cells;
  for (const PlacedCell& placed : row) {
    OrderCell cell = placed.cell;
    bool is_overtaken = false;
    for (const OrderCell& earlier : cells)
      is_overtaken = is_overtaken || (cell.partition.topic.known() && earlier.record > cell.record &&
                                      choice.records[earlier.record].sequence == choice.records[cell.record].sequence &&
                                      (!above.empty() || earlier.partition == cell.partition));
    if (is_overtaken && cell.mark == Mark::none) cell.mark = Mark::late;
    // The metric `reordered` also counts a second copy in the log.
    cell.breaks = above.empty() ? is_overtaken : cell.mark == Mark::late && above[cell.from].mark != Mark::late;
    cells.push_back(cell);
  }
  return cells;
}

}  // namespace
}  // namespace order_excerpt

void remove_replaced(std::vector<Passage>& passages) {
  IdMap<TopicPartition, std::int64_t> next;  // the offset of the next append that remains
  for (auto passage = passages.rbegin(); passage != passages.rend(); ++passage) {
    if (passage->stage != OrderStage::stored) continue;
    std::int64_t& end = next.try_emplace(passage->partition, INT64_MAX).first->second;
    if (passage->offset >= end) {
      passage->stage = OrderStage::removed;
    } else {
      passage->count = std::min(passage->count, end - passage->offset);
      end = passage->offset;
    }
  }
}

OrderChoice choose_records(const OrderSource& source, std::int64_t late, const IntervalSet& missing) {
  const auto [harm, anchor] = order_excerpt::first_harm(source, late, missing);
  return order_excerpt::Window{source, anchor}.choose(harm, anchor);
}

bool arrange_records(const OrderSource& source, const IntervalSet& lost, const IntervalSet& failed,
                     OrderExcerpt& excerpt) {
  using namespace order_excerpt;
  const OrderChoice& choice = excerpt.choice;
  Row stored = row_of(source, OrderStage::stored, choice), delivered = row_of(source, OrderStage::delivered, choice),
      processed = row_of(source, OrderStage::processed, choice);
  std::erase_if(stored,
                [&](const PlacedCell& placed) { return lost.contains(choice.records[placed.cell.record].number); });
  stable_order(stored, [](const PlacedCell& a, const PlacedCell& b) { return a.cell.partition < b.cell.partition; });
  for (std::size_t i = 0; i < choice.records.size(); ++i)
    if (std::ranges::none_of(stored, [i](const PlacedCell& placed) { return placed.cell.record == i; })) {
      const std::int64_t number = choice.records[i].number;
      stored.push_back({{i, i,
                         lost.contains(number)     ? Mark::lost
                         : failed.contains(number) ? Mark::failed
                                                   : Mark::none}});
    }
  link_cells(delivered, stored, OrderStage::delivered);
  link_cells(processed, delivered, OrderStage::processed);
  excerpt.stored = with_late_marks(stored, {}, choice);
  excerpt.delivered = with_late_marks(delivered, excerpt.stored, choice);
  excerpt.processed = with_late_marks(processed, excerpt.delivered, choice);
  INVARIANT(excerpt.stored.size() >= choice.records.size(), "each record of an excerpt is in a log or beside it");
  for (const std::vector<OrderCell>* row : {&excerpt.stored, &excerpt.delivered, &excerpt.processed})
    for (const OrderCell& cell : *row)
      if (cell.breaks) return true;
  return false;
}

}  // namespace kafkasim::sim
