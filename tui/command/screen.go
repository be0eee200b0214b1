package command

import (
	"errors"
	"slices"
	"sync"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/place"
	"thuky/data/standby"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/command/extras"
	"thuky/tui/internal/terminal"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// shared is a database that other machines write too, and whose clock they all go by.
type shared interface {
	tui.Others
	tui.Copy
	Now() time.Time
}

// screen runs the screen on a database, which it serves to other processes meanwhile and backs up before and after.
func (p *program) screen(keeper data.Keeper, opts tui.Options) (next tui.Next, err error) {
	file := keeper.File()
	if server, err := live.Serve(file); err == nil { // where no socket can be made, the meeting is held without it
		defer func() { _ = server.Close() }()
		opts.Hall = server
	}
	if others, ok := keeper.(shared); ok {
		opts.Others, opts.Copy, opts.Now = others, others, others.Now
	}
	opts.NoMotion = p.noMotion
	opts.Warnings = keeper.Warnings()
	desk := data.Backend{Keeper: keeper, Lang: p.lang}
	_ = desk.Aside() // with nothing to bring yet: from here on no backup waits for the stick
	if err := desk.Backup("opening"); err != nil {
		opts.Warnings = append(opts.Warnings, err) // a meeting is held even where no backup can be made
	}
	if opts.Offered == nil && !opts.New && opts.Meeting == "" && len(opts.Take) == 0 {
		var answered bool
		if opts.Take, answered = standby.Look(desk.Ahead); !answered {
			opts.Warnings = append(opts.Warnings, lang.Errorf(fault.ErrAway, text.StandbySilent))
		}
	}
	mirror := data.NewMirror(desk, place.Drives)
	second := standby.Keep(file.Changes, mirror.Sync)
	opts.Stick, opts.Behind, opts.Places = mirror, second.Behind, place.WritableSticks
	desk = mirror.Backend() // helpers at other devices record through it too
	go func() {
		if folder, _ := backup.Locate(keeper, place.Drives); folder != "" {
			_ = backup.BringProgram(folder) // the one there may be an older version
		}
	}()
	var choosing sync.Mutex
	opts.Lang, opts.Theme = p.lang, p.theme
	opts.Choose = func(l lang.Lang, t theme.Name) error {
		choosing.Lock()
		defer choosing.Unlock()
		return p.choose(l, t)
	}
	var clocks sync.Map // by meeting: those who help at other devices go by the same
	opts.Clock = func(id string, m *meeting.Meeting) func() time.Time {
		if !demo.Is(id) {
			return nil
		}
		clock, _ := clocks.LoadOrStore(id, demo.Clock(m, time.Now))
		return clock.(func() time.Time)
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}
	for _, extra := range extras.Screens {
		defer extra(desk, &opts)()
	}
	next, err = tui.Run(desk, opts)
	choosing.Lock() // for good: the last choice is kept, and none comes after the screen
	if err != nil {
		second.Close()
		return tui.Quit, p.fault(file.Path(), err)
	}
	err = errors.Join(file.InPlace(), desk.Backup("closing"))
	if since := second.Close(); !since.IsZero() {
		err = errors.Join(err, lang.Errorf(fault.ErrAway, text.StandbyBehind, since.Format("15:04")))
	}
	return next, err
}

// fault leaves a report beside the database where the program itself has a fault; other errors stay as they are.
func (p *program) fault(database string, err error) error {
	if crash, ok := errors.AsType[*terminal.Crash](err); ok {
		return data.ReportFault(database, time.Now(), p.version(), crash, crash.Stack)
	}
	return err
}

// choose keeps what was changed on the screen for the next start; what a flag decided is for this one alone.
func (p *program) choose(l lang.Lang, t theme.Name) error {
	if l != p.lang {
		p.lang, p.kept.Lang = l, l.String()
	}
	if t != p.theme {
		p.theme, p.kept.Theme = t, string(t)
	}
	return p.kept.Save()
}

func themes() (all []string) {
	for _, n := range theme.Names() {
		all = append(all, string(n))
	}
	return all
}

// keptTheme is the theme chosen before; the first, which follows the terminal, where there is none.
func (p *program) keptTheme() string { return themes()[max(0, slices.Index(themes(), p.kept.Theme))] }
