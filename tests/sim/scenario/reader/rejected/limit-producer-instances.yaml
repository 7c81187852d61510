# error in line 6: too many producer instances
name: producer instances
topics: { t: {} }
producers:
  p0: { topic: t, instances: 6000 }
  p1: { topic: t, instances: 6000 }
