program: etcd 3.6.17
client: clientv3 3.6.17
runs: 5
scale: 1
lag: 241ms
branches:
  - name: main
    cluster: cluster etcd instance=3 caller=2 seed=1
    lines:
      - line: run 2m
        shortened: 2s
      - line: crash i1
      - line: load c1 call every=1s
      - line: run 8m
        shortened: 1m56.7s
        compared:
          - kind: time
            subject: listed c1 i1 becomes no
            simulator: 41.8s
            real: [58.9s, 58s, 58.6s, 57.8s, 57.8s]
            verdict: differs
            reason: The keepalives are out of phase. A 60 s lease is renewed every 20 s, so it expires 40 to 60 s after the crash. The real runs shorten the opening wait, so their crash comes right after the grant.
          - kind: time
            subject: listed c2 i1 becomes no
            simulator: 41.8s
            real: [59.2s, 58s, 58.6s, 57.8s, 57.8s]
            verdict: differs
            reason: The keepalives are out of phase. A 60 s lease is renewed every 20 s, so it expires 40 to 60 s after the crash. The real runs shorten the opening wait, so their crash comes right after the grant.
          - kind: time
            subject: dead-calls c1 stops changing
            simulator: 40s
            real: [58.3s, 55s, 58.1s, 55.3s, 55.1s]
            verdict: differs
            reason: The keepalives are out of phase. A 60 s lease is renewed every 20 s, so it expires 40 to 60 s after the crash. The real runs shorten the opening wait, so their crash comes right after the grant.
          - kind: time
            subject: leases stops changing
            simulator: 41.8s
            real: [58.9s, 58s, 58.6s, 57.8s, 57.8s]
            verdict: differs
            reason: The keepalives are out of phase. A 60 s lease is renewed every 20 s, so it expires 40 to 60 s after the crash. The real runs shorten the opening wait, so their crash comes right after the grant.
      - line: expect not listed c1 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect not listed c2 i1
        compared:
          - kind: expectation
            simulator: "no"
            real: ["no", "no", "no", "no", "no"]
            verdict: agrees
      - line: expect dead-calls c1 <= 20
        compared:
          - kind: expectation
            simulator: "14"
            real: ["20", "19", "20", "19", "19"]
            verdict: agrees
      - line: expect leases = 2
        compared:
          - kind: expectation
            simulator: "2"
            real: ["2", "2", "2", "2", "2"]
            verdict: agrees
