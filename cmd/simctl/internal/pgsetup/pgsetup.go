// Package pgsetup has the lines for psql that add a user and a database to a new PostgreSQL server. They take the
// names from psql's variables user and db, and leave out those that initdb has made.
package pgsetup

// CreateUser adds a superuser.
const CreateUser = `SELECT format('CREATE ROLE %I SUPERUSER LOGIN', :'user') WHERE :'user' <> 'postgres' \gexec
`

// CreateDatabase adds a database that the user owns.
const CreateDatabase = `SELECT format('CREATE DATABASE %I OWNER %I', :'db', :'user') WHERE :'db' <> 'postgres' \gexec
`
