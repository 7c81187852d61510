#include "sim/advice/review/scale/scalable_keys.hpp"

#include <algorithm>
#include <span>

#include "sim/advice/judge/measured_text.hpp"
#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/spec_parser.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/scale_rules.hpp"

namespace kafkasim::sim {
namespace {

bool is_independent_of_scale(const Expression& metric) {
  return has_word("under_replicated offline under_min_isr unclean_elections rebalances poll_timeouts members",
                  metric.text);
}

// The model has the waits that a fault causes. The latency of a record depends on its size and its processing time.
bool measures_long_wait(const Expression& metric) {
  const FigureRow* figure = figure_of_metric(metric.text);
  return figure != nullptr && figure->is_time() &&
         (figure->section == TableSection::pauses || figure->section == TableSection::lag);
}

bool measures_lag(const Expression& metric) {
  const FigureRow* figure = figure_of_metric(metric.text);
  return figure != nullptr && figure->section == TableSection::lag && !figure->is_time();
}

bool has_number_other_than_zero(const Line& line) {
  return std::ranges::any_of(expressions_in(line), [](const Expression* expression) {
    return expression->kind == Expression::Kind::literal && expression->value.is_number() &&
           expression->value.number != 0;
  });
}

bool is_plain_upper_bound(const Line& line) {
  const Comparison& comparison = line.comparison;
  return line.scope.kind == TimeScope::Kind::plain && !comparison.negated &&
         (comparison.op == Operator::less || comparison.op == Operator::less_equal) &&
         comparison.left.kind == Expression::Kind::name && comparison.right.kind == Expression::Kind::literal;
}

std::string key_phrase(const std::string& key) { return "the key " + key; }

std::string obstacle_in_settings(const Node& config) {
  if (config.kind != Node::Kind::nothing && !config.is_map()) return key_phrase("config");
  for (const Field& setting : config.fields)
    if (scale_rule_of_setting(setting.key) == ScaleRule::prevents) return "the setting " + setting.key;
  return "";
}

// Some maps, such as `headers`, have the user's own keys, which the option table does not describe.
bool has_described_keys(const std::string& path) {
  return !options_below(path).empty() || find_option(path + "/*") != nullptr;
}

// `path` is that of `node` in the option table.
std::string obstacle_below(const Node& node, const std::string& path) {
  for (const Node& item : node.items)
    if (std::string found = obstacle_below(item, path + "/*"); !found.empty()) return found;
  if (!has_described_keys(path)) return "";
  const std::string prefix = path.empty() ? "" : path + "/";
  for (const Field& field : node.fields) {
    const Option* option = find_option(prefix + field.key);
    if (option == nullptr) option = find_option(prefix + "*");
    if (option == nullptr || option->scaling == ScaleRule::prevents) return key_phrase(field.key);
    if (option->scaling == ScaleRule::ignored) continue;
    std::string found = option->kind == ValueKind::config ? obstacle_in_settings(field.value)
                                                          : obstacle_below(field.value, std::string{option->path});
    if (!found.empty()) return found;
  }
  return "";
}

// A key of an entry is its verb, a parameter of that verb, or a key that all entries can have.
const Option* option_in_entry(const Node& entry, const std::string& key) {
  for (const Field& verb : entry.fields)
    if (const Option* parameter = find_option("timeline/*/" + verb.key + "/" + key)) return parameter;
  return find_option("timeline/*/" + key);
}

// The factor of an entry with a rate or a processing time is that of its target, so it needs a single client.
bool names_one_client(const Design& design, const ReviewFault& fault, const Node& target) {
  if (fault.kind == ReviewFault::Kind::standard) return true;
  const std::string name = without_instance(target.text);
  const Scenario& scenario = *design.scenario;
  const auto is_named = [&](const auto& client) { return without_instance(client.name) == name; };
  return std::ranges::any_of(scenario.producers, is_named) || std::ranges::any_of(scenario.consumers, is_named);
}

// The rates `max` and `await(N)` have no number to divide.
bool depends_on_cluster(const Node& rate) {
  const auto spec = read_rate(rate.text);
  return spec && !is_fixed_rate(*spec);
}

// A slowed poll of the model has another length than a real one. That matters if a member can then miss its next poll,
// or its heartbeat if it sends those between records.
bool can_outlast_timeout_of_member(const Scenario& scenario, Duration slowdown) {
  return std::ranges::any_of(scenario.consumers, [&](const GroupSpec& group) {
    return std::ranges::any_of(group.members, [&](const MemberSpec& member) {
      const ConsumerConfig& config = member.config;
      const Duration timeout = config.has_heartbeat_thread() ? config.max_poll_interval : config.session_timeout;
      return 2 * slowdown > timeout;  // the records of the poll at their usual speed can take the other half
    });
  });
}

bool can_model_run_slowdown(const Design& design, const ReviewFault& fault, const Node& entry) {
  // The model fits its records into the length of the slowdown.
  const std::optional<Duration> length = fixed_time(entry.find("for"));
  return length && names_one_client(design, fault, *entry.find("slow")) &&
         !can_outlast_timeout_of_member(*design.scenario, *length);
}

std::string obstacle_in_entry(const Design& design, const ReviewFault& fault, const Node& entry) {
  for (const Field& field : entry.fields) {
    const Option* option = option_in_entry(entry, field.key);
    if (option == nullptr || option->scaling == ScaleRule::prevents) return key_phrase(field.key);
    if (option->kind == ValueKind::condition &&
        model_judgement_of(shared_line(field.value.text).get()) != ModelJudgement::exact)
      return key_phrase(field.key);
  }
  if (entry.find("slow") != nullptr && !can_model_run_slowdown(design, fault, entry)) return key_phrase("slow");
  if (const Node* producer = entry.find("rate"))
    if (!names_one_client(design, fault, *producer) || depends_on_cluster(*entry.find("to"))) return key_phrase("rate");
  return "";
}

// Clients that exchange no records can have different factors, so the model cannot compare their counts.
bool may_compare_factors(const Design& design, const std::vector<Expression>& metrics) {
  const auto has_other_subject = [&](const Expression& metric) {
    return metric_subject(metric) != metric_subject(metrics.front());
  };
  return std::ranges::any_of(metrics, has_other_subject) && connected_clients(*design.scenario).size() > 1;
}

// The model cannot compare one of several alternatives with its bound.
bool can_model_judge(const Design& design, const Node& item) {
  const GoalCondition condition = read_goal_condition(item);
  if (may_compare_factors(design, condition.metrics)) return false;
  return std::ranges::all_of(condition.lines, [&](const std::shared_ptr<const Line>& line) {
    const ModelJudgement judgement = model_judgement_of(line.get());
    return item.is_text() ? judgement != ModelJudgement::impossible : judgement == ModelJudgement::exact;
  });
}

// The items of a top-level list of the design, which can also be written as a single item.
std::span<const Node> items_of_key(const Design& design, std::string_view key) {
  const Node* node = design.tree.find(key);
  if (node == nullptr) return {};
  return node->is_list() ? std::span<const Node>{node->items} : std::span<const Node>{node, 1};
}

std::span<const Node> entries_of_row(const Design& design, const ReviewFault& fault) {
  return fault.kind == ReviewFault::Kind::own_timeline ? items_of_key(design, "timeline") : fault.timeline.items;
}

}  // namespace

ModelJudgement model_judgement_of(const Line* line) {
  const std::vector<Expression> metrics = metrics_of(line);
  if (metrics.empty()) return ModelJudgement::impossible;
  if (std::ranges::all_of(metrics, is_independent_of_scale)) return ModelJudgement::exact;
  const bool counts_records = are_about_records(metrics);
  if (counts_records && !has_number_other_than_zero(*line)) return ModelJudgement::exact;
  if (!is_plain_upper_bound(*line)) return ModelJudgement::impossible;
  if (counts_records || measures_lag(line->comparison.left)) return ModelJudgement::count_bound;
  return measures_long_wait(line->comparison.left) ? ModelJudgement::time_bound : ModelJudgement::impossible;
}

std::string scale_obstacle_of_design(const Design& design) { return obstacle_below(design.tree, ""); }

std::string scale_obstacle_of_row(const Design& design, const ReviewFault& fault) {
  for (const Node& entry : entries_of_row(design, fault))
    if (std::string found = obstacle_in_entry(design, fault, entry); !found.empty()) return found;
  const auto can_judge = [&](const Node& item) { return can_model_judge(design, item); };
  for (const ReviewGoal& goal : design.goals)
    if (!std::ranges::all_of(goal.conditions_under(fault), can_judge)) return "the goal \"" + goal.label + "\"";
  if (fault.kind != ReviewFault::Kind::own_timeline) return "";

  // The factor suits the steady traffic, and the scenario's own traffic can be much lower.
  if (!design.traffic.changes.empty()) return "the scenario's own traffic";
  return std::ranges::all_of(items_of_key(design, "expect"), can_judge) ? "" : key_phrase("expect");
}

bool slows_a_link(const Design& design, const ReviewFault& fault) {
  return std::ranges::any_of(entries_of_row(design, fault),
                             [](const Node& entry) { return entry.find("degrade") != nullptr; });
}

}  // namespace kafkasim::sim
