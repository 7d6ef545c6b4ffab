package random

import (
	_ "crypto/rand"
	_ "crypto/sha256"
	_ "hash/fnv"
	_ "math/bits"
)
