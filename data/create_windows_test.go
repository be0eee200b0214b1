package data

import (
	"os"
	"strings"
	"testing"

	"thuky/data/fault"
	"thuky/data/templates"
	"thuky/meeting/lang"
)

func TestOpen_ReportsMissingDrive(t *testing.T) {
	drive := `b:\`
	for letter := 'd'; letter <= 'z'; letter++ {
		if _, err := os.Stat(string(letter) + `:\`); err != nil {
			drive = string(letter) + `:\`
		}
	}
	_, err := Open(drive + `missing\a.db`)
	checkError(t, err, fault.ErrNoDrive)
	messages, ok := lang.Sentence(err)
	want := "The drive " + drive + " is not available. Connect it or choose another location."
	if !ok || !strings.EqualFold(messages[lang.English], want) {
		t.Errorf("%q, want %q", messages, want)
	}
	_, err = templates.Write(drive+"missing", lang.English)
	checkError(t, err, fault.ErrNoDrive)
}
