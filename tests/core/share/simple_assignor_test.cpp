#include "core/share/simple_assignor.hpp"
#include "core/base/id_map.hpp"

#include <algorithm>
#include <sstream>

#include "tests/support/catch.hpp"

namespace simple_assignor_test {

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

std::vector<std::vector<TopicPartition>> simple_targets(const std::vector<ShareMember>& members,
                                                        const IdMap<TopicId, std::int32_t>& partitions) {
  std::vector<const ShareMember*> pointers;
  for (const ShareMember& member : members) pointers.push_back(&member);
  return assign_simple(pointers, partitions);
}

// "ab:a0b1 a:" is a member that subscribes to a and b and has a-0 and b-1, and one that subscribes to a and has
// nothing.
std::string simple_assignment(const std::string& group, const IdMap<TopicId, std::int32_t>& partitions) {
  std::vector<ShareMember> members;
  std::istringstream words{group};
  for (std::string word; words >> word;) {
    ShareMember& member = members.emplace_back();
    std::size_t at = 0;
    for (; word[at] != ':'; ++at) member.subscription.emplace_back(word[at] - 'a');
    for (++at; at < word.size(); at += 2) member.target.push_back({TopicId{word[at] - 'a'}, word[at + 1] - '0'});
  }
  std::string text;
  for (const std::vector<TopicPartition>& target : simple_targets(members, partitions)) {
    text += '|';
    for (const TopicPartition tp : target)
      text += static_cast<char>('a' + tp.topic.value()) + std::to_string(tp.partition);
  }
  return text;
}

}  // namespace

TEST_CASE("the simple assignor shares partitions only if there are more members", "[share][assignor]") {
  struct Row {
    const char* group;
    std::int32_t partitions_of_a, partitions_of_b;
    const char* expected;
  };
  const Row rows[] = {
      {"a: a: a:", 3, 0, "|a0|a1|a2"},       {"a: a:", 1, 0, "|a0|a0"}, {"a: a:", 5, 0, "|a0a2a4|a1a3"},
      {"a: a: a:", 2, 0, "|a0a1|a0|a1"},     {"a: a:", 0, 0, "||"},  // no partition is initialized yet
      {"a:a2 a:a0 a:a1", 3, 0, "|a2|a0|a1"},                         // members keep their partitions
      {"a:a0a1a2a3 a:", 4, 0, "|a0a1|a2a3"},                         // a member joins
      {"a:a0 a:a0", 2, 0, "|a0|a1"},                                 // a partition is added
      {"ab: ab:", 1, 1, "|a0|b0"},                                   // equal subscriptions are balanced over all topics
      {"ab: a:", 1, 1, "|a0b0|a0"},                                  // different subscriptions are balanced by topic
      {"a:a0b0 b:", 1, 1, "|a0|b0"},                                 // a member has unsubscribed from b
  };
  for (const Row& row : rows) {
    INFO(row.group);
    CHECK(simple_assignment(row.group, {{TopicId{0}, row.partitions_of_a}, {TopicId{1}, row.partitions_of_b}}) ==
          row.expected);
  }
}

TEST_CASE("the simple assignor leaves no partition and no member out while members join and leave",
          "[share][assignor]") {
  for (std::int32_t partitions = 1; partitions <= 9; ++partitions) {
    std::vector<ShareMember> members;
    for (int step = 0; step < 39; ++step) {
      if (step < 20)
        members.insert(members.begin() + step / 2, ShareMember{"", {TopicId{0}}});
      else
        members.erase(members.begin() + step % std::ssize(members));
      const auto targets = simple_targets(members, {{TopicId{0}, partitions}});
      std::vector<std::int64_t> owners(static_cast<std::size_t>(partitions));
      for (std::size_t index = 0; index < members.size(); ++index) {
        members[index].target = targets[index];
        for (const TopicPartition tp : targets[index]) ++owners[static_cast<std::size_t>(tp.partition)];
      }
      INFO(partitions << " partitions, step " << step);
      CHECK(std::ranges::none_of(targets, [](const auto& target) { return target.empty(); }));
      CHECK(*std::ranges::min_element(owners) >= 1);
      CHECK(*std::ranges::max_element(owners) <= (std::ssize(members) + partitions - 1) / partitions);
    }
  }
}

}  // namespace simple_assignor_test
