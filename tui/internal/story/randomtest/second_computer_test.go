package randomtest

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
)

// A computer is one of those that share a record. It implements [tui.Peers], and
// [tui.Backend] with IDs of its own.
type computer struct {
	*story.Backend
	name string
}

func (c computer) Machine() string { return c.name }

func (computer) Notices() []error { return nil }

func (computer) Behind() time.Duration { return 0 }

func (c computer) NewID() meeting.ID {
	return meeting.ID(fmt.Sprint(c.name, c.EventCount(), c.Backend.NewID()))
}

func (c computer) Follow(ctx context.Context, id string, after uint64) func() ([]meeting.Event, error) {
	return func() ([]meeting.Event, error) {
		events := c.Records[id][after:]
		if len(events) == 0 && ctx.Err() == nil {
			panic(teadriver.ErrWouldBlock)
		}
		after += uint64(len(events))
		return events, ctx.Err()
	}
}

// startCopy starts the program on another computer, which has no projector, a copy of
// the record and only the drafts with the given keys. The returned session has no model.
func (s *session) startCopy(name string, draftKeys ...string) *session {
	c := computer{s.Backend.Clone(), name}
	maps.DeleteFunc(c.Drafts, func(key string, _ []byte) bool {
		key = strings.TrimPrefix(key, story.MeetingID+"/")
		return key != "introduced" && !slices.Contains(draftKeys, key)
	})
	other := &session{
		Story: &story.Story{T: s.T, Backend: c.Backend, Clock: new(*s.Clock)}, dice: s.dice, seed: s.seed,
		plan: s.plan, covered: s.covered, reported: s.reported, record: &meeting.Meeting{},
		trail: append(s.trail[:len(s.trail):len(s.trail)], "(on "+c.name+")"),
	}
	other.plan.projector, c.Settings["one-screen"] = noProjector, []byte(noProjector)
	other.Run(c, tui.Options{Now: other.Now, Theme: "dark", MeetingID: story.MeetingID, Lang: lang.English, Peers: c})
	return other
}

// onSecondComputer calls edit, which opens the editor, on a computer that has the
// record but none of the drafts. It delivers the events that the edit records.
func (s *session) onSecondComputer(edit func(other *session)) {
	other := s.startCopy("laptop")
	edit(other)
	other.press("esc")
	events := other.Backend.Records[story.MeetingID][s.Backend.EventCount():]
	s.send(input{events: events, after: other.Elapsed - s.Elapsed})
}

func (s *session) shareEditing() bool {
	return s.plan.shared && lineMove((*session).editOnBothComputers)(s)
}

// editOnBothComputers retypes l, while a second computer adds, retypes or deletes a
// line. That line may be l, in which case both versions must stay.
func (s *session) editOnBothComputers(l *pageLine) {
	mine, recorded := s.newVersion(l), filter(s.lines, func(l *pageLine) bool { return l.saved })
	s.retypeMarker(mine)
	if len(recorded) == 0 || s.chance(35) {
		s.addLineOnSecondComputer(l.item)
	} else {
		theirs := oneOf(s.dice, recorded...)
		if l.saved && s.chance(30) {
			theirs = l
		}
		deletes := s.chance(30)
		s.changeLineOnSecondComputer(theirs, deletes)
		mine.isText = mine.isText || (theirs == l && !deletes) // only one version is the fact
	}
	s.removeLine(l)
	s.addLine(mine)
}

func (s *session) addLineOnSecondComputer(item int) {
	added := s.newLine(item, label.Action, label.Decision)
	s.onSecondComputer(func(other *session) {
		other.goToNewLine(item)
		other.write("%s", s.textOf(added))
	})
	s.addLine(added)
}

// changeLineOnSecondComputer retypes or deletes l.
func (s *session) changeLineOnSecondComputer(l *pageLine, deletes bool) {
	s.onSecondComputer(func(other *session) {
		other.goToLine(l)
		if deletes {
			other.press("ctrl+u")
			return
		}
		edited := s.newVersion(l)
		other.retypeMarker(edited)
		s.addLine(edited)
	})
	s.removeLine(l)
}
