# error in line 4: too many levels of nested groups
name: pattern depth
topics: { t: {} }
consumers: { g: { pattern: "(((((((((((((((((((((((((((((((((t)))))))))))))))))))))))))))))))))" } }
