// producer.jsonl, kind "sender": which cases are not judged, and what the adapter reads of the others.
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>

#include "tests/golden/producer_parts.hpp"

namespace kafkasim::golden {

const Json& inner(const Json& event) {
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

/// Whatever their epochs.
bool same_leaders(const Json& some, const Json& others) {
  if (some.size() != others.size()) return false;
  for (const auto& [name, leader] : some.items())
    if (!others.contains(name) || std::stoi(leader.get<std::string>()) != std::stoi(others.at(name).get<std::string>()))
      return false;
  return true;
}

/// The produce requests of a case, in flight by node.
class Flights {
 public:
  explicit Flights(const Json& golden_case) {
    for (const Json& event : golden_case.at("events")) {
      now_ = integer(event.at("t"));
      if (event.at("op") == "disconnect") broken_.insert(event.at("node").get<std::string>());
      if (event.at("op") != "run_once") continue;
      for (const Json& one : inner(event)) see(one);
      for (const std::string& node : std::exchange(broken_, {})) cross_ |= !flights_[node].empty();
    }
  }
  /// An answer comes before that to an older request of its connection, or without some of its partitions.
  bool cross() const { return cross_; }
  std::size_t most() const { return most_; }

 private:
  struct Flight {
    std::set<std::string> partitions;
    std::vector<Json> batches;
  };

  void see(const Json& one) {
    if (one.at("op") == "disconnect") broken_.insert(one.at("node").get<std::string>());
    if (one.at("op") == "send_produce") {
      std::vector<Flight>& sent = flights_[std::to_string(integer(one.at("node")))];
      Flight& flight = sent.emplace_back();
      for (const Json& batch : one.at("batches")) {
        flight.partitions.insert(batch.at("tp").get<std::string>());
        flight.batches.push_back(dated(batch));
      }
      most_ = std::max(most_, sent.size());
    }
    if (one.at("op") == "receive" && one.at("api") == "Produce") answer(one);
  }
  void answer(const Json& one) {
    for (auto& [node, sent] : flights_) {
      if (sent.empty() || !answers(one, node, sent.front())) continue;
      sent.erase(sent.begin());
      return;
    }
    cross_ = true;
  }
  bool answers(const Json& one, const std::string& node, const Flight& flight) const {
    if (one.contains("disconnected")) {
      if (!broken_.contains(node)) return false;
    } else {
      std::set<std::string> partitions;
      for (const auto& [name, unused] : one.at("partitions").items()) partitions.insert(name);
      if (partitions != flight.partitions) return false;
    }
    const Json& effects = inner(one);  // none for what expired before
    return std::all_of(effects.begin(), effects.end(), [&](const Json& effect) {
      if (!effect.contains("batch")) return true;
      const Json batch = dated(effect.at("batch"));
      return std::any_of(flight.batches.begin(), flight.batches.end(),
                         [&](const Json& sent) { return is_same(sent, batch); });
    });
  }
  Json dated(Json batch) const {
    batch["created"] = now_ - integer(batch.at("age_ms"));
    batch.erase("age_ms");
    return batch;
  }
  /// A new epoch numbers batches anew, also in flight.
  static bool is_same(Json sent, const Json& batch) {
    if (sent.contains("epoch") && batch.contains("epoch") && sent.at("epoch") != batch.at("epoch")) {
      sent["epoch"] = batch.at("epoch");
      sent["seq"] = batch.at("seq");
    }
    return sent == batch;
  }

  std::int64_t now_ = 0;
  std::map<std::string, std::vector<Flight>> flights_;  // oldest first
  std::set<std::string> broken_;
  std::size_t most_ = 0;
  bool cross_ = false;
};

}  // namespace

bool of_a_transaction(const Json& golden_case) {
  if (!is_sender(golden_case) || !golden_case.at("config").contains("transaction_manager")) return false;
  return !golden_case.at("config").at("transaction_manager").at("transactional_id").is_null();
}

bool steps_no_sender(const Json& golden_case) {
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
    for (const Json& one : inner(event))
      if (one.at("op") == "append" || one.at("op") == "run_once" || one.contains("throws")) return true;
  }
  return false;
}

bool answers_nobody(const Json& golden_case) {
  return is_sender(golden_case) && golden_case.at("config").at("sender").at("acks") == 0;
}

bool metadata_changes(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  bool ran = false;
  const Json& leaders = leaders_of(golden_case);
  for (const Json& event : golden_case.at("events")) {
    ran |= event.at("op") == "run_once";
    if (ran && event.at("op") == "metadata_update" && event.at("partitions") != leaders) return true;
    for (const Json& one : inner(event))
      if (one.at("op") == "metadata" && !same_leaders(one.at("leaders"), leaders)) return true;
  }
  return false;
}

bool answers_cross(const Json& golden_case) { return is_sender(golden_case) && Flights{golden_case}.cross(); }

bool sends_before_reading(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  return Flights{golden_case}.most() > (golden_case.at("config").at("sender").at("max_in_flight_one") == true ? 1 : 5);
}

bool expires_before_others(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  std::optional<std::int64_t> expired;  // in the round before
  for (const Json& event : golden_case.at("events")) {
    if (event.at("op") != "run_once") continue;
    const std::int64_t now = integer(event.at("t"));
    const std::optional<std::int64_t> before = std::exchange(expired, std::nullopt);
    for (const Json& one : inner(event)) {
      if (one.at("op") == "batch_done") expired = now;
      if (one.at("op") != "send_produce" || !before) continue;
      for (const Json& batch : one.at("batches"))
        if (now - integer(batch.at("age_ms")) <= *before) return true;
    }
  }
  return false;
}

bool has_unknown_errors(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  for (const Json& event : golden_case.at("events"))
    for (const Json& one : inner(event)) {
      const Json partitions = one.value("partitions", Json::object());  // items() only refers to it
      for (const auto& [name, told] : partitions.items())
        if (ErrorCode error{}; !parse_error_code(told.at("error").get<std::string>(), error) ||
                               error == ErrorCode::CLUSTER_AUTHORIZATION_FAILED)
          return true;
    }
  return false;
}

bool sends_old_format(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  constexpr std::int64_t kHeader = 61;  // of a batch of format 2
  for (const Json& event : golden_case.at("events"))
    for (const Json& one : inner(event))
      for (const Json& batch : one.value("batches", Json::array()))
        if (integer(batch.at("bytes")) < kHeader) return true;
  return false;
}

bool breaks_between(const Json& golden_case) {
  if (!is_sender(golden_case)) return false;
  std::string broken;
  for (const Json& event : golden_case.at("events")) {
    if (event.at("op") == "disconnect") broken = event.at("node").get<std::string>();
    if (event.at("op") != "run_once") continue;
    for (const Json& one : inner(event))
      if (!broken.empty() && (one.at("op") == "batch_done" ||  // expired: it could not be sent
                              (one.at("op") == "send_produce" && std::to_string(integer(one.at("node"))) == broken)))
        return true;
    broken.clear();
  }
  return false;
}

}  // namespace kafkasim::golden
