#include "sim/cli/arguments/argument_errors.hpp"

#include <algorithm>
#include <cstddef>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/experiments/sweep/axis.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

// The first one, without a value that follows '='. It is empty if there is none.
std::string unknown_option(const CLI::App& app) {
  for (const std::string& word : app.remaining(true))
    if (word.starts_with('-') && word != "-" && word != "--") return word.substr(0, word.find('='));
  return "";
}

std::string option_advice(const CLI::App& app, const CLI::App& command, const std::string& option) {
  std::vector<std::string> owners, known;
  for (const CLI::App* other : app.get_subcommands({}))
    if (other->get_option_no_throw(option) != nullptr) owners.push_back(other->get_name());
  if (!owners.empty() && &command == &app) return "; write it after the command";
  for (const CLI::Option* own : command.get_options())
    if (!own->get_positional()) known.push_back(own->get_name());
  // nearest() takes the first of equally near names. A missing letter is more likely than a wrong one.
  stable_order(known, [](const std::string& a, const std::string& b) { return a.size() > b.size(); });
  const auto similar = nearest(option.starts_with("--") ? option : "-" + option, known);
  std::string advice = owners.empty() ? "" : "; it is an option of " + joined(owners);
  return similar ? advice + "; did you mean '" + *similar + "'?" : advice;
}

}  // namespace

VariedKey read_varied_key(const std::string& option, const std::vector<VariedKey>& earlier) {
  const std::size_t equals = option.find('=');
  if (equals == 0 || equals == std::string::npos)
    throw CLI::ValidationError{"--vary", "write PATH=VALUES, such as acks=0,1,all"};
  VariedKey key{KeyPath::parse(option.substr(0, equals)), {}};
  const std::string place = std::string{kVaryPrefix} + key.path.text();
  Diagnostics problems;
  const SweepAxis axis = read_axis(key.path.text(), option_values(option.substr(equals + 1)), {}, problems);
  if (problems.has_errors()) throw CLI::ValidationError{place, problems.sorted().front().message};
  if (std::ranges::contains(earlier, key.path, &VariedKey::path))
    throw CLI::ValidationError{place, "another --vary has the same path; remove one"};
  for (const SweepValue& value : axis.values) key.values.push_back(value.text);
  return key;
}

bool has_unknown_option(const CLI::App& app) { return !unknown_option(app).empty(); }

std::string parse_error_text(const CLI::App& app, const CLI::ParseError& error) {
  const std::vector<CLI::App*> commands = app.get_subcommands();
  const CLI::App& command = commands.empty() || !app.remaining().empty() ? app : *commands.front();
  std::string text = error.what();
  const std::string option = unknown_option(app);
  if (!option.empty())
    text = "unknown option '" + option + "'" + option_advice(app, command, option);
  else if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::ExtrasError) && app.remaining_size(true) > 0)
    text = "unexpected argument '" + app.remaining(true).front() + "'";
  if (text.ends_with('?')) return text;
  return text + " (see kafkasim " + (&command == &app ? "" : command.get_name() + " ") + "--help)";
}

}  // namespace kafkasim::sim
