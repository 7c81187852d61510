// The errors that librdkafka's consumer raises itself. It reports an error of a broker by the name of its code.
#pragma once

#include <string_view>

namespace kafkasim::core::consumer::librdkafka_error {

inline constexpr std::string_view kAssignmentLost = "_ASSIGNMENT_LOST";
inline constexpr std::string_view kAutoOffsetReset = "_AUTO_OFFSET_RESET";
inline constexpr std::string_view kFatal = "_FATAL";
inline constexpr std::string_view kLogTruncation = "_LOG_TRUNCATION";
inline constexpr std::string_view kMaxPollExceeded = "_MAX_POLL_EXCEEDED";
inline constexpr std::string_view kNoOffset = "_NO_OFFSET";
inline constexpr std::string_view kTimedOut = "_TIMED_OUT";
inline constexpr std::string_view kTransport = "_TRANSPORT";
inline constexpr std::string_view kUnknownGroup = "_UNKNOWN_GROUP";
inline constexpr std::string_view kUnknownPartition = "_UNKNOWN_PARTITION";
inline constexpr std::string_view kWaitCoordinator = "_WAIT_COORD";

}  // namespace kafkasim::core::consumer::librdkafka_error
