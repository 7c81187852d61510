#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/search/lesson_search.hpp"
#include "sim/course/search/words.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("forms of one word have one stem", "[search]") {
  for (const std::string forms :
       {"rebalance rebalances rebalanced rebalancing", "commit commits committed committing", "retry retries retried",
        "replicate replication replicated", "idempotent idempotence idempotency", "durable durability", "lag lagging",
        "compact compaction compacted", "fail failed failure", "process processes processed", "fence fencing fenced"}) {
    const std::vector<std::string> words = split_words(forms);
    for (const std::string& word : words) CHECK(word_stem(word) == word_stem(words.front()));
  }
}

TEST_CASE("a search ranks lessons and tolerates other words", "[search]") {
  const LessonSearch search{{{"a", "one", "# Why?\nabout: a dead letter topic is mentioned\n"},
                             {"a", "two", "# What is a dead letter topic?\n# keywords: dead letter\n"},
                             {"b", "three", "# When does a group rebalance?\n"}},
                            "DLQ, dead letter\n"};
  using Hits = std::vector<std::size_t>;
  CHECK(search.find("dead letters").front() == 1);
  CHECK(search.find("dlq").front() == 1);
  CHECK(search.find("rebalancing zebra") == Hits{2});
  CHECK(search.find("rebalnace") == Hits{2});
  CHECK(search.find("rebal") == Hits{2});
  CHECK(search.find("zebra").empty());
  CHECK(search.find("") == Hits{0, 1, 2});
  CHECK(search.find("a") == Hits{0, 1});
  CHECK(search.find("scenarios/b/three.yaml") == Hits{2});
}

// The queries and their right lessons are model-labelled.
TEST_CASE("a right lesson is among the first three for nine of ten queries", "[search]") {
  std::vector<LessonFile> files;
  for (const Lesson& lesson : shipped_lessons()) files.push_back(lesson.file);
  const LessonSearch search{files, read_file(shipped("scenarios") / "synonyms.txt")};
  std::ifstream queries{KAFKASIM_SOURCE_DIR "/tests/sim/course/search/queries.jsonl"};
  int total = 0, found = 0;
  std::string missed;
  for (std::string line; std::getline(queries, line); ++total) {
    const JsonValue row = JsonValue::parse(line);
    const std::vector<std::string> right = row["lessons"].strings();
    std::vector<std::size_t> hits = search.find(row["query"].string());
    hits.resize(std::min<std::size_t>(hits.size(), 3));
    if (std::ranges::any_of(hits, [&](std::size_t hit) { return std::ranges::count(right, files[hit].name) > 0; }))
      ++found;
    else
      missed += row["query"].string() + "\n";
  }
  INFO(missed);
  CHECK(total >= 200);
  CHECK(found * 10 >= total * 9);
}

}  // namespace kafkasim::sim
