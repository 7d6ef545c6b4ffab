//go:build !js

package cli

import (
	"fmt"
	"os"
	"strings"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/guests/container"
	"distsim/internal/lazyregexp"
)

// secretVariable reports whether an argument of --env is a secret, which plans and commands name without its value.
// One from the shell is, and so is a value that looks like a credential.
func secretVariable(entry string) (name string, secret bool, err error) {
	name, value, typed := strings.Cut(entry, "=")
	if _, isSet := os.LookupEnv(name); !typed && !isSet {
		return "", false, fmt.Errorf("--env %s: that variable is not set; set it, or write %[1]s=VALUE", name)
	}
	return name, !typed || isCredential(name, value), nil
}

var shellVariable = lazyregexp.New(`^[A-Za-z_]\w*$`)

// askForSecrets begins a command with the secrets that the arguments of --env spell out. The command lacks their
// values, so it shows what to set, and a shell that lacks one says so.
func askForSecrets(entries []string) (prefix string) {
	for _, entry := range entries {
		name, value, typed := strings.Cut(entry, "=")
		if typed && isCredential(name, value) && shellVariable.MatchString(name) {
			prefix += fmt.Sprintf(`%s="${%[1]s:?set this secret first}" `, name)
		}
	}
	return prefix
}

// resolveEnv gives the tests the variables of --env, and takes the values of secrets out of the flag.
func (f *stressFlags) resolveEnv() (err error) {
	if f.opt.Env, err = stress.ResolveEnv(f.env); err != nil {
		return err
	}
	f.asksForSecrets = askForSecrets(f.env)
	var secrets []string
	for i, entry := range f.env {
		name, secret, err := secretVariable(entry)
		if err != nil {
			return err
		}
		if secret {
			f.env[i], secrets = name, append(secrets, f.opt.Env[i])
		}
	}
	f.opt.Secrets = container.OfEnvironment(secrets)
	return nil
}
