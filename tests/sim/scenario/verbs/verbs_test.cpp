// The table of verbs and the table of keys speak of the same verbs.
#include "sim/scenario/verbs/verbs.hpp"

#include <set>
#include <string>

#include "sim/run/timeline/verb_actions.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "tests/support/catch.hpp"

using namespace kafkasim::sim;

TEST_CASE("every modelled verb of the language has a row, and every row its keys", "[scenario][timeline]") {
  std::set<std::string> rows;
  for (const VerbRow& row : verb_rows()) {
    INFO(row.name);
    CHECK(rows.emplace(row.name).second);
    CHECK(&row_of(row.verb) == &row);
    const Option* option = find_option("timeline/*/" + std::string{row.name});
    REQUIRE(option != nullptr);
    CHECK(is_verb(*option));
    CHECK(option->modelled);
    // What `for` ends is undone then; a sleep is over by itself.
    const bool lasts = find_option("timeline/*/" + std::string{row.name} + "/for") != nullptr;
    CHECK(lasts == (row.undoable || row.verb == Verb::sleep));
    CHECK(row.undoable == (action_of(row.verb).undo != nullptr));
  }
  for (const Option* option : options_below("timeline/*"))
    if (is_verb(*option) && option->modelled) {
      INFO(option->path);
      CHECK(rows.count(std::string{option->key()}) == 1);
    }
}
