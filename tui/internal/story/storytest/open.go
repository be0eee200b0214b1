package storytest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// OpenEditorIn returns a story that edits the running item of a meeting held in l.
func OpenEditorIn(t *testing.T, l lang.Lang, more ...meeting.Body) *story.Story {
	bodies := story.Begun(5, 5)
	if l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}
	return story.OpenIn(t, l, append(bodies, more...)).Show(ui.AgendaScreen).Press("space")
}

// CreateMeeting creates a meeting of the default type for an organisation, and
// pastes in any members.
func CreateMeeting(s *story.Story, organisation string, members ...string) *meeting.Meeting {
	s.T.Helper()
	s.CreateMeeting(story.Keep, organisation)
	if len(members) > 0 {
		s.Press("f4")
		s.Paste(strings.Join(members, "\n"))
		if s.Press("ctrl+s").AsksForVoters() {
			s.ConfirmRows()
		}
	}
	return LastMeeting(s)
}

// LastMeeting returns the most recently created meeting.
func LastMeeting(s *story.Story) *meeting.Meeting {
	s.T.Helper()
	ids := s.MeetingIDs()
	s.Assert(len(ids) > 0, "no meeting was made")
	return s.Backend.Replay(s.T, ids[len(ids)-1])
}

// ClosedPage returns a closed meeting that had no agenda. It has three headings, the
// five members of story.Committee, and two open actions.
func ClosedPage() []meeting.Body {
	created := story.Committee(5)[0].(meeting.Created)
	created.Items, created.Elections, created.Guests = nil, nil, nil
	created.Info.Settings.Every, created.Info.Pledge, created.Info.Title = meeting.Monthly, "", "Committee meeting"
	events := meeting.NewMeetingEvents(created.Setup, meeting.ConciseMinutes, meeting.AgendaLeftOpen{Item: "start"})
	events = append(events, meeting.ItemBegun{Item: "start"})
	for i, heading := range []string{"Water", "Rents", "Spring tidy"} {
		item := meeting.NewItem{ID: story.ItemID(i), Name: heading, Type: meeting.Other}
		events = append(events, meeting.ItemInserted{NewItem: item})
	}
	return append(events, CarriedActions("book the hall", "renew the insurance"), meeting.Closed{Draft: true})
}

// CreateNext creates the meeting after the open one, which must have closed. See
// [KeepAgenda] for start.
func CreateNext(s *story.Story, l lang.Lang, start string) {
	s.Find(text.AfterName.Label[l])
	KeepAgenda(s, start).Press("ctrl+s")
}

// HoldNextPage creates the meeting after ClosedPage, to be held now.
func HoldNextPage(t *testing.T) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, ClosedPage())
	s.Advance(28 * 24 * time.Hour)
	CreateNext(s, lang.English, s.Now().UTC().Format("15:04 2/1/2006"))
	return s
}

// TypeOnEmptyPage starts a meeting with an empty page, and types lines on it.
func TypeOnEmptyPage(t testing.TB, l lang.Lang, lines ...string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, l, nil).Press("ctrl+n")
	s.Type(strings.Join(lines, "\n"))
	return s
}

// InCommittee opens an English meeting of five people at its first item.
func InCommittee(tb testing.TB, more ...meeting.Body) *story.Story {
	tb.Helper()
	return story.OpenIn(tb, lang.English, append(story.Committee(5), more...))
}

// OpenUnasked opens a planned meeting whose projector question has not been
// answered. stored is the last answer in the database.
func OpenUnasked(t *testing.T, stored string, options ...func(*tui.Options)) *story.Story {
	t.Helper()
	s := story.Open(t, story.Created(5))
	s.Backend.Drafts[story.MeetingID+"/introduced"] = []byte("0")
	s.Backend.Settings["one-screen"] = []byte(stored)
	s.Restart(options...)
	return s
}

// OpenShowingWriting opens a mirrored meeting whose audience may read the editors.
func OpenShowingWriting(t *testing.T, bodies []meeting.Body) *story.Story {
	t.Helper()
	s := story.OpenMirrored(t, bodies)
	s.Find(text.WritingShow.Label[lang.Vietnamese])
	return s
}

// PlannedCommittee opens an English meeting that has not begun, and pastes its
// agenda.
func PlannedCommittee(t *testing.T, agenda string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Paste(agenda)
	return s.Press("ctrl+s", "home")
}

// OpenBoardOfSix opens a meeting of six people in language l, at its second
// item. All are present, and the quorum is half.
func OpenBoardOfSix(t *testing.T, l meeting.Language) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Begun(6, 6), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Info.Quorum, s.Info.Locale = true, tally.Fraction{Num: 1, Den: 2},
			meeting.LocaleAt(l,
				story.StartTime.In(meeting.Zone))
		for i, name := range []string{"Ann Abbot", "Ben Brook", "Cara Cole", "Dan Ellis", "Eve Ford", "Fay Grant"} {
			s.Units[i].Name, s.Units[i].Representative = name, meeting.Person{}
		}
	})
	s := story.Open(t, bodies)
	s.WaitMinutes(5)
	s.Show(ui.AgendaScreen).FinishItem().Press("enter")
	s.WaitMinutes(5)
	return s
}

// OpenOfType opens a new meeting of the standard type with the given key, and
// pastes its member list.
func OpenOfType(t *testing.T, l lang.Lang, key string, members ...string) *story.Story {
	t.Helper()
	kind, last := meeting.TemplateOf(key, meeting.TemplatesIn(l, nil, story.StartTime)), 0
	setup := kind.For("Đèn Đom Đóm").Setup(2020, story.StartTime, func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})
	s := story.OpenIn(t, l, meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.InitialEvents()...))
	s.Show(ui.AttendanceScreen)
	s.Find(s.M().Info.Settings.Substitute(l, text.MembersList.Label))
	s.Paste(strings.Join(members, "\n"))
	s.Press("ctrl+s")
	if m := s.M(); len(m.Units) == 0 && !m.Info.Settings.Persons &&
		strings.Contains(s.Screen(), text.RosterOfPeople[l]) {
		s.Press("p").ConfirmRows() // the members remain organisations, as the type has them
	} else if s.AsksForVoters() {
		s.ConfirmRows()
	}
	return s
}
