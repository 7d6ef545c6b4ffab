CREATE TABLE accounts (name text PRIMARY KEY, balance int NOT NULL DEFAULT 0, version int NOT NULL DEFAULT 0);
CREATE TABLE entries (seq bigserial PRIMARY KEY, deposit text UNIQUE NOT NULL, account text NOT NULL, amount int NOT NULL);
CREATE TABLE receipts (seq bigint PRIMARY KEY, deposit text NOT NULL, body text NOT NULL);
INSERT INTO accounts (name) VALUES ('alice'), ('bob');
