#include "sim/experiments/sweep/run_store.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

RunStore::RunStore(const SweepDefinition& sweep)
    : sweep_{sweep},
      name_{(std::filesystem::temp_directory_path() / "kafkasim-sweep-XXXXXX").string()},
      offsets_(sweep.run_numbers(), -1) {
  const int descriptor = mkstemp(name_.data());
  require(descriptor >= 0, "create");
  unlink(name_.c_str());
  file_.reset(fdopen(descriptor, "w+b"));
  require(file_ != nullptr, "create");
}

RunStore::RunStore(const SweepDefinition& sweep, const std::filesystem::path& path)
    : sweep_{sweep}, name_{path.string()}, offsets_(sweep.run_numbers(), -1) {
  file_.reset(std::fopen(name_.c_str(), "a+b"));
  require(file_ != nullptr && fseeko(file_.get(), 0, SEEK_SET) == 0, "open");
  for (std::string line; read_line(line); end_ += std::ssize(line)) {
    const std::optional<RunRecord> record = read_run_record(JsonValue::parse(line), sweep_);
    if (!record || has(sweep_.run_number(record->cell, record->seed))) continue;
    offsets_[sweep_.run_number(record->cell, record->seed)] = end_;
    ++size_;
  }
  require(ftruncate(fileno(file_.get()), end_) == 0, "write");
}

void RunStore::require(bool success, const char* action) const {
  if (!success) throw OutputError{name_ + ": cannot " + action + " it: " + std::strerror(errno)};
}

bool RunStore::read_line(std::string& line) const {
  line.clear();
  for (int byte = 0; (byte = getc_unlocked(file_.get())) != EOF;) {
    line += static_cast<char>(byte);
    if (byte == '\n') return true;
  }
  require(std::ferror(file_.get()) == 0, "read");
  return false;
}

RunRecord RunStore::get(std::size_t run) const {
  require(fseeko(file_.get(), offsets_[run], SEEK_SET) == 0, "read");
  std::string line;
  read_line(line);
  std::optional<RunRecord> record = read_run_record(JsonValue::parse(line), sweep_);
  if (!record) throw OutputError{name_ + ": another program changed it during the sweep"};
  return std::move(*record);
}

void RunStore::for_each(const std::function<void(const RunRecord&)>& visit) const {
  for (std::size_t run = 0; run < offsets_.size(); ++run)
    if (has(run)) visit(get(run));
}

bool RunStore::add(const RunRecord& record) {
  const std::size_t run = sweep_.run_number(record.cell, record.seed);
  if (has(run)) return same_outcome(get(run), record);
  const std::string line = record_line(record, sweep_);
  // After a failed write the file may end with a part of a line, so nothing more is added.
  require(std::ferror(file_.get()) == 0 && fseeko(file_.get(), end_, SEEK_SET) == 0 &&
              std::fwrite(line.data(), 1, line.size(), file_.get()) == line.size() && std::fflush(file_.get()) == 0,
          "write");
  offsets_[run] = end_;
  end_ += std::ssize(line);
  ++size_;
  return true;
}

}  // namespace kafkasim::sim
