scenario: |
  # Title: Compaction rejects future and compacted revisions
  # Of four compactions, only the one at the current revision succeeds.
  cluster etcd instance=2 caller=1 seed=1
  run 5s
  command n1 compaction 99
  run 500ms
  command n1 compaction 3
  run 500ms
  command n1 compaction 3
  run 500ms
  command n1 compaction 2
  run 500ms
  expect revision = 3
  expect acknowledged n1 = 1
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 54ms
branches:
  - name: main
    cluster: cluster etcd instance=2 caller=1 seed=1
    lines:
      - line: run 5s
        shortened: 2s
      - line: command n1 compaction 99
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 50ms
            real: [183ms, 215ms, 160ms, 57ms, 154ms]
            verdict: agrees
      - line: run 500ms
      - line: command n1 compaction 3
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
          - kind: latency
            simulator: 52ms
            real: [110ms, 106ms, 60ms, 94ms, 113ms]
            verdict: agrees
      - line: run 500ms
      - line: command n1 compaction 3
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 41ms
            real: [189ms, 81ms, 62ms, 65ms, 112ms]
            verdict: agrees
      - line: run 500ms
      - line: command n1 compaction 2
        compared:
          - kind: result
            simulator: refused
            real: [refused, refused, refused, refused, refused]
            verdict: agrees
          - kind: latency
            simulator: 46ms
            real: [151ms, 123ms, 58ms, 64ms, 81ms]
            verdict: agrees
      - line: run 500ms
      - line: expect revision = 3
        compared:
          - kind: expectation
            simulator: "3"
            real: ["3", "3", "3", "3", "3"]
            verdict: agrees
      - line: expect acknowledged n1 = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
