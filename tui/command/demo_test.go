package command

import (
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/teatest"
	"thuky/tui/internal/text"
)

// The test presses exactly the keys that the guides list under these headings,
// starting from "thuky demo".
func TestDemo_FiveMinuteGuideLeadsToMinutes(t *testing.T) {
	for _, c := range []struct {
		l             lang.Lang
		page, heading string
		kind          string
		minutes       string
		passages      []string
	}{
		{
			lang.English, "../../README.md", "## Five minutes in the demo", "annual", "minutes",
			[]string{
				"Votes: Eve Elder 6, Dan Dahlia 3", "Votes: Ada Acorn 8, Fay Fennel 8, Ben Bramble 6, Gus Gorse 3",
				"Review of the year", "The show drew 140 visitors.", "Spending",
				"That the accounts be adopted", "Gus Gorse: Order the bulbs",
			},
		},
		{
			lang.Vietnamese, "../docs/vi/bat-dau/xem-thu.md", "# Năm phút xem thử", "", "bien-ban-hoi-nghi",
			[]string{
				"Vụ Pháp luật quốc tế; Vụ Pháp luật dân sự - kinh tế",
				"Kết quả năm 2020", "Cụm hoàn thành kế hoạch năm.", "Sơ kết sáu tháng.", "Thư ký: Hoàn thiện báo cáo",
			},
		},
	} {
		t.Run(c.l.String(), func(t *testing.T) {
			t.Parallel()
			s, record := startDemo(t, c.l, c.kind)
			_, section, _ := strings.Cut(string(readFile(t, c.page)), c.heading)
			section, _, _ = strings.Cut(section, "\n## ")
			for _, row := range keyCells(section) {
				s.followTableRow(row)
			}
			m, err := data.Fold(s.store, string(record))
			closed := err == nil && m.Phase() == meeting.Ended
			if !closed || len(m.Winners(m.Titles[0])) == 0 || len(m.Winners(m.Titles[1])) == 0 {
				t.Fatalf("the meeting has not closed with both results (%v):\n%s", err, s.term.Screen())
			}
			s.term.WantNot(text.StatusDraft[c.l])
			found, _ := filepath.Glob(filepath.Join(s.exportDir, "*", c.minutes+".*"))
			hasPDF := len(found) == 2 && filepath.Ext(found[1]) == ".pdf"
			if !hasPDF || !strings.Contains(section, filepath.Base(found[1])) {
				t.Fatalf("the minutes are %q", found)
			}
			words := docxText(t, found[0])
			isDraft := strings.Contains(words, "DRAFT") || strings.Contains(words, "DỰ THẢO")
			for _, want := range c.passages {
				if !strings.Contains(words, want) || isDraft {
					t.Errorf("the minutes are a draft, or lack %q:\n%s", want, words)
				}
			}
		})
	}
}

func TestDemo_IsOfferedWhileAnotherMeetingRuns(t *testing.T) {
	t.Parallel()
	s := &secretary{t: t, meetingID: demo.ID, clock: &atomic.Int64{}}
	s.openDatabase(filepath.Join(t.TempDir(), "own.db"))
	keeper := backup.Keep(s.store)
	events, err := demo.Finished()
	fixture.Must(t, err)
	fixture.Must(t, keeper.Put("own", events[:2], false))
	opts, err := demoOptions{}.prepareDemos(keeper, tui.Options{Lang: lang.English, Now: s.now}, lang.English)
	fixture.Must(t, err)
	app, err := tui.New(data.Backend{Keeper: keeper, Lang: lang.English}, opts)
	fixture.Must(t, err)
	if screen := teatest.Start(t, app, 80, 24).Screen(); !strings.Contains(screen, "Annual General Meeting") {
		t.Errorf("the club is not offered:\n%s", screen)
	}
}

// startDemo starts the program as "thuky demo" does, and also returns the demo
// that it offers first.
func startDemo(t *testing.T, l lang.Lang, kind string) (*secretary, demo.Record) {
	t.Helper()
	s := &secretary{t: t, meetingID: demo.ID, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.openDatabase(filepath.Join(t.TempDir(), "demo.db"))
	keeper := backup.Keep(s.store)
	opts, err := demoOptions{kind: kind}.prepareDemos(keeper, tui.Options{Demo: true, Lang: l, Now: s.now}, l)
	if err != nil {
		t.Fatal(err)
	}
	m, err := data.Fold(s.store, opts.Offered[0])
	if err != nil {
		t.Fatal(err)
	}
	s.clock.Store(m.Info.Start.Unix())
	app, err := tui.New(data.Backend{Keeper: keeper, Out: s.exportDir, Lang: l}, opts)
	if err != nil {
		t.Fatal(err)
	}
	s.app, s.term = app, teatest.Start(t, app, 80, 24)
	return s, demo.Record(opts.Offered[0])
}

// keyCells returns the first cell of each table row in page that starts with a
// key. A vertical bar in a cell is returned without its backslash.
func keyCells(page string) (cells []string) {
	for _, row := range regexp.MustCompile("(?m)^\\| (`.*?) \\|").FindAllStringSubmatch(page, -1) {
		cells = append(cells, strings.ReplaceAll(row[1], `\|`, "|"))
	}
	return cells
}

// followTableRow presses the keys in a row of a guide's table. If italic text
// follows a key, it repeats the key until the footer offers that text. ↵ means
// Enter.
func (s *secretary) followTableRow(row string) {
	s.t.Helper()
	for _, step := range regexp.MustCompile("`([^`]+)`(?:[^`*]*\\*([^*]+)\\*)?").FindAllStringSubmatch(row, -1) {
		switch key, until := step[1], step[2]; {
		case until != "":
			for n := 0; !s.offers(until); n++ {
				if n == 12 {
					s.t.Fatalf("%s: the footer never offers this step:\n%s", step[0], s.term.Screen())
				}
				s.press(strings.ToLower(key))
			}
		case regexp.MustCompile(`^(F\d+|Space|Esc|Tab|Ctrl\+[A-Z])$`).MatchString(key):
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
	return inStrip || strings.Contains(s.term.Screen(), " F4  "+label)
}
