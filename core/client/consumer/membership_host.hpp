// Implements MembershipHost, the interface through which the group membership uses its consumer.
#pragma once

#include <utility>

#include "core/client/consumer.hpp"

namespace kafkasim::core {

/// A temporary adapter that is valid for one turn. MembershipHost in membership.hpp describes the functions.
class Consumer::ForMembership final : public consumer::MembershipHost {
 public:
  ForMembership(Consumer& self, Turn& current_turn)
      : MembershipHost{self.config_,   *self.catalogue_, self.group_,         self.client_id_, self.topics_,
                       self.matching_, self.metadata_,   self.subscriptions_, current_turn},
        self_{self} {}

  bool coordinator_unknown() override { return self_.coordinator_unknown(turn); }
  void look_for_coordinator() override { self_.lookup_coordinator(turn); }
  void look_again_for_coordinator() override {
    if (self_.lookup_.current != 0)
      self_.clear_lookup();
    else
      self_.lookup_coordinator(turn);
  }
  void give_up_coordinator() override { self_.mark_coordinator_unknown(false, turn); }
  void doubt_coordinator(ErrorCode error) override { self_.doubt_coordinator(error, turn); }
  void ask_coordinator(Request request, Duration timeout) override {
    self_.send_to_coordinator(std::move(request), timeout, {}, turn);
  }
  void read_network() override { self_.pump(turn); }
  void write_network() override { self_.transport_.transmit(turn); }
  bool commit_positions() override {
    return self_.commit_without_waiting(consumer::CommitPurpose::join_prepare, -1, self_.subscriptions_.all_consumed(),
                                        turn);
  }

 private:
  Consumer& self_;
};

}  // namespace kafkasim::core
