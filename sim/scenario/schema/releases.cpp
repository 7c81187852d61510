#include "sim/scenario/schema/releases.hpp"

#include <algorithm>
#include <expected>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

/// The release that the first two numbers of each series stand for.
constexpr Release kSeries[] = {{0, 10, 2}, {0, 11, 0}, {1, 0, 2}, {1, 1, 1}, {2, 0, 1}, {2, 1, 1}, {2, 2, 2},
                               {2, 3, 1},  {2, 4, 1},  {2, 5, 1}, {2, 6, 3}, {2, 7, 2}, {2, 8, 2}, {3, 0, 2},
                               {3, 1, 2},  {3, 2, 3},  {3, 3, 2}, {3, 4, 1}, {3, 5, 2}, {3, 6, 2}, {3, 7, 2},
                               {3, 8, 1},  {3, 9, 1},  {4, 0, 1}, {4, 1, 1}, {4, 2, 0}, {4, 3, 0}, {4, 4, 0}};

/// The last bug-fix release of the series that went on after the release in kSeries. Every 4.3.x is 4.3.0.
constexpr Release kLaterReleases[] = {{3, 9, 2}, {4, 0, 2}, {4, 1, 2}, {4, 2, 1}};

/// A value that is newer than its setting. For librdkafka, it is a value that needs newer brokers.
struct NewerValue {
  Section section;
  std::string_view name;
  std::string_view part;  // of the value, in lower case; empty: any value
  std::string_view feature;
  Release since;
};

constexpr NewerValue kNewerValues[] = {
    {Section::producer, "partitioner.class", "roundrobin", "RoundRobinPartitioner", {2, 4}},
    {Section::consumer, "auto.offset.reset", "by_duration", "'auto.offset.reset: by_duration'", {4, 0}},
    {Section::consumer, "partition.assignment.strategy", "cooperative", "cooperative-sticky assignor", {2, 4}},
    {Section::consumer, "partition.assignment.strategy", "sticky", "sticky assignor", {0, 11}},
    {Section::consumer, "group.protocol", "consumer", "production-ready consumer protocol (KIP-848)", {4, 0}},
    {Section::librdkafka_consumer,
     "group.protocol",
     "consumer",
     "production-ready consumer protocol (KIP-848)",
     {4, 0}},
    {Section::librdkafka_consumer, "group.instance.id", "", "static members", {2, 3}},
    {Section::librdkafka_producer, "enable.idempotence", "true", "idempotent producers", {0, 11}},
    {Section::librdkafka_producer, "transactional.id", "", "transactions", {0, 11}},
};

/// The numbers between the dots. The result is empty if the text has another form.
std::vector<std::int64_t> release_numbers(std::string_view text) {
  std::vector<std::int64_t> numbers;
  for (std::size_t start = 0; start <= text.size();) {
    const std::size_t end = std::min(text.find('.', start), text.size());
    const std::string_view digits = text.substr(start, end - start);
    const auto number = read_integer(digits);
    if (!number || digits.find_first_not_of("0123456789") != std::string_view::npos) return {};
    numbers.push_back(*number);
    start = end + 1;
  }
  return numbers;
}

template <class Config>
void apply_older_defaults(Config& config, Section section, Release release) {
  if (release >= kDefaultRelease) return;
  for (const KafkaSetting& setting : kafka_settings())
    for (const OlderDefault& older : setting.older_defaults())
      if (setting.section == section && release < older.changed) apply_setting(config, setting.name, older.value);
}

/// librdkafka follows only the rules that involve the brokers.
Rules client_rules(ClientKind kind, Rules rules) {
  if (kind == ClientKind::java) return rules;
  for (const NamedRule& rule : named_rules())
    if (rule.area == RuleArea::producer || rule.area == RuleArea::consumer || rule.area == RuleArea::clients)
      rules.*rule.member = true;
  return rules;
}

/// These two releases ignore their default of enable.idempotence (KAFKA-13598).
bool ignores_default_idempotence(Release release) { return release == Release{3, 0, 0} || release == Release{3, 1, 0}; }

}  // namespace

std::expected<Release, std::string> read_release(std::string_view text) {
  const std::vector<std::int64_t> numbers = release_numbers(text);
  const std::size_t most = !numbers.empty() && numbers.front() == 0 ? 4 : 3;
  for (Release last : kSeries) {
    if (numbers.size() < 2 || numbers.size() > most) break;
    if (numbers[0] != last.major_number || numbers[1] != last.minor_number) continue;
    if (numbers.size() == 2) return last;
    for (const Release later : kLaterReleases)
      if (later.major_number == last.major_number && later.minor_number == last.minor_number) last = later;
    const Release exact{last.major_number, last.minor_number, static_cast<std::uint8_t>(numbers[2])};
    if (numbers[2] <= last.patch_number) return exact;
    if (last.major_number > 0) return last;  // before 1.0, the third number names a feature release
    return std::unexpected(fmt::format("{} is not a known Kafka release; write {}.{} for that series", in_quotes(text),
                                       numbers[0], numbers[1]));
  }
  return std::unexpected(in_quotes(text) +
                         " is not a Kafka release that the simulator has; write 0.10, 0.11, 1.0, 1.1, 2.0 to 2.8, "
                         "3.0 to 3.9, or 4.0 to 4.4");
}

bool is_newer_setting(Release release, Section section, std::string_view name) {
  const KafkaSetting* setting = find_in_any_release(section, name);
  return setting != nullptr && release < setting->details.added;
}

KafkaSetting setting_in(Release release, const KafkaSetting& setting) {
  KafkaSetting older = setting;
  for (const OlderDefault& row : setting.older_defaults())
    if (release < row.changed) older.fallback = row.value;
  if (setting.section == Section::producer && setting.name == "enable.idempotence" &&
      ignores_default_idempotence(release))
    older.fallback = "false";
  // KIP-1030 raised the smallest segment to 1 MiB.
  if ((setting.name == "log.segment.bytes" && release < Release{4, 0}) ||
      (setting.name == "segment.bytes" && release < Release{4, 1}))
    older.valid = "[14,...]";
  return older;
}

std::string missing_feature(Release release, std::string_view feature, Release since) {
  return fmt::format("Kafka {} has no {}; that needs 'kafka: \"{}\"' or newer", release_name(release), feature,
                     release_name(since));
}

std::string missing_setting(Release release, Section section, std::string_view name, std::string_view value) {
  for (const NewerValue& row : kNewerValues)
    if (release < row.since && row.section == section && row.name == name && lower_case(value).contains(row.part))
      return missing_feature(release, row.feature, row.since);
  if (name == "cleanup.policy" || name == "log.cleanup.policy") {
    if ((value.empty() || value.contains(',')) && release < Release{0, 10, 1})
      return missing_feature(release, "list of policies in " + in_quotes(name), {0, 10, 1});
  }
  if (!is_newer_setting(release, section, name)) return {};
  return missing_feature(release, std::string{section_name(section)} + " setting " + in_quotes(name),
                         find_in_any_release(section, name)->details.added);
}

BrokerConfig broker_defaults(const Rules& rules) {
  BrokerConfig config;
  config.rules = rules;
  apply_older_defaults(config, Section::broker, rules.release);
  if (rules.release < Release{4, 0}) config.transaction_version = 0;
  return config;
}

ProducerConfig producer_defaults(ClientKind kind, const Rules& rules) {
  ProducerConfig config = default_producer_config(kind);
  config.client.rules = client_rules(kind, rules);
  if (kind != ClientKind::java) return config;
  apply_older_defaults(config, Section::producer, rules.release);
  if (ignores_default_idempotence(rules.release)) config.enable_idempotence = false;
  follow_rules(config);
  return config;
}

ConsumerConfig consumer_defaults(ClientKind kind, const Rules& rules) {
  ConsumerConfig config = default_consumer_config(kind);
  config.client.rules = client_rules(kind, rules);
  if (kind != ClientKind::java) return config;
  apply_older_defaults(config, Section::consumer, rules.release);
  return config;
}

SettingValues without_newer_settings(SettingValues values, Release release, Section section) {
  if (release >= kDefaultRelease) return values;  // it has all modelled settings
  std::erase_if(values, [&](const auto& value) { return is_newer_setting(release, section, value.first); });
  return values;
}

}  // namespace kafkasim::sim
