CREATE TABLE seats (id int PRIMARY KEY, guest text);
INSERT INTO seats VALUES (1, 'ann');
