-- Both databases use this schema. For PostgreSQL, BLOB becomes BYTEA.

-- Everything that is stored: see Record. A name has up to four words, w1 to w4, so that a pattern is a set of equalities. The key's index
-- is a second copy of every key, from which a repair learns what a damaged page held.
CREATE TABLE records (
	bucket TEXT NOT NULL, owner TEXT NOT NULL, w1 TEXT NOT NULL, w2 TEXT NOT NULL, w3 TEXT NOT NULL, w4 TEXT NOT NULL,
	state BIGINT NOT NULL, stamp BIGINT NOT NULL, attempt BIGINT NOT NULL,
	sum BIGINT NOT NULL, -- the CRC-32C of all other columns
	body BLOB NOT NULL);
CREATE UNIQUE INDEX record_keys ON records (bucket, owner, w1, w2, w3, w4);
CREATE INDEX lost_records ON records (bucket, owner, w1, w2, w3, w4, state) WHERE state = 2;

-- A summary of each owner's records, which a repair computes again. In PostgreSQL, its row is also the owner's lock.
CREATE TABLE owners (
	bucket TEXT, owner TEXT, version BIGINT NOT NULL, records BIGINT NOT NULL, bytes BIGINT NOT NULL,
	PRIMARY KEY (bucket, owner));

-- One row. Only SQLite counts its commits.
CREATE TABLE store (format BIGINT NOT NULL, commits BIGINT NOT NULL);
INSERT INTO store VALUES (1, 0);
