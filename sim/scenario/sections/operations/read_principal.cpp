// The user name of a client, which ACLs and quotas refer to.
#include <algorithm>

#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

std::string read_principal(const SectionReader& section, const std::string& fallback) {
  const auto written = section.get<std::string>("principal");
  if (!written) return fallback;
  std::string name = written->substr(written->starts_with("User:") ? 5 : 0);
  const bool is_subject = name.contains('=');  // of a certificate
  const auto allowed = [is_subject](char c) {
    if (is_subject) return static_cast<unsigned char>(c) >= ' ' && c != '\x7f';
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view{"._-@=,/ "}.contains(c);
  };
  if (!name.empty() && name.size() <= (is_subject ? 1024U : 249U) && std::ranges::all_of(name, allowed)) return name;
  section.error("principal",
                "a principal has 1 to 249 letters, digits, spaces or characters of . _ - @ = , /; "
                "write a name such as shop, or a subject such as CN=shop");
  return fallback;
}

}  // namespace kafkasim::sim
