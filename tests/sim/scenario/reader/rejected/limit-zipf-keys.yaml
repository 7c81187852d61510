# error in line 4: too many keys in all different zipf
name: zipf keys
topics: { t: {} }
producers: { p: { topic: t, key: "zipf(1000000000, 1.1)" } }
