CREATE TABLE lists (key text PRIMARY KEY, list integer[]);
CREATE TABLE accounts (key text PRIMARY KEY, balance integer);
