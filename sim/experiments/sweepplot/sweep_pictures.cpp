#include "sim/experiments/sweepplot/sweep_pictures.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/start_up_metrics.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/experiments/sweepplot/sweep_overview.hpp"

namespace kafkasim::sim {
namespace {

// Returns lower-case ASCII words with hyphens, such as "latency-checkout-p99".
std::string file_stem(const SweepMetric& metric) {
  constexpr std::size_t kMaxLength = 60;
  std::string stem;
  for (const char c : metric.name.substr(0, std::min(kMaxLength, metric.name.rfind(kIncludingStartUp)))) {
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
      stem += c;
    else if (c >= 'A' && c <= 'Z')
      stem += static_cast<char>(c - 'A' + 'a');
    else if (!stem.empty() && stem.back() != '-')
      stem += '-';
  }
  if (stem.ends_with('-')) stem.pop_back();
  return stem.empty() ? "metric" : stem;
}

class PictureSelection {
 public:
  explicit PictureSelection(const SweepEstimates& estimates) : estimates_{estimates}, sweep_{estimates.sweep} {
    const auto rank = [&](std::size_t axis) {
      return std::pair{sweep_.axes[axis].is_numeric(), sweep_.axes[axis].values.size()};
    };
    for (std::size_t axis = 0; axis < sweep_.axes.size(); ++axis) {
      if (sweep_.axes[axis].values.size() < 2) continue;
      if (varying_axes_++ == 0 || rank(axis) > rank(main_axis_)) main_axis_ = axis;
      if (sweep_.axes[axis].kind == "rate" && !rate_axis_) rate_axis_ = axis;
    }
  }

  SweepPictures select() {
    if (sweep_.boundary) {
      add("boundary", curve_charts(sweep_, estimates_.means[0], sweep_.axes.size() - 1));
    } else {
      const std::vector<std::size_t> metrics = selected_metrics();
      std::vector<const SweepQuantity*> quantities;
      for (const std::size_t metric : metrics) quantities.push_back(&estimates_.means[metric]);
      if (varying_axes_ > 0 && !metrics.empty()) pictures_.overview = overview_chart(sweep_, quantities, main_axis_);
      for (const std::size_t metric : metrics) add_load_charts(estimates_.means[metric]);
      // Every metric gets its main picture before any gets a further one.
      for (const std::size_t metric : metrics) add_main_charts(metric);
      for (const std::size_t metric : metrics) add_further_charts(metric);
    }
    if (omitted_ > 0)
      pictures_.notes.push_back(fmt::format("left out {} after the first {}; sweep fewer values or metrics to see them",
                                            counted(omitted_, "picture"), kMaxSweepPictures));
    return std::move(pictures_);
  }

 private:
  bool has_curves() const { return varying_axes_ > 0 && sweep_.axes[main_axis_].is_numeric(); }

  // The share of failed runs, and then the scenario's metrics. Constant metrics count only if no metric varies.
  std::vector<std::size_t> selected_metrics() {
    std::vector<std::size_t> varying, constant;
    for (std::size_t i = 0; i < estimates_.means.size(); ++i) {
      const SweepQuantity& quantity = estimates_.means[i];
      if (quantity.metric.name == kThroughputMetric || quantity.metric.name == kNotTakenMetric) continue;
      if (!quantity.has_values()) {
        if (!quantity.is_failure_share())
          pictures_.notes.push_back("no picture of " + quantity.metric.name + ": no run has a value");
      } else if (!quantity.varies(sweep_)) {
        constant.push_back(i);
      } else {
        varying.insert(quantity.is_failure_share() ? varying.begin() : varying.end(), i);
      }
    }
    if (varying.empty()) return constant;
    // A metric that changes by only a few percent is not the main result.
    std::ranges::stable_partition(varying, [&](std::size_t i) { return estimates_.means[i].relative_range() > 0.1; });
    std::vector<std::string> names;
    for (const std::size_t i : constant) names.push_back(estimates_.means[i].metric.name);
    if (!names.empty())
      pictures_.notes.push_back("no picture of the metrics that are equal in all cells: " + joined(names, ", "));
    return varying;
  }

  void add_load_charts(const SweepQuantity& quantity) {
    if (!rate_axis_ || !quantity.is_latency()) return;
    for (const SweepQuantity& throughput : estimates_.means)
      if (throughput.metric.name == kThroughputMetric)
        add(file_stem(quantity.metric) + "-over-throughput", load_charts(sweep_, quantity, throughput, *rate_axis_));
  }

  // The wide intervals of probabilities overlap, so a heat map shows them better than curves.
  bool starts_with_heat_map(const SweepQuantity& quantity) const {
    return varying_axes_ > 1 && quantity.is_failure_share();
  }

  void add_main_charts(std::size_t metric) {
    const SweepQuantity& quantity = estimates_.means[metric];
    if (starts_with_heat_map(quantity)) add_heat_maps(quantity);
    if (!has_curves()) add_differences(metric);
    add_quantity(file_stem(quantity.metric), quantity);
  }

  void add_further_charts(std::size_t metric) {
    const SweepQuantity& quantity = estimates_.means[metric];
    if (varying_axes_ > 1 && !starts_with_heat_map(quantity)) add_heat_maps(quantity);
    if (has_curves()) add_differences(metric);
  }

  void add_heat_maps(const SweepQuantity& quantity) {
    add(file_stem(quantity.metric) + "-heat-map", heat_maps(sweep_, quantity, main_axis_));
  }

  // A difference of probabilities has no interval, so it gets no picture.
  void add_differences(std::size_t metric) {
    const SweepQuantity& differences = estimates_.differences[metric];
    if (differences.has_values() && !differences.is_failure_share())
      add_quantity(file_stem(differences.metric) + "-difference", differences);
  }

  void add_quantity(const std::string& stem, const SweepQuantity& quantity) {
    add(stem, has_curves() ? curve_charts(sweep_, quantity, main_axis_) : interval_charts(sweep_, quantity));
  }

  void add(const std::string& stem, std::vector<SweepChart> charts) {
    for (SweepChart& chart : charts) {
      if (pictures_.charts.size() == kMaxSweepPictures) {
        ++omitted_;
        continue;
      }
      chart.name = stem;
      for (int number = 2; !names_.insert(chart.name).second; ++number)
        chart.name = stem + "-" + std::to_string(number);
      pictures_.charts.push_back(std::move(chart));
    }
  }

  const SweepEstimates& estimates_;
  const SweepDefinition& sweep_;
  std::size_t varying_axes_ = 0;
  std::size_t main_axis_ = 0;  // the horizontal one: numeric if possible, and with the most values
  std::optional<std::size_t> rate_axis_;
  std::set<std::string> names_{"overview"};
  std::size_t omitted_ = 0;
  SweepPictures pictures_;
};

}  // namespace

SweepPictures pictures_of(const SweepEstimates& estimates) { return PictureSelection{estimates}.select(); }

}  // namespace kafkasim::sim
