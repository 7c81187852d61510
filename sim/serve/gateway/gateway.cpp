#include "sim/serve/gateway/gateway.hpp"

#include <algorithm>
#include <charconv>

#include "sim/run/host/runtime.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::pair<int, void (*)(Call&)> kHandlers[] = {{0, produce},
                                                         {1, fetch},
                                                         {2, list_offsets},
                                                         {3, describe_metadata},
                                                         {8, offset_commit},
                                                         {9, offset_fetch},
                                                         {10, find_coordinator},
                                                         {11, join_group},
                                                         {12, heartbeat},
                                                         {13, leave_group},
                                                         {14, sync_group},
                                                         {15, describe_groups},
                                                         {16, list_groups},
                                                         {17, sasl_handshake},
                                                         {18, api_versions},
                                                         {19, create_topics},
                                                         {20, delete_topics},
                                                         {21, delete_records},
                                                         {22, init_producer_id},
                                                         {23, offset_for_leader_epoch},
                                                         {24, add_partitions_to_txn},
                                                         {25, add_offsets_to_txn},
                                                         {26, end_txn},
                                                         {28, txn_offset_commit},
                                                         {32, describe_configs},
                                                         {33, alter_configs},
                                                         {35, describe_log_dirs},
                                                         {37, create_partitions},
                                                         {42, delete_groups},
                                                         {43, elect_leaders},
                                                         {44, alter_configs},
                                                         {45, alter_reassignments},
                                                         {46, list_reassignments},
                                                         {47, offset_delete},
                                                         {55, describe_quorum},
                                                         {60, describe_cluster},
                                                         {61, describe_producers},
                                                         {65, describe_transactions},
                                                         {66, list_transactions},
                                                         {68, consumer_group_heartbeat},
                                                         {69, consumer_group_describe}};

constexpr std::size_t kMaxPendingCalls = 16;         // of a connection; each can hold a large response
constexpr std::int64_t kMaxUnreadBytes = 256 << 10;  // the socket buffers of both machines

std::string unserved_key(std::int64_t key) {
  constexpr int kFirstShareKey = 76, kLastShareKey = 79;
  if (key >= kFirstShareKey && key <= kLastShareKey) return "share groups are not served";
  return "the API key " + std::to_string(key) + " is not served";
}

std::string encode_response(const Call& call) {
  const Version version{call.version, call.version >= call.api.flexible};
  std::string frame(4, '\0');
  put_integer(frame, call.correlation, 4);
  if (version.flexible && call.api.key != kApiVersionsKey) put_unsigned_varint(frame, 0);
  call.out.write(frame, version);
  set_integer(frame, 0, std::ssize(frame) - 4, 4);
  return frame;
}

// Adds the error codes that the response has at any depth.
void collect_errors(const Layout& layout, const Data& data, int version, std::set<ErrorCode>& errors) {
  for (const Layout& field : layout.members) {
    if (version < field.first || version > field.last) continue;
    if (field.name == "error" && data["error"].flag()) errors.insert(static_cast<ErrorCode>(data["error"].number()));
    if (field.type != Layout::Type::structure) continue;
    for (const Data& item : data[field.name]) collect_errors(field, item, version, errors);
  }
}

void count_errors(const Call& call) {
  std::set<ErrorCode> errors;
  collect_errors(call.api.response, call.out, call.version, errors);
  for (const ErrorCode error : errors) ++call.application().errors[{std::string{call.api.name}, error_name(error)}];
}

// Reads the number after the last `separator`, and removes both from the text. Returns -1 if there is none.
std::int64_t take_last_number(std::string_view& text, char separator) {
  const std::size_t at = text.rfind(separator);
  std::int64_t number = -1;
  if (at == std::string_view::npos) return -1;
  const char* end = text.data() + text.size();
  if (std::from_chars(text.data() + at + 1, end, number).ptr != end) return -1;
  text = text.substr(0, at);
  return number;
}

}  // namespace

Gateway::Gateway(World& world, std::shared_ptr<const Journal> journal, const Hindsight& later, Outlet* outlet)
    : journal_{std::move(journal)},
      shared_{world, *journal_, later, outlet},
      next_told_{world.scenario().timeline.size() - world.scenario().outside->told} {
  OutsideHistory& history = *world.outside_history;
  for (const auto& [host, application] : history.applications) applications_.push_back(host);
  history.has_witness = journal_->has_witness;
  if (!journal_->summary) return;
  history.command = journal_->summary->command;
  history.behind = journal_->summary->behind;
}

bool Gateway::wants_request(std::int32_t connection) const {
  const auto found = links_.find(connection);
  if (found == links_.end()) return true;
  const Link& link = found->second;
  const World& world = shared_.world;
  const RequestStream& stream =
      world.network.connection(world.hosts[link.application].channels.at(connection)).requests;
  return link.early.empty() && link.pending.size() < kMaxPendingCalls && stream.sent - stream.read < kMaxUnreadBytes;
}

bool Gateway::refuses(std::size_t port) const {
  const View view{shared_.world};
  const Host& broker = *view.broker_host(shared_.brokers[port % shared_.brokers.size()]);
  const HostIndex application = applications_.at(port / shared_.brokers.size());
  return broker.powered && view.topology().reachable(application, broker.index) &&
         view.topology().reachable(broker.index, application) && !(broker.up() && broker.broker()->accepts_clients());
}

Instant Gateway::next_input() const {
  if (!next_) next_ = journal_->read(position_);
  return next_ ? next_->at : kNever;
}

void Gateway::take_input(World& world) {
  Input input = *std::exchange(next_, std::nullopt);
  if (world.outside_history->ended) return;
  world.scheduler.fingerprint().absorb(input.bytes);
  switch (input.kind) {
    case Input::Kind::open:
      return open(input);
    case Input::Kind::frame:
      return request(std::move(input));
    case Input::Kind::close:
      shared_.groups.closed_by_client(input.connection);
      return close(input.connection);
    case Input::Kind::reject:
      return reject(input.connection, input.bytes);
    case Input::Kind::tell:
      if (next_told_ < world.timeline.entries.size())
        schedule_entry(world, world.now(), next_told_++, entry_step::apply);
      return;
    case Input::Kind::witness:
      return witness(input.bytes);
    case Input::Kind::end:
      while (!links_.empty()) close(links_.begin()->first);
      world.outside_history->ended = true;
  }
}

void Gateway::open(const Input& input) {
  const auto port = static_cast<std::size_t>(input.port);
  const std::size_t brokers = shared_.brokers.size();
  if (port >= brokers * applications_.size() || input.connection <= last_connection_ ||
      input.connection >= kFirstOwnConnection)
    return;  // an edited journal
  last_connection_ = input.connection;
  const HostIndex application = applications_[port / brokers];
  ++shared_.world.outside_history->applications.at(application).connections;
  connect(input.connection, {application, shared_.brokers[port % brokers], port - port % brokers});
}

void Gateway::connect(std::int32_t connection, Link link) {
  Outbox outbox;
  outbox.open(connection, link.broker);
  perform(shared_.world, shared_.world.hosts[(links_[connection] = std::move(link)).application], outbox);
}

void Gateway::kill_worker() {
  if (shared_.outlet != nullptr) shared_.outlet->kill_worker();
}

bool Gateway::remove_members(HostIndex application) {
  constexpr int kLeaveGroup = 13, kVersion = 3;
  const View view{shared_.world};
  const auto groups = shared_.groups.members_of(application);
  for (const auto& [group, members] : groups) {
    const PartitionRegistration* coordinator = view.metadata().partition(view.offsets_partition(group));
    if (coordinator == nullptr || !coordinator->leader.known()) continue;
    Data request{find_api(kLeaveGroup)->request};
    request.set_text("group", view.names().group(group));
    for (const MemberId& member : members) request.add("members").set_text("member", member);
    Link link{.application = application, .broker = coordinator->leader, .is_own = true};
    link.early.push_back({.kind = Input::Kind::frame,
                          .connection = ++last_own_connection_,
                          .bytes = request_frame(*find_api(kLeaveGroup), kVersion, 0, "kafkasim", request)});
    connect(last_own_connection_, std::move(link));
  }
  return !groups.empty();
}

void Gateway::on_connected(World&, ChannelId channel) {
  Link& link = links_.at(channel);
  link.connected = true;
  for (Input& input : std::exchange(link.early, {})) request(std::move(input));
}

std::unique_ptr<Call> Gateway::decode(std::string_view frame) {
  ByteReader reader{frame};
  const std::int64_t key = reader.integer(2);
  const auto number = static_cast<int>(reader.integer(2));
  const auto correlation = static_cast<std::int32_t>(reader.integer(4));
  const Api* api = find_api(static_cast<int>(key));
  if (api == nullptr || api->journal > journal_->version) throw BadInput{unserved_key(key)};
  std::unique_ptr<Call> call;
  if (number >= api->first && number <= api->last) {
    const Version version{number, number >= api->flexible};
    const std::string_view client_id = reader.take(std::max<std::int64_t>(reader.integer(2), 0));
    if (version.flexible) skip_tagged_fields(reader);
    try {
      call = std::make_unique<Call>(shared_, *api, number, Data::read(api->request, reader, version));
    } catch (const BadInput& bad) {
      throw BadInput{std::string{api->name} + " version " + std::to_string(number) + " is invalid: " + bad.what()};
    }
    call->sender.client_id = client_id;
  } else if (key == kApiVersionsKey) {  // the response tells the client which versions to use
    call = std::make_unique<Call>(shared_, *api, 0, Data{api->request});
    call->out.set("error", ErrorCode::UNSUPPORTED_VERSION);
  } else {
    throw BadInput{std::string{api->name} + " version " + std::to_string(number) + " is not served; Kafka 4.3 has " +
                   std::to_string(api->first) + " to " + std::to_string(api->last)};
  }
  call->correlation = correlation;
  return call;
}

void Gateway::request(Input input) {
  const std::int32_t connection = input.connection;
  const auto found = links_.find(connection);
  if (found == links_.end()) return;
  Link& link = found->second;
  if (!link.connected) return link.early.push_back(std::move(input));
  if (!link.is_own) ++shared_.world.outside_history->applications.at(link.application).requests;
  try {
    auto owned = std::make_unique<const Input>(std::move(input));
    const std::string_view frame = owned->bytes;
    std::unique_ptr<Call> call = decode(frame);
    call->input = std::move(owned);
    call->sender.application = link.application;
    call->sender.connection = connection;
    call->broker = link.broker;
    call->first_port = link.first_port;
    for (const auto& [key, handler] : kHandlers)
      if (key == call->api.key) handler(*call);
    send(connection, std::move(call), frame.size() + 4);
  } catch (const BadInput& bad) {
    reject(connection, bad.what());
  }
}

void Gateway::send(std::int32_t connection, std::unique_ptr<Call> call, std::size_t bytes) {
  Link& link = links_.at(connection);
  if (call->steps.empty() && !call->silent) call->at_broker([](const core::Broker&) {});
  const Correlation first = link.next;
  Outbox outbox;
  for (Call::Step& step : call->steps) {
    const std::int64_t size = link.next == first ? static_cast<std::int64_t>(bytes) : wire_size(step.request);
    outbox.request(connection, link.next++, std::move(step.request), size);
  }
  perform(shared_.world, shared_.world.hosts[link.application], outbox);
  if (!call->silent) return link.pending.push_back({std::move(call), first, link.next - 1});
  if (call->delivered) call->delivered();
  if (!call->closes) return;
  close(connection);
  if (shared_.outlet != nullptr) shared_.outlet->close(connection, true);
}

void Gateway::on_reply(World&, const Host& broker, ChannelId channel, Correlation correlation,
                       const Response& response) {
  const auto link = links_.find(channel);
  if (link == links_.end()) return;
  for (const Pending& pending : link->second.pending)
    if (pending.first <= correlation && correlation <= pending.last)
      return pending.call->steps[correlation - pending.first].fill(response, *broker.broker());
}

void Gateway::on_response(World& world, ChannelId channel, Correlation correlation) {
  std::deque<Pending>& pending = links_.at(channel).pending;
  const auto done = std::find_if(pending.begin(), pending.end(),
                                 [correlation](const Pending& entry) { return entry.last == correlation; });
  if (done == pending.end()) return;
  const std::unique_ptr<Call> call = std::move(done->call);
  pending.erase(done);
  if (links_.at(channel).is_own) return close(channel);
  if (call->delivered) call->delivered();
  count_errors(*call);
  std::string frame = encode_response(*call);
  world.scheduler.fingerprint().absorb(frame);
  if (shared_.outlet != nullptr) shared_.outlet->write(channel, std::move(frame));
}

void Gateway::on_disconnected(World& world, ChannelId channel, bool orderly) {
  const Link& link = links_.at(channel);
  report_note(world, link.application,
              ConnectionLost{link.broker, static_cast<std::int32_t>(link.pending.size()), false, !link.connected});
  forget(channel);
  if (shared_.outlet != nullptr) shared_.outlet->close(channel, orderly);
}

void Gateway::reject(std::int32_t connection, const std::string& reason) {
  const auto link = links_.find(connection);
  if (link == links_.end()) return;
  const Host& application = shared_.world.hosts[link->second.application];
  ++shared_.world.outside_history->applications.at(application.index).rejected;
  shared_.warn("a connection from " + application.name + " to broker " + std::to_string(link->second.broker.value()) +
               " is closed: " + reason);
  close(connection);
  if (shared_.outlet != nullptr) shared_.outlet->close(connection, true);
}

void Gateway::close(std::int32_t connection) {
  const auto link = links_.find(connection);
  if (link == links_.end()) return;
  Outbox outbox;
  outbox.close(connection);
  perform(shared_.world, shared_.world.hosts[link->second.application], outbox);
  forget(connection);
}

void Gateway::forget(std::int32_t connection) {
  const auto link = links_.extract(connection);
  shared_.groups.disconnected(connection);
  for (const Pending& pending : link.mapped().pending)
    if (pending.call->aborted) pending.call->aborted();
}

// A line is "orders-0@42", or "billing orders-0@42".
void Gateway::witness(std::string_view lines) {
  shared_.world.outside_history->last_witness = shared_.world.now();
  while (!lines.empty()) {
    const std::string_view line = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(std::min(lines.size(), line.size() + 1));
    std::string_view rest = line.substr(0, line.find_last_not_of(" \r") + 1);
    if (rest.empty()) continue;
    const std::int64_t offset = take_last_number(rest, '@'), partition = take_last_number(rest, '-');
    const std::size_t space = rest.rfind(' ');
    const GroupId group = space == std::string_view::npos ? GroupId{} : shared_.names.find_group(rest.substr(0, space));
    const bool bad_group = space != std::string_view::npos && !shared_.world.outside_history->groups.contains(group);
    const TopicPartition tp{bad_group || offset < 0 ? TopicId{} : shared_.names.find_topic(rest.substr(space + 1)),
                            static_cast<std::int32_t>(partition)};
    if (!shared_.groups.witnessed(bad_group ? GroupId{} : group, tp, offset) && !std::exchange(has_bad_witness_, true))
      shared_.warn("the witness line '" + std::string{line.substr(0, 100)} +
                   "' names no record that exactly one group has fetched, so the processed records are unknown; write "
                   "GROUP TOPIC-PARTITION@OFFSET, list the group under `outside`, and omit transaction markers");
  }
}

}  // namespace kafkasim::sim::wire
