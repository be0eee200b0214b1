package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

func TestMeetingTypes_ClaimNoDecisionThatWasNotTaken(t *testing.T) {
	forSampleTypes(t, func(t *testing.T, _ string, kind meeting.Template) {
		for _, c := range []course{
			{name: "every vote is lost", losesVotes: true},
			{name: "never a quorum", lacksQuorum: true},
			{name: "closes halfway", closesHalfway: true},
		} {
			t.Run(c.name, func(t *testing.T) {
				m := holdSample(t, kind, c).M()
				c.checkRecord(t, m)
				c.checkNextAgenda(t, m)
				c.checkDocuments(t, m)
			})
		}
	})
}

// The limits leave out the keys for attendance, candidates and counts.
func TestMeetingTypes_TakeFewKeysIfEverythingPasses(t *testing.T) {
	most := map[string]int{
		"en-GB annual": 31, "en-GB board": 11, "en-GB owners": 17, "en-GB trustees": 11,
		"en-US annual": 28, "en-US board": 11, "en-US owners": 15, "en-US trustees": 11,
		"vi can-bo": 21, "vi chi-bo": 14, "vi chung-cu": 21, "vi co-dong": 21,
		"vi cong-doan": 35, "vi dai-hoi": 21, "vi general": 20, "vi giao-ban": 8,
		"vi giao-ban-thang": 8, "vi hoi-dong": 15, "vi hop-chung": 7, "vi mid-year": 18,
		"vi pledge": 19, "vi xep-loai": 14, "vi year-end": 34,
		"vi binh-xet": 14, "vi dai-hoi-chi-bo": 29,
	}
	forSampleTypes(t, func(t *testing.T, name string, kind meeting.Template) {
		s := holdSample(t, kind, course{})
		s.Assert(s.keys <= most[name], "it took %d keys, want at most %d", s.keys, most[name])
		storytest.WantText(t, nextAgendaText(t, s.M()), "!carried over", "!"+kiteMotion[kind.Language.Lang()])
	})
}

// forSampleTypes runs test for three of the built-in meeting types or, in a full sweep, for all.
func forSampleTypes(t *testing.T, test func(t *testing.T, name string, kind meeting.Template)) {
	for _, language := range meeting.Languages() {
		for _, kind := range meeting.TemplatesOf(language, nil) {
			name := string(language) + " " + kind.Key
			if seeded.Exhaustive() || slices.Contains([]string{"vi year-end", "vi chi-bo", "en-GB trustees"}, name) {
				t.Run(name, func(t *testing.T) { test(t, name, kind) })
			}
		}
	}
}

// checkRecord checks that F4 recorded no yes that the meeting m did not give.
func (c course) checkRecord(t *testing.T, m *meeting.Meeting) {
	if !c.closesHalfway && (len(m.Rounds) > 0) != c.losesVotes {
		t.Errorf("%d votes were held", len(m.Rounds))
	}
	for _, r := range m.Rounds {
		if c.losesVotes && r.IsMotion() && r.Carried() {
			t.Errorf("%q was carried", r.Subject)
		}
	}
	for _, election := range m.Elections {
		if winners := m.Winners(election); len(winners) > 0 {
			t.Errorf("%v won %q", winners, election.Name)
		}
	}
	for _, u := range m.Units {
		if u.Signed && (c.closesHalfway || u.Status != meeting.Present) {
			t.Errorf("%s signed the pledge", u.Name)
		}
	}
}

// checkNextAgenda checks that the business of m returns only if it is undecided.
func (c course) checkNextAgenda(t *testing.T, m *meeting.Meeting) {
	agenda := nextAgendaText(t, m)
	hasMinutes := slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return it.Type == meeting.LastTime })
	for words, want := range map[string]bool{
		kiteMotion[m.Info.Locale.Lang()]: !c.losesVotes,
		"(carried over)":                 hasMinutes && !c.closesHalfway,
	} {
		if strings.Contains(agenda, words) != want {
			t.Errorf("whether the next agenda has %q is not %t:\n%s", words, want, agenda)
		}
	}
}

// checkDocuments checks that no document of m suggests a yes that the meeting did not give.
func (c course) checkDocuments(t *testing.T, m *meeting.Meeting) {
	l, printed := m.Info.Locale.Lang(), printAll(m)
	unwanted := []string{"!Quill was elected", "!đã bầu Tạ Mít", "!RESOLVED: " + kiteMotion[l]}
	if !c.closesHalfway {
		unwanted = append(unwanted, "!were approved", "!RESOLVED", "!Carried", "!was adopted", "!nhất trí")
	}
	for name, content := range printed {
		if name != "runsheet" && name != "draft" { // these are written before the meeting
			storytest.WantText(t, content, unwanted...)
		}
	}
	storytest.WantText(t, printed["news"], "!"+kiteMotion[l], "!"+m.Units[1].Name)
	if claims := printed["resolution"] + printed["proposal"] + printed["list"]; claims != "" {
		t.Errorf("nothing was adopted or awarded, but there is this:\n%s", claims)
	}

	statesQuorum := l == lang.English || m.Info.Settings.Every == meeting.Yearly // unlike a staff meeting
	if !c.lacksQuorum || !statesQuorum {
		return
	}
	storytest.WantText(t, printed["news"], lang.Text{"chưa đủ điều kiện tiến hành", "There was no quorum."}[l])
	for i, it := range m.Items {
		if it.Type == meeting.LastTime || it.Type == meeting.Balloting || m.Proposed(it) != "" {
			under := storytest.TextUnder(m, paper.Minutes(m), i+1)
			storytest.WantText(t, under, lang.Text{"Chưa biểu quyết", notDecided}[l])
		}
	}
}

// A course says how a meeting goes.
type course struct {
	name          string
	losesVotes    bool
	lacksQuorum   bool
	closesHalfway bool
}

// A sampleMeeting is a meeting of a built-in type, which a test takes through its sample agenda with F4.
type sampleMeeting struct {
	*story.Story
	course
	keys int
}

// kiteMotion is submitted for the last item but one, because no sample agenda has a worded motion.
var kiteMotion = lang.Text{"Mua một con diều", "That a kite be bought"}

func numberedIDs(prefix string) func() meeting.ID {
	last := 0
	return func() meeting.ID { last++; return meeting.ID(fmt.Sprint(prefix, last)) }
}

// prepareSample returns the events of a planned meeting of nine members, with its officers and attendance.
func prepareSample(t *testing.T, kind meeting.Template, c course) []meeting.Body {
	l := kind.Language.Lang()
	names := strings.Split(lang.Text{
		"Lê Ổi,Tạ Mít,Vũ Na,Hà Bưởi,Đỗ Xoài,Mai Khế,Lý Nhãn,Cao Vải,Hồ Sấu",
		"Alma Reed,Boris Quill,Cleo Vane,Dev Marsh,Eva Thorn,Finn Brook,Gus Pike,Hana Frost,Ivo Lake",
	}[l], ",")
	setup := kind.For(lang.Text{"Hội Diều", "Kite Club"}[l]).Setup(2020, story.StartTime, numberedIDs("t"))
	setup.Info.Start, setup.Info.Place = story.StartTime, "A1"
	if slices.ContainsFunc(setup.Items, func(it meeting.NewItem) bool { return it.Type == meeting.Pledging }) {
		setup.Info.Pledge = "Giữ gìn cây xanh."
	}

	weights := meeting.VotesWeighted{Weighting: kind.Weighting}
	for i, name := range names {
		id := story.MemberID(i + 1)
		setup.Units = append(setup.Units, meeting.NewUnit{ID: id, Name: name})
		weights.Stakes = append(weights.Stakes, meeting.MemberStake{Unit: id, Stake: meeting.WholeStake})
	}
	officers := []lang.Text{{"Lê Ổi", "Alma Reed"}, {"Kim Táo", "Lou Fern"}, {"Ngô Dừa", "Kit Moss"}}
	for i, role := range []meeting.Role{meeting.Chair, meeting.Secretary, meeting.HeadTeller} {
		person := meeting.Person{Name: officers[i][l]}
		setup.Officers = append(setup.Officers, meeting.Officer{ID: meeting.ID(role), Role: role, Person: person})
	}

	initial := append(kind.InitialEvents(), kind.Defaults(), meeting.BusinessPlaced{})
	bodies := meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, initial...)
	if kind.Weighting.Measure != meeting.OneVoteEach {
		bodies = append(bodies, weights)
	}

	rule := storytest.BuildMeeting(t, bodies).LikelyMotionRule()
	motion := meeting.Submission{ID: "kite", Question: kiteMotion[l], Rule: rule}
	bodies = append(bodies, meeting.MotionSubmitted{Item: setup.Items[len(setup.Items)-2].ID, Submission: motion})
	if !c.lacksQuorum {
		return append(bodies, storytest.MarkPresent(len(names)))
	}

	absent := meeting.UnitsMarked{Units: storytest.Present(2, len(names)).Units, Status: meeting.Absent}
	return append(bodies, storytest.MarkPresent(1), absent)
}

// holdSample holds a meeting of the given type until it has closed.
func holdSample(t *testing.T, kind meeting.Template, c course) *sampleMeeting {
	bodies := prepareSample(t, kind, c)
	opening := meeting.ItemBegun{Item: storytest.BuildMeeting(t, bodies).Items[0].ID}
	s := &sampleMeeting{Story: story.OpenIn(t, lang.English, append(bodies, opening)), course: c}
	for range 150 {
		m := s.M()
		if m.Phase() == meeting.Ended {
			return s
		}
		s.takeStep(m)
	}

	t.Fatalf("the meeting does not close:\n%s", s.Screen())
	return nil
}

func (s *sampleMeeting) press(keys ...string) { s.keys += len(keys); s.Press(keys...) }

// takeStep follows F4 by one step. Only candidates and counts are entered without keys.
func (s *sampleMeeting) takeStep(m *meeting.Meeting) {
	controls := s.App.Controls()
	steps := due.Steps(m)
	nominating := slices.IndexFunc(steps, func(d due.Step) bool { return d.Duty == due.Nominate && !d.Another })
	switch {
	case len(m.OpenRounds()) > 0:
		s.enter(m, s.count)
	case nominating >= 0 && !s.lacksQuorum:
		s.enter(m, func(m *meeting.Meeting) { nominateForEverySeat(m, steps[nominating].Election) })
	case controls.Dialog() != nil:
		s.answer(m, controls.Dialog())
	case s.losesVotes && controls.NextStep() == controls.Frame().T(text.DueNote):
		s.press("f5", "That the minutes be approved", "f4")
	case s.closesHalfway && controls.NextStepLeaves() && len(m.Items[(len(m.Items)-1)/2].Spans) > 0:
		s.press("f8")
	default:
		s.press("f4")
	}
}

// answer accepts a dialog as it is, and skips one that needs more.
func (s *sampleMeeting) answer(m *meeting.Meeting, d dialog.Dialog) {
	controls := s.App.Controls()
	if controls.NextStep() == controls.Frame().T(text.DueQuorum) {
		if m.Footing(meeting.DefaultQuorum, "") == meeting.OnlyProposed {
			s.press("down", "enter", "esc") // choosing to close confirms the rule, but the chair carries on
		}
		s.Skip()
		return
	}

	if _, isPicker := d.(*dialog.Pick); isPicker && s.losesVotes { // it would repeat a vote
		s.Skip()
		return
	}

	s.press("f4")
	if controls.Dialog() == d {
		s.press(dialog.SkipKey)
	}
}

// enter saves the events that record adds to a copy of m.
func (s *sampleMeeting) enter(m *meeting.Meeting, record func(*meeting.Meeting)) {
	after := m.AsOf(m.Head().Seq)
	record(after)
	for _, step := range after.Trail()[len(m.Trail()):] {
		s.Backend.Record(s.T, story.MeetingID, s.Clock, step.Body)
	}
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
}

// nominateForEverySeat nominates one member more than the election has seats.
func nominateForEverySeat(m *meeting.Meeting, e *meeting.Election) {
	for _, u := range m.Units[1 : e.Rule.Quota+2] {
		nominee := meeting.NewNominee{ID: e.ID + "-" + u.ID, Unit: u.ID}
		storytest.TryToRecord(m, meeting.Nominated{Election: e.ID, NewNominee: nominee})
	}
	storytest.TryToRecord(m, meeting.NominationsClosed{Election: e.ID})
}

// count enters the same vote for every member in the first open vote of m, and declares the result.
func (s *sampleMeeting) count(m *meeting.Meeting) {
	h, r := storytest.Sitting{T: s.T.(*testing.T), M: m}, m.OpenRounds()[0]
	var marks tally.Marks
	for _, part := range m.OnSheet(r) {
		for i := range part.Candidates {
			marks = append(marks, s.markFor(part, i))
		}
	}

	switch {
	case r.Method.Secret():
		h.Record(identicalPapers(r, marks)...)
	case r.Method == meeting.Poll:
		h.Record(meeting.RemainingVotesAssigned{Round: r.ID, Candidate: r.Candidates[0].ID, Side: marks[0]})
	default:
		n := r.Voters()
		hands := map[tally.Mark]tally.Votes{
			tally.Agree: {Agree: n}, tally.Disagree: {Disagree: n}, tally.None: {None: n},
		}
		totals := tally.Totals{Returned: n, Valid: n}
		for _, mark := range marks {
			totals.Names = append(totals.Names, hands[mark])
		}
		h.Record(meeting.TotalsEntered{Round: r.ID, Totals: totals})
	}
	for _, part := range m.OnSheet(r) {
		h.Declare(part.ID)
	}
}

// markFor returns the mark that the members give to line i of the vote r.
func (c course) markFor(r *meeting.Round, i int) tally.Mark {
	switch grades := len(r.GradeNames()); {
	case grades > 0 && c.losesVotes:
		return tally.MarkForGradeOrRank(grades)
	case grades > 0:
		return tally.MarkForGradeOrRank(2)
	case c.losesVotes && r.IsMotion():
		return tally.Disagree
	case c.losesVotes, i >= max(1, r.Rule.Quota):
		return tally.None
	}
	return tally.Agree
}

// identicalPapers returns the events that enter a ballot paper with the given marks for each voter.
func identicalPapers(r *meeting.Round, marks tally.Marks) []meeting.Body {
	sealed := meeting.PaperSealed{Round: r.ID, Marks: marks}
	if r.Rule.Weighted {
		sealed.Votes = r.Cards[0].Votes
	}
	if r.Rule.Paper == tally.Cumulative {
		sealed.Marks, sealed.Amounts = make(tally.Marks, len(marks)), make([]meeting.Votes, len(marks))
		for i, mark := range marks {
			if mark == tally.Agree {
				sealed.Amounts[i] = sealed.Votes
			}
		}
	}
	return slices.Repeat([]meeting.Body{sealed}, r.Voters())
}

// printAll returns the text of every document of m, by the name of its type.
func printAll(m *meeting.Meeting) map[string]string {
	printed := map[string]string{}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			printed[kind.Name] += storytest.PlainText(d) + "\n"
		}
	}
	return printed
}
