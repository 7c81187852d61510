#include "sim/common/util/files.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

[[noreturn]] void file_error(const std::filesystem::path& path, const char* what) {
  throw OutputError{path.string() + ": " + what + ": " + std::strerror(errno)};
}

struct CloseStream {
  void operator()(std::FILE* file) const { std::fclose(file); }
};

}  // namespace

void write_file(const std::filesystem::path& path, std::string_view text) {
  std::unique_ptr<std::FILE, CloseStream> file{std::fopen(path.c_str(), "wb")};
  if (!file) file_error(path, "cannot create it");
  const bool written = std::fwrite(text.data(), 1, text.size(), file.get()) == text.size();
  // The close may be the first to notice a full disk.
  if (!written || std::fflush(file.get()) != 0 || std::fclose(file.release()) != 0) file_error(path, "cannot write it");
}

void replace_file(const std::filesystem::path& path, std::string_view text) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(path, error) && !fs::is_regular_file(path, error)) return write_file(path, text);  // a pipe
  const fs::path target = fs::is_symlink(path, error) ? fs::canonical(path) : path;
  const fs::path temporary = target.parent_path() / (".kafkasim-" + target.filename().string().substr(0, 200));
  try {
    write_file(temporary, text);
    if (fs::exists(target, error)) fs::permissions(temporary, fs::status(target).permissions());
    fs::rename(temporary, target);
  } catch (...) {
    fs::remove(temporary, error);
    throw;
  }
}

std::string read_file(const std::filesystem::path& path) {
  const std::unique_ptr<std::FILE, CloseStream> file{std::fopen(path.c_str(), "rb")};
  if (!file) file_error(path, "cannot read it");
  std::string text;
  char buffer[1 << 16];
  while (const std::size_t got = std::fread(buffer, 1, sizeof buffer, file.get())) text.append(buffer, got);
  if (std::ferror(file.get()) != 0) file_error(path, "cannot read it");
  return text;
}

std::string read_first_bytes(const std::filesystem::path& path, std::size_t bytes) {
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return "";
  const std::unique_ptr<std::FILE, CloseStream> file{std::fopen(path.c_str(), "rb")};
  std::string text(bytes, '\0');
  text.resize(file ? std::fread(text.data(), 1, bytes, file.get()) : 0);
  return text;
}

JsonValue read_json(const std::filesystem::path& file) {
  std::error_code error;
  return std::filesystem::is_regular_file(file, error) ? JsonValue::parse(read_file(file)) : JsonValue{};
}

}  // namespace kafkasim::sim
