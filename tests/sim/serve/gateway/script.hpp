// A real application that sends one request at a time to broker 1.
#pragma once

#include "sim/api/run.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/scripted_client.hpp"

namespace kafkasim::sim::wire {

inline ErrorCode error_in(const Data& data) { return static_cast<ErrorCode>(data["error"].number()); }
inline ErrorCode first_error(const Data* response, std::string_view list) {
  REQUIRE(response != nullptr);
  return error_in(*(*response)[list].begin());
}

// Broker 1 leads t-0 and t-1, and coordinates all groups and transactions.
class Script {
 public:
  explicit Script(const std::string& timeline = "", bool has_witness = false, const std::string& application = "app")
      : client{
            testing::load_text(
                "name: script\noutside: { " + application +
                ": { groups: [g] } }\n"
                "topics: { t: { assignment: [[1, 2, 3], [1, 2, 3]] }, __consumer_offsets: { assignment: [[1, 2]] },\n"
                "  __transaction_state: { assignment: [[1, 2, 3]] } }\n" +
                timeline)
                .front(),
            has_witness} {}

  // It connects again if the connection has ended. The response is valid until the next request.
  const Data* ask(int key, int version, const std::function<void(Data&)>& fill, std::size_t slot = 0) {
    if (!client.open.contains(connections_[slot])) connections_[slot] = client.connect(0);
    Data request{find_api(key)->request};
    fill(request);
    const std::size_t before = client.replies.size();
    client.send(connections_[slot], *find_api(key), version, request);
    client.wait(100ms);
    return client.replies.size() > before ? &client.replies.back().data : nullptr;
  }

  static Data& partition_in(Data& request) { return request.add("topics").set_text("name", "t").add("partitions"); }

  void produce(const std::string& batch, int acks = -1, std::size_t slot = 0) {
    ask(
        0, 9,
        [&](Data& request) { partition_in(request.set("acks", acks).set("timeout", 1000)).set_text("records", batch); },
        slot);
  }
  // It gets the rest of one batch.
  void fetch(std::int64_t offset, std::size_t slot = 0) {
    const auto fill = [&](Data& request) {
      partition_in(request.set("max_bytes", 1)).set("offset", offset).set("max_bytes", 1);
    };
    ask(1, 11, fill, slot);
  }
  void commit(std::int64_t offset, const std::string& group = "g", const std::string& metadata = "") {
    ask(8, 7, [&](Data& request) {
      partition_in(request.set_text("group", group).set("generation", -1))
          .set("offset", offset)
          .set_text("metadata", metadata);
    });
  }
  // The offset of g for t-0, and its metadata.
  std::pair<std::int64_t, std::string> committed() {
    ask(9, 7, [](Data& request) {
      request.set_text("group", "g").add("topics").set_text("name", "t").push("partitions", 0);
    });
    return {last_partition()["offset"].number(), last_partition()["metadata"].text()};
  }
  // The first one in the latest response.
  const Data& last_partition() const { return *(*client.replies.back().data["topics"].begin())["partitions"].begin(); }
  ErrorCode partition_error() const { return error_in(last_partition()); }
  void authenticate(const std::string& user) {
    client.hand_in({.kind = Input::Kind::authenticated, .connection = connections_[0], .bytes = user});
  }
  const Data* ask_to_join(Duration poll_interval = 60s) {
    return ask(11, 3, [&](Data& request) {
      request.set_text("group", "g").set_text("protocol_type", "consumer").set("session_timeout", 30'000);
      request.set("rebalance_timeout", poll_interval / 1ms).add("protocols").set_text("name", "range");
    });
  }
  // Becomes the only member of g, with t-0. Returns its member id.
  std::string join(Duration poll_interval) {
    const Data* joined = ask_to_join(poll_interval);
    std::string member = (*joined)["member"].text(), bytes(2, '\0');
    generation = (*joined)["generation"].number();
    Data assignment{assignment_layout()};
    assignment.add("topics").set_text("name", "t").push("partitions", 0);
    assignment.write(bytes, {});
    ask(14, 3, [&](Data& request) {
      request.set_text("group", "g").set_text("member", member).set("generation", generation);
      request.add("assignments").set_text("member", member).set_text("assignment", bytes);
    });
    return member;
  }
  void disconnect(std::size_t slot) { client.disconnect(connections_[slot]); }

  Result verdict() {
    Result result = *run_scenario(client.finish(), {});
    CHECK(result.events_fingerprint == client.simulation().fingerprint().hex());
    return result;
  }

  testing::ScriptedClient client;
  std::int64_t generation = -1;  // of the latest join()

 private:
  std::map<std::size_t, std::int32_t> connections_;  // by slot
};

}  // namespace kafkasim::sim::wire
