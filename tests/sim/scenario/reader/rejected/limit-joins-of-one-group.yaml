# error in line 7: too many members in a group: 1,200
name: joins of one group
topics: { t: {} }
consumers: { g: { topics: [t], members: 400 } }
timeline:
  - { join: g, members: 400 }
  - { join: g, members: 400 }
