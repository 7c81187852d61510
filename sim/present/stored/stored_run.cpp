#include "sim/present/stored/stored_run.hpp"

#include <utility>

#include <fmt/format.h>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/files/series_csv.hpp"
#include "sim/present/stored/older/older_run.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// The steps from version 1 to today's data, in their order.
constexpr void (*kRunConversions[])(older::Run&) = {
    older::rename_all,
    older::add_measurements,
    older::add_pictures,
    older::move_findings_into_problems,
};

std::string content_if_present(const fs::path& file) {
  std::error_code error;
  return fs::is_regular_file(file, error) ? read_file(file) : "";
}

// A damaged result.json has no version, but the names of the series show it.
std::uint64_t version_of_run(const fs::path& folder, const JsonValue& result) {
  std::error_code error;
  return result["schema_version"].unsigned_integer().value_or(
      fs::exists(folder / "series" / "committed_lag.csv", error) ? kResultSchemaVersion : 1);
}

}  // namespace

StoredRun::StoredRun(fs::path folder) : folder_{std::move(folder)}, result_{read_json(*folder_ / "result.json")} {
  const std::uint64_t version = version_of_run(*folder_, result_);
  if (version > kResultSchemaVersion)
    throw OutputError{fmt::format("{}: has format version {}; use a later kafkasim", folder_->string(), version)};
  if (version == kResultSchemaVersion) return;
  older::Run run;
  for (const auto& [file, document] : run.documents()) *document = older::parse(content_if_present(*folder_ / file));
  std::error_code error;
  for (const auto& entry : fs::directory_iterator{*folder_ / "series", error})
    if (const fs::path& file = entry.path(); file.extension() == ".csv") {
      run.series[file.filename().string()] = parse_csv(content_if_present(file));
      tables_["series/" + file.filename().string()] = {};  // a renamed file no longer has its old name
    }
  try {
    for (const auto convert : kRunConversions) convert(run);
  } catch (const older::Json::exception&) {
    throw OutputError{folder_->string() + ": has a damaged JSON file"};
  }
  for (const auto& [file, document] : run.documents()) documents_[file] = document->is_null() ? "" : document->dump();
  for (auto& [file, table] : run.series) tables_["series/" + file] = std::move(table);
  result_ = json("result.json");
}

StoredRun::StoredRun(std::map<std::string, std::string> files) : documents_{std::move(files)} {
  result_ = json("result.json");
}

JsonValue StoredRun::json(const std::string& file) const { return JsonValue::parse(json_text(file)); }

std::string StoredRun::json_text(const std::string& file) const {
  const auto converted = documents_.find(file);
  if (converted != documents_.end()) return converted->second;
  return folder_ ? content_if_present(*folder_ / file) : "";
}

Csv StoredRun::table(const std::string& file) const {
  const auto converted = tables_.find(file);
  if (converted != tables_.end()) return converted->second;
  Csv table = parse_csv(json_text(file));
  if (!table.names.empty() && table.names.back() == kLeftOutColumn) table.names.pop_back();  // it is no series
  return table;
}

}  // namespace kafkasim::sim
