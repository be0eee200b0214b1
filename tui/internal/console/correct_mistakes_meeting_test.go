package console_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// entries holds what the secretary enters in a conference of seven. It has a speech, two
// motions, a ballot by papers, and a ballot by totals on the winners of the first.
type entries struct {
	locale       meeting.Locale
	confidential int // the number of an agenda item, or 0
	closed       bool
	writtenUp    bool

	clockError   time.Duration
	openingDelay time.Duration
	absent       int // a member who is not nominated
	firstMember  string
	chair        string
	inFavour     int // of the first motion
	outcome      meeting.ResultWord
	lastNominee  int
	seats        int
	passMark     tally.Fraction
	papers       []string
	runnerUp     int // votes in the second ballot
	nextHead     string
	extraSpeech  bool
	extraMotion  bool
	delegate     string // attends for the third member; the second sends the namesake
	award        string
	score        meeting.Points
}

// namesake attends for the second member, and owns an action.
const namesake = "Nguyễn Văn Hùng"

var englishInVietnam = meeting.Locale{Language: meeting.Britain, Offset: 7 * 60}

// rightEntries returns a random conference. Its first two nominees always win, and no
// mistake changes their order, in which the totals of the second ballot are entered.
func rightEntries(random *rand.Rand) entries {
	e := entries{
		locale:       []meeting.Locale{{}, englishInVietnam}[random.IntN(2)],
		confidential: []int{0, 0, 3, 4}[random.IntN(4)], closed: random.IntN(2) == 0,
		absent: 7, firstMember: "Phòng Mây", chair: "Lê Văn Mẫu", inFavour: 4 + random.IntN(2),
		outcome: meeting.WordAgreed, lastNominee: 4, seats: 2, passMark: tally.Fraction{Num: 1, Den: 2},
		papers: []string{"aa--", "aa--", "aa--", "aa--", "a-a-"}, runnerUp: random.IntN(2), nextHead: "Trần Thị Thử",
		delegate: "Nguyễn Văn Dũng", award: "Cờ thi đua Ngành", score: 900,
	}
	e.papers = append(e.papers, []string{"a-a-", "aaa-", "---a", "----"}[random.IntN(4)])
	return e
}

// plainEntries returns an English conference that has no confidential item, and is still open.
func plainEntries() entries {
	e := rightEntries(rand.New(rand.NewPCG(1, 1)))
	e.locale, e.confidential, e.closed = englishInVietnam, 0, false
	return e
}

// A recorder adds events to a meeting at chosen times.
type recorder struct {
	tb testing.TB
	m  *meeting.Meeting
	at time.Time
}

func (r *recorder) add(bodies ...meeting.Body) {
	r.tb.Helper()
	for _, b := range bodies {
		if declared, ok := b.(meeting.RoundDeclared); ok {
			b, _ = r.m.Declare(r.m.Round(declared.Round), "") // NextStep refuses it after an error
		}
		r.at = r.at.Add(time.Second)
		step, err := r.m.Validate(b, r.at, r.at, meeting.SecretarySeat)
		if err != nil || r.m.ApplyValidated(step) != nil {
			r.tb.Fatalf("%s: %v", b.Kind(), err)
		}
	}
}

// events returns the record of the conference. Each agenda item takes ten minutes.
func (e entries) events(tb testing.TB) (events []meeting.Event) {
	tb.Helper()
	start := story.StartTime.Add(e.clockError)
	r := recorder{tb, &meeting.Meeting{}, start.Add(-time.Hour)}
	r.add(e.created())
	r.add(e.scores()...)
	if e.writtenUp {
		r.add(meeting.EventToMarkEnteredAfterMeeting(r.m.Info))
	}
	for i, business := range [][]meeting.Body{e.rollCall(), e.report(), e.motions(), e.ballots(), e.closing()} {
		r.at = start.Add(max(e.openingDelay, time.Duration(i)*10*time.Minute))
		r.add(meeting.ItemBegun{Item: story.ItemID(i + 1)})
		if e.confidential == i+1 {
			r.add(meeting.ConfidentialitySet{Item: story.ItemID(i + 1), Confidential: true})
		}
		r.add(business...)
	}
	for _, s := range r.m.Trail() {
		events = append(events, s.Event)
	}
	return events
}

func (e entries) created() meeting.Created {
	c := story.Conference(7)
	c.Info.Locale = e.locale
	c.Units[0].Name, c.Officers[0].Person.Name = e.firstMember, e.chair
	c.Elections[0].Rule.Quota, c.Elections[0].Rule.Marks, c.Elections[0].Rule.Threshold = e.seats, e.seats, e.passMark
	c.Units[1].Representative.Name, c.Units[2].Representative.Name, c.Elections[0].Name = namesake, e.delegate, e.award
	c.Elections[1].Rule.Method = meeting.SecretTotals
	secretary := meeting.Officer{ID: "o3", Role: meeting.Secretary, Person: meeting.Person{Name: "Thư"}}
	c.Officers = append(c.Officers, secretary)
	return c
}

func (e entries) scores() []meeting.Body {
	score := meeting.Score{Unit: story.MemberID(1), Criterion: "c1", Stage: meeting.CrossChecked, Points: &e.score}
	return []meeting.Body{
		meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Work", Max: 1000}}},
		meeting.ScoresEntered{Scores: []meeting.Score{score}},
	}
}

func (e entries) rollCall() []meeting.Body {
	present, absent := storytest.MarkPresent(7), story.MemberID(e.absent)
	present.Units = slices.DeleteFunc(present.Units, func(id meeting.ID) bool { return id == absent })
	return []meeting.Body{present, meeting.UnitsMarked{Units: []meeting.ID{absent}, Status: meeting.Excused}}
}

func (e entries) report() []meeting.Body {
	speech := func(id meeting.ID, member int, speaker string) []meeting.Body {
		queued := meeting.NewSpeech{
			ID: id, Unit: story.MemberID(member), Speaker: speaker, Topic: "Topic " + string(id),
		}
		return []meeting.Body{
			meeting.SpeechQueued{NewSpeech: queued}, meeting.SpeechBegun{Speech: id}, meeting.SpeechEnded{Speech: id},
		}
	}
	bodies := append(speech("s1", 1, e.firstMember), storytest.TypedText(story.ItemID(2), "A good year."))
	if e.extraSpeech {
		bodies = append(bodies, speech("s2", 2, story.MemberNames[1])...)
	}
	return bodies
}

func (e entries) motions() []meeting.Body {
	votes := []tally.Votes{{Agree: e.inFavour, Disagree: 6 - e.inFavour}}
	stated := meeting.ResultStated{ID: "m2", Question: "Buy chairs", Word: e.outcome}
	bodies := []meeting.Body{
		meeting.RoundOpened{
			ID: "m1", Question: "Buy desks", Rule: story.HandsRule(), Mover: e.firstMember,
		},
		meeting.TotalsEntered{Round: "m1", Totals: tally.Totals{Returned: 6, Valid: 6, Names: votes}},
		meeting.RoundDeclared{Round: "m1"},
		stated,
	}
	if e.extraMotion {
		stated.ID, stated.Question = "m3", "Buy lamps"
		bodies = append(bodies, stated)
	}
	return bodies
}

func (e entries) ballots() (bodies []meeting.Body) {
	for i, member := range []int{1, 2, 3, e.lastNominee} {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("x", i+1)), Unit: story.MemberID(member)}
		bodies = append(bodies, meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee})
	}
	bodies = append(bodies, meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 6})
	for _, marks := range e.papers {
		bodies = append(bodies, meeting.PaperSealed{Round: "r1", Marks: story.Marks(marks)})
	}
	votes := []tally.Votes{{Agree: 4, Disagree: 2}, {Agree: e.runnerUp, Disagree: 6 - e.runnerUp}}
	return append(bodies, meeting.RoundDeclared{Round: "r1"},
		meeting.NominationsClosed{Election: story.GovernmentAward},
		meeting.RoundOpened{ID: "r2", Election: story.GovernmentAward}, meeting.PapersIssued{Round: "r2", Issued: 6},
		meeting.TotalsEntered{Round: "r2", Totals: tally.Totals{Returned: 6, Valid: 6, Names: votes}},
		meeting.RoundDeclared{Round: "r2"})
}

func (e entries) closing() []meeting.Body {
	heads := meeting.Heads{ID: "heads", Year: 2021, Head: meeting.Person{Name: e.nextHead}}
	action := meeting.NewAction{ID: "d1", Text: "Send the report", Owner: e.firstMember, By: e.chair}
	bodies := []meeting.Body{meeting.HeadsAnnounced{Heads: heads}, meeting.ActionGiven{NewAction: action}}
	action = meeting.NewAction{ID: "d2", Text: "Book the hall", Owner: namesake, By: e.chair}
	bodies = append(bodies, meeting.ActionGiven{NewAction: action})
	if e.closed {
		bodies = append(bodies, meeting.Closed{Draft: true})
	}
	return bodies
}

func withEnglishScreens(o *tui.Options) { o.Lang = lang.English }

// open starts the program on the conference, an hour after its start.
func (e entries) open(t *testing.T) *story.Story {
	t.Helper()
	s := story.Open(t, story.Created(7))
	if err := s.Backend.Import(story.MeetingID, e.events(t)); err != nil {
		t.Fatal(err)
	}
	s.WaitMinutes(60)
	s.Restart(withEnglishScreens)
	return s
}
