#include <algorithm>
#include <filesystem>
#include <map>
#include <ostream>

#include "sim/cli/lessons.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/shipped.hpp"
#include "sim/report/style.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

struct Shipped {
  std::string file, title;
  std::size_t variants = 1;
};

struct ShippedList {
  std::map<std::string, std::vector<Shipped>> by_folder;
  std::size_t recordings = 0;  // left out
};

// Recordings of real clusters are a list of their own: they ask nothing.
ShippedList find_shipped(const fs::path& root, const std::vector<std::string>& words) {
  const bool recordings = std::find(words.begin(), words.end(), kRecordings) != words.end();
  ShippedList found;
  for (const fs::path& relative : scenarios_about(words)) {
    if (!recordings && relative.begin()->string() == kRecordings) {
      ++found.recordings;
      continue;
    }
    const fs::path file = root / relative;
    const Loaded loaded = load_scenario_file(file.string());
    std::string title = question_in(file);
    if (loaded.scenarios.empty()) title = "(cannot be read: kafkasim check shows why)";
    if (title.empty()) title = loaded.scenarios.front().name;
    found.by_folder[relative.parent_path().string()].push_back(
        {relative.string(), std::move(title), std::max<std::size_t>(1, loaded.scenarios.size())});
  }
  return found;
}

}  // namespace

int list_command(const std::vector<std::string>& words, const Terminal& terminal) {
  const Style style{terminal.out_colours};
  const ShippedList found = find_shipped(shipped("scenarios"), words);
  for (const auto& [folder, scenarios] : found.by_folder) {
    terminal.out << style(Colour::bold, folder.empty() ? "." : folder) << "\n";
    for (const Shipped& one : scenarios) {
      std::string text = one.title;
      if (one.variants > 1) text += " (" + std::to_string(one.variants) + " variants)";
      for (const std::string& line : wrap(text, static_cast<std::size_t>(terminal.columns) - 4))
        terminal.out << "  " << line << "\n";
      terminal.out << "      " << style(Colour::dim, "scenarios/" + one.file) << "\n";
    }
  }
  if (found.by_folder.empty() && found.recordings == 0)
    terminal.err << "no shipped scenario speaks of all these words; kafkasim list shows them all\n";
  if (found.recordings > 0)
    terminal.out << found.recordings << (found.recordings == 1 ? " recording" : " recordings")
                 << " of real clusters: kafkasim list " << kRecordings << "\n";
  return exit_code::holds;
}

}  // namespace kafkasim::sim
