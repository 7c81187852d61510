#include "sim/cli/command_help.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

std::string help_paragraphs(std::string text, std::size_t columns) {
  std::erase(text, '`');
  std::string lines;
  for (const std::string& line : wrap(text, columns)) lines += line + "\n";
  return lines;
}

std::string help_table(const std::vector<OptionHelp>& rows, std::size_t columns) {
  constexpr std::size_t kWidestName = 22;
  std::size_t indent = 0;
  for (const OptionHelp& row : rows)
    if (row.names.size() <= kWidestName) indent = std::max(indent, row.names.size() + 4);
  std::string table;
  for (OptionHelp row : rows) {
    std::string start = "  " + row.names;
    if (row.names.size() > kWidestName) table += std::exchange(start, "") + "\n";
    std::erase(row.text, '`');
    for (const std::string& line : wrap(row.text, columns - indent))
      table += pad_right(std::exchange(start, ""), indent) + line + "\n";
  }
  return table;
}

std::string help_examples(const std::vector<CommandExample>& examples) {
  std::string text = "\nExamples:\n";
  for (const CommandExample& example : examples)
    text.append("  # ").append(example.comment).append("\n  ").append(example.command).append("\n");
  return text;
}

std::vector<OptionHelp> command_rows() {
  std::vector<OptionHelp> rows;
  for (const CommandText& command : command_texts()) {
    rows.push_back({std::string{command.name}, std::string{command.summary}});
    if (command.name == "report") rows.push_back({"playground", "Build and break a cluster in your browser"});
  }
  return rows;
}

}  // namespace

// NOLINTNEXTLINE(readability-function-size): the function is a table
std::span<const CommandText> command_texts() {
  static const std::vector<CommandText> kCommands = {
      {"run",
       "Run scenarios and print a summary",
       "Runs each variant of each scenario. The section Timeline has the faults and the reactions of the cluster. "
       "Result lists "
       "the problems, the worst one first, and the expectations follow. The summary ends with a table of durability, "
       "order, pauses, lag and latency, which has one column for each variant.",
       {{"Run a lesson", "kafkasim run acks-and-a-leader-crash"},
        {"Run one variant with a changed setting",
         "kafkasim run acks-and-a-leader-crash --variant acks-1 --set producers.checkout.rate=500/s"},
        {"Check the expectations with five random seeds", "kafkasim run power-loss-of-one-broker --seeds 1..5"},
        {"Keep the results for plot, report and compare", "kafkasim run power-loss-of-one-broker --out result"}},
       "0 if all expectations hold, 1 if one fails."},
      {"review",
       "Try the standard faults on a design, and judge its goals",
       "Runs the cluster and the clients of a scenario under broker crashes, network partitions, slow consumers and "
       "other standard faults. It needs no timeline. Each fault runs three times, with another seed, target and time. "
       "The table has the worst harm to records, write outage, partition pause, lag and recovery time. By default no "
       "record may be missing, duplicated or out of order, and the clients must recover within 60 s.\n\n"
       "`--fix` finds changes that meet the goals, and `--boundary` the smallest size or the highest load. With two "
       "files, the review shows what got better or worse. Variants and `--vary` give one column for each design. "
       "`--fault NAME` repeats a row in `run`, `why`, `plot`, `report`, `state` and `playground`.",
       {{"Review the cluster of a lesson", "kafkasim review a-member-joins --variant eager"},
        {"Write a page for your team", "kafkasim review a-member-joins --table review.md"}},
       "0 if all goals hold, 1 if one fails, 4 if none fails but a row, a topic or a goal was not tested."},
      {"new",
       "Write a first scenario, or copy a lesson",
       "Writes a short scenario with comments and a choice of faults: a broker crash, a network partition, a slow "
       "consumer and a consumer crash. With the name of a lesson, it writes a copy of that lesson. It never overwrites "
       "a file.",
       {{"Write scenario.yaml", "kafkasim new"}, {"Copy a lesson", "kafkasim new hot-key -o my-keys.yaml"}},
       "0 if the file is written, 2 if it exists already."},
      {"check",
       "Report all errors in scenario files",
       "Reads scenarios without running them. It reports all errors and warnings at once, each with its line and "
       "column. It also warns you if a run will need much memory. Only an exercise is run, to show the warnings of its "
       "runs.",
       {{"Check a scenario with a changed value", "kafkasim check hot-key --set duration=5min"}},
       "0 if there are no errors, 2 if there are."},
      {"learn",
       "Learn Kafka in a course of short steps",
       "Each step states one idea, draws the records of a run, asks for a prediction, and ends with an answer for an "
       "interview. Without arguments, the course repeats the questions that you missed, and continues where you "
       "stopped.\n\nWithout a terminal, it prints one step with its answer, and does not change your progress.",
       {{"List the steps", "kafkasim learn --list"},
        {"Open one step", "kafkasim learn 3.2"},
        {"Save a revision sheet", "kafkasim learn --answers > answers.md"}},
       "0, also after a wrong answer."},
      {"exercise",
       "Repair a cluster, and let the simulator judge",
       "Shows a ticket with its faults, its goals and the settings that you can change. With NAME=VALUE, it runs each "
       "fault with five random seeds. It prints the cause of each failure, a command that replays it, and a grid of "
       "goals and faults.\n\nIt remembers your changes, so each attempt continues the last one.",
       {{"Show the next unsolved exercise", "kafkasim exercise"},
        {"Try two changes", "kafkasim exercise 1 acks=all min.insync.replicas=2"},
        {"Get a hint", "kafkasim exercise 2 --hint"}},
       "0 if all goals hold or nothing was judged, 1 if a goal fails."},
      {"explain",
       "Explain a term, setting, error or metric",
       "Explains a term of Kafka, a setting with its defaults, an error code or exception, a scenario key, a verb or a "
       "metric. It accepts plurals, abbreviations and typos, and names related lessons. Without an exact match, it "
       "searches as `kafkasim list` does.",
       {{"Explain a term", "kafkasim explain ISR"}, {"Explain a setting", "kafkasim explain linger.ms"}},
       "0 if the word is known, 2 if not."},
      {"list",
       "Answer a question, and search the lessons",
       "Searches the interview answers, the glossary, the settings, the errors and the lessons. It prints the best "
       "answer, its step in the course, and up to three lessons with the names that `kafkasim run` takes. If it is "
       "unsure, it says \"Closest answer\" and lists three other questions. It knows Kafka's "
       "synonyms and abbreviations, and it tolerates typos.\n\nWithout "
       "words, it lists the chapters. The name of a folder lists that chapter, and `museum` lists the known "
       "failures. The word `reality` lists the experiments that were recorded on a real cluster.",
       {{"Search by topic", "kafkasim list dead letter queue"},
        {"Ask a question", "kafkasim list \"why is my consumer lagging\""},
        {"List one chapter", "kafkasim list myths"}},
       "0, also if nothing matches."},
      {"drill",
       "Practise with interview questions",
       "Describes a situation and asks you to predict the result. Then it shows what the simulation did. Words select "
       "lessons as they do for `kafkasim list`. You can also give your own scenario files that have an `ask` "
       "section.\n\nType the number of an answer, Enter to skip a question, or q to quit. Without a terminal, each "
       "line of standard input is one answer. On a terminal, the drill asks ten questions at a time. It asks missed "
       "and due questions first, and then continues where you stopped. Questions that you knew return at growing "
       "intervals.",
       {{"Answer questions about rebalancing", "kafkasim drill rebalance"},
        {"List the open questions about security", "kafkasim drill --open security --list"},
        {"List the questions about common myths", "kafkasim drill myths --list"}},
       "0 if all answers were right, 1 if one was wrong or skipped."},
      {"why",
       "Explain a problem and try fixes",
       "Explains the cause of a problem in a run. By default it explains a failed expectation, or else the first "
       "problem under Result in the summary. Then it reruns the scenario with one change at a time and reports which "
       "changes prevent the problem.",
       {{"Explain the most serious problem of a variant", "kafkasim why acks-and-a-leader-crash --variant acks-1"},
        {"Explain a write outage", "kafkasim why power-loss-of-one-broker outage"},
        {"Follow one record", "kafkasim why acks-and-a-leader-crash orders-0@42 --variant acks-1"}},
       "0 if the command ran."},
      {"state",
       "Show the cluster at one point in time",
       "Shows leaders, in-sync replicas, log end offsets, open transactions and assignments at one point in time. "
       "Beside the true state, it shows what each broker and client believes.",
       {{"Look at the cluster just after a crash", "kafkasim state power-loss-of-one-broker --at 42s"},
        {"Describe a consumer group",
         "kafkasim state acks-and-a-leader-crash --variant acks-1 --at 5s --group billing"}},
       "0 if the command ran."},
      {"explore",
       "Try a crash at every step of a consumer's work",
       "Tests whether a pipeline or a consumer group processes each record exactly once. It follows one round of the "
       "work and crashes each machine involved after each event. It reports the crashes that lose, repeat or "
       "reorder the records of any client.",
       {{"Find the crashes that repeat records",
         "kafkasim explore one-crash-three-promises --crash biller --variant at-least-once"}},
       "0 if no crash loses, repeats or reorders a record, 1 if one does."},
      {"shrink",
       "Reduce a failing run to a small scenario",
       "Removes faults, clients and settings from a scenario for as long as the same expectation fails for the same "
       "cause. It prints the resulting scenario on standard output. After Ctrl-C or `--timeout`, it prints the "
       "smallest scenario that it has found so far.",
       {{"Find a small scenario that loses records",
         "kafkasim shrink acks-and-a-leader-crash --variant acks-1 --set 'expect=lost()==0' --max-runs 50"}},
       "0 if it printed a scenario, 2 if the run does not fail."},
      {"sweep",
       "Run a scenario with many settings and random seeds",
       "Runs every combination of the varied settings with every random seed. Such a combination is a cell. The "
       "settings come from `--vary` and from the scenario's `sweep` key, and the variants are one more axis. It prints "
       "the rows of the summary that differ between the cells, and how many runs failed. If the scenario has `show`, "
       "it prints the mean of each of those metrics with its confidence interval instead.\n\n"
       "With `--out`, the same command resumes an interrupted sweep. The results do not depend on threads, shards or "
       "interruptions.",
       {{"Compare three values of a setting",
         "kafkasim sweep acks-and-a-leader-crash --variant acks-all --seeds 3 --vary "
         "producers.checkout.config.linger.ms=0,20,100"},
        {"Find how long the followers must freeze for records to be lost",
         "kafkasim sweep acks-and-a-leader-crash --seeds 1 --of 'lost() < 100' "
         "--boundary timeline.pause.for=1s..3s"},
        {"Run the first half of a sweep", "kafkasim sweep acks-and-a-leader-crash --seeds 2 --shard 0/2 > part0"},
        {"Run the second half", "kafkasim sweep acks-and-a-leader-crash --seeds 2 --shard 1/2 > part1"}},
       "0 if all expectations hold in all runs, 1 if one fails. A complete shard always gives 0."},
      {"merge",
       "Combine the shards of a sweep",
       "Reads the outputs of `kafkasim sweep --shard`, and gives the same tables and files as a sweep on one machine. "
       "It names each shard that is missing, incomplete or from another sweep, and then writes nothing.",
       {{"Combine two shards", "kafkasim merge part0 part1 --out study"}},
       "0 if all expectations hold in all runs, 1 if one fails."},
      {"plot",
       "Draw consumer lag, latency and other plots",
       "For a scenario, or with `-o`, it draws one picture for a slide and prints its name. The picture has the plots "
       "that the scenario names. Otherwise it has the age of the oldest unprocessed record and the lag, below the "
       "order or the partition pauses if they are the summary's first problem. For a result directory without `-o`, "
       "it writes all plots into that directory as SVG and PNG files, and prints their names, the overview first. "
       "For the directory of a sweep, the overview has a curve for each figure that varies. It needs gnuplot.",
       {{"Draw the picture of a lesson", "kafkasim plot slow-consumer-and-drain"},
        {"Draw the lost records for each acks", "kafkasim plot acks-and-a-leader-crash --plot durability -o lost.pdf"},
        {"Plot the output of run --out result", "kafkasim plot result"}},
       "0 if the plots were written."},
      {"report",
       "Write an HTML report that replays a run",
       "Writes `report.html` into the result directory, or for a scenario into the current directory. The file works "
       "offline. It replays each run over time and shows the logs of all replicas. `kafkasim playground` is another "
       "name for `kafkasim report --serve`.",
       {{"Write the report of a lesson", "kafkasim report power-loss-of-one-broker"},
        {"Write the report for the output of run --out result", "kafkasim report result"},
        {"Open the playground, where clicks build and break a cluster", "kafkasim playground"}},
       "0 if the report was written, or if Ctrl-C has stopped the server."},
      {"compare",
       "Show where two results diverge",
       "Compares the events of two result directories, run by run. It shows the first event that differs and the "
       "events that caused it.",
       {{"Make a second result", "kafkasim run power-loss-of-one-broker --seed 2 --quiet --out other"},
        {"Compare it with the first", "kafkasim compare result other"}},
       "0 if the runs are identical, 1 if they diverge."},
      {"import",
       "Make a scenario from real configuration files",
       "Reads the properties files of Kafka and librdkafka, Docker Compose files, Kubernetes resources, Helm values, "
       "and the configuration of Spring Boot and Quarkus. It also reads the output of kafka-topics, kafka-configs and "
       "kafka-consumer-groups with `--describe`, the output of `kcat -L`, and the log of a broker or a Java client. It "
       "writes a scenario to standard output. On standard error, it lists the settings and lines that it omitted, and "
       "commands that inject a fault.",
       {{"Import a broker configuration", "kafkasim import server.properties > my-cluster.yaml"},
        {"Import a Compose file", "kafkasim import docker-compose.yml"},
        {"Import one of several clusters", "kafkasim import docker-compose.yml --cluster east"}},
       "0 if a scenario was written."},
      {"assign",
       "Show the result of a partition assignor",
       "Shows which partitions an assignor gives to each member of a consumer group. With `--join` or `--leave`, it "
       "also shows which partitions move in the rebalance.",
       {{"Assign two topics to two members",
         "kafkasim assign range --topic orders:3 --topic payments:3 --member a --member b"},
        {"Add a third member", "kafkasim assign cooperative-sticky --topic orders:6 --member a --member b --join c"},
        {"Use the consumer protocol's default",
         "kafkasim assign uniform --topic orders:6 --member a --member b --join c"}},
       "0 if the command ran."},
      {"test",
       "Find the bugs of a real Kafka application",
       "Runs your command without faults, and then under about twelve schedules, such as a failover or a lost "
       "response. "
       "It prints each bug with its evidence, its cure, and the command that repeats it.\n\n"
       "The words after `--` are the command. It runs without a shell, many times, and finds the addresses in "
       "KAFKA_BOOTSTRAP_SERVERS. It must exit with a status other than 0 if it could not do its work. A service that "
       "never ends needs no such command: give it to `--worker`, and name its input topic in `--feed`.",
       {{"Test a producer with acks=all",
         "kafkasim test --only lagging-followers -- sh -c 'echo hello | kcat -b $KAFKA_BOOTSTRAP_SERVERS -P -t news'"}},
       "0 if it finds no bug, 1 for a bug, 2 if the application fails without any fault or nothing could be tested, "
       "and 4 at the time limit."},
      {"serve",
       "Let real Kafka clients connect to a simulated cluster",
       "Runs a scenario in real time, and serves Kafka's protocol on 127.0.0.1. The timeline and `kafkasim tell` "
       "inject "
       "faults. At the end it prints which records of the real clients were lost, duplicated or reordered, and why.\n\n"
       "The words after `--` are a command. It runs without a shell, finds the addresses in KAFKA_BOOTSTRAP_SERVERS, "
       "and "
       "ends the run when it exits. Without a command, Ctrl-C or the scenario's `duration` ends the run.",
       {{"List the brokers with kcat", "kafkasim serve --port 0 -- sh -c 'kcat -b $KAFKA_BOOTSTRAP_SERVERS -L'"},
        {"Keep the journal of a run",
         "kafkasim serve --port 0 --out served -- sh -c 'echo hello | kcat -b $KAFKA_BOOTSTRAP_SERVERS -t news'"}},
       "0 if all expectations hold, 1 if one fails, if the command, the worker or the check fails, or if a timeline "
       "entry was never applied, and 130 if Ctrl-C ends the command or the feed."},
      {"tell",
       "Inject a fault into a running `kafkasim serve`",
       "Adds one timeline entry to a running `kafkasim serve`, and returns when it is applied. The word `end` ends "
       "that run.",
       {{"Crash a broker for five seconds", "kafkasim serve --port 0 -- kafkasim tell 'crash: broker 2, for: 5s'"}},
       "0 if the entry was applied."},
      {"rules",
       "Show the differences between two Kafka releases",
       "Lists the rules, defaults, features and settings that changed from the older release to the newer one, with "
       "their KIPs. It also lists the changes that are not modelled. The key `kafka` of a scenario selects a release.",
       {{"See what changed in Kafka 3.0", "kafkasim rules 2.8 3.0"},
        {"Compare 3.9 with 4.3, as JSON", "kafkasim rules 3.9 --json"},
        {"See what one KIP changed", "kafkasim rules KIP-101"}},
       "0 if the command ran."},
      {"metrics",
       "List the metrics for expect, show, when and wait",
       "Lists each metric with its arguments and its meaning.",
       {{"List all metrics", "kafkasim metrics"}, {"List the metrics about consumer lag", "kafkasim metrics lag"}},
       "0, also if nothing matches."},
      {"schema",
       "Print the JSON Schema of scenario files",
       "Prints the JSON Schema of scenario files. Editors use it to complete and check keys.",
       {{"Save the schema for an editor", "kafkasim schema > scenario.schema.json"}},
       "0."},
  };
  return kCommands;
}

std::vector<CommandExample> program_examples() {
  return {{"Start the course", "kafkasim learn"},
          {"Ask a question", "kafkasim list \"what happens when a consumer crashes\""},
          {"Run a lesson", "kafkasim run a-member-crashes"},
          {"Draw its latency and consumer lag", "kafkasim plot a-member-crashes -o crash.png"},
          {"See the options of a command", "kafkasim run --help"}};
}

std::string first_help_text(std::size_t columns) {
  const std::string_view names[] = {"learn", "list", "new",    "review",     "run",
                                    "why",   "plot", "report", "playground", "test"};
  const std::vector<OptionHelp> commands = command_rows();
  std::vector<OptionHelp> rows;
  for (const std::string_view name : names)
    rows.push_back(*std::ranges::find_if(commands, [&](const OptionHelp& row) { return row.names == name; }));
  return "kafkasim simulates an Apache Kafka cluster under faults.\n\n"
         "Usage: kafkasim COMMAND [ARGUMENTS]\n\n" +
         help_table(rows, columns) +
         "\nExamples:\n"
         "  kafkasim run acks-and-a-leader-crash\n"
         "  kafkasim list \"why is Kafka fast\"\n\n" +
         help_paragraphs("kafkasim help lists all commands, and kafkasim help COMMAND describes one.", columns);
}

std::string all_commands_text(std::size_t columns) {
  return fmt::format(
      "Usage: kafkasim COMMAND [ARGUMENTS]\n\n"
      "{}\nCommands:\n"
      "{}\nOptions:\n"
      "{}{}\n{}",
      help_paragraphs(std::string{kProgramDescription}, columns), help_table(command_rows(), columns),
      help_table({{"-h, --help", "Print the main commands. After a command, print the help of that command."},
                  {"--version", "Print the version. `-V` is the short form."}},
                 columns),
      help_examples(program_examples()), help_paragraphs("Exit status: " + std::string{kProgramStatuses}, columns));
}

std::string command_help_text(const CommandHelp& help, std::size_t columns) {
  std::string text = "Usage: " + help.usage + "\n\n" + help_paragraphs(std::string{help.text->description}, columns);
  if (!help.options.empty()) text += "\nArguments and options:\n" + help_table(help.options, columns);
  return text + help_examples(help.text->examples) + "\n" +
         help_paragraphs("Exit status: " + std::string{help.text->statuses}, columns);
}

}  // namespace kafkasim::sim
