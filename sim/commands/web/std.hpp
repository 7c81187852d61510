// Adds what the C++ library of Emscripten 3.1.6 (LLVM 13) lacks. sim/cmake/compiler.cmake includes it in every unit.
#pragma once

#include <version>

#if !defined(__cpp_lib_bit_cast) && !defined(KAFKASIM_BIT_CAST)
#define KAFKASIM_BIT_CAST  // a precompiled header may contain this file already
namespace std {            // NOLINT(cert-dcl58-cpp): there it is looked for
template <class To, class From>
constexpr To bit_cast(const From& from) noexcept {
  return __builtin_bit_cast(To, from);
}
}  // namespace std
#endif
