package command

import (
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story/teadriver"
)

// Without its tips, the demo still takes these keys, which type every ballot paper and then correct one.
func TestDemo_LeadsFromNominationToCorrectedPDF(t *testing.T) {
	t.Parallel()
	s := startDemo(t, lang.Vietnamese, demoOptions{nominations: true})
	s.followTableRow("`Chủ trì mời các đơn vị đề cử.↵` `F4` " +
		"`dan su↵` `ke hoach↵` `Vụ PLQT↵` `van de chung↵` `khen thuong↵` `F4` `F4` `F4` `↵` `12↵` `F9` " +
		"`1235↵1235↵2345↵1235↵123↵235↵1235↵1235↵1234↵1234↵1245↵1235↵` `F4` `↵` `↵↵↵↵↵` `F9` `F7` `↵`")

	m, err := data.Fold(s.store, demo.Conference(lang.Vietnamese).ID())
	fixture.Must(t, err)
	winners := meeting.Names(m.Winners(m.Elections[0]))
	files, _ := filepath.Glob(filepath.Join(s.exportDir, "*", "bien-ban-hoi-nghi-du-thao.*"))
	if len(winners) != 4 || len(files) != 2 || filepath.Ext(files[1]) != ".pdf" {
		t.Fatalf("the winners are %q, and the files %q:\n%s", winners, files, s.term.Screen())
	}
	wantPassages(t, docxText(t, files[0]), append(winners, "69,23", "Chủ trì mời các đơn vị đề cử.")...)

	s.followTableRow("`Esc` `F2` `ghi sai↵` `↵` `5↵` `1235↵` `↵` `F7` `↵`")
	corrected := docxText(t, files[0])
	wantPassages(t, corrected, winners...)
	if strings.Contains(corrected, "69,23") {
		t.Errorf("the minutes still give the fourth winner 69,23%%:\n%s", s.term.Screen())
	}
}

func TestHandbook_ExampleLeadsFromAgendaToPDF(t *testing.T) {
	t.Parallel()
	inExampleMonths(t, func(t *testing.T, now time.Time) {
		s := newMinuteTaker(t, lang.English, now)
		s.followTableRow(strings.Join(guideRows(t, handbooks["en"], "## An example"), " "))
		wantPassages(t, s.finalMinutes("minutes"), "KITE CLUB")
		s.wantQuotations(string(fixture.Read(t, handbooks["en"])))
	})
}

// An American meeting elects by a majority, so the example's papers must give one to each winner.
func TestHandbook_ExampleElectsSamePeopleInAmericanEnglish(t *testing.T) {
	t.Parallel()
	eastern := time.FixedZone("EST", -5*60*60) // the time zone selects American English
	s := newMinuteTaker(t, lang.English, time.Date(2027, time.January, 22, 14, 0, 0, 0, eastern))
	s.followTableRow(strings.Join(guideRows(t, handbooks["en"], "## An example"), " "))

	wantPassages(t, s.finalMinutes("minutes"), "was adopted", "Cleo Vane and Dev Shah were elected.")
}

// guideRows returns the keys in each table row that the page has under heading.
func guideRows(t *testing.T, page, heading string) []string {
	t.Helper()
	_, section, _ := strings.Cut(string(fixture.Read(t, page)), heading)
	section, _, _ = strings.Cut(section, "\n## ")
	return keyCells(section)
}

// finalMinutes returns the text of the minutes that were exported under name.
// It fails the test if they are a draft, or lack a Word or a PDF file.
func (s *secretary) finalMinutes(name string) string {
	s.t.Helper()
	found, _ := filepath.Glob(filepath.Join(s.exportDir, "*", name+".*"))
	if len(found) != 2 || filepath.Ext(found[1]) != ".pdf" {
		s.t.Fatalf("the minutes are %q:\n%s", found, s.term.Screen())
	}
	words := docxText(s.t, found[0])
	if strings.Contains(words, "DRAFT") || strings.Contains(words, "DỰ THẢO") {
		s.t.Errorf("the minutes are a draft:\n%s", words)
	}
	return words
}

// wantPassages checks that minutes contains each of the passages.
func wantPassages(t *testing.T, minutes string, passages ...string) {
	t.Helper()
	for _, want := range passages {
		if !strings.Contains(minutes, want) {
			t.Errorf("the minutes lack %q:\n%s", want, minutes)
		}
	}
}

func TestDemo_IsOfferedWhileAnotherMeetingRuns(t *testing.T) {
	t.Parallel()
	s := &secretary{t: t, meetingID: demo.ID, clock: &atomic.Int64{}}
	s.openDatabase(filepath.Join(t.TempDir(), "own.db"))
	keeper := backup.NewKeeper(s.store)
	events, err := demo.Finished()
	fixture.Must(t, err)
	fixture.Must(t, keeper.Put("own", events[:2], false))
	opts, err := demoOptions{}.prepareDemos(keeper, tui.Options{Lang: lang.English, Now: s.now}, lang.English)
	fixture.Must(t, err)
	app, err := tui.New(data.Backend{Keeper: keeper, Lang: lang.English}, opts)
	fixture.Must(t, err)
	if screen := teadriver.Start(t, app, 100, 24).Screen(); !strings.Contains(screen, "Annual General Meeting") {
		t.Errorf("the club is not offered:\n%s", screen)
	}
}

// startDemo starts the program as "thuky demo" does with the given flags.
func startDemo(t *testing.T, l lang.Lang, flags demoOptions) *secretary {
	t.Helper()
	s := &secretary{t: t, meetingID: demo.ID, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.openDatabase(filepath.Join(t.TempDir(), "demo.db"))
	s.openDemo(l, flags)
	return s
}

// openDemo starts the program again on the database of s, as "thuky demo" does with the given flags.
func (s *secretary) openDemo(l lang.Lang, flags demoOptions) {
	t := s.t
	t.Helper()
	keeper := backup.NewKeeper(s.store)
	opts, err := flags.prepareDemos(keeper, tui.Options{Demo: true, Lang: l, Now: s.now}, l)
	if err != nil {
		t.Fatal(err)
	}
	m, err := data.Fold(s.store, opts.Offered[0])
	if err != nil {
		t.Fatal(err)
	}
	s.clock.Store(max(m.Info.Start.Unix(), m.Head().At.Unix()))
	opts.OnUnhandled, opts.OnPanic = teadriver.FailOnMessage(t), teadriver.FailOnPanic(t)
	app, err := tui.New(fakeOpener{Keeper: keeper, Out: s.exportDir, Lang: l}, opts)
	if err != nil {
		t.Fatal(err)
	}
	s.app, s.term = app, teadriver.Start(t, app, 80, 24)
}

// keyCells returns the first cell of each table row in page that starts with a
// key. A vertical bar in a cell is returned without its backslash.
func keyCells(page string) (cells []string) {
	for _, row := range regexp.MustCompile("(?m)^\\| (`.*?) \\|").FindAllStringSubmatch(page, -1) {
		cells = append(cells, strings.ReplaceAll(row[1], `\|`, "|"))
	}
	return cells
}

// arrowKeys maps each arrow, as the guides print it, to the name of its key.
var arrowKeys = map[string]string{"↑": "up", "↓": "down", "←": "left", "→": "right"}

// followTableRow presses the keys in a row of a guide's table. If italic text
// follows a key, it repeats the key until the footer offers that text. ↵ means
// Enter. It follows a path in the menu with the arrows.
func (s *secretary) followTableRow(row string) {
	s.t.Helper()
	for _, step := range regexp.MustCompile("`([^`]+)`(?:[^`*]*\\*([^*]+)\\*)?").FindAllStringSubmatch(row, -1) {
		switch key, until := step[1], step[2]; {
		case menuPath.MatchString(step[0]):
			s.followMenuPath(step[0])
		case until != "":
			for n := 0; !s.offers(until); n++ {
				if n == 16 {
					s.t.Fatalf("%s: the footer never offers this step:\n%s", step[0], s.term.Screen())
				}
				s.press(strings.ToLower(key))
			}
		case arrowKeys[key] != "":
			s.press(arrowKeys[key])
		case regexp.MustCompile(`^((Shift\+)?F\d+|Space|Esc|Tab|Ctrl\+[A-Z])$`).MatchString(key):
			s.press(strings.ToLower(key))
		default:
			for i, typed := range strings.Split(key, "↵") {
				if i > 0 {
					s.press("enter")
				}
				s.term.Type(typed)
				s.checkTyped(typed)
			}
		}
	}
}

// offers reports whether the next step begins with label. The strip has the
// answer to a question in its second row instead.
func (s *secretary) offers(label string) bool {
	inStrip := s.mirrored && strings.HasPrefix(s.strip()[1], " "+label)
	isQuestion := strings.Contains(s.term.Screen(), "\n "+label) // F4 does not answer it
	return inStrip || isQuestion || strings.Contains(s.term.Screen(), " F4  "+label)
}
