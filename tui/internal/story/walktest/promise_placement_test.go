package walktest_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// checkPlacement checks that text, motions and elections go under the item that the screen names.
func (v visit) checkPlacement(t *testing.T, spots []spot) {
	if !v.again(t).App.Controls().TakesMinutes() {
		return
	}
	if !v.isForm { // the line is the same at every row
		spots = spots[:1]
	}

	for _, p := range spots {
		checkRemark(v.at(t, p))
	}
	walk(t, route{scenario: v.scenario}, func(w *walker) { // other tests report its faults
		v.follow(w)
		w.answerUnderNamedItem(t)
	})
}

// checkRemark types a remark, unless the focus would keep it. It checks that the screen names the
// place that has taken it, or else that the remark is still on screen.
func checkRemark(s *story.Story) {
	const remark = "Quokka offered his brushes."
	if _, hasLine := dialog.LineOf(top(s), false); !hasLine {
		return
	}

	m := storytest.LastMeeting(s.Press(remark, "enter"))
	under := itemsWith(m, remark)
	if !strings.Contains(recorded(s), remark) {
		s.Assert(strings.Contains(entered(s)+s.App.Controls().Gathered(), remark), "the remark is lost")
		return
	}

	f := s.App.Controls().Frame()
	names := func(place lang.Text, args ...any) bool {
		return strings.Contains(s.Screen(), f.T(text.LineWritten, f.T(place, args...)))
	}
	isSecret := len(under) == 1 && m.OutermostConfidentialItem(under[0].ID) != nil
	switch {
	case isSecret || names(text.TypingConfidential):
		s.Assert(isSecret && names(text.TypingConfidential), "the screen is wrong about whether the remark is public")
	case names(text.TypingSpeech):
		s.Assert(strings.Contains(m.Speaking().Note, remark), "the speech's note lacks the remark")
	case names(text.TypingDirections):
		hasRemark := func(a *meeting.Action) bool { return strings.Contains(a.Text, remark) }
		awaitsAnswer := len(under) == 1 && m.ItemHas(under[0], meeting.Directing)
		s.Assert(awaitsAnswer || slices.ContainsFunc(m.Actions, hasRemark), "the directions lack the remark")
	case len(under) == 1 && text.ItemNumber(m, under[0]) != "":
		number := text.ItemNumber(m, under[0])
		s.Assert(names(text.TypingItem, number), "the screen does not name item %s", number)
	default:
		s.Assert(names(text.TypingMinutes), "the screen names an item that lacks the remark")
	}
}

// itemsWith returns the items of m whose text has words.
func itemsWith(m *meeting.Meeting, words string) []*meeting.Item {
	lacks := func(it *meeting.Item) bool { return !strings.Contains(m.ItemText(it), words) }
	return slices.DeleteFunc(slices.Clone(m.Items), lacks)
}

// business maps each motion, election, decision and action of m, and the text of each item, to that item.
func business(m *meeting.Meeting) map[string]meeting.ID {
	items := map[string]meeting.ID{}
	for _, r := range m.Rounds {
		if r.IsMotion() {
			items["the motion "+string(r.ID)] = r.Item
		}
	}
	for _, e := range m.Elections {
		items["the election "+string(e.ID)] = m.ItemForElection(e.ID)
	}
	for _, d := range m.Decisions {
		items["the decision "+string(d.ID)] = d.Item
	}
	for _, a := range m.Actions {
		items["the action "+string(a.ID)] = a.Item
	}
	for _, it := range m.Items {
		if words := m.ItemText(it); words != "" {
			items["the text "+words] = it.ID
		}
	}
	return items
}

// answerUnderNamedItem answers dialogs until something is recorded, and returns their text and the new
// business. It fails if the item of that business is named neither in one of those dialogs, nor in the
// header, nor by the selection.
func (w *walker) answerUnderNamedItem(t *testing.T) (boxes string, added map[string]meeting.ID) {
	const mostAnswers = 4
	before, record, meetings := storytest.LastMeeting(w.Story), recorded(w.Story), w.MeetingIDs()
	header, _, _ := strings.Cut(w.Screen(), "\n")
	selected := w.controls().Selected()
	for n := 0; n < mostAnswers && top(w.Story) != nil && recorded(w.Story) == record; n++ {
		if _, listsItems := w.dialog().(*dialog.Pick); !listsItems { // of a picker, only the chosen row counts
			boxes += ansi.Strip(drawing(w.Story))
		}
		w.chosen = ""
		w.answerOnce(w.dialog(), true)
		boxes += w.chosen
	}
	if !slices.Equal(w.MeetingIDs(), meetings) {
		return boxes, nil
	}

	added, known := business(storytest.LastMeeting(w.Story)), business(before)
	maps.DeleteFunc(added, func(name string, item meeting.ID) bool {
		_, isOld := known[name]
		return isOld || before.Item(item) == nil
	})
	for name, id := range added {
		item := before.Item(id).Name
		if !strings.Contains(boxes+header, story.Truncate(item, 12)) && !slices.Contains(selected, id) {
			t.Errorf("%s goes under %q, which the screen has not named\n%s\n%s", name, item, header, boxes)
		}
	}
	return boxes, added
}

// typedAhead returns a committee whose secretary has just typed under its second item, which has not begun.
func typedAhead(keys ...string) scenario {
	typed := []string{"Noted.", "enter", "down", "down", "It leaks.", "enter"}
	return inEnglish("typed-ahead", story.Committee(5), append(typed, keys...)...)
}

func TestEveryCommand_AsksForItemOfBusinessAfterTypingAhead(t *testing.T) {
	names := []string{name.Capitalise(text.MotionOpen.Label[lang.English])}
	if seeded.Exhaustive() {
		walk(t, route{scenario: typedAhead()}, func(w *walker) { names = story.CommandNames(w.EnabledCommands()) })
	}

	asked := 0
	for _, name := range names {
		walk(t, route{scenario: typedAhead()}, func(w *walker) {
			w.chooseFromMenu(name)
			if top(w.Story) == nil {
				return
			}

			boxes, added := w.answerUnderNamedItem(t)
			for business, item := range added {
				switch {
				case !strings.HasPrefix(business, "the motion") && !strings.HasPrefix(business, "the election"):
				case shows(boxes, text.AskWhichItem):
					asked++
				case item != story.ItemID(2):
					t.Errorf("%q adds %s to another item, without asking\n%s", name, business, boxes)
				}
			}
		})
	}
	if asked == 0 {
		t.Errorf("none of %q has asked for an item", names)
	}
}
