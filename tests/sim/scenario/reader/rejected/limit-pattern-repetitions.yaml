# error in line 4: too many elements in a pattern
name: pattern repetitions
topics: { t: {} }
consumers: { g: { pattern: "((t{999}){999}){999}" } }
