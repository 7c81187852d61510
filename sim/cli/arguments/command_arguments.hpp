// The options of all commands, as CLI11 reads them.
#pragma once

#include <expected>

#include <CLI/CLI.hpp>

#include "sim/cli/command_line.hpp"
#include "sim/cli/review/review_command.hpp"
#include "sim/cli/serve/serve_command.hpp"
#include "sim/cli/shrink_command.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {

struct Arguments {
  RunOptions run;
  ReviewOptions review;
  AssignOptions assign;
  RulesOptions rules;
  WhyOptions why;
  ExploreOptions explore;
  ShrinkOptions shrink;
  SweepOptions sweep;
  std::vector<std::string> shard_files;
  std::vector<std::string> check_files, words, import_files, import_profiles;
  Overrides check_overrides;
  std::string import_cluster;
  NewOptions new_file;
  PlotOptions plot;
  ReportOptions report;
  DrillOptions drill;
  LearnOptions learn;
  ExerciseOptions exercise;
  ServeOptions serve;
  TestOptions test;
  std::optional<std::int32_t> tell_port;
  std::string left, right;  // of compare
  std::string seeds;
  bool all_hits = false;
  std::optional<std::uint64_t> max_events;
  std::string timeout;
};

/// Adds all commands and their options. Parsing then fills `arguments`.
void describe(CLI::App& app, Arguments& arguments);
/// "1..50", or "50" for the same.
std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range(const std::string& text);
/// A number without a unit is in seconds.
std::expected<Duration, std::string> read_timeout(const std::string& text);

}  // namespace kafkasim::sim
