package gotest

import (
	"encoding/xml"
	"fmt"
	"io"
)

type junitSuite struct {
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Errors   int         `xml:"errors,attr"`
	Skipped  int         `xml:"skipped,attr"`
	Time     string      `xml:"time,attr"`
	Cases    []junitCase `xml:"testcase"`
}

type junitCase struct {
	Class   string     `xml:"classname,attr"`
	Name    string     `xml:"name,attr"`
	Time    string     `xml:"time,attr"`
	Failure *junitText `xml:"failure"`
	Error   *junitText `xml:"error"`
	Skipped *junitText `xml:"skipped"`
	Output  string     `xml:"system-out,omitempty"`
}

type junitText struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// WriteJUnit writes JUnit XML, with a suite for each package.
func WriteJUnit(w io.Writer, packages []Result) error {
	var doc struct {
		XMLName xml.Name     `xml:"testsuites"`
		Suites  []junitSuite `xml:"testsuite"`
	}
	for _, p := range packages {
		doc.Suites = append(doc.Suites, suiteOf(p))
	}
	text, err := xml.MarshalIndent(doc, "", "  ")
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, text)
	}
	return err
}

func suiteOf(p Result) junitSuite {
	s := junitSuite{Name: p.Name, Time: fmt.Sprintf("%.3f", p.Elapsed.Seconds())}
	for _, t := range p.Tests {
		c := junitCase{Class: p.Name, Name: t.Name, Time: fmt.Sprintf("%.3f", t.Elapsed.Seconds())}
		switch text := (&junitText{t.Message, t.Output}); {
		case t.Action == Fail && t.IsError:
			c.Error, s.Errors = text, s.Errors+1
		case t.Action == Fail:
			c.Failure, s.Failures = text, s.Failures+1
		case t.Action == Skip:
			c.Skipped, s.Skipped = text, s.Skipped+1
		default:
			c.Output = t.Output
		}
		s.Cases = append(s.Cases, c)
	}
	if p.Action == Fail && s.Failures+s.Errors == 0 {
		s.Errors++
		s.Cases = append(s.Cases, junitCase{Class: p.Name, Name: "TestMain", Time: s.Time, Error: &junitText{p.Message, p.Output}})
	}
	s.Tests = len(s.Cases)
	return s
}
