// A shell turns each suggested command into exactly the intended words.
#include "sim/scenario/change/shell_text.hpp"

#include <cstdint>
#include <cstdio>
#include <iterator>
#include <random>
#include <string>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/command_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::shell_text_test {
namespace {

// The parts that a shell would run are harmless, in case the quoting fails.
std::string hostile_word(std::mt19937_64& random) {
  static constexpr const char* kParts[] = {
      "`true`", "$(true)", "$HOME", "#", "~", "!", "=", "-",     "--", "%s", " ",    "  ",   "'",      "\"", "\\",
      "\\n",    ";",       "&",     "|", "*", "?", "[", "{1,2}", "^",  "(",  "\n",   "\t",   "\x1b[m", "\r", "\xff",
      "注文",   "\u202e",  "7",     "x", "@", ":", ",", "+",     "$",  "$'", "\x7f", "\x01", ")",      "}"};
  std::string word;
  for (std::uint64_t parts = random() % 6; parts > 0; --parts) word += kParts[random() % std::size(kParts)];
  return word;
}

std::string output_of_sh(const std::string& command) {
  FILE* pipe = popen(command.c_str(), "r");  // NOLINT(cert-env33-c): the test is about the shell
  REQUIRE(pipe != nullptr);
  std::string output;
  for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) output += static_cast<char>(c);
  CHECK(pclose(pipe) == 0);
  return output;
}

}  // namespace

TEST_CASE("hostile words pass through sh unchanged, also in a wrapped command", "[terminal]") {
  for (const std::uint64_t seed : testing::seeds(3, 100)) {
    CAPTURE(seed);
    std::mt19937_64 random{seed};
    std::string command = "printf '%s\\000'", expected;
    for (int i = 0; i < 200; ++i) {
      const std::string word = hostile_word(random);
      command += " " + shell_word(word);
      expected += word + '\0';
    }
    CHECK(printable_line(command) == command);
    CHECK(output_of_sh(command) == expected);
    std::string wrapped;
    for (const std::string& row : command_rows({command}, 20 + random() % 60)) wrapped += row + "\n";
    CHECK(output_of_sh(wrapped) == expected);
  }
}

TEST_CASE("only words of safe characters stay without quotes, and a path never looks like an option", "[terminal]") {
  CHECK(shell_word("producers.shop-1.rate=10/s") == "producers.shop-1.rate=10/s");
  for (const std::string word : {"#1", "~", "a!b", "=ls", "a^b", "%1", "ü", ""})
    CHECK(shell_word(word) == "'" + word + "'");
  CHECK(shell_path("-x.yaml") == "./-x.yaml");
}

}  // namespace kafkasim::sim::shell_text_test
