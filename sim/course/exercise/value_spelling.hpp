// Compares the values of settings, whatever their spelling.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

/// Names and values are compared without their case, and an underscore equals a hyphen.
std::string comparable_word(std::string_view word);

/// A text that is equal for all spellings of one value at `path`, such as 1s and 1000ms. A whole number of bytes, or of
/// milliseconds for a Kafka setting, gives its digits.
std::string comparable_value(const std::string& path, const std::string& yaml);

}  // namespace kafkasim::sim
