#include "sim/cli/output/output_file.hpp"

#include <unistd.h>
#include <system_error>
#include <utility>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

OutputFile::OutputFile(std::filesystem::path file, const char* option, Recognizer recognizer, std::size_t first_bytes)
    : file_{std::move(file)}, option_{option}, recognizer_{recognizer}, first_bytes_{first_bytes} {
  check();
}

void OutputFile::check() const {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::is_directory(file_, error))
    throw OutputError{file_.string() + ": is a directory; " + option_ + " needs a file name"};
  if (file_.has_parent_path() && !fs::is_directory(file_.parent_path(), error))
    throw OutputError{file_.parent_path().string() + ": there is no such directory"};
  // A regular file is replaced by a new one in its directory.
  const bool is_special = fs::exists(file_, error) && !fs::is_regular_file(fs::symlink_status(file_, error));
  if (const fs::path folder = fs::absolute(file_).parent_path(); !is_special && ::access(folder.c_str(), W_OK) != 0)
    throw OutputError{file_.string() + ": cannot be written, because you cannot create a file in its directory"};
  // A pipe, a device or an empty file has no content to lose.
  const bool has_content = fs::is_regular_file(file_, error) && fs::file_size(file_, error) > 0;
  require_replaceable(file_, has_content ? recognizer_(read_first_bytes(file_, first_bytes_)) : FileAuthor::unknown,
                      option_);
}

void OutputFile::write(std::string_view content) const {
  check();
  replace_file(file_, content);
}

}  // namespace kafkasim::sim
