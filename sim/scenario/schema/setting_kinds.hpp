// Settings of real files that a simulation has no use for.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

/// Why a value that Kafka takes for a modelled setting cannot be simulated; "" = it can.
std::string unmodelled_value(Section section, std::string_view name, std::string_view value);

/// A line with an unknown name reads as a setting all the same. Others may be what is left of a broken line, such as a
/// password: they are shown to nobody.
bool reads_as_setting(Section section, std::string_view name, std::string_view value);

/// About connections, security, directories and metrics.
bool is_about_surroundings(std::string_view name);

/// `listener.name.internal.ssl.keystore.location`: a setting for one listener, with that listener's name in it.
bool is_of_a_listener(std::string_view name);

/// A consumer setting that the client rejects together with the classic group protocol.
bool needs_another_protocol(std::string_view name);

/// Kafka 4.0 knows it no more.
bool was_removed(std::string_view name);

}  // namespace kafkasim::sim
