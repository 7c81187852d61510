#include "sim/present/plot/columns.hpp"

#include <cmath>
#include <limits>

#include "sim/present/plot/glyphs.hpp"
#include "sim/present/plot/slide.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("CSV files are read as they are written", "[plot]") {
  const Csv csv = parse_csv("time_s,\"a,b\",label\n1.5,NaN,\"two\nlines, \"\"quoted\"\"\"\n2,,\n");
  CHECK(csv.names == std::vector<std::string>{"time_s", "a,b", "label"});
  REQUIRE(csv.rows.size() == 2);
  CHECK(csv.number(0, 0) == 1.5);
  CHECK(std::isnan(csv.number(0, 1)));
  CHECK(csv.text(0, 2) == "two\nlines, \"quoted\"");
  CHECK(std::isnan(csv.number(1, 1)));
  CHECK(csv.column("label") == 2);
  CHECK(csv.column("no") == std::string::npos);
  CHECK(parse_csv("").names.empty());
  const Csv windows = parse_csv("time_s,billing\r\n1,\"a\rb\"\r\n");
  CHECK(windows.names == std::vector<std::string>{"time_s", "billing"});
  CHECK(windows.text(0, 1) == "a\rb");
}

TEST_CASE("texts for gnuplot have all special characters escaped", "[plot]") {
  struct Row {
    const char* text;
    const char* field;
  };
  const Row rows[] = {
      {"plain", "\"plain\""},
      {"a b", "\"a\\040b\""},
      {"$(x) `y` \"z\"", "\"\\044\\050x\\051\\040\\140y\\140\\040\\042z\\042\""},
      {"a\nb\tc", "\"a\\012b\\040c\""},
      {"\x1b[31m", "\"\\134x1b\\133\\063\\061m\""},
      {"acks=0, 10", "\"acks\\075\\060\\054\\040\\061\\060\""},
      {"漢字 é", "\"漢字\\040é\""},
      {"\xff\xc3", "\"\\134xff\\134xc3\""},
      {"", "\"\""},
  };
  for (const Row& row : rows) CHECK(gnuplot_field(row.text) == row.field);
}

TEST_CASE("tabs separate columns, and empty lines separate data sets", "[plot]") {
  Columns columns;
  columns.number(0.1).text("a").end_row();
  columns.number(std::numeric_limits<double>::quiet_NaN()).number(1e-7).end_row();
  columns.end_set();
  CHECK(columns.str() == "0.1\t\"a\"\nNaN\t1e-07\n\n\n");
}

TEST_CASE("a character that no font has is drawn as a small box", "[plot]") {
  const Glyphs glyphs = Glyphs::listed("20-7e a0-17f\n\n400-45f 2010 4e00-9fff\n1f600 nonsense\n");
  struct Row {
    const char* text;
    const char* drawn;
  };
  const Row rows[] = {
      {"retry storm", "retry storm"},
      {"Größe, Привет, 漢字", "Größe, Привет, 漢字"},
      {"retry storm 🚀", "retry storm ▯"},
      {"✅\xef\xb8\x8f done", "▯ done"},  // followed by a variation selector
      {"हि", "▯▯"},
      {"1\t\"a\"\n", "1\t\"a\"\n"},
      {"", ""},
  };
  for (const Row& row : rows) CHECK(glyphs.drawable(row.text) == row.drawn);
}

TEST_CASE("the installed glyphs always cover Latin letters", "[plot]") {
  CHECK(Glyphs::installed().drawable("Größe") == "Größe");
}

TEST_CASE("a partition's strip changes its colour at the time of the row with the change", "[plot]") {
  RunData run;
  run.last = 20;
  run.availability = parse_csv(
      "time_s,t-0 state,t-0 leader,t-0 isr,t-0 serving\n"
      "9.5,3,1,3,3\n"
      "10,3,1,3,2\n"
      "15,2,1,2,2\n"
      "20,2,1,2,2\n");
  const std::string boxes = lay_out(slide_chart({run}, {.plots = {"availability"}})).at("boxes");
  INFO(boxes);
  for (const char* span : {"\n0\t10\t", "\n10\t20\t", "\n0\t15\t", "\n15\t20\t"}) CHECK(boxes.contains(span));
}

}  // namespace kafkasim::sim
