// Reads the section `challenge`.
#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/challenge.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxChallengeCauses = 3;

void require_challenge_keys(const SectionReader& section, std::initializer_list<const char*> keys) {
  for (const char* key : keys)
    if (!section.wrote(key))
      section.error(key, fmt::format("{} needs the key {}, such as {}: {}", section.shown(), in_quotes(key), key,
                                     section.option(key)->example));
}

void read_challenge_causes(Context& context, const Node& node, ChallengeSpec& challenge) {
  if (!node.is_map() || node.fields.size() > kMaxChallengeCauses)
    return context.error(node.place, "'causes' must be a map from at most three sentences to their times");
  for (const ShowLine& cause : read_show(context, node))
    if (context.ids.contains(cause.text))
      challenge.entry_causes.push_back(cause);
    else if (cause.text.starts_with("time(") || cause.text.starts_with("first(") || cause.text.starts_with("last("))
      challenge.causes.push_back(cause);
    else
      context.error(cause.place,
                    "the time of a cause must be the id of a timeline entry, time(CONDITION), "
                    "first(METRIC) or last(METRIC)");
}

void read_repairs(Context& context, const Node& repairs, ChallengeSpec& challenge) {
  std::vector<std::string> names;
  for (std::size_t i = 1; i < context.variants.size(); ++i) names.push_back(context.variants[i]->key);
  if (repairs.fields.empty()) context.error(repairs.place, "a challenge needs at least one repair");
  for (const Field& field : repairs.fields) {
    if (!std::ranges::contains(names, field.key))
      context.error(field.place, in_quotes(field.key) + " must be one of the variants after the first, which shows " +
                                     "the harm" + hint(field.key, names));
    const SectionReader section{context, field.value, "challenge/repairs/*", "challenge.repairs." + field.key};
    if (!field.value.is_map()) continue;
    require_challenge_keys(section, {"button", "explanation"});
    challenge.repairs.push_back({field.key, ""});
    section.read("button", challenge.repairs.back().text);
    const bool is_own = field.key == context.variant;
    std::string other;
    section.read("explanation", is_own ? challenge.explanation : other);
    section.read("cost", is_own ? challenge.cost : other);
  }
}

// The picture of a challenge has one producer, one topic and one group.
void check_challenge_cluster(const SectionReader& section, const std::string& measure, const Scenario& scenario) {
  const bool is_durability = measure == "durability";
  if (scenario.producers.size() != 1 || scenario.topics.size() != 1 ||
      (!is_durability && scenario.consumers.size() != 1))
    section.error("measure", std::string{"this challenge needs exactly one topic"} +
                                 (is_durability ? " and one producer" : ", one producer and one consumer group"));
  else if (is_durability && scenario.topics.front().partitions != 1)
    section.error("measure", "the picture of durability shows one partition; set partitions: 1 for the topic");
}

}  // namespace

void read_challenge(Context& context, const Node& node, Scenario& scenario) {
  const SectionReader section{context, node, "challenge", "challenge"};
  if (!node.is_map()) return;
  const bool were_clients_valid = !context.diagnostics.has_errors();
  require_challenge_keys(section, {"measure", "setup", "button", "goal", "rule", "repairs"});
  const auto challenge = std::make_shared<ChallengeSpec>();
  if (section.read("measure", challenge->measure) && were_clients_valid)
    check_challenge_cluster(section, challenge->measure, scenario);
  section.read("setup", challenge->setup);
  if (section.read("button", challenge->button) && were_clients_valid && context.first && scenario.timeline.empty())
    section.error("button", "the button plays the timeline, which is empty; add the fault to it");
  section.read("rule", challenge->rule);
  if (const Field* goal = section.field("goal")) {
    challenge->goal = read_expect(context, goal->value);
    if (challenge->goal.empty()) section.error("goal", "the goal needs a condition, such as lost() == 0");
  }
  if (const Field* causes = section.field("causes")) read_challenge_causes(context, causes->value, *challenge);
  if (const Node* repairs = section.map("repairs")) read_repairs(context, *repairs, *challenge);
  scenario.challenge = challenge;
}

}  // namespace kafkasim::sim
