// Adds timeline entries to the text of a valid scenario. Its comments and layout stay as they are.
#pragma once

#include <string>
#include <vector>

namespace kafkasim::sim {

/// Appends the entries to the timeline that `variant` uses, or to all timelines if there is no such variant. They go to
/// the end whatever their time is, because an entry without a time follows the entry above it. Throws OutputError
/// unless each entry is one line such as "{ at: 12s, crash: broker 1 }".
std::string with_timeline_entries(std::string text, const std::string& variant,
                                  const std::vector<std::string>& entries);

/// A variant can name an entry by its line, as in `timeline.line-12.at`. Corrects these names in `changed`, which has
/// the entries of `original` in other lines.
std::string with_updated_line_names(const std::string& original, std::string changed);

/// Gives `variant` a copy of the common timeline. Changes nothing if there is no such variant, or if it has the key
/// `timeline`.
std::string with_own_timeline(std::string text, const std::string& variant);

}  // namespace kafkasim::sim
