package meeting

import (
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// From every state that random sessions reach, what comes next, done with its questions answered, leads to a meeting that is closed.
func TestWhatComesNextLeadsToTheEnd(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := begin(t)
		kinds := kindsButUndo()
		for range d.n(30) {
			_, _ = d.throw(kinds)
		}
		const enough = 500 // of a meeting of so few members
		passed := map[Duty]bool{}
		for range enough {
			if d.r.m.Phase() == Ended {
				return
			}
			due := next(d.r.m, passed)
			b := d.answer(due)
			d.r.now = d.r.now.Add(d.minutes(1))
			if b == nil { // it is left for another time
				passed[due.Duty] = true
				continue
			}
			e, err := d.r.m.Decide(b, d.r.now, d.r.now, d.r.seat)
			if err == nil {
				err = d.r.m.Apply(e)
			}
			if err != nil {
				t.Fatalf("%s is due, and %s refused: %v", due.Duty, b.Kind(), err)
			}
		}
		t.Fatalf("the meeting goes round in circles: %s is due", next(d.r.m, passed).Duty)
	})
}

func next(m *Meeting, passed map[Duty]bool) Due {
	all := m.Dues()
	for _, due := range all {
		if !passed[due.Duty] {
			return due
		}
	}
	return all[len(all)-1]
}

// answer does what is due as somebody would who has the papers before her; nil where it needs somebody who is not there.
func (d dice) answer(due Due) Body {
	m, ann := d.r.m, Person{Name: "Ann"}
	switch due.Duty {
	case NamePlace:
		info := m.Info
		info.Place = "Hội trường"
		return InfoChanged{Info: info}
	case NameChair:
		return OfficerAdded{Officer{ID: d.r.id(), Role: Chair, Person: ann}}
	case NameSecretary:
		return OfficerAdded{Officer{ID: d.r.id(), Role: Secretary, Person: ann}}
	case NameTellers:
		if due.Another {
			return nil
		}
		return OfficerAdded{Officer{ID: d.r.id(), Role: HeadTeller, Person: ann}}
	case BeginItem:
		return ItemBegun{due.Item.ID}
	case MarkAttendance:
		return UnitsMarked{m.unmarked(), Present}
	case EndSpeech:
		return SpeechEnded{due.Speech.ID}
	case NoteSpeech:
		return SpeechNoted{due.Speech.ID, "Nhất trí."}
	case InviteSpeaker:
		return SpeechBegun{due.Speech.ID}
	case CloseList:
		return NominationsClosed{due.Title.ID}
	case OpenVote:
		if !due.Title.Closed { // its candidates are drawn from another vote
			return NominationsClosed{due.Title.ID}
		}
		return RoundOpened{ID: d.r.id(), Title: due.Title.ID}
	case IssuePapers:
		return PapersIssued{Round: due.Round.ID, Issued: due.Round.Voters()}
	case CountVotes:
		return d.count(due.Round)
	case DeclareResult:
		b, err := m.Declare(due.Round, "as the chair decides")
		if err != nil || m.Check(b, d.r.now) != nil { // the papers do not allow it
			return RoundVoided{Round: due.Round.ID, Reason: "as the chair decides"}
		}
		return b
	case CompareCounts:
		x := due.Round.Differences()[0]
		if x.First == nil || x.Second == nil { // the last ones of a pile that one of the counts has not
			return DifferenceSettled{
				Round:  due.Round.ID,
				Paper:  max(len(due.Round.Papers), len(due.Round.Second.Papers)),
				Absent: true,
				Reason: "there is none",
			}
		}
		return DifferenceSettled{Round: due.Round.ID, Paper: x.Number, Marks: x.First.Marks, Reason: "looked at again"}
	case MarkAbsent:
		return UnitsMarked{d.r.m.unmarked(), Absent}
	case CloseMeeting:
		return Closed{Draft: true}
	}
	return nil
}

func (m *Meeting) unmarked() (rest []ID) {
	for _, u := range m.Units {
		if u.Status == Unmarked {
			rest = append(rest, u.ID)
		}
	}
	return rest
}

// count enters one paper more, or all votes at once.
func (d dice) count(r *Round) Body {
	switch {
	case r.Recounting() && len(r.Second.Papers) < len(r.Papers):
		return PaperRecounted{Round: r.ID, Marks: r.Papers[len(r.Second.Papers)].Marks}
	case r.Recounting():
		return RecountEnded{r.ID}
	case r.Method == SecretPapers:
		return PaperSealed{Round: r.ID, Marks: make(tally.Marks, len(r.Candidates))}
	case r.Method == Consensus:
		return ConsensusAsked{r.ID, true}
	case r.Method == RollCallVote:
		for i, c := range r.Candidates {
			for _, u := range r.Called(i) {
				if !r.Answered(u, i) {
					return AnswerGiven{r.ID, u, c.ID, tally.Agree}
				}
			}
		}
		return RoundVoided{Round: r.ID, Reason: "nobody is there to answer"}
	}
	n := d.r.m.Asked(r).Voters()
	if r.Issued != nil {
		n = *r.Issued
	}
	all := tally.Totals{Returned: n, Valid: n}
	for _, c := range d.r.m.Asked(r).Candidates {
		recused := d.r.m.Asked(r).Recusals(c)
		all.Names = append(all.Names, tally.Votes{Agree: n - recused, Recused: recused})
	}
	return TotalsEntered{r.ID, all}
}

func TestAnItemAsksForAMotion(t *testing.T) {
	for name, want := range map[string]string{
		"Giới thiệu chủ trì, thư ký; thông qua chương trình": "thông qua chương trình",
		"Bầu Tổ kiểm phiếu, phổ biến thể lệ":                 "Bầu Tổ kiểm phiếu",
		"Chair and secretary; approval of the agenda":        "That the agenda be approved",
		"Approval of the minutes and close":                  "That the minutes be approved",
		"Report on 2020":                                     "",
	} {
		if got := (&Meeting{}).Proposed(&Item{NewItem: NewItem{Name: name}}); got != want {
			t.Errorf("%q asks for %q, want %q", name, got, want)
		}
	}
}
