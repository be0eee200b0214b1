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

// OwnAgendas are the office's own kinds of meeting: those of the file in a folder, if there is one that can be used. They may name
// rules of the file beside it, of which OwnRules says what is wrong.
func OwnAgendas(folder string) ([]meeting.Template, error) {
	rules, _ := OwnRules(folder)
	return own(filepath.Join(folder, AgendaFile), func(path string, src io.Reader) ([]meeting.Template, error) {
		return agendas(path, src, rules)
	})
}

// OwnRules are the rules to choose from: those of the file in a folder or, where there is none, the standard ones. They
// are the standard ones too where the file cannot be used, which the error then says.
func OwnRules(folder string) ([]meeting.Profile, error) {
	rules, err := own(filepath.Join(folder, RulesFile), Rules)
	if rules == nil {
		rules = meeting.Profiles()
	}
	return rules, err
}

// open opens an office's own file, also where Notepad has put ".txt" behind its name, which Explorer does not show; and gives
// the name that it has.
func open(path string) (*os.File, string, error) {
	f, err := regular.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		if text, err := regular.Open(path + ".txt"); !errors.Is(err, fs.ErrNotExist) {
			return text, path + ".txt", err
		}
	}
	return f, path, err
}

// alone says that a file that was read has another one beside it, which was not: that is where Notepad may have put the changes.
func alone(path string) error {
	if _, err := os.Stat(path + ".txt"); err != nil {
		return nil
	}
	return inFile(path, 0, lang.Errorf(nil, lang.Text{
		"tệp này có hiệu lực, còn %s bên cạnh thì không: giữ tệp đúng, xóa tệp kia.",
		"this file counts, and %s beside it does not: keep the right one and delete the other.",
	}, filepath.Base(path)+".txt"))
}

// own reads an office's own file; there need not be one.
func own[T any](path string, read func(string, io.Reader) ([]T, error)) ([]T, error) {
	f, path, err := open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var all []T
	if err == nil {
		all, err = read(path, f)
		err = errors.Join(err, f.Close(), alone(path))
	}
	return all, refused(path, err)
}

// OwnPhrases reads the office's own words for the papers from the file in a folder. Where there is none it is made
// with the standard words, to be edited: made is true then, and nothing has been read.
func OwnPhrases(folder string, l lang.Lang) (own phrase.Set, path string, made bool, err error) {
	f, path, err := open(filepath.Join(folder, PhrasesFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = disk.Write(path, disk.Holding(StandardPhrases(l)), disk.Link)
		return nil, path, err == nil, fault.Writing(path, err)
	case err == nil:
		own, err = Phrases(path, f)
		err = errors.Join(err, f.Close(), alone(path))
	}
	return own, path, false, refused(path, err)
}

// refused gives what the system said at reading a file its kind.
func refused(path string, err error) error {
	if err == nil || errors.Is(err, ErrInput) {
		return err
	}
	return fault.Reading(path, err, fault.ErrNoFile)
}
