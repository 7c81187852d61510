// `kafkasim rules`: the differences between two Kafka releases.
#include <algorithm>
#include <ostream>
#include <string>
#include <vector>

#include "core/base/stable_order.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

enum class Kind : std::uint8_t { setting_default, rule, feature, new_setting, not_modelled, older_behaviour };

struct KindText {
  std::string_view key;  // in JSON
  std::string_view heading;
};

constexpr KindText kKindTexts[] = {
    {"default", "Defaults"},
    {"rule", "Rules"},
    {"feature", "Features"},
    {"setting", "New settings that are modelled"},
    {"not_modelled", "Not modelled: every release has the newer behaviour in the simulator"},
    {"not_modelled", "Not modelled: every release has the older behaviour in the simulator"},
};

struct ReleaseDifference {
  Kind kind;
  Release release;
  std::string_view ticket;
  std::string_view before;
  std::string_view after;
  std::string_view name{};     // of a rule or a setting
  std::string_view section{};  // of a setting
  bool modelled = true;
  bool adds_setting = false;  // the release that changed the default also added the setting
};

constexpr ReleaseDifference kOtherChanges[] = {
#include "sim/cli/release_changes.inc"
};

/// Whether the setting belongs to a feature of which `release` has at most a preview.
bool is_preview_setting(const KafkaSetting& row, Release release) {
  if (row.name.starts_with("share.") || row.name.starts_with("group.share.")) return release < Release{4, 2};
  const bool of_consumer_protocol = row.section == Section::group || row.name.starts_with("group.consumer.") ||
                                    row.name == "group.protocol" || row.name == "group.remote.assignor" ||
                                    row.name == "group.coordinator.rebalance.protocols";
  return of_consumer_protocol && release < Release{4, 0};
}

void add_new_settings(std::vector<ReleaseDifference>& changes, Release newer) {
  for (const KafkaSetting& setting : kafka_settings())
    if (const Release added = setting.details.added; setting.is_modelled() && !is_preview_setting(setting, newer))
      changes.push_back({Kind::new_setting, added, "", "", setting_in(added, setting).fallback, setting.name,
                         section_name(setting.section)});
}

/// Adds the changes of a setting's default. A new setting has the value `before` if it changed the behaviour.
void add_default_changes(std::vector<ReleaseDifference>& changes, const KafkaSetting& setting, Release older,
                         Release newer) {
  for (const OlderDefault& row : setting.older_defaults()) {
    const std::string_view before = setting_in(older, setting).fallback, after = setting_in(newer, setting).fallback;
    if (before == after) continue;
    ReleaseDifference change{Kind::setting_default,
                             row.changed,
                             row.ticket,
                             row.value,
                             setting_in(row.changed, setting).fallback,
                             setting.name,
                             section_name(setting.section),
                             setting.is_modelled(),
                             setting.details.added == row.changed};
    if (setting.name == "enable.idempotence") {  // 3.0.0 and 3.1.0 ignore the new default
      change.before = before;
      change.after = after;
      if (older >= row.changed) {
        change.ticket = "KAFKA-13598";
        change.release = after == "false" ? newer : Release{older.major_number, older.minor_number, 1};
      }
    }
    changes.push_back(change);
  }
}

/// Adds the rules in which the releases differ. A bug-fix release can have a rule that the next series begins without.
void add_rule_changes(std::vector<ReleaseDifference>& changes, Release older, Release newer) {
  const Rules older_rules = rules_of(older), newer_rules = rules_of(newer);
  for (const NamedRule& rule : named_rules()) {
    const bool is_on = newer_rules.*rule.member;
    if (older_rules.*rule.member == is_on) continue;
    Release release = is_on && rule.since <= newer ? rule.since : Release{newer.major_number, newer.minor_number};
    while (rules_of(release).*rule.member != is_on) ++release.patch_number;
    changes.push_back({Kind::rule, release, rule.ticket, is_on ? rule.before : rule.after,
                       is_on ? rule.after : rule.before, rule.name});
  }
}

/// A name that read_release() reads as exactly this release.
std::string exact_name(Release release) {
  const std::string name = release_name(release);
  return read_release(name) == release ? name : name + ".0";
}

/// The changes that `newer` has and `older` does not, ordered by kind and release.
std::vector<ReleaseDifference> changes_between(Release older, Release newer) {
  std::vector<ReleaseDifference> changes{std::begin(kOtherChanges), std::end(kOtherChanges)};
  for (ReleaseDifference& change : changes) change.modelled = change.kind < Kind::not_modelled;
  add_rule_changes(changes, older, newer);
  for (const KafkaSetting& setting : kafka_settings()) add_default_changes(changes, setting, older, newer);
  add_new_settings(changes, newer);
  std::erase_if(changes,
                [&](const ReleaseDifference& change) { return change.release <= older || change.release > newer; });
  stable_order(changes, [](const ReleaseDifference& a, const ReleaseDifference& b) {
    return a.kind != b.kind ? a.kind < b.kind : a.release < b.release;
  });
  return changes;
}

std::string changes_json(const std::vector<ReleaseDifference>& changes, Release older, Release newer) {
  JsonWriter json;
  const auto optional_text = [&json](std::string_view key, std::string_view text) {
    text.empty() ? json.key(key).null() : json.key(key).string(text);
  };
  json.begin_object();
  json.fields({{"from", exact_name(older)}, {"to", exact_name(newer)}});
  json.key("changes").begin_array();
  for (const ReleaseDifference& change : changes) {
    json.begin_object();
    json.field("kind", kKindTexts[static_cast<std::size_t>(change.kind)].key);
    json.field("release", release_name(change.release));
    optional_text("ticket", change.ticket);
    optional_text("section", change.section);
    optional_text("name", change.name);
    optional_text("before", change.before);
    optional_text("after", change.after);
    json.field("modelled", change.modelled);
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

/// Shortens Kafka's largest numbers and its class names.
std::string short_value(std::string_view value) {
  if (value == "2147483647" || value == "9223372036854775807") return "no limit";
  return with_all_replaced(value, "org.apache.kafka.clients.consumer.", "");
}

std::vector<std::string> paragraphs_of(const ReleaseDifference& change) {
  const std::string setting = std::string{change.section} + " " + std::string{change.name};
  if (change.kind == Kind::feature) return {std::string{change.after}};
  if (change.kind == Kind::new_setting) return {setting};
  if (change.kind == Kind::setting_default) {
    return {setting + ": " + short_value(change.before) + (change.adds_setting ? " (no setting)" : "") + " -> " +
            short_value(change.after) + (change.modelled ? "" : " (not modelled)")};
  }
  std::vector<std::string> paragraphs{"Before: " + std::string{change.before}, "After: " + std::string{change.after}};
  if (!change.name.empty()) paragraphs.emplace(paragraphs.begin(), change.name);
  return paragraphs;
}

void print_heading(Release older, Release newer, const Terminal& terminal) {
  const Style style{terminal.out_colours};
  terminal.out << style(Colour::bold, "From Kafka " + exact_name(older) + " to " + exact_name(newer)) << "\n";
  if (older >= kKraftIsProductionReady || newer < kKraftIsProductionReady) return;
  std::string note = "By default, a scenario runs in ZooKeeper mode before Kafka 3.3, and in KRaft mode from 3.3 on.";
  if (newer < kFirstReleaseWithoutZooKeeper)
    note +=
        " A real upgrade keeps ZooKeeper mode, and so does the key cluster.zookeeper. The rules of KRaft mode then do "
        "not apply.";
  for (const std::string& line : wrap(note, static_cast<std::size_t>(terminal.columns))) terminal.out << line << "\n";
}

void print_changes(const std::vector<ReleaseDifference>& changes, const Terminal& terminal) {
  constexpr std::size_t kTicketColumn = 10, kTextColumn = 23;
  const Style style{terminal.out_colours};
  if (changes.empty()) terminal.out << "\nThe simulator knows of no difference.\n";
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const ReleaseDifference& change = changes[i];
    if (i == 0 || changes[i - 1].kind != change.kind)
      terminal.out << "\n" << style(Colour::bold, kKindTexts[static_cast<std::size_t>(change.kind)].heading) << "\n";
    std::string margin = "  " + release_name(change.release);
    margin.resize(kTicketColumn, ' ');
    margin += change.ticket;
    for (const std::string& paragraph : paragraphs_of(change))
      for (const std::string& line : wrap(paragraph, static_cast<std::size_t>(terminal.columns) - kTextColumn)) {
        margin.resize(kTextColumn, ' ');
        terminal.out << margin << line << "\n";
        margin.clear();
      }
  }
}

/// Prints the changes of one KIP or ticket.
int show_ticket(const RulesOptions& options, const Terminal& terminal) {
  constexpr Release kOldestRelease{0, 10, 0};
  std::vector<ReleaseDifference> changes = changes_between(kOldestRelease, kNewestRelease);
  std::erase_if(changes, [&](const ReleaseDifference& change) { return change.ticket != options.from; });
  if (changes.empty()) {
    terminal.err << "kafkasim: error: the simulator lists no change of " << printable_line(options.from)
                 << "; 'kafkasim rules 0.10.0 4.4' lists all changes\n";
    return exit_code::usage;
  }
  if (options.json) {
    terminal.out << changes_json(changes, kOldestRelease, kNewestRelease) << "\n";
  } else {
    terminal.out << Style{terminal.out_colours}(Colour::bold, options.from) << "\n";
    print_changes(changes, terminal);
  }
  return exit_code::holds;
}

}  // namespace

int rules_command(const RulesOptions& options, const Terminal& terminal) {
  if (options.to.empty() && (options.from.starts_with("KIP-") || options.from.starts_with("KAFKA-")))
    return show_ticket(options, terminal);
  const auto first = read_release(options.from);
  const auto second = options.to.empty() ? kDefaultRelease : read_release(options.to);
  if (!first || !second) {
    terminal.err << "kafkasim: error: " << printable_line(first ? second.error() : first.error()) << "\n";
    return exit_code::usage;
  }
  const Release older = std::min(*first, *second), newer = std::max(*first, *second);
  const std::vector<ReleaseDifference> changes = changes_between(older, newer);
  if (options.json) {
    terminal.out << changes_json(changes, older, newer) << "\n";
  } else {
    print_heading(older, newer, terminal);
    print_changes(changes, terminal);
  }
  return exit_code::holds;
}

}  // namespace kafkasim::sim
