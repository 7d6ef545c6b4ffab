// This program has a false assertion. Tests build it with each version of the SDK.
package main

import "github.com/antithesishq/antithesis-sdk-go/assert"

func main() { assert.Always(1 > 2, "arithmetic", nil) }
