#include "sim/serve/gateway/described_settings.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

#include <fmt/format.h>

#include "core/protocol/topic_settings.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/literals/java_double.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/serve/gateway/call.hpp"
#include "sim/serve/gateway/group_settings.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr int kFromTopic = 1, kFromBroker = 2, kFromAllBrokers = 3, kFromFile = 4, kFromDefault = 5,
              kFromGroup = 8;  // sources

// The broker setting that applies if this one is not set, or null.
const KafkaSetting* inherited_setting(const KafkaSetting& setting) {
  return find_setting(Section::broker, setting.details.inherits);
}

// Java's Double.toString().
std::string double_text(double value) {
  if (std::isinf(value)) return value < 0 ? "-Infinity" : "Infinity";
  const bool is_plain = value == 0 || (std::abs(value) >= 1e-3 && std::abs(value) < 1e7);
  char buffer[40];
  const std::string text{buffer, std::to_chars(buffer, std::end(buffer), value,
                                               is_plain ? std::chars_format::fixed : std::chars_format::scientific)
                                     .ptr};
  const std::string digits = text.substr(0, text.find('e'));
  return digits + (!digits.contains('.') ? ".0" : "") +
         (digits == text ? "" : "E" + std::to_string(std::stoi(text.substr(digits.size() + 1))));
}

SettingMap texts_of(const TopicConfig& config) {
  SettingMap texts;
  for (const SettingValues& values : {setting_values(config), other_setting_values(config)})
    for (const auto& [name, value] : values) texts[name] = value;
  return texts;
}

SettingMap texts_of(const BrokerConfig& config) {
  SettingMap texts;
  for (const auto& [name, value] : other_setting_values(topic_defaults(config)))
    if (const KafkaSetting* setting = inherited_setting(*find_setting(Section::topic, name)))
      texts[std::string{setting->name}] = value;
  for (const auto& [name, value] : setting_values(config)) texts[name] = value;
  texts["num.partitions"] = std::to_string(config.num_partitions);
  texts["default.replication.factor"] = std::to_string(config.default_replication_factor);
  texts["log.cleaner.io.max.bytes.per.second"] = std::to_string(config.log_cleaner_io_max_bytes);
  return texts;
}

const std::string* find_text(const SettingMap& texts, std::string_view name) {
  const auto found = texts.find(std::string{name});
  return found == texts.end() ? nullptr : &found->second;
}

// The first of the `written` text, the broker's own text and the largest number that gives the value in `config`.
template <class Config>
std::string text_in(const Config& config, const KafkaSetting& setting, const std::string* written) {
  const auto agrees = [&](const std::string& text) {
    Config changed = config;
    return check_setting(setting, text).empty() && apply_setting(changed, setting.name, text).empty() &&
           changed == config;
  };
  if (written != nullptr && agrees(*written)) return parsed_text(setting, *written);
  const SettingMap texts = texts_of(config);
  const std::string* own = find_text(texts, setting.name);
  if (own == nullptr) return std::string{setting.fallback};
  const std::string largest = std::to_string(kUnlimited);
  return parsed_text(setting, !agrees(*own) && agrees(largest) ? largest : *own);
}

struct Synonym {
  std::string_view name;
  std::string value;
  int source = 0;
};
using Synonyms = std::vector<Synonym>;  // the first one is in force

// The levels at which one broker has settings.
class BrokerLevels {
 public:
  BrokerLevels(const Call& call, const core::Broker& broker) : call_{call}, broker_{broker} {
    const Scenario& scenario = call.world().scenario();
    if (const auto found = scenario.outside->broker_settings.find(broker.id().value());
        found != scenario.outside->broker_settings.end())
      file_ = found->second;
    add_identity();
    // A restart or an older release can give a setting another value than the scenario's texts say.
    const SettingMap now = texts_of(broker.replicas().config()), defaults = texts_of(BrokerConfig{});
    for (const auto& [name, value] : now) {
      const KafkaSetting* setting = find_setting(Section::broker, name);
      const std::uint32_t bit = dynamic_bit(name);
      if (setting == nullptr || ((dynamic({}).own | dynamic(broker.id()).own) & bit) != 0) continue;
      const std::string* fallback = find_text(defaults, name);
      if (file_.contains(name) || ((fallback == nullptr || *fallback != value) && !has_fallback_in_file(*setting)))
        file_[name] = text_in(broker.replicas().config(), *setting, find_text(file_, name));
    }
  }

  Synonyms synonyms(const KafkaSetting& first) const {
    Synonyms found;
    for (const int source : {kFromBroker, kFromAllBrokers, kFromFile, kFromDefault})
      for (const KafkaSetting* setting = &first; setting != nullptr; setting = inherited_setting(*setting))
        if (std::optional<std::string> value = value_at(source, *setting);
            value && (setting == &first || !found.empty()))
          found.push_back({setting->name, std::move(*value), source});
    return found;
  }

 private:
  DynamicSettings dynamic(BrokerId id) const {
    return broker_.image().settings.contains(id) ? broker_.image().settings.at(id) : DynamicSettings{};
  }

  bool has_fallback_in_file(const KafkaSetting& setting) const {
    const KafkaSetting* next = inherited_setting(setting);
    return next != nullptr && (file_.contains(std::string{next->name}) || has_fallback_in_file(*next));
  }

  void add_identity() {
    const ClusterSpec& cluster = call_.world().scenario().cluster;
    Data node{find_api(kMetadataKey)->response};
    Data& address = node.add("brokers");
    call_.describe_broker(address, broker_.id());
    const std::string host = address["host"].text();
    file_["node.id"] = file_["broker.id"] = std::to_string(broker_.id().value());
    file_["listeners"] = file_["advertised.listeners"] =
        fmt::format("{}://{}:{}", kSecurityProtocols[static_cast<std::size_t>(call_.protocol())],
                    !host.contains(':') ? host : "[" + host + "]", address["port"].number());
    if (!address["rack"].null()) file_["broker.rack"] = address["rack"].text();
    if (cluster.zookeeper == 0)
      file_["process.roles"] = cluster.is_voter(broker_.id().value()) ? "broker,controller" : "broker";
    std::vector<std::string> dirs;
    for (int dir = 0; dir < cluster.disk.dirs; ++dir) dirs.push_back(log_dir_path(dir));
    file_["log.dirs"] = joined(dirs, ",");
  }

  std::optional<std::string> value_at(int source, const KafkaSetting& setting) const {
    if (source == kFromDefault) {
      if (setting.fallback == "null" || setting.fallback == "required") return std::nullopt;
      return parsed_text(setting, setting.fallback);
    }
    const BrokerId id = source == kFromBroker ? broker_.id() : BrokerId{};
    const std::string* text = find_text(source == kFromFile ? file_ : call_.shared.written.brokers[id], setting.name);
    const std::uint32_t bit = source == kFromFile ? 0 : dynamic_bit(setting.name);
    if ((dynamic(id).own & bit) != 0) return text_in(*dynamic(id).values, setting, text);
    return text == nullptr || bit != 0 ? std::nullopt : std::optional{parsed_text(setting, *text)};
  }

  static constexpr int kMetadataKey = 3;

  const Call& call_;
  const core::Broker& broker_;
  SettingMap file_;
};

bool is_wanted(const Call& call, const KafkaSetting& setting, Section section, const Data* request) {
  if (setting.section != section || setting.name.starts_with("internal.")) return false;
  if (setting.is_hidden_in(call.world().scenario().release)) return false;
  return request == nullptr || (*request)["keys"].size() == 0 ||
         std::ranges::any_of((*request)["keys"], [&](const Data& key) { return key.view() == setting.name; });
}

void add_setting(const Call& call, const KafkaSetting& setting, const std::optional<std::string>& value,
                 const Synonyms& synonyms, Data& parent) {
  constexpr int kWireTypes[] = {4, 3, 5, 6, 1, 2, 7};  // by SettingType
  constexpr int kClass = 8, kPassword = 9;
  const bool is_secret = is_sensitive(setting.name);
  const bool is_class = (setting.name.ends_with(".class") && setting.name != "replica.selector.class") ||
                        setting.name.ends_with(".policy.class.name");
  Data& answer = parent.add("configs").set_text("name", std::string{setting.name}).set("sensitive", is_secret);
  answer.set("source", synonyms.empty() ? kFromDefault : synonyms.front().source);
  answer.set("read_only", setting.section == Section::broker && !setting.details.dynamic);
  if (value && !is_secret) answer.set_text("value", *value);
  if (!answer.has("synonyms")) return;
  answer.set("type", is_secret ? kPassword : is_class ? kClass : kWireTypes[static_cast<int>(setting.type)]);
  for (std::size_t i = 0; i < synonyms.size() && call.in["synonyms"].flag(); ++i) {
    Data& synonym = answer.add("synonyms").set_text("name", std::string{synonyms[i].name});
    synonym.set("source", synonyms[i].source);
    if (!is_secret) synonym.set_text("value", synonyms[i].value);
  }
}

}  // namespace

std::string value_problem(const KafkaSetting& setting, const std::string& value) {
  const bool is_integer = setting.type <= SettingType::integer64;
  const std::string problem = is_integer && value.find_first_not_of("+-0123456789 ") != std::string::npos
                                  ? "it is not a whole number"
                                  : check_setting(setting, value);
  return problem.empty() ? "" : fmt::format("Invalid value {} for {}: {}", value.substr(0, 100), setting.name, problem);
}

std::string log_dir_path(std::int32_t index) { return "/var/lib/kafka/data-" + std::to_string(index + 1); }

std::string parsed_text(const KafkaSetting& setting, std::string_view text) {
  text = trimmed(text);
  if (setting.type == SettingType::boolean) return text.starts_with('t') || text.starts_with('T') ? "true" : "false";
  if (setting.type == SettingType::number) return double_text(read_java_double(text).value_or(0));
  if (setting.type == SettingType::string) return std::string{text};
  if (setting.type != SettingType::list) return std::to_string(setting_number(setting, text).value_or(0));
  std::vector<std::string> items;
  for (const std::string_view item : split_at(text, ",")) items.emplace_back(trimmed(item));
  return joined(items, ",");
}

std::string current_text(const TopicConfig& config, const SettingMap& written, const KafkaSetting& setting) {
  return text_in(config, setting, find_text(written, setting.name));
}

void add_topic_settings(const Call& call, const core::Broker& broker, const TopicConfig& config,
                        const SettingMap& written, const Data* request, Data& parent) {
  const BrokerLevels levels{call, broker};
  const TopicConfig in_force = on_broker(config, broker.replicas().config());
  for (const KafkaSetting& setting : kafka_settings()) {
    if (!is_wanted(call, setting, Section::topic, request)) continue;
    const KafkaSetting* of_broker = inherited_setting(setting);
    Synonyms synonyms = of_broker == nullptr ? Synonyms{} : levels.synonyms(*of_broker);
    const std::string* own = find_text(written, setting.name);
    const std::uint32_t bit = own_bit(setting.name);
    const bool is_own = bit != 0 ? (config.own & bit) != 0 : own != nullptr;
    const std::string inherited = synonyms.empty() ? std::string{setting.fallback} : synonyms.front().value;
    const std::string value = text_in(in_force, setting, is_own ? own : &inherited);
    if (is_own) synonyms.insert(synonyms.begin(), {setting.name, value, kFromTopic});
    add_setting(call, setting, value, synonyms, parent);
  }
}

// A setting of a group has the default of the broker's setting with the prefix "group.", if there is one.
void add_group_settings(const Call& call, const core::Broker& broker, const Data& request, Data& parent) {
  const BrokerLevels levels{call, broker};
  const SettingMap own = settings_of_group(call, broker.image(), request["name"].view());
  for (const KafkaSetting& setting : kafka_settings()) {
    if (!is_wanted(call, setting, Section::group, &request)) continue;
    if (setting.details.unlisted && find_text(own, setting.name) == nullptr) continue;
    const KafkaSetting* of_broker = find_setting(Section::broker, "group." + std::string{setting.name});
    Synonyms synonyms = of_broker == nullptr ? Synonyms{} : levels.synonyms(*of_broker);
    if (const std::string* text = find_text(own, setting.name))
      synonyms.insert(synonyms.begin(), {setting.name, *text, kFromGroup});
    add_setting(call, setting, synonyms.empty() ? std::string{setting.fallback} : synonyms.front().value, synonyms,
                parent);
  }
}

void add_broker_settings(const Call& call, const core::Broker& broker, bool of_all, const Data& request, Data& parent) {
  const BrokerLevels levels{call, broker};
  for (const KafkaSetting& setting : kafka_settings()) {
    if (!is_wanted(call, setting, Section::broker, &request)) continue;
    Synonyms synonyms = levels.synonyms(setting);
    if (of_all) std::erase_if(synonyms, [](const Synonym& synonym) { return synonym.source != kFromAllBrokers; });
    const bool is_set = !synonyms.empty() && synonyms.front().source != kFromDefault;
    if (!is_set && (of_all || (request["keys"].size() == 0 && setting.details.unlisted))) continue;
    add_setting(call, setting, synonyms.empty() ? std::nullopt : std::optional{synonyms.front().value}, synonyms,
                parent);
  }
}

}  // namespace kafkasim::sim::wire
