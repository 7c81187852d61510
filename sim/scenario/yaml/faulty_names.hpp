// The names whose definitions have errors. An error in a line that uses such a name is probably only a consequence.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Diagnostic;
struct Node;

class FaultyNames {
 public:
  /// Adds the names that `root` defines at or below the place of an error.
  void add(const Node& root, const std::vector<Diagnostic>& findings);
  /// After a YAML error, any definition may be missing.
  void add_all() { all_ = true; }

  /// Whether the word is such a name or is derived from one, as in "orders-0", "billing/2" and "kill.end".
  bool covers(std::string_view word) const;

 private:
  void add_below(const Node& node);

  std::set<std::string, std::less<>> names_;
  bool all_ = false;
};

}  // namespace kafkasim::sim
