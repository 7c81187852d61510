// Implements MembershipHost for librdkafka.
#pragma once

#include <utility>

#include "core/client/consumer/librdkafka/librdkafka.hpp"

namespace kafkasim::core {

/// A temporary adapter that is valid for one turn. The background threads read the network and look for the coordinator
/// by themselves, so the membership's requests for that do nothing.
class Consumer::Librdkafka::Host final : public consumer::MembershipHost {
 public:
  Host(Consumer& self, Turn& current_turn)
      : MembershipHost{self.config_,   *self.catalogue_, self.group_,         self.client_id_, self.topics_,
                       self.matching_, self.metadata_,   self.subscriptions_, current_turn},
        self_{self} {}

  bool coordinator_unknown() override { return !coordinator_up(self_); }
  void look_for_coordinator() override {}
  void look_again_for_coordinator() override {}
  void give_up_coordinator() override { self_.mark_coordinator_unknown(false, turn); }
  void doubt_coordinator(ErrorCode error) override { self_.librdkafka_->doubt_coordinator(error); }
  void ask_coordinator(Request request, Duration timeout) override {
    self_.send_to_coordinator(std::move(request), timeout, {}, turn);
  }
  void read_network() override {}
  void write_network() override { self_.transport_.transmit(turn); }
  /// librdkafka commits after the callback, not before it (L-44).
  bool commit_positions() override { return false; }

 private:
  Consumer& self_;
};

}  // namespace kafkasim::core
