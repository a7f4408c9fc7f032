-- Fills two preset tables and creates two more. Rows are in key order, so that both kinds of scan return the same order.
INSERT INTO accounts VALUES ('alice', 100), ('bob', 50);
INSERT INTO doctors VALUES ('alice', true), ('bob', false);
CREATE TABLE t (id int PRIMARY KEY, n int, s smallint, big bigint, price numeric(8,2) DEFAULT 1.5 CHECK (price > -100), x numeric,
	name text, code varchar(3), ok boolean);
INSERT INTO t VALUES (1, 10, 1, 5000000000, 9.99, 0.001, 'ann', 'a', true), (2, -7, 0, -3, -0.50, 12345.678, 'Bob', '12', false),
	(3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL), (10, 10, 32767, 0, 100, -3, 'a|b\', '', true);
CREATE TABLE points (class int, value int);
INSERT INTO points VALUES (2, 7), (1, 3), (2, 8), (1, 3), (NULL, 1);
