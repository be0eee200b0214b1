package typing_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// mustRecord records bodies in m, and stops the test if one is refused.
func mustRecord(t *testing.T, m *meeting.Meeting, bodies ...meeting.Body) {
	t.Helper()
	for _, b := range bodies {
		if err := m.Check(b, m.Head().At); err != nil {
			t.Fatalf("%T was refused: %v", b, err)
		}
		storytest.TryToRecord(m, b)
	}
}

// addedLine returns an edit that adds a line to a generated passage of m.
func addedLine(m *meeting.Meeting, key meeting.EntryKey) meeting.MinutesEdited {
	e := meeting.EntryEdit{
		Key: key,
		Was: entryOf(m, key).GeneratedLines,
	}
	e.Lines = append(slices.Clip(e.Was), "Hooray.")
	return meeting.MinutesEdited{Entries: []meeting.EntryEdit{e}}
}

// largeMeeting returns the meeting of bodies with concise minutes, and with members added to its set-up.
func largeMeeting(t *testing.T, l lang.Lang, members int, bodies []meeting.Body) *meeting.Meeting {
	t.Helper()
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) {
		for i := range members {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: fmt.Sprint("Zone ", i+1)})
		}
	})
	if l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}
	return storytest.BuildMeeting(t, append(bodies, meeting.MinutesStyleSet{Style: meeting.ConciseMinutes}))
}

// annexedNominees is the number of nominees whose result needs an annex.
const annexedNominees = 21

// meetingWithAnnexedResult returns a meeting whose minutes have the table of the vote "r1" in an annex.
func meetingWithAnnexedResult(t *testing.T, l lang.Lang) *meeting.Meeting {
	t.Helper()
	papers := slices.Repeat([]string{"aa" + strings.Repeat("-", annexedNominees-2)}, annexedNominees)
	m := largeMeeting(t, l, annexedNominees, story.Counting(0, annexedNominees, annexedNominees, papers...))
	storytest.CountAndDeclare(m, m.Round("r1"))
	return m
}

// recount moves one vote of meetingWithAnnexedResult to the third nominee.
func recount(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	marks := story.Marks("a-a" + strings.Repeat("-", annexedNominees-3))
	mustRecord(t, m, meeting.CountReopened{Round: "r1", Reason: "Misread"},
		meeting.PaperCorrected{Round: "r1", Paper: 1, Marks: marks, Reason: "Misread"})
	storytest.CountAndDeclare(m, m.Round("r1"))
}

// wantAnnexed fails the test unless the annexes of the minutes have the present text of an annex.
func wantAnnexed(t *testing.T, m *meeting.Meeting, key meeting.EntryKey) {
	t.Helper()
	annexes, blocks := fmt.Sprint(paper.Minutes(m).Annexes), entryOf(m, key).Generated
	if len(blocks) < 2 {
		t.Fatalf("there is no %s", key)
	}
	for _, b := range blocks[1:] {
		if !strings.Contains(annexes, fmt.Sprint(b)) {
			t.Fatalf("the annexes lack %v", b)
		}
	}
}

func TestEditedAnnex_IsComparedAndFollowedByRecount(t *testing.T) {
	t.Parallel()
	for _, l := range seeded.Sample([]lang.Lang{lang.Vietnamese, lang.English}) {
		m := meetingWithAnnexedResult(t, l)
		mustRecord(t, m, addedLine(m, "annex/vote/r1/result"))
		wantInNoDocument(t, m, recordNowSays[l])
		if minutes.EditedResults(l, m, []string{"count"}) == nil {
			t.Error("the tellers' report exports unseen")
		}

		recount(t, m)
		wantAnnexed(t, m, "annex/vote/r1/result")
	}
}

func TestEditedAnnex_IsFollowedByArrival(t *testing.T) {
	t.Parallel()
	const members = 70
	m, last := largeMeeting(t, lang.English, members, story.Begun(0, members-1)), story.MemberID(members)
	mustRecord(t, m, addedLine(m, "annex/head/attendance/names"),
		meeting.UnitsMarked{Units: []meeting.ID{last}, Status: meeting.Present})
	wantAnnexed(t, m, "annex/head/attendance/names")
}

func TestDeletedResult_ReturnsWithItsAnnex(t *testing.T) {
	t.Parallel()
	m := meetingWithAnnexedResult(t, lang.Vietnamese)
	deletion := meeting.EntryEdit{Key: "vote/r1", Omit: true}
	mustRecord(t, m, meeting.MinutesEdited{Entries: []meeting.EntryEdit{deletion}})
	recount(t, m)
	wantAnnexed(t, m, "annex/vote/r1/result")
}

func TestDeletedResult_HasNoteOnItsCorrectionOnce(t *testing.T) {
	t.Parallel()
	deletion := meeting.MinutesEdited{Entries: []meeting.EntryEdit{
		{Key: "vote/r1", Omit: true},
	}}
	forEditingCases(t, 8, func(c editingCase) {
		for _, isDeletedFirst := range []bool{true, false} {
			m := c.with()
			if isDeletedFirst {
				mustRecord(c.t, m, deletion)
			}
			mustRecord(c.t, m, correctionOfFirstPaper(c, m))
			if !isDeletedFirst {
				mustRecord(c.t, m, deletion)
			}

			for _, k := range paper.Kinds() {
				if k.Name == "minutes" || k.Name == "reading" {
					got := storytest.MarkdownText(c.t, k.Build(m)[0])
					c.Assert(strings.Count(got, "Misread") == 1, "%s is\n%s", k.Name, got)
				}
			}
			c.Assert((entryOf(m, "end/corrections").Printed == nil) == isDeletedFirst, "the heading is wrong")
		}
	})
}

// correctionOfFirstPaper returns a correction of earlier entries that moves one vote of "r1" in m.
func correctionOfFirstPaper(c editingCase, m *meeting.Meeting) meeting.Revised {
	c.t.Helper()
	draft := revise.New(m, "")
	draft.GoToCount(m.Round("r1"))
	past, err := draft.Past()
	c.Assert(err == nil, "%v", err)

	_, err = draft.Enter(past, meeting.PaperCorrected{Round: "r1", Paper: 1, Marks: story.Marks("a-a")})
	c.Assert(err == nil, "%v", err)
	b, err := draft.Build()
	c.Assert(err == nil, "%v", err)
	b.Reason = "Misread"
	return b
}

func TestEditedApologies_AreFollowedByArrivalOfGuest(t *testing.T) {
	t.Parallel()
	m := newEditingCase(t, englishCase).with()
	away := meeting.Participation{Channel: meeting.ByApology}
	mustRecord(t, m, meeting.ParticipationSet{People: []meeting.PersonParticipation{
		{ID: "g1", Participation: away}, {ID: "g2", Participation: away},
	}})

	arrival := meeting.ParticipationSet{People: []meeting.PersonParticipation{{ID: "g1"}}}
	mustRecord(t, m, addedLine(m, "head/groups"), arrival)
	storytest.WantInDocument(t, paper.Minutes(m), recordNowSays[lang.English])
}

func TestEditedAttendance_IsFollowedByReplacedHeadCount(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, story.Committee(5))
	mustRecord(t, m, meeting.AttendanceCounted{Members: 55})
	mustRecord(t, m, addedLine(m, "head/attendance"),
		meeting.AttendanceCounted{Members: 55, Present: 41})
	storytest.WantInDocument(t, paper.Minutes(m), recordNowSays[lang.English], "41")
}

func TestEditedProxies_AreFollowedByLaterProxy(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, story.InEnglish(t, story.Begun(6, 4)))
	holder := meeting.Party{Unit: story.MemberID(1)}
	mustRecord(t, m, storytest.Proxy(5, holder))
	mustRecord(t, m, addedLine(m, "head/proxies"), storytest.Proxy(6, holder))
	storytest.WantInDocument(t, paper.Minutes(m), recordNowSays[lang.English])
}

func TestEditedResult_HidesClosedSessionThatRescindsIt(t *testing.T) {
	t.Parallel()
	m := newEditingCase(t, englishCase).with()
	mustRecord(t, m, addedLine(m, "vote/m"), meeting.ItemBegun{Item: story.ItemID(5)},
		meeting.ConfidentialitySet{Item: story.ItemID(5), Confidential: true})
	rescinding := meeting.ReversalMoved{Round: "n", Of: "m", How: meeting.Rescinded}
	mustRecord(t, m, carriedMotion("n", "To drop the dishonest roofer", rescinding)...)

	wantInNoDocument(t, m.Public(), "dishonest", recordNowSays[lang.English])
	storytest.WantInDocument(t, paper.Minutes(m), "Hooray.")
}

func TestEditedResults_ReportRewordingWhoseEventIsGone(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.record(meeting.DecisionMade{ID: "d", Text: "To paint the shed"})
	c.record(addedLine(c.M(), meeting.DecisionKey("d")), meeting.Undone{Seq: c.M().Head().Seq})

	got := fmt.Sprint(minutes.EditedResults(c.lang, c.M(), []string{"minutes"}))
	c.Assert(strings.Contains(got, text.EditDroppedAsGone[c.lang]), "export says %s", got)
}

func TestReview_CorrectsRewordedMotionUntilUndone(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.edit("Zeta").Press(" at once", "esc")
	r := reviewDraft(t, c.Story, func(f wordFile) { f.replace(t, body, "500", "650") })

	r.Press("+")
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(c.M()), "650 pounds")
	r.Press("ctrl+z")
	wantInNoDocument(t, c.M(), "650 pounds")
}

func TestExtract_MarksDebateThatItLeavesOut(t *testing.T) {
	t.Parallel()
	debate := storytest.TypedText(story.ItemID(3), "Some had doubts.")
	debate.Orders[0].Keys = []meeting.EntryKey{"motion/m", debate.Entries[0].Key, "vote/m"}
	extract := paper.KindNamed("extract").Build(newEditingCase(t, englishCase).with(debate))[1]

	got := storytest.MarkdownText(t, extract)
	if strings.Contains(got, "doubts") || strings.Count(got, "…") != 3 {
		t.Errorf("the extract is\n%s", got)
	}
}

func TestResolution_IsDraftAfterItsVoteIsVoided(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	info := c.M().Info
	info.Settings.Called = "đại hội"
	const adoption = "Thông qua Nghị quyết Đại hội"
	c.record(append(carriedMotion("n", adoption), c.M().ChangeInfo(info),
		meeting.RoundVoided{Round: "n", Reason: "Đếm sai"})...)

	closing := meeting.Closed{Draft: true}
	c.Assert(paper.KindNamed("resolution").Build(c.with(closing))[0].Draft, "the resolution is final")
	again := c.with(append(carriedMotion("again", adoption), closing)...)
	c.Assert(!paper.KindNamed("resolution").Build(again)[0].Draft, "the resolution is a draft after a new vote")
}
