// Every request and response that travels between processes. The table in apis.inc lists them.
#pragma once

#include <boost/mp11/algorithm.hpp>
#include <boost/mp11/list.hpp>
#include <cstdint>
#include <string_view>

#include "core/base/tagged_union.hpp"
#include "core/protocol/admin_messages.hpp"
#include "core/protocol/controller_messages.hpp"
#include "core/protocol/data_messages.hpp"
#include "core/protocol/group_messages.hpp"
#include "core/protocol/share_messages.hpp"
#include "core/protocol/transaction_messages.hpp"
#include "core/protocol/zookeeper_messages.hpp"

namespace kafkasim {

/// The component that responds to the requests of an API.
enum class ApiHandler : std::uint8_t {
  broker,          // Broker::on_request
  coordinator,     // CoordinatorHost::on_request, on the broker that is the group or transaction coordinator
  controller,      // Controller::on_request; brokers send the request there
  forwarded,       // Controller::on_request; a client sends the request to any broker, which forwards it (KIP-590)
  share,           // ShareHost::on_request
  zookeeper_mode,  // ZooKeeperMode::on_request, on a broker
  zookeeper,       // ZooKeeper::on_request
};

struct ApiInfo {
  std::string_view name;
  std::int16_t key;
  ApiHandler handler;
};

/// The rows of apis.inc. Row i describes alternative i of Request and of Response.
inline constexpr ApiInfo kApiTable[] = {
#define API(name, key, handler) {#name, key, ApiHandler::handler},
#include "core/protocol/apis.inc"
#undef API
};

// Each row adds a comma and a type, so both lists start with a placeholder that mp_pop_front removes.
// clang-format off
using RequestTypes = boost::mp11::mp_pop_front<boost::mp11::mp_list<void
#define API(name, key, handler) , name##Request
#include "core/protocol/apis.inc"
#undef API
>>;
using ResponseTypes = boost::mp11::mp_pop_front<boost::mp11::mp_list<void
#define API(name, key, handler) , name##Response
#include "core/protocol/apis.inc"
#undef API
>>;
// clang-format on

struct Request : boost::mp11::mp_rename<RequestTypes, UnionStorage> {
  LARGE_UNION(Request);
};

struct Response : boost::mp11::mp_rename<ResponseTypes, UnionStorage> {
  LARGE_UNION(Response);
};

/// The row of a request type in kApiTable, which is Request::index() of a Request that holds it.
template <class Message>
inline constexpr std::int32_t kApi = boost::mp11::mp_find<RequestTypes, Message>::value;

/// The response type of a request type.
template <class Message>
using ResponseTo = boost::mp11::mp_at<ResponseTypes, boost::mp11::mp_find<RequestTypes, Message>>;

/// The name in the table: "Produce", "Fetch" and so on. `api` is a row of kApiTable.
constexpr std::string_view api_name(std::size_t api) { return kApiTable[api].name; }
inline std::string_view api_name(const Request& request) { return api_name(request.index()); }
inline std::string_view api_name(const Response& response) { return api_name(response.index()); }

/// Kafka's API key. Fetch and MetadataFetch have the same key.
constexpr std::int16_t api_key(std::size_t api) { return kApiTable[api].key; }

/// The name that Kafka has for the API key. It differs from api_name() only for MetadataFetch, where it is "Fetch".
std::string_view kafka_api_name(std::size_t api);

inline ApiHandler api_handler(const Request& request) { return kApiTable[request.index()].handler; }

/// Fails an invariant that names the API. A handler calls it for a request that it has no branch for.
[[noreturn]] void fail_unhandled(const Request& request, std::string_view handler);

/// A response of the API in row `api` that has only this error, such as NOT_CONTROLLER. The response type must have a
/// member `error`, as all responses of the controller do.
Response error_response(std::size_t api, ErrorCode error);
/// The error of the whole request. It is NONE for a type that has errors only for its parts.
ErrorCode error_of(const Response& response);

/// Bytes on the wire, framing included: what links and network threads are charged for.
std::int64_t wire_size(const Request& request);
std::int64_t wire_size(const Response& response);
std::int64_t wire_size(const ProduceRequest& request);
std::int64_t wire_size(const FetchRequest& request);

}  // namespace kafkasim
