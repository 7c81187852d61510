#include "sim/experiments/sweep/sweep_request.hpp"

#include <algorithm>

#include "sim/experiments/sweep/boundary_search.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kDefaultSweepSeeds = 10;

std::string assigned_path(const std::string& assignment) { return assignment.substr(0, assignment.find('=')); }

class RequestReader {
 public:
  RequestReader(const SweepRequest& request, const Node& root, SweepDefinition& sweep, Diagnostics& diagnostics)
      : request_{request}, root_{root}, sweep_{sweep}, diagnostics_{diagnostics}, places_(sweep.axes.size()) {}

  std::vector<Place> read() {
    const Node* section = root_.find("sweep");
    const Node empty;
    if (section != nullptr) check_keys(*section);
    const Node& keys = section == nullptr ? empty : *section;
    for (const Field& field : fields_of(keys, "vary"))
      if (!is_overridden(field.key)) add_axis(field.key, field.value, field.place);
    for (const std::string& option : request_.vary) read_vary_option(option);
    if (request_.boundary) read_boundary_option(*request_.boundary);
    for (const Change& change : request_.changes)
      if (const KeyPath& path = change.path();
          path.is_below("sweep") || path.text() == "sweep" || path.text() == "seed")
        diagnostics_.error({"--set " + path.text()}, "has no effect on a sweep; use --vary or --seeds");
    read_seeds(keys.find("seeds"));
    if (diagnostics_.has_errors()) return places_;
    if (sweep_.cells() > kMaxCells)
      diagnostics_.error(places_.back(), std::string{"a sweep can have at most 10,000 cells; use fewer values"} +
                                             (sweep_.boundary ? " or a larger --precision" : ""));
    else if (sweep_.last_seed - sweep_.first_seed >= kMaxSweepRuns || sweep_.run_numbers() > kMaxSweepRuns)
      diagnostics_.error({request_.file}, "a sweep can have at most 10,000,000 runs; use fewer seeds or values");
    if (!sweep_.boundary) read_baseline(keys);
    return places_;
  }

 private:
  bool is_assigned(const std::vector<std::string>& assignments, const std::string& key) const {
    const std::string path = full_path(root_, key);
    return std::ranges::any_of(assignments, [&](const std::string& assignment) {
      return full_path(root_, assigned_path(assignment)) == path;
    });
  }

  bool is_changed(const std::string& key) const {
    return std::ranges::any_of(request_.changes, [&](const Change& change) {
      return full_path(root_, change.path().text()) == full_path(root_, key);
    });
  }

  bool is_overridden(const std::string& path) const {
    return is_changed(path) || is_assigned(request_.vary, path) ||
           (request_.boundary && is_assigned({*request_.boundary}, path));
  }

  void check_keys(const Node& section) {
    const std::vector<std::string> known{"vary", "seeds", "baseline"};
    if (!section.is_map()) diagnostics_.error(section.place, "'sweep' must be a map with 'vary' or 'seeds'");
    for (const Field& field : section.fields)
      if (!std::ranges::contains(known, field.key))
        diagnostics_.error(field.place, "unknown key " + in_quotes(field.key) + " in sweep" + hint(field.key, known));
  }

  std::vector<Field> fields_of(const Node& section, const std::string& key) {
    const Field* field = section.find_field(key);
    if (field == nullptr) return {};
    if (!field->value.is_map())
      diagnostics_.error(field->place, in_quotes(key) + " must be a map whose keys are paths");
    return field->value.fields;
  }

  void add_axis(const std::string& key, const Node& values, const Place& place) {
    const std::string path = full_path(root_, key);
    const bool repeated = std::ranges::any_of(
        sweep_.axes, [&](const SweepAxis& axis) { return axis.name == path && path != kVariantAxis; });
    if (repeated || is_changed(path))
      diagnostics_.error(place, "another --vary or --set option has the same path; remove one");
    sweep_.axes.push_back(read_axis(path, values, place, diagnostics_));
    places_.push_back(place);
  }

  void read_vary_option(const std::string& option) {
    const std::string path = assigned_path(option);
    const Place place{"--vary " + path};
    if (path.empty() || path == option)
      return diagnostics_.error(place, "write PATH=VALUES, such as producers.checkout.config.linger.ms=0,5,20");
    add_axis(path, option_values(option.substr(path.size() + 1)), place);
  }

  void read_boundary_option(const std::string& option) {
    const std::string path = assigned_path(option);
    const Place place{"--boundary " + path};
    const auto texts = boundary_values(option.substr(std::min(option.size(), path.size() + 1)), request_.precision);
    if (!texts) return diagnostics_.error(place, texts.error());
    add_axis(path, scalar_node(*texts), place);
    if (!sweep_.axes.back().is_numeric())
      diagnostics_.error(place, "the values of this path are not amounts; use --vary");
    sweep_.boundary = request_.expectation;
  }

  void read_seeds(const Node* node) {
    sweep_.last_seed = kDefaultSweepSeeds;
    if (node != nullptr) {
      const std::size_t dots = node->text.find("..");
      const bool range = dots != std::string::npos;
      const auto first = read_integer(range ? node->text.substr(0, dots) : "1");
      const auto last = read_integer(node->text.substr(range ? dots + 2 : 0));
      if (!first || !last || *first < 0 || *first > *last)
        return diagnostics_.error(node->place, "'seeds' must be a count such as 30 or a range such as 1..30");
      sweep_.first_seed = static_cast<std::uint64_t>(*first);
      sweep_.last_seed = static_cast<std::uint64_t>(*last);
    }
    if (request_.seeds) std::tie(sweep_.first_seed, sweep_.last_seed) = *request_.seeds;
  }

  // Returns the error, or "".
  std::string add_baseline(const std::string& key, const std::string& text) {
    const std::string path = full_path(root_, key);
    std::vector<std::string> names;
    for (std::size_t i = 0; i < sweep_.axes.size(); ++i) {
      const SweepAxis& axis = sweep_.axes[i];
      names.push_back(axis.name);
      if (axis.name != path) continue;
      const std::optional<UnitNumber> quantity = read_unit_number(text);
      const auto truth = read_boolean(text);
      std::vector<std::string> values;
      for (const SweepValue& value : axis.values) {
        if (value.text == text || (truth && read_boolean(value.text) == *truth) ||
            (quantity && value.number == quantity->number())) {
          sweep_.baseline[i] = values.size();
          return "";
        }
        values.push_back(value.text);
      }
      return "the baseline " + in_quotes(text) + " is not a value of its axis" + hint(text, values);
    }
    return in_quotes(path) + " is not an axis of the sweep" + hint(path, names);
  }

  void read_baseline(const Node& section) {
    for (const std::string& option : request_.baseline) {
      const std::string path = assigned_path(option);
      const std::string problem = path == option ? "write PATH=VALUE, such as variant=acks-1"
                                                 : add_baseline(path, option.substr(path.size() + 1));
      if (!problem.empty()) diagnostics_.error({"--baseline " + path}, problem);
    }
    if (!request_.baseline.empty()) return;
    for (const Field& field : fields_of(section, "baseline")) {
      // The command line may have removed the file's baseline from the sweep.
      const bool overridden = is_overridden(field.key) || (field.key == kVariantAxis && !request_.variants.empty());
      const std::string problem = add_baseline(field.key, field.value.text);
      if (!problem.empty() && !overridden) diagnostics_.error(field.place, problem);
    }
  }

  const SweepRequest& request_;
  const Node& root_;
  SweepDefinition& sweep_;
  Diagnostics& diagnostics_;
  std::vector<Place> places_;
};

}  // namespace

std::vector<Place> read_request(const SweepRequest& request, const Node& root, SweepDefinition& sweep,
                                Diagnostics& diagnostics) {
  return RequestReader{request, root, sweep, diagnostics}.read();
}

}  // namespace kafkasim::sim
