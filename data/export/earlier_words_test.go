package export_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// In testdata/pages/edited.jsonl, commit 14f32c23 reworded each passage that now has other words, and then
// signed the minutes. It gave no warning, and printed edited.md. Never regenerate them.

func readEditedRecord(t *testing.T) []meeting.Event {
	t.Helper()
	stored, err := archive.ReadFile(filepath.Join("testdata", "pages", "edited.jsonl"))
	fixture.Must(t, err)
	return stored.Events
}

// editedRecordBefore returns the events of edited.jsonl that precede the first of the given type.
func editedRecordBefore(t *testing.T, eventKind string) []meeting.Event {
	t.Helper()
	events := readEditedRecord(t)
	return events[:slices.IndexFunc(events, func(e meeting.Event) bool { return strings.HasPrefix(e.Kind, eventKind) })]
}

func TestEarlierWords_StayInSignedMinutes(t *testing.T) {
	t.Parallel()
	want := string(fixture.Read(t, filepath.Join("testdata", "pages", "edited.md")))
	if _, got := replayToMarkdown(t, readEditedRecord(t)); got != want {
		t.Errorf("the signed minutes are now:\n%s", got)
	}
}

func TestEarlierWords_RaiseNoWarningInEditedPassages(t *testing.T) {
	t.Parallel()
	m, _ := replayToMarkdown(t, editedRecordBefore(t, "minutes-signed"))
	if keys := m.EditedEntryKeys(); len(keys) != 7 {
		t.Fatalf("the edited passages are %q, want 7", keys)
	}

	for _, e := range minutes.EntriesWithWarnings(paper.MinutesSections(m)) {
		t.Errorf("%s has warning %d", e.Key, e.Warning)
	}
}

func TestEarlierWords_LeaveUneditedMinutes(t *testing.T) {
	t.Parallel()
	unedited := editedRecordBefore(t, "minutes-edited")
	m, minutes := replayToMarkdown(t, unedited)
	signing, err := meeting.Continue(unedited, []meeting.Body{m.Sign()}, m.Head().At, meeting.SecretarySeat)
	fixture.Must(t, err)
	_, reprint := replayToMarkdown(t, slices.Concat(unedited, signing))

	for earlier, now := range map[string]string{
		"Chủ trì (chủ tọa):":              "Chủ trì:",
		"Trúng cử Thủ quỹ: Hà Văn Mẫu.":   "Hà Văn Mẫu trúng cử Thủ quỹ.",
		"| Được bầu |":                    "| Trúng cử |",
		"| Không được bầu |":              "| Không trúng cử |",
		"**CHỦ TỌA** |":                   "**CHỦ TỌA**<br>*Chủ tịch* | **CHỦ TỌA**<br>*Phó Chủ tịch* |",
		"30 trên 40":                      "30/40",
		"32 trên 40":                      "32/40",
		"| Số tán thành | Không đồng ý |": "| Đồng ý | Không đồng ý |",
		"| 1 | Lê Thị Mẫu":                "Lê Thị Mẫu, Phó Chủ tịch, được 30 phiếu (93,75% trên 32 hội viên).",
	} {
		for _, got := range []string{minutes, reprint} {
			if strings.Contains(got, earlier) || !strings.Contains(got, now) {
				t.Errorf("want %q instead of %q in:\n%s", now, earlier, got)
			}
		}
	}
}

func TestEarlierWords_StayOutOfTellersReports(t *testing.T) {
	t.Parallel()
	m, _ := replayToMarkdown(t, editedRecordBefore(t, "minutes-signed"))
	got := export.Text(paper.Counts(m)[0])
	for _, want := range []string{"Đồng ý\tKhông đồng ý", "1\tLê Thị Mẫu", "Lê Thị Mẫu trúng cử Chủ tịch"} {
		if !strings.Contains(got, want) {
			t.Errorf("the report on a sole candidate lacks %q:\n%s", want, got)
		}
	}
}
