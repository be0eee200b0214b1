package roomview

import (
	"encoding/json"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// Notice is what the hall is told besides the record.
type Notice struct {
	Choice
	Sight     Sight      `json:"sight,omitempty"`
	Now       time.Time  `json:"now"`  // by the meeting's clock
	At        time.Time  `json:"at"`   // the time of day at that moment
	Lang      string     `json:"lang"` // the meeting's
	Theme     theme.Name `json:"theme,omitempty"`
	Rehearsal bool       `json:"rehearsal,omitempty"`
	Tried     string     `json:"tried,omitempty"` // what a rehearsal has made of the meeting: its events, encoded, a line each
}

// News is one thing that the hall is told.
type News struct {
	Fresh bool            // what was told before is of another record: all comes anew
	Event meeting.Event   // one more event; the zero Event where there is none
	View  json.RawMessage // a Notice; nil where there is none
}

// Feed brings the news of the running program, in order, and waits for them: while that program does not answer, the hall keeps what
// it sees. again asks for the whole record anew. It ends with an error when there will be no more.
type Feed func(again bool) (News, error)

// Follower keeps up with the running program, for a window or a page of the hall's.
type Follower struct {
	Told   Notice
	record meeting.Meeting
	m      *meeting.Meeting // what a rehearsal has made of the record; nil where that itself is shown
	tried  string           // by that rehearsal
}

// Learn takes one piece of news in. Where an event cannot be applied, what is shown stays, and the record is to be asked for again.
func (f *Follower) Learn(news News) (again bool) {
	if news.Fresh {
		f.record, f.m, f.Told.Choice, f.Told.Tried = meeting.Meeting{}, nil, Choice{}, ""
	}
	if news.Event.Seq > 0 {
		again = f.record.Apply(news.Event) != nil
	}
	var told Notice
	if news.View != nil && json.Unmarshal(news.View, &told) == nil { // one of a later version is passed over
		f.Told = told
	}
	f.try(f.Told.Tried)
	return again
}

// try shows what a rehearsal has made of the meeting; the record where there is none, or it does not follow from that.
func (f *Follower) try(tried string) {
	more, goesOn := strings.CutPrefix(tried, f.tried)
	if f.tried = tried; tried == "" {
		f.m = nil
		return
	}
	if !goesOn || f.m == nil {
		more = tried
		events := make([]meeting.Event, 0, len(f.record.Trail()))
		for _, s := range f.record.Trail() {
			events = append(events, s.Event)
		}
		f.m, _ = meeting.Fold(events) // they have been folded before
	}
	for line := range strings.Lines(more) {
		e, err := meeting.DecodeEvent([]byte(strings.TrimSuffix(line, "\n")))
		if err != nil || f.m.Apply(e) != nil {
			f.m = nil
			return
		}
	}
}

// State is what the picture is made of at a time of day. The program has told how the meeting's clock stands to that.
func (f *Follower) State(now time.Time) State {
	s := State{M: f.m, Choice: f.Told.Choice, Sight: f.Told.Sight, Now: now, Rehearsal: f.Told.Rehearsal}
	if s.M == nil {
		s.M = &f.record
	}
	if !f.Told.At.IsZero() {
		s.Now = f.Told.Now.Add(now.Sub(f.Told.At))
	}
	if last := s.M.Head().At; s.Now.Before(last) {
		s.Now = last
	}
	return s
}

// Lang is the language that the program has told, until then another.
func (f *Follower) Lang(until lang.Lang) lang.Lang {
	if l, ok := lang.Parse(f.Told.Lang); ok {
		return l
	}
	return until
}

// Picture is what the hall sees at a time of day, or that the program is waited for.
func (f *Follower) Picture(l lang.Lang, now time.Time) Picture {
	if f.record.Head().Seq == 0 {
		return Picture{State: "waiting", Then: []string{text.HallGone.In(l)}}
	}
	return Describe(l, f.State(now))
}
