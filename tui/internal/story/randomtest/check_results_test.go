package randomtest

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

// checkPapers checks that the open count has the ballot papers that were typed.
func (s *session) checkPapers() {
	for _, v := range s.currentPile() {
		if v.rule.method != meeting.SecretPapers {
			return
		}
		papers := s.record.Round(v.id).Papers
		s.require(len(papers) == len(v.ballots), rightResults,
			"%d papers are recorded, want %d", len(papers), len(v.ballots))
		for i, b := range v.ballots {
			var want tally.Marks
			for _, mark := range b.marks {
				want = append(want, v.rule.paper.recorded(mark))
			}
			same := (papers[i].Spoiled != "") == b.spoiled && (b.spoiled || slices.Equal(papers[i].Marks, want))
			s.require(same, rightResults, "a ballot paper is recorded as %+v, want %v", papers[i], want)
		}
	}
}

// checkResults compares each newly declared result with the model's.
func (s *session) checkResults() {
	for _, v := range s.votes {
		if v.declared && !v.checked {
			v.checked = true
			s.compareVerdict("the record", v, s.record.Round(v.id).Verdict)
		}
	}
}

// compareVerdict compares the verdict on v in the named source with the model's
// result.
func (s *session) compareVerdict(source string, v *vote, got tally.Verdict) {
	same := func(what string, got, want any) {
		s.require(fmt.Sprint(got) == fmt.Sprint(want), rightResults, "%s gives %v for %s in the vote on %s, want %v",
			source, got, what, v.subject, want)
	}
	want := v.result
	if v.election == nil {
		same("carried", got.Names[0].Passes, want.lines[0].passes)
	} else if v.levels == nil {
		same("the winners", slices.Sorted(slices.Values(got.Elected)), slices.Sorted(slices.Values(want.elected)))
		same("the tie", got.Tied, want.tied)
	}
	if v.uncounted {
		return
	}
	if v.rule.method.Secret() {
		same("the papers", []int{*got.Issued, got.Returned, got.Valid, got.Invalid},
			[]int{len(v.cards), want.returned, want.valid, want.returned - want.valid})
	}
	if v.rule.method.Secret() && v.rule.weighted {
		same("their votes", []tally.Weight{got.Votes.Returned, got.Votes.Valid},
			[]int{want.returnedVotes, want.validVotes})
	}
	var detail graded.Detail
	for i, l := range want.lines {
		name := got.Names[i]
		switch {
		case l.levels != nil:
			s.require(json.Unmarshal([]byte(got.Detail), &detail) == nil, rightResults, "the levels cannot be read")
			same("the levels of "+name.Name, detail.Lines[i].Counts, l.levels)
		case l.needed == 0:
			same("the first choices of "+name.Name, name.Agree, l.inFavour)
		default:
			same("for, against, base and needed of "+name.Name,
				[]int{name.Agree, name.Disagree, name.Base, name.Needed},
				[]int{l.inFavour, l.against, l.base, l.needed})
		}
	}
}

// checkExportedResults compares the public votes in the JSON export with the model.
func (s *session) checkExportedResults() {
	data := export.DataOf(s.record)
	for _, v := range s.votes {
		at := slices.IndexFunc(data.Rounds, func(r export.RoundData) bool { return r.ID == v.id })
		if s.isConfidential(v) {
			s.expect(at < 0, keptSecrets, "the JSON has the confidential vote on %s", v.subject)
			continue
		}
		s.require(at >= 0, sameFigures, "the JSON lacks the vote on %s", v.subject)
		r := data.Rounds[at]
		s.expect((r.State == "void") == v.void, sameFigures, "the JSON has the vote on %s as %s", v.subject, r.State)
		s.expect((r.State == "no-decision") == v.undecided && (r.Reversed != "") == v.reversed, sameFigures,
			"the JSON has the motion %s as %s %s", v.subject, r.State, r.Reversed)
		if v.void || v.undecided {
			continue
		}
		s.compareVerdict("the JSON", v, r.Count.Verdict)
		got, want := []int{r.Present, r.Proxies, r.Written}, []int{v.present, v.proxies, v.byPost}
		s.expect(v.cards == nil || slices.Equal(got, want), sameFigures,
			"the JSON has %v voters in person, by proxy and by post for %s, want %v", got, v.subject, want)
		for i, level := range v.levels {
			s.expect(r.Levels[i] == levelNames[level-1], sameFigures, "the JSON has the levels %q", r.Levels)
		}
	}
	for _, e := range s.elections {
		got := meeting.Names(s.record.Winners(s.record.Election(e.id)))
		s.expect(haveSameNames(got, e.winners), rightResults,
			"the winners of %s are %q, want %q", e.name, got, e.winners)
	}
	for i, u := range data.Units {
		m := s.members[i]
		s.expect(u.Status == string(m.status), sameFigures,
			"the JSON has %s as %s, want %s", u.Name, u.Status, m.status)
	}
}

var instructionPattern = regexp.MustCompile(`(?i)instruct|lời dặn`)

// checkInstructionsObeyed checks that the open question warns of any ballot paper
// in v that departs from the instructions to a proxy.
func (s *session) checkInstructionsObeyed(v *vote) {
	for _, b := range v.ballots {
		for _, m := range b.card.members {
			mark, instructed := m.instructions[v.subject]
			departs := instructed && m != b.card.holder && !b.spoiled && b.marks[0] != mark
			if departs && v.rule.method == meeting.SecretPapers {
				s.expect(instructionPattern.MatchString(s.dialogText()), rightResults,
					"a ballot paper departs from an instruction without a warning")
			}
		}
	}
}

// dialogText returns the text of the open dialog on one line, as a secretary with
// a large screen of her own reads it.
func (s *session) dialogText() string {
	box, _ := s.dialog().View(s.controls().Frame().WithSize(200, 60))
	return strings.Join(strings.Fields(strings.ReplaceAll(ansi.Strip(box), "│", "")), " ")
}
