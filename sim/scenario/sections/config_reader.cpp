// `config:` maps: Kafka's own settings by Kafka's own names.
#include <algorithm>
#include <type_traits>

#include "core/protocol/topic_settings.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"
#include "sim/scenario/sections/client_library.hpp"
#include "sim/scenario/sections/section.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {

namespace {

std::string home_of(Section section) {
  switch (section) {
    case Section::broker:
      return "cluster.config";
    case Section::topic:
      return "topics.NAME.config";
    case Section::producer:
    case Section::librdkafka_producer:
      return "producers.NAME.config";
    case Section::consumer:
    case Section::librdkafka_consumer:
    case Section::group:
      return "consumers.NAME.config";
  }
  return {};
}

/// One line for all of them; the first ones are named.
void sum_up(Context& context, const std::vector<const Field*>& fields) {
  if (fields.empty()) return;
  if (fields.size() == 1) {
    context.no_effect(fields.front()->place,
                      in_quotes(fields.front()->key) +
                          " is a valid Kafka setting, but it is not modelled and has no effect (see docs/accuracy.md)");
    return;
  }
  std::vector<std::string> quoted;
  const std::size_t shown = std::min<std::size_t>(fields.size(), 3);
  for (std::size_t i = 0; i < shown; ++i) quoted.push_back(in_quotes(fields[i]->key));
  std::string names = joined(quoted, ", ");
  if (shown < fields.size()) names += " and " + std::to_string(fields.size() - shown) + " more";
  context.no_effect(
      fields.front()->place,
      std::to_string(fields.size()) +
          " settings about connections, security, directories or metrics have no effect in the simulator: " + names);
}

void unknown_setting(Context& context, const Field& field, Section section) {
  if (field.key == "zookeeper.connect" && section == Section::broker && context.zookeeper_servers == 0 &&
      context.release < Release{4, 0})
    return context.no_effect(field.place,
                             "'zookeeper.connect' has no effect; 'cluster.zookeeper' selects ZooKeeper mode");
  const KafkaSetting* older = find_in_any_release(section, field.key);
  if (older != nullptr ? older->exists_in(context.release) : was_removed(field.key) && context.release < Release{4, 0})
    return sum_up(context, {&field});
  if (older != nullptr || was_removed(field.key)) {
    const Release removed = older != nullptr ? older->details.removed : Release{4, 0};
    context.no_effect(field.place,
                      in_quotes(field.key) +
                          (context.release < removed ? " is not a setting of Kafka " + release_name(context.release)
                                                     : " was removed in Kafka " + release_name(removed)) +
                          ": it has no effect");
    return;
  }
  const std::string what =
      (is_librdkafka(section) ? "librdkafka 2.15 has no " : "Kafka " + release_name(context.release) + " has no ") +
      std::string(section_name(role_of(section))) + " setting " + in_quotes(field.key);
  if (field.value.kind == Node::Kind::nothing) {
    context.error(field.place, in_quotes(redacted_text(field.key)) +
                                   " has no value; write SETTING: VALUE (inside { } a comma ends a value)");
    return;
  }
  const auto names = setting_names(section);
  if (const auto other = other_section(section, field.key)) {
    context.error(field.place,
                  what + "; it is a " + std::string(section_name(*other)) + " setting: write it under " +
                      (context.in_pipeline ? std::string{section_name(*other)} + ".config" : home_of(*other)));
  } else {
    context.error(field.place, what + hint(field.key, names));
  }
}

/// The value as one text; lists are joined with commas, as in Kafka's own files.
std::optional<std::string> setting_text(Context& context, const Field& field, const KafkaSetting& setting) {
  if (field.value.is_text()) return field.value.text;
  if (field.value.is_list() && setting.type == SettingType::list) {
    std::vector<std::string> items;
    for (const Node* item : sound_items(context, field.value)) items.push_back(item->text);
    return joined(items, ",");
  }
  const std::string found = field.value.kind == Node::Kind::nothing
                                ? " has no value"
                                : " must be a single value, not " + std::string(kind_name(field.value));
  context.error(field.value.kind == Node::Kind::nothing ? field.place : field.value.place,
                in_quotes(field.key) + found);
  return std::nullopt;
}

/// Reports a setting or a value that only a newer release has. Kafka ignores an unknown name, so a setting that is not
/// modelled is only a warning. Returns whether the reader must skip the setting.
bool is_missing_in_release(Context& context, const Field& field, const KafkaSetting& setting, std::string_view text) {
  const std::string problem = missing_setting(context.release, setting.section, setting.name, text);
  if (problem.empty()) return false;
  if (is_modelled(setting.section, setting.name))
    context.error(field.place, problem);
  else
    context.warning(field.place, problem);
  return setting.name != "transactional.id";  // without the id, each transaction would be a further error
}

template <class Config>
void read_setting(Context& context, const Field& field, Section section, Config& config, bool may_be_refused,
                  UserSettings& settings, std::vector<const Field*>& surroundings) {
  const KafkaSetting* setting = find_setting(section, field.key);
  if (context.release >= Release{4, 0} && was_removed(field.key)) setting = nullptr;
  if (setting == nullptr && role_of(section) == Section::consumer) setting = find_setting(Section::group, field.key);
  if (setting == nullptr && is_listener_setting(field.key)) {
    surroundings.push_back(&field);
    return;
  }
  // Brokers keep what they do not know: it may be a plugin's.
  if (setting == nullptr && may_be_refused && section == Section::topic && field.value.is_text()) {
    settings.refused = true;
    return;
  }
  if (setting == nullptr) {
    if (!report_foreign_setting(context, field, section)) unknown_setting(context, field, section);
    return;
  }
  const bool modelled = is_modelled(setting->section, field.key);
  // Kept scenarios have only the names of settings that are not modelled.
  const bool name_alone = !modelled && field.value.kind == Node::Kind::nothing;
  const auto text = name_alone ? std::optional<std::string>{""} : setting_text(context, field, *setting);
  if (!text) return;
  if (is_missing_in_release(context, field, *setting, *text)) return;
  const std::string problem = name_alone ? "" : check_setting(setting_in(context.release, *setting), *text);
  const bool lacks_codec = context.release < Release{2, 1, 0} && field.key.starts_with("compression.") &&
                           lower_case(trimmed(*text)) == "zstd";
  if ((!problem.empty() || lacks_codec) && may_be_refused) {
    settings.refused = true;
    return;
  }
  if (!problem.empty()) {
    context.error(field.value.place,
                  in_quotes(field.key) + (modelled                 ? ": " + problem
                                          : is_librdkafka(section) ? " cannot have this value in librdkafka"
                                                                   : " cannot have this value in Kafka"));
    return;
  }
  if (lacks_codec)
    return context.warning(field.place,
                           "zstd needs Kafka 2.1 or later, so the setting is ignored; use gzip, snappy or lz4");
  if (const std::string feature = name_alone ? "" : unmodelled_feature(*setting, *text); !feature.empty())
    return context.error(field.place, feature);
  const std::string unfit = apply_setting(config, field.key, *text);
  if (!unfit.empty()) {
    context.error(field.value.place, unfit);
    return;
  }
  const std::string name{is_librdkafka(section) ? canonical_name(field.key) : field.key};
  if (const auto earlier = settings.texts.find(name); earlier != settings.texts.end() && earlier->second != *text)
    context.warning(field.place, in_quotes(field.key) + " overrides the value " + in_quotes(earlier->second) +
                                     " that this setting has under its other name");
  settings.places[name] = field.place;
  settings.texts[name] = *text;
  if (role_of(section) == Section::consumer && field.key == "group.id") {
    context.no_effect(field.place,
                      "'group.id' has no effect, because the id is the name under 'consumers'. Beside that consumer's "
                      "'topics', write 'group: NAME' for a shared id, or 'group: random' for a new one at each start");
    return;
  }
  if (field.key == "process.roles" && text->find("controller") != std::string::npos)
    return context.no_effect(
        field.place, "'process.roles' has no effect; 'cluster.controllers' and 'cluster.combined' set the roles");
  if (section == Section::librdkafka_consumer && field.key == "max.poll.records")
    return context.no_effect(field.place,
                             "'max.poll.records' has no effect: librdkafka reads it only in a share consumer; "
                             "write the key 'consume' to take several records at once");
  if (is_librdkafka(section) && field.key == "metadata.max.age.ms")
    return context.no_effect(field.place,
                             "'metadata.max.age.ms' has no effect: it is not librdkafka's refresh interval; "
                             "write 'topic.metadata.refresh.interval.ms'");
  if (!modelled && is_deployment_setting(field.key) && field.place.line > 0)  // an option gets its own warning
    surroundings.push_back(&field);
  else if (!modelled)
    context.no_effect(field.place,
                      in_quotes(field.key) +
                          (is_librdkafka(section) ? " is a valid librdkafka setting" : " is a valid Kafka setting") +
                          ", but it is not modelled and has no effect (see docs/accuracy.md)");
}

/// Rules of ProducerConfig and ConsumerConfig that involve unmodelled settings.
void check_unmodelled_client_settings(Context& context, const Node& map, const UserSettings& user) {
  const auto text_of = [&](std::string_view name) {
    const auto found = user.texts.find(name);
    return found == user.texts.end() ? std::string{} : found->second;
  };
  const std::string two_phases = text_of("transaction.two.phase.commit.enable");
  if ((two_phases.starts_with('t') || two_phases.starts_with('T')) && user.has("transaction.timeout.ms"))
    context.error(user.place("transaction.timeout.ms", map.place),
                  "two-phase commit does not allow 'transaction.timeout.ms': the client refuses to start");
}

/// The same thing in a finer unit has the last word, wherever it stands: ms before minutes before hours.
int fineness(std::string_view setting) {
  return setting.ends_with(".hours") ? 0 : setting.ends_with(".minutes") ? 1 : 2;
}

}  // namespace

template <class Config>
UserSettings read_config(Context& context, const Node* node, Section section, Config& config, bool may_be_refused) {
  UserSettings settings;
  if (node == nullptr) return settings;
  if constexpr (std::is_same_v<Config, ProducerConfig> || std::is_same_v<Config, ConsumerConfig>)
    section = section_of(section, config.client.kind);
  std::vector<const Field*> surroundings;
  for (const int unit : {0, 1, 2})
    for (const Field& field : node->fields)
      if (fineness(field.key) == unit)
        read_setting(context, field, section, config, may_be_refused, settings, surroundings);
  sum_up(context, surroundings);
  if (section == Section::producer || section == Section::consumer)
    check_unmodelled_client_settings(context, *node, settings);
  if constexpr (std::is_same_v<Config, TopicConfig>)
    for (const auto& [name, place] : settings.places) config.own |= own_bit(name);
  return settings;
}

template UserSettings read_config(Context&, const Node*, Section, BrokerConfig&, bool);
template UserSettings read_config(Context&, const Node*, Section, TopicConfig&, bool);
template UserSettings read_config(Context&, const Node*, Section, ProducerConfig&, bool);
template UserSettings read_config(Context&, const Node*, Section, ConsumerConfig&, bool);

}  // namespace kafkasim::sim
