// DescribeClientQuotas and AlterClientQuotas. They share the table of quotas with the timeline.
#include <algorithm>
#include <array>
#include <bit>
#include <cmath>

#include "core/base/stable_order.hpp"
#include "sim/run/world/quota_state.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::string_view kEntityKinds[] = {"user", "client-id", "ip"};
constexpr std::size_t kUser = 0, kClient = 1, kAddress = 2;

/// The names by kind, as in QuotaEntity.
using Entity = std::array<std::string, std::size(kEntityKinds)>;

// These return the size of their table for an unknown name.
std::size_t entity_kind(const Data& part) {
  return static_cast<std::size_t>(std::find(kEntityKinds, std::end(kEntityKinds), part["kind"].view()) - kEntityKinds);
}
std::size_t quota_type(std::string_view key) {
  return static_cast<std::size_t>(std::find(kQuotaNames, std::end(kQuotaNames), key) - kQuotaNames);
}

double units_per_value(std::size_t type) {
  return type == static_cast<std::size_t>(QuotaType::request) ? static_cast<double>(kThreadTimePerPercent) : 1;
}

// Returns why the entity is invalid, or "".
std::string read_entity(const Data& parts, Entity& entity) {
  for (const Data& part : parts) {
    const std::size_t kind = entity_kind(part);
    if (kind == entity.size()) return "Unhandled client quota entity type: " + part["kind"].text();
    if (!part["name"].null() && part["name"].view().empty()) return "Empty " + part["kind"].text() + " not supported";
    entity[kind] = part["name"].null() ? kDefaultEntity : part["name"].view();
  }
  if (entity == Entity{}) return "Invalid empty client quota entity";
  const bool has_client = !entity[kUser].empty() || !entity[kClient].empty();
  return has_client && !entity[kAddress].empty() ? "An IP address cannot be combined with a user or a client id." : "";
}

std::string quota_problem(const Entity& entity, const Data& quota) {
  const std::string key = quota["key"].text();
  const double value = std::bit_cast<double>(quota["value"].number());
  const bool is_known = entity[kAddress].empty() ? quota_type(key) < kQuotaTypes || key == "controller_mutation_rate"
                                                 : key == "connection_creation_rate";
  if (!is_known) return "Invalid configuration key " + key;
  if (std::isnan(value) || value <= 0) return "Quota " + key + " must be greater than 0";
  if (!key.ends_with("byte_rate") && key != "connection_creation_rate") return "";
  if (value > (key.ends_with("byte_rate") ? 0x1p63 : 0x1p31 - 1)) return "Proposed value for " + key + " is too large.";
  return std::fmod(value, 1) > 1e-6 ? key + " cannot be a fractional value." : "";
}

void enforce_quota(World& world, const QuotaEntity& entity, std::size_t type, std::optional<double> value) {
  constexpr double kLargest = 1e15;  // as in a scenario
  if (!world.quotas) world.quotas.emplace();
  const double units = std::clamp(value.value_or(1) * units_per_value(type), 1.0, kLargest);
  world.quotas->tables[type].set(entity, value ? std::llround(units) : kUnlimited);
  if (!value) return;
  std::vector<QuotaEntity>& known = world.quotas->set_by_clients;
  const auto index = static_cast<std::size_t>(std::ranges::find(known, entity) - known.begin());
  if (index == known.size()) known.push_back(entity);
  world.quotas->set_by[type][entity] = kFirstQuotaOfClient + index;
}

void set_quota(Call& call, const Entity& entity, const Data& quota) {
  const std::string key = quota["key"].text();
  const bool removes = quota["remove"].flag();
  if (quota_type(key) < kQuotaTypes && entity[kAddress].empty())
    return enforce_quota(call.world(), {entity[kUser], entity[kClient]}, quota_type(key),
                         removes ? std::nullopt : std::optional{std::bit_cast<double>(quota["value"].number())});
  std::vector<Shared::Quota>& others = call.shared.other_quotas;
  std::erase_if(others, [&](const Shared::Quota& other) { return other.entity == entity && other.key == key; });
  if (removes) return;
  others.push_back({entity, key, quota["value"].number()});
  call.shared.warn("the quota " + key + " is not modelled, so it has no effect");
}

std::string alter_entity(Call& call, const Data& entry) {
  Entity entity;
  std::string problem = read_entity(entry["entity"], entity);
  std::set<std::string_view> keys;
  bool adds = false;
  for (const Data& quota : entry["quotas"]) {
    if (!keys.insert(quota["key"].view()).second) return "Duplicate quota key " + quota["key"].text();
    adds = adds || !quota["remove"].flag();
    if (problem.empty() && !quota["remove"].flag()) problem = quota_problem(entity, quota);
  }
  const World& world = call.world();
  if (!world.scenario().rules.throttled_response_is_immediate) return "The scenario's release lacks this request.";
  if (adds && std::ssize(call.shared.other_quotas) + (world.quotas ? std::ssize(world.quotas->set_by_clients) : 0) >=
                  call.shared.journal.limits.names)
    return "The cluster has too many quotas; raise --max-names.";
  if (problem.empty() && !call.in["validate_only"].flag())
    for (const Data& quota : entry["quotas"]) set_quota(call, entity, quota);
  return problem;
}

constexpr int kExactName = 0, kDefaultName = 1, kAnyName = 2;  // the types of a match

// Sets the error if the filter is invalid.
void check_filter(const Data& components, Data& answer) {
  std::array<bool, std::size(kEntityKinds)> seen{};
  for (const Data& part : components) {
    const std::int64_t match = part["match"].number();
    if (entity_kind(part) == seen.size())
      return set_error(answer,
                       part["kind"].view().empty() ? ErrorCode::INVALID_REQUEST : ErrorCode::UNSUPPORTED_VERSION,
                       "Unsupported entity type " + part["kind"].text());
    if (std::exchange(seen[entity_kind(part)], true))
      return set_error(answer, ErrorCode::INVALID_REQUEST, "The filter has an entity type more than once.");
    if (match < kExactName || match > kAnyName || part["name"].null() == (match == kExactName))
      return set_error(answer, ErrorCode::INVALID_REQUEST, "Only an exact match has a name, and it needs one.");
  }
  if (seen[kAddress] && (seen[kUser] || seen[kClient]))
    set_error(answer, ErrorCode::INVALID_REQUEST, "An IP address cannot be combined with a user or a client id.");
}

bool selects_entity(const Data& request, const Entity& entity) {
  for (const Data& part : request["components"]) {
    const std::string& name = entity[entity_kind(part)];
    const std::int64_t match = part["match"].number();
    if (name.empty() || (match != kAnyName && name != (match == kDefaultName ? kDefaultEntity : part["name"].view())))
      return false;
  }
  const auto missing = static_cast<std::size_t>(std::ranges::count(entity, ""));
  return !request["strict"].flag() || request["components"].size() + missing == entity.size();
}

std::vector<Shared::Quota> all_quotas(const Call& call) {
  std::vector<Shared::Quota> quotas = call.shared.other_quotas;
  for (std::size_t type = 0; type < kQuotaTypes && call.world().quotas; ++type)
    for (const auto& [entity, limit] : call.world().quotas->tables[type].limits())
      quotas.push_back({{entity.user, entity.client_id, ""},
                        std::string{kQuotaNames[type]},
                        std::bit_cast<std::int64_t>(static_cast<double>(limit) / units_per_value(type))});
  return quotas;
}

// A broker writes the parts of an entity and its quotas in the order of a hash map. Some tests of clients expect it.
std::ptrdiff_t place_in_response(const Call& call, std::string_view key) {
  static constexpr std::string_view kFirst[] = {"client-id", "consumer_byte_rate", "request_percentage"};
  if (!call.rules().orders_quotas) return 0;
  return std::ranges::find(kFirst, key) - std::begin(kFirst);
}

Data& add_entity(Call& call, const Entity& entity) {
  Data& entry = call.out.add("entries");
  std::vector<std::size_t> kinds{kUser, kClient, kAddress};
  stable_order(kinds, [&](std::size_t a, std::size_t b) {
    return place_in_response(call, kEntityKinds[a]) < place_in_response(call, kEntityKinds[b]);
  });
  for (const std::size_t kind : kinds) {
    if (entity[kind].empty()) continue;
    Data& part = entry.add("entity").set_text("kind", std::string{kEntityKinds[kind]});
    if (entity[kind] != kDefaultEntity) part.set_text("name", entity[kind]);
  }
  return entry;
}

}  // namespace

void describe_quotas(Call& call) {
  check_filter(call.in["components"], call.out);
  if (call.out["error"].flag()) return;
  call.at_broker([&call](const core::Broker&) {
    call.out.edit("entries");
    std::map<std::string, Data*> entries;
    std::vector<Shared::Quota> quotas = all_quotas(call);
    stable_order(quotas, [&](const Shared::Quota& a, const Shared::Quota& b) {
      return place_in_response(call, a.key) < place_in_response(call, b.key);
    });
    for (const auto& [entity, key, value] : quotas) {
      if (!selects_entity(call.in, entity)) continue;
      Data*& entry = entries[entity[kUser] + '\0' + entity[kClient] + '\0' + entity[kAddress]];
      if (entry == nullptr) entry = &add_entity(call, entity);
      entry->add("quotas").set_text("key", key).set("value", value);
    }
  });
}

void alter_quotas(Call& call) {
  call.at_broker([&call](const core::Broker&) {
    const ErrorCode error = call.authorize_on_cluster();
    for (const Data& entry : call.in["entries"]) {
      Data& answer = call.out.add("entries").set("error", error);
      std::vector<const Data*> parts;
      for (const Data& part : entry["entity"]) parts.push_back(&part);
      stable_order(parts, [&](const Data* a, const Data* b) {
        return place_in_response(call, (*a)["kind"].view()) < place_in_response(call, (*b)["kind"].view());
      });
      for (const Data* part : parts) {
        Data& copy = answer.add("entity").set_text("kind", (*part)["kind"].text());
        if (!(*part)["name"].null()) copy.set_text("name", (*part)["name"].text());
      }
      if (std::string problem = error == ErrorCode::NONE ? alter_entity(call, entry) : ""; !problem.empty())
        set_error(answer, ErrorCode::INVALID_REQUEST, std::move(problem));
    }
  });
}

}  // namespace kafkasim::sim::wire
