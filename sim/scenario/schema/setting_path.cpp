#include "sim/scenario/schema/setting_path.hpp"

#include <algorithm>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kConfigKey = ".config.";

SettingPath split_path_at(std::string_view path, std::size_t config) {
  const std::string_view owner = path.substr(0, config), top = owner.substr(0, owner.find('.'));
  const bool of_producer = top == "producers" || (top == "pipelines" && owner.ends_with(".producer"));
  const Section section = of_producer                                ? Section::producer
                          : top == "consumers" || top == "pipelines" ? Section::consumer
                          : top == "topics"                          ? Section::topic
                                                                     : Section::broker;
  return {owner, top, owner.substr(std::min(owner.size(), top.size() + 1)), path.substr(config + kConfigKey.size()),
          section};
}

}  // namespace

std::optional<SettingPath> setting_path(std::string_view path) {
  if (path.starts_with(kConfigKey.substr(1)))
    return SettingPath{{}, {}, {}, path.substr(kConfigKey.size() - 1), Section::broker};
  // The word after one of these is a name, even if it is "config".
  std::size_t from = 0;
  for (const std::string_view top : {"topics.", "producers.", "consumers.", "pipelines.", "timeline."})
    if (path.starts_with(top)) from = top.size();
  // Only the name of a topic can contain dots. It ends where the name of a topic setting follows.
  for (std::size_t config = path.find(kConfigKey, from); config != std::string_view::npos;
       config = path.find(kConfigKey, config + 1)) {
    const SettingPath parts = split_path_at(path, config);
    if (parts.section != Section::topic || find_in_any_release(Section::topic, parts.setting) != nullptr) return parts;
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
