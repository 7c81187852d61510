#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <ostream>
#include <set>
#include <span>

#include "core/base/lookup.hpp"
#include "core/group/assignor/assignor.hpp"
#include "core/group/consumer/server_assignor.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/style.hpp"

namespace kafkasim::sim {
namespace {

using core::AssignorMember;
using core::AssignorTopic;

std::optional<std::int32_t> read_number(const std::string& text) {
  std::int32_t number = 0;
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (code != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

struct AssignInput {
  std::vector<AssignorTopic> topics;
  std::vector<AssignorMember> members;
  std::vector<AssignorMember> joining;
  std::vector<std::string> leaving;
  std::string error;

  // NAME:PARTITIONS
  bool topic(const std::string& text) {
    const std::size_t colon = text.rfind(':');
    AssignorTopic topic;
    topic.name = text.substr(0, colon);
    const std::string count = colon == std::string::npos ? "" : text.substr(colon + 1);
    if (topic.name.empty() || count.empty()) return fail("--topic " + text + ": write NAME:COUNT, such as orders:6");
    topic.partitions = read_number(count).value_or(0);
    if (topic.partitions < 1 || topic.partitions > 100'000)
      return fail("--topic " + text + ": the partition count must be a whole number from 1 to 100000");
    if (find(topic.name) != nullptr) return fail("--topic " + text + ": this topic is given twice");
    topic.id = TopicId{static_cast<std::int32_t>(topics.size())};
    topics.push_back(std::move(topic));
    return true;
  }

  // NAME or NAME:TOPIC+TOPIC
  bool member(const std::string& option, const std::string& text, std::vector<AssignorMember>& into) {
    const std::size_t colon = text.find(':');
    AssignorMember member;
    member.member_id = text.substr(0, colon);
    if (member.member_id.empty()) return fail(option + " " + text + ": write NAME or NAME:TOPIC+TOPIC");
    for (const std::vector<AssignorMember>* const known : {&members, &joining})
      for (const AssignorMember& other : *known)
        if (other.member_id == member.member_id) return fail(option + " " + text + ": this member is given twice");
    if (colon == std::string::npos) {
      for (const AssignorTopic& topic : topics) member.subscription.push_back(topic.id);
    } else {
      const std::string names = text.substr(colon + 1) + "+";  // an empty last name is an error, too
      for (const std::string_view written : split_at(names, "+")) {
        const std::string name{written};
        const AssignorTopic* topic = find(name);
        if (topic == nullptr) return fail(option + " " + text + ": there is no --topic '" + name + "'");
        member.subscription.push_back(topic->id);
      }
    }
    into.push_back(std::move(member));
    return true;
  }

  // NAME=TOPIC-0+TOPIC-1[@GENERATION]
  bool owned(const std::string& text) {
    const std::size_t equals = text.find('=');
    const std::size_t at = text.rfind('@');
    const auto who = std::find_if(members.begin(), members.end(),
                                  [&](const AssignorMember& one) { return one.member_id == text.substr(0, equals); });
    if (equals == std::string::npos) return fail("--owned " + text + ": write NAME=TOPIC-0+TOPIC-1");
    if (who == members.end())
      return fail("--owned " + text + ": there is no --member '" + text.substr(0, equals) + "'");
    const auto generation = at != std::string::npos && at > equals ? read_number(text.substr(at + 1)) : 1;
    if (!generation) return fail("--owned " + text + ": @ must be followed by a generation, such as @3");
    who->generation = Generation{*generation};
    const std::size_t end = at != std::string::npos && at > equals ? at : text.size();
    for (const std::string& part : list_items(text.substr(equals + 1, end - equals - 1), "+")) {
      const std::size_t dash = part.rfind('-');
      const AssignorTopic* topic = dash == std::string::npos ? nullptr : find(part.substr(0, dash));
      const std::int32_t number = read_number(part.substr(dash + 1)).value_or(-1);
      if (topic == nullptr || number < 0 || number >= topic->partitions)
        return fail("--owned " + text + ": there is no partition '" + part + "'");
      who->owned.push_back({topic->id, number});
    }
    return true;
  }

  bool leaves(const std::string& name) {
    const bool known =
        std::any_of(members.begin(), members.end(), [&](const AssignorMember& one) { return one.member_id == name; });
    if (!known) return fail("--leave " + name + ": there is no --member '" + name + "'");
    leaving.push_back(name);
    return true;
  }

  // A coordinator gives each partition to one member only.
  bool has_single_owners() {
    std::set<TopicPartition> owned;
    for (const AssignorMember& member : members)
      for (const TopicPartition tp : member.owned)
        if (!owned.insert(tp).second)
          return fail("--owned: " + topics[static_cast<std::size_t>(tp.topic.value())].name + "-" +
                      std::to_string(tp.partition) +
                      " is given twice; with a server-side assignor, a partition has one owner");
    return true;
  }

  const AssignorTopic* find(const std::string& name) const {
    return find_element(topics, [&](const AssignorTopic& topic) { return topic.name == name; });
  }

  bool fail(std::string text) {
    error = std::move(text);
    return false;
  }
};

// The assignors of the consumer protocol. Kafka calls the second one `range`, like the one in the client.
constexpr std::string_view kUniform = "uniform", kServerRange = "server-range";

std::string known() {
  std::vector<std::string> names;
  for (const core::Assignor& one : core::assignors()) names.emplace_back(one.name);
  names.emplace_back(kUniform);
  names.emplace_back(kServerRange);
  return joined(names);
}

// The target assignment that a coordinator computes. The partitions that a member owns are its previous target.
core::GroupAssignment assign_on_server(std::string_view assignor, std::vector<AssignorMember> members,
                                       const std::vector<AssignorTopic>& topics) {
  std::sort(members.begin(), members.end(),
            [](const AssignorMember& a, const AssignorMember& b) { return a.member_id < b.member_id; });
  core::ServerAssignorInput input;
  for (const AssignorMember& member : members) {
    const std::set<TopicId> subscribed{member.subscription.begin(), member.subscription.end()};
    Assignment previous = member.owned;
    std::erase_if(previous, [&](TopicPartition tp) { return !subscribed.contains(tp.topic); });
    std::sort(previous.begin(), previous.end());
    input.members.push_back({"", {subscribed.begin(), subscribed.end()}, std::move(previous)});
    input.homogeneous = input.homogeneous && input.members.back().topics == input.members.front().topics;
    for (const TopicId topic : subscribed)
      input.partition_counts[topic] = topics[static_cast<std::size_t>(topic.value())].partitions;
  }
  core::GroupAssignment assignment;
  if (members.empty()) return assignment;
  core::TargetAssignments targets = assignor == kUniform ? core::assign_uniformly(input) : core::assign_by_range(input);
  for (std::size_t i = 0; i < members.size(); ++i) assignment.emplace_back(members[i].member_id, std::move(targets[i]));
  return assignment;
}

/// One assignment after the other, each told what came of the last.
class AssignRounds {
 public:
  AssignRounds(std::string_view assignor, AssignInput&& input, const Terminal& terminal)
      : assignor_{assignor}, input_{std::move(input)}, terminal_{terminal}, style_{terminal.out_colours} {}

  void run() {
    for (const AssignorMember& member : input_.members)
      for (const TopicPartition tp : member.owned) last_owner_[tp] = member.member_id;
    bool fed_back = !last_owner_.empty();
    settle(fed_back);
    if (input_.joining.empty() && input_.leaving.empty()) return;
    std::vector<std::string> joining;
    for (const AssignorMember& one : input_.joining) joining.push_back(one.member_id);
    std::string title;
    if (!joining.empty()) title = joined(joining) + (joining.size() == 1 ? " joins" : " join");
    if (!input_.leaving.empty())
      title +=
          (title.empty() ? "" : ", ") + joined(input_.leaving) + (input_.leaving.size() == 1 ? " leaves" : " leave");
    std::erase_if(input_.members, [this](const AssignorMember& one) {
      return std::find(input_.leaving.begin(), input_.leaving.end(), one.member_id) != input_.leaving.end();
    });
    input_.members.insert(input_.members.end(), input_.joining.begin(), input_.joining.end());
    terminal_.out << "\n" << title << "\n";
    settle(true);
  }

 private:
  /// Until nothing is on its way from one member to another.
  void settle(bool fed_back) {
    while (assign(fed_back)) {
      fed_back = true;
      terminal_.out << "\nthe group rebalances again\n";
    }
  }

  /// True: members give something up that others get in the next round.
  bool assign(bool fed_back) {
    const core::Assignor* in_client = core::find_assignor(assignor_);
    const core::GroupAssignment assignment = in_client != nullptr
                                                 ? in_client->assign(input_.members, input_.topics)
                                                 : assign_on_server(assignor_, input_.members, input_.topics);
    show(assignment);
    std::vector<std::string> moves, given_up;
    std::int64_t all = 0, moved = 0;
    for (const AssignorTopic& topic : input_.topics) all += topic.partitions;
    std::map<TopicPartition, std::string> owners;
    for (const auto& [member, partitions] : assignment)
      for (const TopicPartition tp : partitions) owners[tp] = member;
    for (const auto& [tp, owner] : owners) {
      const auto before = last_owner_.find(tp);
      if (before == last_owner_.end() || before->second == owner) continue;
      ++moved;
      moves.push_back(name(tp) + " from " + before->second + " to " + owner);
    }
    for (AssignorMember& member : input_.members) {
      for (const TopicPartition tp : member.owned)
        if (!owners.contains(tp)) given_up.push_back(name(tp) + " from " + member.member_id);
      generation_ = std::max(generation_, member.generation.value());
    }
    if (fed_back)
      terminal_.out << moved << " of " << all << " partitions moved" << (moves.empty() ? "" : ": " + first_of(moves))
                    << "\n";
    if (in_client != nullptr && !given_up.empty())
      terminal_.out << "revoked, not yet reassigned: " << first_of(given_up) << "\n";
    ++generation_;
    for (AssignorMember& member : input_.members) {
      member.generation = Generation{generation_};
      for (const auto& [id, partitions] : assignment)
        if (id == member.member_id) member.owned = partitions;
    }
    for (const auto& [tp, owner] : owners) last_owner_[tp] = owner;
    return in_client != nullptr && !given_up.empty();
  }

  void show(const core::GroupAssignment& assignment) {
    std::size_t name_width = 6, most = 0, least = static_cast<std::size_t>(-1);
    for (const AssignorMember& member : input_.members) name_width = std::max(name_width, width(member.member_id));
    terminal_.out << style_(Colour::bold, pad_right("member", name_width) + "  count  partitions") << "\n";
    for (const auto& [member, partitions] : assignment) {
      std::string text;
      for (const TopicPartition tp : partitions) text += (text.empty() ? "  " : " ") + name(tp);
      most = std::max(most, partitions.size());
      least = std::min(least, partitions.size());
      terminal_.out << pad_right(member, name_width) << "  " << pad_left(std::to_string(partitions.size()), 5) << text
                    << "\n";
    }
    if (!assignment.empty()) terminal_.out << "from " << least << " to " << most << " partitions per member\n";
  }

  std::string name(TopicPartition tp) const {
    return input_.topics[static_cast<std::size_t>(tp.topic.value())].name + "-" + std::to_string(tp.partition);
  }

  static std::string first_of(const std::vector<std::string>& all) {
    constexpr std::size_t kMost = 12;
    const std::string text = joined(std::span{all}.first(std::min(all.size(), kMost)), ", ");
    return all.size() > kMost ? text + " and " + std::to_string(all.size() - kMost) + " more" : text;
  }

  std::string_view assignor_;
  AssignInput input_;
  const Terminal& terminal_;
  Style style_;
  std::map<TopicPartition, std::string> last_owner_;
  std::int32_t generation_ = 0;
};

}  // namespace

int assign_command(const AssignOptions& options, const Terminal& terminal) {
  const bool on_server = options.assignor == kUniform || options.assignor == kServerRange;
  AssignInput input;
  bool good = on_server || core::find_assignor(options.assignor) != nullptr;
  if (!good) input.fail("there is no assignor '" + options.assignor + "'; the assignors are " + known());
  for (const std::vector<std::string>* texts : {&options.topics, &options.members, &options.joining})
    for (const std::string& text : *texts)
      if (good && printable_line(text) != text)
        good = input.fail("'" + text + "' contains a control character; remove it");
  for (std::size_t i = 0; good && i < options.topics.size(); ++i) good = input.topic(options.topics[i]);
  for (std::size_t i = 0; good && i < options.members.size(); ++i)
    good = input.member("--member", options.members[i], input.members);
  for (std::size_t i = 0; good && i < options.owned.size(); ++i) good = input.owned(options.owned[i]);
  for (std::size_t i = 0; good && i < options.joining.size(); ++i)
    good = input.member("--join", options.joining[i], input.joining);
  for (std::size_t i = 0; good && i < options.leaving.size(); ++i) good = input.leaves(options.leaving[i]);
  if (good && on_server) good = input.has_single_owners();
  if (!good) {
    terminal.err << "kafkasim: error: " << printable_line(input.error) << "\n";
    return exit_code::usage;
  }
  AssignRounds{options.assignor, std::move(input), terminal}.run();
  return exit_code::holds;
}

}  // namespace kafkasim::sim
