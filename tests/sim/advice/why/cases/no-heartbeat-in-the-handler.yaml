# why: duplicated
# fix: consumers.workers.heartbeats=background | sometimes | at most 0
# fix: consumers.workers.config.session.timeout.ms=30000 | sometimes | at most 0
name: A slow record ends the session of a member without a heartbeat thread
start: warm
duration: 40s
topics: { jobs: { partitions: 2 } }
producers: { api: { topic: jobs, rate: 4/s, partition: round_robin } }
consumers:
  workers:
    topics: [jobs]
    members: 2
    heartbeats: between_records
    commit: sync
    slow.records: { offsets: { jobs-0: 5 }, times: 2, process: 15s }
    config: { session.timeout.ms: 10000 }
