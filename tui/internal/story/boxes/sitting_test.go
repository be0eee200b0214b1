package boxes_test

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestMain(m *testing.M) { os.Exit(fixture.RunIsolated(m)) }

// tableRows returns the cells of each row in the named file of testdata. Each row has at least four.
func tableRows(t testing.TB, file string) (rows [][]string) {
	t.Helper()
	table, err := os.ReadFile(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}

	for _, row := range ui.NonBlankLines(string(table)) {
		if !strings.HasPrefix(row, "#") {
			rows = append(rows, slice.Map(strings.Split(row+"|||", "|"), strings.TrimSpace))
		}
	}
	return rows
}

// A memberList is one list of testdata/lists.txt, or a CSV file of testdata/guesses.
type memberList struct {
	lang    lang.Lang
	key     string // of the meeting type
	members [][]string
}

func listNamed(t testing.TB, wanted string) (list memberList) {
	t.Helper()
	if strings.HasSuffix(wanted, ".csv") {
		return guessList(t, wanted)
	}

	current := ""
	for _, row := range tableRows(t, "lists.txt") {
		words := strings.Fields(row[0])
		switch {
		case words[0] == "list":
			current = words[1]
			if current == wanted {
				list.key = words[3]
				list.lang = map[string]lang.Lang{"en": lang.English, "vi": lang.Vietnamese}[words[2]]
			}
		case current == wanted:
			list.members = append(list.members, row)
		}
	}
	return list
}

// A sitting is a meeting at its second item, whose events each story replays.
type sitting struct{ *storytest.Sitting }

// sittings holds a function that returns the meeting for each list and heading that a test has asked for.
var sittings sync.Map

// newSitting returns a meeting of the named list. Its second item has the given heading, and has begun.
// Everybody is present.
func newSitting(t *testing.T, listName string, heading lang.Text) sitting {
	t.Helper()
	build, _ := sittings.LoadOrStore(listName+heading[0], sync.OnceValue(func() *meeting.Meeting {
		list := listNamed(t, listName)
		first, last := lang.Text{"1. Khai mạc", "1. Welcome"}, lang.Text{"3. Việc khác", "3. Questions"}
		agenda := []string{first[list.lang], "2. " + heading[list.lang], last[list.lang]}
		return storytest.PasteAgendaFor(t, list.lang, list.key, list.addTo, agenda...).Begin(1, 2).M
	}))

	h := &storytest.Sitting{T: t, M: build.(func() *meeting.Meeting)()}
	return sitting{h.Copy()}
}

// addTo adds the members of l to setup, and makes the first two its chair and its secretary.
func (l memberList) addTo(setup *meeting.Setup) {
	for i, row := range l.members {
		u := meeting.NewUnit{ID: story.MemberID(i + 1), Name: row[0]}
		if setup.Info.Settings.Persons {
			u.Representative.Office = row[1]
		} else {
			u.Representative.Name = row[1]
		}
		setup.Units = append(setup.Units, u)
	}

	for i, role := range []meeting.Role{meeting.Chair, meeting.Secretary} {
		person := meeting.Person{Name: []string{"Lê Văn Ổi", "Tạ Thị Mít"}[i]}
		if setup.Info.Settings.Persons {
			person.Name = l.members[i][0]
		}
		setup.Officers = append(setup.Officers, meeting.Officer{ID: meeting.ID(role), Role: role, Person: person})
	}
}

var (
	electionItem = lang.Text{"Bình xét Giấy khen (02 suất)", "Election of Treasurer"}
	debateItem   = lang.Text{"Sân trường", "Garden"}
)

// open starts the program on h in the meeting's language, in a window of 80 by 24 cells.
func (h sitting) open() *story.Story {
	h.T.Helper()
	s := h.Open()
	s.Restart(func(o *tui.Options) { o.Lang = h.M.Info.Locale.Lang() })
	return s
}

// typeLines types each line, and ends it with Enter.
func typeLines(s *story.Story, lines ...string) *story.Story {
	s.T.Helper()
	for _, line := range lines {
		s.Type(line)
		s.Press("enter")
	}
	return s
}

// typedLines returns the lines that the secretary has typed under the second item.
func typedLines(s *story.Story) []string { return ui.NonBlankLines(s.ItemText(1)) }

// offersYesKey reports whether the screen advises Ctrl+Y.
func offersYesKey(s *story.Story) bool { return strings.Contains(s.Screen(), "Ctrl+Y") }

// wantShareRight fails the test unless at least percent of total lines are not among the misses.
func wantShareRight(t *testing.T, total, misses, percent int) {
	t.Helper()
	t.Logf("%d of %d are right within one further key", total-misses, total)
	if 100*(total-misses) < percent*total {
		t.Errorf("%d of %d lines are misses, but %d%% must be right", misses, total, percent)
	}
}
