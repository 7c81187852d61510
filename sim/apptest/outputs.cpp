#include "sim/apptest/outputs.hpp"

#include <algorithm>

#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::apptest {
namespace {

ObservedApplication in_topic(ObservedApplication application, const std::string& name) {
  const ObservedTopic* known = application.output(name);
  const ObservedTopic topic = known != nullptr ? *known : ObservedTopic{{}, name};
  for (std::size_t own = 0; own < topic.values.size(); ++own)
    for (std::size_t row = 0; row < application.values.size(); ++row)
      if (result_fields::kApplication[row].key == result_fields::kOutput[own].key)
        application.values[row] = topic.values[own].value_or(0);
  application.set("abandoned", topic["abandoned_rejected"] + topic["abandoned_unfinished"]);
  if (known != nullptr && topic["has_transactions"] == 0) application.set("committed_transactions", 0);
  application.acks = topic.acks;
  application.topics = {name};
  application.outputs = {topic};
  return application;
}

}  // namespace

bool Output::has_distinct_records() const {
  return first["stored"] > 0 && first.equal_copies() + second.equal_copies() == 0;
}

bool Output::varies() const { return first["received"] > 0 && first["stored"] != second["stored"]; }

std::vector<std::size_t> Output::id_places() const {
  std::vector<std::size_t> places;
  if (topic.empty()) return places;
  const std::vector<OutsideWords>&one = first.outputs.front().words, &other = second.outputs.front().words;
  for (std::size_t place = 0; place < std::min(one.size(), other.size()); ++place)
    if (one[place] == other[place] && one[place].distinct == first["stored"]) places.push_back(place);
  return places;
}

std::int64_t Output::distinct_records(const ObservedApplication& of) const {
  const std::int64_t unequal = of["stored"] - of.equal_copies();
  if (first["content_hash"] == second["content_hash"]) return unequal;
  std::int64_t ids = 0;
  for (const std::size_t place : id_places()) {
    const std::vector<OutsideWords>& words = of.outputs.front().words;
    ids = std::max(ids, place < words.size() ? words[place].distinct : unequal);
  }
  return ids > 0 ? ids : unequal;
}

Output whole_output(std::size_t application, const Observed& run, const Baseline& baseline) {
  return {"", run.applications[application], baseline.first.applications[application],
          baseline.second.applications[application]};
}

std::vector<Output> outputs_of(std::size_t application, const Observed& run, const Baseline& baseline) {
  const Output whole = whole_output(application, run, baseline);
  const bool is_worker = whole.first.name == kWorkerName && (whole.first["received"] > 0 || baseline.has_writer());
  std::vector<Output> outputs;
  std::size_t shared = 0;
  for (const ObservedTopic& topic : whole.first.outputs) {
    const ObservedTopic* other = whole.second.output(topic.name);
    shared += other != nullptr ? 1 : 0;
    if (other != nullptr && !(is_worker && baseline.side_topics.contains(topic.name)))
      outputs.push_back({topic.name, in_topic(whole.now, topic.name), in_topic(whole.first, topic.name),
                         in_topic(whole.second, topic.name)});
  }
  // A test suite can choose new names in each run.
  const bool has_names =
      is_worker ? shared > 0 || whole.first.topics.empty() || whole.second.topics.empty()
                : shared > 0 && shared == whole.first.topics.size() && shared == whole.second.topics.size();
  const bool is_listed = whole.now.outputs.size() == whole.now.topics.size();
  return has_names && is_listed ? outputs : std::vector{whole};
}

}  // namespace kafkasim::sim::apptest
