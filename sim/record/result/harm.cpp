#include "sim/record/result/harm.hpp"

#include <algorithm>
#include <array>

#include "sim/common/text/number_text.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

struct HarmRow {
  std::string_view name;
  Gravity gravity;
  bool time;
};
constexpr std::array<HarmRow, kHarms> kHarmRows = {{
    {"lost", Gravity::gone, false},
    {"failed", Gravity::gone, false},
    {"removed", Gravity::gone, false},
    {"passed over", Gravity::gone, false},
    {"skipped", Gravity::gone, false},
    {"reordered", Gravity::disorder, false},
    {"uncertain", Gravity::twice, false},
    {"duplicated", Gravity::twice, false},
    {"outage", Gravity::waiting, true},
    {"pause", Gravity::waiting, true},
    {"lag", Gravity::waiting, false},
    {"latency", Gravity::waiting, true},
    {"aborted", Gravity::twice, false},
    {"errors", Gravity::waiting, false},
    {"blocked", Gravity::waiting, true},
    {"retained", Gravity::waiting, false},
}};
const HarmRow& row(Harm harm) { return kHarmRows[static_cast<std::size_t>(harm)]; }

std::int64_t of_producer(const RecordFigures& figures, Harm harm) {
  switch (harm) {
    case Harm::lost:
      return figures.lost;
    case Harm::failed:
      // A record that was still in flight at the end, or that was resent and stored, has not failed.
      return figures.lost_unacked - figures.under_way + figures.not_taken;
    case Harm::removed:
      return figures.removed;
    case Harm::reordered:
      return figures.reordered > figures.duplicated ? figures.reordered : 0;  // copies alone are no disorder
    case Harm::uncertain:
      return figures.failed_in_log;
    case Harm::duplicated:
      return figures.duplicated;
    case Harm::outage:
      return figures.gap.count();
    default:
      return 0;
  }
}

std::int64_t of_group(const DeliveryFigures& figures, Harm harm) {
  switch (harm) {
    case Harm::passed:
      return figures.passed_over + figures.came_late;
    case Harm::skipped:
      return figures.skipped + figures.unworked + figures.abandoned;
    case Harm::reordered:  // nor is what is read again
      return std::max(figures.overtaken, figures.out_of_order > figures.redelivered ? figures.out_of_order : 0);
    case Harm::duplicated: {
      // Of an application that looks at each record it is known what it has done twice.
      const bool looks = figures.deduplicated + figures.retried + figures.dead_lettered + figures.sent_on > 0;
      return looks ? figures.processed_again : figures.redelivered;
    }
    case Harm::outage:
      return figures.waited.count();
    case Harm::aborted:
      return figures.aborted;
    default:
      return 0;
  }
}

std::int64_t of_sender(const SenderFigures& figures, Harm harm) {
  return harm == Harm::lost ? figures.lost : harm == Harm::failed ? figures.failed : 0;
}

std::int64_t of_receiver(const ReceiverFigures& figures, Harm harm) {
  switch (harm) {
    case Harm::reordered:  // without keys nobody has an order to keep
      return figures.keyed ? figures.overtaken : 0;
    case Harm::duplicated:
      return figures.processed_again;
    case Harm::lag:
      return figures.unread;
    default:
      return 0;
  }
}

// A pipeline is judged by what its output holds: copies, and what its group was handed again, are the way there.
std::int64_t of_pipeline(const EffectFigures& figures, Harm harm) {
  return harm == Harm::duplicated ? figures.twice + figures.unfounded : harm == Harm::skipped ? figures.missing : 0;
}

bool is_judged_by_output(const Result& result, std::string_view client, Harm harm) {
  return std::any_of(result.effects.begin(), result.effects.end(), [&](const auto& one) {
    // What failed is sent again, or its transaction is done again.
    const bool again = harm == Harm::duplicated || harm == Harm::failed || harm == Harm::uncertain;
    return (again && belongs(client, one.first)) ||
           ((harm == Harm::duplicated || harm == Harm::skipped) && client == one.second.group);
  });
}

std::int64_t unread_by(const Result& result, const std::string& group) {
  const auto found =
      std::find_if(result.delivery.begin(), result.delivery.end(), [&](const auto& one) { return one.first == group; });
  return found == result.delivery.end() ? 0 : found->second.unread;
}

}  // namespace

std::string_view name(Harm harm) { return row(harm).name; }
Gravity gravity(Harm harm) { return row(harm).gravity; }
bool is_time(Harm harm) { return row(harm).time; }

bool belongs(std::string_view client, std::string_view of) {
  if (of.empty() || client == of) return true;
  return client.size() > of.size() && client.substr(0, of.size()) == of && client[of.size()] == '/';
}

std::int64_t amount(const Result& result, Harm harm, std::string_view of) {
  std::int64_t all = 0;
  const auto add = [&](std::int64_t one) { all = is_time(harm) ? std::max(all, one) : all + one; };
  for (const auto& [name, figures] : result.records)
    if (belongs(name, of) && !is_judged_by_output(result, name, harm)) add(of_producer(figures, harm));
  for (const auto& [name, figures] : result.delivery)
    if (belongs(name, of) && !is_judged_by_output(result, name, harm)) add(of_group(figures, harm));
  for (const auto& [name, figures] : result.effects)
    if (belongs(name, of)) add(of_pipeline(figures, harm));
  for (const auto& [name, figures] : result.senders)
    if (belongs(name, of)) add(of_sender(figures, harm));
  for (const auto& [name, figures] : result.receivers)
    if (belongs(name, of)) add(of_receiver(figures, harm));
  // Whoever never commits has no lag, and may leave records all the same.
  for (const auto& [name, figures] : result.lag)
    if (belongs(name, of) && harm == Harm::lag) add(std::max(figures.with_traffic, unread_by(result, name)));
  for (const auto& [name, figures] : result.groups)
    if (belongs(name, of) && harm == Harm::pause) add(figures.longest_pause().count());
  for (const auto& [name, figures] : result.produce_latency)
    if (belongs(name, of) && harm == Harm::latency) add(figures.p99.count());
  // Readers wait for what writers wait for: of a group it counts when nothing else was asked for.
  for (const auto& [name, figures] : result.end_to_end_latency) {
    if (of.empty() || !belongs(name, of)) continue;
    if (harm == Harm::latency) add(figures.p99.count());
    if (harm == Harm::outage) add(figures.max.count());
  }
  return all;
}

Message amount_message(Harm harm, std::int64_t amount) {
  const std::string_view id = is_time(harm) ? "amount.time" : harm == Harm::errors ? "amount.errors" : "amount.records";
  return {id, {{"time", Duration{amount}}, {"count", amount}}};
}

std::vector<std::string> clients_of(const Result& result) {
  std::vector<std::string> all;
  const auto add = [&](const std::string& name) {
    const std::string plain = name.substr(0, name.find('/'));
    if (std::find(all.begin(), all.end(), plain) == all.end()) all.push_back(plain);
  };
  for (const auto& [name, figures] : result.records) add(name);
  for (const auto& [name, figures] : result.delivery) add(name);
  for (const auto& [name, figures] : result.senders) add(name);
  for (const auto& [name, figures] : result.receivers) add(name);
  return all;
}

}  // namespace kafkasim::sim
