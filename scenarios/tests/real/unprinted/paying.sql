CREATE TABLE jobs (token int DEFAULT 0, done bool DEFAULT false, until timestamptz DEFAULT '-infinity');
CREATE TABLE payments (token int);
CREATE TABLE audit (token int);
INSERT INTO jobs DEFAULT VALUES;
