// What stories are told from: the turns of a run in the order in which they happened, each with the number of its event
// and with what only its instant knew (whose doing it was, who was busy). Equal things in a row are counted, not kept.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "core/protocol/notes.hpp"
#include "sim/check/latency_split.hpp"
#include "sim/observer.hpp"
#include "sim/record/awaited.hpp"

namespace kafkasim::sim {

struct GroupHistory;
struct Host;
class History;

/// A timeline entry took effect, or was undone.
struct EntryTurn {
  static constexpr std::size_t kNothing = SIZE_MAX;  // it was due and did not strike
  std::size_t entry = 0;
  bool ended = false;
  bool reacts = false;                                  // to what the event did; else the event is its own
  std::vector<std::pair<HostIndex, HostIndex>> cuts{};  // directions that carry nothing from now on
};

struct ProcessTurn {
  enum class State : std::uint8_t { running, stopping, frozen, down } state = State::running;
  std::optional<std::size_t> entry{};  // whose doing it was; none: its own
  std::int64_t lost = 0;               // records of its own logs that were gone with the power
  Duration scan{};                     // of its logs, as the process before had not closed them
};

/// A log directory went offline.
struct DirTurn {
  std::int32_t dir = 0;
  bool full = false;  // it had reached its capacity; else an entry of the timeline did it
};

/// From the first sign of a rebalance until the group works again, or is empty.
struct RebalanceTurn {
  std::string group{};
  GroupStateChanged::Reason reason = GroupStateChanged::Reason::none;
  std::vector<std::string> who{};  // members by whom it began
  bool rarely_polled = false;      // they were alive and did not poll for max.poll.interval.ms
  Instant begin{};
  Instant end = kNever;
  Generation generation{};
  std::int32_t members = 0;
  std::string last{};                     // whose JoinGroup came last
  Instant last_came = kNever;             // ... and when
  std::vector<std::string> waits{};       // removed, or still missing: the others waited for them in vain
  bool predecessor = false;               // ... that is a member's process that had ended before it joined again
  std::map<std::string, Instant> busy{};  // who was working through records when it began, and since when
};
struct RebalanceBegan {
  std::size_t number = 0;  // in Chronicle::rebalances()
};
struct RebalanceEnded {
  std::size_t number = 0;
};

/// A client lost a connection.
struct BreakTurn {
  ConnectionLost lost{};
  std::vector<Awaited> awaited{};  // requests that ran out of time: whom their oldest batch of each partition waits for
};

/// Records or calls that failed in the same way, one after the other.
struct FailureTurn {
  /// sends: send() itself threw. refusals: a broker takes nothing, and the producer tries again. commits: a coordinator
  /// takes none, and the member tries again.
  enum class What : std::uint8_t { records, sends, calls, refusals, commits } what = What::records;
  std::string exception{};
  ErrorCode answer = ErrorCode::NONE;  // what a broker last said to such a record; NONE: nobody said anything
  TopicPartition partition{};          // of the first one
  std::map<TopicPartition, std::pair<Instant, Instant>> partitions{};  // first and last
  std::int64_t count = 0;
  Instant last{};
  std::int64_t bytes = 0;  // of the first one: a record, or its batch
  bool alone = false;      // ... that held no other
  Awaited awaited{};       // commits: whom the coordinator waits for
};

/// A member got a position in partitions, and that repeats or leaves out records.
struct PositionTurn {
  PositionSet::Why why = PositionSet::Why::committed;
  std::vector<TopicPartition> partitions{};
  Offset to{};               // in the first one
  std::int64_t again = 0;    // records that come once more
  std::int64_t worked = 0;   // ... and had been worked through
  std::int64_t unread = 0;   // records that nobody in the group will read
  std::int64_t deleted = 0;  // records that were gone from the log before they were read
  std::int64_t ahead = 0;    // records that lie there to be read
  std::int64_t missed = 0;   // records that were gone before its group came
  Instant committed{};       // when its group last did there
  bool sought = false;       // the timeline told it to, or reset its group's offsets
  bool forgotten = false;    // its group had committed there, and the coordinator does not know
};

/// A member goes on with partitions that others have read meanwhile.
struct StaleTurn {
  std::int64_t records = 0;  // that come once more
  Instant last{};
};

/// The traffic is over: what was down or stood still is put right.
struct TrafficEnded {
  std::vector<HostIndex> started{};
};

/// An application stood still inside a call.
struct StandstillTurn {
  enum class Call : std::uint8_t {
    send,
    flush,
    commit,
    initialize,
    commit_transaction,
    abort_transaction,
    send_offsets,
    hang,  // no call: it does not end its transaction
  } call = Call::send;
  Instant until = kNever;  // kNever: it still does at the end
  // As it was when that had taken a second:
  bool metadata = false;  // send(): it did not know the topic's partitions; else there was no memory
  BrokerId asked{};       // commitSync(): whom it took for the coordinator
  Awaited awaited{};      // ... and whom that waited for
};

/// Transactions of a producer that were aborted, and their records that are stored all the same.
struct AbortTurn {
  /// Who ended them. marker: an operator, in one partition alone, and the coordinator does not hear of it.
  enum class By : std::uint8_t { producer, successor, time_out, fence, marker } by = By::producer;
  HostIndex successor = 0;
  std::int64_t transactions = 0, records = 0;
  Instant last{};
  TopicPartition partition{};  // of a marker
};

/// A producer's application has nothing left to do but to close it, long before its traffic ends.
struct GivenUpTurn {
  ErrorCode error = ErrorCode::NONE;
};

/// A transaction that was open in a partition for long: who reads committed records stood at its first one.
struct LongTransaction {
  TopicPartition partition{};
  Offset first{};
  HostIndex whose = 0;
  Instant since{};
  Instant until = kNever;  // kNever: it still is
  std::uint64_t event = 0;
};

/// A process got a transactional id, and nobody else may use it from then on.
struct IdTaken {
  Instant at{};
  std::uint64_t event = 0;
  HostIndex who = 0;
};

/// A member was told to read nothing of a partition.
struct PausedPartition {
  enum class End : std::uint8_t { none, resumed, moved, forgotten } end = End::none;  // forgotten: by a rebalance
  HostIndex who = 0;
  TopicPartition partition{};
  Instant since{};
  Instant until = kNever;
  std::uint64_t event = 0;  // that ended it
};

/// One that lasted, in all its partitions together.
struct WholeTransaction {
  HostIndex who = 0;
  Instant begin{};
  Instant end = kNever;  // its markers are written; kNever: it is open
  bool timed_out = false;
};

/// Retention took records that a group had not read.
struct DeletedTurn {
  std::string group{};
  std::vector<TopicPartition> partitions{};
  std::int64_t records = 0;
  bool asked = false;  // by an operator; else retention
};

/// What cleaners have taken from the logs of a topic's leaders.
struct CompactedTopic {
  TopicId topic{};
  std::string group{};      // that had not read these records; "" = all that are gone
  HostIndex who = 0;        // the first leader that did
  std::uint64_t event = 0;  // ... and when
  Instant first{}, last{};
  std::int64_t records = 0;
};

struct Happening {
  Instant at{};
  std::uint64_t event = 0;  // its number in events.ndjson
  HostIndex who = 0;
  std::variant<EntryTurn, ProcessTurn, DirTurn, RebalanceBegan, RebalanceEnded, FailureTurn, PositionTurn,
               StandstillTurn, AbortTurn, GivenUpTurn, DeletedTurn, StaleTurn, TrafficEnded, BreakTurn, BrokerFencing,
               BrokerRegistered, PartitionChanged, LogTruncated, LeaderLearned>
      what;
};

/// How far each client had come at an instant.
struct Pace {
  struct Member {
    HostIndex who = 0;
    std::vector<TopicPartition> owned{};
    std::int64_t there = 0;  // log ends of these, added up
    std::int64_t read = 0;   // positions
    bool commits = false;    // it stood in commitSync()
    Awaited awaited{};       // it had read all that may be read: whom the rest waited for
    std::int64_t backlog() const { return there - read; }
  };
  /// What acknowledged records had waited for so far.
  struct Producer {
    HostIndex who = 0;
    std::int64_t records = 0;
    std::array<std::int64_t, kLatencyParts> waited{};  // microseconds, added up
  };
  Instant at{};
  std::vector<Member> members{};
  std::vector<Producer> producers{};
};

/// A copy of a batch that came to a log when its producer had sent it more than once, or had its answer already.
struct LateCopy {
  Instant at{};
  std::uint64_t event = 0;
  bool answered = false;
};

/// Records that came to a log once more and were not stored again, as the broker knew their sequence numbers.
struct KnownCopies {
  HostIndex broker = 0;
  Instant first{}, last{};
  std::uint64_t event = 0;  // of the first
  std::int64_t records = 0;
  bool answered = false;  // the producer had its answer already when one of them came
};

/// Batches of a producer that came back with the same error, to be sent again.
struct Retried {
  HostIndex who = 0;
  ErrorCode error = ErrorCode::NONE;
  Instant first{}, last{};
};

class Chronicle : public EventObserver {
  static constexpr Duration kFirstPaces = 1s;

 public:
  explicit Chronicle(const World& world);
  ~Chronicle() override;

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;
  /// The run is over: what the last event did, and who still stands still.
  void finish(const World& world);

  const std::vector<Happening>& all() const { return all_; }
  const std::vector<RebalanceTurn>& rebalances() const { return rebalances_; }
  /// What a poll() that the timeline made returned: by entry, in words.
  const std::map<std::size_t, std::string>& polled() const { return polled_; }
  /// At equal distances, while there was traffic.
  const std::vector<Pace>& paces() const { return paces_; }
  Duration between_paces() const { return between_paces_; }
  /// The last one of each batch.
  const std::map<PayloadId, LateCopy>& late_copies() const { return late_copies_; }
  /// By producer.
  const std::map<HostIndex, KnownCopies>& known_copies() const { return known_copies_; }
  const std::vector<Retried>& retried() const { return retried_; }
  /// Those that were open for a second or more, by their ends.
  const std::vector<LongTransaction>& long_transactions() const { return long_open_; }
  /// By transactional id, each time another host than before.
  const std::map<TransactionalId, std::vector<IdTaken>>& ids_taken() const { return ids_taken_; }
  const std::vector<PausedPartition>& paused() const { return paused_; }
  /// Topics of clients, in the order in which they lost records by it; of each also those that a group has missed.
  const std::vector<CompactedTopic>& compacted() const { return compacted_; }
  /// Those that were open for a second or longer, by when they ended.
  const std::vector<WholeTransaction>& transactions() const { return transactions_; }

 private:
  using Members = std::map<std::string, std::string>;  // id -> name: a process that starts again is another member
  struct Group {
    Members seen;                           // since the beginning of a rebalance
    Members members;                        // at the last change
    std::int64_t redelivered = 0;           // as told so far
    std::int64_t announced = 0;             // records that will come again, as positions said
    std::optional<std::size_t> rebalance;   // under way
    std::map<TopicPartition, Offset> gone;  // what it has read, or what retention took before
  };
  struct Client {
    std::optional<std::size_t> driver;  // in World::producers or World::consumers
    std::string group;
    std::int64_t redelivered = 0;  // to its group, when it was last looked at
    const GroupHistory* history = nullptr;
    std::map<std::string, std::int64_t> threw{};
    bool given_up = false;
    bool still = false;   // inside a call
    bool looked = false;  // ... that takes long: what it waits for is known
    Instant since{};
    StandstillTurn turn{};
  };

  template <class What>
  void add(HostIndex who, What what) {
    all_.push_back({at_, number_, who, std::move(what)});
  }
  void look(const World& world);
  void look_at_entries(const World& world);
  void look_at_processes(const World& world);
  void look_at_client(const World& world, HostIndex host);
  void look_at_the_end(const World& world);
  void look_at_paces(const World& world);
  Pace::Member pace_of(const World& world, const Client& client, HostIndex host) const;
  void stands(const World& world, HostIndex host, bool still, StandstillTurn::Call call);
  void look_at_standstills(const World& world);
  void timed_out(const World& world, HostIndex who, const BatchError& error);
  void copied(const World& world, const LogAppended& note);
  void recognized(const World& world, HostIndex broker, const BatchKnown& note);
  void came_back(HostIndex who, ErrorCode error);
  std::int64_t records_held(const World& world, const Host& broker) const;
  static Duration scan_of(const World& world, const Host& broker);
  void failed(HostIndex who, FailureTurn failure);
  void heard_join(const World& world, const Event& event);
  std::string answer_to_poll(const World& world, std::size_t entry);

  // chronicle_transactions.cpp
  void on(const World& world, const TransactionStateChanged& note);
  void follow(const TransactionStateChanged& note, HostIndex who);
  void on(const World& world, HostIndex who, const ProducerIdentity& note);
  void follow_transactions(const World& world, HostIndex who, TopicPartition tp);
  void closed(const World& world, LongTransaction transaction, ProducerId producer);
  void aborted(HostIndex whose, AbortTurn turn);

  // chronicle_groups.cpp
  void pauses(const World& world, std::size_t entry);
  void on(HostIndex who, const PartitionsRevoked& note);
  void on(HostIndex who, const PartitionsAssigned& note);
  void on(const World& world, const GroupStateChanged& note);
  void begin(const World& world, const std::string& name, Group& group, const GroupStateChanged& note,
             const Members& members);
  void end(Group& group, const GroupStateChanged& note, const Members& members);
  void still_missing(const World& world, const std::string& name, const Group& group);
  void on(const World& world, HostIndex who, const PositionSet& note);
  void add_position(HostIndex who, PositionTurn turn);
  bool was_forgotten(const World& world, HostIndex who, TopicPartition tp) const;
  bool sought(const World& world, HostIndex who, const PositionSet& note);
  void read_again(HostIndex host);
  void on(const World& world, HostIndex who, const SegmentsDeleted& note);
  void on(HostIndex who, const LogCompacted& note);
  void compacted(HostIndex who, TopicId topic, const std::string& group, std::int64_t records);

  std::vector<Happening> all_;
  std::vector<RebalanceTurn> rebalances_;
  std::map<std::size_t, std::string> polled_;
  std::map<HostIndex, std::size_t> answered_;  // deliveries of its group up to here are told, or are no member's answer
  std::map<std::string, Group> groups_;
  std::vector<Client> clients_;  // by host
  std::vector<ProcessTurn> processes_;
  std::vector<bool> starting_;                        // the start command was given
  std::vector<std::pair<Instant, Instant>> entries_;  // struck, ended: as told so far
  std::map<std::pair<HostIndex, TopicPartition>, std::pair<ErrorCode, Instant>> answers_;
  std::map<std::tuple<HostIndex, FailureTurn::What, std::string, ErrorCode>, std::size_t> failures_;  // latest of each
  std::size_t under_way_ = 0;                                                                         // rebalances
  std::set<std::tuple<std::size_t, HostIndex, TopicPartition>> seeks_;  // entry, member: told already
  std::vector<Pace> paces_;
  Instant next_standstill_ = kNever;  // the earliest call that will have taken long
  std::map<PayloadId, LateCopy> late_copies_;
  std::map<HostIndex, KnownCopies> known_copies_;
  bool copies_ = false;  // a log may hold a batch twice
  std::vector<Retried> retried_;
  std::map<std::pair<HostIndex, ErrorCode>, std::size_t> last_retried_;
  std::set<TransactionalId> transactional_;
  std::map<HostIndex, std::int64_t> in_transaction_;                   // records stored in the one that is open
  std::map<std::pair<HostIndex, AbortTurn::By>, std::size_t> aborts_;  // where their turns stand
  std::map<TransactionalId, std::vector<IdTaken>> ids_taken_;
  std::map<ProducerId, HostIndex> producer_ids_;  // who has it now
  std::map<TopicPartition, std::map<Offset, std::pair<LongTransaction, ProducerId>>> open_;
  std::vector<LongTransaction> long_open_;
  std::vector<PausedPartition> paused_;
  std::vector<CompactedTopic> compacted_;
  bool pauses_ = false;
  std::set<std::size_t> pausing_;  // entries of the timeline that pause or resume, and are not over
  std::vector<WholeTransaction> transactions_;
  std::map<TransactionalId, WholeTransaction> open_transactions_;
  std::map<HostIndex, std::int64_t> held_;  // records of brokers before a power loss
  Instant next_pace_ = kStart + kFirstPaces;
  Duration between_paces_ = kFirstPaces;
  bool traffic_ = true;

  // Of the event that is being executed.
  Instant at_{};
  std::uint64_t number_ = 0;
  std::optional<std::size_t> doer_;    // the timeline entry that it is
  std::optional<std::size_t> placed_;  // ... and where its turn stands
  std::optional<HostIndex> client_;    // whom it reaches
};

}  // namespace kafkasim::sim
