package data

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
)

func TestAFaultIsReportedBesideTheDatabase(t *testing.T) {
	dir, cause := t.TempDir(), errors.New("in Update")
	report := filepath.Join(dir, "thuky-loi-20261125-090500.txt")
	fault := ReportFault(filepath.Join(dir, "thuky.db"), time.Date(2026, 11, 25, 9, 5, 0, 0, time.UTC), "1.0", cause,
		[]byte("goroutine 1"))
	for _, want := range []string{"thuky 1.0", "in Update", "goroutine 1"} {
		if raw := read(t, report); !strings.Contains(string(raw), want) {
			t.Errorf("the report does not say %q:\n%s", want, raw)
		}
	}
	if info, err := os.Stat(report); err != nil || info.Mode().Perm()&0o077 != 0 && os.PathSeparator == '/' {
		t.Errorf("%v, %v", info.Mode(), err)
	}
	said, _ := lang.Sentence(fault)
	for l, want := range (lang.Text{"mọi việc đã hiện đều được lưu", "all that was shown is saved"}) {
		if !errors.Is(fault, cause) || !strings.Contains(said[l], want) || !strings.Contains(said[l], report) {
			t.Error(said[l])
		}
	}
	if fault := ReportFault(filepath.Join(dir, "gone", "thuky.db"), time.Now(), "1.0", cause, nil); strings.Contains(fault.Error(), ".txt") {
		t.Errorf("without a folder: %v", fault)
	}
}
