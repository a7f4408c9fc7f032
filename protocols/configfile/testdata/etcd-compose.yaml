services:
  etcd:
    command: ["etcd", "--name", "a", "--initial-cluster=a=https://a:2380,b=https://b:2380,c=https://c:2380"]
    environment:
      ETCD_HEARTBEAT_INTERVAL: 50
      ETCD_ELECTION_TIMEOUT: "500"
