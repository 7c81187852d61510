name: the id of the schema adds 5 bytes to each value
duration: 2s
topics: { plain: {}, avro: { schemas: {} } }
producers:
  a: { topic: plain, rate: 1/s, count: 1 }
  b: { topic: avro, rate: 1/s, count: 1 }
expect:
  - batch_bytes(a, max) == 170
  - batch_bytes(b, max) == 175
