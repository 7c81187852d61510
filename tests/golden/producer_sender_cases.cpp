// producer.jsonl, kind "sender": the predicates that select the skipped cases, and accessors for the other cases.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>

#include "tests/golden/producer_common.hpp"

namespace kafkasim::golden {

const Json& nested_events(const Json& event) {
  static const Json kNone = Json::array();
  return event.contains("events") ? event.at("events") : kNone;
}

const Json& leaders_of(const Json& golden_case) {
  const Json* last = nullptr;
  for (const Json& event : golden_case.at("events"))
    if (event.at("op") == "metadata_update") last = &event.at("partitions");
  if (last == nullptr) throw std::logic_error{"no metadata"};
  return *last;
}

namespace {

bool is_sender(const Json& golden_case) { return golden_case.at("kind") == "sender"; }

/// Whether both maps have the same leaders, ignoring leader epochs.
bool same_leaders(const Json& a, const Json& b) {
  if (a.size() != b.size()) return false;
  for (const auto& [name, leader] : a.items())
    if (!b.contains(name) || std::stoi(leader.get<std::string>()) != std::stoi(b.at(name).get<std::string>()))
      return false;
  return true;
}

/// Tracks the Produce requests of a case that are in flight to each node.
class InFlightTracker {
 public:
  explicit InFlightTracker(const Json& golden_case) {
    for (const Json& event : golden_case.at("events")) {
      now_ = integer(event.at("t"));
      if (event.at("op") == "disconnect") disconnected_.insert(event.at("node").get<std::string>());
      if (event.at("op") != "run_once") continue;
      for (const Json& nested : nested_events(event)) track(nested);
      for (const std::string& node : std::exchange(disconnected_, {})) out_of_order_ |= !in_flight_[node].empty();
    }
  }
  /// Whether a response overtakes an older one on its connection, or lacks some of its partitions.
  bool out_of_order() const { return out_of_order_; }
  std::size_t max_in_flight() const { return max_in_flight_; }

 private:
  struct InFlightRequest {
    std::set<std::string> partitions;
    std::vector<Json> batches;
  };

  void track(const Json& nested) {
    if (nested.at("op") == "disconnect") disconnected_.insert(nested.at("node").get<std::string>());
    if (nested.at("op") == "send_produce") {
      std::vector<InFlightRequest>& sent = in_flight_[std::to_string(integer(nested.at("node")))];
      InFlightRequest& request = sent.emplace_back();
      for (const Json& batch : nested.at("batches")) {
        request.partitions.insert(batch.at("tp").get<std::string>());
        request.batches.push_back(with_creation_time(batch));
      }
      max_in_flight_ = std::max(max_in_flight_, sent.size());
    }
    if (nested.at("op") == "receive" && nested.at("api") == "Produce") answer(nested);
  }
  void answer(const Json& nested) {
    for (auto& [node, sent] : in_flight_) {
      if (sent.empty() || !answers(nested, node, sent.front())) continue;
      sent.erase(sent.begin());
      return;
    }
    out_of_order_ = true;
  }
  bool answers(const Json& nested, const std::string& node, const InFlightRequest& request) const {
    if (nested.contains("disconnected")) {
      if (!disconnected_.contains(node)) return false;
    } else {
      std::set<std::string> partitions;
      for (const auto& [name, unused] : nested.at("partitions").items()) partitions.insert(name);
      if (partitions != request.partitions) return false;
    }
    const Json& effects = nested_events(nested);  // Batches that expired earlier have no events.
    return std::ranges::all_of(effects, [&](const Json& effect) {
      if (!effect.contains("batch")) return true;
      const Json batch = with_creation_time(effect.at("batch"));
      return std::ranges::any_of(request.batches, [&](const Json& sent) { return is_same(sent, batch); });
    });
  }
  Json with_creation_time(Json batch) const {
    batch["created"] = now_ - integer(batch.at("age_ms"));
    batch.erase("age_ms");
    return batch;
  }
  /// Ignores the new sequence number that a batch gets from an epoch bump, which also applies to batches in flight.
  static bool is_same(Json sent, const Json& batch) {
    if (sent.contains("epoch") && batch.contains("epoch") && sent.at("epoch") != batch.at("epoch")) {
      sent["epoch"] = batch.at("epoch");
      sent["seq"] = batch.at("seq");
    }
    return sent == batch;
  }

  std::int64_t now_ = 0;
  std::map<std::string, std::vector<InFlightRequest>> in_flight_;  // oldest first
  std::set<std::string> disconnected_;
  std::size_t max_in_flight_ = 0;
  bool out_of_order_ = false;
};

}  // namespace

bool is_transactional(const Json& golden_case) {
  if (!is_sender(golden_case) || !golden_case.at("config").contains("transaction_manager")) return false;
  return !golden_case.at("config").at("transaction_manager").at("transactional_id").is_null();
}

bool calls_sender_internals(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  static const std::set<std::string> kSteps{"append",
                                            "run_once",
                                            "disconnect",
                                            "end",
                                            "setup",
                                            "metadata_update",
                                            "new_sender",
                                            "new_accumulator",
                                            "new_transaction_manager",
                                            "broker_log_end",
                                            "broker_processed_before_disconnect"};
  bool begun = false;
  for (const Json& event : golden_case.at("events")) {
    const std::string op = event.at("op").get<std::string>();
    begun |= op == "append";
    if (!kSteps.contains(op) || (begun && op.starts_with("new_"))) return true;
    for (const Json& nested : nested_events(event))
      if (nested.at("op") == "append" || nested.at("op") == "run_once" || nested.contains("throws")) return true;
  }
  return false;
}

bool uses_acks_zero(const Json& golden_case) {
  return is_sender(golden_case) && golden_case.at("config").at("sender").at("acks") == 0;
}

bool metadata_changes(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  bool ran = false;
  const Json& leaders = leaders_of(golden_case);
  for (const Json& event : golden_case.at("events")) {
    ran |= event.at("op") == "run_once";
    if (ran && event.at("op") == "metadata_update" && event.at("partitions") != leaders) return true;
    for (const Json& nested : nested_events(event))
      if (nested.at("op") == "metadata" && !same_leaders(nested.at("leaders"), leaders)) return true;
  }
  return false;
}

bool has_out_of_order_responses(const Json& golden_case) {
  return is_sender(golden_case) && InFlightTracker{golden_case}.out_of_order();
}

bool sends_before_reading(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  return InFlightTracker{golden_case}.max_in_flight() >
         (golden_case.at("config").at("sender").at("max_in_flight_one") == true ? 1 : 5);
}

bool expires_before_others(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  std::optional<std::int64_t> expired;  // time of an expiry in the previous iteration
  for (const Json& event : golden_case.at("events")) {
    if (event.at("op") != "run_once") continue;
    const std::int64_t now = integer(event.at("t"));
    const std::optional<std::int64_t> before = std::exchange(expired, std::nullopt);
    for (const Json& nested : nested_events(event)) {
      if (nested.at("op") == "batch_done") expired = now;
      if (nested.at("op") != "send_produce" || !before) continue;
      for (const Json& batch : nested.at("batches"))
        if (now - integer(batch.at("age_ms")) <= *before) return true;
    }
  }
  return false;
}

bool has_unknown_errors(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  for (const Json& event : golden_case.at("events"))
    for (const Json& nested : nested_events(event)) {
      const Json partitions = nested.value("partitions", Json::object());  // items() does not keep a temporary alive.
      for (const auto& [name, result] : partitions.items())
        if (const auto error = parse_error_code(result.at("error").get<std::string>());
            !error || error == ErrorCode::CLUSTER_AUTHORIZATION_FAILED)
          return true;
    }
  return false;
}

bool sends_old_format(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  constexpr std::int64_t kHeader = 61;  // header size of a batch in message format 2
  for (const Json& event : golden_case.at("events"))
    for (const Json& nested : nested_events(event))
      for (const Json& batch : nested.value("batches", Json::array()))
        if (integer(batch.at("bytes")) < kHeader) return true;
  return false;
}

bool disconnects_between_iterations(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  std::string broken;
  for (const Json& event : golden_case.at("events")) {
    if (event.at("op") == "disconnect") broken = event.at("node").get<std::string>();
    if (event.at("op") != "run_once") continue;
    for (const Json& nested : nested_events(event))
      if (!broken.empty() &&
          (nested.at("op") == "batch_done" ||  // The batch expired unsent.
           (nested.at("op") == "send_produce" && std::to_string(integer(nested.at("node"))) == broken)))
        return true;
    broken.clear();
  }
  return false;
}

}  // namespace kafkasim::golden
