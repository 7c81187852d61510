// librdkafka's `cooperative-sticky` assignor (L-48).
#include <algorithm>
#include <random>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/group/assignor/assignor.hpp"
#include "core/group/assignor/assignor_order.hpp"
#include "tests/support/catch.hpp"

namespace librdkafka_sticky_test {

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

/// A group whose members and topics have names of one letter.
struct Group {
  /// "A=bc" lets A join with the topics b and c, or changes its subscription. "-A" lets A leave.
  void apply(const std::string& changes) {
    std::istringstream stream{changes};
    for (std::string change; stream >> change;) {
      const bool leaves = change[0] == '-';
      const std::string id = change.substr(leaves ? 1 : 0, 1);
      auto member = members.begin();
      while (member != members.end() && member->member_id < id) ++member;
      if (member == members.end() || member->member_id != id) member = members.insert(member, {id, "", {}});
      member->subscription.clear();
      for (const char topic : change.substr(2)) member->subscription.emplace_back(topic - 'a');
      // The client revokes the topics that it no longer subscribes to before it joins.
      std::erase_if(member->owned, [&](TopicPartition tp) { return !subscribes(*member, tp.topic); });
      if (leaves) members.erase(member);
    }
  }

  /// Rebalances until no member revokes a partition. No round may assign what another member still owns.
  void settle() {
    bool revoked = true;
    for (int round = 0; revoked; ++round) {
      REQUIRE(round < 10);
      revoked = false;
      const GroupAssignment result = assign_librdkafka_sticky(members, topics);
      for (std::size_t i = 0; i < members.size(); ++i) {
        for (const TopicPartition tp : result[i].second) REQUIRE((owner(tp) == nullptr || owner(tp) == &members[i]));
        for (const TopicPartition tp : members[i].owned) revoked = revoked || !has(result[i].second, tp);
      }
      for (std::size_t i = 0; i < members.size(); ++i) members[i].owned = result[i].second;
    }
  }

  static bool has(const Assignment& partitions, TopicPartition tp) { return std::ranges::contains(partitions, tp); }

  const AssignorMember* owner(TopicPartition tp) const {
    for (const AssignorMember& member : members)
      if (has(member.owned, tp)) return &member;
    return nullptr;
  }

  /// "A:b0c2 B:" means that A owns b-0 and c-2, and that B owns nothing.
  std::string assignment() const {
    std::vector<std::string> texts;
    for (const AssignorMember& member : members) {
      std::string& text = texts.emplace_back(member.member_id + ":");
      for (const AssignorTopic& topic : topics)
        for (std::int32_t i = 0; i < topic.partitions; ++i)
          if (has(member.owned, {topic.id, i})) text += topic.name + std::to_string(i);
    }
    return fmt::to_string(fmt::join(texts, " "));
  }

  std::vector<AssignorTopic> topics{{TopicId{0}, "a", 4}, {TopicId{1}, "b", 4}, {TopicId{2}, "c", 3},
                                    {TopicId{3}, "d", 7}, {TopicId{4}, "e", 1}, {TopicId{5}, "f", 10}};
  std::vector<AssignorMember> members;  // sorted by id
};

struct Step {
  const char* changes;
  const char* assignment;
};

// Each row is one group of librdkafka 2.16.0 against `kafkasim serve`, with its stable assignment after each change.
// A member's name was its client.id, with which its member id starts.
const std::initializer_list<std::initializer_list<Step>> kObserved = {
    {{"A=ab", "A:a0a1a2a3b0b1b2b3"},
     {"B=ab", "A:b0b1b2b3 B:a0a1a2a3"},
     {"C=ab", "A:b1b2b3 B:a1a2a3 C:a0b0"},
     {"-A", "B:a1a2a3b2 C:a0b0b1b3"}},
    {{"B=ab", "B:a0a1a2a3b0b1b2b3"},
     {"A=ab", "A:a0a1a2a3 B:b0b1b2b3"},
     {"C=ab", "A:a1a2a3 B:b1b2b3 C:a0b0"},
     {"-B", "A:a1a2a3b2 C:a0b0b1b3"}},
    {{"A=f", "A:f0f1f2f3f4f5f6f7f8f9"},
     {"B=f", "A:f5f6f7f8f9 B:f0f1f2f3f4"},
     {"C=f", "A:f6f7f8f9 B:f2f3f4 C:f0f1f5"},
     {"D=f", "A:f7f8f9 B:f2f3f4 C:f1f5 D:f0f6"},
     {"-B", "A:f2f7f8f9 C:f1f4f5 D:f0f3f6"}},
    {{"C=d", "C:d0d1d2d3d4d5d6"},
     {"B=d", "B:d0d1d2 C:d3d4d5d6"},
     {"A=d", "A:d3d4 B:d0d1d2 C:d5d6"},
     {"-C", "A:d3d4d5d6 B:d0d1d2"}},
    {{"A=f B=f C=f", "A:f0f3f6f9 B:f1f4f7 C:f2f5f8"},
     {"-A", "B:f1f3f4f7f9 C:f0f2f5f6f8"},
     {"D=f", "B:f3f4f7f9 C:f5f6f8 D:f0f1f2"}},
    {{"A=ab B=ab", "A:a0a2b0b2 B:a1a3b1b3"}, {"C=ab", "A:a2b0b2 B:a3b1b3 C:a0a1"}, {"-B", "A:a2b0b1b2 C:a0a1a3b3"}},
    {{"A=abc B=abc C=abc", "A:a0a3b2c1 B:a1b0b3c2 C:a2b1c0"},
     {"D=abc", "A:a3b2c1 B:b0b3c2 C:a2b1c0 D:a0a1"},
     {"-A", "B:b0b2b3c2 C:a2a3b1c0 D:a0a1c1"},
     {"-C", "B:a2b0b1b2b3c2 D:a0a1a3c0c1"}},
    {{"A=cd", "A:c0c1c2d0d1d2d3d4d5d6"},
     {"B=cd C=cd", "A:d3d4d5d6 B:c1d0d2 C:c0c2d1"},
     {"D=cd", "A:d4d5d6 B:c1d0d2 C:c2d1 D:c0d3"},
     {"-B", "A:c1d4d5d6 C:c2d1d2 D:c0d0d3"}},
    {{"A=c", "A:c0c1c2"},
     {"B=c", "A:c1c2 B:c0"},
     {"C=c", "A:c2 B:c0 C:c1"},
     {"D=c", "A:c2 B:c0 C:c1 D:"},
     {"-A", "B:c0 C:c1 D:c2"}},
    {{"A=ce B=ce C=ce D=ce E=ce", "A:c0 B:c1 C:c2 D:e0 E:"}, {"-B", "A:c0 C:c2 D:e0 E:c1"}, {"-A", "C:c0c2 D:e0 E:c1"}},
    {{"A=ba", "A:a0a1a2a3b0b1b2b3"}, {"B=ba C=ba", "A:b1b2b3 B:a0a2b0 C:a1a3"}, {"-A", "B:a0a2b0b2 C:a1a3b1b3"}},
    {{"A=fda B=fda", "A:a0a2d0d2d4d6f1f3f5f7f9 B:a1a3d1d3d5f0f2f4f6f8"},
     {"C=fda D=fda", "A:d6f1f3f5f7f9 B:f0f2f4f6f8 C:a1a3d1d3d5 D:a0a2d0d2d4"},
     {"-B", "A:d6f1f3f4f5f7f9 C:a1a3d1d3d5f2f8 D:a0a2d0d2d4f0f6"}},
    {{"A=ab", "A:a0a1a2a3b0b1b2b3"},
     {"B=a", "A:b0b1b2b3 B:a0a1a2a3"},
     {"C=b", "A:a0b2b3 B:a1a2a3 C:b0b1"},
     {"-A", "B:a0a1a2a3 C:b0b1b2b3"}},
    {{"A=a", "A:a0a1a2a3"},
     {"B=ab", "A:a0a1a2a3 B:b0b1b2b3"},
     {"C=abc", "A:a0a1a2a3 B:b0b1b2b3 C:c0c1c2"},
     {"-B", "A:a0a1a2a3 C:b0b1b2b3c0c1c2"}},
    {{"A=e B=ce C=cde", "A:e0 B:c0c1c2 C:d0d1d2d3d4d5d6"},
     {"D=d", "A:e0 B:c0c1c2 C:d3d4d5d6 D:d0d1d2"},
     {"-C", "A:e0 B:c0c1c2 D:d0d1d2d3d4d5d6"}},
    {{"A=ad B=df C=af", "A:a0a1a2d0d2d4d6 B:d1d3d5f2f4f6f8 C:a3f0f1f3f5f7f9"},
     {"D=adf", "A:d0d1d2d4d6 B:d5f2f4f6f8 C:f0f1f3f5f7f9 D:a0a1a2a3d3"},
     {"-A", "B:d0d2d5d6f4f6f8 C:f0f1f2f3f5f7f9 D:a0a1a2a3d1d3d4"}},
    {{"A=f", "A:f0f1f2f3f4f5f6f7f8f9"}, {"B=c", "A:f0f1f2f3f4f5f6f7f8f9 B:c0c1c2"}},
    {{"A=abcd", "A:a0a1a2a3b0b1b2b3c0c1c2d0d1d2d3d4d5d6"},
     {"B=cd", "A:a0a1a2a3b0b1b2b3d6 B:c0c1c2d0d1d2d3d4d5"},
     {"C=ab", "A:b1b2b3c0c1d6 B:c2d0d1d2d3d4d5 C:a0a1a2a3b0"},
     {"D=bc", "A:b3c0c1d0d6 B:d1d2d3d4d5 C:a0a1a2a3 D:b0b1b2c2"},
     {"-B", "A:d0d1d2d3d4d5d6 C:a0a1a2a3b0b3 D:b1b2c0c1c2"}},
    {{"A=ab B=ab", "A:a0a2b0b2 B:a1a3b1b3"}, {"A=a", "A:a0a1a2a3 B:b0b1b2b3"}, {"A=ab", "A:a0a1a2a3 B:b0b1b2b3"}},
    {{"A=d B=d C=d", "A:d0d3d6 B:d1d4 C:d2d5"},
     {"B=cd", "A:d0d3d6 B:c0c1c2d4 C:d1d2d5"},
     {"A=cd", "A:d0d3d6 B:c0c1c2d4 C:d1d2d5"},
     {"C=cd", "A:d0d3d6 B:c0c1c2d4 C:d1d2d5"}},
    {{"A=df B=df C=e", "A:d0d2d4d6f1f3f5f7f9 B:d1d3d5f0f2f4f6f8 C:e0"},
     {"D=df", "A:d6f1f3f5f7f9 B:d5f0f2f4f6f8 C:e0 D:d0d1d2d3d4"},
     {"-A", "B:d5f0f1f2f4f5f6f8f9 C:e0 D:d0d1d2d3d4d6f3f7"},
     {"-C", "B:d5f0f1f2f4f5f6f8f9 D:d0d1d2d3d4d6f3f7"}},
    {{"D=abf", "D:a0a1a2a3b0b1b2b3f0f1f2f3f4f5f6f7f8f9"},
     {"C=bf", "C:b0b1b2b3f0f1f2f3f4 D:a0a1a2a3f5f6f7f8f9"},
     {"B=f", "B:f0f1f2f3f5f6 C:b0b1b2b3f4f7 D:a0a1a2a3f8f9"},
     {"A=abf", "A:a0a1a2b0f0 B:f1f2f3f5f6 C:b2b3f4f7 D:a3b1f8f9"},
     {"-C", "A:a0a1a2b0b3f0 B:f1f2f3f4f5f6 D:a3b1b2f7f8f9"}},
    {{"A=af B=af", "A:a0a2f0f2f4f6f8 B:a1a3f1f3f5f7f9"},
     {"C=af", "A:f0f2f4f6f8 B:f1f3f5f7f9 C:a0a1a2a3"},
     {"A=f", "A:f0f2f4f6f8 B:f1f3f5f7f9 C:a0a1a2a3"},
     {"B=a", "A:f3f4f6f7f8 B:a0a1a2a3 C:f0f1f2f5f9"}},
    {{"A=cd B=cd C=cd", "A:c0d0d3d6 B:c1d1d4 C:c2d2d5"}, {"-A", "B:c1d0d1d4d6 C:c0c2d2d3d5"}},
    {{"A=dc B=dc C=dc", "A:c0d0d3d6 B:c1d1d4 C:c2d2d5"}, {"-A", "B:c1d0d1d4d6 C:c0c2d2d3d5"}},
};

/// Every subscribed partition has one owner. It subscribes, and has at most one partition more than any subscriber.
void require_valid_and_balanced(const Group& group) {
  std::size_t partitions = 0;
  for (const AssignorTopic* topic : subscribed_topics(group.members, group.topics))
    for (std::int32_t i = 0; i < topic->partitions; ++i, ++partitions) {
      const AssignorMember* owner = group.owner({topic->id, i});
      REQUIRE((owner != nullptr && subscribes(*owner, topic->id)));
      for (const AssignorMember& other : group.members)
        if (subscribes(other, topic->id)) REQUIRE(owner->owned.size() <= other.owned.size() + 1);
    }
  std::size_t owned = 0;
  for (const AssignorMember& member : group.members) owned += member.owned.size();
  REQUIRE(owned == partitions);
}

}  // namespace

TEST_CASE("librdkafka's cooperative-sticky gives the assignments of the real library (L-48)") {
  for (const auto& steps : kObserved) {
    Group group;
    for (const Step& step : steps) {
      INFO(group.assignment() << ", then " << step.changes);
      group.apply(step.changes);
      group.settle();
      CHECK(group.assignment() == step.assignment);
    }
  }
}

TEST_CASE("librdkafka's cooperative-sticky is valid, balanced and stable after random changes (L-48)") {
  for (unsigned seed = 1; seed <= 100; ++seed) {
    std::mt19937 random{seed};
    const bool equal_subscriptions = seed % 2 == 0;
    Group group;
    for (AssignorTopic& topic : group.topics) topic.partitions = static_cast<std::int32_t>(random() % 8);
    for (int step = 0; step < 12; ++step) {
      const std::string id(1, static_cast<char>('A' + random() % 7));
      std::string change = id + "=";
      for (const AssignorTopic& topic : group.topics)
        if (equal_subscriptions || random() % 2 == 0) change += topic.name;
      if (random() % 4 == 0) change = "-" + id;
      INFO("seed " << seed << ": " << group.assignment() << ", then " << change);
      group.apply(change);
      group.settle();
      require_valid_and_balanced(group);
      const std::string before = group.assignment();
      group.settle();
      REQUIRE(group.assignment() == before);
    }
  }
}

}  // namespace librdkafka_sticky_test
