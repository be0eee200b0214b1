package history

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// loadRecord returns the meeting whose events are in the given JSON Lines file.
func loadRecord(t *testing.T, file string) *meeting.Meeting {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var events []meeting.Event
	for line := range bytes.SplitSeq(bytes.TrimSuffix(raw, []byte("\n")), []byte("\n")) {
		e, err := meeting.DecodeEvent(line)
		if err != nil {
			t.Fatal(err)
		}
		events = append(events, e)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestDescribeAllEvents_EveryEventType compares the description of every event
// type, including obsolete ones, with a golden file in both languages.
// Regenerate the file with -update, and review the differences.
func TestDescribeAllEvents_EveryEventType(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("../../../../meeting/testdata/*.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	seen := map[string]bool{}
	for _, file := range files {
		m := loadRecord(t, file)
		for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
			fmt.Fprintf(&out, "%s, %s\n", strings.TrimSuffix(filepath.Base(file), ".jsonl"), lang)
			c := &ui.Context{
				W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: lang,
				Meeting: m,
			}
			for _, s := range describeAllEvents(&c.Snapshot) {
				seen[s.Event.Kind] = true
				fmt.Fprintf(&out, "%4d %s\n", s.Event.Seq, s.full)
				if strings.ContainsAny(s.full, "\n\t") {
					t.Errorf("description %q contains a newline or tab", s.full)
				}
			}
		}
	}
	for _, kind := range meeting.Kinds() {
		if !seen[kind] {
			t.Errorf("no test record has an event of type %s: add one to goldenRecords in package meeting", kind)
		}
	}
	golden.RequireEqual(t, out.String())
}

func TestDescribeAllEvents_ShowsWidenedMajority(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("../../../../meeting/testdata/every-*.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	widened := 0
	for _, file := range files {
		m := loadRecord(t, file)
		frame := widget.Frame{W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: lang.English}
		for _, s := range describeAllEvents(&ui.Snapshot{Frame: frame, Meeting: m}) {
			opened, _ := s.Body.(meeting.RoundOpened)
			if r := m.Round(opened.ID); r == nil || r.Rule.Base == r.RuleAsOpened().Base {
				continue
			}
			widened++
			if strings.Contains(s.full, "of the members present") {
				t.Errorf("%s: %s", file, s.full)
			}
		}
	}
	if widened == 0 {
		t.Error("no test record has a widened majority")
	}
}

func TestDescribeLatest_HidesRewordedActionFromRoom(t *testing.T) {
	t.Parallel()
	m, at := &meeting.Meeting{}, time.Date(2031, time.March, 4, 19, 0, 0, 0, meeting.Zone)
	setup := meeting.Setup{
		Info: meeting.Info{
			Title: "Họp tổ", Organisation: "Tổ Mây", Year: 2031, Start: at, Head: "Trưởng", Deputy: "Phó",
		},
		Units: []meeting.NewUnit{{ID: "u1", Name: "Nhóm Gió"}},
		Items: []meeting.NewItem{{ID: "i1", Name: "Đèn", Type: meeting.Other}},
	}
	setup.Info.Quorum.Num, setup.Info.Quorum.Den = 1, 2
	reworded := meeting.EntryEdit{Key: meeting.ActionKey("a1")}
	reworded.Lines, reworded.Was = []string{"Mua đèn"}, []string{"zqx"}
	for _, b := range []meeting.Body{
		meeting.Created{Setup: setup},
		meeting.ItemBegun{Item: "i1"},
		meeting.ActionGiven{ID: "a1", Text: "zqx"},
		meeting.MinutesEdited{Entries: []meeting.EntryEdit{reworded}},
	} {
		step, err := m.Validate(b, at, at, meeting.SecretarySeat)
		if err == nil {
			err = m.ApplyValidated(step)
		}
		if err != nil {
			t.Fatalf("%T: %v", b, err)
		}
	}
	for _, visible := range []bool{false, true} {
		c := &ui.Context{Lang: lang.English, Meeting: m}
		c.VisibleToRoom = visible
		if got := DescribeLatest(c); strings.Contains(got, "zqx") == visible {
			t.Errorf("VisibleToRoom = %t: got %q", visible, got)
		}
	}
}
