package templates

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// TestTheOfficesOwnTemplates are read in their folder where they are there; reading makes no file, and a file that
// cannot be used leaves the standard ones.
func TestTheOfficesOwnTemplates(t *testing.T) {
	folder := t.TempDir()
	beside := func(name string) string { return filepath.Join(folder, name) }
	standard := func(wantErr error, says string) {
		t.Helper()
		kinds, err := OwnAgendas(folder)
		rules, err2 := OwnRules(folder)
		if kinds != nil || !reflect.DeepEqual(rules, meeting.Profiles()) {
			t.Errorf("%+v, %+v", kinds, rules)
		}
		for i, err := range []error{err, err2} {
			if !errors.Is(err, wantErr) {
				t.Errorf("%v", err)
			}
			if said, ok := lang.Sentence(err); ok && (!strings.Contains(said[lang.Vietnamese], says) || !strings.Contains(said[lang.English], beside([]string{AgendaFile, RulesFile}[i]))) {
				t.Error(said)
			}
		}
	}
	standard(nil, "")
	if _, err := os.Stat(beside(AgendaFile)); !errors.Is(err, os.ErrNotExist) {
		t.Error("a file was made")
	}

	fixture.Must(t,
		os.WriteFile(beside(AgendaFile),
			[]byte("[[meeting]]\nkey='x'\nname='Giao ban'\ntitle='Giao ban'\nitems=[{name='Báo cáo',part='report'}]"),
			0o600))
	fixture.Must(t,
		os.WriteFile(beside(RulesFile), []byte("[[rule]]\nname='Cụm'\nmethod='hands'\nbase='present'"), 0o600))
	kinds, err := OwnAgendas(folder)
	rules, err2 := OwnRules(folder)
	if err != nil || err2 != nil || len(kinds) != 1 || kinds[0].Name != "Giao ban" || len(rules) != 1 || rules[0].Name != "Cụm" {
		t.Errorf("%+v, %+v, %v, %v", kinds, rules, err, err2)
	}

	// As Notepad saves it, and as it is named then.
	fixture.Must(t, os.Rename(beside(AgendaFile), beside(AgendaFile+".txt")))
	if again, err := OwnAgendas(folder); err != nil || !reflect.DeepEqual(again, kinds) {
		t.Errorf("%+v, %v", again, err)
	}
	fixture.Must(t,
		os.WriteFile(beside(AgendaFile),
			[]byte("[[meeting]]\nkey='y'\nname='Cũ'\ntitle='Cũ'\nitems=[{name='Báo cáo',part='report'}]"), 0o600))
	both, err := OwnAgendas(folder)
	if said, _ := lang.Sentence(err); len(both) != 1 || both[0].Name != "Cũ" || !errors.Is(err, ErrInput) || said[lang.Vietnamese] != beside(AgendaFile)+": tệp này có hiệu lực, còn agenda.toml.txt bên cạnh thì không: giữ tệp đúng, xóa tệp kia." {
		t.Errorf("%+v, %v", both, err)
	}
	fixture.Must(t, os.Remove(beside(AgendaFile)))
	fixture.Must(t, os.WriteFile(beside(AgendaFile+".txt"), []byte("x"), 0o600))
	if _, err := OwnAgendas(folder); err == nil || !strings.HasPrefix(err.Error(), beside(AgendaFile+".txt")+", line 1: ") {
		t.Error(err)
	}
	fixture.Must(t, os.Remove(beside(AgendaFile+".txt")))

	for _, name := range []string{AgendaFile, RulesFile} {
		fixture.Must(t, os.WriteFile(beside(name), []byte("\n[nothing]\n"), 0o600))
	}
	standard(ErrUnknownKey, "dòng 2: mục “nothing” không có ở đây")
	for _, name := range []string{AgendaFile, RulesFile} {
		fixture.Must(t, errors.Join(os.Remove(beside(name)), os.Mkdir(beside(name), 0o700)))
	}
	standard(fault.ErrNotFile, beside(""))
}

// TestTemplatesAreWrittenOnce: into a folder that need not be there, and over nothing that stands in it.
func TestTemplatesAreWrittenOnce(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mẫu", "2026")
	paths, err := Write(dir, lang.Vietnamese)
	fixture.Must(t, err)
	files, err := allFiles(lang.Vietnamese)
	fixture.Must(t, err)
	for i, file := range files {
		got, err := os.ReadFile(paths[i])
		if err != nil || string(got) != string(file.Content) || paths[i] != filepath.Join(dir, file.Name) {
			t.Errorf("%s: %v", paths[i], err)
		}
	}
	fixture.Must(t, errors.Join(os.WriteFile(paths[1], []byte("of the office"), 0o600), os.Remove(paths[2])))
	again, err := Write(dir, lang.Vietnamese)
	if !errors.Is(err, fault.ErrTaken) || !fault.Misused(err) || again != nil {
		t.Fatalf("%v, %v", again, err)
	}
	wrong, _ := errors.AsType[*fault.Error](err)
	vi := wrong.Sentence()[lang.Vietnamese]
	if !strings.Contains(vi, paths[0]+", "+paths[1]) || strings.Contains(vi, paths[2]) {
		t.Error(vi)
	}
	if _, err := os.Stat(paths[2]); !errors.Is(err, os.ErrNotExist) {
		t.Error("one was written all the same")
	}
	if got, _ := os.ReadFile(paths[1]); string(got) != "of the office" {
		t.Errorf("%s", got)
	}
	if _, err := Write(filepath.Join(paths[1], "x"), lang.English); !errors.Is(err, fault.ErrNoFolder) || !fault.Misused(err) {
		t.Errorf("in a file: %v", err)
	}
	if _, err := Write(paths[1], lang.English); !errors.Is(err, fault.ErrNoFolder) {
		t.Errorf("a file: %v", err)
	}
	locked := filepath.Join(dir, "locked")
	fixture.Must(t, os.Mkdir(locked, 0o500))
	if runtime.GOOS == "windows" || os.Geteuid() == 0 { // which write anywhere
		return
	}
	if _, err := Write(locked, lang.English); !errors.Is(err, fault.ErrNoPermission) {
		t.Errorf("locked: %v", err)
	}
	if _, err := Write(filepath.Join(locked, "x"), lang.English); !errors.Is(err, fault.ErrNoPermission) {
		t.Errorf("in a locked one: %v", err)
	}
}

func TestTheFileOfPhrasesIsMadeOnceAndRead(t *testing.T) {
	folder := t.TempDir()
	own, path, made, err := OwnPhrases(folder, lang.Vietnamese)
	fixture.Must(t, err)
	if !made || own != nil || filepath.Base(path) != PhrasesFile {
		t.Fatal(own, path, made)
	}
	if info, err := os.Stat(path); err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Error(info.Mode(), err)
	}
	if own, _, made, err := OwnPhrases(folder, lang.Vietnamese); err != nil || made || own != nil {
		t.Errorf("the standard words are not the office's own: %v, %t, %v", own, made, err)
	}
	fixture.Must(t, os.WriteFile(path, []byte("[votes]\npassed = 'Hội nghị tán thành.'\n"), 0o600))
	if own, _, made, err := OwnPhrases(folder, lang.Vietnamese); err != nil || made || own["votes.passed"] != "Hội nghị tán thành." {
		t.Errorf("%v, %t, %v", own, made, err)
	}
	fixture.Must(t, os.WriteFile(path, []byte("[votes]\n\npass = 'x'\n"), 0o600))
	if _, _, _, err := OwnPhrases(folder, lang.Vietnamese); !errors.Is(err, phrase.ErrUnknown) || !strings.HasPrefix(err.Error(), path+", line 3: ") {
		t.Error(err)
	}
}

// What the system says about the file is a sentence, in the language of the screen.
func TestAFolderForTheFileOfPhrasesIsSaid(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, PhrasesFile)
	fixture.Must(t, os.Mkdir(path, 0o700))
	_, _, _, err := OwnPhrases(folder, lang.Vietnamese)
	if said, _ := lang.Sentence(err); !strings.Contains(said[lang.Vietnamese], path) {
		t.Errorf("%v", err)
	}
}
