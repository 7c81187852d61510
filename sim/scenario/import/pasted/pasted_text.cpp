#include "sim/scenario/import/pasted/pasted_text.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/import/imported_config.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr std::size_t kAbsent = std::string_view::npos;

// Returns -1 for anything but a number from 0 on.
int id_in(std::string_view text) {
  const auto number = read_integer(text);
  return number.ok() && number.value >= 0 && number.value < 1'000'000'000 ? static_cast<int>(number.value) : -1;
}

std::string_view after(std::string_view line, std::string_view mark) {
  const std::size_t at = line.find(mark);
  return at == kAbsent ? "" : line.substr(at + mark.size());
}

std::string_view before(std::string_view line, std::string_view mark) { return line.substr(0, line.find(mark)); }

// The word after a label such as "Leader:". It is empty if the next label follows at once.
std::string labelled(std::string_view line, std::string_view label) {
  const std::string_view word = before(trimmed(after(line, label)), " ");
  return std::string{word.ends_with(':') ? "" : word};
}

bool is_setting_name(std::string_view name) {
  return !name.empty() && name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") == kAbsent;
}

// Reads "a=1,b=compact,delete". A comma can be part of a value.
void read_setting_list(std::string_view text, Settings& settings) {
  std::string* last = nullptr;
  for (const std::string& item : list_items(text))
    if (const std::string name{before(item, "=")}; name != item && is_setting_name(name))
      last = &(settings[name] = after(item, "="));
    else if (last != nullptr)
      *last += "," + item;
}

class Parser {
 public:
  explicit Parser(Text& found) : found_{found} {}

  // The line is trimmed, and has spaces instead of tabs.
  void read(std::string_view line) {
    if (client_setting(line) || described_setting(line) || line.starts_with('#')) return;
    if (line.starts_with("Topic:")) return topic_line(line);
    if (entity_header(line) || table_header(line) || table_row(line)) return;
    log_line(line);
  }

 private:
  // --- kafka-topics -----------------------------------------------------------------------------------------------

  void topic_line(std::string_view line) {
    const std::string name = labelled(line, "Topic:");
    if (!name.empty() && line.find(" PartitionCount:") != kAbsent) {
      Topic& topic = found_.topics[name];
      topic.partitions = labelled(line, " PartitionCount:");
      topic.replicas = labelled(line, " ReplicationFactor:");
      read_setting_list(before(after(line, " Configs:"), " MarkedForDeletion:"), topic.config);
    }
    const int partition = id_in(labelled(line, " Partition:"));
    std::vector<int> replicas;
    for (const std::string& id : list_items(labelled(line, " Replicas:"))) replicas.push_back(id_in(id));
    const bool is_cut_off = line.find(" Isr:") == kAbsent;
    if (name.empty() || partition < 0 || is_cut_off || std::count(replicas.begin(), replicas.end(), -1) > 0) return;
    Topic& topic = found_.topics[name];
    for (const std::string& id : list_items(labelled(line, " Observers:")))
      topic.has_observers = std::erase(replicas, id_in(id)) > 0 || topic.has_observers;
    if (replicas.empty()) return;
    topic.has_shrunk_isr = topic.has_shrunk_isr || list_items(labelled(line, " Isr:")).size() < replicas.size();
    topic.assignment[partition] = std::move(replicas);
  }

  // --- kafka-configs ----------------------------------------------------------------------------------------------

  // "Dynamic configs for topic orders are:", or with --zookeeper "Configs for topic 'orders' are a=1,b=2".
  bool entity_header(std::string_view line) {
    const std::vector<std::string> words = list_items(before(after(line, "onfigs for "), " are"), ' ');
    if (words.empty() || line.find("onfigs for ") > std::string_view{"SCRAM credential c"}.size() ||
        line.find(" are") == kAbsent)
      return false;
    std::string name = words.back();
    std::erase(name, '\'');
    broker_ = nullptr;
    described_ = &ignored_;
    if (words.front().starts_with("topic") && words.size() == 2) {
      described_ = &found_.topics[name].config;
    } else if ((words.front() == "broker" || words.front() == "brokers") && id_in(name) >= 0) {
      broker_ = &found_.brokers[id_in(name)];
      described_ = &broker_->config;
    } else if (words.front() == "brokers") {
      described_ = &found_.cluster_defaults;
    } else {
      found_.other_entities.insert(words.front());
    }
    read_setting_list(after(line, " are "), *described_);
    return true;
  }

  // "NAME=VALUE sensitive=false synonyms={SOURCE:NAME=VALUE, ...}". The first source is the one that applies.
  bool described_setting(std::string_view line) {
    const std::string name{before(line, "=")};
    if (line.find(" sensitive=") == kAbsent || !is_setting_name(name)) return false;
    const std::string_view value = before(after(line, "="), " sensitive="), synonyms = after(line, " synonyms={");
    if (broker_ != nullptr && name == "inter.broker.protocol.version" && synonyms.starts_with("DEFAULT_CONFIG"))
      broker_->version = before(value, "-");
    if (described_ != nullptr && value != "null" && !synonyms.starts_with("DEFAULT_CONFIG") &&
        !synonyms.starts_with('}') && line.find(" sensitive=true") == kAbsent)
      (*described_)[name] = value;
    return true;
  }

  // --- kafka-consumer-groups --------------------------------------------------------------------------------------

  bool table_header(std::string_view line) {
    if (!line.starts_with("GROUP ") || (line.find(" CONSUMER-ID") == kAbsent && line.find(" #MEMBERS") == kAbsent &&
                                        line.find(" CURRENT-OFFSET") == kAbsent))
      return false;
    columns_ = list_items(line, ' ');
    return true;
  }

  std::string cell(const std::vector<std::string>& row, std::string_view column) const {
    const auto index = static_cast<std::size_t>(std::find(columns_.begin(), columns_.end(), column) - columns_.begin());
    return index < columns_.size() && index < row.size() && row[index] != "-" ? row[index] : "";
  }

  // The table of offsets, of --members or of --state. Each row has a number, and any other line ends the table.
  bool table_row(std::string_view line) {
    if (columns_.empty()) return false;
    std::vector<std::string> row = list_items(line, ' ');
    while (row.size() > columns_.size() && !cell(row, "PARTITION").empty() && id_in(cell(row, "PARTITION")) < 0) {
      row[0] += " " + row[1];  // a group id can contain spaces
      row.erase(row.begin() + 1);
    }
    const int partition = id_in(cell(row, "PARTITION"));
    const int members = columns_.back() == "#MEMBERS" && row.size() > 3 ? id_in(row.back()) : -1;
    const bool is_idle_member = cell(row, "PARTITION").empty() && cell(row, "HOST").starts_with('/');
    if (partition < 0 && members < 0 && !is_idle_member && id_in(cell(row, "#PARTITIONS")) < 0)
      return columns_.clear(), false;
    Group& group = found_.groups[row.front()];
    group.member_count = std::max(group.member_count, members);
    if (const std::string member = cell(row, "CONSUMER-ID"); !member.empty()) group.members.insert(member);
    if (const std::string assignor = cell(row, "ASSIGNMENT-STRATEGY");
        row.size() == columns_.size() && !assignor.empty())
      group.assignor = assignor;
    if (partition < 0) return true;
    group.has_offsets = true;
    group.has_lag = group.has_lag || id_in(cell(row, "LAG")) > 0;
    group.topics.insert(cell(row, "TOPIC"));
    int& seen = found_.topics[cell(row, "TOPIC")].partitions_seen;
    seen = std::max(seen, partition + 1);
    return true;
  }

  // --- the log of a client ----------------------------------------------------------------------------------------

  // "NAME = VALUE", after any prefix that Docker or Kubernetes adds. Another line ends the block.
  bool client_setting(std::string_view line) {
    const std::size_t equals = line.ends_with(" =") ? std::min(line.find(" = "), line.size() - 2) : line.find(" = ");
    const std::string_view left = line.substr(0, equals), name = left.substr(left.rfind(' ') + 1);
    if (block_ == Block::none || equals == kAbsent || !is_setting_name(name)) return block_ = Block::none, false;
    if (std::exchange(block_, Block::settings) == Block::header) found_.clients.push_back({consumes_, {}});
    std::string_view value = trimmed(line.substr(equals + 2));
    if (value == "null" || value == "[hidden]") return true;
    if (value.starts_with('[') && value.ends_with(']')) value = value.substr(1, value.size() - 2);
    std::string& text = found_.clients.back().config[std::string{name}];
    for (const std::string& item : list_items(value))
      text += (text.empty() ? "" : ",") + item.substr(item.starts_with("class ") ? 6 : 0);
    return true;
  }

  void log_line(std::string_view line) {
    consumes_ = line.ends_with("ConsumerConfig values:");
    if (consumes_ || line.ends_with("ProducerConfig values:")) block_ = Block::header;
    if (const std::string version = labelled(line, "Kafka version:") + labelled(line, "Kafka version :");
        !version.empty() && !found_.clients.empty())
      found_.client_versions.emplace(before(version, "\""));
    const std::string group{before(before(after(line, "groupId="), "]"), ",")};
    if (const std::string_view topics = after(line, "Subscribed to topic(s): "); !group.empty())
      for (const std::string& topic : list_items(before(before(topics, " ("), "\"")))
        found_.groups[group].topics.insert(topic);
  }

  enum class Block : std::uint8_t { none, header, settings };

  Text& found_;
  Settings ignored_;
  Settings* described_ = nullptr;  // of the last header of kafka-configs
  Broker* broker_ = nullptr;
  std::vector<std::string> columns_;  // of the current table
  Block block_ = Block::none;
  bool consumes_ = false;
};

}  // namespace

void parse(std::string_view text, Text& found) {
  Parser parser{found};
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find('\n', begin), text.size());
    std::string line{text.substr(begin, end - begin)};
    // Some log collectors remove the line breaks of a block and leave its tabs.
    if (line.find("Config values: \t") != kAbsent)
      for (std::size_t tab = 0; (tab = line.find('\t', tab)) != kAbsent;) line.replace(tab, 1, "\\n");
    std::replace_if(line.begin(), line.end(), [](char letter) { return letter == '\t' || letter == '\r'; }, ' ');
    // A log in JSON has the whole block in one string.
    std::string_view rest = line;
    for (const bool is_json = line.find("Config values: \\n") != kAbsent; is_json && rest.find("\\n") != kAbsent;) {
      parser.read(trimmed(before(rest, "\\n")));
      rest = after(rest, "\\n");
      if (rest.starts_with("\\t")) rest.remove_prefix(2);
    }
    parser.read(trimmed(rest));
  }
}

}  // namespace kafkasim::sim::pasted
