//go:build linux || windows

package data

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/ballots"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/templates"
	"thuky/meeting/lang"
)

func TestReaders_AdviseClosingFileThatIsHeld(t *testing.T) {
	var be Backend
	readText := func(read func(string) ([]string, lang.Text, error)) func(string) error {
		return func(path string) error { _, _, err := read(path); return err }
	}
	for name, read := range map[string]func(path string) error{
		"report.docx":   readText(be.ReadText),
		"notes.md":      readText(be.ReadNotes),
		"agenda.docx":   readText(be.ReadAgenda),
		"agenda.xlsx":   readText(be.ReadAgenda),
		"members.xlsx":  func(path string) error { _, err := be.Roster(path, "", ""); return err },
		"papers.csv":    func(path string) error { _, err := (ballots.Layout{}).CountForSeats(path, 1); return err },
		"meeting.thuky": func(path string) error { _, err := archive.ReadFile(path); return err },
		"scan.pdf":      func(path string) error { return newBookBackend(t).StoreFiles([]string{path})[0].Err },
		"emblem.png":    func(path string) error { return templates.SetSlideEmblem(t.TempDir(), path) },
	} {
		path := filepath.Join(t.TempDir(), name)
		fixture.Write(t, path, []byte("sound"))
		holdAsWordDoes(t, path)

		err := read(path)
		message, _ := lang.Sentence(err)
		advises := strings.Contains(message[lang.English], "Close it or download it")
		if !errors.Is(err, fault.ErrUnavailable) || !advises {
			t.Errorf("%s gives %q, %v", name, message, err)
		}
	}
}
