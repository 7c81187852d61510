// Writes the result of `shrink` as a scenario file. Each comment states a fact that a run has shown.
#include <filesystem>
#include <utility>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/experiments/shrink/shrinker.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"

namespace kafkasim::sim {
namespace {

// The new file may be saved in any folder, so it names the sample files that it still needs by their absolute paths.
void locate_sample_files(Node& node, const std::filesystem::path& folder, std::vector<Message>& comments) {
  if (const std::string file = sample_file(node); !file.empty()) {
    const std::string path = std::filesystem::absolute(folder / file).string();
    node = scalar_node("empirical(" + path + ")");
    comments.push_back({"shrink.file.samples", {{"file", path}}});
  }
  for (Field& field : node.fields) locate_sample_files(field.value, folder, comments);
  for (Node& item : node.items) locate_sample_files(item, folder, comments);
}

void describe_failure(const Failure& failure, std::vector<Message>& comments) {
  if (!failure.invariant.empty()) {
    comments.push_back({"shrink.file.invariant", {{"invariant", failure.invariant}}});
    return;
  }
  comments.push_back({"shrink.file.fails", {{"expectation", failure.expectation}, {"value", failure.value}}});
  if (failure.symptom)
    comments.push_back({"shrink.file.symptom", {{"symptom", name(*failure.symptom)}, {"cause", id_of(failure.cause)}}});
}

void describe_removals(const std::vector<ShrunkScenario::Removal>& removals, std::vector<Message>& comments) {
  using enum ShrunkScenario::Removal;
  constexpr std::pair<ShrunkScenario::Removal, std::string_view> kMessages[] = {
      {passes, "shrink.file.without.passes"},         {fails_differently, "shrink.file.without.differs"},
      {fails, "shrink.file.without.fails"},           {invalid, "shrink.file.without.invalid"},
      {unfinished, "shrink.file.without.unfinished"}, {is_expectation, "shrink.file.entry-checks"}};
  for (const auto& [outcome, id] : kMessages) {
    std::vector<std::string> numbers;
    for (std::size_t i = 0; i < removals.size(); ++i)
      if (removals[i] == outcome) numbers.push_back(std::to_string(i + 1));
    if (!numbers.empty()) comments.push_back({id, {{"entries", std::move(numbers)}}});
  }
}

}  // namespace

std::string shrunk_file(const ShrinkPlan& plan, const ShrunkScenario& shrunk) {
  const Scenario& original = *plan.scenario;
  std::string source = shell_path(std::filesystem::path{original.file}.filename().string());
  if (!original.variant.empty()) source += " --variant " + shell_word(original.variant);
  source += " --seed " + std::to_string(original.seed) + override_options(plan.overrides);

  std::vector<Message> comments{{"shrink.file.source", {{"source", source}}}};
  describe_failure(shrunk.failure, comments);
  describe_removals(shrunk.removals, comments);
  if (shrunk.failing_seeds)
    comments.push_back({"shrink.file.seeds",
                        {{"failing", *shrunk.failing_seeds},
                         {"seeds", ShrunkScenario::kOtherSeeds},
                         {"first", std::to_string(original.seed + 1)},
                         {"last", std::to_string(original.seed + ShrunkScenario::kOtherSeeds)}}});
  if (shrunk.differing_seeds > 0) comments.push_back({"shrink.file.seeds.differ", {{"seeds", shrunk.differing_seeds}}});
  if (!shrunk.complete) comments.push_back({"shrink.file.incomplete", {{"runs", shrunk.runs}}});
  Node root = shrunk.root;
  locate_sample_files(root, std::filesystem::path{original.file}.parent_path(), comments);

  std::string text;
  for (const Message& comment : comments) text += "# " + printable_line(comment.text()) + "\n";
  return text + scenario_text(root);
}

}  // namespace kafkasim::sim
