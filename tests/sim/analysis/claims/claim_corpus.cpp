#include "tests/sim/analysis/claims/claim_corpus.hpp"

#include <sstream>

#include "sim/scenario/reader/reader.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/sim/serve/gateway/reader_script.hpp"

namespace kafkasim::sim::claim_corpus {
namespace {

using wire::ReaderScript;

bool is_selected(const std::string& name) { return testing::runs_row(name, 16); }

struct RealGroup {
  const char* name;
  const char* timeline;
  void (*act)(ReaderScript&);
};

// It processes the offsets 0 to 3, and the topic gets two more records.
void process_all(ReaderScript& reader) {
  reader.process({0, 1, 2, 3});
  reader.produce(testing::batch_of({"e", "f"}));
}

// The consumer ends without leaving its group, and another one continues at the committed offset.
void resume_after_stop(ReaderScript& reader) {
  process_all(reader);
  reader.commit_as_member(2);
  reader.client.wait(2s);
  reader.disconnect(0);
  reader.client.wait(35s);
  reader.start();
  reader.fetch(2);
  reader.process({2, 3});
}

constexpr RealGroup kRealGroups[] = {
    {"a commit passes a record that is not done", "",
     [](ReaderScript& reader) {
       reader.process({0, 3});
       reader.commit_as_member(4);
       reader.restart(2s, 4);
     }},
    {"a group resumes beyond its commit", "",
     [](ReaderScript& reader) {
       process_all(reader);
       reader.commit_as_member(2);
       reader.restart(2s, 6);
       reader.commit_as_member(6);
     }},
    {"a group has no commit", "",
     [](ReaderScript& reader) {
       process_all(reader);
       reader.restart(2s, 6);
     }},
    {"a consumer joins again", "",
     [](ReaderScript& reader) {
       reader.disconnect(0);
       reader.ask_to_join();
       reader.client.wait(5s);
       reader.disconnect(0);
     }},
    {"the next owner does not fetch", "",
     [](ReaderScript& reader) {
       reader.leave();
       reader.start();
       reader.client.wait(5s);
       reader.leave();
     }},
    {"the lag rises and falls", "",
     [](ReaderScript& reader) {
       reader.commit_as_member(2);
       reader.client.wait(5s);
       process_all(reader);
       reader.client.wait(10s);
       reader.commit_as_member(6);
     }},
    {"a member joins again", "",
     [](ReaderScript& reader) {
       reader.ask(11, 3, [&](wire::Data& request) {
         request.set_text("group", "g").set_text("member", reader.member).set_text("protocol_type", "consumer");
         request.set("session_timeout", 30'000).set("rebalance_timeout", 60'000);
         request.add("protocols").set_text("name", "range");
       });
       reader.leave();
       reader.restart(2s, 4);
     }},
    {"the worker is killed", "timeline: [{ at: 2s, kill_worker: worker }]", resume_after_stop},
    {"the worker gets SIGTERM", "timeline: [{ at: 2s, terminate_worker: worker }]", resume_after_stop},
    {"the members are removed", "timeline: [{ at: 2s, remove_members: worker }]", resume_after_stop},
};

// The fault hits the first batch. The application sends the second batch again if its connection has ended.
constexpr const char* kRealProducers[] = {"freeze: broker 3, for: 1s",
                                          "freeze: broker 1, for: 1s",
                                          "hold: Produce response, to: app, for: 1s",
                                          "drop: Produce request, from: app, count: 1",
                                          "drop: Produce response, to: app, count: 1",
                                          "reject: Produce, error: NOT_ENOUGH_REPLICAS, count: 1",
                                          "reject: Produce, error: REQUEST_TIMED_OUT, count: 1"};

// A member of the consumer protocol subscribes to another topic, and then to t again.
Run revoked_partition() {
  wire::Script script;
  std::int64_t epoch = 0;
  for (const auto& [topic, owns_nothing] : {std::pair{"t", true}, {"other", false}, {"other", true}, {"t", false}}) {
    const std::string subscription = topic;
    const bool acknowledges = owns_nothing;
    const wire::Data* response = script.ask(68, 1, [&](wire::Data& request) {
      request.set_text("group", "g").set_text("member", "m").set("member_epoch", epoch);
      request.set("rebalance_timeout", 60'000).push_text("subscription", subscription);
      if (acknowledges) request.edit("topics");
    });
    epoch = (*response)["member_epoch"].number();
    if (subscription == "t") script.fetch(0);
    script.client.wait(3s);
  }
  return {"a partition is revoked", script.client.finish()};
}

void add_real_applications(std::vector<Run>& corpus) {
  for (const RealGroup& row : kRealGroups) {
    if (!is_selected(row.name)) continue;
    ReaderScript reader{std::string{wire::kNoDelay} + row.timeline, "worker"};
    row.act(reader);
    corpus.push_back({row.name, reader.client.finish()});
  }
  for (const char* fault : kRealProducers)
    for (const bool retries : {false, true}) {
      if (!is_selected(fault)) continue;
      wire::Script script{"timeline: [{ at: 50ms, " + std::string{fault} + " }]"};
      script.produce(testing::batch_of({"a"}));
      script.produce(testing::batch_of({"b"}));
      script.client.wait(1s);
      script.produce(testing::batch_of({"c"}));
      if (retries) script.produce(testing::batch_of({"b"}));
      corpus.push_back({fault, script.client.finish()});
    }
  corpus.push_back(revoked_partition());
  wire::Script script;
  for (const char* value : {"a", "b"})
    script.produce(testing::batch_of({value}, {.producer_id = 7, .producer_epoch = 0, .base_sequence = 0}));
  corpus.push_back({"two batches have the same sequence numbers", script.client.finish()});
}

}  // namespace

std::vector<Run> runs() {
  std::vector<Run> corpus;
  for (const char* file : {"causes/causes.txt", "claims/sentences.txt"})
    for (const test::Case& row : test::read_cases(test::source_path("tests/sim/analysis/") + file))
      if (is_selected(row.input)) corpus.push_back({row.input, testing::load_text(row.input).at(0)});
  std::istringstream lines{test::read_text(test::source_path("tests/sim/analysis/claims/sentences.list"))};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with('#') || !is_selected(line)) continue;
    std::string file, variant;
    std::istringstream{line} >> file >> variant;
    for (const Scenario& scenario : load_scenario_file(test::source_path(file), {}).scenarios)
      if (variant.empty() || scenario.variant == variant)
        corpus.push_back({file + " " + scenario.variant, std::make_shared<Scenario>(scenario)});
  }
  add_real_applications(corpus);
  return corpus;
}

}  // namespace kafkasim::sim::claim_corpus
