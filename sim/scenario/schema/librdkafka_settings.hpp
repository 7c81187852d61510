// librdkafka's settings: their names and aliases, their equivalents in the Java client, and the rules between them.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

/// The settings of Section::librdkafka_producer and Section::librdkafka_consumer, with their aliases.
std::span<const KafkaSetting> librdkafka_settings();

/// The section with the settings of `role`, which is Section::producer or Section::consumer, in a client library.
Section section_of(Section role, ClientKind kind);
bool is_librdkafka(Section section);
/// Section::producer or Section::consumer for the sections of librdkafka. Other sections stay as they are.
Section role_of(Section section);

/// The one name under which kafkasim keeps a setting that has an alias.
std::string_view canonical_name(std::string_view librdkafka_setting);

/// Whether the default of a setting follows from other settings in common configurations.
bool has_derived_default(std::string_view librdkafka_setting);

/// The closest equivalent of a setting in the other client library, which may have the same name. Empty if it has none.
std::string_view librdkafka_equivalent(Section role, std::string_view java_setting);
std::string_view java_equivalent(Section role, std::string_view librdkafka_setting);

/// Whether librdkafka's equivalent of a Java setting is modelled and takes the same values.
bool has_same_value_in_librdkafka(Section role, std::string_view java_setting);

/// The implementations of setting_doc(), apply_setting() and setting_values() for librdkafka.
std::string_view librdkafka_setting_doc(Section role, std::string_view name);
std::string apply_librdkafka_setting(ProducerConfig& config, std::string_view name, std::string_view text);
std::string apply_librdkafka_setting(ConsumerConfig& config, std::string_view name, std::string_view text);
SettingValues librdkafka_setting_values(const ProducerConfig& config);
SettingValues librdkafka_setting_values(const ConsumerConfig& config);

/// A combination of settings with which librdkafka does not create the client (L-2, L-39).
struct SettingConflict {
  std::vector<std::string_view> names;  // canonical; the first one that was written gives the place of the error
  std::string text;
};

/// Computes the defaults that depend on other settings, and returns the conflicts. Call it again after each change.
std::vector<SettingConflict> finalize_librdkafka(ProducerConfig& config);
std::vector<SettingConflict> finalize_librdkafka(ConsumerConfig& config);

}  // namespace kafkasim::sim
