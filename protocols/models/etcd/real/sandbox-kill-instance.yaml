scenario: |
  # Title: The sandbox: kill an instance
  # The instance's machine goes silent. Callers keep it in their lists until its 10 s lease expires.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Kill an instance"
  crash i1 silent=true
  run 5s
  expect listed c1 i1
  run 13s
  expect not listed c1 i1
  expect not listed c2 i1
  expect leases = 2
  chapter "Repair everything"
  restart i1
  run 3s
  expect missed = 0
  expect leases = 3
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 97ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Kill an instance"
      - line: crash i1 silent=true
      - line: run 5s
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 13s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 4.02s
            real: [2.56s, 2.73s, 2.39s, 2.88s, 2.58s]
            verdict: differs
            reason: The keepalives are out of phase. The simulated instance gets its lease about 1.2 s into the run, after the first election; the real one already has it when the clock starts.
          - kind: time
            subject: listed c2 i1 becomes no
            simulator: 4.02s
            real: [2.56s, 2.73s, 2.39s, 2.88s, 2.44s]
            verdict: differs
            reason: The keepalives are out of phase. The simulated instance gets its lease about 1.2 s into the run, after the first election; the real one already has it when the clock starts.
          - kind: time
            subject: leases stops changing
            simulator: 4.01s
            real: [2.56s, 2.73s, 2.39s, 2.88s, 2.44s]
            verdict: differs
            reason: The keepalives are out of phase. The simulated instance gets its lease about 1.2 s into the run, after the first election; the real one already has it when the clock starts.
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect not listed c2 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect leases = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
      - line: chapter "Repair everything"
      - line: restart i1
      - line: run 3s
        compared:
          - kind: time
            subject: missed stops changing
            simulator: 140ms
            real: [476ms, 492ms, 582ms, 283ms, 587ms]
            verdict: agrees
          - kind: time
            subject: leases stops changing
            simulator: 60ms
            real: [174ms, 152ms, 204ms, 130ms, 215ms]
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
