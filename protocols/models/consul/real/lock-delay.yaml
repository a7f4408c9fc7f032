program: Consul 1.7.3
client: Go's net/http
runs: 5
scale: 1
lag: 76ms
branches:
  - name: main
    cluster: cluster consul server=3 instance=3 caller=1 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 lock leader
        compared:
          - kind: result
            simulator: locked
            real: [locked, locked, locked, locked, locked]
            verdict: agrees
          - kind: latency
            simulator: 210ms
            real: [335ms, 278ms, 218ms, 351ms, 261ms]
            verdict: agrees
      - line: run 1s
        compared:
          - kind: time
            subject: holders leader stops changing
            simulator: 210ms
            real: [411ms, 323ms, 304ms, 408ms, 312ms]
            verdict: agrees
      - line: command i2 lock leader
        compared:
          - kind: result
            simulator: locked
            real: [locked, locked, locked, locked, locked]
            verdict: agrees
          - kind: latency
            simulator: 51.1s
            real: [50.9s, 52.2s, 51.6s, 51.6s, 52.3s]
            verdict: agrees
      - line: run 30s
      - line: expect holders leader = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: crash i1
      - line: run 15s
      - line: expect acknowledged i2 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: run until=acknowledged i2 limit=15s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 6.06s
            real: [5.78s, 7.11s, 6.61s, 6.61s, 7.33s]
            verdict: agrees
