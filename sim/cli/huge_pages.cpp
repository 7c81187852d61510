// Asks Linux for huge pages once the heap is large. A large run touches its state in no useful order, so with pages of
// 4 KiB it spends a fifth of its time on address translation. The program has this file only if it uses tcmalloc.
#include <gperftools/malloc_extension.h>
#include <sys/mman.h>

#include <algorithm>
#include <cstddef>

namespace kafkasim::sim {
namespace {

class HugePageAllocator final : public SysAllocator {
 public:
  HugePageAllocator() noexcept : system_{MallocExtension::instance()->GetSystemAllocator()} {
    if (system_ != nullptr) MallocExtension::instance()->SetSystemAllocator(this);
  }

  // tcmalloc holds a lock during this call.
  void* Alloc(std::size_t size, std::size_t* actual_size, std::size_t alignment) override {
    allocated_ += size;
    if (allocated_ < kSmallHeap || actual_size == nullptr) return system_->Alloc(size, actual_size, alignment);
    void* const memory = system_->Alloc(size, actual_size, std::max(alignment, kHugePage));  // it rounds the size up
    if (memory != nullptr) madvise(memory, *actual_size, MADV_HUGEPAGE);
    return memory;
  }

 private:
  static constexpr std::size_t kHugePage = std::size_t{2} << 20U, kSmallHeap = 4 * kHugePage;

  SysAllocator* system_;
  std::size_t allocated_ = 0;
};

// It is never destroyed, because the destructors of other static objects can allocate.
[[maybe_unused]] const SysAllocator* const kAllocator = new HugePageAllocator;  // NOLINT(cert-err58-cpp)

}  // namespace
}  // namespace kafkasim::sim
