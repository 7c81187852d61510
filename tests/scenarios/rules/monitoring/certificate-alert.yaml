name: CertificateExpiration fires before the certificate expires, and resolves when it is renewed
duration: 40s
topics: { orders: {} }
producers:
  checkout: { topic: orders, rate: 5/s, config: { security.protocol: SSL } }
monitoring: { every: 5s, alerts: { CertificateExpiration: strimzi } }
timeline:
  - { at: 20s, expire: certificate of broker 2, for: 10s }
expect:
  - firing(CertificateExpiration) at 6s
  - firing(CertificateExpiration) at 29s
  - firing(CertificateExpiration) == false at 36s
  - alerts_fired() == 1
