#include "sim/scenario/literals/spec_parser.hpp"

#include <algorithm>
#include <expected>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/limits.hpp"

namespace kafkasim::sim {

namespace {

std::string arguments_problem(std::string_view text, std::string_view form) {
  return in_quotes(text) + " does not have the form " + std::string(form);
}

/// `N` of sequence(N), uniform(N), await(N), ...
std::expected<std::int64_t, std::string> read_count(std::string_view text) {
  auto value = read_integer(text);
  const std::int64_t most = limit_of(InputLimit::keys);
  if (value && (*value < 1 || *value > most))
    return std::unexpected(in_quotes(text) + " is not a number from 1 to " + std::to_string(most));
  return value;
}

/// Records per 1000 s, rounded to the nearest, at least 1.
std::int64_t per_1000s(const Ratio& per_second) {
  const std::int64_t scaled = per_second.numerator * 1000;  // numerators are at most 10^8 * 10^6
  const std::int64_t rounded = (scaled + per_second.denominator / 2) / per_second.denominator;
  return std::max<std::int64_t>(rounded, 1);
}

std::expected<RateSpec, std::string> with_rate(RateSpec spec, std::string_view text) {
  const auto rate = read_rate_value(text);
  if (!rate) return std::unexpected(rate.error());
  spec.per_second = *rate;
  spec.per_1000s = per_1000s(*rate);
  return spec;
}

}  // namespace

std::expected<Call, std::string> read_call(std::string_view text) {
  text = trimmed(text);
  Call call{text, {}, false};
  const std::size_t open = text.find('(');
  if (!balanced(text))
    return std::unexpected(in_quotes(text) + " has unbalanced brackets; inside { } a comma ends the value: quote it");
  if (open == std::string_view::npos) return call;
  if (!text.ends_with(')')) return std::unexpected(in_quotes(text) + ": nothing may follow the closing bracket");
  call.has_parentheses = true;
  call.name = trimmed(text.substr(0, open));
  std::string_view inside = text.substr(open + 1, text.size() - open - 2);
  while (!trimmed(inside).empty()) {
    const std::size_t comma = inside.find(',');
    call.arguments.push_back(trimmed(inside.substr(0, comma)));
    if (comma == std::string_view::npos) break;
    inside.remove_prefix(comma + 1);
  }
  return call;
}

std::expected<RateStep, std::string> read_rate_step(std::string_view text) {
  text = trimmed(text);
  const std::size_t dots = text.find("..");
  const auto from = read_rate_value(text.substr(0, dots));
  if (!from) return std::unexpected(from.error());
  RateStep step;
  step.from_milli = step.to_milli = per_1000s(*from);
  if (dots == std::string_view::npos) return step;
  const auto to = read_rate_value(text.substr(dots + 2));
  if (!to) return std::unexpected(to.error());
  step.to_milli = per_1000s(*to);
  return step;
}

std::expected<RateSpec, std::string> read_rate(std::string_view text) {
  using Kind = RateSpec::Kind;
  const auto call = read_call(text);
  if (!call) return std::unexpected(call.error());
  const auto& [name, arguments, parentheses] = *call;
  RateSpec spec;
  if (!parentheses) {
    spec.kind = name == "max" ? Kind::max : Kind::even;
    if (name == "max") return spec;
    if (name.find("..") != std::string_view::npos)
      return std::unexpected(in_quotes(text) +
                             ": a ramp needs a duration; write rate: [{ for: 10s, rate: " + std::string(name) + " }]");
    return with_rate(spec, name);
  }
  if (name == "poisson") {
    spec.kind = Kind::poisson;
    if (arguments.size() != 1) return std::unexpected(arguments_problem(text, "poisson(2000/s)"));
    return with_rate(spec, arguments[0]);
  }
  if (name == "await") {
    spec.kind = Kind::await;
    const auto loops = read_count(arguments.size() == 1 ? arguments[0] : "");
    const std::int64_t most = limit_of(InputLimit::producer_loops);
    if (!loops || *loops > most)
      return std::unexpected(arguments_problem(text, "await(4), at most " + std::to_string(most) + " loops"));
    spec.loops = static_cast<int>(*loops);
    return spec;
  }
  if (name == "on_off") {
    spec.kind = Kind::on_off;
    if (arguments.size() != 3) return std::unexpected(arguments_problem(text, "on_off(1000/s, 2s, 3s)"));
    const auto on = read_duration(arguments[1]);
    const auto off = read_duration(arguments[2]);
    if (!on) return std::unexpected(on.error());
    if (!off) return std::unexpected(off.error());
    if (*on <= Duration{} || *off < Duration{})
      return std::unexpected(in_quotes(text) + ": the ON time must be above 0");
    spec.on = *on;
    spec.off = *off;
    return with_rate(spec, arguments[0]);
  }
  return std::unexpected("unknown rate " + in_quotes(name) + hint(name, {"poisson", "on_off", "await", "max"}));
}

std::expected<KeySpec, std::string> read_key_model(std::string_view text) {
  using Kind = KeySpec::Kind;
  const auto call = read_call(text);
  if (!call) return std::unexpected(call.error());
  const auto& [name, arguments, parentheses] = *call;
  const auto bad = [&](std::string_view form) { return std::unexpected(arguments_problem(text, form)); };
  KeySpec spec;
  if (!parentheses && name == "none") return spec;
  if (name == "constant") {
    spec.kind = Kind::constant;
    if (arguments.size() != 1) return bad("constant(K)");
    spec.constant = arguments[0];
    return spec;
  }
  const bool one = name == "sequence" || name == "uniform";
  const bool two = name == "zipf" || name == "hot";
  if (!one && !two)
    return std::unexpected("unknown key model " + in_quotes(name) +
                           hint(name, {"none", "constant", "sequence", "uniform", "zipf", "hot"}));
  const std::string_view form = name == "sequence"  ? "sequence(N)"
                                : name == "uniform" ? "uniform(N)"
                                : name == "zipf"    ? "zipf(N, S)"
                                                    : "hot(SHARE, N)";
  if (arguments.size() != (one ? 1U : 2U)) return bad(form);
  const auto keys = read_count(arguments[name == "hot" ? 1 : 0]);
  if (!keys) return std::unexpected(keys.error());
  spec.keys = *keys;
  spec.kind = name == "sequence"  ? Kind::sequence
              : name == "uniform" ? Kind::uniform
              : name == "zipf"    ? Kind::zipf
                                  : Kind::hot;
  if (name == "zipf") {
    const auto exponent = read_decimal(arguments[1]);
    if (!exponent || exponent->digits < 0 || exponent->scale > 9) return bad(form);
    spec.shape = to_ratio(*exponent);
    if (spec.shape.numerator > 10 * spec.shape.denominator) return bad("zipf(N, S) with S at most 10");
  }
  if (name == "hot") {
    const auto share = read_share(arguments[0]);
    if (!share) return std::unexpected(share.error());
    spec.shape = *share;
  }
  return spec;
}

std::expected<PartitionChoice, std::string> read_partition_choice(std::string_view text) {
  using Kind = PartitionChoice::Kind;
  text = trimmed(text);
  if (text == "round_robin") return PartitionChoice{Kind::round_robin, 0};
  const auto number = read_integer(text);
  if (!number || *number < 0 || *number > 1'000'000)
    return std::unexpected(in_quotes(text) + " is neither a partition number nor round_robin");
  return PartitionChoice{Kind::fixed, static_cast<int>(*number)};
}

bool balanced(std::string_view text) {
  std::string open;
  for (const char c : text) {
    if (c == '(' || c == '[' || c == '{') open += c;
    if (c != ')' && c != ']' && c != '}') continue;
    const char wanted = c == ')' ? '(' : c == ']' ? '[' : '{';
    if (open.empty() || open.back() != wanted) return false;
    open.pop_back();
  }
  return open.empty();
}

}  // namespace kafkasim::sim
