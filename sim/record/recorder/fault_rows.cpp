// Writes series/faults.csv.
#include <algorithm>

#include <fmt/format.h>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/recorder/fault_series.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/run/timeline/entry_effects.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

std::string fault_time(Instant at) { return at == kNever ? "" : seconds_text(at - kStart); }

// Returns the fields before `steps_s`.
std::string fault_row(const View& view, std::size_t index, const FaultSeries::Application& application) {
  const Entry& entry = view.scenario().timeline[index];
  std::vector<std::string> hosts;
  for (const HostIndex host : application.hosts) hosts.push_back(view.host(host).name);
  const std::string names = joined(hosts, " + ");
  EntryLabel label = plot_label(view, entry, application.hosts);
  const std::string& got = view.timeline().entries[index].got;
  if (entry.verb().admin_request && entry.when.kind != When::Kind::every && !got.empty() && got != "ok")
    label = {label.full + " (" + got + ")", label.brief + " (fails)"};
  else if (changed_nothing(view, index))
    label = {verb_name(entry) + " has no effect", "no effect"};
  return csv_field(entry.id) + "," + verb_name(entry) + "," + csv_field(names) + "," + fault_time(application.start) +
         "," + fault_time(application.end) + "," + (entry.verb().fault ? "1" : "0") + "," + csv_field(label.full) +
         "," + csv_field(label.brief);
}

// Returns a row for each step of a producer's own rate. The steps count from the producer's start, so the rows end
// where the timeline first acts on the producer.
std::string rate_step_rows(const View& view, const ProducerSpec& producer) {
  if (producer.rate.steps.empty() || producer.manual_start || producer.count ||
      producer.start.low != producer.start.high)
    return "";
  Instant at = kStart + producer.start.low, end = view.now();
  for (const std::optional<Duration>& limit : {producer.stop, view.scenario().duration})
    if (limit) end = std::min(end, kStart + *limit);
  for (const EntryState& state : view.timeline().entries)
    for (const HostIndex host : state.hosts)
      if (view.host(host).name == producer.name) end = std::min(end, state.applied_at);
  // The instances have the same label, so the plots show it once.
  const std::size_t slash = producer.name.find('/');
  const std::string who =
      (slash == std::string::npos ? "producer " : "each instance of ") + producer.name.substr(0, slash);
  std::string rows;
  std::int64_t before = producer.rate.steps.front().from_milli;
  for (const RateStep& step : producer.rate.steps) {
    const bool is_ramp = step.from_milli != step.to_milli;
    const std::string change = (is_ramp ? "ramp to " : "rate ") + rate_text(Rate{step.to_milli});
    if (at < end && (is_ramp || step.to_milli != before))
      rows += fmt::format(",rate,{},{},,0,{},{},\n", csv_field(producer.name), fault_time(at),
                          csv_field(who + ": " + change), csv_field(change));
    before = step.to_milli;
    at += step.length;
  }
  return rows;
}

// Returns a row for each broker that halts, each application that ends with an error, and each disk that the traffic
// fills. The row of a halt stands for its full disk.
std::string failure_rows(const View& view, const Facts& facts) {
  using enum ImpairmentKind;
  std::vector<bool> halts_broker(facts.impairments.size());
  for (const Impairment& failure : facts.impairments)
    if (failure.kind == halted && failure.cause) halts_broker[*failure.cause] = true;
  std::string rows;
  for (std::size_t i = 0; i < facts.impairments.size(); ++i) {
    const Impairment& failure = facts.impairments[i];
    const bool is_full = failure.kind == disk_full && !failure.entry && !halts_broker[i];
    if (!is_full && failure.kind != halted && failure.kind != exited) continue;
    const std::string& name = view.host(failure.host).name;
    const bool has_full_disk = failure.cause && facts.impairments[*failure.cause].kind == disk_full;
    const char* verb = is_full ? "disk_full" : failure.kind == halted ? "halt" : "exit";
    const char* effect = is_full                  ? " has a full disk"
                         : failure.kind == exited ? " has stopped with an error"
                         : has_full_disk          ? " has halted with a full disk"
                                                  : " has halted";
    rows += fmt::format("{}{},{},{},{},1,{},,\n", ",", verb, csv_field(name), fault_time(failure.begin.at),
                        fault_time(failure.end.at), csv_field(name + effect));
  }
  return rows;
}

}  // namespace

std::string FaultSeries::csv(const View& view, const Facts& facts) const {
  std::string text = "id,verb,struck,start_s,end_s,fault,label,short_label,steps_s\n";
  const std::vector<Entry>& entries = view.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (entries[i].is<verbs::Wait, verbs::Expect>()) continue;
    std::vector<std::string> steps;
    if (verbs::is_rolling_restart(entries[i]) && entries[i].when.kind != When::Kind::every)
      for (const Application& step : repeated_.at(i).applications)
        steps.push_back(fault_time(step.start) + ".." + fault_time(step.end));
    for (const Application& application : applications(view, i))
      text += fault_row(view, i, application) + "," + joined(steps, " + ") + "\n";
  }
  for (const ProducerSpec& producer : view.scenario().producers) text += rate_step_rows(view, producer);
  return text + failure_rows(view, facts);
}

}  // namespace kafkasim::sim
