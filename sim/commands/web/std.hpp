// What the C++ library of emscripten 3.1.6 lacks (LLVM 13's): read before everything else, see CMakeLists.txt.
#pragma once

#include <version>

#if !defined(__cpp_lib_bit_cast) && !defined(KAFKASIM_BIT_CAST)
#define KAFKASIM_BIT_CAST  // a precompiled header has it already
namespace std {            // NOLINT(cert-dcl58-cpp): there it is looked for
template <class To, class From>
constexpr To bit_cast(const From& from) noexcept {
  return __builtin_bit_cast(To, from);
}
}  // namespace std
#endif
