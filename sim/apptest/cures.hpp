// The cures of `kafkasim test` in the words of each client library. tests/serve/test_cures.py tries them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim::apptest {

enum class Cure : std::uint8_t { none, acks, idempotence, errors, flush, isolation, poll, commit, reset, offsets };

/// "With LIBRARY: ...", for each of these libraries. If none is known, it is the sentence for the Java client.
std::string library_cure(Cure cure, const std::vector<std::string>& libraries, Cure second = Cure::none);
/// The time within which these libraries give up a record by default, if they limit the number of retries. If none is
/// known, it is the longest such time.
Duration default_retry_time(const std::vector<std::string>& libraries);
/// Whether a retry of one of these libraries can give a record a new timestamp. It is true if none is known.
bool may_renew_timestamps(const std::vector<std::string>& libraries);

}  // namespace kafkasim::sim::apptest
