// Finds and marks values of an imported scenario that the files do not give.
#pragma once

#include <string>
#include <vector>

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

struct Guess {
  std::vector<std::string> path;  // the keys that lead to the value
  std::string comment;            // what the user should write there
};

/// Appends a comment to the line of each guessed key. It skips a key that the scenario lacks.
std::string with_marked_guesses(const std::string& scenario, const std::vector<Guess>& guesses);

/// Returns the settings with which an example producer of this release neither loses nor repeats records, as far as the
/// release allows it.
ImportedSettings safe_producer_settings(Release release);

/// Returns the rate of each instance, as a scenario writes it, if all producers together have this many instances.
/// The total stays below each byte rate quota of the users.
std::string example_rate(int instances, const std::vector<ImportedUser>& users);

/// Returns the names of the topics that a pattern matches. An invalid pattern matches none.
std::vector<std::string> topics_of_pattern(const std::string& pattern, const std::vector<ImportedTopic>& topics);

/// Returns the name of a topic that matches a pattern, or "" if it finds none.
std::string example_topic_of_pattern(const std::string& pattern);

}  // namespace kafkasim::sim
