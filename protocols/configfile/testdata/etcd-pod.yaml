apiVersion: v1
kind: Pod
metadata:
  name: etcd
spec:
  containers:
  - name: etcd
    env:
    - name: ETCD_HEARTBEAT_INTERVAL
      value: "50"
    - name: ETCD_DISCOVERY_PASSWORD
      value: SECRET
    command:
    - etcd
    - --data-dir=/var/lib/etcd
    - --election-timeout
    - "500"
    - "--initial-cluster=a=https://a:2380,b=https://b:2380,c=https://c:2380"
    image: registry.k8s.io/etcd:3.6.0-0
