// Package sqlite is the workload's store on any driver of SQLite.
package sqlite

import (
	"database/sql"
	"errors"
	"flag"
	"fmt"

	"distsim/adapters/storage/store/workload"
)

var journal = flag.String("journal", "wal", "the journal mode: wal or delete")

type store struct{ *sql.DB }

// Open opens the database with a registered driver.
func Open(driver string) (workload.Store, error) {
	db, err := sql.Open(driver, "/store.db")
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(1) // the pragmas are those of a connection

	// A commit in the mode DELETE removes the journal, and only EXTRA syncs the directory after that.
	synchronous := "EXTRA"
	if !*workload.Sync {
		synchronous = "OFF"
	}
	var mode string
	_, err = db.Exec("PRAGMA synchronous = " + synchronous + "; PRAGMA wal_autocheckpoint = 20")
	if err == nil {
		err = db.QueryRow("PRAGMA journal_mode = " + *journal).Scan(&mode)
	}
	if err == nil && mode != *journal {
		err = fmt.Errorf("the journal mode is %s, not %s", mode, *journal)
	}
	if err == nil {
		_, err = db.Exec(`BEGIN;
			CREATE TABLE IF NOT EXISTS records(n INTEGER PRIMARY KEY, record BLOB);
			CREATE TABLE IF NOT EXISTS counter AS SELECT 0 AS n;
			COMMIT`)
	}
	return store{db}, err
}

func (s store) Commit(n int, record []byte) error {
	tx, err := s.Begin()
	if err != nil {
		return err
	}
	_, inserted := tx.Exec("INSERT INTO records VALUES (?, ?)", n, record)
	_, updated := tx.Exec("UPDATE counter SET n = ?", n)
	if err := errors.Join(inserted, updated); err != nil {
		return errors.Join(err, tx.Rollback())
	}
	return tx.Commit()
}

func (s store) Load() (count int, records [][]byte, err error) {
	var integrity string
	if err := s.QueryRow("SELECT n, (SELECT * FROM pragma_integrity_check) FROM counter").Scan(&count, &integrity); err != nil {
		return 0, nil, err
	}
	if integrity != "ok" {
		return 0, nil, errors.New(integrity)
	}
	rows, err := s.Query("SELECT record FROM records ORDER BY n")
	if err != nil {
		return 0, nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var record []byte
		if err := rows.Scan(&record); err != nil {
			return 0, nil, err
		}
		records = append(records, record)
	}
	return count, records, rows.Err()
}
