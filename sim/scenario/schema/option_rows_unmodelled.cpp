// clang-format off
// Keys and verbs that the reader recognizes only to report that they are not modelled.
#include "sim/scenario/schema/option_rows.hpp"

namespace kafkasim::sim {

namespace {

constexpr std::int64_t kNoLimit = std::numeric_limits<std::int64_t>::max();

constexpr Option unmodelled(std::string_view path, std::string_view doc = "") {
  return {path, ValueKind::free_form, "", doc, "", "", 0, kNoLimit, false};
}

constexpr Option kUnmodelledRows[] = {
    unmodelled("cluster/features/group.version", "The feature level of the consumer group protocol (KIP-848)."),
    unmodelled("cluster/features/share.version", "The feature level of share groups (KIP-932)."),
    unmodelled("cluster/features/kraft.version", "The feature level of the KRaft quorum."),
    unmodelled("cluster/features/streams.version", "The feature level of Streams groups."),
};

}  // namespace

std::span<const Option> unmodelled_options() { return kUnmodelledRows; }

}  // namespace kafkasim::sim
