# error in line 4: too many bytes in the key and value
name: record size
topics: { t: {} }
producers: { p: { topic: t, rate: 1/s, value.size: 2GiB } }
