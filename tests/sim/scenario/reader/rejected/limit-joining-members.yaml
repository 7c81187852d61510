# error in line 26: too many members in all groups
name: joining members
topics: { t: {} }
consumers:
  g0: { topics: [t], members: 1000 }
  g1: { topics: [t], members: 1000 }
  g2: { topics: [t], members: 1000 }
  g3: { topics: [t], members: 1000 }
  g4: { topics: [t], members: 1000 }
  g5: { topics: [t], members: 1000 }
  g6: { topics: [t], members: 1000 }
  g7: { topics: [t], members: 1000 }
  g8: { topics: [t], members: 1000 }
  g9: { topics: [t], members: 1000 }
  g10: { topics: [t], members: 1000 }
  g11: { topics: [t], members: 1000 }
  g12: { topics: [t], members: 1000 }
  g13: { topics: [t], members: 1000 }
  g14: { topics: [t], members: 1000 }
  g15: { topics: [t], members: 1000 }
  g16: { topics: [t], members: 1000 }
  g17: { topics: [t], members: 1000 }
  g18: { topics: [t], members: 1000 }
  g19: { topics: [t], members: 1000 }
timeline:
  - { join: g0 }
