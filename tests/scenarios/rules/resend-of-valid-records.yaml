# The broker rejects a whole batch for one record without a key. The valid record fails with another exception.
name: resend repeats the valid records of a rejected batch
duration: 3s
topics: { t: { partitions: 1, config: { cleanup.policy: compact } } }
producers: { p: { topic: t, on.failure: resend } }
timeline:
  - { at: 1s, send: p, batches: [[[k, good], [null, bad]]] }
expect:
  - acked(p) == 1
