// Watches a run for its page and gives the page's data: one line of JSON, described in README.md beside this file.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

struct Finding;
struct Result;
struct Verdict;

/// Name of the data's file in the folder of a run.
inline constexpr std::string_view kPageData = "page.json";

class PageRecorder : public EventObserver {
 public:
  explicit PageRecorder(const World& world);
  ~PageRecorder() override;
  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;

  /// Returns the data of the finished run. `series` has the tables of series/ by name. `explanations` has the keys
  /// `causes` and `findings` as JSON. `findings` provides the times of the losses.
  std::string finish(const World& world, const Verdict& verdict, const Result& result,
                     const std::vector<std::pair<std::string, std::string>>& series,
                     const std::pair<std::string, std::string>& explanations, const std::vector<Finding>& findings);

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace kafkasim::sim
