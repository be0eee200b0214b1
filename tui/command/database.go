package command

import (
	"cmp"
	"errors"
	"fmt"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/place"
	"thuky/data/store"
	"thuky/meeting/lang"
	"thuky/tui"
)

// databasePath returns the value of --db, or the path of the user's default
// database if the flag is not set.
func (p *program) databasePath() (string, error) {
	if p.db != "" {
		return p.db, nil
	}
	return place.DefaultPath()
}

// withDatabase opens the database at path for writing, passes it to the
// callback and closes it. If the callback asks for the demo or for the user's
// own meetings, withDatabase then opens those. If the database is damaged, it
// salvages the readable records and returns an error that says where they are.
func (p *program) withDatabase(path string, do func(data.Keeper) (tui.ExitAction, error)) error {
	keeper, err := data.OpenKeeper(path)
	if err != nil {
		return backup.Rescue(err)
	}
	next, err := do(keeper)
	switch err := errors.Join(err, keeper.Close()); {
	case err != nil:
		return err
	case next == tui.OpenDemo:
		return p.openDemo("", p.defaultDemoOptions()) // in the scratch database, apart from the user's meetings
	case next == tui.OpenOwn:
		return p.withUserDatabase(func(own data.Keeper) (tui.ExitAction, error) { return p.runUI(own, tui.Options{}) })
	}
	return nil
}

// withUserDatabase opens the database that --db names, or else the default one,
// and runs the callback as withDatabase does.
//
// If the language was only guessed from the system and the database has a
// Vietnamese meeting, the program switches to Vietnamese. With the default
// database, and outside a script, it also saves that choice, because some
// commands print before they open a database.
func (p *program) withUserDatabase(do func(data.Keeper) (tui.ExitAction, error)) error {
	path, err := p.databasePath()
	if err != nil {
		return err
	}
	return p.withDatabase(path, func(keeper data.Keeper) (tui.ExitAction, error) {
		if p.langGuessed && keeper.Vietnamese() {
			p.lang = lang.Vietnamese
			if p.db == "" && !p.scripted {
				p.prefs.Lang = p.lang.String()
				_ = p.prefs.Save() // on failure, the next run infers the language again
			}
		}
		return do(keeper)
	})
}

// withMeeting opens the database for reading and passes the callback the ID of
// the meeting that args[0] identifies. args may be empty if there is only one
// meeting.
func (p *program) withMeeting(args []string, do func(source store.Source, id string) error) error {
	return p.withReadOnlyDatabase(func(source store.Source) error {
		id, err := data.Find(source, cmp.Or(append(args, "")...))
		if err != nil {
			return err
		}
		return do(source, id)
	})
}

// withReadOnlyDatabase opens the database for reading, passes it to the callback and
// closes it. If a running program has the database open, it reads through that
// program.
func (p *program) withReadOnlyDatabase(do func(store.Source) error) error {
	path, err := p.databasePath()
	if err != nil {
		return err
	}
	source, closer, err := data.OpenSource(path)
	if err != nil {
		return err
	}
	if store, ok := source.(*store.Store); ok { // warn if the file may have lost data
		for _, w := range store.Warnings() {
			fmt.Fprintln(p.errOut, p.errorMessage(w))
		}
	}
	return errors.Join(do(source), closer.Close())
}
