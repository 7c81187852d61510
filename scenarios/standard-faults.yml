# The standard faults of `kafkasim review`, in the order of its table. The build includes this file in the program.
# Each fault must have `label`, `section`, `short`, `meets` and `timeline`.
# The faults with `double: true` stand last, because the review inserts its row `burst` before the first of them.
#
#   label, section, short   The texts of the row. The picture shows the last two.
#   meets      What has a record when the fault begins: a partition's `leader`, a leader in a `rack`, a `member` or a
#              `producer`. For the last two, the timeline is repeated for each group, or for each producer.
#   after      The target has its record this long after the begin, and not at the begin.
#   backlog    The groups that write to a topic are paused shortly before the begin, and until this long after it. They
#              then have records to write, even if the fault blocks their input.
#   each_step  If it is `true`, the crash is also tried at each step of the member's work, as in `explore`.
#   needs      A list of the conditions under which the fault applies:
#                brokers    The cluster has two or more brokers.
#                quorum     The cluster has two or more controllers, or ZooKeeper.
#                racks      The brokers have racks.
#                replicas   The partition has two or more replicas (with `meets: leader` or `rack`).
#                process    The member has a processing time, or else its group is not tested (with `meets: member`).
#                acks       The producer's `acks` is not 0 (with `meets: producer`).
#                rate       The producer has a fixed rate (with `meets: producer`).
#   double     If it is `true`, the row has two faults, so only its harm to records is judged.
#   timeline   Entries of the scenario language. `at` counts from the begin of the fault.
#
# `review` replaces these words, with other values in each run. A word has a value only with the given `meets`.
#
#   Word               meets          Value
#   $leader            leader, rack   The leader of a partition with records
#   $followers         leader, rack   The followers of that partition; use it with `needs: [replicas]`
#   $zone              rack           The brokers, members and controllers of one rack
#   $group, $member    member         A group or a pipeline, and one of its members
#   $slow_process      member         Ten times that member's mean processing time
#   $stalled_process   member         Twice that member's mean processing time, but at least 1 s
#   $producer          producer       A producer
#   $double_rate       producer       Twice that producer's rate; use it with `needs: [rate]`
broker-crash:
  label: A broker crashes for 30 s
  section: Broker
  short: crashes for 30 s
  meets: leader
  timeline: [{ crash: $leader, for: 30s }]
broker-gone:
  label: A broker is down for 150 s
  section: Broker
  short: is down for 150 s
  meets: leader
  timeline: [{ crash: $leader, for: 150s }]
power-loss:
  label: A broker loses power for 30 s
  section: Broker
  short: loses power for 30 s
  meets: leader
  timeline: [{ power_loss: $leader, for: 30s }]
broker-freeze:
  label: A broker freezes for 15 s
  section: Broker
  short: freezes for 15 s
  meets: leader
  timeline: [{ freeze: $leader, for: 15s }]
broker-restarts:
  label: Rolling restart of the brokers
  section: Broker
  short: rolling restart
  meets: leader
  timeline: [{ restart: all brokers, one_by_one: true, next.when: under_replicated() == 0 }]
controller-crash:
  label: The controller crashes for 30 s
  section: Broker
  short: controller crashes for 30 s
  meets: leader
  needs: [quorum]
  timeline: [{ crash: controller, for: 30s }]
zone:
  label: A zone loses power for 60 s
  section: Broker
  short: zone loses power for 60 s
  meets: rack
  needs: [racks]
  timeline: [{ power_loss: $zone, for: 60s }]
isolated:
  label: A broker is isolated for 30 s
  section: Network
  short: broker is isolated for 30 s
  meets: leader
  timeline: [{ isolate: $leader, for: 30s }]
clients-only:
  label: A broker reaches only its clients
  section: Network
  short: broker reaches only its clients
  meets: leader
  needs: [brokers]
  timeline: [{ isolate: $leader, except: clients, for: 30s }]
slow-broker:
  label: A broker's links are slow for 30 s
  section: Network
  short: broker gets 100 ms of latency
  meets: leader
  timeline: [{ degrade: $leader, latency: 100ms, for: 30s }]
dropped-acks:
  label: Three acknowledgements are dropped
  section: Network
  short: three acks are dropped
  meets: producer
  needs: [acks]
  timeline: [{ drop: Produce response, to: $producer, count: 3, for: 10s }]
member-crash:
  label: A member crashes for 30 s
  section: Clients
  short: member crashes for 30 s
  meets: member
  each_step: true
  timeline: [{ crash: $member, for: 30s }]
slow-member:
  label: A member is 10 times slower for 20 s
  section: Clients
  short: member is 10× slower for 20 s
  meets: member
  needs: [process]
  timeline: [{ slow: $member, process: $slow_process, for: 20s }]
deploy:
  label: Rolling deployment of the members
  section: Clients
  short: rolling deployment
  meets: member
  timeline: [{ restart: $group, one_by_one: true, down: 5s }]
double-load:
  label: Twice the load for 20 s
  section: Clients
  short: twice the load for 20 s
  meets: producer
  needs: [rate]
  timeline: [{ rate: $producer, to: $double_rate, for: 20s }]
last-copy:
  label: The last in-sync replica loses power
  section: Two faults
  short: last in-sync replica loses power
  meets: leader
  after: 19.9s
  backlog: 4s
  needs: [replicas]
  double: true
  timeline:
    - { shutdown: $followers, for: 30s }
    - { at: 20s, power_loss: $leader, for: 20s }
slow-then-crash:
  label: A slow member crashes
  section: Two faults
  short: slow member crashes
  meets: member
  after: 14.5s
  double: true
  timeline:
    - { slow: $member, process: $stalled_process, for: 15s }
    - { at: 15s, crash: $member, for: 30s }
