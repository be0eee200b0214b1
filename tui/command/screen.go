package command

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"time"

	"thuky/data"
	"thuky/data/attachments"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/locale"
	"thuky/data/place"
	"thuky/data/standby"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/command/extras"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// A sharedKeeper is a database that several machines write to. They all use its
// clock.
type sharedKeeper interface {
	tui.Peers
	tui.LocalCopy
	Now() time.Time
}

// runUI runs the user interface on the given database and returns what the user
// asked to open next. It backs the database up before and afterwards.
// Meanwhile, it serves the database to other processes and keeps the second
// backup location up to date.
func (p *program) runUI(keeper data.Keeper, opts tui.Options) (next tui.ExitAction, err error) {
	file := keeper.File()
	if server, err := live.Serve(file); err == nil { // the meeting can go ahead without a socket
		defer func() { _ = server.Close() }()
		opts.RoomPublisher = server
	}
	if others, ok := keeper.(sharedKeeper); ok {
		opts.Peers, opts.LocalCopy, opts.Now = others, others, others.Now
	}
	opts.NoAnimation = p.noMotion
	opts.WordList = func(l meeting.Language) (words, path string) { return readWordList(wordListFolders(), l) }
	opts.English = englishVariant(locale.Name(), time.Now())
	opts.Warnings = keeper.Warnings()

	backend := data.Backend{Keeper: keeper, Lang: p.lang}
	_ = backend.Aside() // copies nothing yet, but stops later backups from waiting for the USB stick
	if err := backend.Backup("opening"); err != nil {
		opts.Warnings = append(opts.Warnings, err) // the meeting can go ahead without a backup
	}

	if opts.Offered == nil && !opts.NewMeeting && opts.MeetingID == "" && len(opts.ImportFiles) == 0 {
		var answered bool
		opts.ImportFiles, answered = standby.Look(backend.Ahead)
		if !answered {
			opts.Warnings = append(opts.Warnings, lang.Errorf(fault.ErrAway, text.StandbySilent))
		}
	}

	mirror := data.NewMirror(backend, place.Drives)
	syncer := standby.Keep(file.Changes, mirror.Sync)
	fileSyncer := standby.Keep(file.Changes, data.NewFileMirror(backend, place.Drives).Sync)
	opts.Stick, opts.RemovableDrives = mirror, place.WritableSticks
	opts.BackupBehindSince = func() time.Time { return cmp.Or(syncer.Behind(), fileSyncer.Behind()) }
	backend = mirror.Backend() // other devices also record through the mirror
	go func() {
		if folder, _ := backup.Locate(keeper, place.Drives); folder != "" {
			_ = backup.BringProgram(folder) // the copy in folder may be an older version
		}
	}()

	var firstPanic sync.Once // a panic may recur every second
	opts.OnPanic = func(err error, stack []byte) {
		// The screen reports the error, and the program stays open.
		firstPanic.Do(func() { _ = data.ReportFault(file.Path(), time.Now(), p.versionString(), err, stack) })
	}

	var prefsMu sync.Mutex
	opts.Lang, opts.Theme = p.lang, p.theme
	opts.SavePreferences = func(l lang.Lang, t theme.Name) error {
		prefsMu.Lock()
		defer prefsMu.Unlock()
		return p.savePreferences(l, t)
	}
	pages := data.NewPageViewer(file.Path())
	opts.Slides = p.rendererOptions(file.Path())
	opts.Slides.Pages = pages.Page
	saveBlockLetters := opts.Slides.SaveBlockLetters
	opts.Slides.SaveBlockLetters = func(on bool) error {
		prefsMu.Lock()
		defer prefsMu.Unlock()
		return saveBlockLetters(on)
	}

	var clocks sync.Map // one demo clock per meeting ID, shared with other devices
	opts.MeetingClock = func(id string, m *meeting.Meeting) func() time.Time {
		if !demo.Is(id) {
			return nil
		}
		clock, _ := clocks.LoadOrStore(id, demo.Clock(m, time.Now))
		return clock.(func() time.Time)
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}

	for _, extra := range extras.UIHooks {
		defer extra(backend, &opts)()
	}
	next, err = tui.Run(backend, opts)
	// Wait for a save in progress. The lock is never released, so that no save
	// starts after the user interface has closed.
	prefsMu.Lock()
	pages.Close()
	if err != nil {
		syncer.Close()
		fileSyncer.Close()
		return tui.Quit, p.reportCrash(file.Path(), err)
	}

	err = errors.Join(file.InPlace(), backend.Backup("closing"))
	if since := cmp.Or(syncer.Close(), fileSyncer.Close()); !since.IsZero() {
		err = errors.Join(err, lang.Errorf(fault.ErrAway, text.StandbyBehind, since.Format("15:04")))
	}
	attachments.RemoveUnused(file.Path(), time.Now().Add(-24*time.Hour))
	return next, err
}

// reportCrash writes a crash report next to the database if err is a crash, and
// returns an error that tells the user so. It returns any other error
// unchanged.
func (p *program) reportCrash(database string, err error) error {
	if crash, ok := errors.AsType[*terminal.Crash](err); ok {
		return data.ReportFault(database, time.Now(), p.versionString(), crash, crash.Stack)
	}
	return err
}

// savePreferences saves a language or theme that the user changed in the user
// interface. It does not save an unchanged value, because a flag applies to one
// run only.
func (p *program) savePreferences(l lang.Lang, t theme.Name) error {
	if l != p.lang {
		p.lang, p.prefs.Lang = l, l.String()
	}
	if t != p.theme {
		p.theme, p.prefs.Theme = t, string(t)
	}
	saved := place.ReadPreferences()
	p.prefs.BlockLetters, p.prefs.ExportFolder = saved.BlockLetters, saved.ExportFolder // they are saved separately
	return p.prefs.Save()
}

func themeNames() []string {
	return slice.Map(theme.Names(), func(n theme.Name) string { return string(n) })
}

// savedTheme returns the theme in the preferences. If that is missing or
// unknown, it returns the first theme, which follows the terminal's colours.
func (p *program) savedTheme() string {
	return themeNames()[max(0, slices.Index(themeNames(), p.prefs.Theme))]
}
