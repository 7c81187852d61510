# error in line 4: too many await loops
name: await loops
topics: { t: {} }
producers: { p: { topic: t, instances: 200, rate: await(10000) } }
