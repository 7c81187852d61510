#include "sim/scenario/literals/other_words.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

// A name, and the other words for it in their dotted form. The first row applies whose name is a candidate.
constexpr struct {
  std::string_view name, words;
} kOtherWords[] = {
    // Top-level keys
    {"name", "title scenario"},
    {"about", "description"},
    {"duration", "time length runtime run.time run.for simulation.time"},
    {"seed", "random.seed"},
    {"kafka", "version kafka.version release"},
    {"consumers", "groups group consumer.groups consumer.group subscribers readers"},
    {"producers", "publishers writers"},
    {"timeline", "faults fault failures events steps actions chaos schedule inject"},
    {"expect", "assert asserts assertions expectations expected check checks verify"},
    {"variants", "compare comparisons alternatives experiments cases scenarios"},
    {"show", "metrics measure measurements output report"},
    // Keys of the cluster, of topics and of clients
    {"brokers", "nodes servers size count instances num.brokers broker.count"},
    {"controllers", "voters quorum num.controllers"},
    {"racks", "zones azs availability.zones"},
    {"latency", "delay lag rtt by slow"},
    {"loss", "packet.loss drop.rate"},
    {"config", "configs settings properties props options configuration"},
    {"partitions", "num.partitions partition.count shards"},
    {"replication.factor", "replicas replication rf copies"},
    {"members", "instances consumers count replicas size concurrency pods num.consumers"},
    {"instances", "members producers replicas pods num.producers"},
    {"process", "processing processing.time process.time time.per.record work latency delay speed rate by factor to"},
    {"workers", "threads parallelism"},
    {"topics", "subscribe subscription from"},
    {"rate", "throughput load speed tps qps rps messages.per.second records.per.second burst spike set.rate"},
    {"count", "messages records num.messages num.records total"},
    {"value.size", "size bytes message.size record.size payload.size"},
    {"key", "key.distribution num.keys"},
    {"commit", "commit.mode commit.strategy"},
    {"client", "library"},
    {"from", "topics input source"},
    {"to", "topic output sink"},
    {"delivery", "processing.guarantee guarantee semantics"},
    // Keys of a timeline entry
    {"at", "time t start start.at"},
    {"for", "duration during length downtime restart.after recover.after"},
    {"by", "factor slowdown"},
    {"when", "if condition"},
    // Verbs. A verb is also another word here if it cannot have a server as its target.
    {"crash", "kill fail die down failure outage"},
    {"shutdown", "stop terminate graceful.shutdown leave"},
    {"start", "recover up revive"},
    {"restart", "reboot bounce rolling.restart deploy redeploy"},
    {"freeze", "pause sleep hang stall suspend gc gc.pause"},
    {"thaw", "resume unfreeze unpause"},
    {"isolate", "partition disconnect netsplit network.partition split split.brain unplug"},
    {"heal", "reconnect restore repair"},
    {"degrade", "slow lag latency add.latency network.delay network.latency packet.loss slow.network slow.broker"},
    {"slow_disk", "slow disk.slow disk.latency"},
    {"slow", "slow.consumer slow.down slowdown"},
    {"fill_disk", "disk.full full.disk"},
    {"fail_disk", "disk.failure disk.fail"},
    {"power_loss", "power.off power.failure power.outage"},
    {"join", "add.consumer add.consumers add.member add.members scale scale.up scale.out rebalance"},
    {"leave", "remove.consumer scale.down scale.in"},
    {"add_broker", "join"},
    {"add_partitions", "increase.partitions repartition"},
    {"alter_config", "set.config change.config reconfigure"},
    {"elect", "election leader.election"},
    {"send", "produce publish write"},
    {"poll", "consume read fetch"},
    {"wait", "await until"},
    // Kafka's settings
    {"acks", "ack required.acks acknowledgements"},
    {"compression.type", "compression codec compress"},
    {"enable.idempotence", "idempotence idempotent idempotency"},
    {"max.in.flight.requests.per.connection", "max.in.flight in.flight max.in.flight.requests"},
    {"min.insync.replicas", "min.isr isr min.insync min.in.sync.replicas"},
    {"unclean.leader.election.enable", "unclean unclean.election unclean.leader.election"},
    {"enable.auto.commit", "auto.commit autocommit"},
    {"auto.offset.reset", "offset.reset from.beginning"},
    {"partition.assignment.strategy", "assignor assignment.strategy strategy"},
    {"isolation.level", "isolation"},
    {"cleanup.policy", "cleanup compaction compact"},
    // Metrics and values
    {"lost", "loss data.loss lost.records lost.messages messages.lost"},
    {"duplicated", "duplicates"},
    {"reordered", "out.of.order ordering order"},
    {"acked", "acknowledged"},
    {"delivered", "consumed received"},
    {"sent", "produced"},
    {"lag", "consumer.lag max.lag final.lag"},
    {"partition_gap", "outage write.outage longest.write.outage downtime"},
    {"first_delivery", "end.to.end.latency e2e.latency consumer.latency"},
    {"skipped", "missed"},
    {"offline", "offline.partitions"},
    {"uniform", "random"},
};

// Users add these to a name, as in kill_broker and latency_ms.
constexpr std::string_view kAddedWords[] = {"ms", "s", "seconds", "bytes", "broker", "leader", "consumer", "producer"};

// "processing.time" for processingTime, PROCESSING_TIME and processing-time.
std::string dotted_form(std::string_view name) {
  std::string dotted;
  char previous = 0;
  for (const char c : name) {
    const bool is_upper = c >= 'A' && c <= 'Z';
    if (is_upper && previous >= 'a' && previous <= 'z') dotted += '.';
    if (c == '_' || c == '-' || c == ' ')
      dotted += '.';
    else
      dotted += is_upper ? static_cast<char>(c - 'A' + 'a') : c;
    previous = c;
  }
  return dotted;
}

std::optional<std::string> name_for_dotted_word(const std::string& word, const std::vector<std::string>& candidates) {
  for (const std::string& candidate : candidates)
    if (const std::string dotted = dotted_form(candidate); dotted == word || dotted == word + ".ms") return candidate;
  for (const auto& [name, words] : kOtherWords)
    if ((" " + std::string{words} + " ").contains(" " + word + " ") && std::ranges::contains(candidates, name))
      return std::string{name};
  return std::nullopt;
}

}  // namespace

std::optional<std::string> name_for_other_word(std::string_view written, const std::vector<std::string>& candidates) {
  const std::string word = dotted_form(written);
  std::optional<std::string> name = name_for_dotted_word(word, candidates);
  for (const std::string_view added : kAddedWords) {
    const std::string part{added};
    if (!name && word.ends_with("." + part))
      name = name_for_dotted_word(word.substr(0, word.size() - part.size() - 1), candidates);
    if (!name && word.starts_with(part + ".")) name = name_for_dotted_word(word.substr(part.size() + 1), candidates);
  }
  return name;
}

}  // namespace kafkasim::sim
