scenario: |
  # Title: The sandbox: cut one link
  # n1 and n2 can't reach each other. Indirect probes keep both alive in every member's list.
  cluster swim member=8 latency=10ms seed=1
  run 2s
  chapter "Cut one link"
  cut n1 n2 both=true
  run 20s
  expect alive n1 = 7
  expect alive n2 = 7
  expect false-deaths = 0
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 227ms
branches:
  - name: main
    cluster: cluster swim member=8 latency=10ms seed=1
    lines:
      - line: run 2s
      - line: chapter "Cut one link"
      - line: cut n1 n2 both=true
      - line: run 20s
      - line: expect alive n1 = 7
        compared:
          - kind: expectation
            simulator: "7"
            real: ["7", "7", "7", "7", "7"]
            verdict: agrees
      - line: expect alive n2 = 7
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
