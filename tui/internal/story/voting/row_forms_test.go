package voting_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// rowWords end the names of the rows in every list of [withRowsInEveryList].
var rowWords = []string{"Alfa", "Bravo", "Delta"}

// withRowsInEveryList returns a running meeting whose lists have rows such as "GuestAlfa". The
// ranking is not in the order of the members.
func withRowsInEveryList() []meeting.Body {
	bodies := story.WithSetup(story.Begun(3, 3), func(s *meeting.Setup) {
		s.Guests, s.Officers, s.Items[4].Type = nil, nil, meeting.Pledging
		for i, word := range rowWords {
			s.Units[i].Name, s.Units[i].Representative, s.Items[i].Name = "Unit"+word, meeting.Person{}, "Item"+word
			s.Guests = append(s.Guests, meeting.Guest{ID: rowID("g", i), Person: meeting.Person{Name: "Guest" + word}})
			teller := meeting.Person{Name: "Teller" + word}
			s.Officers = append(s.Officers, meeting.Officer{ID: rowID("o", i), Role: meeting.Teller, Person: teller})
		}
	})

	var criteria meeting.CriteriaSet
	var scores meeting.ScoresEntered
	var register meeting.Registered
	for i, word := range rowWords {
		member := story.MemberID(i + 1)
		criteria.Criteria = append(criteria.Criteria, meeting.Criterion{ID: rowID("c", i), Name: "Test" + word})
		points := meeting.Points(100 * (i + 1))
		scores.Scores = append(scores.Scores,
			meeting.Score{Unit: member, Criterion: rowID("c", 0), Stage: meeting.CrossChecked, Points: &points})
		register.Registrations = append(register.Registrations, meeting.NewRegistration{
			ID: rowID("r", i), Election: story.GovernmentAward, Unit: member, Name: "Entry" + word,
		})
		nominee := meeting.NewNominee{ID: rowID("n", i), Name: "Name" + word}
		bodies = append(bodies,
			meeting.SpeechQueued{ID: rowID("s", i), Speaker: "Speaker" + word},
			meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee},
			meeting.DecisionMade{ID: rowID("d", i), Text: "Decision" + word},
			meeting.ActionGiven{ID: rowID("k", i), Text: "Action" + word},
			meeting.ResultStated{
				ID: rowID("m", i), Question: "Motion" + word, Word: meeting.WordLost,
			})
	}
	return append(bodies, criteria, scores, register)
}

func rowID(list string, row int) meeting.ID { return meeting.ID(fmt.Sprint("row-", list, row)) }

// rowNamesIn returns the names of rows in s, in order.
func rowNamesIn(s string) (names []string) {
	for _, word := range strings.FieldsFunc(s, func(r rune) bool { return r < 'A' || r > 'z' }) {
		if slices.ContainsFunc(rowWords, func(end string) bool { return strings.HasSuffix(word, end) }) {
			names = append(names, word)
		}
	}
	return names
}

// nameAtCursor returns the name of the first row that has the cursor in view, or "".
func nameAtCursor(view string) string {
	for line := range strings.SplitSeq(view, "\n") {
		_, after, _ := strings.Cut(line, "▸")
		after, _, _ = strings.Cut(after, "│")
		if names := rowNamesIn(after); names != nil {
			return names[0]
		}
	}
	return ""
}

// listOf returns the part of a row's name that its whole list shares.
func listOf(row string) string {
	for _, word := range rowWords {
		row = strings.TrimSuffix(row, word)
	}
	return row
}

// pathsToRows returns the keys that lead to each row of every list in a meeting, by its screen and name.
func pathsToRows(t *testing.T, bodies []meeting.Body, screens ...int) map[string][]string {
	t.Helper()
	const mostTabs, mostRows = 4, 20
	paths := map[string][]string{}
	for _, screen := range screens {
		path := []string{story.Show(screen)}
		if screen == ui.ChecklistScreen { // it has no number
			path = []string{"f2", "checklist", "enter"}
		}

		s := story.Open(t, bodies).Press(path...)
		for tab := 0; tab < mostTabs && s.App.Controls().Screen() == screen; tab++ {
			for down, key := range append([]string{"home"}, slices.Repeat([]string{"down"}, mostRows)...) {
				row := fmt.Sprint(screen, " ", nameAtCursor(s.Press(key).Screen()))
				if paths[row] == nil && rowNamesIn(row) != nil {
					paths[row] = slices.Concat(path, []string{"home"}, slices.Repeat([]string{"down"}, down))
				}
			}
			path = append(path, "right")
			s.Press("right")
		}
	}
	return paths
}

// checkRowKeys presses each key that may open a form on the rows of the given screens. It returns the
// number of lists that it found.
func checkRowKeys(t *testing.T, bodies []meeting.Body, screens ...int) int {
	t.Helper()
	paths, lists := pathsToRows(t, bodies, screens...), map[string]bool{}
	for _, place := range slices.Sorted(maps.Keys(paths)) {
		row := rowNamesIn(place)[0]
		lists[listOf(place)] = true
		if !slices.Contains(story.Cases(rowWords[1:2], rowWords), strings.TrimPrefix(row, listOf(row))) {
			continue
		}

		for _, key := range []string{"enter", "ctrl+e", "ctrl+d", "delete", "space", story.Sign("-")} {
			wantDialogAt(story.Open(t, bodies).Press(paths[place]...).Press(key), row)
		}
	}
	return len(lists)
}

func TestRowKeys_OpenFormsAtThatRow(t *testing.T) {
	var screens []int
	for screen := range ui.ChecklistScreen {
		screens = append(screens, screen)
	}
	if lists := checkRowKeys(t, withRowsInEveryList(), screens...); lists < 14 {
		t.Errorf("only %d lists were found", lists)
	}
}

func TestRowKeys_OpenFormsAtThatRowOfPrepareScreen(t *testing.T) {
	planned := story.WithSetup(withRowsInEveryList()[:1], func(s *meeting.Setup) {
		award := s.Elections[0]
		s.Elections = nil
		for i, word := range rowWords {
			award.ID, award.Name = rowID("t", i), "Award"+word
			s.Elections = append(s.Elections, award)
		}
	})
	if checkRowKeys(t, planned, ui.ChecklistScreen) == 0 {
		t.Errorf("no list was found in\n%s", story.Open(t, planned).Screen())
	}
}

func TestRowKeys_OpenFormsAtThatRowOfCount(t *testing.T) {
	for _, method := range []meeting.Method{
		meeting.SecretPapers, meeting.SecretTotals, meeting.ShowOfHands, meeting.RollCallVote,
	} {
		award := story.Conference(3).Elections[0]
		award.Rule.Method, award.Rule.Marks = method, 0
		bodies := append(withRowsInEveryList(), meeting.ElectionChanged{NewElection: award},
			meeting.NominationsClosed{Election: award.ID}, meeting.RoundOpened{ID: "r1", Election: award.ID})
		if method.Secret() {
			bodies = append(bodies, meeting.PapersIssued{Round: "r1", Issued: 3})
		}

		if checkRowKeys(t, bodies, ui.VoteScreen) == 0 {
			t.Errorf("no list was found in a count by %s", method)
		}
	}
}

// wantDialogAt fails the test if a dialog is open that names another row of the list, unless its cursor is on row.
func wantDialogAt(s *story.Story, row string) {
	s.T.Helper()
	d := s.App.Controls().Dialog()
	if d == nil {
		return
	}

	box, _ := d.View(s.App.Controls().Frame())
	view := ansi.Strip(box)
	isOther := func(name string) bool { return name != row && listOf(name) == listOf(row) }
	s.Assert(!slices.ContainsFunc(rowNamesIn(view), isOther) || nameAtCursor(view) == row, "it is not at %s", row)
}

func TestRanking_ScoreGoesToSelectedMember(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, withRowsInEveryList()).Show(ui.ScoresScreen).Press("down", "enter")
		s.Type("7")
		m := s.Press("f4").M()
		for i, want := range []meeting.Points{100, 700, 300} {
			got, _ := m.Total(story.MemberID(i + 1))
			s.Assert(got == want, "member %d has %d points, want %d", i+1, got, want)
		}
	}
}
