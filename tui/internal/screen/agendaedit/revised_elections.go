package agendaedit

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// This file makes an election follow its revised heading. It takes the heading's name, and the secretary
// confirms its seats if the heading now suggests others.

// mayRewordItem reports whether b can change the name or the lines of an item.
func mayRewordItem(b meeting.Body) bool {
	switch b.(type) {
	case meeting.ItemChanged, meeting.ProgrammeSet:
		return true
	}
	return false
}

// WithRevisedElections returns bodies, followed by the names and the doubts about seats that their headings give
// the elections of m. answers has any seats that the secretary has already given, by the old name of their election.
func WithRevisedElections(m *meeting.Meeting, bodies []meeting.Body, answers map[string]int) []meeting.Body {
	isVote := func(p meeting.PlanRow) bool { return p.Type == meeting.Balloting }
	if m.Phase() == meeting.Ended || !slices.ContainsFunc(m.Plan(), isVote) {
		return bodies
	}
	after, err := WithEvents(m, bodies)
	if err != nil { // recording reports it
		return bodies
	}

	// A change that the meeting refuses is left out, so that the heading can still be revised.
	add := func(b meeting.Body) {
		if changed, err := WithEvents(after, []meeting.Body{b}); err == nil {
			after, bodies = changed, append(slices.Clip(bodies), meeting.EventsJoined{}, b)
		}
	}
	for _, b := range after.EventsToRenameElections(m) {
		add(b)
	}

	for _, old := range m.Elections {
		e := after.Election(old.ID)
		if e == nil || after.LastRound(e) != nil || e.Rule.Quota != old.Rule.Quota || marksSeats(bodies, e) {
			continue
		}

		now := readSeats(after, e)
		isRevised := !now.equal(readSeats(m, old))
		isInDoubt := old.HasSeatsInDoubt()
		if isRevised {
			isInDoubt = now.contradicts(e)
		}

		switch seats, isAnswered := answers[old.Name]; {
		case isAnswered && seats != e.Rule.Quota:
			add(e.EventToSetSeats(seats))
		case isAnswered && isInDoubt, !isInDoubt && e.HasSeatsInDoubt():
			add(e.EventToKeepSeats())
		case isInDoubt && !e.HasSeatsInDoubt():
			add(e.EventToDoubtSeats())
		}
	}
	return bodies
}

// marksSeats reports whether bodies already doubt or keep the seats of e.
func marksSeats(bodies []meeting.Body, e *meeting.Election) bool {
	return slices.ContainsFunc(bodies, func(b meeting.Body) bool {
		marks, _ := b.(meeting.DefaultsMarked)
		return marks.Of == e.ID
	})
}

// A seatsReading is what the heading of an election says about its seats.
type seatsReading struct {
	seats  int   // 0 if it gives none
	unused []int // see UnusedSeats
}

// readSeats returns the reading for e. It is zero if e has no item, or grades every candidate.
func readSeats(m *meeting.Meeting, e *meeting.Election) (r seatsReading) {
	it := m.Item(m.ItemForElection(e.ID))
	if it == nil || e.GivesEveryCandidateAGrade() {
		return r
	}

	others := slices.DeleteFunc(slices.Clone(m.Plan()), func(p meeting.PlanRow) bool { return p.Election == e.ID })
	titles := TitlesOf(m, it)
	r.seats, _ = ProposeSeats(m, others, meeting.PlanRow{Offer: NameAsIn(titles, e.Name)}, titles)
	if r.seats > 0 {
		r.unused = UnusedSeats(m, m.Plan(), it.ID, it.Name)
	}
	return r
}

func (r seatsReading) equal(other seatsReading) bool {
	return r.seats == other.seats && slices.Equal(r.unused, other.unused)
}

func (r seatsReading) contradicts(e *meeting.Election) bool {
	return r.seats > 0 && (r.seats != e.Rule.Quota || len(r.unused) > 0)
}

// SeatsToConfirm returns the seats to propose for e: those of its heading if its own are in doubt.
func SeatsToConfirm(m *meeting.Meeting, e *meeting.Election) int {
	if !e.HasSeatsInDoubt() {
		return e.Rule.Quota
	}
	return cmp.Or(readSeats(m, e).seats, e.Rule.Quota)
}

// AskForSeatsInDoubt returns the request that asks for the seats of the first election under the item that has
// them in doubt. It does nothing if there is none.
func AskForSeatsInDoubt(item meeting.ID) ui.WithContext {
	return func(c *ui.Context) request.Request {
		for _, e := range c.Meeting.Elections {
			if e.HasSeatsInDoubt() && c.Meeting.ItemForElection(e.ID) == item && !c.IsPast {
				return ui.OpenDialog{Dialog: SampleSeatsForm(c, e)}
			}
		}
		return nil
	}
}
