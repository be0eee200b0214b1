package roomview

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// State is all that a picture is made of.
type State struct {
	M         *meeting.Meeting
	Choice    Choice
	Sight     Sight
	Now       time.Time // by the meeting's clock
	Rehearsal bool      // nothing of it is for the record, and the hall is told so
}

// narrator puts into words what the hall is told.
type narrator struct {
	widget.Frame
	State
}

// Describe makes the picture that the hall sees, in a language.
func Describe(l lang.Lang, s State) Picture {
	n, scene := narrator{widget.Frame{Lang: l}.Of(s.M), s}, s.Choice.Shown(s.M)
	p := n.scene(scene)
	p.About, p.Words, p.Then = tied(p.About), tied(p.Words), filled(p.Then...)
	for i, line := range p.Then {
		p.Then[i] = tied(line)
	}
	p.Foot.Hour = n.Hour(s.Now)
	if scene.Kind != Slide {
		p.Foot.Meeting = strings.Join(filled(s.M.Info.Title, s.M.Info.Cluster), " · ")
	}
	switch {
	case s.Rehearsal:
		p.Foot.Notice, p.Foot.Brief = n.T(text.Rehearsal), n.T(text.RehearsalShort)
	case s.M.Info.Notice != "":
		p.Foot.Notice, p.Foot.Brief = n.T(text.Illustration), n.T(text.IllustrationShort)
	}
	return p
}

func (n narrator) scene(s Scene) Picture {
	switch s.Kind {
	case Item:
		it := n.M.RunningItem()
		p := Picture{
			State: "item",
			About: n.T(text.HallItem, it.Number, n.M.LastNumber()),
			Words: it.Name,
			Then:  []string{it.Who},
		}
		return n.without(p, n.M.Interested())
	case Roll:
		return n.roll()
	case Speaker:
		return n.speaker(n.M.Speaking())
	case Candidates:
		t := n.M.Title(s.ID)
		return n.nominees(t.Name, n.M.Candidates(t), t.Rule.Quota)
	case Count:
		return n.without(n.count(n.M.Pile(n.M.Round(s.ID))), n.M.Round(s.ID).Interested)
	case Result:
		if s != n.Choice.Scene {
			return n.result(n.M.Round(s.ID), 0)
		}
		return n.result(n.M.Round(s.ID), n.Choice.Read)
	case Table:
		return n.table(n.M.Round(s.ID))
	case Decision:
		return n.decision(n.M.Decision(s.ID))
	case Pledge:
		return n.pledge()
	case Scores:
		return n.scores()
	case Tasks:
		return n.tasks()
	case Message:
		return Picture{State: "message", Words: n.Choice.Text}
	case Break:
		return n.pause()
	}
	return n.title()
}

// without adds to a picture who takes no part for an interest.
func (n narrator) without(p Picture, interested []meeting.ID) Picture {
	var names []string
	for _, id := range interested {
		names = append(names, whole(n.M.Unit(id).Name))
	}
	if names != nil {
		p.Then = append(p.Then, n.T(text.InterestOf, strings.Join(names, ", ")))
	}
	return p
}

func (n narrator) title() Picture {
	info := n.M.Info
	if n.M.Phase() == meeting.Ended {
		return Picture{State: "closed", Names: []string{n.T(text.HallEnded)}, Then: []string{info.Title}}
	}
	between := ", "
	if n.Lang != lang.Vietnamese { // where the place would be taken for a part of the date
		between = " · "
	}
	when := filled(cmp.Or(info.Place, info.City), whole(text.Date(n.Lang, n.Locale, info.Start)))
	return Picture{
		State: "title",
		About: info.Cluster,
		Words: info.Title,
		Then:  []string{text.Capital(strings.Join(when, between))},
	}
}

// roll is how many are here, and who is missing where these are few. That they are too few is said once the chair needs it: when all
// have been called, or the roll call is over.
func (n narrator) roll() Picture {
	q, it := n.M.Quorum(), n.M.RunningItem()
	calling := n.M.Counted(meeting.Unmarked) > 0 && (it == nil || it.Part == meeting.RollCall)
	p := Picture{State: "roll", About: n.T(text.HallRoll), Names: []string{n.T(text.HallHere, q.Present, q.Members)}}
	switch {
	case n.Form.Concludes():
	case q.Met:
		p.Tone, p.Then = Good, []string{n.T(text.HallQuorum)}
	case !calling:
		p.Then = []string{n.T(text.HallNoQuorum, q.Needed-q.Present)}
	}
	const few = 6
	if missing := q.Members - q.Present; missing == 0 || missing > few || 2*n.M.Counted(meeting.Unmarked) > q.Present { // most have not been called yet
		return p
	}
	var names []string
	for _, u := range n.M.Units {
		if u.Status != meeting.Present && u.Resigned == nil {
			names = append(names, whole(u.Name))
		}
	}
	p.Then = append(p.Then, n.T(text.HallMissing, strings.Join(names, ", ")))
	return p
}

// speaker is who has the floor: a guest with honorific and office, a member with the time that is left.
func (n narrator) speaker(sp *meeting.Speech) Picture {
	if g := n.M.GuestCalled(sp.Speaker); g != nil {
		return guest(g.Person, sp)
	}
	p := Picture{State: "member", Names: []string{sp.Speaker}}
	if u := n.M.Unit(sp.Unit); u != nil {
		switch who := u.Attendee(); {
		case n.Form.Persons:
			p.Then = []string{text.Capital(who.Office)}
		case sp.Speaker == u.Name && who.Name != "":
			p.Names, p.Then = []string{who.Name}, []string{u.Name}
		case !strings.Contains(sp.Speaker, u.Name):
			p.Then = []string{u.Name}
		}
	}
	left := sp.Limit() - sp.Elapsed(n.Now)
	switch {
	case sp.Limit() == 0:
	case left <= 0:
		return Picture{
			State: "time-up", Tone: Urgent, Names: p.Names, Then: append([]string{n.T(text.HallUp)}, p.Then...),
		}
	default:
		p.Clock = n.T(text.HallTimeLeft, strings.TrimPrefix(text.Clock(left+time.Second-1), "0"))
	}
	if sp.State() == meeting.SpeechHeld {
		p.Clock = strings.Join(filled(n.T(text.ClockHeld), p.Clock), ", ")
	}
	p.Then = append(p.Then, text.Capital(sp.Topic))
	return p
}

func guest(who meeting.Person, sp *meeting.Speech) Picture {
	if who.Name == "" { // known by the office alone, until somebody came
		who = roster.Person(sp.Speaker)
	}
	p := Picture{State: "guest", Tone: Honour, Names: []string{text.Capital(who.Office)}}
	if who.Name != "" {
		p.About, p.Names, p.Then = text.Capital(who.Honorific), []string{who.Name}, p.Names
	}
	p.Then = append(p.Then, text.Capital(sp.Topic))
	return p
}

func (n narrator) decision(d *meeting.Decision) Picture {
	if r := n.M.Round(d.Round); r != nil && r.State == meeting.Declared {
		return n.result(r, 0)
	}
	h := n.M.Heads
	if !d.Heads || h == nil {
		return Picture{State: "decision", About: n.T(text.HallDecision, d.Number), Words: d.Text}
	}
	p, office := Picture{State: "heads", Then: []string{n.T(text.HallYear, h.Year)}}, n.M.Info.Head
	for _, who := range append([]meeting.Person{h.Head}, h.Deputies...) {
		if !who.IsZero() {
			p.Rows = append(p.Rows, Row{
				Name: cmp.Or(who.Name, text.Capital(who.Office)), Value: text.Capital(office), Tone: Honour,
			})
		}
		office = n.M.Info.Deputy
	}
	return p
}

// pledge is how many have signed, and who did last where they sign one by one.
func (n narrator) pledge() Picture {
	p := Picture{
		State: "pledge", Words: n.T(text.HallPledge, n.M.Info.Year+1),
		Then: []string{n.T(text.HallSigned, n.M.Signed(), len(n.M.Signatories()))},
	}
	for _, step := range slices.Backward(n.M.InForce()) {
		if signed, ok := step.Body.(meeting.PledgeSigned); ok {
			if u := n.M.Unit(signed.Units[0]); len(signed.Units) == 1 && u != nil && u.Signed {
				p.Then = append(p.Then, n.T(text.HallSignedLast, whole(u.Name)))
			}
			break
		}
	}
	return p
}

// scores are the units with their points, from high to low: a place that several share has a sign.
func (n narrator) scores() Picture {
	p := Picture{State: "scores", About: n.T(text.HallScores)}
	for _, r := range n.M.Ranking() {
		row := Row{Mark: strconv.Itoa(r.Rank), Name: r.Unit.Name, Value: text.Points(n.Lang, r.Total)}
		if r.Tied {
			row.Mark = n.T(text.RankTied, r.Rank)
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// tasks are what earlier meetings left to do, by whom and by when.
func (n narrator) tasks() Picture {
	p := Picture{State: "tasks", About: n.T(text.HallTasks)}
	for i, d := range n.M.Carried() {
		row := Row{
			Mark:  strconv.Itoa(i + 1),
			Name:  tied(d.Text),
			Value: strings.Join(filled(d.Owner, text.DayKept(n.Locale, d.Due)), ", "),
		}
		if d.Done {
			row.Mark, row.Tone = "✓", Good
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// pause is a break: when it ends, and from then on that it has.
func (n narrator) pause() Picture {
	words, left := cmp.Or(n.Choice.Text, n.T(text.HallBreak)), n.Choice.Until.Sub(n.Now)
	switch {
	case n.Choice.Until.IsZero():
		return Picture{State: "break", Words: words}
	case left <= 0:
		return Picture{State: "break", Names: []string{n.T(text.HallBack)}}
	}
	return Picture{
		State: "break", About: words, Names: []string{n.T(text.HallBackAt, n.Hour(n.Choice.Until))},
		Clock: n.T(text.HallMinutesLeft, int((left+time.Minute-1)/time.Minute)),
	}
}
