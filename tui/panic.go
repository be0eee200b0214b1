package tui

import (
	"reflect"
	"runtime/debug"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/shell/saving"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
)

// A panic must not end a meeting. Everything that App does runs inside one of the guards in
// this file, so that a panic costs only the step in which it occurs.

// guard calls do and returns its command. If do panics, guard returns the crash instead.
//
// A save runs only when Bubble Tea receives its command, which the panic has discarded. So do has
// then recorded nothing, and guard forgets any save that it started.
func (a *App) guard(do func() tea.Cmd) (cmd tea.Cmd, crash *terminal.Crash) {
	earlier := a.saves.Pending()
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		if a.saves.InProgress() && a.saves.Pending() != earlier {
			a.saves.Abandon()
		}
		a.calculation = nil // the panic may be its own, and then no result would clear it
		crash = &terminal.Crash{Cause: cause, Stack: debug.Stack()}
		a.opts.reportPanic(crash)
	}()
	return do(), nil
}

// guardCommand runs a step that the user is waiting for. If do panics, it restores the dialogs that
// were open, with their text, and shows message on top of them. It reports whether do returned.
func (a *App) guardCommand(message lang.Text, do func() tea.Cmd) (cmd tea.Cmd, ok bool) {
	dialogs, detourCount := a.dialogs.Clone(), len(a.detours)
	cmd, crash := a.guard(do)
	if crash != nil {
		a.dialogs = dialogs
		a.dropDetoursAfter(detourCount)
		a.dialogs.Open(dialog.NewMessage(a.t(text.Failed), a.t(message, crash.Cause)))
	}
	return cmd, crash == nil
}

// guardInput calls do, which handles the key, paste or click msg. If that panics and the key
// was Esc, the dialog that received it still closes.
func (a *App) guardInput(msg tea.Msg, do func() tea.Cmd) tea.Cmd {
	receiver := a.dialogs.Top()
	cmd, ok := a.guardCommand(text.CrashInAction, do)
	if key, _ := msg.(tea.KeyPressMsg); !ok && key.Code == tea.KeyEscape {
		a.dialogs.Close(receiver)
	}
	return cmd
}

// guardAfterSave calls do, which follows the save s. saveErr is the outcome of that save.
func (a *App) guardAfterSave(s *saving.Save, saveErr error, do func() tea.Cmd) tea.Cmd {
	message := text.CrashInAction
	switch {
	case len(s.Steps) > 0 && saveErr != nil:
		message = text.CrashAfterFailedSave
	case len(s.Steps) > 0:
		message = text.CrashAfterSave
	}
	cmd, _ := a.guardCommand(message, do)
	return cmd
}

// guardUpkeep runs steps that the user did not ask for, such as those of a timer. A panic in one does not
// stop the others. It may recur every second, so it appears on the status line, where it takes no keys.
func (a *App) guardUpkeep(steps ...func() tea.Cmd) tea.Cmd {
	cmds := make([]tea.Cmd, len(steps))
	for i, step := range steps {
		cmd, crash := a.guard(step)
		cmds[i] = cmd
		if crash != nil {
			a.status.ShowError(a.t(text.CrashInUpkeep, crash.Cause))
		}
	}
	return tea.Batch(cmds...)
}

// withoutCommand adapts do for [App.guardUpkeep].
func withoutCommand(do func()) func() tea.Cmd { return func() tea.Cmd { do(); return nil } }

// MessageForCrash returns the message that reports a panic in a background command.
// It implements [terminal.CrashReporter].
func (a *App) MessageForCrash(crash *terminal.Crash) tea.Msg {
	return request.Call(func() {
		a.opts.reportPanic(crash)
		a.status.ShowError(a.t(text.CrashInBackground, crash.Cause))
	})
}

// reportPanic passes crash to [Options.OnPanic], if that is set.
func (o *Options) reportPanic(crash *terminal.Crash) {
	if o.OnPanic != nil {
		o.OnPanic(crash, crash.Stack)
	}
}

// reportUnhandled passes msg to [Options.OnUnhandled], if that is set.
func (o *Options) reportUnhandled(msg tea.Msg) {
	if o.OnUnhandled != nil {
		o.OnUnhandled(msg)
	}
}

// isBubbleTeaMessage reports whether msg is nil or one of Bubble Tea's own
// messages. App ignores those that it has no use for, such as focus events.
func isBubbleTeaMessage(msg tea.Msg) bool {
	switch msg.(type) {
	case nil:
		return true
	case tea.Cmd:
		return false
	}
	path := reflect.TypeOf(msg).PkgPath()
	return strings.HasPrefix(path, "charm.land/") || strings.HasPrefix(path, "github.com/charmbracelet/")
}
