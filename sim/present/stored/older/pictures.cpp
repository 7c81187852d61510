// Up to 0.6.0, a result had no series/pictures.json. Its page.json has the places of the records, and the owners.
#include <algorithm>
#include <cmath>

#include "core/base/stable_order.hpp"
#include "sim/present/files/pictures_json.hpp"
#include "sim/present/stored/older/older_run.hpp"
#include "sim/run/history/interval_set.hpp"

namespace kafkasim::sim::older {
namespace {

double stored_number(const JsonValue& value) { return Csv{{""}, {{value.text()}}}.number(0, 0); }

// A damaged number is 0.
std::int64_t integer_of(double number) { return number > 0 && number < 1e18 ? std::llround(number) : 0; }
Instant instant_of(double seconds) { return kStart + Duration{integer_of(seconds * 1e9)}; }

// Each place is [first record, end record, partition, offset], in the order of time.
OrderExcerpt excerpt_of(const std::string& producer, const JsonValue& places, const JsonValue& counts) {
  std::vector<std::string> names;
  std::vector<Passage> passages;
  std::int64_t end = 0;
  for (const JsonValue& place : places.elements()) {
    const std::vector<JsonValue> fields = place.elements();
    if (fields.size() < 4 || !(stored_number(fields[0]) < stored_number(fields[1]))) continue;
    const auto index = std::ranges::find(names, fields[2].string()) - names.begin();
    if (index == std::ssize(names)) names.push_back(fields[2].string());
    const std::int64_t first = integer_of(stored_number(fields[0])), after = integer_of(stored_number(fields[1]));
    if (first >= after) continue;
    passages.push_back({OrderStage::stored,
                        0,
                        {TopicId{0}, static_cast<std::int32_t>(index)},
                        first,
                        integer_of(stored_number(fields[3])),
                        after - first});
    end = std::max(end, after);
  }
  remove_replaced(passages);
  const OrderSource source{passages, nullptr, -1, 0, end};
  OrderExcerpt excerpt{producer, "", choose_records(source, -1, {})};
  arrange_records(source, {}, {}, excerpt);
  for (const OrderCell& cell : excerpt.stored)
    excerpt.partition_names.push_back(
        cell.partition.topic.known() ? names[static_cast<std::size_t>(cell.partition.partition)] : "");
  const auto count = [&](const char* name) { return integer_of(stored_number(counts[name])); };
  excerpt.totals = {count("sent"), count("reordered"), 0, count("duplicated"), count("lost"), count("failed")};
  return excerpt;
}

// Each change is [time, member, its partitions from then on].
PauseChart chart_of(const std::string& group, const JsonValue& changes, const JsonValue& history,
                    Instant start_up_end) {
  std::vector<PauseRow> rows;
  const auto row_of = [&](const std::string& partition) -> PauseRow& {
    const auto row = std::ranges::find_if(rows, [&](const PauseRow& known) { return known.partition == partition; });
    return row != rows.end() ? *row : rows.emplace_back(PauseRow{partition});
  };
  for (const JsonValue& change : changes.elements())
    if (const std::vector<JsonValue> fields = change.elements(); fields.size() >= 3)
      for (const std::string& partition : fields[2].strings())
        if (std::vector<PauseRow::Owner>& owners = row_of(partition).owners;
            owners.empty() || owners.back().member != fields[1].string())
          owners.push_back({instant_of(stored_number(fields[0])), fields[1].string()});
  std::vector<JsonValue> pauses = history["pauses"].elements();
  if (pauses.empty())  // the oldest results have them only by rebalance
    for (const JsonValue& rebalance : history["rebalances"].elements())
      for (const JsonValue& pause : rebalance["pauses"].elements()) pauses.push_back(pause);
  for (const JsonValue& pause : pauses)
    if (const double begin = stored_number(pause["start_s"]), end = stored_number(pause["end_s"]); begin < end)
      row_of(pause["partition"].string()).pauses.push_back({instant_of(begin), instant_of(end)});
  stable_order(rows, [](const PauseRow& a, const PauseRow& b) {
    return a.partition.size() != b.partition.size() ? a.partition.size() < b.partition.size()
                                                    : a.partition < b.partition;
  });
  return pause_chart(group, std::move(rows), start_up_end);
}

}  // namespace

void add_pictures(Run& run) {
  if (!run.pictures.is_null()) return;
  const JsonValue page = view_of(run.page), result = view_of(run.result), plots = view_of(run.plots);
  std::vector<OrderExcerpt> order;
  for (const std::string& producer : page["places"].keys())
    order.push_back(excerpt_of(producer, page["places"][producer], result["records"][producer]));
  std::erase_if(order, [](const OrderExcerpt& excerpt) { return excerpt.choice.records.empty(); });
  stable_order(order,
               [](const OrderExcerpt& a, const OrderExcerpt& b) { return a.totals.reordered > b.totals.reordered; });
  std::vector<PauseChart> pauses;
  for (const std::string& group : page["groups"].keys())
    if (!result["share_groups"][group])
      pauses.push_back(chart_of(group, page["groups"][group]["owners"], result["groups"][group],
                                instant_of(stored_number(plots["start_up_end_s"][group]))));
  run.pictures = parse(pictures_json(order, std::move(pauses), "", nullptr));
}

}  // namespace kafkasim::sim::older
