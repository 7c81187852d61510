#include "sim/run/kernel/default_tables.hpp"

#include <algorithm>
#include <boost/version.hpp>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "sim/common/util/strings.hpp"
#include "sim/run/world/costs.hpp"
#include "tests/support/catch.hpp"

namespace default_tables_test {

using namespace kafkasim::sim;

namespace {

using Parameters = std::array<std::int64_t, 4>;

// The default service times of a broker (see HostCosts).
constexpr Parameters kDefaults[] = {{50'000, 99, 100, 300'000}, {20'000, 99, 100, 200'000}};

QuantileTable computed(const Parameters& parameters) {
  return QuantileTable::lognormal(parameters[0], parameters[1], parameters[2], parameters[3]);
}

std::string array(const std::string& name, const std::vector<std::int64_t>& numbers) {
  std::ostringstream text;
  text << "constexpr std::int64_t " << name << "[] = {";
  std::size_t column = 120;
  for (const std::int64_t value : numbers) {
    const std::string number = std::to_string(value) + ",";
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
  for (std::size_t i = 0; i < std::size(kDefaults); ++i)
    text << "    {{" << joined(kDefaults[i], ", ") << "}, kSteps" << i << "},\n";
  text << "};\n";
  return text.str();
}

}  // namespace

TEST_CASE("the stored quantile tables equal the computed ones", "[kernel][distribution]") {
  // KAFKASIM_REWRITE_TABLES=sim/run/kernel/default_tables.inc regenerates the tables. If the normal points have
  // changed, rebuild and regenerate a second time, because the tables are computed from the compiled-in points.
  if (const char* path = std::getenv("KAFKASIM_REWRITE_TABLES")) std::ofstream{path} << source();
  const std::vector<std::int64_t> normal = QuantileTable::normal_points();
  REQUIRE(normal.size() == stored_normal_points().size());
  // Releases of Boost round the last bits of log() differently. Runs use only the stored points, in units of 2^-58.
  std::int64_t difference = 0;
  for (std::size_t i = 0; i < normal.size(); ++i)
    difference = std::max<std::int64_t>(difference, std::abs(normal[i] - stored_normal_points()[i]));
  CHECK(difference <= (BOOST_VERSION == 107400 ? 0 : 16));  // Boost 1.74 computed the stored points
  REQUIRE(stored_tables().size() == std::size(kDefaults));
  for (const Parameters& parameters : kDefaults) {
    INFO("lognormal with median " << parameters[0]);
    const auto stored = stored_lognormal(parameters);
    REQUIRE(stored.has_value());
    CHECK(*stored == computed(parameters));
  }
  CHECK_FALSE(stored_lognormal({1, 99, 100, 2}).has_value());
}

TEST_CASE("the default service times use the stored tables", "[kernel][distribution]") {
  const HostCosts costs;
  const Distribution* const used[] = {&costs.request, &costs.append};
  for (std::size_t i = 0; i < std::size(kDefaults); ++i) {
    const Parameters& parameters = kDefaults[i];
    CHECK(*used[i] ==
          Distribution::lognormal(parameters[0], HostCosts::Share{parameters[1], parameters[2]}, parameters[3]));
  }
}

}  // namespace default_tables_test
