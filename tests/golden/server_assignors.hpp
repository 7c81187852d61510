// The cases of the server-side assignors in assignors.jsonl and assignor-sequences.jsonl.
#pragma once

#include "tests/golden/adapter.hpp"

namespace kafkasim::golden {

/// `input` has the fields topics, members and expected. `assignor` is its name in the case.
Verdict judge_server_assignor(const std::string& assignor, const Json& input);

}  // namespace kafkasim::golden
