#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"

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

TEST_CASE("a name that is not UTF-8 is valid JSON and is read back unchanged", "[scenario][json]") {
  for (const std::string name : {"caf\xe9.yaml", "caf\xc3\xa9.yaml", "\xef\x9f\xa9", "\xc2", "\xff\xc2\x85"}) {
    const JsonValue json = JsonValue::parse("{" + json_string(name) + ":" + json_string(name) + "}");
    CHECK(json.keys() == std::vector{name});
    CHECK(json[name].string() == name);
  }
}

TEST_CASE("one member of a JSON object is parsed without the others", "[scenario][json]") {
  using Strings = std::vector<std::string>;
  const std::string text = R"({"a":{"b":1},"c":"\",\"b\":2","b":[3,4],"d":5})";
  CHECK(JsonValue::parse_with_only(text, "b").text() == R"({"b":[3,4]})");
  CHECK(JsonValue::parse_with_only(text, "d").keys() == Strings{"d"});
  CHECK(JsonValue::parse_with_only(text, "e").keys() == Strings{"a", "c", "b", "d"});
}

TEST_CASE("a JSON member outlives the value that it came from", "[scenario][json]") {
  const JsonValue member = JsonValue::parse(R"({"a": {"b": "c"}})")["a"];
  CHECK(member["b"].text() == "c");
}

}  // namespace kafkasim::sim
