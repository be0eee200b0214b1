package command

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// menuPath matches the place of a command in the menu, as the manuals write it. Its
// groups are the menu's group, which is empty on the first page, and the command.
var menuPath = regexp.MustCompile("`F2` › (?:([^›*\n]+) › )?\\*([^*\n]+)\\*")

func TestManuals_MenuPathsExist(t *testing.T) {
	t.Parallel()
	pages, _ := readManuals(t)
	english, vietnamese := menuPaths(t, lang.English), menuPaths(t, lang.Vietnamese)
	for file, page := range pages {
		exists := english
		if strings.Contains(filepath.ToSlash(file), "/docs/vi/") {
			exists = vietnamese
		}
		paths := menuPath.FindAllStringSubmatch(page, -1)
		if len(paths) != strings.Count(page, "`F2` ›") {
			t.Errorf("%s: a path is malformed, or broken across lines", file)
		}
		for _, path := range paths {
			if !exists[menuPlace{path[1], path[2]}] {
				t.Errorf("%s: the menu has no %s", file, path[0])
			}
		}
	}
}

// A menuPlace is a command's group and name.
type menuPlace struct{ group, name string }

// menuPaths returns the places of the commands in a range of states. A name ends
// before any colon, as it does in the manuals.
func menuPaths(t *testing.T, l lang.Lang) map[menuPlace]bool {
	t.Helper()
	places := map[menuPlace]bool{}
	for _, s := range menuStates(t, l) {
		for _, e := range s.App.Controls().Menu() {
			name, _, _ := strings.Cut(e.Name, ":")
			if e.Parent == "" {
				places[menuPlace{e.Group, name}] = true
			}
		}
	}
	for _, events := range [][]meeting.Body{nil, story.Created(5)} {
		for _, name := range story.OpenIn(t, l, events).Press("f2").Listed() {
			name, _, _ = strings.Cut(name, ":")
			places[menuPlace{"", name}] = true
		}
	}
	for _, label := range []lang.Text{text.RemoteName.Label, text.RemoteEnd.Label} { // an optional feature adds these
		places[menuPlace{text.MenuProjector[l], name.Capitalise(label[l])}] = true
	}
	return places
}

// menuStates returns stories that together offer every command that the manuals name.
func menuStates(t *testing.T, l lang.Lang) []*story.Story {
	t.Helper()
	open := func(events []meeting.Body, keys ...string) *story.Story {
		withRoom := func(o *tui.Options) { o.RoomPublisher = &story.RoomRecorder{Open: true} }
		return story.OpenIn(t, l, events, withRoom).Press(keys...)
	}
	ofType := func(key, member string) *story.Story {
		s := storytest.OpenOfType(t, lang.Vietnamese, key, member)
		if l != lang.Vietnamese {
			s.Press("ctrl+l")
		}
		return s
	}
	asElections := func(s *meeting.Setup) {
		s.Elections[0].Office, s.Elections[1].Office, s.Elections[1].From = meeting.DeputyOffice, meeting.HeadOffice, ""
	}
	counted := story.WithSetup(story.Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "a--"), asElections)
	motion := meeting.RoundOpened{ID: "m", Question: "Abc", Rule: story.HandsRule()}
	closedPage := storytest.TypeOnEmptyPage(t, l, "Abc.").Press("f4", "enter", "Abc", "enter")
	return []*story.Story{
		story.OpenIn(t, l, storytest.ClosedPage(), story.StartAtHome).Press("tab"),
		story.OpenIn(t, l, storytest.ClosedPage(), story.StartAtHome),
		open(storytest.ClosedPage()),
		closedPage.Choose(text.AfterName).Press("f4", "f4", "2021-01-15", "f4"),
		storytest.TypeOnEmptyPage(t, l, "Action: Ben to ring.", "Abc").Press("up"),
		open(story.Created(5)),
		open(append(story.Created(5), meeting.BusinessPlaced{Replace: true}), story.Show(ui.AgendaScreen), "end"),
		open(story.Created(5), story.Show(ui.AgendaScreen), "space"),
		open([]meeting.Body{meeting.Created{Setup: demo.Conference(l).Setup()}}),
		open(story.SpeakersQueued()),
		open(story.WithScores(story.Nominated(5, 5, 3))),
		open(story.WithSetup(storytest.OpenNominations(3), asElections)),
		open(story.Counting(5, 5, 3), story.Show(ui.VoteScreen), "enter"),
		open(counted, story.Show(ui.VoteScreen), "enter"),
		open(counted, story.Show(ui.VoteScreen), "enter", "ctrl+r", "enter", "ctrl+y"),
		open(append(storytest.MeetingOfFlatOwners(meeting.RoundDown), motion), story.Show(ui.VoteScreen), "end",
			"enter"),
		open(storytest.MeetingOfFlatOwners(meeting.RoundDown), "f5", "Abc", "f4", "enter", "enter", "9",
			story.Sign("-")),
		open(story.Begun(5, 5), "f5", "Abc", "f5", "=", "f4", "f4", story.Show(ui.VoteScreen), "end"),
		open(append(storytest.AtReport(), storytest.SecondItemHidden)),
		ofType("co-dong", "Ann Reed | 10"),
		ofType("xep-loai", "Ann Reed").Show(ui.NominationsScreen).Press("ctrl+a"),
	}
}

// followMenuPath opens the menu, and runs the command at path with the arrows and Enter.
func (s *secretary) followMenuPath(path string) {
	s.t.Helper()
	place := menuPath.FindStringSubmatch(path)
	s.press("f2")
	for _, label := range []string{place[1] + " ›", place[2]} {
		rows := s.app.Controls().Dialog().(*dialog.Pick).Listed()
		row := slices.IndexFunc(rows, func(o dialog.Option) bool { return o.Label == label })
		if row < 0 {
			s.t.Fatalf("the menu has no %s:\n%s", path, s.term.Screen())
		}
		s.press(append(slices.Repeat([]string{"down"}, row), "enter")...)
	}
}
