// Copies and destroys a broker. That is much code and rarely runs, so it is not in a HOT file.
#include "core/broker/broker.hpp"
#include "core/broker/share/share_host.hpp"
#include "core/broker/zookeeper/zookeeper_mode.hpp"
#include "core/controller/controller.hpp"

namespace kafkasim::core {

DEFINE_SPECIAL_MEMBERS(Broker)

}  // namespace kafkasim::core
