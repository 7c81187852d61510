// 64 x 64 -> 128 bit multiplication, the building block of hashing and of drawing below a bound.
#pragma once

#include <cstdint>

namespace kafkasim::sim {

__extension__ using Wide = unsigned __int128;

/// The upper half of the 128-bit product.
constexpr std::uint64_t multiply_high(std::uint64_t a, std::uint64_t b) {
  return static_cast<std::uint64_t>((static_cast<Wide>(a) * b) >> 64);
}

/// Both halves of the 128-bit product, folded together by exclusive or.
constexpr std::uint64_t multiply_fold(std::uint64_t a, std::uint64_t b) {
  const Wide product = static_cast<Wide>(a) * b;
  return static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64);
}

/// `value * numerator / denominator`, rounded down, without an overflow of the product. None of them is negative.
constexpr std::int64_t multiply_divide(std::int64_t value, std::int64_t numerator, std::int64_t denominator) {
  return static_cast<std::int64_t>(static_cast<Wide>(value) * static_cast<Wide>(numerator) /
                                   static_cast<Wide>(denominator));
}

/// The finaliser of splitmix64 (Steele, Lea, Flood 2014): a bijection that spreads every input bit.
constexpr std::uint64_t mix(std::uint64_t word) {
  word = (word ^ (word >> 30)) * 0xbf58476d1ce4e5b9ULL;
  word = (word ^ (word >> 27)) * 0x94d049bb133111ebULL;
  return word ^ (word >> 31);
}

}  // namespace kafkasim::sim
