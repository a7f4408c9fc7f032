scenario: |
  # Title: The sandbox: kill the leader
  # The other two servers elect a new leader before any lease expires, so no instance loses its key.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Kill the leader"
  crash n3
  run until=leader limit=6s
  run 18s
  expect missed = 0
  expect leases = 3
  expect revision = 4
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 247ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Kill the leader"
      - line: crash n3
      - line: run until=leader limit=6s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.56s
            real: [2.51s, 1.56s, 1.09s, 2.03s, 1.77s]
            verdict: agrees
      - line: run 18s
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
      - line: expect revision = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
