scenario: |
  # Title: A lease lasts at least 1.5 election timeouts
  # The instance asks for a 2 s lease, but with an election timeout of 8 s the server grants 12 s.
  cluster etcd server=1 instance=1 caller=1 ttl=2s election-timeout=8s seed=1
  run 30s
  crash i1
  run 6s
  expect listed c1 i1
  run 8s
  expect not listed c1 i1
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 105ms
branches:
  - name: main
    cluster: cluster etcd server=1 instance=1 caller=1 ttl=2s election-timeout=8s seed=1
    lines:
      - line: run 30s
        shortened: 2s
      - line: crash i1
      - line: run 6s
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 8s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 5.28s
            real: [4.42s, 4.22s, 4.24s, 3.25s, 4.14s]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
