scenario: |
  # Title: The sandbox: cut off a watcher
  # c1 can't reach any server, so it misses the removal of i1. It catches up after the network heals.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Cut off a watcher"
  cut c1 n1 both=true
  cut c1 n2 both=true
  cut c1 n3 both=true
  command i1 stop
  run 18s
  expect listed c1 i1
  expect not listed c2 i1
  chapter "Repair everything"
  heal
  run 18s
  expect not listed c1 i1
  expect missed = 0
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 131ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Cut off a watcher"
      - line: cut c1 n1 both=true
      - line: cut c1 n2 both=true
      - line: cut c1 n3 both=true
      - line: command i1 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 60ms
            real: [124ms, 194ms, 171ms, 106ms, 181ms]
            verdict: agrees
      - line: run 18s
        compared:
          - kind: time
            subject: listed c2 i1 becomes no
            simulator: 60ms
            real: [211ms, 245ms, 235ms, 203ms, 232ms]
            verdict: agrees
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not listed c2 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: heal
      - line: run 18s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 660ms
            real: [1.55s, 1.15s, 1.34s, 1.22s, 1.25s]
            verdict: differs
            reason: Both clients get through with their first SYN after the heal. The model dials the next server every 2 s, and gRPC redials with its own backoff, so the heal falls at another point of the cycle.
      - line: expect not listed c1 i1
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
