#include "sim/serve/gateway/gateway.hpp"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "sim/run/host/runtime.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::size_t kMaxPendingCalls = 16;         // of a connection; each can hold a large response
constexpr std::int64_t kMaxUnreadBytes = 256 << 10;  // the socket buffers of both machines
constexpr Duration kRemovalBackoff = 100ms, kRemovalTimeout = 1s;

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
  for (const ErrorCode error : errors) {
    const std::pair key{std::string{call.api.name}, error_name(error)};
    ++call.application().errors[key];
    if (error == call.injected) ++call.application().injected[key];
  }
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
  history.outlines = later.groups;
  history.orders_lines = journal_->rules.orders_lines;
  if (!journal_->summary) return;
  history.command = journal_->summary->command;
  history.behind = journal_->summary->behind;
}

Hindsight Gateway::hindsight() const {
  return {shared_.names.added(), shared_.records.wrong_guesses(), shared_.world.outside_history->outline_groups()};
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

bool Gateway::is_idle(std::int32_t connection) const {
  const auto link = links_.find(connection);
  return link != links_.end() && link->second.connected && link->second.pending.empty();
}

bool Gateway::awaits_response(HostIndex application, Instant now) const {
  for (const auto& [connection, link] : links_) {
    if (link.application != application || link.is_own || link.pending.empty()) continue;
    if (const Call& call = *link.pending.front().call; call.api.name != "Fetch" && now > call.input->at + 1s)
      return true;
  }
  return false;
}

const QuotaEntity& Gateway::identity(ChannelId channel) const {
  static const QuotaEntity kNobody;
  const auto found = identities_.find(channel);
  return found == identities_.end() ? kNobody : found->second;
}

bool Gateway::refuses(std::size_t port) const {
  const View view{shared_.world};
  const Host& broker = *view.broker_host(broker_at(port));
  const HostIndex application = applications_.at(port / shared_.brokers.size());
  return broker.powered && view.topology().reachable(application, broker.index) &&
         view.topology().reachable(broker.index, application) && !(broker.up() && broker.broker()->accepts_clients());
}

Instant Gateway::next_input() const {
  if (!next_) next_ = journal_->read(position_);
  const std::size_t removal = due_removal();
  return removal < removals_.size() ? removals_[removal].next_attempt : next_ ? next_->at : kNever;
}

void Gateway::take_input(World& world) {
  if (const std::size_t due = due_removal(); due < removals_.size()) {
    removals_[due].is_late = true;
    return request_removal(removals_[due]);
  }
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
    case Input::Kind::authenticated:
      if (links_.contains(input.connection)) identities_[input.connection].user = input.bytes;
      return;
    case Input::Kind::end:
      removals_.clear();
      while (!links_.empty()) close(links_.begin()->first);
      warn_of_unmatched_acls(shared_);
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
  const std::string& principal = shared_.world.scenario().outside->applications[port / brokers].principal;
  if (journal_->rules.has_principals) identities_[input.connection].user = principal.empty() ? "ANONYMOUS" : principal;
  connect(input.connection, {application, broker_at(port), port - port % brokers});
}

void Gateway::connect(std::int32_t connection, Link link) {
  Outbox outbox;
  outbox.open(connection, link.broker);
  perform(shared_.world, shared_.world.hosts[(links_[connection] = std::move(link)).application], outbox);
}

void Gateway::stop_worker(bool kills) {
  if (shared_.outlet != nullptr) shared_.outlet->stop_worker(kills);
}

bool Gateway::remove_members(HostIndex application) {
  const auto groups = shared_.groups.members_of(application);
  for (const auto& [group, members] : groups)
    request_removal(removals_.emplace_back(Removal{application, group, members}));
  if (!journal_->rules.repeats_removals || shared_.world.outside_history->ended) removals_.clear();
  return !groups.empty();
}

std::size_t Gateway::due_removal() const {
  std::size_t due = removals_.size();
  for (std::size_t i = 0; i < removals_.size(); ++i)
    if (removals_[i].next_attempt <= (due < i ? removals_[due].next_attempt : next_ ? next_->at : kNever)) due = i;
  return due;
}

// A coordinator that has lost its power sends no response, so an attempt also ends after a timeout.
void Gateway::request_removal(Removal& removal) {
  constexpr int kLeaveGroup = 13, kVersion = 3;
  const View view{shared_.world};
  close(std::exchange(removal.connection, 0));
  const PartitionRegistration* coordinator = view.metadata().partition(view.offsets_partition(removal.group));
  removal.next_attempt = view.now() + kRemovalBackoff;
  if (coordinator == nullptr || !coordinator->leader.known()) return;
  removal.next_attempt = view.now() + kRemovalTimeout;
  Data request{find_api(kLeaveGroup)->request};
  request.set_text("group", view.names().group(removal.group));
  for (const MemberId& member : removal.members) request.add("members").set_text("member", member);
  Link link{.application = removal.application, .broker = coordinator->leader, .is_own = true};
  link.early.push_back({.kind = Input::Kind::frame,
                        .connection = removal.connection = ++last_own_connection_,
                        .bytes = request_frame(*find_api(kLeaveGroup), kVersion, 0, "kafkasim", request)});
  connect(removal.connection, std::move(link));
}

void Gateway::on_removal_response(std::int32_t connection, ErrorCode error) {
  const auto removal =
      std::ranges::find_if(removals_, [connection](const Removal& other) { return other.connection == connection; });
  if (removal == removals_.end()) return;
  World& world = shared_.world;
  if (error != ErrorCode::NONE && retriable(error)) return void(removal->next_attempt = world.now() + kRemovalBackoff);
  if (removal->is_late && error == ErrorCode::NONE)
    world.outside_history->applications.at(removal->application)
        .actions.push_back({OutsideAction::Kind::removed_late, world.now(), world.scheduler.executing()});
  removals_.erase(removal);
}

void Gateway::on_connected(World&, ChannelId channel) {
  Link& link = links_.at(channel);
  link.connected = true;
  for (Input& input : std::exchange(link.early, {})) request(std::move(input));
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
    auto call = std::make_unique<Call>(shared_, read_request(frame, journal_->version));
    call->input = std::move(owned);
    call->sender.application = link.application;
    call->sender.connection = connection;
    call->broker = link.broker;
    call->first_port = link.first_port;
    link.is_used = link.is_used || call->api.key != kApiVersionsKey;
    identities_[connection].client_id = call->sender.client_id;
    call->principal = identities_[connection].user;
    if (link.is_used) shared_.principals.insert(call->principal);
    handle_request(*call);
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

void Gateway::on_throttle(ChannelId channel, Correlation correlation, Duration time) {
  for (const Pending& pending : links_.at(channel).pending) {
    if (correlation < pending.first || correlation > pending.last) continue;
    if (!std::exchange(pending.call->is_throttled, true)) ++pending.call->application().throttled;
    if (pending.call->out.has("throttle")) pending.call->out.set("throttle", time / 1ms);
  }
}

void Gateway::on_response(World& world, ChannelId channel, Correlation correlation) {
  std::deque<Pending>& pending = links_.at(channel).pending;
  const auto done =
      std::ranges::find_if(pending, [correlation](const Pending& entry) { return entry.last == correlation; });
  if (done == pending.end()) return;
  const std::unique_ptr<Call> call = std::move(done->call);
  pending.erase(done);
  if (links_.at(channel).is_own) {
    std::set<ErrorCode> errors;
    collect_errors(call->api.response, call->out, call->version, errors);
    errors.erase(ErrorCode::UNKNOWN_MEMBER_ID);  // that member is gone already
    on_removal_response(channel, errors.empty() ? ErrorCode::NONE : *errors.begin());
    return close(channel);
  }
  if (call->delivered) call->delivered();
  count_errors(*call);
  std::string frame = response_frame(call->api, call->version, call->correlation, call->out);
  world.scheduler.fingerprint().absorb(frame);
  if (shared_.outlet != nullptr) shared_.outlet->write(channel, std::move(frame));
}

void Gateway::on_disconnected(World& world, ChannelId channel, bool orderly) {
  const Link& link = links_.at(channel);
  report_note(world, link.application,
              ConnectionLost{link.broker, static_cast<std::int32_t>(link.pending.size()), false, !link.connected});
  on_removal_response(channel, ErrorCode::NETWORK_EXCEPTION);
  forget(channel);
  if (shared_.outlet != nullptr) shared_.outlet->close(channel, orderly);
}

void Gateway::reject(std::int32_t connection, const std::string& reason) {
  const auto link = links_.find(connection);
  if (link == links_.end()) return;
  const Host& application = shared_.world.hosts[link->second.application];
  ++shared_.world.outside_history->applications.at(application.index).rejected;
  shared_.warn(fmt::format("a connection from {} to broker {} is closed: {}", application.name,
                           link->second.broker.value(), reason));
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
  // The broker may still check requests that are on their way.
  if (!link.mapped().is_used || (!shared_.world.security && !shared_.world.quotas)) identities_.erase(connection);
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
