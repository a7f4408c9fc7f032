program: memberlist 0.5.4
runs: 5
scale: 1
lag: 18ms
branches:
  - name: main
    cluster: cluster swim nodes=5 seed=1
    lines:
      - line: cut n1 n3 both=true
      - line: run 10s
      - line: expect suspected n3 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
      - line: expect suspected n1 = 0
        compared:
          - kind: expectation
            simulator: "0"
            real: ["0", "0", "0", "0", "0"]
            verdict: agrees
