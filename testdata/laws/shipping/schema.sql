CREATE TABLE queue (id text PRIMARY KEY);
CREATE TABLE shipments (id text NOT NULL);
