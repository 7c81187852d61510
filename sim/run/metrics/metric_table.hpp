// The measured names: ONE table of what can be asked, how it is evaluated, and what may change it.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/run/metrics/statistic.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/domains.hpp"
#include "sim/run/world/lag_cache.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/expression/value.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct Verdict;

/// What the arguments of a name stand for, looked up in the scenario once.
struct Subject {
  std::vector<std::string> producers;  // names of the producers meant
  bool by_partition = false;           // narrowed to `partitions`
  std::string topic;                   // "" = none named
  int partition = -1;                  // -1 with a topic: the whole topic
  int broker = -1;                     // `on broker N`, broker N; -1 = none
  std::string group;
  std::string member;   // "billing/2"
  std::string process;  // "broker 1", "checkout", "billing/2"
  std::string word;     // statistic, error, key, anomaly, entry
  std::optional<std::int64_t> number;
  Instant instant{};
};

/// state: has a value at each instant. counter: only grows; within a time span it counts what was added.
/// final: known at the end only (dated by acknowledgement or hand-out). statistic: over the whole run.
enum class Measure : std::uint8_t { state, counter, final, statistic };

struct Asked {
  const View& view;
  const Subject& subject;
  const Verdict* verdict;  // null before the end
};

/// What of the past a name reads that a run forgets otherwise (sim/run/simulation/history_gc.hpp). dates: when its
/// records were handed over, answered or stored, if it is asked over time. records: batches of the whole log, one by
/// one. deliveries: what poll() returned, one by one. polls: only when it returned how much, if it is asked over time.
enum class Past : std::uint8_t { none, dates, records, deliveries, polls };

struct Name {
  std::string_view name;
  /// The allowed arguments: kinds separated by commas, and alternatives separated by `|`, as in "P, error? | tp". A `?`
  /// marks an optional argument. The main kinds are P (producer), G (group), M (member), tp (topic or partition),
  /// R (P or tp), replica ("t-0 on broker 1"), broker, X (any process), statistic and error. Binder::accept() in
  /// metric_table.cpp defines all kinds and the members of Subject that they set.
  std::string_view signature;
  Measure measure;
  /// The type of the value, which decides what it can be compared with. Use each_partition() for a metric that has one
  /// value for each partition of a topic.
  Dimension dimension;
  /// The parts of the state that can change the value (sim/run/world/domains.hpp). Conditions and the metric's history
  /// are updated only after events that touch one of them, so a missing domain makes them miss changes.
  Domains domains;
  std::string_view doc;
  Value (*evaluate)(const Asked&);
  /// final: the dates at which it grew.
  void (*dates)(const Asked&, std::map<Instant, std::int64_t>&) = nullptr;
  Past past = Past::none;
  /// statistic: between two instants; without it a part of the run is answered with the whole.
  Value (*within)(const Asked&, Instant from, Instant to) = nullptr;
  /// Of what grows between two events: adds the instants in [from, to) at which it does.
  void (*growth)(const Asked&, Instant from, Instant to, std::vector<Instant>& out) = nullptr;
  /// Dimension::word: the possible values, if they are a fixed set. A comparison with another word is an error.
  std::span<const std::string_view> words{};
  Figure figure = Figure::none;  // of a row of figure_metrics()
};

std::span<const Name> record_names();
std::span<const Name> client_names();
std::span<const Name> compression_names();
std::span<const Name> quota_names();
std::span<const Name> group_names();
std::span<const Name> member_names();
std::span<const Name> pause_names();
std::span<const Name> work_names();
std::span<const Name> schema_names();
std::span<const Name> state_store_names();
std::span<const Name> cluster_names();
std::span<const Name> load_names();
std::span<const Name> alert_names();
std::span<const Name> transaction_names();
std::span<const Name> queue_names();
std::span<const Name> mirror_names();
std::span<const Name> share_names();

/// The figures that no metric of the same name gives. They are known at the end, and only for the whole run.
std::span<const Name> figure_metrics();
/// The key of a figure in Verdict::figures.
std::string figure_key(Figure figure, std::string_view client);

/// Whether a row that takes a group or a member has a meaning for a share group.
bool applies_to_share_groups(const Name& row);

/// Every row of that name (a name may have rows for different kinds of subject). Those of figure_metrics() come last.
std::vector<const Name*> find_names(std::string_view name);
/// The names in metric_tables().
std::vector<std::string> all_names();
/// The parts of a signature between the separators, without blanks around them.
std::vector<std::string_view> split_signature(std::string_view text, char at);

struct MetricTable {
  std::string_view subject;
  std::span<const Name> rows;
};
std::vector<MetricTable> metric_tables();
/// The ways to call a metric, as users read them: "latency(PRODUCER, [PART], STATISTIC)".
std::vector<std::string> calls_of(const Name& row);
/// "state", "counter", "final" or "statistic".
std::string_view kind_of(const Name& row);

/// A name with its arguments looked up: ready to be evaluated.
struct BoundName {
  const Name* name = nullptr;
  Subject subject;
  std::string origin{};  // the file, the line and the text, for errors
  /// Throws OutputError if the value exceeds InputLimit::list_items.
  Value evaluate(const View& view, const Verdict* verdict) const;
};

/// Looks the arguments up; on failure nothing and an error (column of the argument).
std::optional<BoundName> bind_name(const Expression& call, const Scenario& scenario, ParseError& error);

// --- helpers for the rows ------------------------------------------------------------------------------------------

/// Partitions the subject means: one, a topic's, or (nothing named) all but internal ones.
std::vector<TopicPartition> partitions_of(const Asked& asked);
/// The topic that the subject names, if any.
std::optional<TopicId> topic_of(const Asked& asked);
/// The metrics of lag, for every kind of group.
Value lag_of(const Asked& asked, LagKind kind);
template <LagKind kind>
Value lag_metric(const Asked& asked) {
  return lag_of(asked, kind);
}
/// Producer hosts the subject means.
std::vector<HostIndex> producers_of(const Asked& asked);
/// Records of a producer that were due and that send() has not taken.
std::int64_t records_not_taken(const View& view, HostIndex producer);
/// Records per second between two instants; none when no time passed.
Value per_second(std::int64_t records, Instant from, Instant to);
/// Adds the items of a value that the run keeps to `stored`. Throws OutputError above InputLimit::stored_items.
void count_stored(const Value& value, const std::string& origin, std::int64_t& stored);
/// Appends to a list that grows with the records of a run.
void append_item(std::vector<Value>& list, Value item);
/// One value for a partition, a list for a topic.
Value per_partition(const Asked& asked, Value (*one)(const Asked&, TopicPartition));
/// The value of a producer's record as it prints: as given ("a"; a tombstone: none), or "checkout#17".
Value value_of(const View& view, HostIndex producer, std::int64_t index);
/// An age grows while nothing happens: it is looked at ten times a second, in runs of more than an hour less often.
void ages(const Asked& asked, Instant from, Instant to, std::vector<Instant>& out);

}  // namespace kafkasim::sim
