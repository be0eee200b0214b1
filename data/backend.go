package data

import (
	"cmp"
	"errors"
	"os/exec"
	"path/filepath"
	"runtime"

	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/place"
	"thuky/data/store"
	"thuky/data/table"
	"thuky/data/templates"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
	units "thuky/meeting/roster"
)

// Backend is all that the screen needs of the outside: a store with its keeper, an office's own files, and papers.
type Backend struct {
	Keeper
	Lang lang.Lang // of what is made for the user: files to edit, and a meeting out of a list of units alone
	Kind string    // by its key, of a meeting that is begun with a list of members; empty: the first one in Lang
	Out  string    // where folders of papers are made; empty: beside the user's documents
}

// NewID makes an identity of 50 random bits: none of them is ever used twice in a meeting.
func (Backend) NewID() meeting.ID { return meeting.ID(store.NewIdentity()) }

// Papers lists the papers there are, and the formats, by their names on the command line.
func (Backend) Papers() (papers, formats []string) { return export.Papers(), export.Formats() }

// Export writes papers of a meeting in formats, by their names, all where none is named, and says where; progress is told how
// many of the papers are done. The error may be only a warning about placeholders: see [export.GlyphError].
func (be Backend) Export(m *meeting.Meeting, papers, formats []string, progress func(done, all int)) ([]string, error) {
	office, unusable := export.Office{Spreadsheet: true, FontDirs: export.SystemFontDirs()}, error(nil)
	if be.Keeper != nil { // the logo lies beside the database
		office.Logo, unusable = templates.OwnLogo(be.folder())
	}
	paths, _, err := office.Meeting(m, be.papersFolder(), papers, formats, func(_ string, done, all int) {
		progress(done, all)
	})
	if err != nil && unusable != nil {
		return paths, errors.Join(err, unusable)
	}
	return paths, cmp.Or(err, unusable)
}

func (be Backend) papersFolder() string { return cmp.Or(be.Out, place.PapersFolder()) }

// Open shows a folder or a file with the system's own program, which is left running.
func (Backend) Open(path string) error {
	command := map[string][]string{"windows": {"explorer"}, "darwin": {"open"}}[runtime.GOOS]
	if command == nil {
		command = []string{"xdg-open"}
	}
	cmd := exec.Command(command[0], append(command[1:], path)...)
	if err := cmd.Start(); err != nil {
		return &fault.Error{Kind: fault.ErrNoViewer, Path: path, Cause: err}
	}
	go func() { _ = cmd.Wait() }() // whatever becomes of it: its window is the user's
	return nil
}

// Agendas are the office's own kinds of meeting, from its file beside the database.
func (be Backend) Agendas() ([]meeting.Template, error) { return templates.OwnAgendas(be.folder()) }

// Rules are the rules to choose from: those of the office's own file, or the standard ones.
func (be Backend) Rules() ([]meeting.Profile, error) { return templates.OwnRules(be.folder()) }

// Phrases are the office's own words for the papers; made says that their file was made, to be edited.
func (be Backend) Phrases() (own phrase.Set, path string, made bool, err error) {
	return templates.OwnPhrases(be.folder(), be.Lang)
}

func (be Backend) folder() string { return filepath.Dir(be.File().Path()) }

// Roster reads the list of units in a file, whose path may be as a terminal pastes it. An empty encoding is found by how the
// text looks; an empty sheet is the one that was in front.
func (Backend) Roster(path, encoding, sheet string) (units.Roster, error) {
	sheets, err := table.Read(table.Pasted(path), table.Encoding(encoding))
	if err != nil {
		return units.Roster{}, err
	}
	return units.Find(sheets, sheet)
}

// Encodings lists those in which a roster may be, the one that finds it out first.
func (Backend) Encodings() []string { return table.Encodings() }

// RosterFiles lists the files that may hold a roster where people keep them, the newest first: in the user's own folders, beside
// the database and in the folder the program was started in.
func (be Backend) RosterFiles() []string {
	return be.files(".xlsx", ".csv")
}

func (be Backend) files(extensions ...string) []string {
	return table.Files(append([]string{be.folder(), "."}, place.UserFolders()...), extensions...)
}
