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

std::vector<std::string> split_field(const std::string& field, std::string_view separator) {
  std::vector<std::string> parts;
  for (std::size_t from = 0; from < field.size(); from += parts.back().size() + separator.size())
    parts.push_back(field.substr(from, field.find(separator, from) - from));
  return parts;
}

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
    std::ranges::replace(verb, '_', ' ');
    for (const auto& [name, words] : kVerbWords) verb = verb == name ? words : verb;
    if (text.starts_with(" have ")) text.insert(0, "some machines");
    if (text.ends_with(' ')) text = text.size() > 1 ? text.substr(0, text.size() - 1) + ": " + verb : verb;
    std::ranges::replace(text, '\n', ' ');
    text.erase(0, text.find_first_not_of(' '));
    const Mark mark{from,
                    std::fmin(to, last),
                    faults.text(row, fault) == "1",
                    text,
                    faults.text(row, faults.column("short_label")),
                    faults.text(row, faults.column("verb")),
                    split_field(faults.text(row, faults.column("struck")), " + ")};
    const std::vector<std::string> steps = split_field(faults.text(row, faults.column("steps_s")), " + ");
    if (steps.empty()) marks.push_back(mark);
    for (std::size_t i = 0; i < std::min(steps.size(), mark.hosts.size()); ++i)
      if (const Csv times{{"", ""}, {split_field(steps[i], "..")}}; times.number(0, 0) <= last)
        marks.push_back({times.number(0, 0),
                         std::fmin(times.number(0, 1), last),
                         true,
                         mark.hosts[i] + " restarts",
                         "",
                         mark.verb,
                         {mark.hosts[i]}});
  }
  stable_order(marks, [](const Mark& a, const Mark& b) { return a.begin < b.begin; });
  // A freeze ends with the process.
  for (Mark& freeze : marks)
    if (freeze.verb == "freeze")
      for (const Mark& stop : marks)
        if ((stop.verb == "crash" || stop.verb == "power_loss") && stop.hosts == freeze.hosts &&
            stop.begin > freeze.begin)
          freeze.end = std::min(freeze.end, stop.begin);
  return marks;
}

}  // namespace kafkasim::sim
