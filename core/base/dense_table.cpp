#include "core/base/dense_table.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <new>
#include <utility>

namespace kafkasim {
namespace {

constexpr std::int64_t kRanksOfBlock = 32;

std::int64_t block_start(std::int64_t rank) { return rank & -kRanksOfBlock; }
std::uint32_t bit_in_block(std::int64_t rank) { return 1U << (rank - block_start(rank)); }

}  // namespace

DenseTable::DenseTable(const DenseTable& other, CopyEntry copy) : DenseTable{} {
  if (other.empty()) return;
  type_ = other.type_;
  capacity_bits_ = static_cast<std::uint8_t>(32 - std::countl_zero(other.size_ - 1));
  entries_ = static_cast<std::byte*>(::operator new(type_->bytes << capacity_bits_));
  for (; size_ < other.size_; ++size_) copy(other.entry(size_), entry(size_));
  rebuild_index();
}

DenseTable::DenseTable(DenseTable&& other) noexcept { swap(other); }

DenseTable& DenseTable::operator=(DenseTable&& other) noexcept {
  DenseTable{std::move(other)}.swap(*this);
  return *this;
}

DenseTable::~DenseTable() {
  if (entries_ == nullptr) return;
  clear();
  ::operator delete(entries_);
  delete[] blocks_;
}

void DenseTable::swap(DenseTable& other) noexcept {
  std::swap(entries_, other.entries_);
  std::swap(first_rank_, other.first_rank_);
  std::swap(size_, other.size_);
  std::swap(consecutive_, other.consecutive_);
  std::swap(near_, other.near_);
  std::swap(used_blocks_, other.used_blocks_);
  std::swap(blocks_, other.blocks_);
  std::swap(block_bits_, other.block_bits_);
  std::swap(capacity_bits_, other.capacity_bits_);
  std::swap(type_, other.type_);
}

// Returns a free slot if the table has no such block.
DenseTable::Block& DenseTable::block_of(std::int64_t rank) const {
  const std::int64_t first = block_start(rank);
  const std::uint64_t hash = static_cast<std::uint64_t>(first / kRanksOfBlock) * 0x9e37'79b9'7f4a'7c15U;
  auto slot = static_cast<std::size_t>(hash >> (64 - block_bits_));
  while (blocks_[slot].first_rank != first && blocks_[slot].present != 0) slot = (slot + 1) & ((1U << block_bits_) - 1);
  return blocks_[slot];
}

std::size_t DenseTable::locate_after_gap(std::int64_t rank) const {
  const auto index_in = [this](std::uint32_t present, std::uint32_t bit, std::uint32_t start) {
    return (present & bit) == 0 ? size_ : start + static_cast<std::uint32_t>(std::popcount(present & (bit - 1)));
  };
  if (distance_to(rank) < kRanksOfBlock) return index_in(near_, 1U << distance_to(rank), 0);
  if (used_blocks_ == 0) return size_;
  const Block& block = block_of(rank);
  return index_in(block.present, bit_in_block(rank), block.start);
}

std::size_t DenseTable::first_from(std::int64_t rank) const {
  std::size_t low = 0;
  for (std::size_t high = size_; low < high;) {
    const std::size_t middle = (low + high) / 2;
    if (rank_at(middle) < rank)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

void* DenseTable::add(void* made, const EntryType& type) {
  type_ = &type;
  const std::int64_t rank = type.rank(made);
  const std::size_t index = empty() || rank_at(size_ - 1) < rank ? size_ : first_from(rank);
  if (entries_ == nullptr || size_ == 1U << capacity_bits_) {
    const int bits = entries_ == nullptr ? 0 : capacity_bits_ + 1;
    auto* const larger = static_cast<std::byte*>(::operator new(type.bytes << bits));
    move_entries(entries_, size_, larger);
    ::operator delete(std::exchange(entries_, larger));
    capacity_bits_ = static_cast<std::uint8_t>(bits);
  }
  move_entries(entry(index), size_ - index, entry(index + 1));
  move_entries(static_cast<std::byte*>(made), 1, entry(index));
  ++size_;
  if (index == 0)
    rebuild_index();
  else
    add_to_index(rank, index, index + 1 == size_);
  while (consecutive_ < size_ && distance_to(rank_at(consecutive_)) == consecutive_) ++consecutive_;
  return entry(index);
}

void DenseTable::remove(std::size_t first, std::size_t last) {
  if (first == last) return;
  for (std::size_t i = first; i < last && type_->relocate != nullptr; ++i) type_->relocate(entry(i), nullptr);
  move_entries(entry(last), size_ - last, entry(first));
  size_ -= static_cast<std::uint32_t>(last - first);
  rebuild_index();
}

// The ranges can overlap if the entries move down, or up by one place.
void DenseTable::move_entries(std::byte* from, std::size_t count, std::byte* to) const {
  const std::size_t stride = type_->bytes;
  if (count > 0 && type_->relocate == nullptr) std::memmove(to, from, count * stride);
  for (std::size_t done = 0; done < count && type_->relocate != nullptr; ++done) {
    const std::size_t i = to == from + stride ? count - 1 - done : done;
    type_->relocate(from + i * stride, to + i * stride);
  }
}

void DenseTable::add_to_index(std::int64_t rank, std::size_t index, bool is_last) {
  const bool is_near = distance_to(rank) < kRanksOfBlock, has_no_gap = distance_to(rank) == index;
  for (std::size_t slot = 0; !is_last && used_blocks_ > 0 && slot < std::size_t{1} << block_bits_; ++slot)
    if (blocks_[slot].start >= index) ++blocks_[slot].start;
  if (is_near) near_ |= 1U << distance_to(rank);
  if (has_no_gap) consecutive_ = static_cast<std::uint32_t>(index + 1);
  if (is_near || (has_no_gap && used_blocks_ == 0)) return;
  if (2 * (used_blocks_ + 1) > 1U << block_bits_) grow_index();
  Block& block = block_of(rank);
  if (block.present == 0) ++used_blocks_;
  if ((block.present & (bit_in_block(rank) - 1)) == 0) block.start = static_cast<std::uint32_t>(index);
  block.first_rank = block_start(rank);
  block.present |= bit_in_block(rank);
}

void DenseTable::grow_index() {
  const std::size_t slots = std::size_t{1} << block_bits_;
  Block* const old = std::exchange(blocks_, new Block[2 * slots]);
  ++block_bits_;
  for (std::size_t slot = 0; old != nullptr && slot < slots; ++slot)
    if (old[slot].present != 0) block_of(old[slot].first_rank) = old[slot];
  delete[] old;
}

void DenseTable::rebuild_index() {
  if (used_blocks_ > 0) std::fill_n(blocks_, std::size_t{1} << block_bits_, Block{});
  consecutive_ = near_ = used_blocks_ = 0;
  if (!empty()) first_rank_ = rank_at(0);
  for (std::size_t i = 0; i < size_; ++i) add_to_index(rank_at(i), i, true);
}

}  // namespace kafkasim
