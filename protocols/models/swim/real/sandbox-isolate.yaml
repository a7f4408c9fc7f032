scenario: |
  # Title: The sandbox: isolate a member, then heal the network
  # The others declare the isolated n1 dead. The network heals before they remove it from their lists, so it refutes that and rejoins.
  cluster swim member=8 latency=10ms seed=1
  run 2s
  chapter "Isolate a member"
  isolate n1
  run 15s
  expect dead n1 = 7
  chapter "Heal the network"
  heal
  run 45s
  expect alive n1 = 7
  expect false-deaths = 0
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 205ms
branches:
  - name: main
    cluster: cluster swim member=8 latency=10ms seed=1
    lines:
      - line: run 2s
      - line: chapter "Isolate a member"
      - line: isolate n1
      - line: run 15s
        compared:
          - kind: time
            subject: dead n1 stops changing
            simulator: 6.06s
            real: [6.57s, 6.53s, 6.04s, 5.6s, 6.37s]
            verdict: agrees
          - kind: time
            subject: alive n1 stops changing
            simulator: 2.11s
            real: [2.57s, 2.22s, 2.11s, 1.54s, 1.32s]
            verdict: agrees
          - kind: time
            subject: false-deaths stops changing
            simulator: 5.94s
            real: [6.31s, 5.93s, 5.01s, 5.6s, 4.06s]
            verdict: agrees
      - line: expect dead n1 = 7
        compared:
          - kind: expectation
            simulator: "7"
            real: ["7", "7", "7", "7", "7"]
            verdict: agrees
      - line: chapter "Heal the network"
      - line: heal
      - line: run 45s
        compared:
          - kind: time
            subject: alive n1 stops changing
            simulator: 21.4s
            real: [39.4s, 31.3s, 37.7s, 22.4s, 11.3s]
            verdict: agrees
          - kind: time
            subject: false-deaths stops changing
            simulator: 21.4s
            real: [39.4s, 31.3s, 37.7s, 22.4s, 9.64s]
            verdict: agrees
      - line: expect alive n1 = 7
        compared:
          - kind: expectation
            simulator: "7"
            real: ["7", "7", "7", "7", "7"]
            verdict: agrees
      - line: expect false-deaths = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
