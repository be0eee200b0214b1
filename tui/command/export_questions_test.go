package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
)

// exportSitting stores the meeting of h, and exports it as Markdown with the given arguments. It returns the
// text of the files, the messages and the exit status.
func exportSitting(t *testing.T, h *storytest.Sitting, args ...string) (documents, messages string, status int) {
	t.Helper()
	path, folder := filepath.Join(t.TempDir(), "school.db"), t.TempDir()
	keeper, err := data.OpenKeeper(path)
	fixture.Must(t, err)
	var events []meeting.Event
	for _, s := range h.M.Trail() {
		events = append(events, s.Event)
	}
	fixture.Must(t, keeper.Import("first", events))
	fixture.Must(t, keeper.Close())

	var out, errOut strings.Builder
	args = append([]string{"--lang", "en", "--db", path, "export", "--format", "md", "--out", folder}, args...)
	status = Run(args, &out, &errOut)
	for file := range strings.Lines(out.String()) {
		content, err := os.ReadFile(strings.TrimSpace(file))
		fixture.Must(t, err)
		documents += string(content)
	}
	return documents, errOut.String(), status
}

func TestExport_WithholdsNoticeUntilConclusionsAreChosen(t *testing.T) {
	const remark, notice = "Giữ nguyên lịch thi.", "thông báo để biết"
	h := storytest.PasteAgenda(t, lang.Vietnamese, "hoi-dong", "1. Báo cáo", "2. Kết luận").Begin(1, 2)
	h.Write(2, remark).Record(meeting.DecisionMade{ID: "d", Text: "Mua bảng mới"}, meeting.Closed{Draft: true})

	for _, c := range []struct {
		args      string
		status    int
		documents []string
	}{
		{"--paper conclusions", exitCheckFailed, []string{"!" + notice}},
		{"", exitCheckFailed, []string{"BIÊN BẢN", "!" + notice}},
		{"--paper minutes", exitOK, []string{remark}},
		{"--paper conclusions --conclusions all", exitOK, []string{notice, remark}},
		{"--paper conclusions --conclusions none", exitOK, []string{notice, "!" + remark}},
		{"--conclusions some", exitBadInput, []string{"!BIÊN BẢN"}},
	} {
		documents, messages, status := exportSitting(t, h, strings.Fields(c.args)...)
		if status != c.status {
			t.Errorf("%q exits with %d: %s", c.args, status, messages)
		}
		storytest.WantText(t, documents, c.documents...)
		if c.status == exitCheckFailed {
			storytest.WantText(t, messages, remark, "--conclusions all|none")
		}
	}
}

func TestExport_ConclusionsFlagCitesStoredRecord(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "hoi-dong", "1. Báo cáo", "2. Kết luận").Begin(1, 2)
	h.Write(2, "Giữ nguyên lịch thi.").Record(meeting.Closed{Draft: true})

	documents, _, _ := exportSitting(t, h, "--format", "json", "--conclusions", "all")
	storytest.WantText(t, documents, h.M.Head().Hash.String())
}

func TestExport_RefusesClosedMeetingWithOpenQuestion(t *testing.T) {
	const line = "Apologies: Gus Pike"
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Kites").Begin(1, 2)
	key := meeting.ExcusedDetail.Key("line")
	h.Record(meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{{Key: key, Lines: []string{line}}},
		Orders:  []meeting.SectionOrder{{Section: h.Section(2), Keys: []meeting.EntryKey{key}}},
	})

	for _, want := range []int{exitOK, exitCheckFailed} {
		documents, messages, status := exportSitting(t, h, "--paper", "minutes")
		if status != want || (documents != "") != (want == exitOK) {
			t.Errorf("a meeting that is %s exits with %d, and writes %q", h.M.Phase(), status, documents)
		}
		storytest.WantText(t, messages, line, "F7")
		storytest.TryToRecord(h.M, meeting.Closed{Draft: true})
	}
}
