package boxes_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// A guessRow is a row of a table in testdata/guesses, whose README explains the columns.
type guessRow map[string]string

// guessRows returns the rows of the named table.
func guessRows(t testing.TB, file string) (rows []guessRow) {
	t.Helper()
	lines := guessFileLines(t, file)
	for _, line := range lines[1:] {
		row, cells := guessRow{}, strings.Split(line, "\t")
		for i, column := range strings.Split(lines[0], "\t")[:len(cells)] {
			row[column] = cells[i]
		}
		rows = append(rows, row)
	}
	return rows
}

func guessFileLines(t testing.TB, file string) []string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("testdata", "guesses", file))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimRight(string(content), "\n"), "\n")
}

// guessList returns the list of members in the named CSV file of testdata/guesses.
func guessList(t testing.TB, file string) memberList {
	t.Helper()
	list := memberList{lang: lang.Vietnamese, key: "year-end"}
	switch file {
	case "club.csv":
		list = memberList{lang: lang.English, key: "annual"}
	case "school.csv":
		list.key = "hoi-dong"
	}

	for _, line := range guessFileLines(t, file)[1:] {
		list.members = append(list.members, strings.Split(line+",", ","))
	}
	return list
}

// runGuesses calls enter for each row of the named table. enter returns what was recorded, and whether that
// is free of false facts even if it is not the right answer.
func runGuesses(t *testing.T, file string, enter func(*testing.T, guessRow) (got string, isHarmless bool)) {
	t.Helper()
	for _, row := range seeded.Sample(guessRows(t, file)) {
		t.Run(row["typed"], func(t *testing.T) {
			got, isHarmless := enter(t, row)
			switch isRight := slices.Contains(strings.Split(row["right"], " | "), got); {
			case !isRight && !isHarmless:
				t.Errorf("%q makes the false record %q, want %q", row["typed"], got, row["right"])
			case isRight == (row["miss"] != ""):
				t.Errorf("%q gives %q for %q; is a miss: %t", row["typed"], got, row["right"], isRight)
			}
		})
	}
}

func TestGuesses_SetNoFalseDate(t *testing.T) {
	t.Parallel()
	runGuesses(t, "dates.tsv", func(t *testing.T, row guessRow) (string, bool) {
		language := map[string]meeting.Language{"en": meeting.Britain, "vi": meeting.Vietnam}[row["language"]]
		planned := story.WithSetup(story.Created(3), func(s *meeting.Setup) {
			s.Info.Locale = meeting.LocaleAt(language, story.StartTime.In(meeting.Zone))
		})

		s := story.OpenIn(t, lang.English, planned).Show(ui.AgendaScreen)
		s.Paste(strings.ReplaceAll(row["typed"], `\n`, "\n") + "\n1. Roof\n2. Gate\n3. Shed")
		start := s.Press("home", "f4", "f4").M().Info.Start
		if start.Equal(story.StartTime) {
			return "nothing", true
		}
		return start.In(meeting.Zone).Format("2006-01-02"), false
	})
}
