// Where two runs part: their traces side by side.
#include <algorithm>
#include <filesystem>
#include <optional>
#include <ostream>
#include <vector>

#include "sim/cli/command_line.hpp"
#include "sim/cli/temporary_result.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/files/run_files.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/stored/stored_run.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/record/trace/trace_compare.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// Of a chain of causes so many are told: those next to the event, and those next to the beginning.
constexpr std::size_t kNearest = 8, kFurthest = 2;

// The folders of the runs, relative: "" is the directory itself, else one for each variant, file and seed.
std::vector<fs::path> runs_in(const fs::path& directory) {
  const std::vector<std::string> folders = run_folders(directory);
  std::vector<fs::path> all(folders.begin(), folders.end());
  if (all.empty())
    throw OutputError{directory.string() + ": contains no result to compare (write one with kafkasim run FILE --out " +
                      shell_path(directory.string()) + ")"};
  return all;
}

void same_runs(const fs::path& left, const std::vector<fs::path>& of_left, const fs::path& right,
               const std::vector<fs::path>& of_right) {
  const auto only = [](const fs::path& here, const std::vector<fs::path>& mine, const fs::path& there,
                       const std::vector<fs::path>& theirs) {
    for (const fs::path& one : mine)
      if (std::find(theirs.begin(), theirs.end(), one) == theirs.end())
        throw OutputError{(here / one).string() + ": there is no matching run in " + there.string()};
  };
  only(left, of_left, right, of_right);
  only(right, of_right, left, of_left);
}

// What tells one run from another in its result.json, as key and value.
using RunProperties = std::vector<std::pair<std::string, std::string>>;

struct Written {
  RunProperties facts;                 // empty when there is no result.json: traces alone can be compared too
  std::optional<std::string> version;  // of the program; "" from before results named it
  std::string caveat{};                // of a focused or partial result
};

Written written(const fs::path& folder) {
  if (!fs::is_regular_file(folder / "result.json")) return {};
  const JsonValue document = StoredRun{folder}.result();
  if (!document["scenario"]) throw OutputError{(folder / "result.json").string() + ": not the result of a single run"};
  Written all{.facts = {}, .version = document["version"].text()};
  all.caveat = document["caveat"].string();
  for (const char* key : {"scenario", "variant", "seed", "kafka", "fingerprint"})
    if (document[key]) all.facts.emplace_back(key, document[key].text());
  return all;
}

// The end of a fingerprint is the hash of the events alone. It is empty without a result.
std::string events_hash(const JsonValue& result) {
  constexpr std::size_t kDigits = 16;
  const std::string fingerprint = result["fingerprint"].string();
  return fingerprint.substr(fingerprint.size() - std::min(fingerprint.size(), kDigits));
}

// Returns the trace of a run. If the run has none, it is repeated into `scratch`.
fs::path trace_of(const fs::path& folder, const TemporaryResult& scratch, const Terminal& terminal) {
  if (fs::is_regular_file(folder / kTraceFile)) return folder / kTraceFile;
  const fs::path home = fs::is_regular_file(folder / "run.json") ? folder : folder / "..";
  const JsonValue result = read_json(folder / "result.json"), saved = read_json(home / "run.json");
  if (events_hash(result).empty() || saved["files"].strings().empty())
    throw OutputError{say("compare.not-repeatable", {{"run", folder.string()}})};
  RunOptions run;
  run.files = {home.lexically_normal().string()};
  run.recording = {.trace = true, .page = false};
  if (saved["seeds"]) run.seed = result["seed"].unsigned_integer();
  if (const std::string variant = result["variant"].string();
      !variant.empty() && !saved["journal"] && saved["files"].strings().size() == 1)
    run.variants = {variant};
  if (scratch.record(run, "comparison", terminal) == exit_code::holds)
    for (const std::string& name : run_folders(scratch.directory()))
      if (const fs::path again = scratch.directory() / name;
          events_hash(read_json(again / "result.json")) == events_hash(result))
        return again / kTraceFile;
  throw OutputError{say("compare.repeated-differently", {{"run", folder.string()}})};
}

// Two runs with the same hash have the same events, so they need not be repeated.
TraceComparison compare_events(const fs::path& left, const fs::path& right, const Terminal& terminal) {
  if (!fs::is_regular_file(left / kTraceFile) || !fs::is_regular_file(right / kTraceFile)) {
    const JsonValue a = read_json(left / "result.json"), b = read_json(right / "result.json");
    if (!events_hash(a).empty() && events_hash(a) == events_hash(b))
      return {a["events"].unsigned_integer().value_or(0), std::nullopt};
  }
  const TemporaryResult of_left, of_right;
  const fs::path left_trace = trace_of(left, of_left, terminal);
  return compare_traces(left_trace, trace_of(right, of_right, terminal));
}

class Comparer {
 public:
  explicit Comparer(const Terminal& terminal) : terminal_{terminal}, out_{terminal.out}, style_{terminal.out_colours} {}

  // True: the same.
  bool compare(const fs::path& name, const fs::path& left, const fs::path& right) {
    Written by_left = written(left), by_right = written(right);
    // The first half of a fingerprint covers the metrics, which differ between versions.
    if (by_left.version != by_right.version)
      for (Written* run : {&by_left, &by_right})
        for (auto& [key, value] : run->facts)
          if (key == std::string_view{"fingerprint"}) value.erase(0, value.size() / 2);
    const RunProperties &of_left = by_left.facts, &of_right = by_right.facts;
    const TraceComparison found = compare_events(left, right, terminal_);
    if (!name.empty()) out_ << style_(Colour::bold, printable_line(name.string())) << ": ";
    const std::string events =
        grouped(static_cast<std::int64_t>(found.same)) + (found.same == 1 ? " event" : " events");
    const char* const verb = found.same == 1 ? " is" : " are";
    const bool alike = of_left == of_right || of_left.empty() || of_right.empty();
    if (!found.parting)
      out_ << events << verb << " identical" << (alike ? "" : ", but the runs differ") << "\n";
    else
      out_ << events << verb << " identical, then the runs diverge\n";
    for (std::size_t i = 0; i < of_left.size() && i < of_right.size(); ++i)
      if (of_left[i] != of_right[i])
        out_ << "  " << of_left[i].first << ": " << printable_line(of_left[i].second + " | " + of_right[i].second)
             << "\n";
    if (!by_left.caveat.empty()) out_ << "  " << printable_line(left.string() + ": " + by_left.caveat) << "\n";
    if (!by_right.caveat.empty()) out_ << "  " << printable_line(right.string() + ": " + by_right.caveat) << "\n";
    // Another version may do the same in another way: that alone is no difference between the runs.
    if (by_left.version && by_right.version && by_left.version != by_right.version)
      out_ << "  written by " << version_text(*by_left.version) << " | " << version_text(*by_right.version) << "\n";
    if (found.parting) {
      out_ << "  A is " << printable_line(left.string()) << ", B is " << printable_line(right.string()) << "\n";
      tell(*found.parting);
    }
    return !found.parting && alike;
  }

 private:
  static std::string number(const std::string& line) {
    return line.substr(6, line.find_first_of(",}", 6) - 6);  // behind {"id":
  }

  void event(std::string_view side, const std::string& line) {
    out_ << side << style_(Colour::bold, pad_left(grouped(std::stoll(number(line))), 12)) << "  "
         << printable(event_text(line)) << "\n";
  }

  void side(std::string_view name, const std::optional<std::string>& line) {
    if (line)
      event(name, *line);
    else
      out_ << name << "           -  the run has ended\n";
  }

  // The first `end` of a chain; of a long one the middle is only counted.
  void causes(const std::string& title, const std::vector<std::string>& chain, std::size_t end, bool to_the_root) {
    out_ << "\n  " << title << "\n";
    const bool cut = end > kNearest + kFurthest + 1;
    for (std::size_t i = 0; i < end; ++i) {
      if (cut && i == kNearest) {
        const std::size_t left_out = end - kNearest - kFurthest;
        out_ << "    " << pad_left("...", 12) << "  " << grouped(static_cast<std::int64_t>(left_out)) << " more\n";
        i += left_out;
      }
      event("    ", chain[i]);
    }
    if (to_the_root) out_ << "    " << pad_left("0", 12) << "  start of the run\n";
  }

  void tell(const Parting& parting) {
    out_ << "\n";
    side("  A ", parting.left);
    side("  B ", parting.right);
    if (parting.left && parting.right)
      for (const std::string& line : event_differences(*parting.left, *parting.right))
        out_ << "      " << style_(Colour::yellow, printable(line)) << "\n";
    // Chains meet at the latest at the beginning: what is behind the meeting point is told once.
    const std::vector<std::string>&a = parting.left_causes, &b = parting.right_causes;
    std::size_t shared = 0;
    while (shared < a.size() && shared < b.size() && a[a.size() - 1 - shared] == b[b.size() - 1 - shared]) ++shared;
    const std::size_t own_a = a.size() - shared, own_b = b.size() - shared;
    const bool together = shared > 0 || (a.empty() && b.empty());
    if (parting.left && (own_a > 0 || !together)) causes("causes of A", a, own_a, !together);
    if (parting.right && (own_b > 0 || !together)) causes("causes of B", b, own_b, !together);
    if (together) causes("common causes", {a.end() - static_cast<std::ptrdiff_t>(shared), a.end()}, shared, true);
  }

  const Terminal& terminal_;
  std::ostream& out_;
  Style style_;
};

}  // namespace

int compare_command(const std::string& left, const std::string& right, const Terminal& terminal) {
  const std::vector<fs::path> runs = runs_in(left);
  same_runs(left, runs, right, runs_in(right));
  Comparer comparer{terminal};
  bool same = true;
  for (const fs::path& run : runs) {
    const auto in = [&run](const std::string& directory) {
      return run.empty() ? fs::path{directory} : directory / run;
    };
    same = comparer.compare(run, in(left), in(right)) && same;
  }
  return same ? exit_code::holds : exit_code::fails;
}

}  // namespace kafkasim::sim
