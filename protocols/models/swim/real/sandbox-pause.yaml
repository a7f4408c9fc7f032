scenario: |
  # Title: The sandbox: pause a member
  # n1 pauses for 8 s. The others suspect it, and it refutes that when it resumes.
  cluster swim member=8 latency=10ms seed=1
  run 2s
  chapter "Pause a member"
  pause n1 for=8s
  run until=suspected n1
  run 12s
  expect alive n1 = 7
  expect false-deaths = 0
program: memberlist 0.5.4
runs: 5
scale: 1
lag: 56ms
branches:
  - name: main
    cluster: cluster swim member=8 latency=10ms seed=1
    lines:
      - line: run 2s
      - line: chapter "Pause a member"
      - line: pause n1 for=8s
      - line: run until=suspected n1
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 1.94s
            real: [1.94s, 2.89s, 1.49s, 1.6s, 3.99s]
            verdict: agrees
      - line: run 12s
        compared:
          - kind: time
            subject: alive n1 stops changing
            simulator: 6.1s
            real: [6.29s, 5.58s, 6.66s, 6.66s, 4.42s]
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
