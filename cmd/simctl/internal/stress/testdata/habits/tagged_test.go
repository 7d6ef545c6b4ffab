//go:build slow

package habits

import "testing"

func TestTagged(t *testing.T) {}
