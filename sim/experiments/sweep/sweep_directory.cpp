#include "sim/experiments/sweep/sweep_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/experiments/sweep/boundary_report.hpp"
#include "sim/present/files/file_protection.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/run/kernel/fingerprint.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr const char* kManifestFile = "sweep.json";
constexpr const char* kRunsFile = "runs.ndjson";
constexpr const char* kUnusedRunsFile = "unused-runs.ndjson";
constexpr const char* kRunsCsvFile = "runs.csv";
constexpr const char* kSummaryFile = "summary.csv";
constexpr const char* kBoundaryFile = "boundary.csv";
constexpr const char* kCsvFiles[] = {kSummaryFile, kBoundaryFile, kRunsCsvFile};

bool is_present(const fs::path& path) { return fs::exists(fs::symlink_status(path)); }

// Reads line by line, because runs.csv can be larger than the memory.
std::string lines_hash(std::istream&& in) {
  Fingerprint hash;
  for (std::string line; std::getline(in, line);) hash.absorb(line);
  return hash.hex();
}

bool has_hash(const fs::path& file, const std::string& hash) {
  return fs::is_regular_file(fs::symlink_status(file)) && lines_hash(std::ifstream{file, std::ios::binary}) == hash;
}

// Visits the complete lines of runs in both files that have them, until `visit` returns false.
void visit_run_lines(const fs::path& directory,
                     const std::function<bool(const std::string&, const JsonValue&)>& visit) {
  for (const char* name : {kRunsFile, kUnusedRunsFile}) {
    if (!is_present(directory / name)) continue;
    std::ifstream in{directory / name, std::ios::binary};
    for (std::string line; std::getline(in, line) && !in.eof();)
      if (const JsonValue json = JsonValue::parse(line); is_record(json) && !visit(line, json)) return;
    if (!in.eof()) throw OutputError{(directory / name).string() + ": cannot read it: " + std::strerror(errno)};
  }
}

fs::path temporary_path(const fs::path& directory, const std::string& name) {
  return directory / (".kafkasim-" + content_hash(name).substr(0, 8) + ".tmp");
}

}  // namespace

SweepDirectory::Lock::~Lock() {
  if (descriptor >= 0) close(descriptor);
}

SweepDirectory::SweepDirectory(fs::path path, const SweepDefinition& sweep, const std::vector<SweepInput>& inputs)
    : path_{std::move(path)}, sweep_{sweep}, inputs_{inputs} {
  if (!is_present(path_)) fs::create_directories(path_);
  ResultDirectory::recover(path_);
  lock_.descriptor = open(path_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock_.descriptor < 0) throw OutputError{path_.string() + ": cannot open the directory: " + std::strerror(errno)};
  // Some network file systems have no locks. The sweep then runs without one.
  if (flock(lock_.descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
    throw OutputError{path_.string() + ": another sweep is writing to this directory; wait until it ends"};
  check(path_, sweep, inputs);
}

void SweepDirectory::check(const fs::path& path, const SweepDefinition& sweep, const std::vector<SweepInput>& inputs) {
  const std::string advice = "; choose another directory for --out";
  if (is_present(path / "result.json") || is_present(path / "run.json"))
    throw OutputError{path.string() + ": has the result of a run" + advice};
  const auto check_file = [&](const std::string& name, bool is_own) {
    require_replaceable(path / name, is_own ? FileAuthor::kafkasim : FileAuthor::user, "--out");
  };
  const JsonValue manifest = read_json(path / kManifestFile);
  if (is_present(path / kManifestFile)) {
    check_file(kManifestFile, static_cast<bool>(manifest["format_version"]));
    const std::string difference = origin_difference(read_definition(manifest, (path / kManifestFile).string()), sweep);
    if (!difference.empty()) throw OutputError{path.string() + ": has runs that were made with " + difference + advice};
  }
  for (const char* name : {kRunsFile, kUnusedRunsFile})
    check_file(name, manifest && fs::is_regular_file(fs::symlink_status(path / name)));
  const auto is_unchanged = [&](const std::string& name) {
    return has_hash(path / name, manifest["files"][name].string());
  };
  for (const char* name : kCsvFiles) check_file(name, is_unchanged(name));
  // An equal file stays in place. Without a manifest it is the user's, because it may be the original scenario.
  for (const SweepInput& input : inputs)
    if (!manifest["files"][input.name] || !has_hash(path / input.name, lines_hash(std::istringstream{input.text})))
      check_file(input.name, is_unchanged(input.name));
}

void SweepDirectory::visit_runs(const fs::path& path, const SweepDefinition& sweep,
                                const std::function<bool(const RunRecord&)>& visit) {
  visit_run_lines(path, [&](const std::string&, const JsonValue& json) {
    const std::optional<RunRecord> record = read_run_record(json, sweep);
    return !record || visit(*record);
  });
}

fs::path SweepDirectory::prepare(const std::string& name, const std::function<void(std::ostream&)>& write) const {
  const fs::path file = temporary_path(path_, name);
  fs::remove(file);
  std::ofstream out{file, std::ios::binary};
  if (out) write(out);
  out.close();
  // The content must be on the disk before the file replaces finished runs.
  const int descriptor = out ? open(file.c_str(), O_WRONLY | O_CLOEXEC) : -1;
  const bool written = descriptor >= 0 && fsync(descriptor) == 0;
  const std::string reason = std::strerror(errno);
  if (descriptor >= 0) close(descriptor);
  if (written) return file;
  fs::remove(file);
  throw OutputError{(path_ / name).string() + ": cannot write it: " + reason};
}

void SweepDirectory::publish(const std::string& name) const {
  fs::create_directories((path_ / name).parent_path());
  fs::rename(temporary_path(path_, name), path_ / name);
}

void SweepDirectory::write_manifest() const {
  JsonWriter json;
  json.begin_object();
  write_definition(json, sweep_);
  json.key("files").begin_object();
  for (const auto& [name, hash] : hashes_) json.key(name).string(hash);
  json.end_object();
  json.end_object();
  prepare(kManifestFile, [&](std::ostream& out) { out << json.text() << "\n"; });
  publish(kManifestFile);
}

RunStore& SweepDirectory::begin() {
  const WritingResults writing;
  // A file is removed before the manifest forgets its hash, and it is added after the manifest has its hash.
  for (const char* name : kCsvFiles) fs::remove(path_ / name);
  for (const SweepInput& input : inputs_) {
    hashes_[input.name] = lines_hash(std::istringstream{input.text});
    if (!has_hash(path_ / input.name, hashes_[input.name])) fs::remove(path_ / input.name);
  }
  write_manifest();
  for (const SweepInput& input : inputs_) {
    if (is_present(path_ / input.name)) continue;
    prepare(input.name, [&](std::ostream& out) { out << input.text; });
    publish(input.name);
  }
  store_.emplace(sweep_, path_ / kRunsFile);
  if (is_present(path_ / kUnusedRunsFile))
    visit_runs(path_, sweep_, [&](const RunRecord& record) {
      store_->add(record);
      return true;
    });
  return *store_;
}

// Earlier commands may have had other values or seeds. Their runs move to a file of their own, for later commands.
void SweepDirectory::set_unused_runs_aside() const {
  std::set<std::string> written;  // hashes; a command that was killed can have left a line in both files
  const fs::path file = prepare(kUnusedRunsFile, [&](std::ostream& out) {
    visit_run_lines(path_, [&](const std::string& line, const JsonValue& json) {
      if (!read_run_record(json, sweep_) && written.insert(content_hash(line)).second) out << line << "\n";
      return true;
    });
  });
  if (fs::file_size(file) > 0) return publish(kUnusedRunsFile);
  fs::remove(file);
  fs::remove(path_ / kUnusedRunsFile);
}

void SweepDirectory::finish(const SweepSummary& summary) {
  const WritingResults writing;
  set_unused_runs_aside();
  prepare(kRunsFile, [&](std::ostream& out) { write_runs_ndjson(out, *store_); });
  publish(kRunsFile);
  for (const char* name : kCsvFiles)
    if (is_present(path_ / name))
      throw OutputError{(path_ / name).string() + ": was created during the sweep; move it and repeat the command"};
  const auto hash_of = [](const fs::path& file) { return lines_hash(std::ifstream{file, std::ios::binary}); };
  hashes_[kRunsCsvFile] = hash_of(prepare(kRunsCsvFile, [&](std::ostream& out) { write_runs_csv(out, *store_); }));
  const char* const last_file = sweep_.boundary ? kBoundaryFile : kSummaryFile;
  hashes_[last_file] = hash_of(prepare(last_file, [&](std::ostream& out) {
    if (sweep_.boundary)
      write_boundary_csv(out, *store_);
    else
      write_summary_csv(out, sweep_, summary);
  }));
  write_manifest();
  publish(kRunsCsvFile);
  publish(last_file);
}

}  // namespace kafkasim::sim
