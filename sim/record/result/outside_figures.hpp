// The figures of real applications and their groups, in addition to those in Result::records.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/record/result/result.hpp"
#include "sim/run/check/outside.hpp"

namespace kafkasim::sim {

class View;

struct OutsideGroupFigures : Figures<result_fields::kRealGroup> {
  bool has_joined = false;  // it had a rebalance
  RealLagPeak peak{};
  /// The records that it has processed again, or else those that it has fetched again.
  std::int64_t repeats() const { return known("processed_again").value_or((*this)["refetched"]); }
};

struct OutputFigures : Figures<result_fields::kOutput> {
  std::vector<std::string> acks;
  std::vector<OutsideWords> words;
};

struct OutsideApplicationFigures : Figures<result_fields::kApplication> {
  std::vector<std::string> topics;  // those that it has written to
  std::vector<std::string> acks, libraries, groups;
  Named<OutputFigures> outputs;                                        // by topic; it is empty if there are many
  std::map<std::pair<std::string, std::string>, std::int64_t> errors;  // responses, by request and error code
  std::map<std::pair<std::string, std::string>, std::int64_t> injected;  // those of `errors` that `reject` has made

  std::int64_t injected_of(const std::pair<std::string, std::string>& error) const {
    return injected.contains(error) ? injected.at(error) : 0;
  }
};

struct OutsideFigures {
  Named<OutsideApplicationFigures> applications;
  Named<OutsideGroupFigures> groups;  // the names are safe to print
  Duration behind{};  // see OutsideHistory
};

/// Sentences on what may have gone wrong although the requests show no problem.
std::vector<Message> limits_of_requests(const OutsideFigures& outside);

/// Does nothing without real applications.
void add_outside_figures(const View& view, const Verdict& verdict, const RealLagMeter& lag, Result& result);

}  // namespace kafkasim::sim
