// Handles the JSON requests of a live report and the playground. A request reads and writes no file.
//
// A run:
//   {"file": "a.yaml", "text": "...", "data": [{"file", "text"}], "seed": "7", "sets": ["PATH=VALUE"], "variant": "",
//    "edit": ["PATH=VALUE"], "add": ["{ at: 12s, crash: broker 1 }"], "before": A RUN, "run": true}
// `data` has the files that the scenario names. If `variant` names a variant, only that one runs. `add` has entries for
// its timeline. With `edit`, these settings, `sets` and the seed are written into the text. The diagnostics then have
// the new text as `scenario`. `before` runs for the same duration, and the run of its variant, or the only run, gets
// a `comparison` with it. If `run` is false, the scenario is only read.
// With "save": "NAME", `scenario` is the text from standalone_scenario().
// With "fault": "NAME", the run is that of `--fault NAME` with this seed.
// With "review": "NAME", the diagnostics have only `review`, as `review --json` prints it. That row and the row without
// a fault have run, and all others are pending. With an empty name, nothing runs.
//
// A check, as by `kafkasim check`:
//   {"file": "a.yaml", "text": "...", "data": [{"file", "text"}], "check": true}
// It runs all variants of a challenge, whose diagnostics have `is_challenge`.
//
// The scenario of a link that release 0.8.0 or an earlier one has written:
//   {"lesson": "NAME", "text": "...", "sets": ["PATH=VALUE"], "convert": true}
// The diagnostics have only `lesson`, `scenario` and `sets`, with today's names.
//
// A challenge:
//   {"file": "a.yaml", "text": "...", "variant": "", "challenge": true}
// The page has the run of this variant, or of the first one, with a `comparison` to the first one. The diagnostics have
// `challenge`: see challenge_json().
//
// An exercise:
//   {"file": "a.yaml", "text": "...", "changes": ["NAME=VALUE"], "judge": true}
// The diagnostics have `exercise`, the ticket with these changes. With `judge`, they also have `verdict`.
//
// A search:
//   {"query": "...", "lessons": [{"folder", "file", "text"}], "synonyms": "...",
//    "answers": [{"question", "text", "wordings"}]}
// Only the first search of a process needs the last three.
#pragma once

#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace kafkasim::sim {

/// Each text is a JSON document. The last two are empty if nothing was run.
struct EngineResponse {
  int status = 0;  // the exit status that `kafkasim run` would have
  /// {"text", "places": [{"error", "file", "line", "column", "message"}]}, or for a search
  /// {"hits": [INDEX OF A LESSON], "answers": [INDEX], "fits": WHETHER THE FIRST ANSWER FITS,
  ///  "is_name": WHETHER THE QUERY IS THE NAME OF A LESSON OR A FOLDER}.
  std::string diagnostics;
  std::string document{};  // as `run --json`
  std::string page{};      // as sim/present/page/README.md describes it
};

/// Receives the simulated time during a run.
using EngineProgress = void (*)(Instant now);

/// Reports every error in the response. A process can handle only one request at a time.
EngineResponse handle_engine_request(std::string_view request, EngineProgress progress);

/// The response for an error that has no place in the scenario.
EngineResponse engine_error(int status, const std::string& message);

}  // namespace kafkasim::sim
