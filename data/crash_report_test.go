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

func TestReportFault_WritesReportNextToDatabase(t *testing.T) {
	dir, cause := t.TempDir(), errors.New("in Update")
	report := filepath.Join(dir, "thuky-loi-20261125-090500.txt")
	now := time.Date(2026, 11, 25, 9, 5, 0, 0, time.UTC)
	reportErr := ReportFault(filepath.Join(dir, "thuky.db"), now, "1.0", cause, []byte("goroutine 1"))
	for _, want := range []string{"thuky 1.0", "in Update", "goroutine 1"} {
		if raw := readFile(t, report); !strings.Contains(string(raw), want) {
			t.Errorf("the report does not say %q:\n%s", want, raw)
		}
	}
	info, err := os.Stat(report)
	must(t, err)
	if os.PathSeparator == '/' && info.Mode().Perm()&0o077 != 0 {
		t.Errorf("the report has mode %v", info.Mode())
	}
	messages, _ := lang.Sentence(reportErr)
	for l, want := range (lang.Text{"đều đã được lưu", "Everything that it had shown is saved"}) {
		complete := strings.Contains(messages[l], want) && strings.Contains(messages[l], report)
		if !errors.Is(reportErr, cause) || !complete {
			t.Error(messages[l])
		}
	}
	reportErr = ReportFault(filepath.Join(dir, "gone", "thuky.db"), time.Now(), "1.0", cause, nil)
	if strings.Contains(reportErr.Error(), ".txt") {
		t.Errorf("without a folder: %v", reportErr)
	}
}
