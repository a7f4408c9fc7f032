scenario: |
  # Title: A watcher leaves a silent server after 16 seconds
  # c1's server becomes unreachable just after it has sent an event. gRPC pings it after 10 s and waits 6 s more, so c1 gets the next event late.
  cluster etcd instance=2 caller=1 seed=1
  run 5s
  command i1 stop
  run 500ms
  partition c1 | n1
  command i2 stop
  run 12s
  expect listed c1 i2
  run 8s
  expect not listed c1 i2
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 214ms
branches:
  - name: main
    cluster: cluster etcd instance=2 caller=1 seed=1
    lines:
      - line: run 5s
        shortened: 2s
      - line: command i1 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 77ms
            real: [258ms, 224ms, 169ms, 137ms, 172ms]
            verdict: agrees
      - line: run 500ms
      - line: partition c1 | n1
      - line: command i2 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 78ms
            real: [119ms, 160ms, 252ms, 134ms, 182ms]
            verdict: agrees
      - line: run 12s
      - line: expect listed c1 i2
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: run 8s
        compared:
          - kind: time
            subject: listed c1 i2 becomes no
            simulator: 3.63s
            real: [3.74s, 3.69s, 3.75s, 3.8s, 3.74s]
            verdict: agrees
      - line: expect not listed c1 i2
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
