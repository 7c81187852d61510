# error in line 5: cannot be set with group.protocol: classic
name: a server-side assignor with the classic protocol
topics: { t: {} }
consumers:
  g: { topics: [t], config: { group.remote.assignor: range } }
