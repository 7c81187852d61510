# BrokerLifecycleManager and RPCProducerIdManager both need an active controller.
name: without a majority, a broker cannot register and a new idempotent producer gets no producer id
duration: 90s
cluster: { controllers: 3 }
topics: { t: { assignment: [[1, 2]] } }
producers:
  idempotent: { topic: t, rate: 1/s, start: 20s }
  plain: { topic: t, rate: 1/s, start: 20s, config: { enable.idempotence: false } }
timeline:
  - { at: 1s, shutdown: broker 3 }
  - { at: 8s, crash: [controller 102, controller 103], for: 75s }
  - { at: 15s, start: broker 3 }
expect:
  - alive(broker 3) at 75s
  - not alive(broker 3) at 80s
  - acked(idempotent) == 0 at 80s
  - acked(plain) >= 59 at 80s
  - failed() == 0
