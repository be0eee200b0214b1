package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// forEachStandardType runs check for a sample of the built-in meeting types.
func forEachStandardType(t *testing.T, check func(*testing.T, meeting.Template)) {
	var kinds []meeting.Template
	for _, l := range meeting.Languages() {
		kinds = append(kinds, meeting.TemplatesOf(l, nil)...)
	}
	for _, kind := range seeded.Sample(kinds) {
		t.Run(fmt.Sprint(kind.Language, " ", kind.Key), func(t *testing.T) { check(t, kind) })
	}
}

// planWithOwnLists opens the meeting that created sets up, and gives it the secretary's own agenda,
// members and guests. Their offices resemble those of a chair, a secretary and a leader.
func planWithOwnLists(t *testing.T, created []meeting.Body, isReversed bool) *story.Story {
	t.Helper()
	members := []string{
		"Lê Văn An\tHiệu trưởng", "Ben Holt\tMembership Secretary",
		"Vũ Thị Cúc\tThư ký công đoàn", "Dev Marsh\tGiám đốc",
	}
	guests := twoGuests()
	if isReversed {
		slices.Reverse(members)
		slices.Reverse(guests)
	}
	s := story.OpenIn(t, lang.English, story.WithSetup(created, func(s *meeting.Setup) {
		s.Units, s.Guests = nil, guests
		s.Info.Start, s.Info.Place, s.Info.Pledge = story.StartTime, "The Loft", "Hoàn thành nhiệm vụ."
	}))

	m := s.M()
	s.Show(ui.AgendaScreen).Paste(lang.Text{
		"1. Khai mạc\n2. Bầu 01 Trưởng ban\n3. Ký kết giao ước thi đua\n4. Phát biểu chỉ đạo\n5. Bế mạc",
		"1. Welcome\n2. Election of one Steward\n3. Directives\n4. Close",
	}[m.Info.Locale.Lang()])
	s.Press("f4")

	heading := "Họ tên\tChức vụ"
	if !m.Info.Settings.Persons {
		heading = "Đơn vị\tNgười đại diện\tChức vụ"
	}
	for i, row := range members {
		if !m.Info.Settings.Persons {
			members[i] = "Sở " + strings.Fields(row)[0] + "\t" + row
		} else if m.IsWeighted() {
			heading, members[i] = "Họ tên\tChức vụ\tSố phiếu biểu quyết", row+"\t25"
		}
	}
	s.Show(ui.AttendanceScreen).Choose(text.MembersList).Paste(heading + "\n" + strings.Join(members, "\n"))
	for n := 0; n < 3 && len(s.M().Units) == 0; n++ {
		s.ConfirmRows()
	}

	m = s.M()
	s.Assert(len(m.Units) == 4 && len(m.Elections) == 1, "there are %d members and %d elections",
		len(m.Units), len(m.Elections))
	return s
}

// acceptUntilClosed presses F4 and Enter until the meeting has closed. It skips a step that accepts neither.
func acceptUntilClosed(s *story.Story) {
	s.T.Helper()
	for steps := 0; s.M().Phase() != meeting.Ended; steps++ {
		s.Assert(steps < 80, "accepting keys do not close the meeting")
		open := s.App.Controls().Dialog()
		isStillOpen := func() bool { return open != nil && s.App.Controls().Dialog() == open }
		if open != nil {
			s.Press("enter")
		}
		if open == nil || isStillOpen() {
			s.Press("f4")
		}
		if isStillOpen() {
			s.Skip()
		}
	}
}

// documentsOf returns the text of each document of m that is in one of the sets, by its file's name.
func documentsOf(t *testing.T, m *meeting.Meeting, sets ...paper.Set) map[string]string {
	t.Helper()
	texts := map[string]string{}
	for _, kind := range paper.Kinds() {
		if slices.ContainsFunc(sets, func(s paper.Set) bool { return s.Has(kind.Name) }) {
			for _, d := range kind.Build(m) {
				texts[d.File] = storytest.MarkdownText(t, d)
			}
		}
	}
	return texts
}

func wantSameDocuments(t *testing.T, a, b map[string]string, isSame func(a, b string) bool) {
	t.Helper()
	if len(a) == 0 || len(a) != len(b) {
		t.Fatalf("there are %d and %d documents", len(a), len(b))
	}
	for file := range a {
		if !isSame(a[file], b[file]) {
			t.Errorf("%s differs:\n%s\n%s", file, a[file], b[file])
		}
	}
}

func TestReorderedLists_ChangeOnlyOrderOfLists(t *testing.T) {
	t.Parallel()
	sortedWords := func(s string) []string {
		isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
		return slices.Sorted(strings.FieldsFuncSeq(strings.ToLower(s), isSeparator))
	}
	forEachStandardType(t, func(t *testing.T, kind meeting.Template) {
		hold := func(isReversed bool) map[string]string {
			s := planWithOwnLists(t, meetingOfType(kind, meeting.ConciseMinutes), isReversed)
			acceptUntilClosed(s.Press("ctrl+a")) // all are present
			m := s.M()
			s.Assert(len(m.Officers)+len(m.Speeches)+len(m.Elections[0].Nominees) == 0, "somebody was chosen")
			return documentsOf(t, m, paper.SetToPrepare, paper.SetToSign, paper.SetToSend)
		}
		wantSameDocuments(t, hold(false), hold(true), func(a, b string) bool {
			return slices.Equal(sortedWords(a), sortedWords(b))
		})
	})
}

// withOtherDefaults returns created with another quorum and sample agenda.
func withOtherDefaults(created []meeting.Body) []meeting.Body {
	return story.WithSetup(created, func(s *meeting.Setup) {
		s.Info.Quorum, s.Info.Settings.Over, s.Info.Settings.Least = tally.Fraction{Den: 1}, false, 0
		for i := range s.Items {
			s.Items[i].Who, s.Items[i].Minutes = "Hồ Văn Tin", 7
		}
	})
}

// withOtherRules returns body with another rounding, or with a rule that has no source or tie-break.
func withOtherRules(body meeting.Body) meeting.Body {
	switch b := body.(type) {
	case meeting.ElectionAdded:
		b.Rule.Source, b.Rule.Ties = "", nil
		return b
	case meeting.ElectionChanged:
		b.Rule.Source, b.Rule.Ties = "", nil
		return b
	case meeting.MotionRuleSet:
		b.Rule.Source = ""
		return b
	case meeting.VotesWeighted:
		b.Rounding, b.Decimals = meeting.RoundNearest, 0
		return b
	}
	return body
}

// declareDivided ends the open ballot with the given ID. All voters but one support its first line.
func declareDivided(t *testing.T, m *meeting.Meeting, id meeting.ID) {
	t.Helper()
	r := m.Round(id)
	if r == nil {
		t.Fatalf("the vote %q did not open", id)
	}

	issued, each := meeting.PapersIssued{Round: id, Issued: r.Voters()}, meeting.Votes(0)
	if r.Rule.Weighted {
		each = r.Cards[0].Votes
		issued.Votes = each * meeting.Votes(r.Voters())
	}
	storytest.TryToRecord(m, issued)
	for i := range r.Voters() {
		p := meeting.PaperSealed{
			Round: id, Marks: slices.Repeat(tally.Marks{tally.Disagree}, len(r.Candidates)),
			Votes: each,
		}
		switch {
		case r.Rule.Paper == tally.Cumulative:
			p.Marks, p.Amounts = make(tally.Marks, 2), []meeting.Votes{each - 1, 1}
		case i > 0:
			p.Marks[0] = tally.Agree
		}
		storytest.TryToRecord(m, p)
	}

	verdict, err := r.Count()
	storytest.TryToRecord(m, meeting.RoundDeclared{Round: id, Verdict: verdict, Calculator: tally.Version})
	if m.Round(id).State != meeting.Declared || len(r.Papers) == 0 {
		t.Fatalf("the vote %q was not counted: %v, %+v", id, err, r.Rule)
	}
}

// holdWithVotes holds the planned meeting m with a counted election and a counted motion.
func holdWithVotes(t *testing.T, m *meeting.Meeting) *meeting.Meeting {
	t.Helper()
	present := meeting.UnitsMarked{Status: meeting.Present}
	for _, u := range m.Units {
		present.Units = append(present.Units, u.ID)
	}
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Tess"}}
	storytest.TryToRecord(m, meeting.ItemBegun{Item: m.Items[0].ID}, present, meeting.OfficerAdded{Officer: teller},
		meeting.ItemBegun{Item: m.Items[1].ID})

	election := m.Elections[0].ID
	for _, u := range m.Units[:2] {
		nominee := meeting.NewNominee{ID: "for-" + u.ID, Unit: u.ID}
		storytest.TryToRecord(m, meeting.Nominated{Election: election, NewNominee: nominee})
	}
	storytest.TryToRecord(m, meeting.NominationsClosed{Election: election},
		meeting.RoundOpened{ID: "seat", Election: election})
	declareDivided(t, m, "seat")

	rule := m.LikelyMotionRule()
	if m.MotionRule != nil {
		rule = *m.MotionRule
	}
	rule.Method = meeting.SecretPapers
	storytest.TryToRecord(m, meeting.RoundOpened{ID: "kettle", Question: "Buy a kettle", Rule: &rule})
	declareDivided(t, m, "kettle")

	storytest.TryToRecord(m, meeting.Closed{Draft: true})
	if m.Phase() != meeting.Ended || len(m.Rounds) < 2 {
		t.Fatalf("the meeting has %d votes, and is in phase %v", len(m.Rounds), m.Phase())
	}
	return m
}

func TestUnseenDefaults_ChangeNothingToSignOrSend(t *testing.T) {
	t.Parallel()
	forEachStandardType(t, func(t *testing.T, kind meeting.Template) {
		hold := func(created []meeting.Body, change func(meeting.Body) meeting.Body) map[string]string {
			var planned []meeting.Body
			for _, step := range planWithOwnLists(t, created, false).M().InForce() {
				planned = append(planned, change(step.Body))
			}
			m := holdWithVotes(t, storytest.BuildMeeting(t, planned))
			return documentsOf(t, m, paper.SetToSign, paper.SetToSend)
		}
		usual := hold(meetingOfType(kind, meeting.ConciseMinutes), func(b meeting.Body) meeting.Body { return b })
		other := hold(withOtherDefaults(meetingOfType(kind, meeting.ConciseMinutes)), withOtherRules)
		wantSameDocuments(t, usual, other, func(a, b string) bool { return a == b })
	})
}
