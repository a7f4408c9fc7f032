scenario: |
  # Title: The sandbox: isolate the leader, then heal the network
  # Without a monitor, there is no failover. n1 keeps acknowledging asynchronous writes, and its followers get them after the network heals.
  cluster replication server=3 client=1 latency=20ms seed=1
  load c1 put key=k% value=v% think=800ms
  run 3s
  chapter "Isolate the leader"
  cut n1 n2 both=true
  cut n1 n3 both=true
  run 3s
  expect has n1 k7 v7
  expect has n2 k5 ""
  chapter "Heal the network"
  heal
  run 9s
  expect has n2 k7 v7
  expect has n3 k7 v7
  expect lost = 0
program: PostgreSQL 18.6
client: pgconn from pgx 5.13.0
runs: 5
scale: 3
lag: 143ms
branches:
  - name: main
    cluster: cluster replication server=3 client=1 latency=20ms seed=1
    lines:
      - line: load c1 put key=k% value=v% think=800ms
      - line: run 3s
      - line: chapter "Isolate the leader"
      - line: cut n1 n2 both=true
      - line: cut n1 n3 both=true
      - line: run 3s
        compared:
          - kind: time
            subject: has n1 k7 v7 becomes yes
            simulator: 2.06s
            real: [2.16s, 2.14s, 2.12s, 2.14s, 2.12s]
            verdict: agrees
      - line: expect has n1 k7 v7
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect has n2 k5 ""
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: chapter "Heal the network"
      - line: heal
      - line: run 9s
        compared:
          - kind: time
            subject: has n2 k7 v7 becomes yes
            simulator: 400ms
            real: [1.15s, 1.48s, 1.08s, 1.26s, 1.32s]
            verdict: differs
            reason: 'The replication connection survives the partition, and TCP doubles its retransmission timeout after each loss. The model retransmits every second.'
          - kind: time
            subject: has n3 k7 v7 becomes yes
            simulator: 400ms
            real: [1.15s, 1.48s, 1.08s, 1.26s, 1.58s]
            verdict: differs
            reason: 'The replication connection survives the partition, and TCP doubles its retransmission timeout after each loss. The model retransmits every second.'
      - line: expect has n2 k7 v7
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect has n3 k7 v7
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect lost = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
