name: records for which send() threw are failed and stored nowhere
duration: 40s
topics: { t: {} }
producers:
  p: { topic: fresh, rate: 10/s, config: { max.block.ms: 2000 } }
  fat: { topic: t, count: 5, rate: 1/s, value.size: 2MB }
timeline:
  - { id: made, at: 15s, create_topic: fresh, partitions: 1 }
expect:
  - failed(p) == 7
  - failed_in_log(p) == 0
  - lost_unacked(p) == 7
  - lost_unacked(fresh) == 7
  - failed(fat) == 5
  - lost_unacked(fat) == 5
