# error in line 5: nested deeper than 32 levels
name: expression depth
topics: { t: {} }
expect:
  - isr(t-0) == [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
