// The verbs that stop, start and pause processes.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

// Descriptions that several keys share.
inline constexpr std::string_view kForStop =
    "Starts the process again after this time. A broker or the controller then needs the time `cluster.host.start` "
    "to come up. Without `for`, the process stays down.";
inline constexpr std::string_view kNewConfig =
    "Kafka settings to change at this start. They also apply to later starts. The targets must be of one kind: "
    "brokers and the controller, producers, or consumers. A producer's `transactional.id` cannot change.";
inline constexpr std::string_view kNewVersion =
    "The release of the software that a broker or a KRaft controller runs from this start on. It only decides whether "
    "the process supports a `metadata.version`. The behaviour is always that of `kafka`.";
inline constexpr std::string_view kNewSchema =
    "The schema version that the targets use from this start on. The targets must be producers or consumers.";

/// Stops processes. They are started again when the effect ends.
struct ProcessStop : Action {
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

/// Starts processes, possibly with other Kafka settings.
struct ProcessStart : Action {
  std::vector<SettingText> config;
  std::optional<kafkasim::Release> version;
  int schema = 0;  // the new schema version; 0 keeps the version

  std::span<const SettingText> new_settings() const override { return config; }
  void read(ActionReader& in);
};

struct Crash final : ProcessStop {
  static constexpr Verb kVerb{.name = "crash",
                              .weight = 100,
                              .words = {"crashes", "crash"},
                              .fault = true,
                              .undoable = true,
                              .stops_process = true,
                              .time_sensitive = true,
                              .allowed_on_queues = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/crash", ValueKind::targets, "",
       "Kills a process, like `kill -9`. The machine keeps running, so a broker's page cache survives and no log data "
       "is lost. Peers see their connections reset.",
       "{ at: 10s, crash: leader of orders-0, for: 8s }"},
      {"timeline/*/crash/for", ValueKind::draw, "", kForStop, "8s"},
  };

  static bool apply(World& world, std::size_t index);
};

struct PowerLoss final : ProcessStop {
  static constexpr Verb kVerb{.name = "power_loss",
                              .weight = 100,
                              .words = {"loses power", "lose power"},
                              .fault = true,
                              .undoable = true,
                              .stops_process = true,
                              .can_lose_data = true,
                              .time_sensitive = true,
                              .allowed_on_queues = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/power_loss", ValueKind::targets, "",
       "Turns off a machine. A broker loses all log data that is not on its disk yet. Peers get no connection reset, "
       "so they must wait for a timeout.",
       "{ at: 10s, power_loss: broker 1, for: 20s }"},
      {"timeline/*/power_loss/for", ValueKind::draw, "", kForStop, "20s"},
  };

  std::string_view needs_history(const Scenario& scenario) const override {
    return scenario.consumers.empty() ? "" : "a power loss can take a group's commits with it";
  }
  static bool apply(World& world, std::size_t index);
};

struct Shutdown final : ProcessStop {
  static constexpr Verb kVerb{.name = "shutdown",
                              .weight = 95,
                              .words = {"shuts down gracefully", "shut down gracefully"},
                              .fault = true,
                              .undoable = true,
                              .stops_process = true,
                              .time_sensitive = true,
                              .ok_when_done = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/shutdown", ValueKind::targets, "",
       "Stops a process gracefully, like SIGTERM. A broker does a controlled shutdown. A producer calls `close()`. A "
       "consumer processes the records of its last poll, commits according to its `commit` key, and closes. The entry "
       "is complete when the process has exited.",
       "{ at: 10s, shutdown: broker 2, for: 20s }"},
      {"timeline/*/shutdown/for", ValueKind::draw, "",
       "Starts the process again this long after the shutdown began, or when it has exited if that is later. Without "
       "`for`, the process stays down.",
       "20s"},
      {"timeline/*/shutdown/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  static bool apply(World& world, std::size_t index);
};

struct Start final : ProcessStart {
  static constexpr Verb kVerb{.name = "start",
                              .weight = 70,
                              .words = {"is started", "are started"},
                              .harmless = true,
                              .ok_when_done = true,
                              .allowed_on_queues = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/start", ValueKind::targets, "",
       "Starts a process that is down, or a client with `start: manual`. A broker or the controller needs the time "
       "`cluster.host.start` to come up. The entry has no effect on a running process.",
       "[{ id: kill, at: 10s, crash: leader of orders-0 }, { at: 30s, start: kill }]"},
      {"timeline/*/start/version", ValueKind::text, "", kNewVersion, "\"4.3\""},
      {"timeline/*/start/schema", ValueKind::count, "", kNewSchema, "2", "", 1, 1000},
      {"timeline/*/start/config", ValueKind::free_form, "", kNewConfig, "{ num.io.threads: 1 }",
       "{ num.io.threads: 1 }"},
      {"timeline/*/start/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  static bool apply(World& world, std::size_t index);
};

struct Restart final : ProcessStart {
  static constexpr Verb kVerb{.name = "restart",
                              .weight = 95,
                              .words = {"is restarted", "are restarted", "is running again", "are running again"},
                              .fault = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/restart", ValueKind::targets, "",
       "Shuts processes down gracefully and starts them again. All targets restart at the same time, unless "
       "`one_by_one` is true.",
       "{ at: 10s, restart: all brokers, one_by_one: true, next.when: under_replicated() == 0 }"},
      {"timeline/*/restart/down", ValueKind::draw, "0s", "The time between the exit of a process and its start.", "5s"},
      {"timeline/*/restart/version", ValueKind::text, "", kNewVersion, "\"4.3\""},
      {"timeline/*/restart/schema", ValueKind::count, "", kNewSchema, "2", "", 1, 1000},
      {"timeline/*/restart/config", ValueKind::free_form, "", kNewConfig, "{ num.io.threads: 1 }",
       "{ num.io.threads: 1 }"},
      {"timeline/*/restart/one_by_one", ValueKind::boolean, "false",
       "Does a rolling restart. Each target is stopped after the process of the previous one has started again. This "
       "does not wait for replicas to rejoin the ISR, so use `next.when` for that. The entry is complete after the "
       "last target.",
       "true"},
      {"timeline/*/restart/between", ValueKind::draw, "0s",
       "With `one_by_one`. An additional wait before the next target is stopped. It begins when `next.when` is true.",
       "10s"},
      {"timeline/*/restart/next.when", ValueKind::condition, "",
       "With `one_by_one`. After each target has started, the rolling restart waits until this condition is true.",
       "under_replicated() == 0"},
  };

  DurationRange down{};        // between the exit of a process and its start
  bool one_by_one = false;     // a rolling restart
  WrittenCondition next_when;  // its text is empty if the entry has none
  DurationRange between{};     // the wait before the next target stops, after `next_when` is true

  const WrittenCondition* awaited_condition() const override { return next_when.text.empty() ? nullptr : &next_when; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Freeze final : Action {
  static constexpr Verb kVerb{.name = "freeze",
                              .weight = 100,
                              .words = {"is frozen", "are frozen", "resumes", "resume"},
                              .fault = true,
                              .undoable = true,
                              .ends_with_process = true,
                              .time_sensitive = true,
                              .allowed_on_queues = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/freeze", ValueKind::targets, "",
       "Stops all threads of a process, like SIGSTOP or a long garbage collection pause. Its connections stay open "
       "and it loses no data. When it resumes, it continues with its old view of the cluster.",
       "{ at: 10s, freeze: leader of orders-0, for: 15s }"},
      {"timeline/*/freeze/for", ValueKind::draw, "",
       "Resumes the process after this time. Without `for`, it stays frozen until a `thaw`.", "15s"},
  };

  static bool apply(World& world, std::size_t index);
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

struct Thaw final : Action {
  static constexpr Verb kVerb{.name = "thaw",
                              .weight = 85,
                              .words = {"resumes", "resume"},
                              .harmless = true,
                              .allowed_on_queues = true,
                              .allowed_on_queue_clients = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/thaw", ValueKind::targets, "", "Resumes a process that `freeze` has stopped.",
       "[{ at: 10s, freeze: broker 2 }, { at: 25s, thaw: broker 2 }]"},
  };

  static bool apply(World& world, std::size_t index);
};

inline bool is_rolling_restart(const Entry& entry) { return entry.is<Restart>() && entry.get<Restart>().one_by_one; }

inline constexpr VerbList<Crash, PowerLoss, Shutdown, Start, Restart> kLifeCycleVerbs;
inline constexpr VerbList<Freeze, Thaw> kFreezeVerbs;

}  // namespace kafkasim::sim::verbs
