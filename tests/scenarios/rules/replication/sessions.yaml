name: before 4.0 a session ends on time, and a broker registers at once after a controlled shutdown
# R3.12, R3.15.
duration: 50s
cluster: { config: { broker.heartbeat.interval.ms: 100 } }
topics: { t: { assignment: [[1, 2, 3]] } }
timeline:
  - { id: kill, at: 2s, crash: broker 1 }
  - { id: stop, at: 20s, shutdown: broker 2 }
  - { id: back, start: broker 2 }
variants:
  older: { kafka: "3.9" }
  newer: { kafka: "4.0" }
expect:
  - older: ["elapsed(kill, fenced(broker 1)) between 8.9s and 9.05s", "elapsed(back, fenced(broker 2) == false) < 4.5s"]
  - newer: ["elapsed(back, fenced(broker 2) == false) > 8s"]
