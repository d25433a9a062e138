package types

import (
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// The outcomes other than a value that is read back unchanged. gaps.txt describes them.
const (
	enterprise = "enterprise"
	rejected   = "rejected"
	unread     = "unread"
	untested   = "untested"
)

// A gap is a line of gaps.txt.
type gap struct {
	outcome, pattern string
	used             bool
}

type gaps []*gap

func readGaps(t *testing.T) gaps {
	text, err := os.ReadFile("gaps.txt")
	if err != nil {
		t.Fatal(err)
	}
	var all gaps
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(strings.SplitN(line, "#", 2)[0])
		for i := 1; i < len(words); i++ {
			all = append(all, &gap{outcome: words[0], pattern: words[i]})
		}
	}
	return all
}

// allow reports whether a line covers the outcome for a type or field. An error must name the field that the line ends with.
func (all gaps) allow(name, outcome string, err error) bool {
	for _, line := range all {
		if matches, _ := path.Match(line.pattern, name); matches && line.accepts(outcome, err) {
			line.used = true
			return true
		}
	}
	return false
}

func (g *gap) accepts(outcome string, err error) bool {
	if outcome != rejected {
		return g.outcome == outcome
	}
	if g.outcome != rejected && (g.outcome != enterprise || !strings.Contains(strings.ToLower(err.Error()), enterprise)) {
		return false
	}
	names := strings.Split(strings.TrimSuffix(g.pattern, ".*"), ".")
	if len(names) == 1 {
		return true
	}
	name := strings.TrimSuffix(strings.Trim(names[len(names)-1], "*"), "y")
	// Messages may spell SamenessGroup as "sameness-groups", and Policy as "policies".
	words := regexp.MustCompile(`([a-z])([A-Z])`).ReplaceAllString(name, `$1[-_ ]?$2`)
	return regexp.MustCompile(`(?i)` + words + `(y|s|ies)?\b`).MatchString(err.Error())
}
