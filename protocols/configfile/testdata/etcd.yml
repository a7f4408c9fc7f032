# Zürich
name: 'a'
heartbeat-interval: 50
election-timeout: 500
initial-cluster: "a=https://u:SECRET@a:2380,a=https://a2:2380,b=https://b:2380,c=https://c:2380"
initial-cluster-token: SECRET
client-transport-security:
  cert-file:
