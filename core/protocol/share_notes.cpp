#include "core/protocol/share_notes.hpp"

#include <cstddef>

namespace kafkasim {

std::string_view name(AcknowledgeType type) {
  constexpr std::string_view kNames[] = {"gap", "accept", "release", "reject", "renew"};
  return kNames[static_cast<std::size_t>(type)];
}

std::string_view name(ShareRecordState state) {
  constexpr std::string_view kNames[] = {"available", "acquired", "acknowledged", "archived"};
  return kNames[static_cast<std::size_t>(state)];
}

std::string_view name(ShareCause cause) {
  constexpr std::string_view kNames[] = {"fetched",  "renewed",      "accepted",       "rejected",
                                         "released", "lock_expired", "session_closed", "connection_closed",
                                         "gap",      "aborted",      "compacted",      "deleted"};
  return kNames[static_cast<std::size_t>(cause)];
}

std::string_view name(ShareGroupChanged::Reason reason) {
  constexpr std::string_view kNames[] = {"joined",   "left",        "session_expired", "subscription",
                                         "metadata", "initialized", "assigned",        "loaded"};
  return kNames[static_cast<std::size_t>(reason)];
}

std::string_view name(ShareAssignmentChanged::Reason reason) {
  constexpr std::string_view kNames[] = {"assigned", "fenced", "poll_interval_exceeded", "left"};
  return kNames[static_cast<std::size_t>(reason)];
}

}  // namespace kafkasim
