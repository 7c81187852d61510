// The storage of DenseMap. It does not know the type of the entries, so it is compiled once.
#pragma once

#include <cstddef>
#include <cstdint>

namespace kafkasim {

/// An array of entries in the order of their ranks. A look-up reads no entry, because in a large run most entries are
/// not in the CPU cache. It reads a small index with one bit for each rank instead.
class DenseTable {
 public:
  struct EntryType {
    std::size_t bytes;
    std::int64_t (*rank)(const void* entry);
    /// Moves an entry to raw memory unless `to` is null, and destroys it. It is null if an entry is plain bytes.
    void (*relocate)(void* from, void* to);
  };
  /// Copies an entry to raw memory.
  using CopyEntry = void (*)(const void* from, void* to);

  DenseTable() = default;
  DenseTable(const DenseTable& other, CopyEntry copy);
  DenseTable(DenseTable&& other) noexcept;
  DenseTable& operator=(DenseTable&& other) noexcept;
  ~DenseTable();

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  void clear() { remove(0, size_); }

 protected:
  std::byte* bytes() const { return entries_; }
  /// The index of the entry, or size().
  [[gnu::always_inline]] std::size_t locate(std::int64_t rank) const {
    const std::uint64_t distance = distance_to(rank);
    return distance < consecutive_ ? static_cast<std::size_t>(distance) : locate_after_gap(rank);
  }
  /// The index of the first entry with at least this rank.
  std::size_t first_from(std::int64_t rank) const;
  /// Relocates an entry with a new rank into the table, and returns its new address.
  void* add(void* made, const EntryType& type);
  void remove(std::size_t first, std::size_t last);

 private:
  // The entries among 32 consecutive ranks.
  struct Block {
    std::int64_t first_rank = 0;
    std::uint32_t present = 0;  // one bit for each rank; 0 in a free slot
    std::uint32_t start = 0;    // the index of its first entry
  };

  std::byte* entry(std::size_t index) const { return entries_ + index * type_->bytes; }
  std::int64_t rank_at(std::size_t index) const { return type_->rank(entry(index)); }
  [[gnu::always_inline]] std::uint64_t distance_to(std::int64_t rank) const {
    return static_cast<std::uint64_t>(rank) - static_cast<std::uint64_t>(first_rank_);
  }
  std::size_t locate_after_gap(std::int64_t rank) const;
  Block& block_of(std::int64_t rank) const;
  void swap(DenseTable& other) noexcept;
  void move_entries(std::byte* from, std::size_t count, std::byte* to) const;
  void add_to_index(std::int64_t rank, std::size_t index, bool is_last);
  void grow_index();
  void rebuild_index();

  std::byte* entries_ = nullptr;
  std::int64_t first_rank_ = 0;
  std::uint32_t size_ = 0;
  std::uint32_t consecutive_ = 0;  // so many entries at the start have no gap in their ranks
  std::uint32_t near_ = 0;         // one bit for each of the 32 ranks from `first_rank_` on
  std::uint32_t used_blocks_ = 0;
  Block* blocks_ = nullptr;  // a hash table with 2^block_bits_ slots, for all other entries
  std::uint8_t block_bits_ = 0;
  std::uint8_t capacity_bits_ = 0;  // `entries_` has room for 2^capacity_bits_ entries, unless it is null
  const EntryType* type_ = nullptr;
};

}  // namespace kafkasim
