scenario: |
  # Title: An edge case
  cluster raft nodes=1
program: etcd 3.6.17
runs: 5
scale: 1
branches:
  - name: main
    cluster: cluster raft nodes=1
    lines:
      - line: expect leader n1
        compared:
          - {kind: expectation, simulator: "yes", real: ["yes", "yes", "yes", "yes", "yes"], verdict: agrees}
