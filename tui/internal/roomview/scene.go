package roomview

import (
	"slices"
	"time"

	"thuky/meeting"
)

// Kind is what a scene is about.
type Kind string

// The kinds of scenes.
const (
	Slide      Kind = "slide"      // the conference's title
	Item       Kind = "item"       // the running item
	Roll       Kind = "roll"       // who is here, the quorum
	Speaker    Kind = "speaker"    // who speaks, the clock
	Candidates Kind = "candidates" // who stands for a title
	Count      Kind = "count"      // a round being counted
	Result     Kind = "result"     // a declared round: who won
	Table      Kind = "table"      // the same with its arithmetic
	Decision   Kind = "decision"
	Pledge     Kind = "pledge"
	Scores     Kind = "scores"  // the units with their points, from high to low
	Message    Kind = "message" // a text of the secretary's
	Tasks      Kind = "tasks"   // what earlier meetings left to do
	Break      Kind = "break"   // until a time
)

// Scene names what the hall looks at: its kind, and the thing it is about where there are several.
type Scene struct {
	Kind Kind       `json:"kind"`
	ID   meeting.ID `json:"id,omitempty"`
}

// Choice is what the secretary has chosen for the hall. It is no part of the record. The zero Choice follows the meeting.
type Choice struct {
	Scene  Scene     `json:"scene"`            // pinned; without a kind the meeting is followed
	Read   int       `json:"read,omitempty"`   // of a result: so many winners have been read out; 0, or more than there are: all of them
	Text   string    `json:"text,omitempty"`   // of a message, or of a break
	Until  time.Time `json:"until"`            // the end of a break
	After  uint64    `json:"after,omitempty"`  // the event after which it was chosen: what passes ends with the next thing for the hall to see
	Over   Scene     `json:"over,omitzero"`    // what the meeting had come to when it was chosen
	Hidden bool      `json:"hidden,omitempty"` // the title slide stands before all else
}

// Choose is a scene that is chosen now.
func Choose(m *meeting.Meeting, p Scene) Choice {
	return Choice{Scene: p, After: m.Head().Seq, Over: Follow(m)}
}

// Shown is the scene the hall sees of a meeting: the one chosen, as long as there is still such a thing, or the one the
// meeting has come to.
func (c Choice) Shown(m *meeting.Meeting) Scene {
	if c.Hidden {
		return Scene{Kind: Slide}
	}
	next, since := follow(m)
	switch {
	case c.Scene.Kind == "" || !exists(m, c.Scene):
		return next
	case since > c.After && (c.passes() || next != c.Over && next.Clears()):
		// What holds the hall's eyes and has begun since comes before what was chosen and forgotten.
		return next
	}
	return c.Scene
}

// passes reports whether what was chosen ends with the next thing there is to see: a message, a break, names that are read out
// or their table.
func (c Choice) passes() bool {
	return slices.Contains([]Kind{Message, Break, Table}, c.Scene.Kind) || c.Read > 0
}

// Clears reports whether a scene holds the hall's eyes: a clock, a count or a result. Where there is one screen only, it
// is given to them.
func (p Scene) Clears() bool { return slices.Contains([]Kind{Speaker, Count, Result, Table}, p.Kind) }

// Follow is the scene a meeting has come to: what happened last in sight of the hall. Who has the floor comes before
// all; what happened meanwhile is seen once the speech has ended. A count that goes on in another room, while other items
// run, is not shown.
func Follow(m *meeting.Meeting) Scene {
	s, _ := follow(m)
	return s
}

// follow is Follow, with the number of the event that has led there; 0 for none.
func follow(m *meeting.Meeting) (s Scene, since uint64) {
	speaking := m.Speaking()
	var ended uint64 // the event that ended the last speech, while what happened during it is looked through
	begun := 0       // how often that speech was begun: anew after each pause
	for _, step := range slices.Backward(m.InForce()) {
		seq := step.Event.Seq
		switch b := step.Body.(type) {
		case meeting.Closed:
			return Scene{Kind: Slide}, seq
		case meeting.SpeechBegun:
			switch {
			case speaking != nil:
				return Scene{Speaker, speaking.ID}, seq
			case begun == 1: // nothing was to be seen meanwhile
				return itemScene(m), ended
			}
			begun--
		case meeting.SpeechEnded:
			if ended = max(ended, seq); speaking == nil {
				begun = spans(m, b.Speech)
			}
		}
		if speaking != nil {
			continue
		}
		if s, ok := sceneOf(m, step.Body); ok {
			return s, max(seq, ended)
		}
	}
	return Scene{Kind: Slide}, ended
}

// spans is how often a speech was begun.
func spans(m *meeting.Meeting, speech meeting.ID) int {
	at := slices.IndexFunc(m.Speeches, func(s *meeting.Speech) bool { return s.ID == speech })
	return len(m.Speeches[at].Spans)
}

// sceneOf is the scene that something leads to; ok is false for what the hall sees nothing of. Whatever is about a round, a
// new decision or the candidates of a title shows these: only other kinds of events need a line of their own.
func sceneOf(m *meeting.Meeting, b meeting.Body) (s Scene, ok bool) {
	switch b.(type) {
	case meeting.ItemBegun, meeting.ItemFinished:
		return itemScene(m), true
	case meeting.UnitsMarked, meeting.MembershipChanged:
		it := m.RunningItem()
		return Scene{Kind: Roll}, it != nil && it.Part == meeting.RollCall && !voting(m, it)
	case meeting.PledgeSigned:
		return Scene{Kind: Pledge}, true
	case meeting.MoversCorrected:
		return Scene{}, false
	}
	if r := m.RoundOf(b); r != nil {
		return round(m, r)
	}
	if d := m.DecisionOf(b); d != nil {
		return decision(m, d.ID)
	}
	if t := m.TitleOf(b); t != nil {
		return Scene{Candidates, t.ID}, true
	}
	return Scene{}, false
}

// voting reports whether a vote of an item is open: it stays in sight, whoever comes or leaves.
func voting(m *meeting.Meeting, it *meeting.Item) bool {
	return slices.ContainsFunc(m.OpenRounds(), func(r *meeting.Round) bool { return r.Item == it.ID })
}

// itemScene is the running item, or the title slide between items.
func itemScene(m *meeting.Meeting) Scene {
	it := m.RunningItem()
	switch {
	case it == nil:
		return Scene{Kind: Slide}
	case it.Part == meeting.Scores && len(m.Ranking()) > 0:
		return Scene{Kind: Scores}
	case it.Part == meeting.FollowUp && len(m.Carried()) > 0:
		return Scene{Kind: Tasks}
	}
	return Scene{Kind: Item}
}

// round is the count of a round, or its result; what runs where it was given up or its result was declared void.
func round(m *meeting.Meeting, r *meeting.Round) (Scene, bool) {
	switch r.State {
	case meeting.Void, meeting.Dropped, meeting.PutOff, meeting.Divided:
		return itemScene(m), true
	case meeting.Declared:
		return Scene{Result, r.ID}, true
	}
	it, open := m.RunningItem(), m.Piles()
	for _, x := range open { // of several that are counted at once the newest, whoever enters a paper
		if x.Item == r.Item && x.Title != "" && r.Title != "" {
			r = x
		}
	}
	return Scene{Count, r.ID}, it == nil || it.ID == r.Item
}

func decision(m *meeting.Meeting, id meeting.ID) (Scene, bool) {
	d := m.Decision(id)
	return Scene{Decision, id}, d != nil && d.Struck == ""
}

// exists reports whether what a scene is about is there, and in the state it shows: an undo may have taken it back.
func exists(m *meeting.Meeting, s Scene) bool {
	switch s.Kind {
	case Item:
		return m.RunningItem() != nil
	case Speaker:
		return m.Speaking() != nil
	case Scores:
		return len(m.Ranking()) > 0
	case Tasks:
		return len(m.Carried()) > 0
	case Candidates:
		return m.Title(s.ID) != nil
	case Count:
		r := m.Round(s.ID)
		return r != nil && r.State == meeting.Open
	case Result, Table:
		r := m.Round(s.ID)
		return r != nil && r.State == meeting.Declared
	case Decision:
		_, ok := decision(m, s.ID)
		return ok
	}
	return true
}

// Scenes lists what of a meeting can be shown to the hall, in the order in which it is looked for.
func Scenes(m *meeting.Meeting) []Scene {
	out := []Scene{{Kind: Slide}}
	if m.RunningItem() != nil {
		out = append(out, Scene{Kind: Item})
	}
	out = append(out, Scene{Kind: Roll})
	if m.Speaking() != nil {
		out = append(out, Scene{Kind: Speaker})
	}
	if len(m.Ranking()) > 0 {
		out = append(out, Scene{Kind: Scores})
	}
	if len(m.Carried()) > 0 {
		out = append(out, Scene{Kind: Tasks})
	}
	for _, t := range m.Titles {
		out = append(out, Scene{Candidates, t.ID})
	}
	for _, r := range m.Rounds {
		switch r.State {
		case meeting.Open:
			if m.Pile(r).ID == r.ID {
				out = append(out, Scene{Count, r.ID})
			}
		case meeting.Declared:
			out = append(out, Scene{Result, r.ID})
			if len(Winners(r)) > 0 {
				out = append(out, Scene{Table, r.ID})
			}
		}
	}
	for _, d := range m.Decisions {
		if d.Struck == "" && d.Round == "" {
			out = append(out, Scene{Decision, d.ID})
		}
	}
	if m.About(meeting.Pledging) {
		out = append(out, Scene{Kind: Pledge})
	}
	return out
}
