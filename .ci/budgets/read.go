package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// read takes the folders of packages relative to the current one.
func read(budgets string, measurements []string) (comparison, error) {
	c := comparison{budgets: map[string]float64{}, spent: map[string]float64{}}
	if err := eachLine(budgets, c.addBudget); err != nil {
		return c, err
	}
	if c.reference.compute <= 0 || c.reference.spawn <= 0 {
		return c, fmt.Errorf(`%s needs a line "calibration SECONDS SECONDS" with the times of both loops`, budgets)
	}
	for _, file := range measurements {
		if err := eachLine(file, c.addMeasurement); err != nil {
			return c, err
		}
	}
	if len(c.calibrations) == 0 {
		return c, fmt.Errorf("no calibration was measured in %s", strings.Join(measurements, ", "))
	}
	return c, nil
}

// eachLine leaves out comments and empty lines.
func eachLine(file string, add func(line string) error) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for i, line := range strings.Split(string(text), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		if err := add(line); err != nil {
			return fmt.Errorf("%s:%d: %w", file, i+1, err)
		}
	}
	return nil
}

func (c *comparison) addBudget(line string) error {
	if times, ok := strings.CutPrefix(line, "calibration "); ok {
		_, _ = fmt.Sscan(times, &c.reference.compute, &c.reference.spawn) // read refuses a time that is missing
		return nil
	}
	var folder string
	var seconds uint
	if _, err := fmt.Sscanln(line, &folder, &seconds); err != nil {
		return fmt.Errorf("want a folder and whole seconds, not %q", line)
	}
	if _, err := os.Stat(folder); err != nil {
		return fmt.Errorf("there is no folder %s; correct or remove its budget", folder)
	}
	folder = filepath.Clean(folder)
	if _, has := c.budgets[folder]; has {
		return fmt.Errorf("%s has two budgets; remove one", folder)
	}
	c.budgets[folder] = float64(seconds)
	return nil
}

func (c *comparison) addMeasurement(line string) error {
	var folder string
	var seconds float64
	var l loops
	fields, _ := fmt.Sscanf(line, "%q %f %f %f", &folder, &seconds, &l.compute, &l.spawn)
	if fields != 2 && fields != 4 {
		return fmt.Errorf("want a quoted folder and one or three times, not %q", line)
	}
	root, err := syscall.Getwd() // without symbolic links, as .ci/timed has it
	if err != nil {
		return err
	}
	folder = strings.TrimPrefix(folder, root+"/")
	if earlier, has := c.spent[folder]; !has || seconds < earlier {
		c.spent[folder] = seconds
	}
	if fields == 4 {
		c.calibrations = append(c.calibrations, l)
	}
	return nil
}
