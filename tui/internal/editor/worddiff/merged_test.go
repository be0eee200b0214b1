package worddiff_test

import (
	"fmt"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/returned"
	"thuky/meeting/seeded"
	"thuky/tui/internal/editor/worddiff"
)

const (
	toysRow    = "| Harbour | Toys | 12,000 |"
	treesRow   = "|^^ Harbour | Trees |^^ 12,000 |"
	booksRow   = "|^^ Harbour | Books |^^ 12,000 |"
	ropesRow   = "|^^ Harbour | Ropes |^^ 12,000 |"
	budgetHead = "| Unit | Activity | Budget |\n|---|---|---|\n"
	budget     = budgetHead + "| Depot | Sports | 5,000 |\n" + toysRow + "\n" + treesRow + "\n" + booksRow +
		"\n| Total |<< | 17,000 |"
)

// returnedWith returns a copy of the minutes in which a reviewer has replaced the typed text.
func (x *minutes) returnedWith(typed string) returned.Copy {
	c := x.send()
	c.Returned = newMinutes(x, lang.English, typed).send().Returned
	return c
}

// budgetWith returns budget with each old text replaced by the new one after it.
func budgetWith(oldNew ...string) string { return strings.NewReplacer(oldNew...).Replace(budget) }

// acceptEach accepts the changes of r that can be accepted, one by one.
func (x *minutes) acceptEach(r *worddiff.Review) {
	for i := range r.Changes {
		if edits := x.resolve(r)[i].Edits; edits != nil {
			x.apply(edits)
		}
	}
}

func TestMergedCell_IsOneCorrection(t *testing.T) {
	t.Parallel()
	long := budget
	for n := range 46 {
		long = strings.Replace(long, booksRow, fmt.Sprintf("|^^ Harbour | Task %d |^^ 12,000 |\n%s", n, booksRow), 1)
	}
	for name, c := range map[string]struct{ sent, back string }{
		"sum of 49 rows":        {long, strings.ReplaceAll(long, "12,000", "12,500")},
		"new row":               {budget, budgetWith(treesRow, ropesRow+"\n"+treesRow)},
		"deleted first row":     {budget, budgetWith(treesRow+"\n", "", "Toys", "Trees")},
		"deleted unit":          {budget, budgetWith(toysRow+"\n"+treesRow+"\n"+booksRow+"\n", "")},
		"row below a wide cell": {budget, budget + "\n| Reserve | | 900 |"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := newMinutes(t, lang.English, c.sent)
			r := worddiff.Compare(x.m, x.returnedWith(c.back))
			if len(r.Changes) != 1 {
				t.Fatalf("the changes are %q", x.states(r))
			}
			x.accept(r, 0)
			x.wantText(c.back)
		})
	}
}

func TestMergedCell_OtherCellsAreDecidedApart(t *testing.T) {
	t.Parallel()
	x := newMinutes(t, lang.English, budget)
	x.accept(worddiff.Compare(x.m, x.returnedWith(budgetWith("Trees", "Fruit trees", "Books", "Wine"))), 0)
	x.wantText(budgetWith("Trees", "Fruit trees"))
}

func TestMergedCell_DeletedRowsAreOneCorrectionForEachCell(t *testing.T) {
	t.Parallel()
	const gifts = "|^^ Harbour | Kites | 300 |\n|^^ Harbour | Drums |^^ 300 |\n"
	x := newMinutes(t, lang.English, budgetWith(booksRow+"\n", booksRow+"\n"+gifts))
	back := budgetWith(treesRow+"\n"+booksRow+"\n", "")

	r := worddiff.Compare(x.m, x.returnedWith(back))
	if len(r.Changes) != 3 {
		t.Fatalf("the changes are %q, want the trees, the books and the gifts", x.states(r))
	}
	for i := range r.Changes {
		x.accept(r, i)
	}
	x.wantText(back)
}

func TestMergedCell_NewRowConflictsWithCorrectedSum(t *testing.T) {
	t.Parallel()
	versions := []string{budgetWith("12,000", "12,500"), budgetWith(booksRow, booksRow+"\n"+ropesRow)}
	for i, state := range []string{"insertion conflict", "change conflict"} {
		x := newMinutes(t, lang.English, budget)
		first, second := x.returnedWith(versions[i]), x.returnedWith(versions[1-i])
		x.acceptAll(worddiff.Compare(x.m, first))
		x.wantStates(worddiff.Compare(x.m, second), state)
	}
}

// A budgetUnit has a name and a sum, which are merged down its activities.
type budgetUnit struct {
	name, sum  string
	activities []string
}

func formatBudget(units []budgetUnit) string {
	var rows []string
	for _, u := range units {
		bar := "|"
		for _, activity := range u.activities {
			rows = append(rows, fmt.Sprintf("%s %s | %s %s %s |", bar, u.name, activity, bar, u.sum))
			bar = "|^^"
		}
	}
	return budgetHead + strings.Join(append(rows, "| Total | | 0 |"), "\n")
}

// randomBudgets returns a table whose units have at most maxRows rows each, and a corrected version.
func randomBudgets(random *rand.Rand, maxRows int) (sent, back string) {
	word := func() string { return fmt.Sprint("W", random.Uint32()) }
	units := make([]budgetUnit, 4)
	for i := range units {
		activities := []string{word(), word(), word(), word()}[:1+random.IntN(maxRows)]
		units[i] = budgetUnit{word(), fmt.Sprint(500 + random.IntN(2)), activities}
	}
	sent = formatBudget(units)

	for range 1 + random.IntN(4) {
		i := random.IntN(len(units))
		u := &units[i]
		switch at, edit := random.IntN(len(u.activities)+1), random.IntN(7); {
		case edit == 0:
			u.sum += "0"
		case edit == 1:
			u.name = word()
		case edit == 2:
			units = slices.Insert(units, i, budgetUnit{word(), u.sum, []string{word()}})
		case edit == 6:
			u.activities = nil
		case edit == 3, at == len(u.activities):
			u.activities = slices.Insert(u.activities, at, word())
		case edit == 4:
			u.activities = slices.Delete(u.activities, at, at+1)
		default:
			u.activities[at] = word()
		}
	}
	return sent, formatBudget(units)
}

func TestTable_AcceptingEveryCorrectionGivesReturnedTable(t *testing.T) {
	t.Parallel()
	for seed := range seeded.SampleSize(uint64(24)) {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			sent, back := randomBudgets(rand.New(rand.NewPCG(seed, 3)), 4-int(seed%4))
			x := newMinutes(t, lang.English, sent)
			r := worddiff.Compare(x.m, x.returnedWith(back))
			x.acceptEach(r)
			if _, got, _ := strings.Cut(x.allText(), budgetHead); !strings.HasPrefix(budgetHead+got, back) {
				got, _, _ = strings.Cut(got, "==")
				t.Errorf("%q turned\n%s\ninto\n%swant\n%s", x.states(r), sent, got, back)
			}
		})
	}
}

func TestMergedCell_EditsInLibreOffice(t *testing.T) {
	t.Parallel()
	fixture.Slow(t, "it starts LibreOffice")
	if _, err := exec.LookPath("soffice"); err != nil {
		t.Skip("not tried: soffice is not on the PATH (Debian: libreoffice-writer)")
	}
	edits := []correction{
		{macro: `Swap "12,000", "12,500"`, result: budgetWith("12,000", "12,500")},
		{macro: `AddRow "Toys", "Ropes"`, result: budgetWith(treesRow, ropesRow+"\n"+treesRow)},
		{macro: `RemoveRow "Trees"`, result: budgetWith(treesRow+"\n", "")},
	}

	dir, sent := t.TempDir(), newMinutes(t, lang.English, budget).export()
	var script []string
	results := map[string]string{}
	for i, c := range edits {
		for _, tracked := range []bool{false, true} {
			path := filepath.Join(dir, fmt.Sprintf("%d-%t.docx", i, tracked))
			script = append(script, fmt.Sprintf(`Begin "%s", %t : %s : Finish "%s"`, sent, tracked, c.macro, path))
			results[path] = c.result
		}
	}
	runInLibreOffice(t, script)

	for path, want := range results {
		t.Run(filepath.Base(path), func(t *testing.T) {
			x := newMinutes(t, lang.English, budget)
			x.acceptEach(worddiff.Compare(x.m, x.read(path)))
			x.wantText(want)
		})
	}
}
