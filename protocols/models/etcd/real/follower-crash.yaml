scenario: |
  # Title: Two of three servers keep committing requests
  # A follower crashes. The other two still form a majority, so a compaction goes through the Raft log and succeeds.
  cluster etcd instance=1 caller=1 election-timeout=5s seed=1
  crash n3
  command n1 compaction 1
  run until=acknowledged n1 limit=30s
  expect leaders = 1
  expect not leader n3
program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 139ms
branches:
  - name: main
    cluster: cluster etcd instance=1 caller=1 election-timeout=5s seed=1
    lines:
      - line: crash n3
      - line: command n1 compaction 1
        compared:
          - kind: result
            simulator: done
            real: [done, done, done, done, done]
            verdict: agrees
      - line: run until=acknowledged n1 limit=30s
        compared:
          - kind: expectation
            simulator: "yes"
            real: ["yes", "yes", "yes", "yes", "yes"]
            verdict: agrees
      - line: expect leaders = 1
        compared:
          - kind: expectation
            simulator: "1"
            real: ["1", "1", "1", "1", "1"]
            verdict: agrees
      - line: expect not leader n3
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
