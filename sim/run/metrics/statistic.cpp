#include "sim/run/metrics/statistic.hpp"

#include <string>
#include <utility>

#include "sim/run/history/histogram.hpp"
#include "sim/run/kernel/wide.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kMillion = 1'000'000;

}  // namespace

std::optional<std::int64_t> percentile_named(std::string_view word) {
  if (!word.starts_with('p')) return std::nullopt;
  std::string digits{word.substr(1)};
  std::size_t point = digits.find('.');
  if (point == std::string::npos)
    point = digits.size() > 2 && digits.front() == '9' ? 2 : digits.size();
  else
    digits.erase(point, 1);
  constexpr std::size_t kDecimals = 4;
  if (point == 0 || point > 3 || digits.size() - point > kDecimals ||
      digits.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  digits.resize(point + kDecimals, '0');
  const std::int64_t millionths = std::stoll(digits);
  return millionths > 0 && millionths <= kMillion ? std::optional{millionths} : std::nullopt;
}

bool is_statistic(std::string_view word) {
  return word == "mean" || word == "mode" || word == "min" || word == "max" || percentile_named(word).has_value();
}

Value statistic_of(const std::map<std::int64_t, std::int64_t>& counts, std::string_view statistic) {
  std::int64_t total = 0, sum = 0, mode = 0, most = 0;
  for (const auto& [value, count] : counts) {
    total += count;
    sum += value * count;
    if (count > most) most = count, mode = value;
  }
  if (total == 0) return Value::none();
  if (statistic == "mean") return Value::ratio(sum, total);
  if (statistic == "mode") return Value::integer(mode);
  if (statistic == "min") return Value::integer(counts.begin()->first);
  if (statistic == "max") return Value::integer(counts.rbegin()->first);
  const auto rank = static_cast<std::int64_t>(
      (static_cast<Wide>(total) * static_cast<Wide>(percentile_named(statistic).value()) + kMillion - 1) / kMillion);
  std::int64_t seen = 0;
  for (const auto& [value, count] : counts)
    if ((seen += count) >= rank) return Value::integer(value);
  return Value::none();
}

Value histogram_statistic(const LatencyHistogram& histogram, std::string_view statistic) {
  if (histogram.count() == 0) return Value::none();
  if (statistic == "mean") return Value::duration(histogram.mean());
  if (statistic == "min") return Value::duration(histogram.min());
  if (statistic == "max") return Value::duration(histogram.max());
  if (statistic == "mode") {
    std::pair<Duration, std::int64_t> most{};
    for (const auto& bucket : histogram.buckets())
      if (bucket.second > most.second) most = bucket;
    return Value::duration(most.first);
  }
  return Value::duration(histogram.percentile(percentile_named(statistic).value(), kMillion));
}

}  // namespace kafkasim::sim
