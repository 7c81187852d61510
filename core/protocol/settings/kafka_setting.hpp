// Kafka's settings. Each one has a single row, in one of the *_rows.cpp files, that says all that kafkasim knows of it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "core/base/release.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim {

/// Whose settings. A scenario has the `group` settings in the config of a consumer.
enum class Section : std::uint8_t {
  broker,
  topic,
  producer,
  consumer,
  group,
  librdkafka_producer,
  librdkafka_consumer
};

enum class SettingType : std::uint8_t { integer16, integer32, integer64, number, boolean, string, list };

/// A member of `Config` that holds a number or a flag. At most one of the pointers is set.
template <class Config>
struct MemberOf {
  Duration Config::*time = nullptr;
  std::int32_t Config::*int32 = nullptr;
  std::int64_t Config::*int64 = nullptr;
  bool Config::*flag = nullptr;

  constexpr MemberOf() = default;
  // NOLINTBEGIN(google-explicit-constructor): a row has only the pointer
  constexpr MemberOf(Duration Config::*member) : time{member} {}
  constexpr MemberOf(std::int32_t Config::*member) : int32{member} {}
  constexpr MemberOf(std::int64_t Config::*member) : int64{member} {}
  constexpr MemberOf(bool Config::*member) : flag{member} {}
  // NOLINTEND(google-explicit-constructor)

  bool is_set() const { return time != nullptr || int32 != nullptr || int64 != nullptr || flag != nullptr; }
  void copy(Config& to, const Config& from) const {
    if (time != nullptr) to.*time = from.*time;
    if (int32 != nullptr) to.*int32 = from.*int32;
    if (int64 != nullptr) to.*int64 = from.*int64;
    if (flag != nullptr) to.*flag = from.*flag;
  }
};

template <class... Configs>
struct MemberOfAny : MemberOf<Configs>... {
  using MemberOf<Configs>::MemberOf...;

  template <class Config>
  const MemberOf<Config>& of() const {
    return *this;
  }
};

template <auto... Members, class Config>
void copy_members(Config& to, const Config& from) {
  ((to.*Members = from.*Members), ...);
}

/// The default of a setting before a release changed it. If that release added the setting, older releases behave as
/// if it had this value.
struct OlderDefault {
  Release changed{};
  std::string_view ticket{}, value{};
};

struct SettingDetails {
  /// The releases that added and removed it. Settings about connections, security, directories and metrics have none,
  /// unless they are newer than the default release.
  Release added{}, removed{255};
  std::array<OlderDefault, 2> older{};  // the newest change first
  bool dynamic = false;                 // a running broker accepts a new value (KIP-226)
  bool unlisted = false;                // DescribeConfigs lists it only if it is set
  std::string_view inherits{};          // the broker setting that applies if this one is not set

  /// The member that takes the value as it is. apply_setting() converts the values of the other modelled settings.
  MemberOfAny<BrokerConfig, ShareBrokerConfig, TopicConfig, ClientConfig, ProducerConfig, ConsumerConfig,
              ConsumerGroupConfig>
      member{};
  /// These copy the members of a converted setting that can change while the cluster runs.
  void (*copy_for_broker)(BrokerConfig& to, const BrokerConfig& from) = nullptr;
  void (*copy_for_topic)(TopicConfig& to, const TopicConfig& from) = nullptr;
  std::optional<std::int64_t> least{};  // Kafka accepts smaller values, but no broker or client works with them
  bool negative_is_endless = false;     // otherwise a negative time acts like 0
  /// What a modelled setting does. `why` quotes it after a lead-in, so it begins with "The" or "Whether".
  std::string_view doc{};
};

struct KafkaSetting {
  Section section;
  std::string_view name;
  SettingType type = SettingType::string;
  std::string_view fallback{};  // the default in the newest release that has the setting; or "required", "null"
  std::string_view valid{};     // as Kafka's validator prints itself; empty if any value is valid
  SettingDetails details{};

  bool is_modelled() const { return !details.doc.empty(); }
  bool is_removed() const { return details.removed <= kNewestRelease; }
  /// Whether the setting is newer than both `release` and the default release.
  bool is_hidden_in(Release release) const { return details.added > release && details.added > kDefaultRelease; }
  bool exists_in(Release release) const { return details.added <= release && release < details.removed; }
  std::span<const OlderDefault> older_defaults() const {
    const std::size_t count = details.older[0].value.empty() ? 0 : details.older[1].value.empty() ? 1 : 2;
    return {details.older.data(), count};
  }
};

/// The modelled settings. Listings of values keep their order.
std::span<const KafkaSetting> modelled_broker_settings();
std::span<const KafkaSetting> modelled_topic_settings();
std::span<const KafkaSetting> modelled_client_settings();  // also those of groups
/// The other settings of the newest release.
std::span<const KafkaSetting> unmodelled_settings();
/// The settings that only older releases have, and that are not modelled. They have no type and no default.
std::span<const KafkaSetting> removed_settings();

}  // namespace kafkasim
