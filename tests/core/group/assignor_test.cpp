#include "core/group/assignor/assignor.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tests/support/catch.hpp"

namespace assignor_test {

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

struct Case {
  const char* topics;   // "t0:3 t1:3"
  const char* members;  // "C0(t0,t1) Z9/i0(t0)": member/instance(topics); "C0(t0)=t0-0,t0-2@1": had these since 1
  const char* result;   // "C0=t0-0,t0-1 C1="
};

std::vector<std::string> words(const std::string& text, char between) {
  std::vector<std::string> all;
  std::istringstream stream{text};
  for (std::string word; std::getline(stream, word, between);)
    if (!word.empty()) all.push_back(word);
  return all;
}

// Topics in the order given get ids in descending order: ids must not decide anything.
struct Group {
  explicit Group(const Case& given) {
    for (const std::string& word : words(given.topics, ' ')) {
      const std::string topic = word.substr(0, word.find(':'));
      ids[topic] = TopicId{100 - static_cast<std::int32_t>(ids.size())};
      names[ids[topic]] = topic;
      topics.push_back({ids[topic], topic, std::stoi(word.substr(word.find(':') + 1))});
    }
    for (const std::string& word : words(given.members, ' ')) {
      const std::size_t open = word.find('(');
      const std::size_t close = word.find(')');
      const std::size_t slash = word.substr(0, open).find('/');
      AssignorMember member{word.substr(0, std::min(slash, open)), "", {}};
      if (slash != std::string::npos) member.instance_id = word.substr(slash + 1, open - slash - 1);
      for (const std::string& topic : words(word.substr(open + 1, close - open - 1), ','))
        member.subscription.push_back(ids.contains(topic) ? ids.at(topic) : TopicId{7});
      if (const std::size_t at = word.find('@'); at != std::string::npos) {
        member.generation = Generation{std::stoi(word.substr(at + 1))};
        for (const std::string& tp : words(word.substr(close + 2, at - close - 2), ','))
          member.owned.push_back({ids.at(tp.substr(0, tp.find('-'))), std::stoi(tp.substr(tp.find('-') + 1))});
      }
      members.push_back(member);
    }
  }

  std::string assigned(const Assignor& assignor) const {
    std::vector<std::string> texts;
    for (const auto& [member, assignment] : assignor.assign(members, topics)) {
      std::vector<std::string> partitions;
      for (const auto& one : assignment) partitions.push_back(fmt::format("{}-{}", names.at(one.topic), one.partition));
      texts.push_back(fmt::format("{}={}", member, fmt::join(partitions, ",")));
    }
    return fmt::to_string(fmt::join(texts, " "));
  }

  std::map<std::string, TopicId> ids;
  std::map<TopicId, std::string> names;
  std::vector<AssignorTopic> topics;
  std::vector<AssignorMember> members;
};

std::string assigned(const Assignor& assignor, const Case& given) { return Group{given}.assigned(assignor); }

/// Brokers sit in these racks, in turn; partition i of all has its replicas on `copies` brokers from the i-th on.
void place(Group& group, int copies, const std::string& brokers, const std::string& members) {
  std::size_t next = 0;
  for (AssignorTopic& topic : group.topics)
    for (std::int32_t i = 0; i < topic.partitions; ++i, ++next) {
      std::vector<std::string>& racks = topic.racks.emplace_back();
      for (std::size_t copy = 0; copy < static_cast<std::size_t>(copies); ++copy)
        racks.emplace_back(1, brokers[(next + copy) % brokers.size()]);
    }
  for (std::size_t i = 0; i < members.size(); ++i)
    group.members[i].rack = members[i] == '-' ? "" : std::string(1, members[i]);
}

std::string sorted(const std::string& result) {
  std::vector<std::string> texts;
  for (const std::string& member : words(result, ' ')) {
    std::vector<std::string> list = words(member.substr(member.find('=') + 1), ',');
    std::sort(list.begin(), list.end());
    texts.push_back(fmt::format("{}{}", member.substr(0, member.find('=') + 1), fmt::join(list, ",")));
  }
  return fmt::to_string(fmt::join(texts, " "));
}

}  // namespace

TEST_CASE("range: contiguous runs per topic in member order (A-1, A-2)") {
  const Case cases[] = {
      {"t0:3 t1:3", "C0(t0,t1) C1(t0,t1)", "C0=t0-0,t0-1,t1-0,t1-1 C1=t0-2,t1-2"},
      {"t0:7", "C0(t0) C1(t0) C2(t0)", "C0=t0-0,t0-1,t0-2 C1=t0-3,t0-4 C2=t0-5,t0-6"},
      {"t0:2", "C0(t0) C1(t0) C2(t0)", "C0=t0-0 C1=t0-1 C2="},
      {"t0:3 t1:3", "C0(t0) C1(t0,t1) C2(t0)", "C0=t0-0 C1=t0-1,t1-0,t1-1,t1-2 C2=t0-2"},
      {"t0:3 t1:2", "C0(t0) C1(t0,t1) C2(t0)", "C0=t0-0 C1=t0-1,t1-0,t1-1 C2=t0-2"},
      {"t0:1 t1:1 t2:1 t3:1", "C0(t0,t1,t2,t3) C1(t0,t1,t2,t3)", "C0=t0-0,t1-0,t2-0,t3-0 C1="},
      {"t0:3 t1:3", "Z9/i0(t0,t1) A1/i1(t0,t1)", "Z9=t0-0,t0-1,t1-0,t1-1 A1=t0-2,t1-2"},
      {"t0:4", "A(t0) B(t0) Z/i9(t0)", "A=t0-2 B=t0-3 Z=t0-0,t0-1"},
      {"t0:10", "C0(t0) C1(t0) C2(t0) C10(t0)", "C0=t0-0,t0-1,t0-2 C1=t0-3,t0-4,t0-5 C2=t0-8,t0-9 C10=t0-6,t0-7"},
      {"t0:2", "C0(t0,missing) C1(missing)", "C0=t0-0,t0-1 C1="},
      {"t0:0 t1:1", "C0(t0,t1)", "C0=t1-0"},
  };
  for (const Case& one : cases) CHECK(assigned(*find_assignor("range"), one) == one.result);
}

TEST_CASE("roundrobin: all partitions dealt to a ring of members (A-4)") {
  const Case cases[] = {
      {"t0:3 t1:3", "C0(t0,t1) C1(t0,t1)", "C0=t0-0,t0-2,t1-1 C1=t0-1,t1-0,t1-2"},
      {"t0:1 t1:2 t2:3", "C0(t0) C1(t0,t1) C2(t0,t1,t2)", "C0=t0-0 C1=t1-0 C2=t1-1,t2-0,t2-1,t2-2"},
      {"t0:3 t1:2", "C0(t0) C1(t0,t1) C2(t0)", "C0=t0-0 C1=t0-1,t1-0,t1-1 C2=t0-2"},
      {"t0:2", "C0(t0) C1(t0) C2(t0)", "C0=t0-0 C1=t0-1 C2="},
      {"t0:7", "C0(t0) C1(t0) C2(t0)", "C0=t0-0,t0-3,t0-6 C1=t0-1,t0-4 C2=t0-2,t0-5"},
      {"t0:3 t1:3", "c2/i0(t0,t1) c1/i1(t0,t1) c0(t0,t1)", "c2=t0-0,t1-0 c1=t0-1,t1-1 c0=t0-2,t1-2"},
      {"a:2 b:3 c:1", "C0(a,b,c) C1(b) C2(a,c)", "C0=a-0,b-0,b-2 C1=b-1 C2=a-1,c-0"},
  };
  for (const Case& one : cases) CHECK(assigned(*find_assignor("roundrobin"), one) == one.result);
}

TEST_CASE("sticky: balanced first, then what members had stays with them (A-5 to A-19)") {
  const Case cases[] = {
      {"t0:2 t1:2 t2:2 t3:2", "C0(t0,t1,t2,t3) C1(t0,t1,t2,t3) C2(t0,t1,t2,t3)",
       "C0=t0-0,t1-1,t3-0 C1=t0-1,t2-0,t3-1 C2=t1-0,t2-1"},
      {"t0:2 t1:2 t2:2 t3:2", "C0(t0,t1,t2,t3)=t0-0,t1-1,t3-0@1 C2(t0,t1,t2,t3)=t1-0,t2-1@1",
       "C0=t0-0,t3-0,t1-1,t0-1 C2=t1-0,t2-1,t2-0,t3-1"},
      {"t0:6", "C0(t0)=t0-0,t0-2,t0-4@1 C1(t0)=t0-1,t0-3,t0-5@1 C2(t0)", "C0=t0-0,t0-2 C1=t0-1,t0-3 C2=t0-4,t0-5"},
      {"t0:1 t1:2 t2:3", "C0(t0) C1(t0,t1) C2(t0,t1,t2)", "C0=t0-0 C1=t1-0,t1-1 C2=t2-0,t2-1,t2-2"},
      {"t0:1 t1:2 t2:3", "C1(t0,t1)=t1-0,t1-1@1 C2(t0,t1,t2)=t2-0,t2-1,t2-2@1", "C1=t1-0,t1-1,t0-0 C2=t2-0,t2-1,t2-2"},
      {"t0:3", "C0(t0)=t0-0,t0-2@2 C1(t0)=t0-1,t0-2@1", "C0=t0-0,t0-2 C1=t0-1"},  // the stale claim does not count
      {"t0:6", "C0(t0)=t0-0,t0-2@1 C1(t0)=t0-1,t0-3@1", "C0=t0-0,t0-2,t0-4 C1=t0-1,t0-3,t0-5"},
      {"t0:2", "C0(t0)=t0-0@1 C1(t0)=t0-1@1 C2(t0) C3(t0)", "C0=t0-0 C1=t0-1 C2= C3="},
      {"a:3 b:3", "C0(a) C1(a,b) C2(b)", "C0=a-0,a-2 C1=a-1,b-1 C2=b-0,b-2"},
      {"t0:0", "C0(t0)", "C0="},
  };
  for (const Case& one : cases) CHECK(assigned(*find_assignor("sticky"), one) == one.result);
}

TEST_CASE("cooperative-sticky: what moves is nobody's until its owner has given it up (A-12, A-20)") {
  const Case cases[] = {
      {"t0:6", "C0(t0) C1(t0)", "C0=t0-0,t0-2,t0-4 C1=t0-1,t0-3,t0-5"},
      {"t0:6", "C0(t0)=t0-0,t0-2,t0-4@1 C1(t0)=t0-1,t0-3,t0-5@1 C2(t0)", "C0=t0-0,t0-2 C1=t0-1,t0-3 C2="},
      {"t0:6", "C0(t0)=t0-0,t0-2@2 C1(t0)=t0-1,t0-3@2 C2(t0)=@2", "C0=t0-0,t0-2 C1=t0-1,t0-3 C2=t0-4,t0-5"},
      {"t0:6", "C0(t0)=t0-0,t0-2@3 C1(t0)=t0-1,t0-3@3", "C0=t0-0,t0-2,t0-4 C1=t0-1,t0-3,t0-5"},  // C2 left
      {"t0:7", "C0(t0)=t0-0,t0-1,t0-2,t0-3,t0-4,t0-5,t0-6@1 C1(t0) C2(t0)", "C0=t0-0,t0-1,t0-2 C1= C2="},
      {"t0:7", "C0(t0)=t0-0,t0-1,t0-2@2 C1(t0)=@2 C2(t0)=@2", "C0=t0-0,t0-1,t0-2 C1=t0-3,t0-5 C2=t0-4,t0-6"},
      {"t0:4", "C0(t0)=t0-0,t0-1,t0-2,t0-3@5 C1(t0)=t0-2,t0-3@3", "C0=t0-0,t0-1 C1="},
      {"t0:2 t1:2", "C0(t0,t1)=t0-0,t0-1,t1-0,t1-1@1 C1(t1)", "C0=t0-0,t0-1 C1="},
      {"t0:2 t1:2", "C0(t0,t1)=t0-0,t0-1@2 C1(t1)=@2", "C0=t0-0,t0-1 C1=t1-0,t1-1"},
  };
  for (const Case& one : cases) CHECK(assigned(*find_assignor("cooperative-sticky"), one) == one.result);
}

TEST_CASE("partitions go to members beside their replicas, where racks tell partitions apart (KIP-881)") {
  struct Racked {
    const char* assignor;
    Case group;
    int copies;
    const char* brokers;
    const char* members;
  };
  constexpr const char* kAll = "C0(t1,t2,t3) C1(t1,t2,t3) C2(t1,t2,t3)";
  constexpr const char* kTwo = "C0(t1,t2,t3) C1(t1,t2,t3) C2(t1,t3)";
  const char* const plain = "C0=t1-0,t1-1,t2-0,t2-1,t2-2,t3-0 C1=t1-2,t1-3,t2-3,t2-4,t3-1 C2=t1-4,t1-5,t2-5,t2-6";
  const Racked cases[] = {
      {"range", {"t1:6 t2:7 t3:2", kAll, plain}, 3, "abc", "abc"},  // every partition is everywhere
      {"range", {"t1:6 t2:7 t3:2", kAll, plain}, 1, "abc", "def"},
      {"range", {"t1:6 t2:7 t3:2", kAll, plain}, 1, "abc", "---"},
      {"range",
       {"t1:6 t2:7 t3:2", kAll, "C0=t1-0,t1-3,t2-0,t2-3,t2-6 C1=t1-1,t1-4,t2-1,t2-4,t3-0 C2=t1-2,t1-5,t2-2,t2-5,t3-1"},
       1,
       "abc",
       "abc"},
      {"range",
       {"t1:6 t2:7 t3:2", kAll, "C0=t1-0,t1-2,t2-0,t2-2,t2-3,t3-1 C1=t1-1,t1-3,t2-1,t2-4,t3-0 C2=t1-4,t1-5,t2-5,t2-6"},
       2,
       "abc",
       "abc"},
      {"range",  // topics that are read alike stay together, even if that is farther
       {"t1:5 t2:5 t3:5", kAll, "C0=t1-0,t1-1,t2-0,t2-1,t3-0,t3-1 C1=t1-2,t1-3,t2-2,t2-3,t3-2,t3-3 C2=t1-4,t2-4,t3-4"},
       1,
       "abc",
       "abc"},
      {"range",
       {"t1:5 t2:5 t3:5", kTwo, "C0=t1-2,t2-0,t2-1,t2-3,t3-2 C1=t1-0,t1-3,t2-2,t2-4,t3-0,t3-3 C2=t1-1,t1-4,t3-1,t3-4"},
       2,
       "abc",
       "abc"},
      {"sticky",
       {"t1:6 t2:7 t3:2",
        "C0(t1,t2,t3)=t1-0,t1-1,t1-2,t1-3,t1-4@1 C1(t1,t2,t3)=t1-5,t2-0,t2-1,t2-2,t2-3@1 "
        "C2(t1,t2,t3)=t2-4,t2-5,t2-6,t3-0,t3-1@1",
        "C0=t1-0,t1-3,t2-0,t2-3,t2-6 C1=t1-1,t1-4,t2-1,t2-4,t3-0 C2=t1-2,t1-5,t2-2,t2-5,t3-1"},
       1,
       "abc",
       "abc"},
      {"cooperative-sticky",
       {"t1:6 t2:7 t3:2",
        "C0(t1,t2,t3)=t1-0,t1-1,t1-2,t1-3,t1-4@1 C1(t1,t2,t3)=t1-5,t2-0,t2-1,t2-2,t2-3@1 "
        "C2(t1,t2,t3)=t2-4,t2-5,t2-6,t3-0,t3-1@1",
        "C0=t1-0,t1-3 C1=t2-1 C2=t2-5,t3-1"},
       1,
       "abc",
       "abc"},
      {"sticky",
       {"t1:6 t2:7 t3:2", kTwo, "C0=t1-3,t2-0,t2-2,t2-3,t2-6 C1=t1-4,t2-1,t2-4,t2-5,t3-0 C2=t1-0,t1-1,t1-2,t1-5,t3-1"},
       1,
       "abc",
       "abc"},
      {"sticky",
       {"t1:6 t2:7 t3:2", kTwo, "C0=t1-3,t2-0,t2-2,t2-5,t2-6 C1=t1-0,t2-1,t2-3,t2-4,t3-0 C2=t1-1,t1-2,t1-4,t1-5,t3-1"},
       2,
       "abc",
       "abc"},
      {"sticky",
       {"t1:6 t2:7 t3:2", kTwo, "C0=t1-5,t2-0,t2-2,t2-4,t2-6 C1=t1-3,t2-1,t2-3,t2-5,t3-0 C2=t1-0,t1-1,t1-2,t1-4,t3-1"},
       3,
       "abc",
       "abc"},
  };
  for (const Racked& one : cases) {
    Group group{one.group};
    place(group, one.copies, one.brokers, one.members);
    INFO(one.assignor << " " << one.group.members << ", " << one.copies << " copies on " << one.brokers);
    CHECK(sorted(group.assigned(*find_assignor(one.assignor))) == one.group.result);
  }
}

TEST_CASE("an assignor that is not modelled is not there") {
  CHECK(find_assignor("uniform") == nullptr);
  CHECK(find_assignor("Range") == nullptr);
}

}  // namespace assignor_test
