// A quorum of voters alone, under random crashes, shutdowns, delays and cuts. Each seed checks Raft's guarantees.
#include "core/raft/voter.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "tests/chaos/draws.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace voter_test {

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

class QuorumFixture : public Choices {
 public:
  QuorumFixture(std::uint64_t seed, int size, const BrokerConfig& config) : draws_{seed}, config_{config} {
    for (int id = 1; id <= size; ++id) ids_.emplace_back(id);
    for (const NodeId id : ids_) nodes_[id].voter.emplace(id, ids_, config_, 2ms).form(MetadataImage{});
    for (const NodeId id : ids_) step(id, [](Voter& voter, Turn& turn) { voter.on_start(turn); });
  }

  std::uint64_t below(Choice /*what*/, std::uint64_t bound) override { return draws_.next() % bound; }

  /// Every voter that believes that it leads appends a record every 100 ms.
  void run_for(Duration time) {
    for (const Instant end = now_ + time; now_ < end;) {
      run_until(now_ + 100ms);
      for (const NodeId id : ids_)
        step(id, [this](Voter& voter, Turn& turn) {
          if (voter.leads()) voter.append({0, ProducerIdsRecord{++appended_}}, turn);
        });
    }
  }

  void random_fault() {
    const NodeId id = draws_.one_in(2) && !leaders.empty() ? leaders.rbegin()->second : draws_.of(ids_);
    const int kind = draws_.between(0, 7);
    if (kind == 0) crash(id);
    if (kind == 1) step(id, [](Voter& voter, Turn& turn) { voter.on_shutdown(turn); });
    if (kind == 2) isolate(id);
    if (kind == 3) cuts_.emplace(id, draws_.of(ids_));
    if (kind == 4) longest_delay_ms_ = draws_.of(std::vector<int>{1, 30, 400});
    if (kind == 5) cuts_.clear();
    if (kind >= 6) restart_all();
  }

  void isolate(NodeId id) {
    for (const NodeId other : ids_) cuts_.insert({{id, other}, {other, id}});
  }

  void heal() {
    cuts_.clear();
    longest_delay_ms_ = 1;
    restart_all();
  }

  const Voter& voter(NodeId id) const { return nodes_.at(id).voter.value(); }
  const std::vector<NodeId>& ids() const { return ids_; }

  std::map<std::int32_t, NodeId> leaders{{kFirstQuorumEpoch, NodeId{1}}};
  std::vector<QuorumEntry> committed;
  int truncations = 0;
  int violations = 0;

 private:
  struct Node {
    std::optional<Voter> voter;
    VoterDisk disk;
    Instant timer = kNever;
    std::int64_t checked = 0;                     // its entries before this offset were compared with `committed`
    std::map<ChannelId, std::uint32_t> channels;  // the open ones
  };
  struct Link {
    NodeId client, server;
    ChannelId channel = 0;
  };
  using Input = std::function<void(Voter&, Turn&)>;

  void run_until(Instant end) {
    while (true) {
      const auto first = std::ranges::min_element(
          nodes_, [](const auto& a, const auto& b) { return a.second.timer < b.second.timer; });
      const Instant arrival = messages_.empty() ? kNever : messages_.begin()->first;
      now_ = std::min({end, arrival, first->second.timer});
      if (now_ == arrival) {
        messages_.extract(messages_.begin()).mapped()();
      } else if (now_ == first->second.timer) {
        first->second.timer = kNever;
        step(first->first, [](Voter& voter, Turn& turn) { voter.on_timer(turn); });
      } else {
        return;
      }
    }
  }

  void step(NodeId id, const Input& input) {
    Node& node = nodes_.at(id);
    if (!node.voter) return;
    Outbox out;
    Turn turn{now_, now_, *this, out};
    input(*node.voter, turn);
    check(*node.voter, node.checked, id);
    for (const Effect& effect : out.effects()) perform(id, effect);
  }

  void check(const Voter& voter, std::int64_t& checked, NodeId id) {
    if (voter.role() == QuorumRole::leader && leaders.try_emplace(voter.election().epoch, id).first->second != id)
      ++violations;
    for (const QuorumEntry& entry : voter.log().read(checked, voter.high_watermark())) {
      if (checked == std::ssize(committed)) committed.push_back(entry);
      if (entry != committed[static_cast<std::size_t>(checked++)]) ++violations;
    }
  }

  void perform(NodeId id, const Effect& effect) {
    Node& node = nodes_.at(id);
    if (const auto* timer = get_if<SetTimer>(&effect)) {
      node.timer = timer->at;
    } else if (const auto* open = get_if<OpenChannel>(&effect)) {
      const auto connection = node.channels[open->channel] = static_cast<std::uint32_t>(links_.size());
      links_.push_back({id, open->peer, open->channel});
      to_client(connection, [channel = open->channel](Voter& voter, Turn& turn) { voter.on_connected(channel, turn); });
    } else if (const auto* close = get_if<CloseChannel>(&effect)) {
      node.channels.erase(close->channel);
    } else if (const auto* request = get_if<SendRequest>(&effect)) {
      const RequestToken token{node.channels.at(request->channel), request->correlation};
      const NodeId server = links_[token.connection].server;
      transmit(id, server, [this, server, token, body = request->request] {
        step(server, [&](Voter& voter, Turn& turn) {
          if (!voter.terminated()) voter.on_request(token, body, turn);
        });
      });
    } else if (const auto* reply = get_if<SendReply>(&effect)) {
      to_client(reply->to.connection,
                [channel = links_[reply->to.connection].channel, sent = *reply](Voter& voter, Turn& turn) {
                  voter.on_response(channel, sent.to.correlation, Response{sent.response}, turn);
                });
    } else if (const auto* note = get_if<Note>(&effect)) {
      truncations += holds_alternative<MetadataTruncated>(*note) ? 1 : 0;
    } else if (holds_alternative<Terminate>(effect)) {
      crash(id);
    }
  }

  void to_client(std::uint32_t connection, const Input& input) {
    const Link link = links_[connection];
    transmit(link.server, link.client, [this, link, connection, input] {
      const auto& channels = nodes_.at(link.client).channels;
      const auto open = channels.find(link.channel);
      if (open != channels.end() && open->second == connection) step(link.client, input);
    });
  }

  /// A cut loses the message, so the sender runs into a timeout.
  void transmit(NodeId from, NodeId to, std::function<void()> delivery) {
    if (!cuts_.contains({from, to}))
      messages_.emplace(now_ + 10us * draws_.between(1, 100 * longest_delay_ms_), std::move(delivery));
  }

  void crash(NodeId id) {
    Node& node = nodes_.at(id);
    if (node.voter) node = Node{std::nullopt, std::move(*node.voter).take_disk(), kNever, 0, {}};
  }

  /// A restarted voter does not know its high watermark, so its whole log is compared again.
  void restart_all() {
    for (const NodeId id : ids_) {
      Node& node = nodes_.at(id);
      if (node.voter) continue;
      node.voter.emplace(id, ids_, config_, 2ms).restore(std::move(node.disk), 0);
      step(id, [](Voter& voter, Turn& turn) { voter.on_start(turn); });
    }
  }

  chaos::Draws draws_;
  BrokerConfig config_;
  std::vector<NodeId> ids_;
  std::map<NodeId, Node> nodes_;
  std::vector<Link> links_;
  std::multimap<Instant, std::function<void()>> messages_;
  std::set<std::pair<NodeId, NodeId>> cuts_;
  Instant now_{};
  int longest_delay_ms_ = 1;
  std::int64_t appended_ = 0;
};

}  // namespace

TEST_CASE("a quorum has one leader per epoch and keeps every committed record", "[raft]") {
  int truncations = 0;
  const std::vector<std::uint64_t> seeds = sim::testing::seeds(20, 100);
  for (const std::uint64_t seed : seeds) {
    INFO("seed " << seed);
    BrokerConfig config;
    config.rules.quorum_pre_vote = seed % 3 != 0;
    config.rules.quorum_check = config.rules.quorum_leader_repeats_announcement = seed % 9 != 0;
    QuorumFixture quorum{seed, 2 + static_cast<int>(seed % 4), config};
    for (int fault = 0; fault < 25; ++fault) {
      quorum.random_fault();
      quorum.run_for(200ms * (1 + (static_cast<int>(seed % 15) + fault * 7) % 15));
    }
    quorum.run_for(6s);  // every shutdown ends
    const std::int64_t before = std::ssize(quorum.committed);
    quorum.heal();
    quorum.run_for(60s);
    CHECK(quorum.violations == 0);
    for (const NodeId id : quorum.ids()) CHECK(quorum.voter(id).high_watermark() > before);
    truncations += quorum.truncations;
  }
  CHECK(truncations > std::ssize(seeds) / 5);
}

TEST_CASE("an isolated voter forces an election only without pre-vote", "[raft]") {
  for (const bool pre_vote : {true, false}) {
    BrokerConfig config;
    config.rules.quorum_pre_vote = pre_vote;
    QuorumFixture quorum{1, 3, config};
    quorum.isolate(NodeId{3});
    quorum.run_for(20s);
    quorum.heal();
    quorum.run_for(60s);
    CHECK((quorum.leaders.size() == 1) == pre_vote);
  }
}

TEST_CASE("an isolated leader commits nothing, and resigns only with check-quorum", "[raft]") {
  for (const bool check_quorum : {true, false}) {
    BrokerConfig config;
    config.rules.quorum_check = check_quorum;
    QuorumFixture quorum{1, 3, config};
    quorum.isolate(NodeId{1});
    quorum.run_for(20s);
    CHECK(quorum.voter(NodeId{1}).high_watermark() == 0);
    CHECK(quorum.voter(NodeId{1}).leads() == !check_quorum);
    CHECK(quorum.leaders.size() == 2);
  }
}

}  // namespace voter_test
