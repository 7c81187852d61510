#include "sim/run/kernel/default_tables.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "sim/run/world/costs.hpp"
#include "tests/support/catch.hpp"

using namespace kafkasim::sim;

namespace {

using Parameters = std::array<std::int64_t, 4>;

// Service times of every broker: see HostCosts.
constexpr Parameters kDefaults[] = {{50'000, 99, 100, 300'000}, {20'000, 99, 100, 200'000}};

QuantileTable computed(const Parameters& of) { return QuantileTable::lognormal(of[0], of[1], of[2], of[3]); }

std::string array(const std::string& name, const std::vector<std::int64_t>& numbers) {
  std::ostringstream text;
  text << "constexpr std::int64_t " << name << "[] = {";
  std::size_t column = 120;
  for (const std::int64_t one : numbers) {
    const std::string number = std::to_string(one) + ",";
    if (column + number.size() > 118) {
      text << "\n";
      column = 0;
    }
    text << number;
    column += number.size();
  }
  text << "};\n";
  return text.str();
}

std::string source() {
  std::ostringstream text;
  text << "// clang-format off\n" << array("kNormalPoints", QuantileTable::normal_points());
  for (std::size_t i = 0; i < std::size(kDefaults); ++i)
    text << array("kSteps" + std::to_string(i), computed(kDefaults[i]).steps());
  text << "constexpr StoredTable kStored[] = {\n";
  for (std::size_t i = 0; i < std::size(kDefaults); ++i) {
    text << "    {{";
    for (const std::int64_t parameter : kDefaults[i]) text << parameter << (&parameter == &kDefaults[i][3] ? "" : ", ");
    text << "}, kSteps" << i << "},\n";
  }
  text << "};\n";
  return text.str();
}

}  // namespace

TEST_CASE("stored tables are what would be computed", "[kernel][distribution]") {
  // KAFKASIM_REWRITE_TABLES=sim/run/kernel/default_tables.inc writes them anew; twice, when the normal points have
  // changed: the tables are computed from those that were compiled in.
  if (const char* path = std::getenv("KAFKASIM_REWRITE_TABLES")) std::ofstream{path} << source();
  const std::vector<std::int64_t> normal = QuantileTable::normal_points();
  CHECK(std::equal(normal.begin(), normal.end(), stored_normal_points().begin(), stored_normal_points().end()));
  REQUIRE(stored_tables().size() == std::size(kDefaults));
  for (const Parameters& of : kDefaults) {
    INFO("lognormal with median " << of[0]);
    const auto stored = stored_lognormal(of);
    REQUIRE(stored.has_value());
    CHECK(*stored == computed(of));
  }
  CHECK_FALSE(stored_lognormal({1, 99, 100, 2}).has_value());
}

TEST_CASE("a run's own service times are stored tables", "[kernel][distribution]") {
  const HostCosts costs;
  const Distribution* const used[] = {&costs.request, &costs.append};
  for (std::size_t i = 0; i < std::size(kDefaults); ++i) {
    const Parameters& of = kDefaults[i];
    CHECK(*used[i] == Distribution::lognormal(of[0], HostCosts::Share{of[1], of[2]}, of[3]));
  }
}
