#include "sim/scenario/sections/operations/read_compression.hpp"

#include <algorithm>
#include <cmath>

#include "core/protocol/record_size.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/java_double.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

std::optional<PayloadKind> payload_kind_of(std::string_view text) {
  constexpr double kLargestFactor = 500;
  text = trimmed(text);
  if (text == "json") return PayloadKind::json;
  if (text == "log") return PayloadKind::log;
  if (text == "random") return PayloadKind::random;
  const double factor = text.ends_with('x') ? read_java_double(text.substr(0, text.size() - 1)).value_or(0) : 0;
  if (std::isnan(factor) || factor < 1 || factor > kLargestFactor) return std::nullopt;
  return static_cast<PayloadKind>(std::lround(factor * kLeastRatio));
}

// KIND, or KIND then KIND at TIME.
std::optional<PayloadPlan> payload_plan_of(std::string_view text) {
  constexpr std::string_view kThen = " then ", kAt = " at ";
  const std::size_t then = text.find(kThen);
  const auto first = payload_kind_of(text.substr(0, then));
  if (!first) return std::nullopt;
  if (then == std::string_view::npos) return PayloadPlan{.first = *first};
  text.remove_prefix(then + kThen.size());
  const std::size_t at = text.find(kAt);
  if (at == std::string_view::npos) return std::nullopt;
  const auto second = payload_kind_of(text.substr(0, at));
  const auto time = read_duration(trimmed(text.substr(at + kAt.size())));
  if (!second || !time) return std::nullopt;
  return PayloadPlan{*first, *second, kStart + *time};
}

// A header has its key, its value and their two lengths. The count of the headers grows beyond one byte from 64 on.
std::int64_t read_header_bytes(Context& context, const Node& headers) {
  constexpr std::int64_t kLargestHeader = 1 << 30;
  std::int64_t bytes = varint_bytes(std::ssize(headers.fields)) - 1;
  for (const Field& header : headers.fields) {
    const auto size = read_size(header.value.text);
    if (!size || *size > kLargestHeader) {
      context.error(header.value.place, "a header needs the size of its value, from 0B to 1GiB, such as 55B");
      continue;
    }
    bytes += varint_bytes(std::ssize(header.key)) + std::ssize(header.key) + varint_bytes(*size) + *size;
  }
  return bytes;
}

}  // namespace

void read_record_contents(Context& context, const SectionReader& section, ProducerSpec& producer) {
  if (const Node* headers = section.map("headers")) producer.header_bytes = read_header_bytes(context, *headers);
  const Node* node = section.text("payload");
  if (node == nullptr) return;
  producer.has_payload = true;
  if (const auto plan = payload_plan_of(node->text))
    producer.config.payload = *plan;
  else
    context.error(node->place,
                  "'payload' must be json, log, random or a compression factor from 1x to 500x; write "
                  "'json then random at 10s' to change it during the run");
}

bool sets_a_codec(const Node& node) {
  return std::ranges::any_of(node.items, sets_a_codec) || std::ranges::any_of(node.fields, [](const Field& field) {
           return field.key == "compression.type" || field.key == "compression.codec" || sets_a_codec(field.value);
         });
}

}  // namespace kafkasim::sim
