#include "sim/serve/server/session.hpp"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <map>
#include <numeric>
#include <optional>
#include <ostream>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/yaml/private_values.hpp"
#include "sim/serve/gateway/gateway.hpp"
#include "sim/serve/security/listeners.hpp"
#include "sim/serve/server/control_socket.hpp"
#include "sim/serve/server/growing_files.hpp"
#include "sim/serve/server/live_log.hpp"
#include "sim/serve/server/processes.hpp"
#include "sim/serve/server/sockets.hpp"

namespace kafkasim::sim::wire {
namespace {

using WallClock = std::chrono::steady_clock;

constexpr Duration kTick = 10ms;                // how often files and the child process are looked at
constexpr Duration kDrainTime = 1s;             // for the last requests of a command that has ended
constexpr std::size_t kMaxUnwritten = 4 << 20;  // a client that does not read is not read from
constexpr std::size_t kMaxControlLine = 16 << 10;

std::string variable_of(const std::string& application) {
  std::string name = "KAFKA_BOOTSTRAP_SERVERS_";
  for (const unsigned char letter : application)
    name += std::isalnum(letter) != 0 ? static_cast<char>(std::toupper(letter)) : '_';
  return name;
}

// The journal and the result keep an entry of `kafkasim tell`. An invalid one stays as it is, and the reader rejects
// it.
std::string without_private_values(const std::string& entry) {
  Diagnostics diagnostics;
  Node tree = parse_yaml("tell", entry.starts_with('{') ? entry : "{ " + entry + " }", diagnostics);
  return !diagnostics.has_errors() && redact_values(tree) ? yaml_text(tree, YamlStyle::one_line) : entry;
}

bool is_commit(const Input& input) {
  constexpr std::string_view kOffsetCommit{"\0\x08", 2}, kTxnOffsetCommit{"\0\x1c", 2};
  return input.kind == Input::Kind::frame &&
         (input.bytes.starts_with(kOffsetCommit) || input.bytes.starts_with(kTxnOffsetCommit));
}

class Session final : public Outlet, public ProcessHost {
 public:
  Session(const Scenario& scenario, const SessionSettings& settings, const SessionHooks& hooks, std::ostream& out,
          std::ostream& err)
      : settings_{settings},
        hooks_{hooks},
        out_{out},
        err_{err},
        log_{settings.quiet ? nullptr : &out},
        listeners_{settings.security, scenario.outside->applications, settings.advertised_host},
        journal_{new_journal(settings, listeners_)},
        simulation_{with_journal(scenario, {journal_, {}}, this)} {
    listeners_.users.tolerates_repeated_nonce = scenario.release < Release{4, 0};
    simulation_.leave_out_latency_parts();
    simulation_.observe(&log_);
  }
  ~Session() override {
    std::error_code ignored;
    std::filesystem::remove(control_path_, ignored);
  }

  Served run() {
    open_ports();
    if (journal_->has_witness) witness_.emplace(settings_.processes.witness);
    if (!has_input()) prompt_.emplace();
    processes_.emplace(settings_, world().scenario(), *this, err_);
    print_addresses();
    while (!is_over()) {
      sockets_.wait(started_ ? std::min(kTick, simulation_.next_at() - elapsed()) : kTick);
      turn();
    }
    return finish();
  }

  void write(std::int32_t connection, std::string&& bytes) override {
    if (const auto client = clients_.find(connection); client != clients_.end()) {
      client->second.send(std::move(bytes));
      flush(connection);
    } else if (Feed* feed = processes_->feed()) {
      feed->on_response(connection, bytes);
    }
  }
  void close(std::int32_t connection, bool orderly) override {
    if (const auto client = clients_.find(connection); client != clients_.end() && orderly) {
      client->second.shut_down();
      flush(connection);
    }
    if (clients_.erase(connection) > 0)
      sockets_.close(connection, orderly);
    else if (Feed* feed = processes_->feed())
      feed->on_closed(connection);
  }
  void warn(const std::string& text) override { err_ << "kafkasim: warning: " << printable_line(text) << std::endl; }
  void stop_worker(bool kills) override { processes_->stop_worker(kills, simulation_.now()); }
  void change_credential(std::int32_t connection, const ScramCredential& credential) override {
    if (const auto client = clients_.find(connection); client != clients_.end())
      store_credential(listeners_.users.credentials, client->second.with_secrets(credential));
  }

  std::map<std::string, std::string> variables(std::string_view application) const override {
    std::map<std::string, std::string> values = security_variables_[index_of(application)];
    values["KAFKA_BOOTSTRAP_SERVERS"] = addresses(index_of(application));
    values[kControlVariable] = control_path_;
    for (std::size_t i = 0; i < applications().size(); ++i) values[variable_of(applications()[i].name)] = addresses(i);
    if (witness_) values["KAFKASIM_WITNESS"] = std::filesystem::absolute(settings_.processes.witness);
    return values;
  }
  void add_entry(const std::string& entry) override {
    std::string problem;
    if (world().phase == Phase::traffic && !tell(entry, problem)) warn(problem);
  }
  bool awaits_response(HostIndex application) const override { return gateway().awaits_response(application, now_); }
  std::int32_t open_feed(BrokerId broker) override {
    std::size_t port = index_of(kFeedName) * brokers_;
    for (const Host& host : world().hosts)
      port += host.role == Role::broker && host.index < View{world()}.broker_host(broker)->index ? 1 : 0;
    const std::int32_t connection = sockets_.reserve_connection();
    record({.kind = Input::Kind::open, .connection = connection, .port = static_cast<std::int32_t>(port)});
    record({.kind = Input::Kind::authenticated, .connection = connection});
    return connection;
  }
  void send_feed(std::int32_t connection, std::string frame) override {
    record({.kind = Input::Kind::frame, .connection = connection, .bytes = std::move(frame)});
  }

 private:
  struct Teller {
    std::string line;
    std::optional<std::size_t> entry;  // it waits for this one
  };

  static std::shared_ptr<Journal> new_journal(const SessionSettings& settings, const Listeners& listeners) {
    auto journal = std::make_shared<Journal>();
    journal->limits = settings.limits;
    journal->host = settings.advertised_host;
    journal->protocols = listeners.protocols();
    for (const auto& [user, password] : listeners.users.passwords) journal->users.push_back(user);
    journal->has_witness = !settings.processes.witness.empty();
    return journal;
  }

  const World& world() const { return simulation_.world(); }
  const Gateway& gateway() const { return static_cast<const Gateway&>(*world().outside); }
  const std::vector<ApplicationSpec>& applications() const { return world().scenario().outside->applications; }
  bool has_input() const { return settings_.processes.has_input(); }
  Instant elapsed() const { return kStart + std::chrono::duration_cast<Duration>(WallClock::now() - *started_); }

  // --- start ------------------------------------------------------------------------------------------------------

  void open_ports() {
    constexpr std::int32_t kLastPort = 65'535;
    for (const Host& host : world().hosts) brokers_ += host.role == Role::broker ? 1 : 0;
    const auto count = static_cast<std::int32_t>(brokers_ * applications().size());
    if (std::max(settings_.port, settings_.advertised_port.value_or(0)) + count - 1 > kLastPort)
      throw OutputError{"--port: the run needs " + std::to_string(count) + " ports; choose a lower one"};
    try {
      for (std::int32_t i = 0; i < count; ++i)
        journal_->ports.push_back(
            sockets_.listen_on_port(settings_.listen, settings_.port == 0 ? 0 : settings_.port + i));
    } catch (const OutputError& error) {
      throw OutputError{std::string{error.what()} + "; choose another first port with --port, or any with --port 0"};
    }
    control_path_ = claim_control_path(journal_->ports.front());
    if (settings_.advertised_port)
      std::iota(journal_->ports.begin(), journal_->ports.end(), *settings_.advertised_port);
    sockets_.listen_on_path(control_path_);
    for (std::size_t i = 0; i < applications().size(); ++i)
      security_variables_.push_back(listeners_.publish(i, addresses(i)));
    follow_brokers();
  }

  std::string addresses(std::size_t application) const {
    const std::string& host = journal_->host;
    const std::string before = !host.contains(':') ? host + ":" : "[" + host + "]:";
    std::vector<std::string> addresses;
    for (std::size_t i = 0; i < brokers_; ++i)
      addresses.push_back(before + std::to_string(journal_->ports[application * brokers_ + i]));
    return joined(addresses, ",");
  }

  // The first application stands in for one that the scenario lacks.
  std::size_t index_of(std::string_view application) const {
    for (std::size_t i = 0; i < applications().size(); ++i)
      if (applications()[i].name == application) return i;
    return 0;
  }

  void print_addresses() {
    if (settings_.quiet && has_input()) return;
    for (std::size_t i = 0; i < applications().size(); ++i) {
      const MessageArgument application{"application", applications()[i].name};
      out_ << say("serve.addresses", {application, {"addresses", addresses(i)}}) << "\n";
      if (const auto& security = security_variables_[i]; !security.empty())
        out_ << say("serve.security", {application,
                                       {"protocol", security.at("KAFKA_SECURITY_PROTOCOL")},
                                       {"java", printable_line(security.at(kJavaConfigVariable))},
                                       {"librdkafka", printable_line(security.at(kLibrdkafkaConfigVariable))}})
             << "\n";
    }
    if (!has_input() && !settings_.quiet) out_ << say("serve.hint") << "\n";
    out_.flush();
  }

  // A JVM needs seconds to start, so the clock waits for the first input.
  void start_clock(const Input& first) {
    if (started_) return;
    journal_->start_ms = std::chrono::system_clock::now().time_since_epoch() / 1ms;
    journal_->write_to(open_journal(hooks_.begin_journal(journal_->header(), first.kind == Input::Kind::end)));
    started_ = WallClock::now();
  }

  // --- the loop ---------------------------------------------------------------------------------------------------

  void turn() {
    if (started_) {
      now_ = elapsed();
      if (const Instant due = simulation_.next_at(); due < now_) behind_ = std::max(behind_, now_ - due);
      catch_up();
    }
    const std::vector<Sockets::Accepted> accepted = sockets_.take_accepted();
    const bool ticks = WallClock::now() >= next_tick_;
    // A client closes a connection before it retries on another one, and the gateway must see it in this order.
    std::vector<std::int32_t> connections;
    for (const auto& [connection, client] : clients_) connections.push_back(connection);
    for (const std::int32_t connection : connections) read_requests(connection, ticks || !accepted.empty());
    for (const Sockets::Accepted& arrival : accepted) accept(arrival);
    serve_tellers();
    if (ticks) tick();
    log_.follow_timeline(world());
    follow_brokers();
  }

  void catch_up() {
    while (simulation_.next_at() <= now_) simulation_.step();
  }

  void check_journal(const std::string& problem) {
    if (!problem.empty()) warn("the journal cannot be written, so the run ends: " + problem);
    const bool is_full = settings_.max_journal_bytes && journal_->size() > *settings_.max_journal_bytes;
    if (is_full && !journal_is_full_) warn("the journal has reached its limit, so the run ends; raise --max-journal");
    if (is_full || !problem.empty()) stop("stopped at the end of the journal");
    journal_is_full_ = journal_is_full_ || is_full;
  }

  void record(Input input) {
    start_clock(input);
    input.at = now_;
    check_journal(journal_->append(input));
  }

  void hand_in(Input input) {
    record(std::move(input));
    catch_up();
  }

  void accept(const Sockets::Accepted& accepted) {
    if (accepted.listener == journal_->ports.size()) {
      tellers_[accepted.connection];
    } else if (std::cmp_greater(sockets_.connections(), settings_.max_connections)) {
      if (!std::exchange(too_many_connections_, true))
        warn("a connection is closed, because too many are open; raise --max-connections");
      sockets_.close(accepted.connection, true);
    } else {
      const BrokerConfig& config =
          broker_settings(world(), *View{world()}.broker_host(gateway().broker_at(accepted.listener)));
      clients_.try_emplace(accepted.connection, listeners_.rules(accepted.listener / brokers_, config), now_);
      hand_in({.kind = Input::Kind::open,
               .connection = accepted.connection,
               .port = static_cast<std::int32_t>(accepted.listener)});
      read_requests(accepted.connection, false);
    }
  }

  // Hands in the complete requests that the simulation can take. `drains`: all of them, if the client has hung up.
  void read_requests(std::int32_t connection, bool drains) {
    const auto has_room = [&] {
      return gateway().wants_request(connection) && sockets_.unwritten(connection) < kMaxUnwritten;
    };
    drains = drains && clients_.contains(connection) && !has_room() && sockets_.has_hung_up(connection);
    for (auto client = clients_.find(connection); client != clients_.end() && !journal_is_full_;
         client = clients_.find(connection)) {
      if (!drains && !has_room()) return;
      std::optional<Input> input = client->second.next(now_, gateway().is_idle(connection));
      flush(connection);
      if (!input && client->second.waits() && sockets_.has_hung_up(connection))
        input = Input{.kind = Input::Kind::close};
      if (!input && !client->second.wants_bytes()) return;
      std::string& buffer = client->second.received();
      const std::size_t known = buffer.size();
      if (input && input->kind == Input::Kind::close) close(connection, true);
      if (!input && !sockets_.read(connection, buffer)) {
        close(connection, false);
        input = Input{.kind = Input::Kind::close};
      }
      if (!input && buffer.size() == known) return;
      if (!input) continue;
      input->connection = connection;
      if (is_commit(*input)) read_witness();  // the journal shows which lines were written before the commit
      hand_in(std::move(*input));
    }
  }

  void flush(std::int32_t connection) {
    if (std::string bytes = clients_.at(connection).take_output(); !bytes.empty())
      sockets_.write(connection, std::move(bytes));
  }

  void follow_brokers() {
    for (std::size_t port = 0; port < journal_->ports.size(); ++port)
      sockets_.set_listening(port, !gateway().refuses(port));
  }

  void tick() {
    next_tick_ = WallClock::now() + kTick;
    read_witness();
    const std::string lines = prompt_ ? prompt_->take_lines() : "";
    for (std::size_t begin = 0, end = 0; (end = lines.find('\n', begin)) != std::string::npos; begin = end + 1) {
      std::string problem;
      if (end > begin) tell(lines.substr(begin, std::min(end - begin, kMaxControlLine)), problem);
      err_ << problem << std::flush;
    }
    if (std::exchange(signals_, sockets_.signals()) < sockets_.signals()) {
      if (signals_ > 2 || processes_->is_work_over()) processes_->abort();
      stop("interrupted before its end");
    }
    if (settings_.test.parent != 0 && ::getppid() != settings_.test.parent) end_with_parent();
    processes_->follow(View{world(), now_});
    catch_up();
  }

  void read_witness() {
    while (witness_ && !journal_is_full_) {
      std::string lines = witness_->take_lines();
      if (lines.empty()) return;
      hand_in({.kind = Input::Kind::witness, .bytes = std::move(lines)});
    }
  }

  // --- tell -------------------------------------------------------------------------------------------------------

  // The scenario does not know the topics that clients have created, so the entry carries those that it may name.
  std::string with_named_topics(const std::string& line) const {
    const MetadataImage& metadata = View{world()}.metadata();
    const Catalogue& names = *world().plan->names;
    std::string text = line;
    for (const auto& [id, config] : metadata.topics)
      if (!names.is_internal(id) && line.contains(names.topic(id)))
        text += fmt::format("\n{} {}", names.topic(id), metadata.partition_count(id));
    return text;
  }

  // Returns the index of the new timeline entry. Returns nothing for the word `end`, or with a `problem`.
  std::optional<std::size_t> tell(const std::string& line, std::string& problem) {
    if (line == "end") return stop(""), std::nullopt;
    if (world().phase != Phase::traffic)
      return problem = "the traffic has ended, so no entry can be applied\n", std::nullopt;
    std::vector<std::string> told = told_;
    told.push_back(with_named_topics(without_private_values(line)));
    const std::shared_ptr<const Scenario> longer = hooks_.load(told, problem);
    if (!longer) return std::nullopt;
    for (const Target& target : longer->timeline.back().targets)
      if (target.partition >= 0 &&
          View{world()}.metadata().partition({View{world()}.topic(target.name), target.partition}) == nullptr)
        return problem =
                   printable_line(fmt::format("there is no partition {}-{}", target.name, target.partition)) + "\n",
               std::nullopt;
    told_ = std::move(told);
    simulation_.add_told_entries(longer);
    hand_in({.kind = Input::Kind::tell, .bytes = told_.back()});
    return longer->timeline.size() - 1;
  }

  // Empty while the entry is not applied, or its admin request has no response.
  std::string answer_for(std::size_t entry) const {
    const EntryState& state = world().timeline.entries[entry];
    const bool is_request = world().scenario().timeline[entry].verb().admin_request;
    if (state.status == EntryStatus::waiting || (is_request && state.status == EntryStatus::started)) return "";
    const bool failed = state.status == EntryStatus::failed;
    const Message applied{
        failed ? "serve.failed" : "serve.applied",
        {{"entry", LiveLog::entry_message(world(), entry)}, {"at", state.applied_at}, {"result", state.got}}};
    return (failed ? kAnswerError : kAnswerOk) + printable_line(applied.text()) + "\n";
  }

  void serve_tellers() {
    std::erase_if(tellers_, [this](const auto& waiting) {
      const std::int32_t connection = waiting.first;
      Teller& teller = tellers_.at(connection);
      std::string answer;
      if (!teller.entry) {
        const bool is_open = sockets_.read(connection, teller.line);
        const std::size_t end = teller.line.find('\n');
        if (end == std::string::npos && is_open && teller.line.size() <= kMaxControlLine) return false;
        std::string problem = end > kMaxControlLine ? "the entry is too long\n" : "";
        if (problem.empty()) teller.entry = tell(teller.line.substr(0, end), problem);
        answer = problem.empty() ? std::string{kAnswerOk} : kAnswerError + problem;
      }
      if (teller.entry && (answer = answer_for(*teller.entry)).empty()) return false;
      sockets_.write(connection, std::move(answer));
      sockets_.close(connection, true);
      return true;
    });
  }

  // --- the end ----------------------------------------------------------------------------------------------------

  void stop(const std::string& failure) { processes_->stop(failure); }

  // `kafkasim test` gives this process its own group, which includes the command and what that has started.
  void end_with_parent() {
    processes_.reset();
    listeners_.remove_files();
    ::unlink(control_path_.c_str());
    if (::getpgrp() == ::getpid()) ::kill(0, SIGKILL);
    std::_Exit(EXIT_FAILURE);
  }

  bool is_over() {
    if (simulation_.over()) stop("still running after the duration and the settle time");
    if (!has_input() && world().phase != Phase::traffic && clients_.empty()) stop("");
    if (simulation_.over() && !processes_->is_work_over()) processes_->abort();
    if (!processes_->is_over()) return false;
    if (!has_input() || signals_ > 2) return true;
    if (!command_ended_) {
      command_ended_ = WallClock::now();
      return false;  // connections may still wait to be accepted
    }
    return (clients_.empty() && WallClock::now() > *command_ended_ + kTick) ||
           WallClock::now() > *command_ended_ + kDrainTime;
  }

  // The processes have ended, so the simulation need not wait for the wall clock.
  void time_out_transactions() {
    constexpr Duration kLongestTransaction = 16min;  // above the default of transaction.max.timeout.ms
    const Instant limit = now_ + kLongestTransaction;
    while (now_ < limit && world().phase == Phase::traffic && processes_->awaits_abort(View{world()})) {
      now_ += 1s;
      catch_up();
    }
  }

  Served finish() {
    read_witness();
    JournalSummary summary{.fingerprint = {}, .command = processes_->outcome(), .behind = behind_};
    listeners_.remove_files();
    for (const int number : {SIGINT, SIGTERM}) std::signal(number, SIG_DFL);  // the journal has all requests
    while (started_ && has_input() && !processes_->was_cut_short() && world().phase == Phase::traffic &&
           fault_has_begun(View{world()}) && simulation_.step())
      now_ = std::max(now_, simulation_.now());
    time_out_transactions();
    hand_in({.kind = Input::Kind::end});
    while (!clients_.empty()) close(clients_.begin()->first, true);
    simulation_.run();
    summary.fingerprint = simulation_.fingerprint().hex();
    check_journal(journal_->append(summary));
    return {{journal_, gateway().hindsight()}, has_input() && signals_ > 0};
  }

  const SessionSettings& settings_;
  const SessionHooks& hooks_;
  std::ostream& out_;
  std::ostream& err_;
  LiveLog log_;
  Listeners listeners_;
  std::vector<std::map<std::string, std::string>> security_variables_;  // by application
  std::shared_ptr<Journal> journal_;
  Simulation simulation_;
  Sockets sockets_;
  std::size_t brokers_ = 0;
  std::filesystem::path control_path_;
  std::optional<LineReader> witness_, prompt_;
  std::optional<Processes> processes_;

  std::map<std::int32_t, ClientConnection> clients_;
  std::map<std::int32_t, Teller> tellers_;
  std::vector<std::string> told_;
  std::optional<WallClock::time_point> started_, command_ended_;
  WallClock::time_point next_tick_{};
  Instant now_ = kStart;
  Duration behind_{};
  bool journal_is_full_ = false, too_many_connections_ = false;
  int signals_ = 0;  // that have been handled
};

}  // namespace

Served serve(const Scenario& scenario, const SessionSettings& settings, const SessionHooks& hooks, std::ostream& out,
             std::ostream& err) {
  return Session{scenario, settings, hooks, out, err}.run();
}

}  // namespace kafkasim::sim::wire
