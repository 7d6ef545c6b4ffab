package cli_test

import (
	"encoding/json"
	"encoding/xml"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	verdictWord = regexp.MustCompile(`: (PASS|FAIL \(expected\)|FAIL \(unexpected pass\)|FAIL|INCONCLUSIVE|ERROR), `)
	pageHeading = regexp.MustCompile(`<h1>(.*)</h1>`)
)

func wordIn(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	if m := verdictWord.FindStringSubmatch(line); m != nil {
		return m[1]
	}
	return "nothing in " + line
}

// wordOfJUnit is that of the test case for the whole hunt, if the document's failures agree with it.
func wordOfJUnit(t *testing.T, text string) string {
	type problem struct {
		Message string `xml:"message,attr"`
	}
	var doc struct {
		Failures []problem `xml:"testsuite>testcase>failure"`
		Errors   []problem `xml:"testsuite>testcase>error"`
	}
	if err := xml.Unmarshal([]byte(text), &doc); err != nil {
		t.Fatal(err)
	}
	switch {
	case len(doc.Failures) == 0 && len(doc.Errors) == 0:
		return "PASS"
	case len(doc.Failures) == 0:
		return "ERROR"
	}
	return strings.Replace(wordIn(": "+doc.Failures[0].Message), "ERROR", "an error as a failure", 1)
}

// The law: the terminal, the exit status, JSON, JUnit and the page of a command agree on its verdict.
func TestAllOutputsAgreeOnTheVerdict(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.run("hunt", "broken", "--seeds", "7", "--out", "saved", "--no-explain")
	for _, c := range []struct {
		command, word string
		exit          int
	}{
		{"hunt calm --seeds 5", "PASS", 0},
		{"hunt flaky --seeds 5", "FAIL (expected)", 0},
		{"hunt broken --seeds 7", "FAIL", 1},
		{"hunt broken --seeds 3 --plans saved", "FAIL", 1},
		{"hunt restless --seeds 2 -j 1", "FAIL", 1},
		{"hunt spared --seeds 2", "FAIL (unexpected pass)", 1},
		{"hunt never --seeds 2", "FAIL (unexpected pass)", 1},
		{"hunt undecided --seeds 2", "INCONCLUSIVE", 3},
		{"run calm", "PASS", 0},
		{"run broken --seed 7", "FAIL", 1},
		{"run undecided", "INCONCLUSIVE", 3},
	} {
		args, isHunt := strings.Fields(c.command), strings.HasPrefix(c.command, "hunt")
		asJSON := in.run(append(slices.Clone(args), "--json")...)
		var doc struct{ Conclusion string }
		in.do(json.Unmarshal([]byte(asJSON.stdout), &doc))
		if isHunt {
			args = append(args, "--html", "pages", "--junit", "sim.xml", "--no-explain")
		}
		asText := in.run(args...)
		got := map[string]string{"terminal": wordIn(asText.stdout), "JSON": doc.Conclusion}
		if isHunt {
			got["page"] = wordIn(html.UnescapeString(pageHeading.FindString(in.read("pages/index.html"))))
			got["JUnit"] = wordOfJUnit(t, in.read("sim.xml"))
		}
		for output, word := range got {
			if isGreen := output == "JUnit" && word == "PASS" && c.exit == 0; word != c.word && !isGreen {
				t.Errorf("%s: the %s says %s, want %s", c.command, output, word, c.word)
			}
		}
		if asText.code != c.exit || asJSON.code != c.exit {
			t.Errorf("%s: exit statuses %d and %d, want %d", c.command, asText.code, asJSON.code, c.exit)
		}
	}
}

func TestThePageOfAHuntHasItsFailedSavedPlan(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.run("hunt", "garish", "--seeds", "1", "--out", "saved", "--no-explain")
	in.run("hunt", "garish", "--seeds", "1", "--plans", "saved", "--html", "pages")
	if index := in.read("pages/index.html"); !strings.Contains(index, `<a href="./garish-1.html">`) || !strings.Contains(index, "the saved plan saved") {
		t.Errorf("the index has no report of the plan:\n%s", index)
	}
	in.mode("pages/garish-1.html")
}
