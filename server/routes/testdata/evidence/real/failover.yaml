program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 6
lag: 39ms
branches:
  - name: main
    cluster: cluster raft nodes=3
    lines:
      - line: crash n1
      - line: run until=leader
        compared:
          - {kind: expectation, simulator: "yes", real: ["yes", "yes", "yes", "yes", "yes"], verdict: agrees}
          - {kind: time, simulator: 200ms, real: [2s, 900ms, 1s, 1.5s, 1s], verdict: differs, reason: The election timer is <random>.}
      - line: run 10m
        shortened: 45s
      - line: expect messages < 9
        compared:
          - {kind: expectation, simulator: "7", verdict: unobserved}
  - name: torn
    cluster: cluster raft nodes=3
    skipped: A real disk does not tear.
    lines:
      - line: expect leader n2
        compared:
          - {kind: expectation, simulator: "yes", verdict: unobserved}
