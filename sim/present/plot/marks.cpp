#include "sim/present/plot/marks.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::pair<const char*, const char*> kVerbWords[] = {{"acl", "an ACL changes"},
                                                              {"quota", "a quota changes"},
                                                              {"expire", "its credential expires"},
                                                              {"fence", "it is fenced"},
                                                              {"remove broker", "it is removed"}};

}  // namespace

std::vector<Mark> read_marks(const Csv& faults, double last) {
  const std::size_t begin = faults.column("start_s"), end = faults.column("end_s"), fault = faults.column("fault"),
                    label = faults.column("label");
  std::vector<Mark> marks;
  for (std::size_t row = 0; row < faults.rows.size(); ++row) {
    const double from = faults.number(row, begin), to = faults.number(row, end);
    if (std::isnan(from) || from > last) continue;
    std::string text = faults.text(row, label);
    // The label of a verb without words of its own ends with a blank.
    std::string verb = faults.text(row, faults.column("verb"));
    std::replace(verb.begin(), verb.end(), '_', ' ');
    for (const auto& [name, words] : kVerbWords) verb = verb == name ? words : verb;
    if (text.starts_with(" have ")) text.insert(0, "some machines");
    if (text.ends_with(' ')) text = text.size() > 1 ? text.substr(0, text.size() - 1) + ": " + verb : verb;
    std::replace(text.begin(), text.end(), '\n', ' ');
    text.erase(0, text.find_first_not_of(' '));
    marks.push_back({from, std::isnan(to) ? last : std::min(to, last), faults.text(row, fault) == "1", text});
  }
  stable_order(marks, [](const Mark& a, const Mark& b) { return a.begin < b.begin; });
  return marks;
}

}  // namespace kafkasim::sim
