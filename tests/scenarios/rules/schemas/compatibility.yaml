name: each compatibility mode accepts the changes that Avro's rules allow
duration: 2s
registry: { compatibility: BACKWARD }
topics: { t: { schemas: {} } }
producers: { p: { topic: t, rate: 10/s, count: 5, schema: 2 } }
variants:
  add-optional-backward: { topics.t.schemas: { 2: add optional }, registry.compatibility: BACKWARD }
  add-optional-forward: { topics.t.schemas: { 2: add optional }, registry.compatibility: FORWARD }
  add-optional-full: { topics.t.schemas: { 2: add optional }, registry.compatibility: FULL }
  add-optional-none: { topics.t.schemas: { 2: add optional }, registry.compatibility: NONE }
  remove-optional-backward: { topics.t.schemas: { 2: remove optional }, registry.compatibility: BACKWARD }
  remove-optional-forward: { topics.t.schemas: { 2: remove optional }, registry.compatibility: FORWARD }
  remove-optional-full: { topics.t.schemas: { 2: remove optional }, registry.compatibility: FULL }
  remove-optional-none: { topics.t.schemas: { 2: remove optional }, registry.compatibility: NONE }
  remove-required-backward: { topics.t.schemas: { 2: remove required }, registry.compatibility: BACKWARD }
  remove-required-forward: { topics.t.schemas: { 2: remove required }, registry.compatibility: FORWARD }
  remove-required-full: { topics.t.schemas: { 2: remove required }, registry.compatibility: FULL }
  remove-required-none: { topics.t.schemas: { 2: remove required }, registry.compatibility: NONE }
  add-required-backward: { topics.t.schemas: { 2: add required }, registry.compatibility: BACKWARD }
  add-required-forward: { topics.t.schemas: { 2: add required }, registry.compatibility: FORWARD }
  add-required-full: { topics.t.schemas: { 2: add required }, registry.compatibility: FULL }
  add-required-none: { topics.t.schemas: { 2: add required }, registry.compatibility: NONE }
  change-type-backward: { topics.t.schemas: { 2: change type }, registry.compatibility: BACKWARD }
  change-type-forward: { topics.t.schemas: { 2: change type }, registry.compatibility: FORWARD }
  change-type-full: { topics.t.schemas: { 2: change type }, registry.compatibility: FULL }
  change-type-none: { topics.t.schemas: { 2: change type }, registry.compatibility: NONE }
expect:
  - add-optional-backward: [failed(p) == 0, latest_schema(t) == 2]
  - add-optional-forward: [failed(p) == 0, latest_schema(t) == 2]
  - add-optional-full: [failed(p) == 0, latest_schema(t) == 2]
  - add-optional-none: [failed(p) == 0, latest_schema(t) == 2]
  - remove-optional-backward: [failed(p) == 0, latest_schema(t) == 2]
  - remove-optional-forward: [failed(p) == 0, latest_schema(t) == 2]
  - remove-optional-full: [failed(p) == 0, latest_schema(t) == 2]
  - remove-optional-none: [failed(p) == 0, latest_schema(t) == 2]
  - remove-required-backward: [failed(p) == 0, latest_schema(t) == 2]
  - remove-required-forward: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - remove-required-full: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - remove-required-none: [failed(p) == 0, latest_schema(t) == 2]
  - add-required-backward: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - add-required-forward: [failed(p) == 0, latest_schema(t) == 2]
  - add-required-full: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - add-required-none: [failed(p) == 0, latest_schema(t) == 2]
  - change-type-backward: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - change-type-forward: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - change-type-full: [failed(p) == 5, latest_schema(t) == 1, log_end(t-0) == 0]
  - change-type-none: [failed(p) == 0, latest_schema(t) == 2]
