#include "sim/import/applications/spring_names.hpp"

#include <algorithm>
#include <iterator>

#include "sim/common/util/strings.hpp"
#include "sim/import/applications/properties.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

char lower_case_letter(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c; }

bool is_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

struct SpringName {
  std::string_view property, setting;
};

constexpr SpringName kProducerNames[] = {
    {"acks", "acks"},
    {"batchsize", "batch.size"},
    {"buffermemory", "buffer.memory"},
    {"clientid", "client.id"},
    {"compressiontype", "compression.type"},
    {"retries", "retries"},
    {"security.protocol", "security.protocol"},
    {"securityprotocol", "security.protocol"},
    {"transactionidprefix", "transactional.id"},
};

constexpr SpringName kConsumerNames[] = {
    {"autocommitinterval", "auto.commit.interval.ms"},
    {"autooffsetreset", "auto.offset.reset"},
    {"clientid", "client.id"},
    {"enableautocommit", "enable.auto.commit"},
    {"fetchmaxwait", "fetch.max.wait.ms"},
    {"fetchminsize", "fetch.min.bytes"},
    {"groupid", "group.id"},
    {"heartbeatinterval", "heartbeat.interval.ms"},
    {"isolationlevel", "isolation.level"},
    {"maxpollinterval", "max.poll.interval.ms"},
    {"maxpollrecords", "max.poll.records"},
    {"security.protocol", "security.protocol"},
    {"securityprotocol", "security.protocol"},
};

struct SpringUnit {
  std::string_view name;
  std::int64_t nanoseconds;
};

constexpr SpringUnit kUnits[] = {{"ns", 1},
                                 {"us", 1'000},
                                 {"ms", 1'000'000},
                                 {"s", 1'000'000'000},
                                 {"m", 60'000'000'000},
                                 {"h", 3'600'000'000'000},
                                 {"d", 86'400'000'000'000}};

// Converts a duration such as "1m", "1h30m" or "0.1s" to milliseconds. Returns -1 if the text is no such duration.
std::int64_t milliseconds(std::string_view text) {
  constexpr std::int64_t kMaxSum = 4'000'000'000'000'000'000;  // one more term cannot overflow the sum
  std::int64_t sum = 0;
  while (!text.empty()) {
    const std::size_t digits = std::min(text.find_first_not_of("0123456789."), text.size());
    const std::size_t end = std::min(text.find_first_of("0123456789", digits), text.size());
    const auto* const unit = std::ranges::find_if(
        kUnits, [&](const SpringUnit& candidate) { return candidate.name == text.substr(digits, end - digits); });
    if (unit == std::end(kUnits) || sum > kMaxSum) return -1;
    std::string figures{text.substr(0, digits)};
    std::int64_t scale = unit->nanoseconds;
    if (const std::size_t point = figures.find('.'); point != std::string::npos) {
      figures.erase(point, 1);
      for (std::size_t i = point; i < figures.size(); ++i) scale /= 10;
    }
    while (figures.size() > 1 && figures.front() == '0') figures.erase(0, 1);
    const auto number = read_integer(figures);
    if (!is_number(figures) || !number || scale == 0 || *number > kMaxSum / scale) return -1;
    sum += *number * scale;
    text.remove_prefix(end);
  }
  return sum / 1'000'000;
}

}  // namespace

std::string spring_path(std::string_view written) {
  std::string path;
  bool in_properties = false;  // the rest of the path is the name of a Kafka setting
  for (std::size_t i = 0; i < written.size(); ++i) {
    const std::size_t end = written[i] == '[' ? written.find(']', i) : std::string_view::npos;
    if (end != std::string_view::npos) {
      const std::string_view inside = written.substr(i + 1, end - i - 1);
      if (!is_number(inside)) path.append(path.ends_with('.') ? "" : ".").append(inside);
      i = end;
    } else if (in_properties || (written[i] != '-' && written[i] != '_')) {
      path += in_properties ? written[i] : lower_case_letter(written[i]);
    }
    in_properties = in_properties || (path.starts_with("spring.") &&
                                      (path.ends_with("properties.") || path.ends_with(".configuration.")));
  }
  return path;
}

std::string path_of_variable(std::string_view variable, bool spring) {
  if (variable.contains('.')) return spring ? spring_path(variable) : std::string{variable};
  std::string path = lower_case(variable);
  std::ranges::replace(path, '_', '.');
  if (!spring) return path;
  if (path == "spring.kafka.bootstrap.servers") return "spring.kafka.bootstrapservers";
  for (const std::string_view group : {"producer.", "consumer.", "listener.", "template.", "streams."}) {
    const std::string prefix = "spring.kafka." + std::string{group};
    if (path.starts_with(prefix) && !path.starts_with(prefix + "properties."))
      path.erase(std::remove(path.begin() + std::ssize(prefix), path.end(), '.'), path.end());
  }
  return path;
}

std::string_view kafka_name(Section section, std::string_view property) {
  const auto find = [&](const auto& names) {
    const auto* const found =
        std::ranges::find_if(names, [&](const SpringName& entry) { return entry.property == property; });
    return found == std::end(names) ? std::string_view{} : found->setting;
  };
  return section == Section::producer ? find(kProducerNames) : find(kConsumerNames);
}

std::string kafka_value(std::string_view setting, const std::string& value) {
  std::string text;
  for (const char c : trimmed(value)) text += lower_case_letter(c);
  if (setting == "enable.auto.commit") {
    if (text == "on" || text == "yes" || text == "1") return "true";
    return text == "off" || text == "no" || text == "0" ? "false" : text;
  }
  if (setting == "isolation.level" && letters_of(text) == "readcommitted") return "read_committed";
  if (setting == "isolation.level" && letters_of(text) == "readuncommitted") return "read_uncommitted";
  if (is_number(text)) return text;
  if (setting.ends_with(".ms")) {
    if (text.starts_with('p')) std::erase_if(text, [](char c) { return c == 'p' || c == 't'; });
    const std::int64_t span = milliseconds(text);
    return span < 0 || text.empty() ? value : std::to_string(span);
  }
  if (!setting.ends_with(".bytes") && setting != "batch.size" && setting != "buffer.memory") return value;
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const std::string unit = text.substr(digits);
  const int shift = unit == "b" ? 0 : unit == "kb" ? 10 : unit == "mb" ? 20 : unit == "gb" ? 30 : -1;
  const auto count = read_integer(text.substr(0, digits));
  return shift >= 0 && count && *count < (std::int64_t{1} << (62 - shift)) ? std::to_string(*count << shift) : value;
}

bool is_deployment_property(std::string_view property) {
  constexpr std::string_view kPrefixes[] = {"ssl",
                                            "security",
                                            "jaas",
                                            "bootstrap",
                                            "clientid",
                                            "keyserializer",
                                            "keydeserializer",
                                            "valueserializer",
                                            "valuedeserializer",
                                            "admin"};
  return std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return property.starts_with(prefix); });
}

}  // namespace kafkasim::sim
