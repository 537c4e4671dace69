create table jobs(id int primary key, token int default 0, expires timestamptz default 'epoch', result text);
insert into jobs(id) values (101), (102), (103);
