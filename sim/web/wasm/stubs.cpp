// Stubs for the trace writer and the assets of the HTML report. The browser needs neither, so it also needs no zstd.
#include "sim/common/util/trace_file.hpp"
#include "sim/present/page/assets.hpp"

namespace kafkasim::sim {

struct TraceWriter::State {};
TraceWriter::TraceWriter(std::filesystem::path) { throw OutputError{"the browser build cannot write a trace"}; }
TraceWriter::~TraceWriter() = default;
TraceWriter::TraceWriter(TraceWriter&&) noexcept = default;
TraceWriter& TraceWriter::operator=(TraceWriter&&) noexcept = default;
void TraceWriter::line(std::string_view) {}
void TraceWriter::close() {}

namespace page {
const Assets kAssets{};
}

}  // namespace kafkasim::sim
