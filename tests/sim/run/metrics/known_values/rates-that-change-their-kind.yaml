name: a producer can change between a fixed rate and a loop that awaits each record
duration: 3s
topics: { t: {} }
producers:
  fixed: { topic: t, rate: 10/s }
  loop: { topic: t, rate: await(1) }
  cold: { topic: t, rate: 10/s, key: "hot(0%, 3)" }
  brief: { topic: t, rate: await(1), stop: 1s }
timeline:
  - { at: 1s, rate: fixed, to: await(1), for: 1s }
  - { at: 1s, rate: loop, to: 10/s }
  - { at: 2.5s, shutdown: cold, gets: ok }
expect:
  - sent(brief) == 0 after 1s
  - sent(fixed) > 100 from 1s to 2s
  - sent(fixed) between 9 and 11 from 2s to 3s
  - sent(loop) == 10 from 2s to 3s
  - partition_of(cold, k0) == none
  - partition_of(cold, k1) == 0
