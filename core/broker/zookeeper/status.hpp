// What a broker in ZooKeeper mode believes about its session and about the controller.
#pragma once

#include <cstdint>

#include "core/base/ids.hpp"

namespace kafkasim::core {

struct ZooKeeperStatus {
  /// A disconnected broker does not know whether its session has expired.
  enum class Session : std::uint8_t { connecting, connected, disconnected };
  /// `loading`: it has been elected, and still reads the metadata from ZooKeeper.
  enum class Role : std::uint8_t { broker, loading, controller };

  Session session = Session::connecting;
  BrokerId server;                    // the node id of the ZooKeeper server that it uses or tries
  BrokerId controller;                // the sender of the last request that it has accepted from a controller
  std::int32_t controller_epoch = 0;  // of that request
  Role role = Role::broker;           // a replaced controller keeps its role until it learns of the expiry
  std::int32_t own_epoch = 0;         // its controller epoch, unless `role` is `broker`
};

}  // namespace kafkasim::core
