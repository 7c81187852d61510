#include "sim/serve/gateway/group_settings.hpp"

#include "sim/run/world/world.hpp"

namespace kafkasim::sim::wire {
namespace {

Duration ConsumerGroupConfig::*member_of(const KafkaSetting& setting) {
  return setting.details.member.of<ConsumerGroupConfig>().time;
}

// The setting consumer.X lies between the broker's group.consumer.min.X and group.consumer.max.X.
std::string exceeded_limit(const Call& call, const KafkaSetting& setting, const std::string& text) {
  const std::string name{setting.name};
  for (const std::string bound : {".min", ".max"}) {
    const KafkaSetting* limit =
        find_setting(Section::broker, "group." + std::string{name}.insert(name.find('.'), bound));
    if (limit == nullptr) continue;
    const auto time = limit->details.member.of<BrokerConfig>().time;
    const std::int64_t most = time != nullptr ? call.world().scenario().cluster.config.*time / 1ms
                                              : setting_number(*limit, limit->fallback).value_or(0);
    const std::int64_t value = setting_number(setting, text).value_or(0);
    if (bound == ".min" ? value < most : value > most)
      return name + " exceeds the limit " + std::string{limit->name} + ".";
  }
  return "";
}

void change_setting(Call& call, const Data& change, SettingMap& settings, Data& answer) {
  constexpr int kSetValue = 0, kDeleteValue = 1;
  const std::string name = change["name"].text(), value = change["value"].text();
  const std::int64_t operation = change.has("operation") ? change["operation"].number() : kSetValue;
  if (operation == kDeleteValue) return void(settings.erase(name));
  if (change["value"].null()) return set_error(answer, ErrorCode::INVALID_REQUEST, "The value is null: " + name);
  const KafkaSetting* setting = find_visible_setting(call.world().scenario().release, Section::group, name);
  std::string problem = setting == nullptr       ? "Unknown group config name: " + name
                        : operation != kSetValue ? "Only a list can be appended to or subtracted from: " + name
                                                 : value_problem(*setting, value);
  if (problem.empty()) problem = exceeded_limit(call, *setting, value);
  if (!problem.empty()) return set_error(answer, ErrorCode::INVALID_CONFIG, std::move(problem));
  if (member_of(*setting) == nullptr)
    call.shared.warn("the group setting " + name + " has no effect, because such groups are not served");
  settings[name] = parsed_text(*setting, value);
}

}  // namespace

SettingMap settings_of_group(const Call& call, const MetadataImage& image, std::string_view name) {
  const GroupId group = call.shared.names.find_group(name);
  if (!group.known()) return {};
  SettingMap settings = call.shared.written.groups[group];
  const ConsumerGroupConfig own = image.settings_of({}, call.world().scenario().cluster.config).consumer_groups[group];
  for (const KafkaSetting& setting : modelled_client_settings())
    if (member_of(setting) != nullptr && own.*member_of(setting) >= Duration{})
      settings[std::string{setting.name}] = std::to_string(own.*member_of(setting) / 1ms);
  return settings;
}

void alter_group_settings(Call& call, const Data& resource, Data& answer) {
  const std::string_view name = resource["name"].view();
  const GroupId group = call.shared.names.group(name);
  if (group.value() < std::ssize(call.world().scenario().consumers))
    return set_error(answer, ErrorCode::POLICY_VIOLATION, "Only the timeline can change a group of simulated clients.");
  // The controller can only add settings or replace all of them. Additions do not undo a concurrent request.
  const bool is_incremental = call.api.name != "AlterConfigs";
  bool replaces = !is_incremental;
  for (const Data& change : resource["configs"]) replaces = replaces || change["operation"].flag();
  SettingMap settings = !is_incremental ? SettingMap{}
                        : replaces      ? settings_of_group(call, call.metadata(), name)
                                        : call.shared.written.groups[group];
  for (const Data& change : resource["configs"]) change_setting(call, change, settings, answer);
  if (answer["error"].flag() || call.in["validate_only"].flag()) return;
  IncrementalAlterConfigsRequest request{.topic = {}, .set = {}, .group = group, .replaces_group = replaces};
  for (const KafkaSetting& setting : modelled_client_settings())
    if (const auto found = settings.find(std::string{setting.name});
        member_of(setting) != nullptr && found != settings.end()) {
      request.set_on_group.*member_of(setting) = 1ms * setting_number(setting, found->second).value_or(0);
      settings.erase(found);
    }
  call.ask(request,
           [&call, &answer, group, settings](const IncrementalAlterConfigsResponse& response, const core::Broker&) {
             answer.set("error", response.error);
             if (response.error == ErrorCode::NONE) call.shared.written.groups[group] = settings;
           });
}

}  // namespace kafkasim::sim::wire
