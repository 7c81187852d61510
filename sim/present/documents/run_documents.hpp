// The files of one run's folder, and the data of its HTML report.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "sim/api/run.hpp"
#include "sim/record/recorder/file_choice.hpp"

namespace kafkasim::sim {

class StoredRun;

/// The Unix time of 2026-01-01T00:00:00Z. The date is fixed, so that equal runs write equal files.
inline constexpr std::int64_t kDefaultStartDate = 1'767'225'600;

struct RunDocuments final : RecordingWriter {
  std::optional<std::filesystem::path> folder;  // it must exist; without it, no file is written
  FileChoice files{};                           // of that folder
  std::int64_t start_date = kDefaultStartDate;  // of the samples in its OpenMetrics file
  std::string* page = nullptr;                  // gets the data of the run's report
  StoredRun* stored = nullptr;                  // with `page`: gets the files from which the charts are made
  /// Returns the causes of an explained run as JSON, for its report.
  std::function<std::string(const Scenario&, const Result&)> causes;

  bool is_wanted() const { return folder || page != nullptr; }
  void add_needs(RecordingNeeds& needs) const override;
  void write(const Recording& recording, const Result& result, bool is_explained) const override;

 private:
  bool has_page_data() const { return page != nullptr || (folder && files.page); }
};

}  // namespace kafkasim::sim
