// Searches a small palette. See design_search_test.go.

import { search } from "../../src/pages/design/page/search";

const entries = [
  { kind: "kafka", text: "Event log Kafka topic queue" },
  { kind: "transactions", text: "SQL database PostgreSQL" },
  { kind: "cassandra", text: "Quorum store Cassandra database nosql" },
  { kind: "memcached", text: "Cache Memcached" },
];
const notes = [
  { terms: ["s3", " object store"], nearest: "cassandra" },
  { terms: ["redis"], nearest: "memcached" },
  { terms: ["mysql", " sql server"], nearest: "transactions" },
  { terms: ["shards"], nearest: "cassandra" },
  { terms: ["metrics"], nearest: "" },
];
const wanted: Record<string, string> = {
  "": "kafka transactions cassandra memcached |",
  "Postgres": "transactions |",
  "databases": "transactions cassandra |",
  "sql": "transactions |",
  "kafka cluster": "kafka |",
  "AWS S3": "cassandra | s3",
  "object-store": "cassandra | s3",
  "redis cache": "memcached | redis",
  "red": "memcached | redis",
  "shard": "cassandra | shards",
  "SQL Server": "transactions | mysql",
  "metrics": "| metrics",
  "blockchain": "|",
  "区块链": "|",
};

for (const [query, want] of Object.entries(wanted)) {
  const found = search(query, entries, notes);
  const got = [...found.entries.map((e) => e.kind), "|", ...found.notes.map((n) => n.terms[0])].join(" ");
  if (got !== want) console.log(`${query}: got ${got}, want ${want}`);
}
console.log("checked");
