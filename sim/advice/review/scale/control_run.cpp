#include "sim/advice/review/scale/control_run.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/plan_runner.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

double as_seconds(Duration time) { return std::chrono::duration<double>{time}.count(); }

// The control of a very large design is shorter, so that its time does not grow with the rate. It covers a whole
// period of a producer that pauses.
Duration length_of_control(const Design& design) {
  constexpr double kUsualRecords = 100'000;
  constexpr Duration kShortest = 3s, kLongest = 10s;
  double records = 0;
  Duration period{};
  for (const ProducerSpec& producer : design.traffic.producers) {
    records += records_per_second(producer);
    period = std::max(period, producer.rate.on + producer.rate.off);
  }
  const Duration usual = std::llround(kUsualRecords / std::max(records, 1.0)) * 1s;
  return std::max(std::clamp(usual, kShortest, kLongest), period);
}

// In records per second, as the run has counted them.
double rate_in(const ControlRun& run, const ObservedWork& work) {
  return static_cast<double>(work.records_or_batches) / as_seconds(run.end - kStart);
}

// The rates of the topic's partitions or the group's members that have records, in ascending order.
std::vector<double> rates_of(const ControlRun& run, const std::vector<ObservedWork>& works, const std::string& owner) {
  std::vector<double> rates;
  for (const ObservedWork& work : works)
    if (work.owner == owner) rates.push_back(rate_in(run, work));
  std::ranges::sort(rates);
  return rates;
}

// Lowers the factor until each of the rates that it is given keeps a least value in the model.
class RateDemands {
 public:
  explicit RateDemands(std::int64_t wanted) : found_{.factor = wanted} {}

  /// Both rates are in records per second. `owner` is named if the rate lowers the factor.
  void require(double rate, double least_in_model, const std::string& owner) {
    if (rate / least_in_model >= static_cast<double>(found_.factor)) return;
    found_ = {.factor = round_factor_up_to(static_cast<std::int64_t>(rate / least_in_model)),
              .limit = "the low rate of " + owner};
  }
  /// A transaction ends after `records`, or after `span` if that number is 0.
  void require_same_transactions(double rate, std::int64_t records, Duration span, const std::string& owner) {
    // With fewer records in a span, the model would have fewer transactions.
    constexpr double kLeastRecordsInSpan = 2;
    // With more, the time of the commits limits the throughput, and the model's commits are a little faster.
    constexpr double kMostCommitsPerSecond = 10;
    if (records == 0)
      require(rate, kLeastRecordsInSpan / as_seconds(span), "the transactions of " + owner);
    else if (rate / static_cast<double>(records) > kMostCommitsPerSecond)
      found_ = {.factor = 1, .limit = "the short transactions of " + owner};
  }
  LimitedFactor take() { return std::move(found_); }

 private:
  LimitedFactor found_;
};

// The least rates of a model, in records per second.
constexpr double kLeastRateOfPartition = 1.5, kLeastRateOfInstance = 4, kLeastRateOfFailures = 1;
constexpr double kLeastFailuresOfForwardingMember = 0.2;

void require_records_for_group(const GroupSpec& group, const ControlRun& control, RateDemands& demands) {
  const std::vector<double> rates = rates_of(control, control.work.members, group.name);
  if (rates.empty()) return;
  const double typical = rates[rates.size() / 2];
  const std::string owner = "group " + group.name;
  demands.require(typical, kLeastRateOfInstance, owner);
  for (const MemberSpec& member : group.members) {
    if (member.pipeline.transactional())
      demands.require_same_transactions(typical, member.pipeline.records, member.pipeline.span, owner);
    const Ratio share = member.failure.records.share;
    if (!member.failure.has_failing_records() || share.numerator == 0) continue;
    const double failures = typical * static_cast<double>(share.numerator) / static_cast<double>(share.denominator);
    const std::string failing_records = "the failing records of " + owner;
    demands.require(failures * static_cast<double>(rates.size()), kLeastRateOfFailures, failing_records);
    // A member that forwards a record stops if the other topic is unavailable. The first member of the model then stops
    // within about a second, and each one within the time of a leader change.
    if (forwards_failed_records(member)) demands.require(failures, kLeastFailuresOfForwardingMember, failing_records);
  }
}

// The bytes per second that one instance of the producer sends to its busiest partition.
double byte_rate_to_busiest_partition(const Scenario& scenario, const ConnectedClients& part,
                                      const ProducerSpec& producer, const ControlRun& control) {
  std::int64_t record_bytes = 0;
  for (const std::size_t index : part.producers)
    if (has_own_rate(scenario.producers[index]))
      record_bytes = std::max(record_bytes, mean_record_bytes(scenario.producers[index]));
  const auto instances = std::ranges::count(scenario.producers, without_instance(producer.name),
                                            [](const ProducerSpec& other) { return without_instance(other.name); });
  double busiest = 0;
  for (const std::string& topic : producer.topics)
    if (const std::vector<double> rates = rates_of(control, control.work.partitions, topic); !rates.empty())
      busiest = std::max(busiest, rates.back());
  return busiest * static_cast<double>(record_bytes) / static_cast<double>(instances);
}

bool differ_by_more_than(double a, double b, double share) { return std::abs(a - b) > share * std::max(a, b); }

// The load of a broker can double under a fault, so its threads are near their limit from about a third. The disk and
// the link matter sooner, because a returning broker copies the records of minutes through them.
std::string broker_load_that_differs(const BrokerLoad& control, const BrokerLoad& model) {
  constexpr double kTolerance = 0.2;
  constexpr std::tuple<double BrokerLoad::*, double, const char*> kResources[] = {
      {&BrokerLoad::network_threads, 0.35, "network threads"},
      {&BrokerLoad::io_threads, 0.35, "I/O threads"},
      {&BrokerLoad::disk, 0.1, "disks"},
      {&BrokerLoad::link, 0.1, "links"}};
  for (const auto& [busy, least_that_matters, name] : kResources)
    if (std::max(control.*busy, model.*busy) >= least_that_matters &&
        differ_by_more_than(control.*busy, model.*busy, kTolerance))
      return "the load of the brokers' " + std::string{name};
  return "";
}

// The busiest member decides how long its group needs to catch up. That time hardly depends on the share of a member
// that is mostly idle.
bool is_busiest_member_alike(const GroupSpec& group, const ControlRun& control, const ControlRun& model) {
  constexpr double kTolerance = 0.1, kUncertainRecords = 3, kLeastBusyShare = 0.25;
  const std::vector<double> real = rates_of(control, control.work.members, group.name);
  const std::vector<double> scaled_down = rates_of(model, model.work.members, group.name);
  if (real.empty() || scaled_down.empty()) return real.empty();
  const ObservedWork& member = *std::ranges::find(control.work.members, group.name, &ObservedWork::owner);
  const double busy_share =
      real.back() * as_seconds(member.mean_processing_time) / std::max(1, group.prototype.workers.threads);
  const auto factor = static_cast<double>(model.run.scale.factor_of_client(group.name));
  const double difference = std::abs(scaled_down.back() * factor - real.back());
  return busy_share < kLeastBusyShare ||
         difference <= kTolerance * real.back() + kUncertainRecords * factor / as_seconds(model.end - kStart);
}

// The limit of a client's recovery is twice the age of its oldest record without a fault, and at least 1 s.
bool is_age_alike(const FigureValue& real, const ControlRun& model) {
  constexpr double kLeastAge = 0.5, kTolerance = 0.25;
  const Duration in_model{amount_of(model.run.outcome.figures, Figure::peak_age, real.client)};
  return !differ_by_more_than(std::max(kLeastAge, as_seconds(Duration{real.amount})),
                              std::max(kLeastAge, as_seconds(in_model)), kTolerance);
}

// The first harm of `run` that `other` lacks, or null.
const ReviewedHarm* harm_only_in(const ControlRun& run, const ControlRun& other) {
  const auto found = std::ranges::find_if(run.run.harms, [&](const ReviewedHarm& harm) {
    return amount_of(other.run.outcome.figures, harm.value.figure, harm.value.client) == 0;
  });
  return found == run.run.harms.end() ? nullptr : &*found;
}

}  // namespace

ControlRun run_control(const ReviewSource& source, const Design& design, const ScaleModel& model,
                       const JudgeHost& host) {
  const RowRequest request{.source = source, .design = design, .fault = kRowWithoutFault, .scale = model};
  ControlRun control{.work = {}, .run = {}, .end = kStart + length_of_control(design)};
  WorkObserver observer{kStart, control.end};
  host.for_each(1, [&](std::size_t) {
    control.run = PlanRunner{request, host}.run(plan_baseline(design, control.end), &observer);
  });
  control.work = observer.take();
  return control;
}

LimitedFactor factor_with_enough_records(const Scenario& scenario, const ConnectedClients& part,
                                         const ControlRun& control, std::int64_t wanted) {
  RateDemands demands{wanted};
  std::set<std::string> topics = part.topics;
  for (const std::size_t index : part.groups) {
    require_records_for_group(scenario.consumers[index], control, demands);
    for (const std::string& topic : failure_topics_of(scenario.consumers[index])) topics.erase(topic);
  }
  for (const std::string& topic : topics)
    if (const std::vector<double> rates = rates_of(control, control.work.partitions, topic); !rates.empty())
      demands.require(rates[rates.size() / 2], kLeastRateOfPartition, "topic " + topic);
  for (const std::size_t index : part.producers) {
    const ProducerSpec& producer = scenario.producers[index];
    if (!has_own_rate(producer)) continue;
    const std::string owner = "producer " + without_instance(producer.name);
    demands.require(records_per_second(producer), kLeastRateOfInstance, owner);
    if (producer.transaction)
      demands.require_same_transactions(records_per_second(producer), producer.transaction->records,
                                        producer.transaction->span, owner);
  }
  return demands.take();
}

// A request carries at most one batch for each partition. A broker handles one request of a connection at a time, so
// more than two requests in flight help little.
std::optional<std::string> producer_limited_by_round_trips(const Scenario& scenario, const ConnectedClients& part,
                                                           const ControlRun& control) {
  constexpr double kMostShareOfCapacity = 0.1;
  for (const std::size_t index : part.producers) {
    const ProducerSpec& producer = scenario.producers[index];
    const std::string name = without_instance(producer.name);
    const Duration latency{amount_of(control.run.outcome.figures, Figure::median_latency, name)};
    const double bytes_in_flight =
        byte_rate_to_busiest_partition(scenario, part, producer, control) * as_seconds(latency);
    const double capacity =
        static_cast<double>(producer.config.batch_size) * std::min(2, producer.config.max_in_flight);
    if (bytes_in_flight > kMostShareOfCapacity * capacity) return name;
  }
  return std::nullopt;
}

std::string difference_from_control(const Scenario& scenario, const ControlRun& control, const ControlRun& model) {
  if (std::string load = broker_load_that_differs(control.work.busiest_broker, model.work.busiest_broker);
      !load.empty())
    return load;
  for (const GroupSpec& group : scenario.consumers)
    if (!is_busiest_member_alike(group, control, model)) return "the load of the members of group " + group.name;
  for (const FigureValue& value : control.run.outcome.figures)
    if (value.figure == Figure::peak_age && !is_age_alike(value, model)) return "the waiting time of " + value.client;
  for (const ReviewedHarm* harm : {harm_only_in(control, model), harm_only_in(model, control)})
    if (harm != nullptr) return "a harm to the records of " + harm->value.client + " without a fault";
  return "";
}

std::vector<FigureValue> latency_and_lag_of(const ControlRun& control) {
  std::vector<FigureValue> figures = control.run.outcome.figures;
  std::erase_if(figures, [](const FigureValue& value) {
    return row_of(value.figure).section != TableSection::latency && value.figure != Figure::peak_lag;
  });
  return figures;
}

}  // namespace kafkasim::sim
