#include "sim/cli/command_line.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <thread>

#include "sim/cli/interrupt.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/read_trace.hpp"
#include "tests/support/run_cli.hpp"

namespace kafkasim::sim::command_line_test {
namespace {

namespace fs = std::filesystem;

using Ran = testing::CliResult;

Ran run(const std::vector<std::string>& arguments) { return testing::run_cli(arguments); }

// A folder that is gone afterwards, with a scenario in it.
class Folder {
 public:
  Folder() {
    path_ = fs::temp_directory_path() / ("kafkasim-cli-test-" + std::to_string(reinterpret_cast<std::uintptr_t>(this)));
    fs::remove_all(path_);
    fs::create_directories(path_);
    write("one.yaml", "");
    write("fails.yaml", "expect: [acked(p) == 1]\n");
  }
  ~Folder() { fs::remove_all(path_); }
  std::string file(const std::string& name) const { return (path_ / name).string(); }
  void write(const std::string& name, const std::string& more) const {
    std::ofstream{path_ / name} << "name: a second of traffic\nduration: 1s\ntopics: { t: { partitions: 1 } }\n"
                                   "producers: { p: { topic: t, rate: 100/s } }\n"
                                << more;
  }

 private:
  fs::path path_;
};

}  // namespace

TEST_CASE("mistakes on the command line are code 2, on standard error, and say what is wrong", "[cli]") {
  const Folder folder;
  const std::string one = folder.file("one.yaml");
  struct Row {
    std::vector<std::string> arguments;
    const char* message;
  };
  const Row rows[] = {
      {{}, "kafkasim run acks-and-a-leader-crash"},
      {{"run", "acks-and-a-leader-crush"},
       "there is no file or lesson with this name; did you mean 'acks-and-a-leader-crash'?"},
      {{"fly"}, "unknown command 'fly'; expected one of: run, "},
      {{"rnu", one}, "unknown command 'rnu'; did you mean 'run'?"},
      {{one}, "kafkasim run "},
      {{"run"}, "needs a scenario file"},
      {{"run", "no-such-file.yaml"}, "no-such-file.yaml"},
      {{"run", one, "--seed", "many"}, "--seed"},
      {{"run", one, "--seed", "010"}, "'010' is not a whole number"},
      {{"run", one, "--seed", "-1"}, "'-1' is not a whole number"},
      {{"run", one, "--seed", "0x10"}, "'0x10' is not a whole number"},
      {{"run", one, "--seed", "99999999999999999999999"}, "is not a whole number"},
      {{"run", one, "--seeds", "01..2"}, "'01..2' is neither a count"},
      {{"run", one, "--seeds", "1..2", "--jobs", "02"}, "'02' is not a whole number"},
      {{"run", one, "--seeds", "5..1"}, "'5..1' is neither a count"},
      {{"run", one, "--seeds", "0..1000000"}, "'0..1000000' is more than 1000000 seeds"},
      {{"run", one, "--seeds", "1..2", "--jobs", "0"}, "--jobs"},
      {{"run", one, "--seeds", "1..2", "--seed", "1"}, "excludes"},
      {{"run", one, "--json", "--quiet"}, "excludes"},
      {{"run", one, "--log", "loud"}, "--log"},
      {{"run", one, "--set", "producers.q.rate=1/s"}, "'q'"},
      {{"plot", folder.file("")}, "contains no result to plot"},
      {{"report", folder.file("")}, "contains no result to report"},
      {{"run", one, "--report", folder.file("")}, "is a directory"},
      {{"run", one, "--report", one}, "--report will not overwrite an input"},
      {{"run", one, "--report", folder.file("no/page.html")}, "there is no such directory"},
      {{"run", one, "--report", "page.html", "--seeds", "1..2"}, "excludes"},
      {{"assign", "random", "--topic", "t:3", "--member", "a"},
       "there is no assignor 'random'; the assignors are range, roundrobin, sticky, cooperative-sticky, uniform and "
       "server-range"},
      {{"assign", "uniform", "--topic", "t:3", "--member", "a", "--member", "b", "--owned", "a=t-0", "--owned",
        "b=t-0"},
       "t-0 is given twice"},
      {{"assign", "sticky", "--topic", "t:3", "--member", "a", "--owned", "a=t-3"}, "there is no partition 't-3'"},
      {{"assign", "sticky", "--topic", "t:3", "--member", "a", "--owned", "b=t-0"}, "there is no --member 'b'"},
      {{"assign", "sticky", "--topic", "t:3", "--member", "a", "--leave", "b"}, "there is no --member 'b'"},
      {{"assign", "sticky", "--topic", "t:3", "--member", "a", "--join", "a"}, "this member is given twice"},
      {{"assign", "range", "--topic", "t", "--member", "a"}, "write NAME:COUNT"},
      {{"assign", "range", "--topic", "t:0", "--member", "a"}, "from 1 to 100000"},
      {{"assign", "range", "--topic", "t:3", "--topic", "t:3", "--member", "a"}, "this topic is given twice"},
      {{"assign", "range", "--topic", "t:3", "--member", "a", "--member", "a"}, "this member is given twice"},
      {{"assign", "range", "--topic", "t:3", "--member", "a:u"}, "there is no --topic 'u'"},
  };
  for (const Row& row : rows) {
    const Ran ran = run(row.arguments);
    INFO(row.message << "\n" << ran.err);
    CHECK(ran.code == exit_code::usage);
    CHECK(ran.err.find(row.message) != std::string::npos);
    CHECK(ran.out.empty());
  }
}

TEST_CASE("all mistakes of a scenario at once, conditions included", "[cli]") {
  const Folder folder;
  folder.write("bad.yaml", "speed: 3\nexpect: [acked(p) ==]\n");
  const Ran ran = run({"check", folder.file("bad.yaml")});
  CHECK(ran.code == exit_code::usage);
  CHECK(ran.err.find("bad.yaml:5:1: error: unknown key 'speed'") != std::string::npos);
  CHECK(ran.err.find("bad.yaml:6:") != std::string::npos);
  folder.write("names.yaml", "expect: [ackd(p) == 1, lost(q) == 0]\n");
  const Ran names = run({"run", folder.file("names.yaml")});
  CHECK(names.code == exit_code::usage);
  CHECK(names.err.find("'ackd'") != std::string::npos);
  CHECK(names.err.find("'q'") != std::string::npos);
  CHECK(run({"check", folder.file("one.yaml")}).out == folder.file("one.yaml") + ": ok\n");
}

TEST_CASE("help and version are no mistakes", "[cli]") {
  CHECK(run({"--help"}).code == exit_code::holds);
  CHECK(run({"run", "--help"}).out.find("--seeds") != std::string::npos);
  CHECK(run({"--version"}).out.find("kafkasim ") == 0);
}

TEST_CASE("0 when everything holds, 1 when something does not", "[cli]") {
  const Folder folder;
  CHECK(run({"run", folder.file("one.yaml")}).code == exit_code::holds);
  const Ran ran = run({"run", folder.file("fails.yaml"), "--quiet"});
  CHECK(ran.code == exit_code::fails);
  CHECK(ran.out.find("acked(p) == 1") != std::string::npos);
}

TEST_CASE("--json: the one document and nothing else, the same each time", "[cli]") {
  const Folder folder;
  const std::string one = folder.file("one.yaml");
  const Ran first = run({"run", one, "--json"});
  CHECK(first.out.find("{\n  \"schema_version\": 2,\n") == 0);
  CHECK(first.out.substr(first.out.size() - 3) == "\n}\n");
  CHECK(first.out.find(folder.file("")) == std::string::npos);
  CHECK(run({"run", one, "--json"}).out == first.out);
  CHECK(run({"run", one, "--json", "--seed", "2"}).out != first.out);
  CHECK(run({"run", one, one, "--json"}).out.find("[\n") == 0);
  CHECK(run({"run", one, "--json", "--seeds", "1..2"}).out.find("[\n") == 0);
}

TEST_CASE("--stats: the cost on standard error, the result as without", "[cli]") {
  const Folder folder;
  const Ran plain = run({"run", folder.file("one.yaml"), "--json"});
  const Ran metered = run({"run", folder.file("one.yaml"), "--json", "--stats"});
  CHECK(metered.code == exit_code::holds);
  CHECK(metered.out == plain.out);
  CHECK(metered.err.find(" events in ") != std::string::npos);
  CHECK(metered.err.find("  packet ") != std::string::npos);
  CHECK(run({"run", folder.file("one.yaml"), "--stats", "--seeds", "1..2"}).code == exit_code::usage);
}

TEST_CASE("seeds: the first that fails is named with its replay command", "[cli]") {
  const Folder folder;
  const Ran ran = run({"run", folder.file("fails.yaml"), "--seeds", "3..4"});
  CHECK(ran.code == exit_code::fails);
  CHECK(ran.out.find("first failure: seed 3") != std::string::npos);
  CHECK(ran.out.find("replay: kafkasim run " + folder.file("fails.yaml") + " --seed 3") != std::string::npos);
}

TEST_CASE("seeds: the same bytes for any number of threads", "[cli]") {
  const Folder folder;
  folder.write("some.yaml",
               "variants: { slow: { producers.p.rate: 10/s }, fast: {} }\n"
               "timeline:\n  - { at: 0.2s..0.7s, crash: leader of t-0, for: 1s }\n"
               "expect:\n  - gap(p) < 8.5s\n");
  for (const std::vector<std::string>& how :
       std::vector<std::vector<std::string>>{{}, {"--quiet"}, {"--json"}, {"--quiet", "--log", "info"}}) {
    std::vector<std::string> arguments{"run", folder.file("some.yaml"), "--seeds", "1..7"};
    arguments.insert(arguments.end(), how.begin(), how.end());
    const auto with = [&](const std::string& jobs) {
      std::vector<std::string> all = arguments;
      all.insert(all.end(), {"--jobs", jobs});
      return run(all);
    };
    const Ran one = with("1"), two = with("2"), many = with("9"), cores = run(arguments);
    CHECK(one.code == two.code);
    for (const Ran& other : {two, many, cores}) {
      CHECK(one.out == other.out);
      CHECK(one.err == other.err);
    }
    CHECK(one.out.size() > 100);
  }
}

TEST_CASE("Ctrl-C ends a run of many seeds with 130", "[cli]") {
  const Folder folder;
  int ready[2];
  REQUIRE(pipe(ready) == 0);
  const pid_t child = fork();
  if (child == 0) {
    watch_interrupts();
    const bool told = ::write(ready[1], "x", 1) == 1;
    const Ran ran = run({"run", folder.file("one.yaml"), "--seeds", "1..900000", "--jobs", "2"});
    _exit(told ? ran.code : 1);
  }
  char byte = 0;
  REQUIRE(read(ready[0], &byte, 1) == 1);
  std::this_thread::sleep_for(std::chrono::milliseconds{100});
  REQUIRE(kill(child, SIGINT) == 0);
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  REQUIRE(WIFEXITED(status));
  CHECK(WEXITSTATUS(status) == exit_code::interrupted);
  close(ready[0]);
  close(ready[1]);
}

TEST_CASE("--out is whole, and replaces an earlier result only", "[cli]") {
  const Folder folder;
  const std::string one = folder.file("one.yaml"), out = folder.file("out/deep");
  const Ran first = run({"run", one, "--trace", "--out", out, "--json"});
  REQUIRE(first.code == exit_code::holds);
  for (const char* name :
       {"result.json", "events.ndjson.zst", "series/lag.csv", "series/throughput.csv", "series/latency.csv",
        "series/availability.csv", "series/faults.csv", "latency/produce.p.hgrm"})
    CHECK(fs::is_regular_file(fs::path{out} / name));
  CHECK_FALSE(fs::exists(out + ".partial"));
  // The run is the same one, watched or not; its trace holds every event in order.
  CHECK(run({"run", one, "--json"}).out == first.out);
  const std::vector<std::string> trace = read_trace(fs::path{out} / "events.ndjson.zst");
  CHECK(trace.back().find("{\"id\":") == 0);
  CHECK(first.out.find("\"events\": " + trace.back().substr(6, trace.back().find(',') - 6)) != std::string::npos);

  std::ofstream{fs::path{out} / "mine"} << "x";
  CHECK(run({"run", one, "--out", out, "--quiet"}).code == exit_code::holds);
  CHECK(fs::exists(fs::path{out} / "mine"));
  CHECK_FALSE(fs::exists(fs::path{out} / "events.ndjson.zst"));

  // Beside the scenario itself; twice, as the second run replaces the first.
  for (int i = 0; i < 2; ++i) CHECK(run({"run", one, "--out", folder.file(""), "--quiet"}).code == exit_code::holds);
  CHECK(fs::exists(one));
  std::ofstream{folder.file("result.json")} << "mine";
  const Ran other = run({"run", one, "--out", folder.file(""), "--quiet"});
  CHECK(other.code == exit_code::usage);
  CHECK(other.err.find("result.json: will not overwrite files") != std::string::npos);
  CHECK(run({"run", one, "--out", one}).err.find("it is a file") != std::string::npos);
  // A scenario that cannot be read leaves nothing.
  folder.write("bad.yaml", "speed: 3\n");
  CHECK(run({"run", folder.file("bad.yaml"), "--out", folder.file("never")}).code == exit_code::usage);
  CHECK_FALSE(fs::exists(folder.file("never")));
  CHECK_FALSE(fs::exists(folder.file("never.partial")));
}

TEST_CASE("a result can be run again: the same bytes", "[cli]") {
  const Folder folder;
  fs::create_directory(folder.file("x"));
  folder.write("x/data.yaml",
               "consumers: { g: { topics: [t], process: empirical(../work.csv) } }\n"
               "variants: { slow: { producers.p.rate: 10/s }, fast: {} }\n");
  std::ofstream{folder.file("work.csv")} << "1ms\n2ms\n";
  const std::vector<std::string> how{"run",    folder.file("x/data.yaml"),
                                     "--seed", "7",
                                     "--set",  "producers.p.config.linger.ms=5",
                                     "--set",  "producers.p.config.ssl.key.password=hunter2",
                                     "--json", "--out"};
  const auto with = [&how](const std::string& out) {
    std::vector<std::string> all = how;
    all.push_back(out);
    return run(all);
  };
  const Ran first = with(folder.file("a"));
  REQUIRE(first.code == exit_code::holds);
  CHECK(first.err.find("hunter2") == std::string::npos);
  fs::remove(folder.file("x/data.yaml"));
  fs::remove(folder.file("work.csv"));
  const Ran again = run({"run", folder.file("a"), "--json", "--out", folder.file("b")});
  CHECK(again.out == first.out);
  CHECK(run({"compare", folder.file("a"), folder.file("b")}).code == exit_code::holds);
  // Into the directory that it was read from, too.
  CHECK(run({"run", folder.file("a"), "--json", "--out", folder.file("a")}).out == first.out);
  CHECK(run({"run", folder.file("a"), "--json"}).out == first.out);
  CHECK(run({"run", folder.file("")}).err.find("contains no saved run") != std::string::npos);
}

TEST_CASE("two scenarios of one name, and names that mean something to us", "[cli][soak]") {
  const Folder folder;
  fs::create_directories(folder.file("x"));
  folder.write("x/one.yaml", "");
  folder.write("..yaml", "variants: { series: {}, scenario: {} }\n");
  CHECK(run({"run", folder.file("one.yaml"), folder.file("x/one.yaml"), "--out", folder.file("r"), "--quiet"}).code ==
        0);
  CHECK(fs::exists(folder.file("r/one/result.json")));
  CHECK(fs::exists(folder.file("r/one-2/result.json")));
  CHECK(run({"run", folder.file("..yaml"), "--out", folder.file("v"), "--quiet"}).code == 0);
  CHECK(fs::exists(folder.file("v/series-2/result.json")));
  CHECK(fs::exists(folder.file("v/scenario-2/result.json")));
  CHECK(run({"run", folder.file("..yaml"), folder.file("one.yaml"), "--out", folder.file("w"), "--quiet"}).code == 0);
  CHECK(fs::exists(folder.file("w/_..series/result.json")));
}

TEST_CASE("each variant and seed has its folder in --out", "[cli]") {
  const Folder folder;
  folder.write("two.yaml", "variants: { slow: { producers.p.rate: 10/s }, fast: {} }\n");
  CHECK(run({"run", folder.file("two.yaml"), "--out", folder.file("v"), "--quiet"}).code == exit_code::holds);
  CHECK(fs::exists(folder.file("v/slow/series/lag.csv")));
  CHECK(fs::exists(folder.file("v/fast/result.json")));
  CHECK(run({"run", folder.file("one.yaml"), "--seeds", "8..9", "--out", folder.file("s")}).code == exit_code::holds);
  CHECK(fs::exists(folder.file("s/seed-9/result.json")));
}

TEST_CASE("the log goes to standard error, with the simulated clock", "[cli]") {
  const Folder folder;
  const Ran ran = run({"run", folder.file("one.yaml"), "--log", "debug", "--quiet"});
  CHECK(ran.err.find(" s p {\"note\":\"BatchSent\"") != std::string::npos);
  CHECK(run({"run", folder.file("one.yaml"), "--quiet"}).err.empty());
}

TEST_CASE("assign shows who gets what", "[cli]") {
  CHECK("\n" + run({"assign", "range", "--topic", "t0:7", "--member", "C0", "--member", "C1:t0"}).out == R"(
member  count  partitions
C0          4  t0-0 t0-1 t0-2 t0-3
C1          3  t0-4 t0-5 t0-6
from 3 to 4 partitions per member
)");
  CHECK("\n" + run({"assign", "cooperative-sticky", "--topic", "t:6", "--member", "a", "--member", "b", "--join", "c"})
                   .out ==
        R"(
member  count  partitions
a           3  t-0 t-2 t-4
b           3  t-1 t-3 t-5
from 3 to 3 partitions per member

c joins
member  count  partitions
a           2  t-0 t-2
b           2  t-1 t-3
c           0
from 0 to 2 partitions per member
0 of 6 partitions moved
revoked, not yet reassigned: t-4 from a, t-5 from b

the group rebalances again
member  count  partitions
a           2  t-0 t-2
b           2  t-1 t-3
c           2  t-4 t-5
from 2 to 2 partitions per member
2 of 6 partitions moved: t-4 from a to c, t-5 from b to c
)");
  CHECK(run({"assign", "sticky", "--topic", "t:3", "--member", "a", "--member", "b", "--owned", "b=t-0+t-2@4"})
            .out.find("b           2  t-0 t-2\nfrom 1 to 2 partitions per member\n0 of 3 partitions moved\n") !=
        std::string::npos);
}

TEST_CASE("schema, metrics and list speak of what is there", "[cli][soak]") {
  CHECK(run({"schema"}).out.find("draft-07") != std::string::npos);
  CHECK(run({"metrics"}).out.find("  acked(") != std::string::npos);
  const std::string all = run({"list", "--all"}).out;
  CHECK(all.find("scenarios/museum/") != std::string::npos);
  CHECK(all.find("recordings of real clusters: kafkasim list reality") != std::string::npos);
  const std::string found = run({"list", "Consumer", "crash"}).out;
  CHECK(found.find("consumer-crash-and-eager-rebalance") != std::string::npos);
  CHECK(found.find("hot-key") == std::string::npos);
  CHECK(run({"list", "zebra"}).err.find("kafkasim list --all shows them all") != std::string::npos);
}

TEST_CASE("a shipped scenario is found by its name", "[cli]") {
  CHECK(run({"check", "acks-and-a-leader-crash"}).out.find("acks-and-a-leader-crash.yaml: ok") != std::string::npos);
}

TEST_CASE("list shows the chapters on one screen, and the museum on request", "[cli][lessons]") {
  const std::string chapters = run({"list"}).out;
  CHECK(std::ranges::count(chapters, '\n') < 24);
  CHECK(chapters.find("\ndurability ") != std::string::npos);
  CHECK(chapters.find("\nmuseum ") == std::string::npos);
  CHECK(chapters.find("kafkasim list museum") != std::string::npos);
  CHECK(run({"list", "museum"}).out.find("C01-controller-failover") != std::string::npos);
}

TEST_CASE("an unknown lesson gets an error", "[cli][lessons]") {
  CHECK(run({"check", "do-it"}).err.find("there is no file or lesson") != std::string::npos);
}

TEST_CASE("a page is written from a run, and again from its directory", "[cli]") {
  const Folder folder;
  const auto bytes = [](const fs::path& file) {
    std::ifstream in{file, std::ios::binary};
    return std::string{std::istreambuf_iterator<char>{in}, {}};
  };
  const std::string page = folder.file("page.html"), out = folder.file("out");
  REQUIRE(run({"run", folder.file("one.yaml"), "--out", out, "--report", page}).code == exit_code::holds);
  const std::string first = bytes(page);
  CHECK(first.find("a second of traffic") != std::string::npos);
  CHECK(run({"run", folder.file("one.yaml"), "--report", page}).code == exit_code::holds);  // an earlier page gives way
  CHECK(bytes(page) == first);
  const Ran report = run({"report", out});
  CHECK(report.code == exit_code::holds);
  CHECK(report.out == (fs::path{out} / "report.html").string() + "\n");
  CHECK(bytes(fs::path{out} / "report.html") == first);
  fs::remove(fs::path{out} / "page.json");
  const Ran old = run({"report", out});
  CHECK(old.code == exit_code::usage);
  CHECK(old.err.find("lacks the data for an HTML report") != std::string::npos);
}

}  // namespace kafkasim::sim::command_line_test
