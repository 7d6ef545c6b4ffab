package main

import (
	"crypto/rand"
	"errors"
	"os"
)

func init() { roles["pastes"] = pastes }

// pastes stores each text in a file, under a key of its own choice. It has no list.
func pastes([]string) {
	listen(func(r []string) (texts []string) {
		if r[0] == "submit" {
			return []string{store(r[1])}
		}
		for _, key := range r[1:] {
			if text, err := os.ReadFile(key); err == nil && len(text) > 0 && text[0] != 0 {
				texts = append(texts, string(text))
			} else if !errors.Is(err, os.ErrNotExist) {
				check(err)
			}
		}
		if len(texts) < len(r[1:]) { // only a read shows whether the text of a failed sync is lost
			markDamage()
		}
		return texts
	})
}

func store(text string) (key string) {
	key = rand.Text()
	file, err := os.Create(key)
	check(err)
	defer file.Close()
	_, err = file.WriteString(text)
	check(err)
	if err := file.Sync(); !has("ignores-sync-error") {
		check(err)
	}
	folder, err := os.Open(".")
	check(err)
	defer folder.Close()
	check(folder.Sync())
	return key
}
