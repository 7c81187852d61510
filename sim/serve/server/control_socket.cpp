#include "sim/serve/server/control_socket.hpp"

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim::wire {
namespace {

namespace fs = std::filesystem;

// Returns -1 if no process listens there.
int connect_to(const fs::path& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.native().copy(address.sun_path, sizeof address.sun_path - 1);
  const int socket = ::socket(AF_UNIX, SOCK_STREAM, 0);
  if (::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return socket;
  ::close(socket);
  return -1;
}

fs::path only_running() {
  std::vector<std::string> ports;
  for (const fs::directory_entry& entry : fs::directory_iterator{control_folder()})
    if (const int socket = entry.path().extension() == ".sock" ? connect_to(entry.path()) : -1; socket >= 0) {
      ::close(socket);
      ports.push_back(entry.path().stem().string());
    }
  if (ports.empty()) throw OutputError{"no `kafkasim serve` is running; start one first"};
  if (ports.size() == 1) return control_folder() / (ports.front() + ".sock");
  std::ranges::sort(ports);
  throw OutputError{"several `kafkasim serve` are running; choose one with --port: " + joined(ports, ", ")};
}

}  // namespace

fs::path control_folder() {
  constexpr std::size_t kLongestBase = 60;  // the path of a socket has about 100 bytes at most
  const char* runtime = std::getenv("XDG_RUNTIME_DIR");
  const bool usable = runtime != nullptr && *runtime == '/' && std::string_view{runtime}.size() <= kLongestBase &&
                      ::access(runtime, W_OK) == 0;
  fs::path folder = fs::path{usable ? runtime : "/tmp"} / ("kafkasim-" + std::to_string(::geteuid()));
  ::mkdir(folder.c_str(), S_IRWXU);
  struct stat status {};
  if (::lstat(folder.c_str(), &status) != 0 || !S_ISDIR(status.st_mode) || status.st_uid != ::geteuid() ||
      (status.st_mode & (S_IRWXG | S_IRWXO)) != 0)
    throw OutputError{folder.string() + ": is not a private folder of this user; remove it, or set XDG_RUNTIME_DIR"};
  return folder;
}

fs::path control_path(std::int32_t first_port) { return control_folder() / (std::to_string(first_port) + ".sock"); }

fs::path claim_control_path(std::int32_t first_port) {
  fs::path path = control_path(first_port);
  if (const int socket = connect_to(path); socket >= 0) {
    ::close(socket);
    path.replace_filename(fmt::format("{}-{}.sock", first_port, ::getpid()));
  }
  fs::remove(path);
  return path;
}

std::string send_control_line(std::string_view line, std::optional<std::int32_t> first_port) {
  const char* inherited = std::getenv(kControlVariable);
  const fs::path path = first_port ? control_path(*first_port) : inherited != nullptr ? inherited : only_running();
  const int socket = connect_to(path);
  if (socket < 0) throw OutputError{"no `kafkasim serve` has the first port " + path.stem().string()};
  const std::string request = std::string{line} + "\n";
  std::string answer;
  if (::send(socket, request.data(), request.size(), MSG_NOSIGNAL) == std::ssize(request)) {
    char chunk[4096];
    for (ssize_t count = 0; (count = ::read(socket, chunk, sizeof chunk)) > 0;)
      answer.append(chunk, static_cast<std::size_t>(count));
  }
  ::close(socket);
  if (answer.empty()) throw OutputError{"`kafkasim serve` has ended without an answer"};
  return answer;
}

}  // namespace kafkasim::sim::wire
