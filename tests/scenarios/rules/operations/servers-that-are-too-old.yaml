name: A broker that is too old gives up its registration, and a controller that is too old halts (OP-12)
duration: 80s
cluster: { controllers: 3 }
topics: { t: {} }
producers: { p: { topic: t, rate: 2/s } }
timeline:
  - { at: 1s, restart: [broker 3, controller 103], version: "4.2" }
expect:
  - errors(broker 3, UNSUPPORTED_VERSION) > 0
  - alive(broker 3) at 60s
  - not alive(broker 3) at 75s
  - not alive(controller 103) at 10s
  - under_replicated() == 0
  - failed() == 0
