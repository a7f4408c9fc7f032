program: memberlist 0.5.4
runs: 5
scale: 1
lag: 7ms
branches:
  - name: main
    cluster: cluster swim nodes=5 seed=1
    lines:
      - line: run 2s
      - line: pause n3
      - line: run until=suspected n3
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
          - kind: time
            simulator: 2.17s
            real: [1.92s, 1.9s, 1.92s, 2.95s, 2.8s]
            verdict: agrees
      - line: run 1s
        compared:
          - kind: time
            subject: suspected n3 stops changing
            simulator: 50ms
            real: [211ms, 109ms, 220ms, 216ms, 430ms]
            verdict: agrees
          - kind: time
            subject: alive n3 stops changing
            simulator: 50ms
            real: [211ms, 109ms, 220ms, 216ms, 430ms]
            verdict: agrees
      - line: expect suspected n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: resume n3
      - line: run 1s
        compared:
          - kind: time
            subject: alive n3 stops changing
            simulator: 31ms
            real: [210ms, 419ms, 226ms, 211ms, 211ms]
            verdict: agrees
      - line: expect alive n3 = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
