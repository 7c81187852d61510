#include "sim/cli/start_date.hpp"

#include <algorithm>
#include <chrono>
#include <string_view>

namespace kafkasim::sim {

std::optional<std::int64_t> parse_start_date(std::string text) {
  constexpr std::string_view kForm = "0000-00-00T00:00:00Z";
  if (text.size() == kForm.find('T')) text += kForm.substr(text.size());
  const auto fits = [](char given, char form) { return form == '0' ? given >= '0' && given <= '9' : given == form; };
  if (!std::ranges::equal(text, kForm, fits)) return std::nullopt;
  const auto number = [&text](std::size_t at, std::size_t digits = 2) { return std::stoi(text.substr(at, digits)); };
  const std::chrono::year_month_day date = std::chrono::year{number(0, 4)} / number(5) / number(8);
  if (!date.ok() || number(0, 4) < 1970 || number(11) > 23 || number(14) > 59 || number(17) > 59) return std::nullopt;
  const std::int64_t days = std::chrono::sys_days{date}.time_since_epoch().count();
  return ((days * 24 + number(11)) * 60 + number(14)) * 60 + number(17);
}

}  // namespace kafkasim::sim
