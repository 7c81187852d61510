// The grammar of pasted text. A statement is what a tool or a logger has printed as one line.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/import/pasted/cursor.hpp"

namespace kafkasim::sim::pasted {

/// Values by their names. They may be secrets.
using Settings = std::map<std::string, std::string>;

enum class Kind : std::uint8_t {
  unread,             // text that is neither a statement nor noise; value: that text, which may be a secret
  command,            // value: a command line
  caption,            // such as "Producer config:"; name: the usual name of that file
  options,            // value: a further line of the command
  topic,              // name, settings; fields: partitions, replicas
  partition,          // name: the topic, if the line has it; value: the number; fields: lists of brokers by label
  metadata,           // a heading of kcat; value: the number of brokers, if it has that
  topic_count,        // a heading of kcat; value
  broker,             // value: its id
  entity,             // a heading of kafka-configs; name, settings; value: the type
  described_setting,  // name, settings; value: the source that applies
  table_header,       // value: the columns
  table_row,          // fields: the cells by column
  group_notice,       // name
  log_header,         // name: "Producer" of "ProducerConfig values:"
  logged_setting,     // name, settings; value: as it is written
  version,            // of a log; value
  stated_version,     // of the brokers, as in the form of an issue; value
  application_start,  // Spring Boot's first line
  subscription,       // name: the group; value: the topics, the partitions or the pattern
  assignment,         // name: the group, if the line has it; value: such as "a(0)a(1)"; fields: about the group
  property,           // name, value
};

struct Statement {
  Kind kind = Kind::unread;
  std::string name, value;
  Settings fields, settings;
  std::string problem;  // why a part is not read; it never quotes the text
  int first_line = 0, last_line = 0, source = 0;
};

/// What a reader knows about the text before the cursor.
struct Preceding {
  std::string_view prefix;   // in the same line
  std::string_view columns;  // of the current table
};

/// Returns the positions at which statements seem to begin, in order. Table rows and properties have no such mark.
std::vector<std::size_t> statement_starts(std::string_view text);

/// Each reader returns the kind of the statement at the cursor. With Kind::unread, the caller discards its changes.
using Reader = Kind(Cursor& cursor, const Preceding& preceding, Statement& statement);
Reader read_table_header, read_table_row, read_subscription_line;

/// The parts of the field `kind`.
inline constexpr const char* kShareConsumer = "[share]";
inline constexpr const char* kNewConsumer = "[consumer protocol]";
inline constexpr const char* kSpringContainer = "[container]";
inline constexpr const char* kSpringBinder = "[binder]";

/// Sets the fields `client`, `instance` and `kind` from the thread, the logger and the prefix of a log line.
void read_log_context(std::string_view text, Statement& statement);

/// Reads a whole log line that is part of an assignment. The group can stand before or after the partitions.
std::optional<Statement> logged_assignment(std::string_view text);

/// Tries each reader. The cursor advances only if one of them accepts the text.
Statement take_statement(Cursor& cursor, const Preceding& preceding);

}  // namespace kafkasim::sim::pasted
