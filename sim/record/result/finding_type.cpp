#include "sim/record/result/finding_type.hpp"

namespace kafkasim::sim {
namespace {

constexpr struct {
  std::string_view name, message;
} kFindingTypes[] = {
    {"", ""},
#define KAFKASIM_FINDING(name, id) {#name, id},
#include "sim/record/result/finding_types.inc"
#undef KAFKASIM_FINDING
};

}  // namespace

std::string_view name(FindingType type) { return kFindingTypes[static_cast<std::size_t>(type)].name; }

bool is_produce_latency(FindingType type) {
  using enum FindingType;
  return type == produce_median || type == produce_p99 || type == produce_max;
}

bool is_end_to_end_latency(FindingType type) {
  using enum FindingType;
  return type == end_to_end_median || type == end_to_end_p99 || type == end_to_end_max;
}

FindingStatement::FindingStatement(FindingType type, std::initializer_list<MessageArgument> arguments)
    : Message{kFindingTypes[static_cast<std::size_t>(type)].message, arguments}, type_{type} {}

}  // namespace kafkasim::sim
