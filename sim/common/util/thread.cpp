#include "sim/common/util/thread.hpp"

#include <system_error>
#include <utility>

namespace kafkasim::sim {

Thread::Thread(std::function<void()> work) : work_{std::move(work)} {
  const auto start = [](void* self) noexcept -> void* {
    static_cast<Thread*>(self)->work_();
    return nullptr;
  };
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  int error = pthread_attr_setstacksize(&attributes, kStackBytes);
  if (error == 0) error = pthread_create(&handle_, &attributes, start, this);
  pthread_attr_destroy(&attributes);
  if (error != 0) throw std::system_error{error, std::generic_category(), "cannot start a thread"};
}

Thread::~Thread() { pthread_join(handle_, nullptr); }

}  // namespace kafkasim::sim
