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

// An organisation's files are read if they exist. Reading creates no file, and
// an invalid file leaves the defaults in force.
func TestOwnAgendasAndRules_ReadFolderOrFallBack(t *testing.T) {
	folder := t.TempDir()
	inFolder := func(name string) string { return filepath.Join(folder, name) }
	checkDefaults := func(wantErr error, wantText string) {
		t.Helper()
		kinds, err := OwnAgendas(folder)
		rules, err2 := OwnRules(folder)
		if kinds != nil || !reflect.DeepEqual(rules, meeting.StandardNamedRules()) {
			t.Errorf("%+v, %+v", kinds, rules)
		}
		for i, err := range []error{err, err2} {
			if !errors.Is(err, wantErr) {
				t.Errorf("%v", err)
			}
			message, ok := lang.Sentence(err)
			if !ok {
				continue
			}
			path := inFolder([]string{AgendaFile, RulesFile}[i])
			if !strings.Contains(message[lang.Vietnamese], wantText) || !strings.Contains(message[lang.English], path) {
				t.Error(message)
			}
		}
	}
	checkDefaults(nil, "")
	if _, err := os.Stat(inFolder(AgendaFile)); !errors.Is(err, os.ErrNotExist) {
		t.Error("a file was made")
	}

	writeFile := func(name, content string) {
		t.Helper()
		fixture.Must(t, os.WriteFile(inFolder(name), []byte(content), 0o600))
	}
	writeFile(AgendaFile,
		"[[meeting]]\nkey='x'\nname='Giao ban'\ntitle='Giao ban'\nitems=[{name='Báo cáo',part='report'}]")
	writeFile(RulesFile, "[[rule]]\nname='Cụm'\nmethod='hands'\nbase='present'")
	kinds, err := OwnAgendas(folder)
	if err != nil || len(kinds) != 1 || kinds[0].Name != "Giao ban" {
		t.Errorf("OwnAgendas = %+v, %v", kinds, err)
	}
	if rules, err := OwnRules(folder); err != nil || len(rules) != 1 || rules[0].Name != "Cụm" {
		t.Errorf("OwnRules = %+v, %v", rules, err)
	}

	// Notepad adds ".txt" to the name.
	fixture.Must(t, os.Rename(inFolder(AgendaFile), inFolder(AgendaFile+".txt")))
	if again, err := OwnAgendas(folder); err != nil || !reflect.DeepEqual(again, kinds) {
		t.Errorf("%+v, %v", again, err)
	}
	writeFile(AgendaFile, "[[meeting]]\nkey='y'\nname='Cũ'\ntitle='Cũ'\nitems=[{name='Báo cáo',part='report'}]")
	both, err := OwnAgendas(folder)
	message, _ := lang.Sentence(err)
	want := inFolder(AgendaFile) +
		": phần mềm dùng tệp này và bỏ qua agenda.toml.txt bên cạnh. Hãy giữ tệp đúng và đổi tên tệp còn lại."
	if len(both) != 1 || both[0].Name != "Cũ" || !errors.Is(err, ErrInput) || message[lang.Vietnamese] != want {
		t.Errorf("%+v, %v", both, err)
	}
	fixture.Must(t, os.Remove(inFolder(AgendaFile)))
	writeFile(AgendaFile+".txt", "x")
	_, err = OwnAgendas(folder)
	if err == nil || !strings.HasPrefix(err.Error(), inFolder(AgendaFile+".txt")+", line 1: ") {
		t.Error(err)
	}
	fixture.Must(t, os.Remove(inFolder(AgendaFile+".txt")))

	for _, name := range []string{AgendaFile, RulesFile} {
		writeFile(name, "\n[nothing]\n")
	}
	checkDefaults(ErrUnknownKey, "dòng 2: mục “nothing” không hợp lệ ở đây")
	for _, name := range []string{AgendaFile, RulesFile} {
		fixture.Must(t, errors.Join(os.Remove(inFolder(name)), os.Mkdir(inFolder(name), 0o700)))
	}
	checkDefaults(fault.ErrNotFile, inFolder(""))
}

// Write creates the folder if necessary, and never overwrites a file.
func TestWrite_NeverOverwrites(t *testing.T) {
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
	detailed, _ := errors.AsType[*fault.Error](err)
	vi := detailed.Sentence()[lang.Vietnamese]
	if !strings.Contains(vi, paths[0]+", "+paths[1]) || strings.Contains(vi, paths[2]) {
		t.Error(vi)
	}
	if _, err := os.Stat(paths[2]); !errors.Is(err, os.ErrNotExist) {
		t.Error("a file was written despite the conflict")
	}
	if got, _ := os.ReadFile(paths[1]); string(got) != "of the office" {
		t.Errorf("%s", got)
	}
	_, err = Write(filepath.Join(paths[1], "x"), lang.English)
	if !errors.Is(err, fault.ErrNoFolder) || !fault.Misused(err) {
		t.Errorf("in a file: %v", err)
	}
	if _, err := Write(paths[1], lang.English); !errors.Is(err, fault.ErrNoFolder) {
		t.Errorf("a file: %v", err)
	}
	locked := filepath.Join(dir, "locked")
	fixture.Must(t, os.Mkdir(locked, 0o500))
	if runtime.GOOS == "windows" || os.Geteuid() == 0 { // the folder's mode does not stop these
		return
	}
	if _, err := Write(locked, lang.English); !errors.Is(err, fault.ErrNoPermission) {
		t.Errorf("locked: %v", err)
	}
	if _, err := Write(filepath.Join(locked, "x"), lang.English); !errors.Is(err, fault.ErrNoPermission) {
		t.Errorf("in a locked one: %v", err)
	}
}

func TestOwnPhrases_CreatesThenReadsFile(t *testing.T) {
	folder := t.TempDir()
	own, path, made, err := OwnPhrases(folder, lang.Vietnamese)
	fixture.Must(t, err)
	if !made || own != nil || filepath.Base(path) != PhrasesFile {
		t.Fatal(own, path, made)
	}
	info, err := os.Stat(path)
	fixture.Must(t, err)
	if runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("mode = %v, want 0600", info.Mode())
	}
	if own, _, made, err := OwnPhrases(folder, lang.Vietnamese); err != nil || made || own != nil {
		t.Errorf("the standard phrases count as custom: %v, %t, %v", own, made, err)
	}
	fixture.Must(t, os.WriteFile(path, []byte("[votes]\npassed = 'Hội nghị tán thành.'\n"), 0o600))
	own, _, made, err = OwnPhrases(folder, lang.Vietnamese)
	if err != nil || made || own["votes.passed"] != "Hội nghị tán thành." {
		t.Errorf("%v, %t, %v", own, made, err)
	}
	fixture.Must(t, os.WriteFile(path, []byte("[votes]\n\npass = 'x'\n"), 0o600))
	_, _, _, err = OwnPhrases(folder, lang.Vietnamese)
	if !errors.Is(err, phrase.ErrUnknown) || !strings.HasPrefix(err.Error(), path+", line 3: ") {
		t.Error(err)
	}
}

// A system error gets a translated message that names the path.
func TestOwnPhrases_ReportsFolderAtPath(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, PhrasesFile)
	fixture.Must(t, os.Mkdir(path, 0o700))
	_, _, _, err := OwnPhrases(folder, lang.Vietnamese)
	if message, _ := lang.Sentence(err); !strings.Contains(message[lang.Vietnamese], path) {
		t.Errorf("%v", err)
	}
}
