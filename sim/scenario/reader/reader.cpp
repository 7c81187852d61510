#include "sim/scenario/reader/reader.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <span>
#include <sstream>
#include <utility>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/differences.hpp"
#include "sim/scenario/reader/goal_labels.hpp"
#include "sim/scenario/reader/shadowed_keys.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/reader/steady_keys.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/reader/varied_checks.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/sections/check_limits.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/group_ids.hpp"
#include "sim/scenario/sections/group_protocol.hpp"
#include "sim/scenario/sections/operations/read_compression.hpp"
#include "sim/scenario/sections/operations/read_monitoring.hpp"
#include "sim/scenario/sections/operations/read_registry.hpp"
#include "sim/scenario/sections/operations/read_state_stores.hpp"
#include "sim/scenario/sections/read_recovery.hpp"
#include "sim/scenario/sections/read_release.hpp"
#include "sim/scenario/sections/read_share_groups.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/verbs/read_mirror.hpp"
#include "sim/scenario/verbs/read_operations.hpp"
#include "sim/scenario/verbs/read_outside.hpp"
#include "sim/scenario/verbs/read_security.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {

namespace {

// A map limits its conditions to some faults of a review. Only those for `none` can apply to another run.
void add_goal_conditions(const Node& goal, Scenario& scenario) {
  if (goal.is_text()) scenario.goals.push_back(goal.text);
  for (const Node& item : goal.items) add_goal_conditions(item, scenario);
  if (const Node* without_fault = goal.find("none"); without_fault != nullptr && scenario.timeline.empty())
    add_goal_conditions(*without_fault, scenario);
}

/// Top-level keys with one value each.
void read_head(Context& context, const SectionReader& top, Scenario& scenario) {
  top.read("name", scenario.name);
  if (!top.wrote("name")) top.error("name", "a scenario needs a 'name'");
  top.read("about", scenario.about);
  read_release_and_rules(context, top, scenario);
  if (const auto seed = top.get<std::int64_t>("seed")) scenario.seed = static_cast<std::uint64_t>(*seed);
  top.read("duration", scenario.duration);
  read_recovery(context, top, scenario);
  top.read("settle", scenario.settle);
  top.read("skip.idle", scenario.skip_idle);
  if (const auto start = top.get<std::string>("start")) {
    scenario.is_running = start == "running";
    scenario.starts_warm = start == "warm" || scenario.is_running;
    scenario.start_place = top.field("start")->place;
  }
}

void check_warm_start(const SectionReader& top, const Scenario& scenario) {
  if (!scenario.starts_warm || scenario.is_running) return;
  for (const TopicSpec& topic : scenario.topics)
    if (topic.preload)
      return top.error("start", "'start: warm' does not work with the 'preload' of topic " + topic.name +
                                    ", because those records could be read or deleted before time 0; remove one "
                                    "key, or write 'start: running' if the groups have read them already");
}

// The clients of a running system have started long ago.
void start_clients_early(Scenario& scenario) {
  if (!scenario.is_running) return;
  for (ProducerSpec& producer : scenario.producers) {
    producer.start = {};
    producer.has_start = false;
  }
  for (GroupSpec& group : scenario.consumers)
    for (MemberSpec& member : group.members) member.start.reset();
}

/// Of a scenario that has nothing beside Kafka.
void need_topics(Context& context, const SectionReader& top, const Node* topics) {
  const char* const problem = "a scenario needs a topic, or a client that creates one";
  if (!top.wrote("topics"))
    top.error("topics", problem);
  else if (topics != nullptr && topics->fields.empty())
    context.error(topics->place, problem);
}

/// Coordinators go by the partitions that their topic has; the setting is for one that Kafka itself creates.
template <class Setting>
void count_partitions_of(Scenario& scenario, std::string_view internal, Setting setting) {
  for (const TopicSpec& topic : scenario.topics) {
    if (topic.name != internal) continue;
    const std::int32_t count =
        topic.assignment.empty() ? topic.partitions : static_cast<std::int32_t>(topic.assignment.size());
    std::invoke(setting, scenario.cluster.config) = count;
    for (auto& [broker, config] : scenario.cluster.broker_configs) std::invoke(setting, config) = count;
  }
}

/// Names first, so that the order of the sections in the file does not matter.
Scenario read_scenario(Context& context, const Node& root, const LoadOptions& options) {
  Scenario scenario;
  scenario.variant = context.variant;
  const SectionReader top(context, root, "", "");
  if (!root.is_map()) return scenario;
  check_sizing_settings(root);
  read_head(context, top, scenario);
  read_cluster(context, top.map("cluster"), scenario.cluster);
  finish_cluster_rules(context, top, scenario);
  const Node* topics = top.map("topics");
  context.declares_topics = top.wrote("topics");
  if (!top.wrote("queues") && !top.wrote("direct") && !top.wrote("outside") && !options.served &&
      !top.wrote("producers") && !top.wrote("consumers") && !top.wrote("pipelines"))
    need_topics(context, top, topics);
  if (topics != nullptr) require_within(InputLimit::topics, std::ssize(topics->fields), topics->place);
  read_topics(context, topics, scenario.cluster, scenario.topics);
  check_internal_topics(context, scenario.cluster);
  read_registry(context, top, scenario.registry);
  read_queues(context, top.map("queues"), top.map("direct"), scenario.queues);
  count_partitions_of(scenario, "__consumer_offsets", &BrokerConfig::offsets_topic_num_partitions);
  count_partitions_of(scenario, "__transaction_state", &BrokerConfig::transaction_state_log_num_partitions);
  count_partitions_of(scenario, "__share_group_state",
                      [](BrokerConfig& config) -> std::int32_t& { return config.share.state_topic_num_partitions; });

  const Field* timeline = top.field("timeline");
  // Once for all of them: thousands of variants would each look at thousands of names.
  if (context.first)
    for (const Field* variant : context.variants) declare_name(context, variant->key, "variant", variant->place);
  const Node* entries = timeline == nullptr ? nullptr : &timeline->value;
  declare_operations(context, entries, scenario.cluster);
  declare_entries(context, entries);
  scenario.sets_a_codec = sets_a_codec(root);
  read_producers(context, top.map("producers"), scenario.producers);
  read_consumers(context, top.map("consumers"), scenario.consumers);
  read_pipelines(context, top.map("pipelines"), scenario);
  read_queue_clients(context, top.map("producers"), top.map("consumers"), scenario);
  read_mirror(context, top.map("mirror"), scenario);
  read_outside(context, top.map("outside"), options.served, scenario);
  read_timeline(context, entries, scenario.consumers, scenario.timeline);
  count_joins_and_senders(context, scenario);
  check_changed_settings(context, scenario);
  add_joining_instances(scenario);
  check_state_stores(context, scenario);
  note_used_groups(scenario);
  add_group_settings(scenario);
  check_queue_entries(context, scenario.timeline);
  check_share_groups(context, scenario);
  check_group_ids(context, scenario);
  complete_operations(context, scenario);
  check_security(context, scenario);
  check_quotas(context, scenario);
  check_warm_start(top, scenario);
  start_clients_early(scenario);
  check_release_features(context, scenario);
  for (const Entry& entry : scenario.timeline)
    for (GroupSpec& group : scenario.consumers)
      if (entry.is<verbs::Join>() && entry.targets.size() == 1 && entry.targets.front().name == group.name)
        add_topics(group, entry.get<verbs::Join>().member);
  read_monitoring(context, top, scenario);
  check_recovery(context, top, scenario);
  check_registry(context, scenario);
  if (const Field* expect = top.field("expect")) scenario.expect = read_expect(context, expect->value);
  if (const Field* show = top.field("show")) scenario.show = read_show(context, show->value);
  if (const Field* ask = top.field("ask")) scenario.ask = read_ask(context, ask->value);
  read_presentation(context, root, scenario);
  if (const Field* challenge = top.field("challenge")) read_challenge(context, challenge->value, scenario);
  if (const Node* review = top.map("review")) {
    SectionReader{context, *review, "review", "review"};  // checks its keys
    if (const Node* goals = review->find("goals"))
      for (const Field& goal : goals->fields) add_goal_conditions(goal.value, scenario);
  }
  complete_mirror(context, scenario);
  check_timeline(context, scenario.timeline, scenario.duration);
  warn_of_failing_keys(context, scenario);
  warn_of_missing_client_rack(context, scenario);
  warn_of_many_partitions(context, scenario);
  warn_of_known_differences(context, scenario);
  add_senders(scenario);
  count_scenario(context, root, scenario);
  complete_outside(context, options.told, scenario);
  return scenario;
}

std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? std::string{} : path.substr(0, slash);
}

/// Warns about the conditions that a variant's own `expect` leaves unchecked.
void warn_of_unchecked(Diagnostics& diagnostics, const Node& root, const Field& variant, const Field& setting) {
  if (root.find("expect") != nullptr && (setting.value.is_text() || !setting.value.items.empty()))
    diagnostics.warning(setting.place, "this replaces the top-level 'expect', which is not checked for the variant " +
                                           in_quotes(variant.key) + "; to check both, add the item '" + variant.key +
                                           ": [CONDITIONS]' to the top-level list instead");
  const auto check_keys = [&](const Node& item) {
    for (const Field& field : item.fields)
      if (field.key != "any" && field.key != variant.key)
        diagnostics.warning(field.place, in_quotes(field.key) + " is not checked; write a list of conditions");
  };
  check_keys(setting.value);
  for (const Node& item : setting.value.items) check_keys(item);
}

/// Lays one variant's paths over the tree.
void apply_variant(Diagnostics& diagnostics, Node& root, const Field& variant) {
  for (const Field& setting : variant.value.fields) {
    if (setting.key == "expect") warn_of_unchecked(diagnostics, root, variant, setting);
    // A saved scenario has no values for the settings that are not modelled.
    if (setting.value.kind == Node::Kind::nothing && !is_unmodelled_key(setting.key))
      diagnostics.error(setting.place, "'" + setting.key + "' has no value");
    else
      set_path(diagnostics, root, setting.key, setting.value, setting.place);
  }
}

/// The variants to read: their fields, or one nullptr when there are none.
std::vector<const Field*> variants_of(Diagnostics& diagnostics, const Node& root) {
  const Node* all = root.find("variants");
  if (all == nullptr) return {nullptr};
  if (!all->is_map() || all->fields.empty()) {
    diagnostics.error(
        all->place,
        "'variants' must be a map from name to settings, such as { acks-1: { producers.p.config: { acks: 1 } } }");
    return {nullptr};
  }
  require_within(InputLimit::variants, std::ssize(all->fields), all->place);
  std::vector<const Field*> variants;
  for (const Field& field : all->fields) {
    if (!field.value.is_map())
      diagnostics.error(field.place,
                        "variant '" + field.key + "' must be a map from path to value; write {} for no changes");
    variants.push_back(&field);
  }
  return variants;
}

/// The lines of `expect`. With thousands of variants there may be thousands that concern one of them alone: a variant's
/// tree holds its own, the first one's all, so that each is read once.
class ExpectLines {
 public:
  explicit ExpectLines(Node* expect) {
    if (expect == nullptr) return;
    items_ = std::exchange(expect->items, {});
    for (std::size_t i = 0; i < items_.size(); ++i) {
      const bool own = items_[i].fields.size() == 1 && items_[i].fields.front().key != "any";
      (own ? own_[items_[i].fields.front().key] : common_).push_back(i);
    }
  }

  /// The YAML values that every variant gets.
  std::int64_t common_values() const {
    std::int64_t count = 0;
    for (const std::size_t line : common_) count += count_yaml_values(items_[line]);
    return count;
  }

  void put_into(Node& root, const std::string& variant, bool first) const {
    if (items_.empty()) return;
    if (first) {
      root.find("expect")->items = items_;
      return;
    }
    std::vector<std::size_t> lines = common_;
    if (const auto own = own_.find(variant); own != own_.end())
      lines.insert(lines.end(), own->second.begin(), own->second.end());
    std::sort(lines.begin(), lines.end());
    for (const std::size_t line : lines) root.find("expect")->items.push_back(items_[line]);
    if (lines.empty()) std::erase_if(root.fields, [](const Field& field) { return field.key == "expect"; });
  }

 private:
  std::vector<Node> items_;
  std::vector<std::size_t> common_;
  std::map<std::string, std::vector<std::size_t>> own_;  // by variant
};

/// A `--set` of a classic group setting skips a variant that selects the consumer protocol, so that it stays usable for
/// the other variants. `root` is `common` with that variant's settings.
bool applies_to_variant(Diagnostics& diagnostics, const Change& change, const Node& common, const Node& root,
                        const std::string& variant) {
  const std::string key = full_path(root, change.path().text());
  if (!is_excluded_by_protocol(root, key) || is_excluded_by_protocol(common, key)) return true;
  diagnostics.warning({"--set " + change.text(), 0, 0}, "this setting does not apply to the variant '" + variant +
                                                            "', which has group.protocol: consumer");
  return false;
}

/// A variant of the file with one combination of the values of --vary.
struct PlannedVariant {
  const Field* of_file = nullptr;  // null if the file has no variants
  const VariedValues* values = nullptr;
  std::string name;
  bool is_wanted = true;  // see LoadOptions::variants
};

std::vector<PlannedVariant> plan_variants(const std::vector<const Field*>& variants,
                                          const std::vector<VariedValues>& combinations, const LoadOptions& options) {
  std::vector<PlannedVariant> plans;
  for (const Field* variant : variants)
    for (const VariedValues& values : combinations)
      plans.push_back({variant, &values, variant_name(variant == nullptr ? "" : variant->key, values)});
  if (options.variants.empty() || (options.overrides.empty() && !options.tested)) return plans;
  std::vector<PlannedVariant> selected = plans;
  for (PlannedVariant& plan : selected) plan.is_wanted = false;
  for (const std::string& wanted : options.variants) {
    bool is_known = false;
    for (PlannedVariant& plan : selected)
      if (selects_variant(wanted, plan.name)) is_known = plan.is_wanted = true;
    if (!is_known) return plans;
  }
  return selected;
}

/// Reports the value of --vary that another option overrides. `root` has the settings of the file's variant.
void check_varied_values(Diagnostics& diagnostics, const Node& root, const VariedValues& values,
                         const std::vector<Change>& later, const std::string& folder) {
  if (const std::optional<std::size_t> index = first_overridden(root, values.changes, later, folder))
    diagnostics.error(varied_option_place(values.changes[*index].path()), kOverriddenValue);
}

/// Reads one scenario for each variant. Throws InputTooLarge.
void read_variants(Diagnostics& diagnostics, const Node& base, const std::string& path, std::string_view text,
                   const LoadOptions& options, Loaded& loaded) {
  const std::vector<const Field*> variants = variants_of(diagnostics, base);
  const bool several = variants.front() != nullptr;
  const std::vector<VariedValues> combinations = varied_values(base, options.overrides.varied);
  const std::int64_t count = std::ssize(variants) * std::ssize(combinations);
  const Place place = several ? base.find_field("variants")->place : Place{"--vary"};
  require_within(InputLimit::variants, count, place);
  static const std::vector<const Field*> kNoVariants;
  Node common = base;  // to all variants: without their settings, which are many when they are
  if (several) common.find("variants")->fields.resize(1);
  const ExpectLines expect{common.find("expect")};
  if (several || count > 1) {
    constexpr std::int64_t kValuesPerEntry = 20;  // an entry takes as much memory as so many values
    const Node* timeline = common.find("timeline");
    const std::int64_t entries = timeline == nullptr ? 0 : std::ssize(timeline->items);
    const std::int64_t each = count_yaml_values(common) + expect.common_values() + kValuesPerEntry * entries;
    require_within(InputLimit::variant_values, each * count, place);
  }
  InputUsage usage;
  std::vector<Node> trees;
  const std::vector<PlannedVariant> plans = plan_variants(variants, combinations, options);
  std::vector<const Field*> fields;  // of each tree
  Diagnostics ignored;               // the other variants are read only to describe the differences
  bool has_wanted = false;
  IneffectiveOptions ineffective;
  for (const PlannedVariant& plan : plans) {
    const Field* variant = fields.emplace_back(plan.of_file);
    const std::string name = variant == nullptr ? "" : variant->key;
    const bool first = plan.is_wanted && !std::exchange(has_wanted, true);
    Diagnostics& found = plan.is_wanted ? diagnostics : ignored;
    Node root = common;
    expect.put_into(root, name, first);
    const std::size_t earlier_findings = found.all().size();
    if (variant != nullptr) apply_variant(found, root, *variant);
    const std::vector<Change> changes = options.overrides.changes_of(plan.name);
    if (options.checks_varied && !plan.values->changes.empty())
      check_varied_values(found, root, *plan.values, changes, folder_of(path));
    for (const Change& change : plan.values->changes) apply_change(found, root, change, folder_of(path), kVaryPrefix);
    for (const Change& change : changes)
      if (plan.name.empty() || applies_to_variant(found, change, common, root, plan.name))
        apply_change(found, root, change, folder_of(path));
    if (options.tested && plan.is_wanted) apply_change(found, root, *options.tested, folder_of(path));
    Context context{.diagnostics = found,
                    .folder = folder_of(path),
                    .variants = several ? variants : kNoVariants,
                    .variant = name,
                    .first = first,
                    .usage = usage};
    Scenario scenario = read_scenario(context, root, options);
    if (!options.overrides.empty()) warn_of_shadowed_keys(found, root, scenario);
    ineffective.add_variant(plan.values->changes, std::span{found.all()}.subspan(earlier_findings));
    usage = context.usage.for_next_variant();
    scenario.file = path;
    scenario.variant = plan.name;
    scenario.unsteady_key = find_unsteady_key(root);
    scenario.question = question_of(text);
    if (options.seed) scenario.seed = *options.seed;
    loaded.scenarios.push_back(std::move(scenario));
    trees.push_back(std::move(root));
  }
  if (options.checks_varied && !diagnostics.has_errors()) ineffective.report(diagnostics);
  if (diagnostics.has_errors()) {
    const std::vector<Diagnostic> findings = diagnostics.sorted();
    for (const Node& tree : trees) loaded.faulty.add(tree, findings);
  }
  // The faults of an exercise have descriptions, and the student does not compare their settings.
  if (base.find("exercise") == nullptr) describe_differences(loaded.scenarios, trees, fields);
  std::vector<Scenario> all = std::exchange(loaded.scenarios, {});
  for (std::size_t i = 0; i < all.size(); ++i)
    if (plans[i].is_wanted) loaded.scenarios.push_back(std::move(all[i]));
}

}  // namespace

std::string question_of(std::string_view text) {
  while (text.starts_with('#')) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (line.ends_with('?')) return std::string{line.substr(std::min(line.size(), line.find_first_not_of("# ")))};
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return "";
}

Loaded load_scenario(const std::string& path, std::string_view text, const LoadOptions& options) {
  Diagnostics diagnostics;
  diagnostics.add_source(path, text.substr(0, kMaxFileBytes));
  Node base = parse_yaml(path, text, diagnostics);
  const bool malformed = diagnostics.has_errors();
  expand_config_files(diagnostics, base, folder_of(path));
  remove_goal_labels(base);
  Loaded loaded;
  if (malformed) loaded.faulty.add_all();
  if (base.kind == Node::Kind::nothing && !diagnostics.has_errors())
    diagnostics.error({path, 1, 1}, "the file is empty; a scenario needs a name and a topic");
  try {
    if (base.kind != Node::Kind::nothing) read_variants(diagnostics, base, path, text, options, loaded);
  } catch (const InputTooLarge& excess) {
    diagnostics.error(excess.place, excess.message);
    loaded.scenarios.clear();
  }
  loaded.diagnostics = diagnostics.sorted();
  remove_repeated_reasons(loaded.diagnostics);
  if (has_errors(loaded.diagnostics)) loaded.drafts = std::exchange(loaded.scenarios, {});
  return loaded;
}

Loaded load_scenario_file(const std::string& path, const LoadOptions& options) {
  TextFile file = read_text_file(path);
  if (!file.text) {
    const TextProblem problem = file.problem ? *file.problem : TextProblem{0, 0, unreadable_reason(path)};
    Loaded loaded;
    loaded.diagnostics.push_back(
        {Diagnostic::Severity::error, {path, problem.line, problem.column}, problem.message, {}});
    return loaded;
  }
  Loaded loaded = load_scenario(path, *file.text, options);
  loaded.text = std::move(*file.text);
  return loaded;
}

}  // namespace kafkasim::sim
