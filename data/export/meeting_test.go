package export

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/meeting"
)

// exportFileNames exports a meeting and returns the names of the files.
func exportFileNames(t *testing.T, events []meeting.Event, papers, formats []string) []string {
	t.Helper()
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	paths, _, err := (Office{}).Meeting(m, t.TempDir(), papers, formats, nil)
	if err != nil {
		t.Fatal(err)
	}
	names := make([]string, len(paths))
	for i, p := range paths {
		names[i] = filepath.Base(p)
		if info, err := os.Stat(p); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v", p, err)
		}
	}
	return names
}

func TestOfficeMeeting_WritesFilesOnlyWithContent(t *testing.T) {
	t.Parallel()
	planned, err := demo.Planned()
	if err != nil {
		t.Fatal(err)
	}
	if got, want := exportFileNames(t, planned, nil, []string{"md"}), []string{
		"bien-ban-hoi-nghi.md",
		"phieu-binh-xet-de-trong-co-thi-dua-nganh-tu-phap.md", "phieu-binh-xet-de-trong-co-thi-dua-cua-chinh-phu.md",
		"ban-giao-uoc-thi-dua.md", "danh-sach-diem-danh.md", "bang-diem.md", "chuong-trinh.md",
		"chuong-trinh-dieu-hanh.md",
		"phieu-kiem-co-thi-dua-nganh-tu-phap.md", "phieu-kiem-co-thi-dua-cua-chinh-phu.md",
		"bien-ban-kiem-phieu-de-trong-co-thi-dua-nganh-tu-phap.md",
		"bien-ban-kiem-phieu-de-trong-co-thi-dua-cua-chinh-phu.md",
	}; !slices.Equal(got, want) {
		t.Errorf("before the meeting: %q", got)
	}
	if got := exportFileNames(t, planned, []string{"log", "count", "proposal", "list"}, nil); len(got) != 0 {
		t.Errorf("before anybody is nominated: %q", got)
	}
	finished, err := demo.Finished()
	if err != nil {
		t.Fatal(err)
	}
	if got, want := exportFileNames(t, finished, nil, []string{"md"}), []string{
		"bien-ban-hoi-nghi.md",
		"nhat-ky-nhap-phieu-co-thi-dua-nganh-tu-phap.md", "nhat-ky-nhap-phieu-co-thi-dua-cua-chinh-phu.md",
		"bien-ban-kiem-phieu-co-thi-dua-nganh-tu-phap.md", "bien-ban-kiem-phieu-co-thi-dua-cua-chinh-phu.md",
		"phieu-binh-xet-co-thi-dua-nganh-tu-phap.md", "phieu-binh-xet-co-thi-dua-cua-chinh-phu.md",
		"to-trinh-de-nghi-khen-thuong.md", "danh-sach-de-nghi-khen-thuong.md",
		"ban-giao-uoc-thi-dua.md", "theo-doi-y-kien-chi-dao.md", "danh-sach-diem-danh.md", "bang-diem.md",
		"chuong-trinh.md", "chuong-trinh-dieu-hanh.md",
		"phieu-kiem-co-thi-dua-nganh-tu-phap.md", "phieu-kiem-co-thi-dua-cua-chinh-phu.md",
		"bien-ban-kiem-phieu-de-trong-co-thi-dua-nganh-tu-phap.md",
		"bien-ban-kiem-phieu-de-trong-co-thi-dua-cua-chinh-phu.md",
	}; !slices.Equal(got, want) {
		t.Errorf("after it: %q", got)
	}
	got := exportFileNames(t, finished, []string{"minutes", "count", "log"}, []string{"docx", "md"})
	if len(got) != 10 {
		t.Errorf("three document types in two formats: %q, want 10 files", got)
	}
	got = exportFileNames(t, finished, []string{"count"}, []string{"docx"})
	if len(got) != 2 || !strings.HasPrefix(got[0], "bien-ban-kiem-phieu") {
		t.Errorf("one document type: %q", got)
	}
	got = exportFileNames(t, finished, []string{"count", "log"}, []string{"json"})
	if len(got) != 1 || filepath.Ext(got[0]) != ".json" {
		t.Errorf("JSON only: %q, want one file", got)
	}
}

func TestOfficeMeeting_RejectsUnknownNames(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ papers, formats []string }{{[]string{"poem"}, nil}, {nil, []string{"odt"}}} {
		paths, _, err := (Office{}).Meeting(&meeting.Meeting{}, t.TempDir(), c.papers, c.formats, nil)
		if unknown := (*UnknownError)(nil); !errors.As(err, &unknown) || len(paths) != 0 {
			t.Errorf("%q, %v", paths, err)
		}
	}
	released := []string{
		"minutes", "resolution", "delegates",
		"log", "count", "ballot", "proposal", "list", "pledge", "follow-ups", "signin", "registration", "cards",
		"register", "scores", "programme", "runsheet", "tally", "blank-count",
		"draft", "invitation", "proxy", "name-plates", "conclusions", "extract", "news", "full-record", "reading",
		"confidential",
	}
	got := slices.DeleteFunc(Papers(), func(name string) bool { return !slices.Contains(released, name) })
	if !slices.Equal(got, released) {
		t.Errorf("%q", got)
	}
}
