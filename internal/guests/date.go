package guests

import (
	"fmt"
	"time"
)

// DateLayouts are the forms in which people may write a date.
var DateLayouts = [...]string{time.DateOnly, time.RFC3339, time.DateTime}

// CheckDate says why clocks cannot start at a date, or nil. They count nanoseconds since 1970 in 63 bits.
func CheckDate(date time.Time) error {
	if year := date.UTC().Year(); !date.IsZero() && (year < 1970 || year >= 2200) {
		return fmt.Errorf("the date is %s; it must be in the years 1970 to 2199", date.Format(time.RFC3339))
	}
	return nil
}
