package boxes_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// An edition is a way in which the minutes are worded.
type edition struct {
	language meeting.Language
	list     string // in testdata/lists.txt
	style    meeting.MinutesStyle
}

var editions = []edition{
	{meeting.Britain, "club", meeting.ConciseMinutes},
	{meeting.America, "club", meeting.ConciseMinutes},
	{meeting.Vietnam, "school", meeting.ConciseMinutes},
	{meeting.Britain, "club", meeting.FullRecord},
	{meeting.Vietnam, "school", meeting.FullRecord},
}

func (e edition) String() string { return fmt.Sprint(e.language, " ", e.style) }

// sitting returns a meeting of twelve at its second item, whose minutes have the edition e.
func (e edition) sitting(t *testing.T) sitting {
	t.Helper()
	build, _ := sittings.LoadOrStore(e, sync.OnceValue(func() *meeting.Meeting {
		list := listNamed(t, e.list)
		setUp := func(setup *meeting.Setup) {
			list.addTo(setup)
			setup.Info.Locale = meeting.LocaleAt(e.language, story.StartTime.In(meeting.Zone))
		}
		h := storytest.PasteAgendaFor(t, list.lang, list.key, setUp,
			"1. Alpha", "2. "+debateItem[list.lang], "3. Omega")
		if e.style != meeting.ConciseMinutes {
			h.Record(meeting.MinutesStyleSet{Style: e.style})
		}
		return h.Begin(1, 2).M
	}))

	h := &storytest.Sitting{T: t, M: build.(func() *meeting.Meeting)()}
	return sitting{h.Copy()}
}

// printed returns the first text of the minutes that matches the first group of pattern.
func (h sitting) printed(pattern *regexp.Regexp) string {
	h.T.Helper()
	minutes := storytest.PlainText(paper.Minutes(h.M))
	match := pattern.FindStringSubmatch(minutes)
	if match == nil {
		h.T.Fatalf("nothing matches %s in\n%s", pattern, minutes)
	}
	return strings.Join(match[1:], "")
}

// A printedCase is a value in one edition of the minutes.
type printedCase[T any] struct {
	edition
	value T
}

// inEveryEdition runs check for a sample of the values, in each edition.
func inEveryEdition[T any](t *testing.T, values []T, check func(*testing.T, edition, T)) {
	t.Helper()
	var cases []printedCase[T]
	for _, value := range values {
		for _, e := range editions {
			cases = append(cases, printedCase[T]{e, value})
		}
	}

	const mostByDefault = 5
	cases = seeded.Sample(cases)
	if len(cases) > mostByDefault {
		cases = seeded.Sample(cases)
	}
	for _, c := range cases {
		t.Run(fmt.Sprint(c.edition, " ", c.value), func(t *testing.T) { check(t, c.edition, c.value) })
	}
}

// An ending describes how a motion ended.
type ending struct {
	method    meeting.Method // a show of hands if empty
	votes     tally.Votes
	inPercent bool
	casting   meeting.ResultWord // the effect of the chair's casting vote
	isAmended bool
	stated    meeting.Statement
	setAside  meeting.RoundState
}

func endings() []ending {
	all := []ending{
		{votes: tally.Votes{Agree: 9, Disagree: 3}},
		{votes: tally.Votes{Agree: 9, Disagree: 2, None: 1}},
		{votes: tally.Votes{Agree: 3, Disagree: 8, None: 1}},
		{votes: tally.Votes{Agree: 12}},
		{votes: tally.Votes{Agree: 10, None: 2}},
		{votes: tally.Votes{Agree: 8, Disagree: 2, None: 1, NotVoting: 1}},
		{votes: tally.Votes{Agree: 9, Uncounted: 3}},
		{votes: tally.Votes{Agree: 9, Uncounted: 3}, inPercent: true},
		{votes: tally.Votes{Agree: 9, Disagree: 2, None: 1}, method: meeting.SecretTotals},
		{votes: tally.Votes{Agree: 6, Disagree: 6}, casting: meeting.WordCarried},
		{votes: tally.Votes{Agree: 5, Disagree: 5, None: 2}, casting: meeting.WordLost},
		{method: meeting.Consensus},
		{stated: meeting.Statement{Word: meeting.WordCarried, Assent: meeting.Unanimous, InPercent: true}},
	}
	for _, word := range []meeting.ResultWord{meeting.WordCarried, meeting.WordLost, meeting.WordApproved} {
		all = append(all, ending{stated: meeting.Statement{Word: word}},
			ending{stated: meeting.Statement{Word: word, By: meeting.ByHands}})
	}
	for _, assent := range []meeting.Assent{meeting.Unanimous, meeting.NobodyAgainst} {
		all = append(all, ending{stated: meeting.Statement{Word: meeting.WordAdopted, Assent: assent}},
			ending{stated: meeting.Statement{Word: meeting.WordCarried, Assent: assent, By: meeting.ByVote}})
	}
	for _, e := range slices.Clone(all) {
		e.isAmended = true
		all = append(all, e)
	}
	return append(all, ending{setAside: meeting.Dropped}, ending{setAside: meeting.PutOff})
}

// recordIn records a motion that has the ending e.
func (e ending) recordIn(h sitting) {
	const id = "motion"
	rule := h.M.LikelyMotionRule()
	if e.method != "" {
		rule.Method = e.method
	}
	if e.method.Secret() {
		teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Quokka"}}
		h.Record(meeting.OfficerAdded{Officer: teller})
	}
	h.Record(meeting.RoundOpened{ID: id, Question: "Xyz", Rule: &rule})
	if e.isAmended {
		h.Record(meeting.AmendmentNoted{Round: id, Amended: true})
	}

	switch {
	case e.setAside != "":
		h.Record(meeting.MotionLeft{Round: id, State: e.setAside})
		return
	case e.stated.Word != "":
		h.Record(meeting.ResultStated{Round: id, Statement: e.stated})
		return
	case e.method == meeting.Consensus:
		h.Record(meeting.ConsensusAsked{Round: id, Agreed: true}).Declare(id)
		return
	case e.method.Secret():
		h.Record(meeting.PapersIssued{Round: id, Issued: 12})
	}

	totals := tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{e.votes}, InPercent: e.inPercent}
	h.Record(meeting.TotalsEntered{Round: id, Totals: totals})
	if e.casting != "" && !h.M.Round(id).Casting() {
		h.Record(meeting.CastingVoteAllowed{Round: id})
	}
	if e.casting != "" {
		h.Record(meeting.CastingVoteGiven{Round: id, Agreed: e.casting == meeting.WordCarried})
	}
	h.Declare(id)
}

// resultPattern finds the result of the motion "Xyz" in every edition, without the motion's words.
var resultPattern = regexp.MustCompile(`(?m)` +
	`\. ((?:Carried|Lost|Approved|Adopted|Withdrawn|Postponed)(?: nem\. con\.(?: [a(][^.]*)?|[^.]*))|` +
	`(The motion )(?:“Xyz” )?(was [^c].*?)\.|` +
	`^Phiên họp bỏ phiếu kín (.*?): Xyz( \(.*?\))|` +
	`^(Phiên họp .*?): Xyz( \(.*?\))?\.|` +
	`(Đồng ý: \d.*?)\.|` +
	`(Phiên họp nhất trí)\.|` +
	`(Phiên họp [^.\n]*?|Người đề xuất đã rút) nội dung (?:này|trên)`)

func TestResult_ReadsWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	inEveryEdition(t, endings(), func(t *testing.T, e edition, end ending) {
		if e.language == meeting.Vietnam && end.casting != "" {
			return // a sentence of its own reports it
		}
		if e.language == meeting.America && end.setAside == meeting.Dropped {
			return // the minutes omit it
		}

		first := e.sitting(t)
		end.recordIn(first)
		typed, want := first.printed(resultPattern), first.M.Rounds[0]

		s := typeLines(e.sitting(t).open().Press("f5", "Xyz", "f4", "f4"), typed)
		s.Assert(!shows(s, text.WhatWasDecided) && len(typedLines(s)) == 0, "%q is not read", typed)
		if s.M().Rounds[0].State == meeting.Open {
			s.Declare()
		}

		got := s.M().Rounds[0]
		s.Assert(outcomeOf(got) == outcomeOf(want), "%q is %s", typed, outcomeOf(got))
		s.Assert(votesOf(got) == votesOf(want), "%q has the votes %s", typed, votesOf(got))
		saysBlank := strings.Contains(typed, "blank") || strings.Contains(typed, "không đánh dấu")
		s.Assert(got.Method.Secret() == saysBlank, "%q was taken by %q", typed, got.Method)
		s.Assert((got.Cast == nil) == (want.Cast == nil), "%q has the casting vote %v", typed, got.Cast)
		saysAmended := strings.Contains(typed, "amended") || strings.Contains(typed, "sửa đổi")
		s.Assert(got.Amended == saysAmended, "whether %q is amended is %t", typed, got.Amended)
		s.Assert(want.Stated == nil || *got.Stated == *want.Stated, "%q states %+v", typed, got.Stated)
	})
}

// votesOf returns the votes for and against r, or "" if they were not counted.
func votesOf(r *meeting.Round) string {
	if r.Totals == nil {
		return ""
	}
	v := r.Totals.Names[0]
	return fmt.Sprintf("%d-%d, %d uncounted", v.Agree, v.Disagree, v.Uncounted)
}

func TestResult_ReadsPrintedCountWithOrWithoutOutcome(t *testing.T) {
	t.Parallel()
	for _, typed := range seeded.Sample([]string{
		"9-2, 1 abstaining", "The motion was adopted, 9-2.", "9-2 with 1 abstention", "Carried, 9-2, 1 blank.",
	}) {
		s := typeLines(atResult(t, "club"), typed).Declare()
		s.Assert(votesOf(s.M().Rounds[0]) == "9-2, 0 uncounted", "%q is not read", typed)
	}
}

func TestResult_RefusesCastingVoteOrPollThatDidNotHappen(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{
		"Carried on the Chair's casting vote, 7-5", "Carried on a poll: 9 votes for, 3 against",
	} {
		s := typeLines(atResult(t, "club"), typed)
		s.Want(typed, "! ")
		s.Assert(!s.M().Rounds[0].Counted() && len(typedLines(s)) == 0, "%q is recorded", typed)
	}
}

func TestResult_LeavesEverydayRemarksAlone(t *testing.T) {
	t.Parallel()
	for _, row := range seeded.Sample(tableRows(t, "remarks.txt")) {
		s := typeLines(atResult(t, row[0]), row[1]).Press("It")
		s.Assert(slices.Equal(typedLines(s), row[1:2]), "%q has become %q", row[1], typedLines(s))
		s.Assert(s.M().Rounds[0].State == meeting.Open && !s.M().Rounds[0].Counted(), "%q is a result", row[1])
	}
}
