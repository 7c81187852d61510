# error in line 5: is a setting of the whole group
name: a group setting in the config of one member
topics: { t: {} }
consumers:
  g: { topics: [t], members: { 1: { config: { consumer.session.timeout.ms: 50000 } } } }
