program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 226ms
branches:
  - name: main
    cluster: cluster etcd instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: partition c1 | n1 n2 n3
      - line: command i1 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 63ms
            real: [83ms, 128ms, 300ms, 385ms, 111ms]
            verdict: agrees
      - line: run 30s
      - line: add instance
      - line: run 30s
      - line: expect listed c1 i1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect not listed c1 i4
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: heal
      - line: run 10s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 326ms
            real: [826ms, 509ms, 349ms, 650ms, 318ms]
            verdict: agrees
          - kind: time
            subject: listed c1 i4 becomes yes
            simulator: 326ms
            real: [826ms, 509ms, 349ms, 650ms, 318ms]
            verdict: agrees
          - kind: time
            subject: missed stops changing
            simulator: 326ms
            real: [826ms, 509ms, 349ms, 650ms, 318ms]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect listed c1 i4
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect missed = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
