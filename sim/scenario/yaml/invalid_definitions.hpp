// Tracks the names whose definitions have errors. An error in a line that uses such a name is probably a follow-up
// error, so the reader need not report it.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Diagnostic;
struct Node;

class InvalidDefinitions {
 public:
  /// Adds the names that `root` defines at or below the place of an error.
  void add(const Node& root, const std::vector<Diagnostic>& diagnostics);
  /// Makes covers() true for every word. After a YAML syntax error, any definition may be missing.
  void add_all() { covers_everything_ = true; }

  /// Whether `word` is a tracked name or is derived from one, as "orders-0", "billing/2" and "kill.end" are.
  bool covers(std::string_view word) const;

 private:
  void add_below(const Node& node);

  std::set<std::string, std::less<>> names_;
  bool covers_everything_ = false;
};

}  // namespace kafkasim::sim
