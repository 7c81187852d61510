// Distributions: constants, named laws, samples from a file.
#include <algorithm>
#include <expected>
#include <string>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/spec_parser.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {

std::expected<std::int64_t, std::string> read_quantity(std::string_view text, Quantity quantity) {
  if (quantity == Quantity::size) return read_size(text);
  return read_duration(text, quantity == Quantity::offset).transform([](Duration time) { return time.count(); });
}

namespace {

/// `p99`, `p99.9` as an exact share.
std::expected<Ratio, std::string> read_percentile(std::string_view text) {
  const auto bad = [&] {
    return std::unexpected(in_quotes(text) + " is not a percentile above p50, such as p99 or p99.9");
  };
  if (!text.starts_with('p')) return bad();
  auto value = read_decimal(text.substr(1));
  if (!value || value->scale > 9) return bad();
  value->scale += 2;
  const Ratio share = to_ratio(*value);
  if (share.numerator * 2 <= share.denominator || share.numerator >= share.denominator) return bad();
  return share;
}

std::expected<DistributionSpec, std::string> read_empirical(std::string_view name, Quantity quantity,
                                                            const std::string& folder) {
  const std::string path =
      folder.empty() || name.starts_with('/') ? std::string(name) : folder + "/" + std::string(name);
  const TextFile file = read_text_file(path);
  if (file.problem) return std::unexpected(problem_text(path, *file.problem));
  if (!file.text)
    return std::unexpected("cannot read " + in_quotes(std::string_view{path}) +
                           "; the path is relative to the scenario");
  auto samples = read_samples(*file.text, quantity);
  if (!samples) return std::unexpected(path + ": " + samples.error());
  DistributionSpec spec;
  spec.kind = DistributionSpec::Kind::empirical;
  spec.samples = std::move(*samples);
  return spec;
}

/// Fills the numbers of a law from its arguments; says what is wrong.
std::string fill(DistributionSpec& spec, const Call& call, Quantity quantity) {
  using Kind = DistributionSpec::Kind;
  const std::size_t wanted = spec.kind == Kind::exponential ? 1 : 2;
  const std::string_view form = spec.kind == Kind::exponential ? "exp(MEAN)"
                                : spec.kind == Kind::uniform   ? "uniform(LOW, HIGH)"
                                : spec.kind == Kind::lognormal ? "lognormal(MEDIAN, p99 VALUE)"
                                                               : "pareto(MINIMUM, SHAPE)";
  if (call.arguments.size() != wanted) return "the distribution must have the form " + std::string(form);
  const auto first = read_quantity(call.arguments[0], quantity);
  if (!first) return first.error();
  spec.first = *first;
  if (spec.kind == Kind::uniform) {
    const auto second = read_quantity(call.arguments[1], quantity);
    if (!second) return second.error();
    spec.second = *second;
    return spec.second < spec.first ? "in uniform(LOW, HIGH), LOW must not be above HIGH" : "";
  }
  if (spec.first <= 0) return std::string(form) + " needs a value above 0";
  if (spec.kind == Kind::lognormal) {
    const std::string_view tail = call.arguments[1];
    const std::size_t blank = tail.find(' ');
    if (blank == std::string_view::npos) return "the distribution must have the form " + std::string(form);
    const auto percentile = read_percentile(tail.substr(0, blank));
    const auto second = read_quantity(tail.substr(blank + 1), quantity);
    if (!percentile) return percentile.error();
    if (!second) return second.error();
    spec.shape = *percentile;
    spec.second = *second;
    return spec.second <= spec.first ? "the percentile's value must be above the median" : "";
  }
  if (spec.kind == Kind::pareto) {
    const auto shape = read_decimal(call.arguments[1]);
    if (!shape) return shape.error();
    if (shape->digits <= 0 || shape->scale > 9)
      return "the shape of a Pareto distribution must be a number above 0, such as 1.5";
    spec.shape = to_ratio(*shape);
  }
  return {};
}

}  // namespace

std::expected<DistributionSpec, std::string> read_distribution(std::string_view text, Quantity quantity,
                                                               const std::string& folder) {
  using Kind = DistributionSpec::Kind;
  const auto call = read_call(text);
  if (!call) return std::unexpected(call.error());
  DistributionSpec spec;
  if (!call->has_parentheses) {
    const std::size_t dots = text.find("..");
    if (dots != std::string_view::npos)
      return std::unexpected(
          in_quotes(text) +
          " is a range, which selects one value per run; for a new random value each time, write \"uniform(" +
          std::string(text.substr(0, dots)) + ", " + std::string(text.substr(dots + 2)) + ")\"");
    const auto value = read_quantity(text, quantity);
    if (!value) return std::unexpected(value.error());
    spec.first = *value;
    return spec;
  }
  const std::string_view name = call->name;
  if (name == "empirical") {
    if (call->arguments.size() != 1)
      return std::unexpected("the distribution must have the form empirical(FILE.csv), with no comma in the file name");
    return read_empirical(call->arguments[0], quantity, folder);
  }
  if (name == "exp") spec.kind = Kind::exponential;
  if (name == "uniform") spec.kind = Kind::uniform;
  if (name == "lognormal") spec.kind = Kind::lognormal;
  if (name == "pareto") spec.kind = Kind::pareto;
  if (spec.kind == Kind::constant)
    return std::unexpected("unknown distribution " + in_quotes(name) +
                           hint(name, {"exp", "uniform", "lognormal", "pareto", "empirical"}));
  const std::string problem = fill(spec, *call, quantity);
  if (!problem.empty()) return std::unexpected(in_quotes(text) + ": " + problem);
  return spec;
}

}  // namespace kafkasim::sim
