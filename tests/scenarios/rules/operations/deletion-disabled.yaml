name: delete.topic.enable=false rejects the deletion
cluster: { config: { delete.topic.enable: false } }
duration: 5s
topics: { t: { assignment: [[1]] } }
timeline:
  - { at: 1s, delete_topic: t, gets: TOPIC_DELETION_DISABLED }
expect:
  - leader(t-0) == 1
