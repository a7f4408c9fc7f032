scenario: |
  # Title: The sandbox: kill a majority
  # Without a quorum, lookups fail and no lease can expire. Callers keep using their cached lists.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Kill a majority"
  crash n2
  crash n3
  run 12s
  command c1 lookup /service-b/instances
  run 6s
  expect not leader
  expect missed = 0
  expect leases = 3
  expect dead-calls = 0
  chapter "Repair everything"
  restart n2
  restart n3
  run 18s
  expect leaders = 1
  expect missed = 0
  expect leases = 3
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 38ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Kill a majority"
      - line: crash n2
      - line: crash n3
      - line: run 12s
      - line: command c1 lookup /service-b/instances
        compared:
          - kind: result
            simulator: no-answer
            real: [no-answer, no-answer, no-answer, no-answer, no-answer]
            verdict: agrees
          - kind: latency
            simulator: 5s
            real: [5s, 5s, 5s, 5s, 5s]
            verdict: agrees
      - line: run 6s
      - line: expect not leader
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect missed = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect leases = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
      - line: expect dead-calls = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: restart n2
      - line: restart n3
      - line: run 18s
        compared:
          - kind: time
            subject: leaders stops changing
            simulator: 1.71s
            real: [715ms, 406ms, 406ms, 407ms, 304ms]
            verdict: differs
            reason: The runner's clock stops while a real server restarts, so part of the election timeout passes unmeasured.
      - line: expect leaders = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect missed = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect leases = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
