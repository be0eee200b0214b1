package console_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
)

// After random keys from the secretary, no device shows private text or the
// totals of a sealed vote. The note-taker may see notes on speeches and
// actions.
func TestDevice_ShowsNoSecrets(t *testing.T) {
	t.Parallel()
	keys := story.Keys("1 2 3 4 5 6 7 enter enter enter space + - up down left right tab esc esc " +
		"ctrl+s ctrl+n ctrl+e ctrl+o ctrl+r ctrl+k ctrl+z f2 f4 f5")
	keys = append(keys, storytest.Secret, storytest.Secret, storytest.Secret, "2")
	rapid.Check(t, func(rt *rapid.T) {
		g := storytest.NewWatchedSession(t)
		trail := rapid.SampledFrom([][]string{
			nil,
			{story.Show(ui.AgendaScreen), "space", storytest.Secret},
			{story.Show(ui.SpeakersScreen), "enter", "ctrl+n", storytest.Secret, "ctrl+s"},
			{story.Show(ui.VoteScreen), "enter", "0", "enter", "enter", "5", "enter", "1", "2", "enter", "1", "enter"},
		}).Draw(rt, "begin")
		for _, k := range slices.Concat(trail, rapid.SliceOfN(rapid.SampledFrom(keys), 1, 20).Draw(rt, "keys")) {
			g.Press(k)
		}
		m := g.Backend.Replay(t, story.MeetingID)
		for _, seat := range []string{meeting.CountSeat, meeting.TellerSeat, meeting.NotesSeat} {
			frame := storytest.DeviceViews(t, g.Backend, g.Clock, seat)
			allowed := storytest.IsPublic(m, storytest.Secret) || (seat == meeting.NotesSeat && notesContainSecret(m))
			if strings.Contains(strings.ToLower(frame), storytest.Secret) && !allowed {
				rt.Fatalf("%s sees what was typed\n%s", seat, frame)
			}
			if what := storytest.FindSealedTotal(m, frame); what != "" {
				rt.Fatalf("%s sees %s\n%s", seat, what, frame)
			}
		}
	})
}

// notesContainSecret reports whether secret is in a note on a speech or in an
// action.
func notesContainSecret(m *meeting.Meeting) bool {
	return slices.ContainsFunc(m.Speeches,
		func(s *meeting.Speech) bool { return strings.Contains(s.Note, storytest.Secret) }) ||
		slices.ContainsFunc(m.Actions, func(a *meeting.Action) bool {
			return strings.Contains(a.Text+a.Owner+a.Due+a.By+a.With+a.Origin, storytest.Secret)
		})
}

// The two counts must be independent.
func TestDevice_HidesFirstCountFromSecondTeller(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "a--"))
	const bars = "█"
	if first := storytest.DeviceViews(t, s.Backend, s.Clock, meeting.CountSeat); !strings.Contains(first, bars) {
		t.Errorf("the first teller sees no count\n%s", first)
	}
	again := storytest.DeviceViews(t, s.Backend, s.Clock, meeting.TellerSeat)
	if strings.Contains(again, bars) || !strings.Contains(again, "2/5") {
		t.Errorf("the second teller sees\n%s", again)
	}
}

func TestDevice_ChangesOnlyItsOwnData(t *testing.T) {
	t.Parallel()
	keys := append(slices.Sorted(maps.Keys(teadriver.NamedKeys)), "1", "2", "3", "+", "-", "*", "ctrl+a", "ctrl+e",
		"ctrl+k", "ctrl+l", "ctrl+n", "ctrl+o", "ctrl+p", "ctrl+r", "ctrl+s", "ctrl+t", "ctrl+w", "ctrl+x", "ctrl+y",
		"ctrl+z", "a", "b")
	entered := 0
	rapid.Check(t, func(rt *rapid.T) {
		d, now := story.NewBackend(), &story.Clock{}
		d.Record(t, story.MeetingID, now, append(story.Counting(5, 5, 3, "aa-", "a--"),
			meeting.SpeechQueued{ID: "s1", Speaker: "Thanh tra"},
			meeting.SpeechBegun{Speech: "s1"})...)
		before, saved := len(d.Records[story.MeetingID]), maps.Clone(d.Drafts)
		seat := rapid.SampledFrom([]string{meeting.CountSeat, meeting.TellerSeat, meeting.NotesSeat}).Draw(rt, "seat")
		s := storytest.StartDevice(t, d, now, seat)
		for _, key := range rapid.SliceOfN(rapid.SampledFrom(keys), 20, 60).Draw(rt, "keys") {
			s.Program.Press(key)
		}
		for _, e := range d.Records[story.MeetingID][before:] {
			body, err := meeting.DecodeBody(e)
			entered++
			if err != nil || e.Seat != seat+"/lan" || meeting.MayEnter(seat, body) != nil {
				rt.Fatalf("%s entered %s as %s", seat, e.Kind, e.Seat)
			}
		}
		maps.DeleteFunc(d.Drafts, func(key string, _ []byte) bool { return strings.Contains(key, "/seat/"+seat) })
		if !reflect.DeepEqual(d.Drafts, saved) {
			rt.Fatalf("%s left %q", seat, slices.Collect(maps.Keys(d.Drafts)))
		}
		sideEffects := len(d.Exported) + len(d.Opened) + len(d.Backups) + len(d.Handovers)
		if !reflect.DeepEqual(d.Settings, story.NewBackend().Settings) || sideEffects > 0 {
			rt.Fatalf("%s changed more than the record", seat)
		}
	})
	if seeded.Exhaustive() && entered == 0 {
		t.Error("no event was entered, so nothing was tested")
	}
}

// A teller must not be told to wait for ballot papers that will not come.
func TestDevice_ExplainsCountByTotals(t *testing.T) {
	s := story.Open(t, append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.SecretTotals }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
	storytest.StartDevice(t, s.Backend, s.Clock, meeting.CountSeat).WantText(text.DeviceTotals)
}
