#include "sim/cli/serve/served_run.hpp"

#include <ostream>

#include "sim/cli/reported_load.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/serve/gateway/replay.hpp"
#include "sim/serve/wire/bytes.hpp"

namespace kafkasim::sim {
namespace {

std::shared_ptr<const wire::Journal> load_journal(const std::string& file, const Terminal& terminal) {
  try {
    auto journal = std::make_shared<const wire::Journal>(file);
    if (!journal->summary)
      terminal.err << "kafkasim: warning: "
                   << printable_line(say("serve.journal-ends-early", {{"file", file}, {"at", journal->last_at()}}))
                   << "\n";
    return journal;
  } catch (const wire::BadInput& bad) {
    throw OutputError{file + ": the journal cannot be read: " + bad.what()};
  }
}

}  // namespace

std::vector<std::vector<ScenarioPtr>> load_run(RunOptions& options, std::optional<std::uint64_t> seed,
                                               const Terminal& terminal, bool& failed,
                                               std::vector<std::string>& texts) {
  if (!options.replay && options.journal.empty()) {
    const LoadOptions load{.overrides = options.overrides,
                           .seed = seed,
                           .variants = options.variants,
                           .checks_varied = !options.is_unchanged_rerun};
    std::vector<std::vector<ScenarioPtr>> files = load_and_report(options.files, load, terminal, failed, &texts);
    for (std::vector<ScenarioPtr>& variants : files) {
      if (options.focus) set_focus(variants);
      if (!options.stopped_result.empty()) repeat_stops(options.stopped_result, variants);
    }
    return files;
  }
  if (options.focus) reject_journal(options, "--focus");
  const auto journal = options.replay ? options.replay->journal : load_journal(options.journal, terminal);
  const LoadOptions served{.overrides = options.overrides,
                           .seed = seed,
                           .variants = options.variants,
                           .served = true,
                           .told = journal->told()};
  // `serve` has printed the warnings.
  if (LoadedFiles loaded = load_files(options.files, served); !loaded.scenarios.empty()) {
    texts = std::move(loaded.texts);
    keep_variants(loaded.scenarios.front(), options.variants);
    const Scenario& scenario = *loaded.scenarios.front().front();
    if (!options.replay) options.replay = std::make_shared<wire::Replay>(wire::prepare_replay(scenario, journal));
    return {{wire::with_journal(scenario, *options.replay)}};
  }
  return load_and_report(options.files, served, terminal, failed, &texts);
}

void check_replay(const RunOptions& options, const Result& result, const Terminal& terminal) {
  if (options.replay && options.replay->journal->summary &&
      options.replay->journal->summary->fingerprint != result.events_fingerprint)
    terminal.err << "kafkasim: warning: "
                 << say(options.replay->journal->version < wire::kJournalVersion ? "serve.replay-of-older-release"
                                                                                 : "serve.replay-differs")
                 << "\n";
}

void reject_journal(const RunOptions& options, const std::string& what) {
  if (!options.journal.empty()) throw OutputError{say("serve.no-what-if", {{"what", what}})};
}

}  // namespace kafkasim::sim
