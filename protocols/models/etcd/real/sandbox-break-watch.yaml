scenario: |
  # Title: The sandbox: break a watch
  # c1's server dies without closing its connections, so c1 misses the removal of i2 until its keepalive ping times out.
  cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
  load c1 call every=1600ms
  load c2 call every=2s
  run 6s
  chapter "Break a watch"
  crash n1 silent=true
  command i2 stop
  run 8s
  expect listed c1 i2
  run 14s
  expect not listed c1 i2
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 4ms
branches:
  - name: main
    cluster: cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1
    lines:
      - line: load c1 call every=1600ms
      - line: load c2 call every=2s
      - line: run 6s
      - line: chapter "Break a watch"
      - line: crash n1 silent=true
      - line: command i2 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 60ms
            real: [5.57s, 66ms, 66ms, 45ms, 66ms]
            verdict: agrees
      - line: run 8s
      - line: expect listed c1 i2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 14s
        compared:
          - kind: time
            subject: listed c1 i2 becomes no
            simulator: 3.64s
            real: [2.01s, 2.11s, 2.01s, 2.11s, 2.01s]
            verdict: differs
            reason: The pings are out of phase. The simulated watch starts 1.6 s into the run, after the first election; the real one is already open when the clock starts. Both end 16 s later.
      - line: expect not listed c1 i2
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
