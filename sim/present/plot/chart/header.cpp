#include "sim/present/plot/chart/header.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/plot_table.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace chart_header {
namespace {

constexpr double kSameInstant = 1e-3;  // seconds
constexpr std::size_t kFewBars = 3;    // more bars of one kind share a label
constexpr std::size_t kSteadyRows = 12;  // a flow with fewer latency rows has single sends

// A bar shows a state, so its label names the state and not the event that began it.
constexpr std::pair<std::string_view, std::string_view> kStates[] = {
    {" crashes", " is down"},         {" crash", " are down"},    {" shuts down", " is shut down"},
    {" shut down", " are shut down"}, {" freezes", " is frozen"}, {" freeze", " are frozen"}};

constexpr std::pair<std::string_view, std::string_view> kRates[] = {{" changes its rate to ", " sends "},
                                                                    {" change their rate to ", " send "}};

// The cause of a harm to records has the time of that harm, so its label names the harm and has its colour.
constexpr struct {
  std::string_view kind, words;
  int colour;
} kHarms[] = {{"lost", "lost: ", Hue::lost},
              {"failed", "failed: ", Hue::failed},
              {"skipped", "skipped: ", Hue::lost},
              {"duplicated", "repeated records: ", Hue::repeated},
              {"reordered", "reordered: ", Hue::reordered},
              {"removed", "removed: ", Palette::dark_grey}};

std::string as_state(std::string label) {
  for (const auto& [event, state] : kStates)
    if (label.ends_with(event)) return label.replace(label.size() - event.size(), event.size(), state);
  for (const auto& [event, state] : kRates)
    if (const std::size_t at = label.find(event); at != std::string::npos) label.replace(at, event.size(), state);
  return label;
}

// Returns the leader of a partition just before a time, such as "broker 1". It is empty if no leader is known.
std::string leader_before(const RunData& run, const std::string& partition, double time) {
  const Csv &changes = run.changes, &samples = run.availability;
  const std::size_t name = changes.column("partition"), leader = changes.column("leader"),
                    sampled = samples.column(partition + " leader");
  std::string id;
  for (std::size_t row = 0; row < samples.rows.size() && samples.number(row, 0) < time; ++row)
    id = samples.text(row, sampled);
  for (std::size_t row = 0; row < changes.rows.size() && changes.number(row, 0) < time; ++row)
    if (changes.text(row, name) == partition) id = changes.text(row, leader);
  return id.empty() ? "" : "broker " + id;
}

// Returns " (leader)" or " (follower)" for a fault of one broker in a run with one partition, and otherwise "".
std::string replica_role(const RunData& run, const Mark& mark) {
  constexpr std::string_view kBroker = "broker ";
  const std::vector<std::string> partitions = run.result["partitions"].keys();
  if (!mark.fault || partitions.size() != 1 || !mark.hosts.front().starts_with(kBroker)) return "";
  const std::string leader = leader_before(run, partitions.front(), mark.begin);
  if (leader == mark.hosts.front()) return " (leader)";
  // The result lists the replicas at the end of the run.
  for (const Mark& other : run.marks)
    if (other.verb == "reassign") return "";
  const JsonValue replicas = run.result["partitions"][partitions.front()]["replicas"];
  return !leader.empty() && replicas[mark.hosts.front().substr(kBroker.size())] ? " (follower)" : "";
}

// Overlapping periods of one label become one bar. Call join_bars() afterwards.
void add_bar(HeaderItem item, const TimeBar& bar, std::vector<HeaderItem>& items) {
  const auto known = std::ranges::find_if(items, [&](const HeaderItem& other) { return other.label == item.label; });
  (known != items.end() ? *known : items.emplace_back(std::move(item))).bars.push_back(bar);
}

// Keeps the parts on the axis.
void join_bars(std::vector<HeaderItem>& items, const Axis& x) {
  for (HeaderItem& item : items) {
    stable_order(item.bars, [](const TimeBar& a, const TimeBar& b) { return a.begin < b.begin; });
    for (const TimeBar& bar : std::exchange(item.bars, {})) {
      if (!(bar.end >= x.low && bar.begin <= x.high)) continue;
      if (item.bars.empty() || bar.begin > item.bars.back().end) item.bars.push_back(bar);
      TimeBar& joined = item.bars.back();
      joined.begin = std::max(joined.begin, x.low);
      joined.is_open = joined.is_open || bar.is_open || bar.end > x.high;
      joined.end = joined.is_open ? x.high : std::max(joined.end, bar.end);
    }
  }
  std::erase_if(items, [](const HeaderItem& item) { return item.bars.empty(); });
}

// The end of a fault's bar already shows the entry that ends it.
bool only_ends_a_fault(const Mark& mark, const std::multiset<double>& fault_ends) {
  return std::ranges::contains(std::array{"heal", "release", "start", "thaw", "undo"}, mark.verb) &&
         fault_ends.lower_bound(mark.begin - kSameInstant) != fault_ends.upper_bound(mark.begin + kSameInstant);
}

// The bar of a broker that halts at once already names its full disk.
bool is_told_by_halt(const RunData& run, const Mark& mark, const Axis& x) {
  const auto tells_it = [&](const Mark& halt) {
    return halt.verb == "halt" && halt.hosts == mark.hosts && halt.label.ends_with("full disk") &&
           std::abs(halt.begin - mark.begin) <= (x.high - x.low) / 100;
  };
  return mark.verb == "fill_disk" && std::ranges::any_of(run.marks, tells_it);
}

bool affects_only_other_clients(const RunData& run, const Mark& mark) {
  const SlideOptions others{.clients = run.other_clients};
  for (const std::string& host : mark.hosts)
    if (!others.includes(host)) return false;
  return !mark.hosts.empty() && !run.other_clients.empty();
}

// `machines` is the number of machines that have an entry with this verb.
HeaderItem entry_item(const RunData& run, const Mark& mark, bool lasts, std::size_t machines) {
  HeaderItem item{mark.label, mark.short_label.empty() ? mark.label : mark.short_label};
  const std::string host = mark.hosts.size() == 1 ? mark.hosts.front() : "";
  for (std::string* text : {&item.label, &item.short_label}) {
    if (lasts) *text = as_state(*text);
    const std::size_t name = host.empty() ? std::string::npos : text->find(host + " ");
    if (name == std::string::npos) continue;
    if (machines > kFewBars)
      text->replace(0, name + host.size(),
                    host.starts_with("broker ") ? "a broker"
                    : host.contains('/')        ? "an instance of " + without_instance(host)
                                                : host);
    else if (text == &item.label && run.marks.size() <= kFewBars)
      text->insert(name + host.size(), replica_role(run, mark));
  }
  return item;
}

void add_entries(const RunData& run, const Axis& x, std::vector<HeaderItem>& items) {
  std::multiset<double> fault_ends;
  std::map<std::string, std::set<std::vector<std::string>>> machines;  // by verb
  for (const Mark& mark : run.marks) {
    if (mark.fault) fault_ends.insert(mark.end);
    machines[mark.verb].insert(mark.hosts);
  }
  for (const int rank : {0, 1, 2})
    for (const Mark& mark : run.marks) {
      if (rank != (mark.fault ? 0 : mark.verb != "note" ? 1 : 2)) continue;
      if (only_ends_a_fault(mark, fault_ends) || is_told_by_halt(run, mark, x) || affects_only_other_clients(run, mark))
        continue;
      // An entry that is never undone lasts only if it is a fault, and damage to data takes no time.
      const bool ends = mark.end < run.last;
      const bool lasts = mark.end > mark.begin &&
                         (ends || (mark.fault && !std::ranges::contains(std::array{"damage", "lose_data"}, mark.verb)));
      HeaderItem item = entry_item(run, mark, lasts, machines[mark.verb].size());
      if (lasts && ends && mark.end > x.high) item.label += " until " + short_seconds(mark.end);
      add_bar(std::move(item), {mark.begin, lasts ? mark.end : mark.begin, lasts && !ends, Palette::mid_grey}, items);
    }
}

// Whether the end of the traffic changes a line: records still wait then, or the axis goes on for long.
bool needs_traffic_end(const RunData& run, const Axis& x) {
  for (const FlowData& flow : run.flows)
    if (flow.latency.size() >= kSteadyRows &&
        (run.traffic_end < x.high - (x.high - x.low) / 10 ||
         highest(part_of_line(flow.age, run.traffic_end, HUGE_VAL)) > std::max(0.5, highest(flow.age) / 12)))
      return true;
  return false;
}

// A producer that starts late changes the load without a timeline entry.
void add_late_producers(const RunData& run, const Axis& x, std::vector<HeaderItem>& items) {
  const auto is_producer = [](const FlowData& flow) { return !flow.is_group; };
  if (std::ranges::count_if(run.flows, is_producer) < 2) return;
  for (const FlowData& flow : run.flows) {
    if (flow.is_group || flow.latency.size() < kSteadyRows) continue;
    if (const double start = flow.latency.front()[FlowData::from]; start > (x.high - x.low) / 10)
      add_bar({run.label_of(flow.name) + " starts to send", flow.name + " starts"}, {start, start}, items);
  }
}

bool have_same_bars(const HeaderItem& a, const HeaderItem& b, const Axis& x) {
  const auto is_near = [&](const TimeBar& bar, const TimeBar& other) {
    return std::abs(bar.begin - other.begin) + std::abs(bar.end - other.end) <= (x.high - x.low) / 100;
  };
  return std::ranges::equal(a.bars, b.bars, is_near);
}

// Brokers that have the same failure at the same time share a bar.
void join_brokers(std::vector<HeaderItem>& items, const Axis& x) {
  constexpr std::string_view kBroker = "broker ";
  const auto effect_of = [&](const HeaderItem& item) {
    const std::size_t verb = item.label.starts_with(kBroker) ? item.label.find(' ', kBroker.size()) : std::string::npos;
    return verb == std::string::npos ? "" : item.label.substr(verb);
  };
  for (auto first = items.begin(); first != items.end(); ++first) {
    const std::string effect = effect_of(*first);
    if (!effect.starts_with(" has ") && !effect.starts_with(" is ")) continue;
    const auto is_same = [&](const HeaderItem& item) {
      return effect_of(item) == effect && have_same_bars(item, *first, x);
    };
    std::vector<std::string> ids;
    for (auto item = first; item != items.end(); ++item)
      if (is_same(*item))
        ids.push_back(item->label.substr(kBroker.size(), item->label.size() - effect.size() - kBroker.size()));
    if (ids.size() < 2) continue;
    items.erase(std::remove_if(first + 1, items.end(), is_same), items.end());
    stable_order(ids, [](const auto& a, const auto& b) { return std::pair{a.size(), a} < std::pair{b.size(), b}; });
    const std::string plural = (effect.starts_with(" has ") ? " have" : " are") + effect.substr(effect.find(' ', 1));
    first->label = "brokers " + joined(ids) + plural;
    first->short_label = std::to_string(ids.size()) + " brokers" + plural;
  }
}

// Two causes of waits with the same periods share a bar.
void join_causes(std::vector<HeaderItem>& items, const Axis& x) {
  for (auto first = items.begin(); first != items.end(); ++first) {
    const auto same = std::find_if(first + 1, items.end(), [&](const HeaderItem& item) {
      return have_same_bars(item, *first, x) && item.label == item.short_label && first->label == first->short_label;
    });
    if (same == items.end()) continue;
    first->label += "; " + same->label;
    first->short_label += "; " + same->short_label;
    items.erase(same);
  }
}

std::vector<HeaderItem> fault_items(const RunData& run, const Axis& x, bool with_traffic_end) {
  std::vector<HeaderItem> items;
  add_entries(run, x, items);
  for (const JsonValue& alert : run.result["alerts"].elements()) {
    const std::string label = alert["name"].string() + " fires";
    const double end = std::fmin(number_of(alert["end_s"]), run.last);
    add_bar({"alert " + label, label}, {number_of(alert["firing_s"]), end, end >= run.last, Palette::teal}, items);
  }
  add_late_producers(run, x, items);
  if (with_traffic_end && run.traffic_end < x.high)
    add_bar({"traffic ends", "traffic ends", Palette::dark_grey}, {run.traffic_end, run.traffic_end}, items);
  join_bars(items, x);
  join_brokers(items, x);
  return items;
}

// A group also waits for its producers, so the choice of a client hides only the others of its kind. Returns the
// number of drawn clients of this kind, or 0 if this one is hidden.
std::size_t drawn_peers(const RunData& run, const std::string& client, const SlideOptions& options) {
  const auto own = std::ranges::find_if(run.flows, [&](const FlowData& flow) { return flow.name == client; });
  if (own == run.flows.end()) return 1;
  const auto is_drawn = [&](const FlowData& flow) {
    return flow.is_group == own->is_group && options.includes_instance_of(flow.name) &&
           !std::ranges::contains(run.other_clients, flow.name);
  };
  const auto peers = static_cast<std::size_t>(std::ranges::count_if(run.flows, is_drawn));
  return peers == 0 ? 1 : is_drawn(*own) ? peers : 0;
}

// Adds a bar for each period of a cause in result.json.
void add_cause_bars(const RunData& run, const JsonValue& cause, const HeaderItem& item,
                    std::vector<HeaderItem>& items) {
  std::vector<JsonValue> periods = cause["again"].elements();
  periods.push_back(cause);
  for (const JsonValue& period : periods)
    if (const double from = number_of(period["from"]), to = number_of(period["to"]); from <= to)
      add_bar(item, {from, to, from < to && to >= run.last - kSameInstant, item.colour}, items);
}

// Many periods of a cause become one bar where they follow each other closely, and no timeline entry separates them.
void close_short_gaps(const RunData& run, const Axis& x, HeaderItem& item) {
  if (item.bars.size() <= kFewBars) return;
  for (TimeBar bar : std::exchange(item.bars, {})) {
    const auto separates = [&](const Mark& mark) {
      return mark.begin > item.bars.back().begin + kSameInstant && mark.begin <= bar.end;
    };
    if (!item.bars.empty() && bar.begin < bar.end && bar.begin - item.bars.back().end < (x.high - x.low) / 10 &&
        std::ranges::none_of(run.marks, separates)) {
      bar.begin = item.bars.back().begin;
      item.bars.pop_back();
    }
    item.bars.push_back(bar);
  }
}

bool is_of_a_group(const RunData& run, const JsonValue& problem) {
  return static_cast<bool>(run.result["delivery"][problem["client"].string()]);
}

// The problems of the summary. Above the lines of producers, the wait of a group would seem to be theirs.
std::vector<JsonValue> drawn_problems(const RunData& run, bool only_producers) {
  std::vector<JsonValue> problems = run.result["problems"].elements();
  std::erase_if(problems, [](const JsonValue& problem) { return problem["in_summary"].text() != "true"; });
  const auto of_group = [&](const JsonValue& problem) { return is_of_a_group(run, problem); };
  if (only_producers && !std::ranges::all_of(problems, of_group)) std::erase_if(problems, of_group);
  return problems;
}

// The causes have the order of the summary. One that explains a wait needs no second bar for the records that it harms.
std::vector<HeaderItem> cause_items(const RunData& run, const Axis& x, const SlideOptions& options,
                                    bool only_producers) {
  std::vector<HeaderItem> items;
  std::set<std::string> of_waits;
  std::map<std::string, std::set<std::string>> clients;  // by label; "" for the only client of its kind
  for (const JsonValue& problem : drawn_problems(run, only_producers)) {
    const std::string client = problem["client"].string();
    const std::size_t peers = drawn_peers(run, client, options);
    if (peers == 0) continue;
    const std::string name = only_producers && is_of_a_group(run, problem) ? "group " + client
                             : peers > 1                                   ? run.label_of(client)
                                                                           : "";
    std::string harm;
    int colour = Palette::rust;
    for (const auto& known : kHarms)
      if (problem["kind"].string() == known.kind) {
        harm = known.words;
        colour = known.colour;
      }
    for (const JsonValue& part : problem["parts"].elements())
      for (const JsonValue& cause : part["causes"].elements()) {
        const std::string label = cause["label"].string();
        if (label.empty()) continue;
        if (problem["is_sum"].text() != "true") of_waits.insert(label);
        add_cause_bars(run, cause, {harm + label, label, colour}, items);
        clients[harm + label].insert(name);
      }
  }
  std::erase_if(items, [&](const HeaderItem& item) {
    return item.label != item.short_label && of_waits.contains(item.short_label);
  });
  join_bars(items, x);
  for (HeaderItem& item : items) {
    close_short_gaps(run, x, item);
    if (const std::set<std::string>& names = clients[item.label]; names.size() == 1 && !names.begin()->empty())
      item.label += " (" + *names.begin() + ")";
  }
  // The header has room for a few, and these read better in the order of time.
  if (items.size() <= kFewBars + 1)
    stable_order(items, [](const HeaderItem& a, const HeaderItem& b) { return a.bars[0].begin < b.bars[0].begin; });
  return items;
}

// Instants that do not hide each other need no level each.
void flatten_instants(std::vector<TimeBar>& bars, const Axis& x) {
  const double width = x.high - x.low;
  for (const TimeBar& bar : bars)
    for (const TimeBar& other : bars)
      if (bar.end - bar.begin > width / 300 || (&other != &bar && std::abs(other.begin - bar.begin) < width / 80))
        return;
  for (TimeBar& bar : bars) bar.level = 0;
}

// An item that differs between the runs has the bars of each in its colour, and names them unless all have it.
std::vector<HeaderItem> shared_items(const std::vector<std::vector<HeaderItem>>& of_runs, std::span<const RunData> runs,
                                     const Axis& x) {
  std::vector<HeaderItem> items;
  std::set<std::string> seen;
  for (const std::vector<HeaderItem>& candidates : of_runs)
    for (const HeaderItem& first : candidates) {
      if (!seen.insert(first.label).second) continue;
      HeaderItem item{first.label, first.short_label, Palette::black};
      std::vector<std::string> names;
      bool is_same = true;
      for (std::size_t r = 0; r < runs.size(); ++r)
        for (const HeaderItem& own : of_runs[r]) {
          if (own.label != first.label) continue;
          is_same = is_same && have_same_bars(own, first, x);
          for (const TimeBar& bar : own.bars)
            item.bars.push_back({bar.begin, bar.end, bar.is_open, palette_colour(r), names.size()});
          names.push_back(name_of(runs, runs[r]));
        }
      std::vector<std::string> others;
      for (const RunData& run : runs)
        if (!std::ranges::contains(names, name_of(runs, run))) others.push_back(name_of(runs, run));
      if (!others.empty())
        item.label += names.size() > 2 && others.size() < names.size() ? " (except " + joined(others) + ")"
                                                                       : " (" + joined(names) + ")";
      if (names.size() == 1) item.colour = item.bars.front().colour;
      flatten_instants(item.bars, x);
      items.push_back(is_same && names.size() == runs.size() ? first : item);
    }
  return items;
}

}  // namespace
}  // namespace chart_header

std::vector<ChartColumn> headers_of(std::span<const RunData> runs, bool is_shared, const Axis& x,
                                    const SlideOptions& options, bool only_producers) {
  using namespace chart_header;
  std::vector<std::vector<HeaderItem>> faults, causes;
  const bool with_traffic_end =
      std::ranges::any_of(runs, [&](const RunData& run) { return needs_traffic_end(run, x); });
  for (const RunData& run : runs) {
    for (HeaderItem& item : faults.emplace_back(fault_items(run, x, with_traffic_end)))
      if (item.bars.size() > kFewBars) item.label += " (" + std::to_string(item.bars.size()) + " times)";
    causes.push_back(cause_items(run, x, options, only_producers));
    if (!is_shared || runs.size() == 1) join_causes(causes.back(), x);
  }
  if (is_shared && runs.size() > 1) return {{"", {}, shared_items(faults, runs, x), shared_items(causes, runs, x)}};
  std::vector<ChartColumn> columns;
  for (std::size_t r = 0; r < runs.size(); ++r)
    columns.push_back({runs.size() > 1 ? name_of(runs, runs[r]) : "", {}, faults[r], causes[r]});
  return columns;
}

double last_header_time(const RunData& run) {
  double last = run.marks.empty() ? 0 : run.marks.back().begin;
  for (const JsonValue& alert : run.result["alerts"].elements()) last = std::fmax(last, number_of(alert["firing_s"]));
  for (const HeaderItem& cause : chart_header::cause_items(run, {0, run.last, false, {}}, {}, false))
    last = std::max(last, cause.bars.back().end);
  return last;
}

std::string faults_in_words(std::span<const RunData> runs) {
  using chart_header::kFewBars;
  std::string text;
  std::size_t count = 0;
  for (const Mark& mark : runs.front().marks) {
    const auto has_it = [&](const RunData& run) {
      return std::ranges::any_of(run.marks, [&](const Mark& other) { return other.label == mark.label; });
    };
    const bool matters = mark.fault || mark.verb == "rate" || mark.verb.contains("partitions");
    if (!matters || !std::ranges::all_of(runs, has_it) || ++count > kFewBars) continue;
    const bool ends = mark.begin < mark.end && mark.end < runs.front().last;
    text += (text.empty() ? "At " : "; at ") + short_seconds(mark.begin) + ", " + mark.label +
            (ends ? " for " + short_seconds(mark.end - mark.begin) : "");
  }
  return count > kFewBars ? fmt::format("{}; and {} more", text, count - kFewBars) : text;
}

std::string causes_in_words(std::span<const RunData> runs, const SlideOptions& options, bool only_producers) {
  std::string text;
  double end = 0;
  for (const RunData& run : runs) end = std::max(end, run.last);
  const std::vector<ChartColumn> shared = headers_of(runs, true, {0, end, false, {}}, options, only_producers);
  for (const HeaderItem& cause : shared.front().causes) text += (text.empty() ? "Causes: " : "; ") + cause.label;
  return text;
}

}  // namespace kafkasim::sim
