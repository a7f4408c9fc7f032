scenario: |
  # Title: The sandbox: the leader loses its disk
  # The other two members have every key, and elect a new leader before any lease expires.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Lose a disk"
  lose n3
  run 14s
  expect missed = 0
  expect leases = 3
  expect revision = 4
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 28ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Lose a disk"
      - line: lose n3
      - line: run 14s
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
