// Copies and destroys the clients. That is much code and rarely runs, so it is not in a HOT file.
#include "core/client/consumer.hpp"
#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/client/consumer/network_thread.hpp"
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/producer.hpp"

namespace kafkasim::core {

DEFINE_SPECIAL_MEMBERS(Consumer)
DEFINE_SPECIAL_MEMBERS(Producer)

bool operator==(const Consumer&, const Consumer&) = default;

}  // namespace kafkasim::core
