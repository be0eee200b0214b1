package export_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/meeting"
)

// renderJSON replays events and returns the meeting as JSON.
func renderJSON(t *testing.T, events []meeting.Event) []byte {
	t.Helper()
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if err := export.JSON(&b, m); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// loadRecord returns the events of a meeting record in the testdata of package
// meeting.
func loadRecord(t *testing.T, name string) []meeting.Event {
	t.Helper()
	file, err := os.ReadFile(filepath.Join("..", "..", "meeting", "testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	var events []meeting.Event
	for line := range bytes.Lines(file) {
		e, err := meeting.DecodeEvent(bytes.TrimSpace(line))
		if err != nil {
			t.Fatal(err)
		}
		events = append(events, e)
	}
	return events
}

func TestJSON_Golden(t *testing.T) {
	t.Parallel()
	finished, err := demo.Finished()
	if err != nil {
		t.Fatal(err)
	}
	checkGolden(t, "thuky-du-lieu.json", renderJSON(t, finished))
}

func TestJSON_RoundTripsThroughData(t *testing.T) {
	t.Parallel()
	planned, err := demo.Planned()
	if err != nil {
		t.Fatal(err)
	}
	for name, events := range map[string][]meeting.Event{
		"planned":     planned,
		"kinds":       loadRecord(t, "every-kind.jsonl"),
		"signing":     loadRecord(t, "every-signing.jsonl"),
		"counts":      loadRecord(t, "every-count.jsonl"),
		"answers":     loadRecord(t, "every-answer.jsonl"),
		"motions":     loadRecord(t, "every-motion.jsonl"),
		"scores":      loadRecord(t, "every-score.jsonl"),
		"register":    loadRecord(t, "every-registration.jsonl"),
		"follow-ups":  loadRecord(t, "every-follow-up.jsonl"),
		"preparation": loadRecord(t, "every-preparation.jsonl"),
	} {
		file := renderJSON(t, events)
		// Decoding and encoding again must neither lose a field nor find an
		// unknown one.
		var d export.Data
		reader := json.NewDecoder(bytes.NewReader(file))
		reader.DisallowUnknownFields()
		if err := reader.Decode(&d); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var again bytes.Buffer
		e := json.NewEncoder(&again)
		e.SetIndent("", "  ")
		e.SetEscapeHTML(false)
		if err := e.Encode(d); err != nil || again.String() != string(file) {
			t.Errorf("%s: read and written again it differs at byte %d, %v", name,
				exporttest.FirstDifference(again.String(), string(file)), err)
		}
		if d.Schema != export.Schema || d.Events != uint64(len(events)) {
			t.Errorf("%s: %q of %d events", name, d.Schema, d.Events)
		}
		if bytes.Contains(file, []byte("null")) {
			checkNullFields(t, name, file)
		}
	}
}

// checkNullFields reports fields, such as lists, that must not be null but are.
func checkNullFields(t *testing.T, name string, file []byte) {
	t.Helper()
	allowed := []string{
		"began", "adjourned", "signed", "heads", "cluster_heads", "substitute", "arrived", "to", "ceiling", "issued",
		"ended", "voided", "count", "settlement", "consensus", "casting", "motion", "percent",
	}
	for line := range strings.Lines(string(file)) {
		if field, isNull := strings.CutSuffix(strings.TrimRight(strings.TrimSpace(line), ","), ": null"); isNull {
			if !strings.Contains(" "+strings.Join(allowed, " ")+" ", " "+strings.Trim(field, `"`)+" ") {
				t.Errorf("%s: %s is null", name, field)
			}
		}
	}
}

func TestDataOf_HidesUndeclaredCounts(t *testing.T) {
	t.Parallel()
	events := loadRecord(t, "every-count.jsonl")
	rounds := 0
	for n := 1; n <= len(events); n++ {
		m, err := meeting.Fold(events[:n])
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range export.DataOf(m).Rounds {
			if (r.Count != nil) != (r.State == string(meeting.Declared)) {
				t.Fatalf("after %d events round %s is %s and has its count: %v", n, r.ID, r.State, r.Count != nil)
			}
			rounds++
		}
	}
	if rounds == 0 {
		t.Error("there is no round")
	}
}

func TestJSON_ReportsErrorIfNotWritten(t *testing.T) {
	t.Parallel()
	m := exporttest.Must(meeting.Fold(exporttest.Must(demo.Planned())))
	if err := export.JSON(&exporttest.LimitedWriter{Capacity: 10}, m); !errors.Is(err, exporttest.ErrFull) {
		t.Errorf("%v", err)
	}
}

func TestJSON_IncludesDeclinesAndDividedMotions(t *testing.T) {
	t.Parallel()
	for record, wants := range map[string][]string{
		"every-decline.jsonl": {`"nobody":"reopen"`, `"declined":[{"name":"`, `"then":"next","next":"`, `"then":"open","next":""`, `"winners":[]`},
		"every-part.jsonl":    {`"motions":[{"id":"`, `"together":["`, `"state":"divided"`},
		"every-panel.jsonl":   {`"role":"credentials"`},
	} {
		var got bytes.Buffer
		if err := json.Compact(&got, renderJSON(t, loadRecord(t, record))); err != nil {
			t.Fatal(err)
		}
		for _, want := range wants {
			if !strings.Contains(got.String(), want) {
				t.Errorf("%s: %s is missing", record, want)
			}
		}
	}
}

func TestDataOf_KeepsFactsApartFromWording(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, time.March, 3, 19, 30, 0, 0, time.UTC)
	setup := meeting.Setup{
		Info: meeting.EnglishTemplates()[1].Setup(2026, at, func() meeting.ID { return "x" }).Info,
		Items: []meeting.NewItem{
			{ID: "i1", Name: "Reports", Type: meeting.Report}, {ID: "i2", Name: "Treasurer", Type: meeting.Report},
		},
	}
	events, err := meeting.Begin([]meeting.Body{
		meeting.Created{Setup: setup},
		meeting.OutlineSet{Items: []meeting.OutlineItem{{Item: "i1", Level: 1}, {Item: "i2", Level: 2, Label: "a)"}}},
		meeting.ItemBegun{Item: "i2"},
		meeting.DecisionMade{ID: "d1", Text: "Buy a lamp"},
		meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{
				{Key: "text/t1", Lines: []string{"**Bank**", "- £5"}},
				{Key: "decision/d1", Lines: []string{"Agreed"}, Omit: true},
			},
			Orders: []meeting.SectionOrder{{Section: "item/i2", Keys: []meeting.EntryKey{"text/t1"}}},
		},
	}, at, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	d := export.DataOf(m)
	if it := d.Items[1]; it.Note != "**Bank**\n- £5" || it.Level != 2 || it.Label != "a)" {
		t.Errorf("the item is %+v", it)
	}
	if got := d.Decisions[0].Text; got != "Buy a lamp" {
		t.Errorf("the decision is %q", got)
	}
	want := []export.EntryData{
		{"heading/item/i2", "item/i2", "heading", "", true},
		{"text/t1", "item/i2", "text", "**Bank**\n- £5", true},
		{"decision/d1", "item/i2", "recorded", "Agreed", false},
	}
	got := slices.DeleteFunc(d.Entries, func(e export.EntryData) bool { return e.Section != "item/i2" })
	if !slices.Equal(got, want) {
		t.Errorf("the entries are %+v", got)
	}
}

func TestJSON_ReportsPostponedElection(t *testing.T) {
	t.Parallel()
	var d export.Data
	if err := json.Unmarshal(renderJSON(t, loadRecord(t, "every-postponement.jsonl")), &d); err != nil {
		t.Fatal(err)
	}
	award, head := d.Elections[0].Postponement, d.Elections[2].Postponement
	if award != nil || head == nil || *head != (export.PostponementData{Item: "i1", Reason: "thiếu ứng cử viên"}) {
		t.Errorf("the award has the postponement %+v, and the election %+v", award, head)
	}
}
