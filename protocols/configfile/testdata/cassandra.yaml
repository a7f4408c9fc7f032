# Zürich
cluster_name: 'Orders'
num_tokens: 4
max_hint_window_in_ms: 7200000 # two hours
write_request_timeout: &timeout "3s"
read_request_timeout: *timeout
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1,10.0.0.2"
key_cache_size:
server_encryption_options:
    keystore_password: SECRET
    num_tokens: 9
