#include "sim/scenario/reader/steady_keys.hpp"

#include <limits>
#include <string>
#include <string_view>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

struct SteadyKeys {
  std::string_view section;        // as in Option::path
  std::string_view keys;           // separated by blanks; `*` is any name or item
  std::int64_t low = 0, high = 0;  // if high > 0, the value must be a number in this range
};

constexpr std::int64_t kNoHighestValue = std::numeric_limits<std::int64_t>::max();

// These keys do not change a run, whatever stands below them.
constexpr std::string_view kPassiveKeys = "name about expect show ask plots labels step exercise variants sweep";

// A timeout of less than a second can expire without a fault. Small limits can keep a client from keeping up.
constexpr SteadyKeys kSteadyKeys[] = {
    {"", "kafka seed start duration settle skip.idle cluster topics producers consumers timeline"},
    {"cluster", "brokers first.broker controllers controllers.rack combined zookeeper racks config"},
    {"cluster/config", "min.insync.replicas default.replication.factor num.partitions auto.leader.rebalance.enable"},
    {"cluster/config", "broker.session.timeout.ms zookeeper.session.timeout.ms replica.lag.time.max.ms", 3000,
     kNoHighestValue},
    {"topics", "*"},
    {"topics/*", "partitions replication.factor assignment config"},
    {"topics/*/config", "min.insync.replicas"},
    {"producers", "*"},
    {"producers/*", "topic topics instances rate phase start stop key value.size client rack config"},
    {"producers/*/config", "acks enable.idempotence retries max.in.flight.requests.per.connection compression.type"},
    {"producers/*/config", "delivery.timeout.ms request.timeout.ms max.block.ms", 1000, kNoHighestValue},
    {"producers/*/config", "batch.size", 16'384, 1'000'000},
    {"producers/*/config", "linger.ms", 0, 100},
    {"consumers", "*"},
    {"consumers/*", "topics members process commit static client rack config"},
    {"consumers/*/config", "auto.offset.reset group.protocol group.remote.assignor partition.assignment.strategy"},
    {"consumers/*/config", "session.timeout.ms heartbeat.interval.ms max.poll.interval.ms auto.commit.interval.ms",
     1000, kNoHighestValue},
    {"consumers/*/config", "max.poll.records", 100, kNoHighestValue},
    {"timeline", "*"},
    {"timeline/*", "id at after delay every from until for note undo"},
    {"timeline/*", "crash freeze thaw shutdown start restart down one_by_one between next.when"},
    {"timeline/*", "isolate except cut direction partition heal degrade to latency jitter loss bandwidth"},
    {"timeline/*", "slow process slow_disk by"},
};

const SteadyKeys* steady_row(const std::string& section, const std::string& key) {
  for (const SteadyKeys& row : kSteadyKeys)
    if (row.section == section && (row.keys == "*" || has_word(row.keys, key))) return &row;
  return nullptr;
}

FocusObstacle unsteady_key_below(const Node& node, const std::string& section) {
  for (const Node& item : node.items)
    if (FocusObstacle found = unsteady_key_below(item, section + "/*"); !found.reason.empty()) return found;
  for (const Field& field : node.fields) {
    if ((section.empty() || section == "timeline/*") && has_word(kPassiveKeys, field.key)) continue;
    const SteadyKeys* row = steady_row(section, field.key);
    if (row == nullptr) return {"the healthy time may matter with '" + field.key + "'", field.place};
    if (const auto number = read_integer(field.value.text);
        row->high > 0 && (!number || *number < row->low || *number > row->high))
      return {"the healthy time may matter with this value of '" + field.key + "'", field.place};
    const std::string below = (section.empty() ? "" : section + "/") + (row->keys == "*" ? "*" : field.key);
    if (FocusObstacle found = unsteady_key_below(field.value, below); !found.reason.empty()) return found;
  }
  return {};
}

}  // namespace

FocusObstacle find_unsteady_key(const Node& root) { return unsteady_key_below(root, ""); }

}  // namespace kafkasim::sim
