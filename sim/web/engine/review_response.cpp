#include "sim/web/engine/review_response.hpp"

#include <mutex>
#include <utility>
#include <vector>

#include "sim/advice/review/review.hpp"
#include "sim/api/exit_code.hpp"
#include "sim/present/advice/review_json.hpp"

namespace kafkasim::sim {
namespace {

// The page asks for one row after the other, and all rows have the same control and baselines. They follow from the
// design alone, so a response is the same with and without this cache.
class LastBaselines {
 public:
  void restore(const std::vector<std::string>& key, Review& review) {
    const std::scoped_lock lock{mutex_};
    if (key != key_) return;
    for (std::size_t i = 0; i < designs_.size(); ++i) {
      review.designs[i].scale = designs_[i].scale;
      review.designs[i].baselines = designs_[i].baselines;
    }
  }

  void store(std::vector<std::string> key, Review review) {
    const std::scoped_lock lock{mutex_};
    key_ = std::move(key);
    designs_ = std::move(review.designs);
  }

 private:
  std::mutex mutex_;
  std::vector<std::string> key_;
  std::vector<DesignReview> designs_;
};

// All that decides the designs of the review.
std::vector<std::string> key_of_designs(const ReviewSource& source, const std::string& data) {
  std::vector<std::string> key{source.file, source.text, data};
  for (const ScenarioPtr& variant : source.variants) key.push_back("--variant " + variant->variant);
  key.append_range(stored_overrides(source.overrides));
  return key;
}

EngineResponse response_with_rows(const Review& review) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  write_review(json.key("review"), review);
  json.end_object();
  return {review.verdict() == RowVerdict::failed ? exit_code::fails : exit_code::holds, json.take()};
}

}  // namespace

EngineResponse review_response(Review review, const std::string& fault, const std::string& data,
                               const JudgeHost& host) {
  static LastBaselines last;
  if (fault.empty()) return response_with_rows(review);
  std::vector<std::string> key = key_of_designs(review.source, data);
  last.restore(key, review);
  ReviewOutcome outcome = run_review(std::move(review), {.fault = fault}, host);
  if (outcome.stop) throw RunStopped{*outcome.stop};
  EngineResponse response = response_with_rows(outcome.review);
  last.store(std::move(key), std::move(outcome.review));
  return response;
}

}  // namespace kafkasim::sim
