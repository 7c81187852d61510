name: AbnormalControllerState needs a controller that responds
duration: 40s
cluster: { controllers: 3 }
topics: { orders: {} }
monitoring: { every: 5s, alerts: { AbnormalControllerState: strimzi } }
timeline:
  - { id: kill, at: 10s, crash: [controller 101, controller 102] }
variants:
  majority: {}
  all-dead: { timeline.kill.crash: all controllers }
expect:
  - majority: elapsed(kill, firing(AbnormalControllerState)) between 10s and 15s
  - all-dead: alerts_fired() == 0 at 39s
