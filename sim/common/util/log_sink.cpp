#include "sim/common/util/log_sink.hpp"

#include <spdlog/logger.h>
#include <spdlog/sinks/ostream_sink.h>

namespace kafkasim::sim {

static_assert(static_cast<int>(LogLevel::trace) == spdlog::level::trace);
static_assert(static_cast<int>(LogLevel::warn) == spdlog::level::warn);

LogSink::LogSink(std::ostream& stream, const std::string& threshold)
    : logger_{std::make_shared<spdlog::logger>("kafkasim", std::make_shared<spdlog::sinks::ostream_sink_st>(stream))} {
  logger_->set_pattern("%L %v");  // no wall-clock time, so that the log is reproducible
  logger_->set_level(spdlog::level::from_str(threshold));
}

bool LogSink::accepts(LogLevel level) const {
  return logger_->should_log(static_cast<spdlog::level::level_enum>(level));
}

void LogSink::write(LogLevel level, std::string_view line) {
  logger_->log(static_cast<spdlog::level::level_enum>(level), spdlog::string_view_t{line.data(), line.size()});
}

}  // namespace kafkasim::sim
