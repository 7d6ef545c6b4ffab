package program

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"distsim/internal/guests/container"
)

// secretMark begins an entry of Spec.Env whose value only the environment of this process has.
const secretMark = "$"

// Secret is the entry of Spec.Env that passes a variable of this process on, and keeps its value out of plans.
func Secret(name string) string { return secretMark + nameOf(name) }

func isSecret(entry string) bool { return strings.HasPrefix(entry, secretMark) }

// revealed is an entry of Spec.Env as the program gets it.
func revealed(entry string) string {
	if isSecret(entry) {
		return nameOf(entry) + "=" + os.Getenv(nameOf(entry))
	}
	return entry
}

// hide returns a copy of some entries in which the secrets of s are marked again.
func (s Spec) hide(env []string) []string {
	env = slices.Clone(env)
	for i, entry := range env {
		if secret := Secret(entry); slices.Contains(s.Env, secret) && entry == revealed(secret) {
			env[i] = secret
		}
	}
	return env
}

// Secrets are the values that no report may show.
func (s Spec) Secrets() container.Secrets {
	marked := slices.DeleteFunc(slices.Clone(s.Env), func(entry string) bool { return !isSecret(entry) })
	return container.OfEnvironment(apply(nil, marked))
}

// CheckSecrets returns an error if this process lacks the value of a secret.
func (s Spec) CheckSecrets() error {
	for _, entry := range s.Env {
		if _, isSet := os.LookupEnv(nameOf(entry)); isSecret(entry) && !isSet {
			return fmt.Errorf("the plan does not have the value of %s, which may be a secret; set that variable in the environment", nameOf(entry))
		}
	}
	return nil
}

// SecretDigests lists the secrets as NAME=DIGEST, with their values in this process.
func (s Spec) SecretDigests() (all []string) {
	for _, entry := range s.Env {
		if isSecret(entry) {
			all = append(all, nameOf(entry)+"="+container.ShortDigest([]byte(revealed(entry))))
		}
	}
	return all
}
