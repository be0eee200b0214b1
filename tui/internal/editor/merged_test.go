package editor

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/seeded"
	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
)

// In budgetTable, two units have equal sums. printedBudget is the result of [session.printedTables] for it.
const (
	budgetTable = `| Unit | Activity | Budget |
|---|---|---|
| Depot | Sports | 15,000 |
| Harbour | Toys | 15,000 |
|^^ Harbour | Trees |^^ 15,000 |
|^^ Harbour | Books |^^ 15,000 |
| Quay | Nets | 4,000 |
|^^ Quay | Oars |^^ 4,000 |
| Total |<< | 34,000 |`
	printedBudget = "Unit|Activity|Budget Depot|Sports|15,000 Harbour|Toys|15,000 ^|Trees|^ ^|Books|^ " +
		"Quay|Nets|4,000 ^|Oars|^ Total<|34,000"
)

// sessionWithAnnex returns a session whose second item has an annexed report, with body between two
// paragraphs.
func sessionWithAnnex(t testing.TB, body string) *session {
	s := newSession(t)
	s.f = testFrame(70, 24)
	s.ReadLabels(true)
	s.record(meeting.ItemBegun{Item: "two"})
	s.save()

	s.GoToSection(meeting.ItemSection("two"))
	report := "Our year\nIt went well.\n" + body + "\nWe propose a higher fee."
	s.InsertAnnexedReport(strings.Split(report, "\n"), meeting.AnnexedReportKey)
	s.save()
	return s
}

// reach puts the cursor after the first occurrence of words.
func (s *session) reach(words string) {
	at := slices.IndexFunc(s.rows, func(r row) bool { return strings.Contains(r.text, words) })
	s.placeCursor(position{at, strings.Index(s.rows[at].text, words) + len(words)})
}

// run presses the keys in script, and reports whether any was refused for a merged cell. "@word"
// reaches a word, and "paste" pastes the text that was last cut.
func (s *session) run(script string) (isRefused bool) {
	var clipboard string
	for key := range strings.FieldsSeq(script) {
		switch {
		case key[0] == '@':
			s.reach(key[1:])
		case key == "paste":
			s.Update(s.f, tea.PasteMsg{Content: clipboard})
		case key == "ctrl+x":
			clipboard = s.SelectedText()
			fallthrough
		default:
			s.press(key)
		}
		isRefused = isRefused || errors.Is(s.refusal, text.ErrMergedCell)
	}
	return isRefused
}

// typedLines returns the lines that the program did not generate.
func (s *session) typedLines() []string {
	return rowTexts(slices.DeleteFunc(slices.Clone(s.rows), func(r row) bool { return r.origin != typed }))
}

// printedTables returns the rows of all tables as they print. "^" continues the cell above, and each
// "<" widens a cell by a column.
func (s *session) printedTables() string {
	var rows []string
	for _, b := range markup.Parse(s.typedLines()) {
		if b.Table == nil {
			continue
		}
		for _, cells := range b.Table.Cells() {
			var texts []string
			for _, c := range cells {
				if c.Above > 0 {
					c.Text = "^"
				}
				texts = append(texts, c.Text+strings.Repeat("<", c.Columns-1))
			}
			rows = append(rows, strings.Join(texts, "|"))
		}
	}
	return strings.Join(rows, " ")
}

func TestMergedCell_IsEditedAsOne(t *testing.T) {
	const toys, quay = "Harbour|Toys|15,000 ^|Trees|^", "Quay|Nets|4,000 ^|Oars|^"
	for name, c := range map[string]struct {
		keys      string
		old, want string // the change in printedBudget
		isRefused bool
	}{
		"corrected sum":        {"@Toys tab backspace backspace backspace 500", "Toys|15,000", "Toys|15,500", false},
		"retyped name":         {"@Nets shift+tab ctrl+w Port", "Quay", "Port", false},
		"deleted first row":    {"@Toys home shift+down delete", toys, "Harbour|Trees|15,000", false},
		"emptied row":          {"@Trees home shift+end delete", " ^|Trees|^", "", false},
		"moved row":            {"@Nets ctrl+down", quay, "Quay|Oars|4,000 ^|Nets|^", false},
		"moved unit":           {"@Nets ctrl+up", toys + " ^|Books|^ " + quay, quay + " " + toys + " ^|Books|^", false},
		"tab in wide cell":     {"@Total tab 0", "34,000", "34,0000", false},
		"row cut and put back": {"@Toys home shift+down ctrl+x paste", "", "", false},
		"row pasted far away":  {"@Oars home shift+down ctrl+x @Depot home paste", " ^|Oars|^", "", true},
		"new row with a cost":  {"@Trees end enter Kites tab 500", "Trees|^", "Trees|^ ^|Kites|^", true},
		"new row in full":      {"@Nets end enter Quay tab Keys tab 50", "^|Oars", "^|Keys|^ ^|Oars", true},
		"new row after a tab":  {"@Nets end enter tab Keys tab 50", "^|Oars", "^|Keys|^ ^|Oars", true},
		"two new rows":         {"@Nets end enter Keys tab tab 50", "^|Oars", "^|Keys|^ ^|50|^ ^|Oars", false},
		"two new plain rows":   {"@Sports end enter A tab B tab 1 tab 2", " Harbour", " A|B|1 2|| Harbour", false},
		"row pasted outside":   {"@Oars home shift+down ctrl+x @fee. paste", " ^|Oars|^", "", true},
		"cost typed blind":     {"@Books tab 777 tab side", "Quay", "Quayside", true},
		"backspace on a copy":  {"@Oars home ctrl+right backspace", "", "", true},
		"cleared copy":         {"@Books end left left backspace backspace", "", "", true},
		"retyped row":          {"@Trees home shift+end | Harbour | Shrubs | 15,000 |", "", "", true},
		"joined rows":          {"@Toys end delete", "", "", true},
		"break across rows":    {"@Toys end shift+right shift+right shift+right enter", "", "", true},
		"line break":           {"@Trees home enter", "", "", true},
		"new column":           {"@Toys |", "", "", true},
		"text in a wide cell":  {"@Total right right 7", "", "", true},
	} {
		t.Run(name, func(t *testing.T) {
			s := sessionWithAnnex(t, budgetTable)
			isRefused := s.run(c.keys)
			if screen := ansi.Strip(strings.Join(s.Draw(s.f, true), "\n")); strings.ContainsAny(screen, "^<") {
				t.Errorf("the editor shows a mark:\n%s", screen)
			}

			s.save()
			want := strings.Replace(printedBudget, c.old, c.want, 1)
			if got := s.printedTables(); got != want || isRefused != c.isRefused {
				t.Errorf("refused: %t\n got %s\nwant %s", isRefused, got, want)
			}
		})
	}
}

func TestMergedCell_RefusalKeepsRedo(t *testing.T) {
	s := sessionWithAnnex(t, budgetTable)
	s.run("@Quay side")
	s.Undo()
	s.run("@Oars tab 7")
	s.Redo()
	if got := s.printedTables(); got != strings.Replace(printedBudget, "Quay", "Quayside", 1) {
		t.Errorf("got %s", got)
	}
}

func TestMergedCell_IsFoundAndReplacedOnce(t *testing.T) {
	s, query := sessionWithAnnex(t, budgetTable), Query{Text: "Harbour"}
	if _, count := s.Find(query, 0); count != 1 {
		t.Errorf("found %d times", count)
	}
	if err := s.Replace(query, "North | South"); !errors.Is(err, text.ErrMergedCell) {
		t.Errorf("adding a column gives %v", err)
	}
	if err := s.Replace(query, "Port"); err != nil {
		t.Error(err)
	}

	s.press("ctrl+home")
	s.RewriteOwnLines(replacing("Nets | 4,000", "Nets | 4,500"))
	want := strings.NewReplacer("Harbour", "Port", "|4,000", "|4,500").Replace(printedBudget)
	if got := s.printedTables(); got != want {
		t.Errorf("got %s", got)
	}
}

func TestMergedCell_IsNotDividedByANote(t *testing.T) {
	s := sessionWithAnnex(t, budgetTable)
	s.reach("Toys")
	first := s.cursorRow()
	s.moveRemainingRowsToEntry(s.cursor.row+1, s.newEntryForTypedText(first.section))

	s.AddPrivateNotes([]PrivateNote{{first.section, first.key, "// ask Ben"}})
	if s.printedTables() != printedBudget || s.EncodePrivateNotes() == "" {
		t.Errorf("the lines are %q", s.typedLines())
	}
}

// firstToken is the text of the first cell of a random table. Each further cell has the next character.
const firstToken = '一'

// randomTable returns a table whose cells each have a character of their own. It tries to add the
// given number of merged cells.
func randomTable(random *rand.Rand, merges int) string {
	const rows, columns = 7, 4
	var table markup.Table
	for y := range rows {
		table.Rows = append(table.Rows, nil)
		for x := range columns {
			table.Rows[y] = append(table.Rows[y], string(firstToken+rune(y*columns+x)))
		}
	}
	for range merges {
		table.Merges = append(table.Merges, markup.Merge{
			Row: random.IntN(rows), Column: random.IntN(columns),
			Rows: 1 + random.IntN(4), Columns: 1 + random.IntN(3)/2,
		})
	}
	if random.IntN(2) == 0 {
		table.Header, table.Rows = table.Rows[0], table.Rows[1:]
	}

	block := markup.Parse([]string{"| a |"})[0]
	block.Table = &table
	return strings.Join(markup.Format([]markup.Block{block}), "\n")
}

var tableKeys = append(strings.Fields(`a 7 | \ * space enter enter ctrl+j backspace backspace delete delete tab tab
	shift+tab up down left right right home end ctrl+left ctrl+right ctrl+w ctrl+u ctrl+delete ctrl+x ctrl+b
	shift+up shift+down shift+left shift+right shift+end ctrl+up ctrl+up ctrl+down ctrl+down undo redo save`),
	"home shift+down delete", "home shift+end delete", "shift+down delete", "shift+up enter")

func TestTable_RandomKeysPrintEachCellOnce(t *testing.T) {
	for seed := range seeded.SampleSize(uint64(60)) {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			table := randomTable(random, int(seed%4)*4)
			s := sessionWithAnnex(t, table)
			s.reach("went well.")
			top := s.cursor.row + 1

			for range 40 {
				if random.IntN(6) == 0 || !markup.IsTableRow(s.cursorRow().text) {
					s.placeCursor(position{row: min(top+random.IntN(8), len(s.rows)-1)})
					s.run(strings.Repeat("right ", random.IntN(16)))
				}
				for key := range strings.FieldsSeq(tableKeys[random.IntN(len(tableKeys))]) {
					s.checkTableKey(key, hasMergeMark(table))
				}
			}
			s.checkDraft()
		})
	}
}

// checkTableKey presses key in a [randomTable]. It fails the test if a cell then prints twice, if a
// mark prints, or if a refusal changes anything.
func (s *session) checkTableKey(key string, mayRefuse bool) {
	state := func() string {
		from, to := s.selection()
		return fmt.Sprintln(strings.Join(s.typedLines(), "\n"), from, to, len(s.history.undo), len(s.history.redo))
	}
	before := state()
	if command := map[string]func(){"undo": s.Undo, "redo": s.Redo, "save": s.save}[key]; command != nil {
		command()
	} else if s.run(key) && (!mayRefuse || state() != before) {
		s.t.Fatalf("%s was refused in\n%s\nand left\n%s", key, before, state())
	}

	prose := slices.DeleteFunc(s.typedLines(), markup.IsTableRow)
	printed := s.printedTables() + strings.Join(prose, " ")
	isRepeated := func(r rune) bool { return r >= firstToken && strings.Count(printed, string(r)) > 1 }
	if strings.ContainsFunc(printed, isRepeated) || strings.Contains(printed, worddiff.CopyMark) {
		s.t.Fatalf("%s turned\n%s\ninto\n%s", key, before, state())
	}
}

const taskReport = `Cy Marsh will sell the shed. It leaks.
The plan is:
- to paint the hall
- to mend the gate
| Owner | Action | Due |
|---|---|---|
| Cy Marsh | Buy string | 1 March |
| Ben Holt |^^ Buy string | 2 April |`

// annexedLines returns the lines of the annexed report.
func (s *session) annexedLines() []string {
	return rowTexts(slices.DeleteFunc(slices.Clone(s.rows), func(r row) bool { return r.annexedReport() == "" }))
}

// markAtCursor marks the table or the words at the cursor.
func (s *session) markAtCursor(kind label.Kind) {
	if table, ok := s.TableAtCursor(); ok && s.IsOnTable() {
		s.MarkTable(table, lang.English)
	} else {
		s.Mark(kind)
	}
}

func TestAnnexedReport_MarkingTwiceCopiesOnce(t *testing.T) {
	for words, want := range map[string]int{"will sell": 1, "plan is": 1, "Buy string": 2} {
		s := sessionWithAnnex(t, taskReport)
		report := s.annexedLines()
		for range 2 {
			s.reach(words)
			s.markAtCursor(label.Action)
			s.ScrollToCursor(s.f)
			s.wantAnnexed(t, report...)
			if len(s.m.Actions) != want {
				t.Errorf("marking %q made %d actions: %q", words, len(s.m.Actions), s.ownWords())
			}
		}
	}
}

func TestAnnexedReport_TypedLabelMovesBelow(t *testing.T) {
	for _, line := range []string{"// ask Ben", "Action: Ring Ben.", "Agreed: Sell it.", "# Garden"} {
		s := sessionWithAnnex(t, taskReport)
		report := s.annexedLines()
		s.run("@well. enter")
		s.press(strings.Split(line, "")...)
		s.FinishLines(true)
		s.ScrollToCursor(s.f)
		s.wantAnnexed(t, report...)

		_, below, _ := strings.Cut(strings.Join(rowTexts(s.rows), "\n"), "higher fee.")
		if !strings.Contains(below, strings.TrimPrefix(line, "# ")) {
			t.Errorf("%q is not below the report: %q", line, s.ownWords())
		}
	}
}

func TestAnnexedReport_NoteFollowsItsLastPart(t *testing.T) {
	s := sessionWithAnnex(t, strings.Repeat(strings.Repeat("Many words. ", 40)+"\n", 60))
	s.run("@well. !")
	s.save()

	s.AddPrivateNotes([]PrivateNote{{s.cursorRow().section, s.cursorRow().key, "// ask Ben"}})
	s.reach("higher fee.")
	if key := s.cursorRow().key; key == key.Whole() || !s.rows[s.cursor.row+1].private {
		t.Errorf("the part %s is followed by %q", key, s.rows[s.cursor.row+1].text)
	}
}

func TestAnnexedReport_RandomMarkingChangesNothing(t *testing.T) {
	moves := strings.Fields("up down down end ctrl+right shift+up shift+down shift+end shift+left")
	for seed := range seeded.SampleSize(uint64(40)) {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			random, s := rand.New(rand.NewPCG(seed, 2)), sessionWithAnnex(t, taskReport)
			report := s.annexedLines()
			for range 5 {
				s.reach(report[random.IntN(len(report))])
				for range random.IntN(5) {
					s.press(moves[random.IntN(len(moves))])
				}
				if kind := []label.Kind{label.Action, label.Decision, label.Item}[random.IntN(3)]; kind.IsFact() {
					s.markAtCursor(kind)
				} else {
					s.MarkItem()
				}
				s.ScrollToCursor(s.f)
				s.wantAnnexed(t, report...)
			}
		})
	}
}

func TestMergedCell_LeavesNoMarkOutsideItsTable(t *testing.T) {
	for keys, want := range map[string]string{
		"@Oar shift+end ctrl+x @fee. paste":                                     "We propose a higher fee.s | ↑ |",
		"@Oars home shift+down ctrl+x @Nets home shift+down delete @fee. paste": "| Quay | Oars | 4,000 |",
	} {
		s := sessionWithAnnex(t, budgetTable)
		s.run(keys)
		if !slices.Contains(s.typedLines(), want) {
			t.Errorf("%s gives %q", keys, s.typedLines())
		}
	}
}

func TestAnnexedReport_TakesNoSentenceMeantForAnItem(t *testing.T) {
	long := strings.Repeat(strings.Repeat("Many words. ", 40)+"End.\n", 60) + "End."
	for _, body := range []string{budgetTable, long} {
		for keys, above := range map[string]string{"": "higher fee.", "@well. enter # space Costs enter": "Costs"} {
			s := sessionWithAnnex(t, body)
			report := s.annexedLines()
			s.run(keys)
			s.FinishLines(false)
			s.save()
			s.press("Ed objected.")
			s.wantAnnexed(t, report...)
			if !strings.Contains(strings.Join(rowTexts(s.rows), "\n"), above+"\nEd objected.") {
				t.Errorf("the sentence does not follow %q", above)
			}
		}
	}
}
