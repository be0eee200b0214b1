package randomtest

import (
	"regexp"
	"slices"
	"strings"

	"thuky/meeting/paper"
	"thuky/tui/internal/text"
)

// printBallots prints the ballot papers of the elections whose lists are closed.
func (s *session) printBallots() bool {
	isReady := func(e *election) bool { return e.closed && e.rule.method.Secret() }
	if s.awaitingElection(isReady) == nil || len(s.confidential) > 0 {
		return false
	}
	exports := len(s.Backend.Exported)
	s.press("f7")
	s.pick(s.say(text.SetBefore))
	s.require(len(s.Backend.Exported) > exports, workingKeys, "F7 prints nothing")
	s.closeDialogs()
	for _, e := range s.elections {
		if e.closed && len(e.rounds) == 0 && e.rule.method.Secret() {
			e.printed, e.warned = e.standing(), false
		}
	}
	return true
}

// isRenumbered reports whether a printed number of e now means someone else.
func (e *election) isRenumbered() bool {
	now := e.standing()
	common := min(len(now), len(e.printed))
	return !slices.Equal(now[:common], e.printed[:common])
}

var reprintPattern = regexp.MustCompile(`(?i)reprint|print it again|in lại`)

// watchForReprint notes whether the screen warns about ballot papers that have been
// renumbered since they were printed.
func (s *session) watchForReprint() {
	for _, e := range s.elections {
		e.warned = e.warned || (e.isRenumbered() && reprintPattern.MatchString(s.Screen()))
	}
}

// readPrintedPaper looks at the ballot papers of a pile as they are handed out.
func (s *session) readPrintedPaper(pile []*vote) {
	for _, v := range pile {
		if v.election == nil {
			return
		}
		e := v.election
		s.expect(len(e.rounds) > 0 || !e.isRenumbered() || e.warned, rightResults,
			"the printed ballot paper for %s is renumbered in silence", e.name)
		printed := s.printedPaperOf(v)
		v.hasAgainstBox = strings.Contains(printed, "\tAgainst\n") || strings.Contains(printed, "\tKhông đồng ý\n")
	}
}

// printedPaperOf returns the text of the ballot paper for the open vote v. The
// combined ballot paper of an earlier round names the same election, and may have
// other boxes.
func (s *session) printedPaperOf(v *vote) string {
	for _, d := range paper.Ballots(s.record) {
		printed := plainText(d)
		isCombined := slices.ContainsFunc(s.votes, func(other *vote) bool {
			return other.combined && other.election != nil && other.election != v.election && mentions(printed, other)
		})
		if mentions(printed, v) && isCombined == v.combined {
			return printed
		}
	}
	s.require(false, rightResults, "no ballot paper is printed for %s", v.subject)
	return ""
}
