// The type of a finding, and the sentence that states it.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

enum class FindingType : std::uint8_t {
  none,
#define KAFKASIM_FINDING(name, id) name,
#include "sim/record/result/finding_types.inc"
#undef KAFKASIM_FINDING
};

/// The name in the JSON output, such as "write_outage".
std::string_view name(FindingType type);
/// Whether it is about a statistic of a producer's latency.
bool is_produce_latency(FindingType type);
/// Whether it is about a statistic of a group's latency, from send() to the delivery.
bool is_end_to_end_latency(FindingType type);

/// The type selects the message, so the two cannot disagree.
class FindingStatement : public Message {
 public:
  FindingStatement() = default;
  FindingStatement(FindingType type, std::initializer_list<MessageArgument> arguments = {});

  FindingType type() const { return type_; }
  /// Replaces the message by one that says the same in other words.
  void reword(const Message& wording) { Message::operator=(wording); }

 private:
  FindingType type_ = FindingType::none;
};

}  // namespace kafkasim::sim
