name: A shop with its production settings
topics: { orders: {} }
outside:
  shop: { security.protocol: SASL_SSL, sasl.mechanism: SCRAM-SHA-512, principal: checkout }
