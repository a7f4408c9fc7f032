scenario: |
  # Title: A suspicion that no other member confirms
  # n1 is isolated, so no member confirms its suspicions, and they time out after the maximum of 24 s. The others confirm theirs and need 4 s.
  cluster swim nodes=5 seed=1
  run 2s
  isolate n1
  run 20s
  expect dead n1 = 4
  expect false-deaths = 1
  run 10s
  expect false-deaths = 5
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 171ms
branches:
  - name: main
    cluster: cluster swim nodes=5 seed=1
    lines:
      - line: run 2s
      - line: isolate n1
      - line: run 20s
        compared:
          - kind: time
            subject: dead n1 stops changing
            simulator: 5.2s
            real: [14.3s, 7.56s, 5s, 8.72s, 5.97s]
            verdict: agrees
          - kind: time
            subject: false-deaths stops changing
            simulator: 5.17s
            real: [6.88s, 6.1s, 4.59s, 8.72s, 5.73s]
            verdict: agrees
      - line: expect dead n1 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: expect false-deaths = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: run 10s
        compared:
          - kind: time
            subject: false-deaths stops changing
            simulator: 9.72s
            real: [10s, 8.9s, 9.18s, 7.5s, 9.8s]
            verdict: agrees
      - line: expect false-deaths = 5
        compared:
          - kind: expectation
            simulator: "5"
            real: ["3", "3", "3", "3", "3"]
            verdict: differs
            reason: 'With Lifeguard''s local health score, memberlist probes less often after its probes fail, so n1 suspects the others later. The model does not have that score.'
