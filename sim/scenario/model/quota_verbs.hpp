// The verb that sets client quotas.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <array>
#include <cstddef>
#include <optional>

#include "core/base/client_quota.hpp"
#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

struct Quota final : Action {
  static constexpr Verb kVerb{.name = "quota", .weight = 90, .ok_when_done = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/quota", ValueKind::text, "",
       "Sets client quotas, like `kafka-configs.sh --alter`. Each broker enforces them separately. The value is a "
       "client id, `user NAME`, `default client` or `default user`. A client's id is the name of its producer, group "
       "or pipeline, or the `client.id` of a real client. Its user is its `principal`.",
       "{ at: 10s, quota: checkout, producer_byte_rate: 50KB/s }"},
      {"timeline/*/quota/client", ValueKind::text, "",
       "With a user. Limits the quota to this client id. `default` gives each client id of the user its own quota.",
       "checkout"},
      {"timeline/*/quota/producer_byte_rate", ValueKind::free_form, "",
       "The limit for produce requests: a rate, or a number of bytes per second. `none` removes the quota.", "50KB/s",
       "50KB/s"},
      {"timeline/*/quota/consumer_byte_rate", ValueKind::free_form, "",
       "The limit for fetch responses: a rate, or a number of bytes per second. `none` removes the quota.", "1MB/s",
       "1MB/s"},
      {"timeline/*/quota/request_percentage", ValueKind::free_form, "",
       "The limit for the time of network and I/O threads. 100 is one thread. `none` removes the quota.", "50", "50"},
      {"timeline/*/quota/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  QuotaEntity entity;
  std::array<std::optional<std::int64_t>, kQuotaTypes> limits;  // by QuotaType, per second; kUnlimited removes one

  std::string_view needs_history(const Scenario& scenario) const override {
    return scenario.rules.throttled_response_is_immediate ? "" : "a broker holds the fetch responses that it throttles";
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

inline constexpr VerbList<Quota> kQuotaVerbs;

}  // namespace kafkasim::sim::verbs
