package command

import (
	"cmp"
	"errors"
	"fmt"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui"
)

// path is where the database is that --db names, or the user's own where it names none.
func (p *program) path() (string, error) {
	if p.db != "" {
		return p.db, nil
	}
	return place.DefaultPath()
}

// open opens the database at path for what is to be done with it. Once it is closed again, it shows what a screen has asked for.
func (p *program) open(path string, do func(data.Keeper) (tui.Next, error)) error {
	keeper, err := data.OpenKeeper(path)
	if err != nil {
		return backup.Rescue(err)
	}
	next, err := do(keeper)
	switch err := errors.Join(err, keeper.Close()); {
	case err != nil:
		return err
	case next == tui.OpenDemo:
		return p.openDemo("", p.firstDemo()) // not among the user's own meetings
	case next == tui.OpenOwn:
		return p.openOwn(func(own data.Keeper) (tui.Next, error) { return p.screen(own, tui.Options{}) })
	}
	return nil
}

// openOwn opens the user's own database, whose meetings may tell that she speaks Vietnamese. Of the one that needs no --db that
// is kept, for the commands that speak before any database is open.
func (p *program) openOwn(do func(data.Keeper) (tui.Next, error)) error {
	path, err := p.path()
	if err != nil {
		return err
	}
	return p.open(path, func(keeper data.Keeper) (tui.Next, error) {
		if p.guessed && keeper.Vietnamese() {
			p.lang = lang.Vietnamese
			if p.db == "" {
				p.kept.Lang = p.lang.String()
				_ = p.kept.Save() // else they tell it again the next time
			}
		}
		return do(keeper)
	})
}

// read opens a database for reading, through the running program where one holds it, and finds the meeting.
func (p *program) read(args []string, do func(from data.Source, id string) error) error {
	return p.source(func(from data.Source) error {
		id, err := data.Find(from, cmp.Or(append(args, "")...))
		if err != nil {
			return err
		}
		return do(from, id)
	})
}

func (p *program) source(do func(data.Source) error) error {
	path, err := p.path()
	if err != nil {
		return err
	}
	from, closer, err := data.OpenSource(path)
	if err != nil {
		return err
	}
	if store, ok := from.(*data.Store); ok { // what is read may not be all there was
		for _, w := range store.Warnings() {
			fmt.Fprintln(p.errOut, p.sentence(w))
		}
	}
	return errors.Join(do(from), closer.Close())
}
