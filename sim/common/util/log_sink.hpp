// Writes log lines through spdlog. The interface keeps spdlog's large headers out of the other sources.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>

namespace spdlog {
class logger;
}

namespace kafkasim::sim {

enum class LogLevel : std::uint8_t { trace, debug, info, warn };

class LogSink {
 public:
  /// `stream` must outlive the sink. `threshold` is the name of a spdlog level, such as "info" or "off".
  LogSink(std::ostream& stream, const std::string& threshold);

  bool accepts(LogLevel level) const;
  void write(LogLevel level, std::string_view line);

 private:
  std::shared_ptr<spdlog::logger> logger_;
};

}  // namespace kafkasim::sim
