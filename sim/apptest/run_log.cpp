#include "sim/apptest/run_log.hpp"

#include <algorithm>
#include <fstream>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/serve/server/test_plan.hpp"

namespace kafkasim::sim::apptest {
namespace {

// Returns the last lines of the file, which it moves to the end of `whole`.
std::vector<std::string> move_output(const std::string& file, const char* process, const wire::PasswordMask& mask,
                                     std::ostream& whole) {
  constexpr std::size_t kMostLines = 20, kMostBytes = 300;
  mask.hide_in_file(file);
  std::vector<std::string> lines;
  std::ifstream in{file};
  if (in.peek() != std::ifstream::traits_type::eof()) whole << "kafkasim: the output of the " << process << "\n";
  for (std::string line; std::getline(in, line);) {
    whole << line << "\n";
    if (line.find_first_not_of(" \t\r^~") != std::string::npos)  // Python underlines the failed expression
      lines.push_back(printable_line(line.substr(0, kMostBytes)));
    if (lines.size() > kMostLines) lines.erase(lines.begin());
  }
  std::error_code ignored;  // the next test removes a file that stays
  if (whole.flush()) std::filesystem::remove(file, ignored);
  return lines;
}

}  // namespace

bool RunLog::mentions_terminal() const {
  for (const std::vector<std::string>* lines : {&command, &worker})
    for (const std::string& line : *lines)
      for (const char* word : {"/dev/tty", "no tty", "not a tty", "not a TTY", " terminal"})
        if (line.contains(word)) return true;
  return false;
}

RunLog collect_run_log(const std::string& run, const wire::PasswordMask& mask) {
  const std::string file = run + ".log";
  if (!std::filesystem::exists(file)) return {};
  mask.hide_in_file(file);
  RunLog log;
  std::ifstream own{file};
  for (std::string line; log.error.empty() && std::getline(own, line);)
    if (const std::size_t at = line.find("error: "); line.starts_with("kafkasim: ") && at != std::string::npos)
      log.error = line.substr(at + 7);
  std::ofstream whole{file, std::ios::app};
  log.command = move_output(run + wire::kCommandLog, "command", mask, whole);
  log.worker = move_output(run + wire::kWorkerLog, "worker", mask, whole);
  log.check = move_output(run + wire::kCheckLog, "check", mask, whole);
  return log;
}

std::string last_words(const std::vector<std::string>& lines) {
  constexpr std::size_t kShownLines = 2;
  std::vector<std::string> shown;
  for (std::size_t i = lines.size() - std::min(lines.size(), kShownLines); i < lines.size(); ++i)
    shown.push_back(lines[i].substr(std::min(lines[i].find_first_not_of(' '), lines[i].size())));
  std::erase(shown, "");
  return joined(shown, " | ");
}

}  // namespace kafkasim::sim::apptest
