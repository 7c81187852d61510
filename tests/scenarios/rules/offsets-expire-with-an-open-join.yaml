name: commits of a consumer with assign() in a group that others have members in
# OffsetMetadataManager.validateOffsetCommit: generation -1 counts only while the group is Empty: UNKNOWN_MEMBER_ID.
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, config: { linger.ms: 0 } } }
consumers:
  g: { topics: [t] }
timeline:
  - wait: state(g) == Stable
  - { reset_offsets: g, offsets: { t-0: 0 }, gets: UNKNOWN_MEMBER_ID }
  - { delete_group: g, gets: NON_EMPTY_GROUP }
  - { leave: g/1 }
  - wait: state(g) == Empty
  - { reset_offsets: g, offsets: { t-0: 0 }, gets: ok }
  - { delete_group: g, gets: ok }
  - { delete_group: g, gets: GROUP_ID_NOT_FOUND }
