#include "sim/import/imported_config.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/variables.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxHints = 1'000;  // each hint searches all setting names

// Returns the setting that `name` is probably a typo of, or "". The test is strict because the settings of plugins
// often resemble Kafka's.
std::string likely_setting(Section section, std::string_view name) {
  const auto candidate = nearest(name, setting_names(section));
  const bool is_typo = candidate && candidate->front() == name.front() && candidate->size() < name.size() + 3 &&
                       name.size() < candidate->size() + 3;
  return is_typo ? *candidate : "";
}

// Whether `release` has a setting that the newest release has removed.
bool had_setting(Release release, Section section, std::string_view name) {
  const KafkaSetting* setting = find_in_any_release(section, name);
  return setting != nullptr ? setting->exists_in(release) : release < kFirstReleaseWithoutZooKeeper;
}

bool is_removed_connection_setting(std::string_view name) {
  return name.starts_with("zookeeper.") || name.starts_with("password.encoder.") || name == "host.name" ||
         name == "port" || name == "control.plane.listener.name" || name == "reserved.broker.max.id";
}

// Whether a version such as "3.6" or "3.6.1" is in the series of the release.
bool is_series_of(const ImportedRelease& release, std::string_view version) {
  const auto wanted = list_items(version, "."), actual = list_items(release.name, ".");
  return wanted.size() > 1 && actual.size() > 1 && wanted[0] != "0" && wanted[0] == actual[0] && wanted[1] == actual[1];
}

// Returns why a setting may change the result although it concerns security or a vendor's extension, or "".
std::string_view hidden_effect(std::string_view name) {
  constexpr std::string_view kAcls = "the scenario allows every request unless an `acl` entry denies it";
  constexpr std::string_view kPlugin = "Kafka does not start if the class is missing; the import does not check that";
  constexpr std::string_view kTiers = "tiered storage is not modelled";
  constexpr std::pair<std::string_view, std::string_view> kEffects[] = {
      {"authorizer.class.name", kAcls},
      {"super.users", kAcls},
      {"confluent.authorizer.", kAcls},
      {"confluent.tier.", kTiers},
      {"rsm.config.", kTiers},
      {"rlmm.config.", kTiers},
      {"remote.log.storage.", kTiers},
      {"remote.storage.", kTiers},
      {"confluent.balancer.enable", "automatic reassignment is not modelled"},
      {"confluent.log.placement.", "replica placement constraints are not modelled"},
      {"confluent.placement.", "replica placement constraints are not modelled"},
      {"client.quota.callback.", "quota plugins are not modelled"},
      {"metric.reporters", kPlugin},
      {"kafka.metrics.reporters", kPlugin},
      {"interceptor.classes", "interceptors are not modelled"},
      {"inter.broker.protocol.version", "the brokers of the scenario use the protocol of their release"},
      {"controller.quorum.append.", "not modelled"},
      {"controller.quorum.election.", "not modelled"},
      {"controller.quorum.fetch.", "not modelled"},
      {"controller.quorum.re", "not modelled"},
      {"zookeeper.metadata.migration.", "the migration to KRaft is not imported"}};
  for (const auto& [prefix, effect] : kEffects)
    if (name.starts_with(prefix)) return effect;
  const bool is_limit =
      name.contains(".max.connection") || name.ends_with(".reauth.ms") || name.ends_with(".num.network.threads");
  return is_listener_setting(name) && is_limit ? "the settings of single listeners are not modelled" : "";
}

// Returns the reason why the scenario cannot have this value of a modelled setting, or "".
std::string value_problem(Release release, const KafkaSetting& setting, const std::string& text) {
  if (is_librdkafka(setting.section)) return check_setting(setting, text);
  std::string problem = missing_setting(release, setting.section, setting.name, text);
  if (problem.empty()) problem = check_setting(setting_in(release, setting), text);
  return problem.empty() ? unmodelled_value(setting.section, setting.name, text) : problem;
}

bool names_address(std::string_view name) {
  return name.starts_with("advertised.") || name == "host.name" || name == "port";
}

bool configures_spring_serializer(std::string_view name) {
  return name.starts_with("spring.json.") || name.starts_with("spring.deserializer.");
}

}  // namespace

void ImportedConfig::omit(const std::string& written, const std::string& reason, OmissionKind kind) {
  Omission& entry = omissions.try_emplace({written, reason}, Omission{kind, {}}).first->second;
  if (rank_of(kind) < rank_of(entry.kind)) return;
  if (kind != entry.kind) entry = {kind, {}};
  if (!place.empty() && !std::ranges::contains(entry.places, place)) entry.places.push_back(place);
}

void ImportedConfig::note_unset_variables(const std::string& written, const std::vector<std::string>& names,
                                          std::string_view where) {
  if (!names.empty()) unset_variables_[written] = {names, std::string{where}};
}

void ImportedConfig::omit_undetermined(const std::string& written) {
  std::string cause = "its value comes from a variable, a secret or a command that the import cannot evaluate";
  std::string remedy = "write the value in the file";
  if (const auto found = unset_variables_.find(written); found != unset_variables_.end()) {
    const auto& [names, where] = found->second;
    cause =
        "the files give no value for the variable" + std::string{names.size() > 1 ? "s " : " "} + joined(names, ", ");
    if (!where.empty()) remedy = (names.size() > 1 ? "define them " : "define it ") + where;
  }
  omit(written, cause + "; " + remedy);
  remark(written + " is omitted, because " + cause + ".");
}

void ImportedConfig::remark(const std::string& text) {
  if (!std::ranges::contains(remarks, text)) remarks.push_back(text);
}

std::optional<std::string> ImportedConfig::checked_value(Section section, std::string_view name,
                                                         const std::optional<std::string>& value,
                                                         const std::string& written) {
  const auto rejected = [&](const std::string& reason, OmissionKind kind = OmissionKind::may_affect_result) {
    omit(written, reason, kind);
    return std::nullopt;
  };
  if (name.empty()) return rejected("", OmissionKind::unknown);
  const bool is_kraft = release.zookeeper_servers == 0;
  if (section == Section::broker && name == "zookeeper.connect") {  // it becomes `zookeeper`
    return is_kraft ? rejected("the brokers run in KRaft mode") : std::nullopt;
  }
  if (is_kraft && was_removed(name) && is_modelled(section, name)) return rejected("it applies only to ZooKeeper mode");
  const KafkaSetting* setting = find_setting(section, name);
  const bool is_removed = was_removed(name) || (setting == nullptr && find_in_any_release(section, name) != nullptr);
  if (is_removed && !had_setting(release.number, section, name))
    return rejected("", names_address(name) ? OmissionKind::deployment : OmissionKind::removed);
  if ((name == "inter.broker.protocol.version" || name.ends_with("message.format.version")) && value &&
      is_series_of(release, *value))
    return rejected("it equals the release", OmissionKind::irrelevant);
  if (configures_spring_serializer(name))
    return rejected("for Spring's serializers and deserializers", OmissionKind::irrelevant);
  if (!hidden_effect(name).empty() && !is_modelled(section, name)) return rejected(std::string{hidden_effect(name)});
  if (setting == nullptr && !is_removed && !is_listener_setting(name)) {
    for (const Section other : {Section::producer, Section::consumer})
      if (section == Section::broker && find_setting(other, name) != nullptr)
        return rejected("a client setting, not a broker setting", OmissionKind::unused);
    const std::string suggestion = omissions.size() < kMaxHints ? likely_setting(section, name) : "";
    if (suggestion.empty()) return rejected("", OmissionKind::unknown);
    return rejected("not a " + std::string{section_name(section)} + " setting that kafkasim knows; did you mean " +
                    in_quotes(suggestion) + "?");
  }
  if (setting == nullptr || !is_modelled(section, name)) {
    const bool harmless = is_deployment_setting(name) || is_removed_connection_setting(name);
    const bool loads_class = name.contains(".class") || name.ends_with(".providers");
    if (harmless) return rejected(loads_class ? "if its class loads" : "", OmissionKind::deployment);
    const bool is_default = setting != nullptr && !is_librdkafka(section) && value && !value->empty() &&
                            trimmed(*value) == setting_in(release.number, *setting).fallback;
    return is_default ? rejected("it has Kafka's default value", OmissionKind::irrelevant) : rejected("not modelled");
  }
  // The text of these ids has no effect, so an id with a host name or a random part is still usable.
  if (!value && name == "transactional.id") return checked_value(section, name, "tx-", written);
  if (!value && name == "group.instance.id") return checked_value(section, name, "instance", written);
  if (!value) {
    omit_undetermined(written);
    return std::nullopt;
  }
  const std::string text{trimmed(*value)};
  // The message about an invalid value quotes it, and the other setting may be a password.
  if (text.contains('=')) return rejected("its value seems to contain another setting");
  const std::string problem = value_problem(release.number, *setting, text);
  if (!problem.empty()) return rejected(problem);
  return text;
}

void ImportedConfig::add_setting(Section section, std::string_view name, const std::optional<std::string>& value,
                                 const std::string& written, ImportedSettings& settings) {
  const auto accepted = checked_value(section, name, value, written);
  if (!accepted) return;
  const auto [known, fresh] = settings.try_emplace(std::string{name}, *accepted);
  if (!fresh && known->second != *accepted) omit(written, "it is set twice; the first value is used");
}

void ImportedConfig::add_referenced_file(const std::string& path) { referenced_files_.push_back(path); }

bool ImportedConfig::is_referenced_file(const std::string& path) const {
  std::error_code error;
  return std::ranges::any_of(referenced_files_,
                             [&](const std::string& other) { return std::filesystem::equivalent(path, other, error); });
}

const Node* find_below(const Node* node, std::initializer_list<std::string_view> path) {
  for (const std::string_view key : path) node = node == nullptr ? nullptr : node->find(key);
  return node;
}

std::string text_of(const Node* node) { return node != nullptr && node->is_text() ? node->text : ""; }

int parse_count(std::string_view text, int max) {
  const auto number = read_integer(trimmed(text));
  return number && *number > 0 && *number <= max ? static_cast<int>(*number) : 0;
}

bool is_system_topic(std::string_view name) {
  return name.starts_with("__") || name.starts_with("_confluent") || name == "_schemas";
}

}  // namespace kafkasim::sim
