scenario: |
  # Title: The sandbox: isolate the leader
  # The leader loses contact with the other servers and the instances. It steps down, and the others elect a new leader.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Isolate the leader"
  cut n3 n1 both=true
  cut n3 n2 both=true
  cut n3 i1 both=true
  cut n3 i2 both=true
  cut n3 i3 both=true
  run 18s
  expect leaders = 1
  expect not leader n3
  expect listed c2 i1
  expect listed c2 i2
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 189ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Isolate the leader"
      - line: cut n3 n1 both=true
      - line: cut n3 n2 both=true
      - line: cut n3 i1 both=true
      - line: cut n3 i2 both=true
      - line: cut n3 i3 both=true
      - line: run 18s
        compared:
          - kind: time
            subject: leader n3 becomes no
            simulator: 1.03s
            real: [1.04s, 1.03s, 963ms, 847ms, 1.34s]
            verdict: agrees
      - line: expect leaders = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect not leader n3
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect listed c2 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect listed c2 i2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
