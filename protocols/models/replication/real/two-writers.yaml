program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 47ms
branches:
  - name: main
    cluster: cluster replication latency=5ms seed=1
    lines:
      - line: partition n1 c1 | n2 n3 c2
      - line: command n2 promote
        compared:
          - kind: result
            simulator: promoted
            real: [promoted, promoted, promoted, promoted, promoted]
            verdict: agrees
      - line: run 20ms
      - line: command c1 put key=x value=left
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 10ms
            real: [11ms, 13ms, 13ms, 13ms, 12ms]
            verdict: agrees
      - line: command c2 put key=x value=right
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 1.01s
            real: [1.01s, 1.02s, 1.01s, 1.02s, 1.02s]
            verdict: agrees
      - line: run until=acknowledged value=right
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.01s
            real: [1.03s, 1.04s, 1.02s, 1.02s, 1.03s]
            verdict: agrees
      - line: expect writers = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: expect acknowledged op=put = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: heal
      - line: run 1s
        compared:
          - kind: time
            subject: writers stops changing
            simulator: 975ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: 'PostgreSQL never demotes an old primary: it accepts writes until an operator stops it and runs pg_rewind. In the model, it steps down and follows the new leader.'
          - kind: time
            subject: has n1 x right becomes yes
            simulator: 985ms
            real: [never, never, never, never, never]
            verdict: differs
            reason: 'PostgreSQL never demotes an old primary: it accepts writes until an operator stops it and runs pg_rewind. In the model, it steps down and follows the new leader.'
      - line: expect writers = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["2", "2", "2", "2", "2"]
            verdict: differs
            reason: 'PostgreSQL never demotes an old primary: it accepts writes until an operator stops it and runs pg_rewind. In the model, it steps down and follows the new leader.'
      - line: expect has n1 x right
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["no", "no", "no", "no", "no"]
            verdict: differs
            reason: 'PostgreSQL never demotes an old primary: it accepts writes until an operator stops it and runs pg_rewind. In the model, it steps down and follows the new leader.'
      - line: expect lost = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
