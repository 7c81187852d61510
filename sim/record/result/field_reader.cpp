#include "sim/record/result/field_reader.hpp"

#include "core/base/invariant.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/metrics/metrics_outside.hpp"

namespace kafkasim::sim {
namespace {

const Name* metric_for(const FigureMetric& metric, std::initializer_list<std::string_view> subjects) {
  if (metric.name.empty()) return nullptr;
  std::vector<const Name*> candidates = find_names(metric.name);
  while (!candidates.empty() && candidates.back()->figure != Figure::none) candidates.pop_back();
  INVARIANT(!candidates.empty(), "the metric of a figure exists");
  // A signature that spells out the word, as "P, key" does, is the one for that word.
  for (const Name* candidate : candidates)
    if (!metric.word.empty() && candidate->signature.ends_with(metric.word)) return candidate;
  for (const std::string_view subject : subjects)
    for (const Name* candidate : candidates)
      if (candidate->signature.starts_with(subject)) return candidate;
  return nullptr;
}

}  // namespace

FieldReader::FieldReader(std::span<const FieldRow> rows, std::initializer_list<std::string_view> subjects)
    : rows_{rows} {
  for (const FieldRow& row : rows) metrics_.push_back(metric_for(row.metric, subjects));
}

void FieldReader::read(const View& view, const Verdict& verdict, Subject subject,
                       std::span<std::optional<std::int64_t>> values) const {
  for (std::size_t row = 0; row < rows_.size(); ++row) {
    const Name* metric = metrics_[row];
    if (metric == nullptr || (needs_witness(*metric) && !view.outside()->has_witness)) continue;
    subject.word = rows_[row].metric.word;
    if (const Value value = metric->evaluate({view, subject, &verdict}); !value.is_none()) values[row] = value.number;
  }
}

}  // namespace kafkasim::sim
