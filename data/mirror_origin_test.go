package data

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/templates"
	"thuky/meeting"
)

// namesIn returns the names of the files in folder that match pattern.
func namesIn(t *testing.T, folder, pattern string) []string {
	t.Helper()
	names, err := fs.Glob(os.DirFS(folder), pattern)
	must(t, err)
	return names
}

// writePhrases gives the laptop a file of phrases that has only a comment.
func (l *laptop) writePhrases(comment string) {
	l.t.Helper()
	must(l.t, os.WriteFile(filepath.Join(l.databaseDir(), templates.PhrasesFile), []byte("# "+comment), 0o600))
}

func packedPhrases(t *testing.T, path string) string {
	t.Helper()
	z, err := zip.OpenReader(path)
	must(t, err)
	content, err := fs.ReadFile(z, templates.PhrasesFile)
	must(t, err)
	must(t, z.Close())
	return string(content)
}

// newLender returns a laptop with a running meeting, wording and rules of its own.
func newLender(t *testing.T) *laptop {
	t.Helper()
	l := newLaptop(t)
	l.writePhrases("chess")
	must(t, l.SaveSetting(meeting.NamedRulesKey, []byte(`[{"name":"chess"}]`)))

	planned, err := demo.Planned()
	must(t, err)
	m, err := meeting.Fold(planned[:1])
	must(t, err)
	created, _ := m.Trail()[0].Body.(meeting.Created)
	created.Info.Organisation = "Chess Club"
	bodies := []meeting.Body{created, meeting.ItemBegun{Item: m.Items[0].ID}}
	events, err := meeting.Continue(nil, bodies, m.Info.Start, meeting.SecretarySeat)
	must(t, err)
	must(t, l.Import("chess", events))
	return l
}

func TestOrigin_GetsOnlyItsMeeting(t *testing.T) {
	lenders := map[string]string{"no stick": "", "own stick": "before", "stick chosen later": "after"}
	for name, choosesAt := range lenders {
		t.Run(name, func(t *testing.T) {
			borrower, lender, borrowed, own := newLaptop(t), newLender(t), t.TempDir(), t.TempDir()
			borrower.writePhrases("kites")
			borrower.startMeeting(borrowed)
			borrower.recordAndSync("first")
			before, file := namesIn(t, borrowed, "*"), onlyHandoverFile(t, borrowed)

			if choosesAt == "before" {
				must(t, lender.ChooseSecondLocation(own))
			}
			_, err := lender.TakeOver(file)
			must(t, err)
			if choosesAt == "after" {
				must(t, lender.ChooseSecondLocation(own))
			}
			lender.restartMirror() // restart
			must(t, lender.Backup("closing"))
			lender.recordAndSync("second")

			lender.checkFileIsCurrent(file)
			if after := namesIn(t, borrowed, "*"); !slices.Equal(after, before) {
				t.Errorf("the borrowed stick has %v, and had %v", after, before)
			}
			if phrases, rules := packedPhrases(t, file), handover.Rules(file); phrases != "# kites" || len(rules) > 0 {
				t.Errorf("the borrowed stick has the phrases %q and the rules %q", phrases, rules)
			}
			backups, meetings := namesIn(t, own, "*-closing.db"), namesIn(t, own, "*.thuky")
			if choosesAt != "" && (len(backups) != 1 || len(meetings) != 2) {
				t.Errorf("the lender's stick has %v and %v", backups, meetings)
			}
		})
	}
}

func TestOrigin_IsNotSetForOwnStick(t *testing.T) {
	l := newMirroredLaptop(t)
	continueOnAnotherLaptop(t, l.stick)
	_, err := l.TakeOver(onlyHandoverFile(t, l.stick))
	must(t, err)

	l.wantSecondLocation(l.stick)
	if backup.HasLocation(backup.Origin(l.laptop.Backend, demo.ID)) {
		t.Error("the laptop's own stick counts as borrowed")
	}
}

// The stick has gone home with its owner, and another has taken its path.
func TestOrigin_IsMissedOnlyIfItsMeetingChanges(t *testing.T) {
	l := newMirroredLaptop(t)
	lender := continueOnAnotherLaptop(t, l.stick)
	l.unplug()
	must(t, os.MkdirAll(l.stick, 0o700))
	must(t, newLaptop(t).ChooseSecondLocation(l.stick))

	lender.restartMirror()
	_, err := lender.catchUp()
	must(t, err)

	lender.recordDecision("later")
	_, err = lender.catchUp()
	checkError(t, err, fault.ErrAway)
	if files := namesIn(t, l.stick, "*.thuky"); files != nil {
		t.Errorf("the other stick has %v", files)
	}

	must(t, lender.ChooseSecondLocation(""))
	_, err = lender.catchUp()
	must(t, err)
}

// The meeting moves on to a third laptop while the second sleeps, and both record something.
func TestOrigin_IsWatchedForOtherComputers(t *testing.T) {
	l := newMirroredLaptop(t)
	second := continueOnAnotherLaptop(t, l.stick)
	third := continueOnAnotherLaptop(t, l.stick)
	if ahead := second.Ahead(); len(ahead) != 1 || !strings.HasPrefix(ahead[0], l.stick) {
		t.Errorf("Ahead = %v", ahead)
	}

	second.recordDecision("apart")
	mirror := NewMirror(second.Backend, func() []string { return nil })
	mirror.scanSecondLocation(demo.ID)
	status := mirror.Check(demo.ID)
	if status.State != meeting.CopyApart || status.Other.Head().Hash != third.events[len(third.events)-1].Hash {
		t.Fatalf("Check returned %+v", status)
	}

	holder, err := mirror.Resolve(demo.ID, status)
	must(t, err)
	if folder, err := backup.Locate(backup.Origin(second, holder), mirror.drives); folder != l.stick {
		t.Errorf("the other record goes to %q, %v", folder, err)
	}
}
