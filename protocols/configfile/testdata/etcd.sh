# Zürich
docker run --rm --name etcd --volume=/data:/data quay.io/coreos/etcd:v3.6.0 \
  /usr/local/bin/etcd --name a --discovery-password 'SECRET' \
  --heartbeat-interval 50 \
  --initial-cluster "a=https://u:SECRET@a:2380,b=https://b:2380,c=https://c:2380" \
  --election-timeout=500
etcdctl --endpoints=a:2379 --user root:SECRET endpoint health
