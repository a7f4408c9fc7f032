program: memberlist 0.5.4
runs: 5
scale: 1
lag: 114ms
branches:
  - name: main
    cluster: cluster swim nodes=4 seed=1
    lines:
      - line: run 2s
      - line: partition n1 n2 | n3 n4
      - line: run 1m
        compared:
          - kind: time
            subject: false-deaths stops changing
            simulator: 15.6s
            real: [16.4s, 15.7s, 14.7s, 14.6s, 15.9s]
            verdict: agrees
      - line: heal
      - line: run 1m
      - line: expect false-deaths = 4
        compared:
          - kind: expectation
            simulator: "4"
            real: ["4", "4", "4", "4", "4"]
            verdict: agrees
      - line: command n1 join n3
        compared:
          - kind: result
            simulator: joined
            real: [joined, joined, joined, joined, joined]
            verdict: agrees
          - kind: latency
            simulator: 22ms
            real: [73ms, 70ms, 64ms, 67ms, 90ms]
            verdict: agrees
      - line: run 1s
        compared:
          - kind: time
            subject: false-deaths stops changing
            simulator: 184ms
            real: [267ms, 239ms, 228ms, 123ms, 386ms]
            verdict: agrees
      - line: expect false-deaths = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
