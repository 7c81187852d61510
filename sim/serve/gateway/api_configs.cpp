// DescribeConfigs, AlterConfigs and IncrementalAlterConfigs.
#include <algorithm>

#include "core/protocol/topic_settings.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/serve/gateway/call.hpp"
#include "sim/serve/gateway/group_settings.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr int kTopicResource = 2, kBrokerResource = 4, kGroupResource = 32;
constexpr int kSet = 0, kDelete = 1, kAppend = 2, kSubtract = 3;  // operations
constexpr std::size_t kLongestValue = 32'767;

// The value of a list setting after APPEND or SUBTRACT.
std::string changed_list(const std::string& list, std::string_view change, bool appends) {
  std::vector<std::string> items;
  for (const std::string_view item : split_at(list, ",")) items.emplace_back(trimmed(item));
  for (const std::string_view written : split_at(change, ",")) {
    const std::string item{trimmed(written)};
    if (!appends) std::erase(items, item);
    if (appends && !std::ranges::contains(items, item)) items.push_back(item);
  }
  return joined(items, ",");
}

// The value is "*", or a list of PARTITION:BROKER.
bool is_replica_list(std::string_view text) {
  const std::vector<std::string> items = list_items(text);
  const auto is_pair = [](const std::string& item) {
    return item.find_first_not_of("0123456789:") == std::string::npos && std::ranges::count(item, ':') == 1 &&
           item.front() != ':' && item.back() != ':';
  };
  return std::ranges::all_of(items, is_pair) || joined(items, "") == "*";
}

// The changes to one topic, one broker, or all brokers.
class Alteration {
 public:
  Alteration(Call& call, Data& answer, TopicId topic, std::optional<BrokerId> broker)
      : call_{call},
        answer_{answer},
        values_{call.world().scenario().cluster.config},
        request_{.topic = topic, .set = topic_defaults(values_), .broker = broker},
        written_{broker ? call.shared.written.brokers[*broker] : call.shared.written.topics[topic]} {}

  void run(const Data& changes) {
    std::set<std::string_view> named;
    for (const Data& change : changes) {
      if (!named.insert(change["name"].view()).second)
        return fail(ErrorCode::INVALID_REQUEST, "A setting is named twice.");
      apply(change["name"].text(), change.has("operation") ? change["operation"].number() : kSet, change["value"]);
      if (answer_["error"].flag()) return;
    }
    // AlterConfigs replaces all settings.
    for (const KafkaSetting& setting : kafka_settings())
      if (call_.api.name == "AlterConfigs" && setting.section == section() && !named.contains(setting.name) &&
          !setting.name.starts_with("internal.") && is_set(std::string{setting.name}))
        remove(std::string{setting.name});
    if (!request_.broker) {
      const TopicConfig changed = with_settings(call_.metadata().topics.at(request_.topic), request_.set, own());
      if (std::string problem = conflict_in(call_, changed, written_); !problem.empty())
        return fail(ErrorCode::INVALID_CONFIG, std::move(problem));
    }
    if (!call_.in["validate_only"].flag()) send();
  }

 private:
  Section section() const { return request_.broker ? Section::broker : Section::topic; }
  std::uint32_t bit(const std::string& name) const { return request_.broker ? dynamic_bit(name) : own_bit(name); }
  std::uint32_t& own() { return request_.broker ? request_.set_on_brokers.own : request_.set.own; }
  void fail(ErrorCode error, std::string message) { set_error(answer_, error, std::move(message)); }

  DynamicSettings dynamic() const {
    const auto& settings = call_.metadata().settings;
    return settings.contains(*request_.broker) ? settings.at(*request_.broker) : DynamicSettings{};
  }

  bool is_set(const std::string& name) const {
    const std::uint32_t set = request_.broker ? dynamic().own : call_.metadata().topics.at(request_.topic).own;
    return bit(name) != 0 ? (set & bit(name)) != 0 : written_.contains(name);
  }

  void remove(const std::string& name) {
    written_.erase(name);
    request_.deleted |= bit(name);
    own() |= bit(name);
  }

  std::string current_list(const KafkaSetting& setting) const {
    if (!request_.broker && is_set(std::string{setting.name}))
      return current_text(call_.metadata().topics.at(request_.topic), written_, setting);
    const auto found = written_.find(std::string{setting.name});
    return found != written_.end() ? found->second : setting.fallback == "null" ? "" : std::string{setting.fallback};
  }

  void apply(const std::string& name, std::int64_t operation, const Data& value) {
    const KafkaSetting* setting = find_visible_setting(call_.world().scenario().release, section(), name);
    if (operation < kSet || operation > kSubtract) return fail(ErrorCode::INVALID_REQUEST, "The operation is unknown.");
    if (operation == kDelete) return remove(name);
    if (value.null()) return fail(ErrorCode::INVALID_REQUEST, "The value is null: " + name);
    if (value.view().size() > kLongestValue) return fail(ErrorCode::INVALID_CONFIG, "The value is too long: " + name);
    if (operation != kSet && (setting == nullptr || setting->type != SettingType::list))
      return fail(ErrorCode::INVALID_CONFIG, "Only a list can be appended to or subtracted from: " + name);
    if (request_.broker && setting != nullptr && !setting->details.dynamic)
      return fail(ErrorCode::INVALID_REQUEST, "A running broker cannot change this setting: " + name);
    const std::string text =
        operation == kSet ? value.text() : changed_list(current_list(*setting), value.view(), operation == kAppend);
    const std::string problem = request_.broker ? set_on_broker(setting, name, text)
                                                : set_topic_setting(call_, request_.set, name, text, written_);
    if (!problem.empty()) fail(request_.broker ? ErrorCode::INVALID_REQUEST : ErrorCode::INVALID_CONFIG, problem);
    if (text.size() > kLongestValue) fail(ErrorCode::INVALID_CONFIG, "The value is too long: " + name);
  }

  // Kafka stores a name that it does not know, because a plugin may use it.
  std::string set_on_broker(const KafkaSetting* setting, const std::string& name, const std::string& text) {
    if (std::string problem = setting == nullptr ? "" : value_problem(*setting, text); !problem.empty()) return problem;
    if (setting != nullptr) written_[name] = text;
    own() |= bit(name);
    if (bit(name) != 0) return apply_setting(values_, name, text);
    call_.shared.warn("the broker setting " + name + " is not modelled, so it has no effect");
    return "";
  }

  void send() {
    if (request_.broker) request_.set_on_brokers.values = SharedValue{values_};
    SettingMap& kept =
        request_.broker ? call_.shared.written.brokers[*request_.broker] : call_.shared.written.topics[request_.topic];
    // Another request can change other settings before the response.
    call_.ask(request_, [&answer = answer_, &kept, before = kept, after = written_](
                            const IncrementalAlterConfigsResponse& response, const core::Broker&) {
      answer.set("error", response.error);
      if (response.error != ErrorCode::NONE) return;
      for (const auto& [name, text] : before)
        if (!after.contains(name)) kept.erase(name);
      for (const auto& [name, text] : after)
        if (!before.contains(name) || before.at(name) != text) kept[name] = text;
    });
  }

  Call& call_;
  Data& answer_;
  BrokerConfig values_;
  IncrementalAlterConfigsRequest request_;
  SettingMap written_;
};

void limit_resources(const Call& call) {
  constexpr std::size_t kMaxResources = 1000;  // each answer lists hundreds of settings
  if (call.in["resources"].size() > kMaxResources)
    throw BadInput{std::string{call.api.name} + " has more than 1,000 resources"};
}

bool is_own_broker(const Call& call, const Data& resource) {
  const std::string_view name = resource["name"].view();
  return resource["type"].number() == kBrokerResource && (name.empty() || name == std::to_string(call.broker.value()));
}

// The answer has an error if the resource is not served.
Data& add_resource(Call& call, const Data& resource) {
  const std::int64_t type = resource["type"].number();
  const std::string_view name = resource["name"].view();
  Data& answer = call.out.add("resources").set("type", type).set_text("name", std::string{name});
  const bool is_group = type == kGroupResource && !name.empty() && call.rules().describes_group_settings &&
                        call.world().scenario().release >= Release{4, 0};
  if (type != kTopicResource && !is_group && !is_own_broker(call, resource)) {
    set_error(answer, ErrorCode::INVALID_REQUEST, "The resource is neither a topic nor this broker.");
    return answer;
  }
  const ErrorCode error = type == kBrokerResource
                              ? call.authorize_on_cluster()
                              : call.authorize(is_group ? AclResource::Type::group : AclResource::Type::topic, name);
  const bool is_illegal = error == ErrorCode::NONE && type == kTopicResource && !is_legal_topic_name(name);
  return answer.set("error", is_illegal ? ErrorCode::INVALID_TOPIC_EXCEPTION : error);
}

}  // namespace

std::string set_topic_setting(Call& call, TopicConfig& config, const std::string& name, const std::string& value,
                              SettingMap& written) {
  const KafkaSetting* setting = find_visible_setting(call.world().scenario().release, Section::topic, name);
  if (setting == nullptr || name.starts_with("internal.")) return "Unknown topic config name: " + name;
  if (std::string problem = value_problem(*setting, value); !problem.empty()) return problem;
  if (name.ends_with(".throttled.replicas") && call.rules().checks_replica_lists && !is_replica_list(value))
    return name + " must be * or a list of PARTITION:BROKER.";
  if (!is_modelled(Section::topic, name))
    call.shared.warn("the topic setting " + name + " is not modelled, so it has no effect");
  written[name] = value;
  config.own |= own_bit(name);
  return apply_setting(config, name, parsed_text(*setting, value));
}

// The cluster of `serve` has no tiered storage.
std::string conflict_in(const Call& call, const TopicConfig& config, const SettingMap& written) {
  if (!call.rules().validates_requests) return "";
  if (config.min_compaction_lag > config.max_compaction_lag)
    return "min.compaction.lag.ms is above max.compaction.lag.ms.";
  const KafkaSetting& remote = *find_setting(Section::topic, "remote.storage.enable");
  const auto found = written.find(std::string{remote.name});
  return found != written.end() && parsed_text(remote, found->second) == "true"
             ? "remote.storage.enable needs tiered storage, which is disabled in the broker."
             : "";
}

void describe_configs(Call& call) {
  limit_resources(call);
  call.at_broker([&call](const core::Broker& broker) {
    for (const Data& resource : call.in["resources"]) {
      Data& answer = add_resource(call, resource);
      if (answer["error"].flag()) continue;
      const TopicId topic = call.shared.names.find_topic(resource["name"].view());
      if (resource["type"].number() == kGroupResource)
        add_group_settings(call, broker, resource, answer);
      else if (is_own_broker(call, resource))
        add_broker_settings(call, broker, resource["name"].view().empty(), resource, answer);
      else if (!broker.image().topics.contains(topic))
        answer.set("error", ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
      else
        add_topic_settings(call, broker, broker.image().topics.at(topic), call.shared.written.topics[topic], &resource,
                           answer);
    }
  });
}

void alter_configs(Call& call) {
  limit_resources(call);
  for (const Data& resource : call.in["resources"]) {
    Data& answer = add_resource(call, resource);
    if (answer["error"].flag()) continue;
    const TopicId topic = call.shared.names.find_topic(resource["name"].view());
    const auto is_same = [&resource](const Data& other) {
      return other["type"].number() == resource["type"].number() && other["name"].view() == resource["name"].view();
    };
    if (std::ranges::count_if(call.in["resources"], is_same) > 1)
      answer.set("error", ErrorCode::INVALID_REQUEST)
          .set_text("message", "The request lists this resource more than once.");
    else if (resource["type"].number() == kGroupResource)
      alter_group_settings(call, resource, answer);
    else if (is_own_broker(call, resource))
      Alteration{call, answer, {}, resource["name"].view().empty() ? BrokerId{} : call.broker}.run(resource["configs"]);
    else if (may_change_topic(call, call.metadata().topics.contains(topic) ? topic : TopicId{}, answer))
      Alteration{call, answer, topic, std::nullopt}.run(resource["configs"]);
  }
}

}  // namespace kafkasim::sim::wire
