package templates

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// OwnAgendas returns the meeting types in the [AgendaFile] in folder, or nil if
// the file is missing or invalid. They may refer to rules in the folder's
// [RulesFile]. Errors in that file are reported by [OwnRules], not here.
func OwnAgendas(folder string) ([]meeting.Template, error) {
	rules, _ := OwnRules(folder)
	parse := func(path string, src io.Reader) ([]meeting.Template, error) { return parseAgendas(path, src, rules) }
	return readOptionalFile(filepath.Join(folder, AgendaFile), parse)
}

// OwnRules returns the voting rules in the [RulesFile] in folder, or the
// standard rules if there is no such file. If the file is invalid, it returns
// the standard rules and an error.
func OwnRules(folder string) ([]meeting.NamedRule, error) {
	rules, err := readOptionalFile(filepath.Join(folder, RulesFile), Rules)
	if rules == nil {
		rules = meeting.StandardNamedRules()
	}
	return rules, err
}

// openWithTxtFallback opens path or, if it does not exist, path with ".txt"
// appended. Notepad adds that extension and Explorer hides it. The function
// also returns the path that it used.
func openWithTxtFallback(path string) (*os.File, string, error) {
	f, err := regular.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		if text, err := regular.Open(path + ".txt"); !errors.Is(err, fs.ErrNotExist) {
			return text, path + ".txt", err
		}
	}
	return f, path, err
}

// checkNoTxtCopy returns an error if path also exists with ".txt" appended.
// Notepad may have saved the user's changes to that copy, which is ignored.
func checkNoTxtCopy(path string) error {
	if _, err := os.Stat(path + ".txt"); err != nil {
		return nil
	}
	return inputError(path, 0, lang.Errorf(nil, lang.Text{
		"phần mềm dùng tệp này và bỏ qua %s bên cạnh. Hãy giữ tệp đúng và đổi tên tệp còn lại.",
		"this file is in use, and %s next to it is ignored. Keep the right one and rename the other.",
	}, filepath.Base(path)+".txt"))
}

// readOptionalFile parses the file at path with parse. It returns nil and no
// error if the file does not exist.
func readOptionalFile[T any](path string, parse func(string, io.Reader) ([]T, error)) ([]T, error) {
	f, path, err := openWithTxtFallback(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var values []T
	if err == nil {
		values, err = parse(path, f)
		err = errors.Join(err, f.Close(), checkNoTxtCopy(path))
	}
	return values, wrapReadError(path, err)
}

// OwnPhrases returns the organisation's own wording for documents, from the
// [PhrasesFile] in folder, and that file's path. If the file does not exist,
// OwnPhrases creates it with the standard phrases in language l for the user to
// edit. It then returns no phrases, and the boolean is true.
func OwnPhrases(folder string, l lang.Lang) (own phrase.Set, path string, made bool, err error) {
	f, path, err := openWithTxtFallback(filepath.Join(folder, PhrasesFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = disk.Write(path, disk.Holding(standardPhrases(l)), disk.Link)
		return nil, path, err == nil, fault.Writing(path, err)
	case err == nil:
		own, err = Phrases(path, f)
		err = errors.Join(err, f.Close(), checkNoTxtCopy(path))
	}
	return own, path, false, wrapReadError(path, err)
}

// wrapReadError converts a system error from reading path to a [*fault.Error].
// It returns nil and [ErrInput] errors unchanged.
func wrapReadError(path string, err error) error {
	if err == nil || errors.Is(err, ErrInput) {
		return err
	}
	return fault.Reading(path, err, fault.ErrNoFile)
}
