name: patterns
duration: 50ms
topics: { ev-a: {}, ev.b1: {}, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab: {} }
consumers:
  a: { pattern: '^(?!__)(?:ev[-.])[[:alpha:]]\d{0,2}$' }
  b: { pattern: '((a*)*|(?=a)a+?){2,5}\x62\b' }
  c: { pattern: '[^a-c\W].*|()+' }
