name: the controller shuts down and restarts while producers keep writing
duration: 40s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 10/s } }
timeline:
  - { at: 2s, restart: controller }
  - { at: 12s, shutdown: controller }
  - { at: 16s, start: controller }
  - { at: 22s, crash: broker 1 }
expect:
  - leader(t-0) == 2
  - lost(p) == 0
  - failed(p) == 0
