package voting_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/ledger/reprint"
	"thuky/tui/internal/story"
)

// A session is a meeting whose ballot papers are being watched.
type session struct {
	t     *testing.T
	m     *meeting.Meeting
	watch reprint.Watch
}

// record records each event, and returns the votes that the watch reports meanwhile.
func (s *session) record(bodies ...meeting.Body) (reported []string) {
	s.t.Helper()
	for _, b := range bodies {
		e, err := s.m.Decide(b, story.StartTime, story.StartTime, meeting.SecretarySeat)
		if err == nil {
			err = s.m.Apply(e)
		}
		if err != nil {
			s.t.Fatalf("%s: %v", b.Kind(), err)
		}
		reported = append(reported, s.watch.Check(s.m)...)
	}
	return reported
}

// newElection returns an election by secret ballot for one seat.
func newElection(id meeting.ID, shared bool) meeting.NewElection {
	rule := story.Conference(5).Elections[1].Rule
	return meeting.NewElection{ID: id, Name: string(id), Office: meeting.DeputyOffice, Rule: rule, Shared: shared}
}

// withClosedLists returns a session in which three members stand in each of the
// elections "a" and "b". Their nominations are "a1" to "b3".
func withClosedLists(t *testing.T, shared bool) *session {
	t.Helper()
	s := &session{t: t, m: &meeting.Meeting{}, watch: reprint.Restore("")}
	bodies := story.WithSetup(story.Begun(5, 5), func(setup *meeting.Setup) {
		setup.Elections = []meeting.NewElection{newElection("a", shared), newElection("b", shared)}
	})
	for _, election := range []meeting.ID{"a", "b"} {
		for i := 1; i <= 3; i++ {
			nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint(election, i)), Unit: story.MemberID(i)}
			bodies = append(bodies, meeting.Nominated{Election: election, NewNominee: nominee})
		}
		bodies = append(bodies, meeting.NominationsClosed{Election: election})
	}
	if reported := s.record(bodies...); reported != nil {
		t.Fatalf("taking nominations reported %v", reported)
	}
	return s
}

// whileReopened returns the events that make a change to the reopened list "a".
func whileReopened(change meeting.Body) []meeting.Body {
	return []meeting.Body{meeting.NominationsReopened{Election: "a"}, change, meeting.NominationsClosed{Election: "a"}}
}

func TestWatch_ReportsEveryChangeToClosedList(t *testing.T) {
	withNobody, renamed := newElection("a", false), story.Conference(5).Units[0]
	withNobody.Rule.Nobody, renamed.Name = meeting.Reopen, "Another name"
	withdraw := meeting.NomineeRuled{Election: "a", Nominee: "a1", Standing: meeting.Withdrawn}
	remove := meeting.NomineeRemoved{Election: "a", Nominee: "a2"}
	late := meeting.Nominated{Election: "a", ID: "a4", Name: "Late"}
	for name, c := range map[string]struct {
		shared bool
		events []meeting.Body
		want   []string
	}{
		"withdrawal":      {events: whileReopened(withdraw), want: []string{"a"}},
		"removal":         {events: whileReopened(remove), want: []string{"a"}},
		"late nomination": {events: whileReopened(late), want: []string{"a"}},
		"renamed member":  {events: []meeting.Body{meeting.UnitChanged{NewUnit: renamed}}, want: []string{"a", "b"}},
		"none of these":   {events: []meeting.Body{meeting.ElectionChanged{NewElection: withNobody}}, want: []string{"a"}},
		"grouping": {want: []string{"a"}, events: []meeting.Body{
			meeting.NomineesGrouped{
				Election: "a", Group: meeting.NomineeGroup{Name: "G"}, Nominees: []meeting.ID{"a3"},
			},
		}},
		"dropped winner": {want: []string{"b"}, events: []meeting.Body{
			meeting.ResultStated{ID: "r1", Election: "a", Winners: []meeting.ID{"a1"}},
			meeting.WinnersDropped{Nominees: []meeting.ListedNominee{{Election: "b", Nominee: "b1"}}},
		}},
		"papers combined": {want: []string{"b"}, events: []meeting.Body{
			meeting.ElectionChanged{NewElection: newElection("a", true)},
			meeting.ElectionChanged{NewElection: newElection("b", true)},
		}},
		"list above changed": {shared: true, events: whileReopened(withdraw), want: []string{"a", "b"}},
		"opened alone": {
			shared: true, events: []meeting.Body{meeting.RoundOpened{ID: "r1", Election: "b"}}, want: []string{"b"},
		},
		"opened together": {shared: true, events: []meeting.Body{
			meeting.RoundOpened{ID: "r1", Election: "a", With: []meeting.RoundOpened{{ID: "r2", Election: "b"}}},
		}},
		"opened and cancelled": {events: []meeting.Body{
			meeting.RoundOpened{ID: "r1", Election: "a"}, meeting.RoundVoided{Round: "r1", Reason: "too early"},
		}},
		"proposer corrected": {events: whileReopened(meeting.NomineeChanged{
			Election: "a", ID: "a1", Unit: story.MemberID(1), By: "Somebody",
		})},
	} {
		t.Run(name, func(t *testing.T) {
			s := withClosedLists(t, c.shared)
			if got := s.record(c.events...); !slices.Equal(got, c.want) {
				t.Errorf("reported %v, want %v", got, c.want)
			}
			s.watch = reprint.Restore(s.watch.Encode())
			if got := s.watch.Check(s.m); !slices.Equal(got, c.want) || s.watch.HasOutdatedPapers() != (got != nil) {
				t.Errorf("reported %v after a restart, want %v", got, c.want)
			}
			s.watch.MarkPrinted(s.m)
			if got := s.watch.Check(s.m); got != nil || s.watch.HasOutdatedPapers() {
				t.Errorf("reported %v after printing", got)
			}
		})
	}
}

// The command line may have printed the changed paper, so undoing the change matters too.
func TestWatch_ReportsChangeBack(t *testing.T) {
	s := withClosedLists(t, false)
	s.record(meeting.NomineesGrouped{
		Election: "a", Group: meeting.NomineeGroup{Name: "G"}, Nominees: []meeting.ID{"a3"},
	})
	if got := s.record(meeting.Undone{Seq: s.m.Head().Seq}); len(got) != 1 || s.watch.HasOutdatedPapers() {
		t.Errorf("reported %v", got)
	}
}

func TestWatch_ReportsRenumberedMotions(t *testing.T) {
	s := withClosedLists(t, false)
	rule := meeting.MotionRule()
	rule.Method, rule.Weighted = meeting.SecretPapers, true
	for _, id := range []meeting.ID{"m1", "m2", "m3"} {
		motion := meeting.Submission{ID: id, Question: string(id), Rule: rule}
		s.record(meeting.MotionSubmitted{Item: story.ItemID(1), Submission: motion})
	}
	s.watch.MarkPrinted(s.m)
	opened := meeting.RoundOpened{ID: "r1", Question: "m1", Rule: &rule}
	opened.With = []meeting.RoundOpened{{ID: "r3", Question: "m3", Rule: &rule}}
	if got := s.record(opened); !slices.Equal(got, []string{"m3"}) {
		t.Errorf("reported %v, want the motion that was third and is now second", got)
	}
}

func TestRestore_IgnoresUnreadableDraft(t *testing.T) {
	for _, draft := range []string{"null", "{", `{"election/a/0":1}`} {
		s := withClosedLists(t, false)
		s.watch = reprint.Restore(draft)
		if got := s.watch.Check(s.m); got != nil {
			t.Errorf("%s: reported %v", draft, got)
		}
	}
}

func TestWatch_NumbersLinesAsBallotPaperDoes(t *testing.T) {
	s := withClosedLists(t, true)
	withNobody := newElection("a", true)
	withNobody.Rule.Nobody = meeting.NoneOfThese
	s.record(meeting.ElectionChanged{NewElection: withNobody})
	s.watch.MarkPrinted(s.m)
	var printed map[string]struct {
		Offset int
		Names  []string
	}
	if err := json.Unmarshal([]byte(s.watch.Encode()), &printed); err != nil || len(printed) != 2 {
		t.Fatalf("the watch has %v, %v", printed, err)
	}
	document := fmt.Sprint(paper.Ballots(s.m))
	for _, title := range []string{"a", "b"} {
		lines := printed["election/"+title+"/0"]
		for i, name := range lines.Names {
			if row := fmt.Sprintf("[%d %s: %s ", lines.Offset+i+1, title, name); !strings.Contains(document, row) {
				t.Errorf("the ballot paper has no row %q", row)
			}
		}
	}
}
