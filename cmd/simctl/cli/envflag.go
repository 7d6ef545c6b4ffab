package cli

import (
	"fmt"
	"os"
	"strings"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/guests"
	"distsim/internal/guests/container"
)

// secretVariable reports whether an argument of --env is a secret, which plans and commands name without its value.
// One from the shell is, and so is a value under the name of a credential. This process then has it in its environment.
func secretVariable(entry string) (name string, secret bool, err error) {
	const shortest = 6 // MAX_TOKENS=5 is a setting
	name, value, typed := strings.Cut(entry, "=")
	if _, isSet := os.LookupEnv(name); !typed && !isSet {
		return "", false, fmt.Errorf("--env %s: that variable is not set; set it, or write %[1]s=VALUE", name)
	}
	if typed && len(value) >= shortest && guests.NamesCredential(name) {
		return name, true, os.Setenv(name, value)
	}
	return name, !typed, nil
}

// resolveEnv gives the tests the variables of --env, and takes the values of secrets out of the flag.
func (f *stressFlags) resolveEnv() (err error) {
	if f.opt.Env, err = stress.ResolveEnv(f.env); err != nil {
		return err
	}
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
