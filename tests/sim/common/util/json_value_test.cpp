#include "sim/common/util/json_value.hpp"

#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("a JSON value of another type counts as absent", "[scenario][json]") {
  using Strings = std::vector<std::string>;
  const JsonValue document = JsonValue::parse(R"({"seed": 18446744073709551615, "files": ["a", 1, "b"], "at": -1})");
  CHECK(document.keys() == Strings{"seed", "files", "at"});
  CHECK(document["seed"].unsigned_integer() == UINT64_MAX);
  CHECK(document["seed"].string().empty());
  CHECK(document["files"].strings() == Strings{"a", "b"});
  CHECK(document["files"].text() == R"(["a",1,"b"])");
  CHECK_FALSE(document["at"].unsigned_integer());
  CHECK(document["at"].elements().empty());
  CHECK_FALSE(document["files"]["a"]);
  CHECK_FALSE(document["missing"]["deeper"]);
  CHECK_FALSE(JsonValue::parse("{"));
}

TEST_CASE("a JSON member outlives the value that it came from", "[scenario][json]") {
  const JsonValue member = JsonValue::parse(R"({"a": {"b": "c"}})")["a"];
  CHECK(member["b"].text() == "c");
}

}  // namespace kafkasim::sim
