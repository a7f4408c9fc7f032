program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 83ms
branches:
  - name: main
    cluster: cluster etcd instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: command i1 stop
        compared:
          - kind: result
            simulator: stopped
            real: [stopped, stopped, stopped, stopped, stopped]
            verdict: agrees
          - kind: latency
            simulator: 63ms
            real: [233ms, 103ms, 286ms, 70ms, 119ms]
            verdict: agrees
      - line: load c1 call every=1s
      - line: run 8m
        shortened: 30.2s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 65ms
            real: [394ms, 126ms, 219ms, 121ms, 133ms]
            verdict: agrees
          - kind: time
            subject: leases stops changing
            simulator: 58ms
            real: [200ms, 126ms, 219ms, 121ms, 133ms]
            verdict: agrees
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect dead-calls = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect leases = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
