package command

import (
	"os"
	"path/filepath"
	"strings"

	"thuky/data/place"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/editor/spelling"
)

// systemWordListFolder is where Linux distributions install word lists.
const systemWordListFolder = "/usr/share/dict"

// wordListFolders returns the folders that may have a word list, in the order of
// preference: the data folder, the program's folder and the system's.
func wordListFolders() (folders []string) {
	if database, err := place.DefaultPath(); err == nil {
		folders = append(folders, filepath.Dir(database))
	}
	if program, err := os.Executable(); err == nil {
		if target, err := filepath.EvalSymlinks(program); err == nil {
			program = target
		}
		folders = append(folders, filepath.Dir(program))
	}
	return append(folders, systemWordListFolder)
}

// readWordList returns the first word list for l in folders, and its path. If
// there is none, it returns no words, and the path at which it looked first.
func readWordList(folders []string, l meeting.Language) (words, path string) {
	own := "british-english"
	if l == meeting.America {
		own = "american-english"
	}
	for _, folder := range folders {
		// Notepad appends ".txt". Fedora's list has another name. The list "words"
		// on macOS lacks plurals and past tenses, so it is of no use.
		for _, name := range []string{own, own + ".txt", "linux.words"} {
			path = filepath.Join(folder, name)
			if content, err := os.ReadFile(path); err == nil && len(content) > 0 {
				return string(content), path
			}
		}
	}
	return "", filepath.Join(folders[0], own)
}

// newSpellingChecker returns a checker for the language l that knows the words that the
// user has added in source. Without an English word list, it accepts every English word.
func newSpellingChecker(source store.Source, l meeting.Language) *spelling.Checker {
	checker := new(spelling.Checker)
	if l.Lang() == lang.Vietnamese {
		checker.SetLanguage(spelling.Vietnamese)
	} else if words, _ := readWordList(wordListFolders(), l); words != "" {
		checker.SetLanguage(spelling.English(words))
	}
	added, _ := source.Setting(spelling.AddedWordsSetting) // without them, the count is only higher
	for word := range strings.FieldsSeq(string(added)) {
		checker.Add(word)
	}
	return checker
}
