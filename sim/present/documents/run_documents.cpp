#include "sim/present/documents/run_documents.hpp"

#include <utility>

#include "sim/common/util/files.hpp"
#include "sim/present/files/run_files.hpp"
#include "sim/present/page_data/page_data.hpp"
#include "sim/present/stored/stored_run.hpp"
#include "sim/record/recording/recorder.hpp"

namespace kafkasim::sim {

void RunDocuments::add_needs(RecordingNeeds& needs) const {
  if (folder) need_run_files(*folder, files, start_date, needs);
  if (has_page_data()) need_page_data(needs);
}

void RunDocuments::write(const Recording& recording, const Result& result, bool is_explained) const {
  if (has_page_data()) {
    std::string data =
        page_data(recording, result, is_explained && causes ? causes(recording.view.scenario(), result) : "[]");
    if (folder) write_file(*folder / kPageData, data);
    if (page != nullptr) *page = std::move(data);
    if (stored != nullptr) *stored = StoredRun{plotted_files(recording, result)};
  }
  if (folder) write_run_files(*folder, recording, result);
}

}  // namespace kafkasim::sim
