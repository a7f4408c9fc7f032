program: gobreaker 2.4.0
runs: 5
scale: 1
lag: 75ms
branches:
  - name: main
    cluster: cluster hystrix rules=gobreaker sleep-window=1m seed=1
    lines:
      - line: command s1 fail share=100%
        compared:
          - kind: result
            simulator: told
            real: [told, told, told, told, told]
            verdict: agrees
      - line: load c1 get every=100ms count=5
      - line: run 1s
      - line: expect not tripped
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: command c1 get
        compared:
          - kind: result
            simulator: fell-back
            real: [fell-back, fell-back, fell-back, fell-back, fell-back]
            verdict: agrees
          - kind: latency
            simulator: 52ms
            real: [68ms, 96ms, 89ms, 77ms, 62ms]
            verdict: agrees
      - line: run 100ms
      - line: expect tripped
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
