package command

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// madeUpWord returns a different capitalised word for each number below 676.
func madeUpWord(n int) string { return string([]rune{'A' + rune(n%26), 'a' + rune(n/26), 'l', 'o'}) }

func showOfHands(round meeting.ID, members, inFavour int) meeting.TotalsEntered {
	votes := tally.Votes{Agree: inFavour, Disagree: 10, NotVoting: members - inFavour - 10}
	return meeting.TotalsEntered{
		Round: round, Totals: tally.Totals{Returned: members, Valid: members, Names: []tally.Votes{votes}},
	}
}

// meetingOfMotions returns the record of a closed meeting with a motion for every five members.
// The figures of the first motions have been corrected, one at a time.
func meetingOfMotions(tb testing.TB, members, corrections int) []meeting.Event {
	tb.Helper()
	created := storytest.NumberedPeople(members, "Member %d", meeting.Britain, tally.Fraction{Num: 1, Den: 2})
	created.Items = []meeting.NewItem{{ID: "i0", Name: "Attendance", Type: meeting.RollCall, Minutes: 10}}
	business := []meeting.Body{meeting.BusinessPlaced{}, meeting.ItemBegun{Item: "i0"}, storytest.MarkPresent(members)}
	for i := 1; i <= members/5; i++ {
		item, vote := story.ItemID(i), meeting.ID("m"+strconv.Itoa(i))
		created.Items = append(created.Items,
			meeting.NewItem{ID: item, Name: "Topic " + madeUpWord(i), Type: meeting.Other, Minutes: 10})
		business = append(business, meeting.ItemBegun{Item: item},
			meeting.RoundOpened{ID: vote, Question: "That " + madeUpWord(i) + " be done", Rule: story.HandsRule()},
			showOfHands(vote, members, 30), meeting.RoundDeclared{Round: vote})
	}
	m := storytest.BuildMeeting(tb, []meeting.Body{created})
	record := func(b meeting.Body, err error) {
		tb.Helper()
		fixture.Must(tb, err)
		step, err := m.Validate(b, m.Head().At, m.Head().At, meeting.SecretarySeat)
		fixture.Must(tb, err)
		fixture.Must(tb, m.ApplyValidated(step))
	}
	for _, b := range append(business, meeting.Closed{Draft: true}) {
		if declared, ok := b.(meeting.RoundDeclared); ok {
			record(m.Declare(m.Round(declared.Round), ""))
		} else {
			record(b, nil)
		}
	}
	for i := 1; i <= corrections; i++ {
		r, totals := m.NewRevision(), showOfHands(meeting.ID("m"+strconv.Itoa(i)), members, 29)
		at := slices.IndexFunc(r.Entries, func(e meeting.Entry) bool {
			entered, ok := e.Body.(meeting.TotalsEntered)
			return ok && entered.Round == totals.Round
		})
		r.Entries[at].Body = totals
		revised, _, err := m.Revise(r)
		revised.Reason = "Mistyped"
		record(revised, err)
	}
	var events []meeting.Event
	for _, s := range m.Trail() {
		events = append(events, s.Event)
	}
	return events
}

// correctTenthMotion corrects by keys the figures of the tenth motion in record.
func correctTenthMotion(b *testing.B, record []meeting.Event) {
	b.StopTimer()
	s := story.Open(b, story.Created(1))
	s.Backend.Records[story.MeetingID] = slices.Clone(record)
	s.Advance(record[len(record)-1].At.Sub(s.Now()) + time.Minute)
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.Resize(120, 40)
	s.GoTo(ui.VoteScreen).Press("ctrl+f", madeUpWord(10), "enter")
	b.StartTimer()
	s.Choose(text.CorrectThis).Press("the figures", "enter", "29 10 0", "enter", "enter")
	s.Assert(len(s.Backend.Records[story.MeetingID]) == len(record)+1, "the correction was not saved")
}

// agendaOfElections returns an agenda with two topics for each election.
func agendaOfElections(elections int) []byte {
	var agenda strings.Builder
	for i := range 2 * elections {
		fmt.Fprintf(&agenda, "%d. Topic %s\n", i+1, madeUpWord(i))
	}
	for i := range elections {
		fmt.Fprintf(&agenda, "%d. Election of the %s Steward\n", 2*elections+i+1, madeUpWord(i))
	}
	return []byte(agenda.String())
}

// pasteAgenda pastes an agenda of elections into a planned meeting, and accepts its preview.
func pasteAgenda(b *testing.B, elections int) {
	b.StopTimer()
	s := story.OpenIn(b, lang.English, story.Committee(5)[:1])
	b.StartTimer()
	s.Paste(string(agendaOfElections(elections)))
	for presses := 0; presses <= elections && len(s.M().Items) < 3*elections; presses++ {
		s.Press("f4") // the preview stops at each question about seats
	}
	s.Assert(len(s.M().Items) >= 3*elections, "the agenda was not imported")
}

// BenchmarkLargeMeeting measures the tenth correction of a meeting, "verify" after it, and the import of
// an agenda of elections. Ten times the meeting should take at most fifteen times as long.
func BenchmarkLargeMeeting(b *testing.B) {
	fixture.UseCacheDir(b)
	for _, members := range []int{50, 500} {
		b.Run(fmt.Sprintf("correct/%d", members), func(b *testing.B) {
			record := meetingOfMotions(b, members, 9)
			for b.Loop() {
				correctTenthMotion(b, record)
			}
		})
		b.Run(fmt.Sprintf("verify/%d", members), func(b *testing.B) {
			db := newDatabase(b, meetingOfMotions(b, members, 10), 1)
			for b.Loop() {
				mustRun(b, db, "verify")
			}
		})
		b.Run(fmt.Sprintf("agenda/%d", members), func(b *testing.B) {
			agenda := filepath.Join(b.TempDir(), "agenda.txt")
			fixture.Write(b, agenda, agendaOfElections(members/10))
			for b.Loop() {
				db := filepath.Join(b.TempDir(), "thuky.db")
				mustRun(b, db, "new", "--lang", "en", "--kind", "annual", "--agenda", agenda, "--yes")
			}
		})
		b.Run(fmt.Sprintf("paste/%d", members), func(b *testing.B) {
			for b.Loop() {
				pasteAgenda(b, members/10)
			}
		})
	}
}
