package frame

import (
	"slices"

	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/handbook"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// OpenHelp opens the help. Its first page has the taught keys, and its second every
// key that works now.
func (s *Snapshot) OpenHelp() {
	c := s.Screens.Context()
	keys := s.KeyContext(c)
	if !s.Screens.IsOpen() {
		s.OpenHelpPages(s.T(text.HomeTitle), keyhelp.TaughtLines, keys.ShortcutsPage(s.HomeActions(), nil))
		return
	}
	local, name := s.Screens.Current().Actions(c), s.T(ui.ScreenName(s.Screens.Meeting(), s.Screens.Index))
	shortcuts := keys.ShortcutsPage(local, s.GlobalActions(c))
	switch {
	case s.Screens.IsStation(): // an assistant has no menu
		s.OpenHelpPages(name, shortcuts.Build)
	case s.Screens.VoteCapturesDigits(c):
		count := slices.DeleteFunc(slices.Clone(local), func(act ui.Action) bool { return keys.OfferedKey(act) == "" })
		s.OpenHelpPages(name, func(f widget.Frame) []string {
			return append(keyhelp.Section(f, text.HelpCount, count), keyhelp.TaughtLines(f)...)
		}, shortcuts)
	default:
		s.OpenHelpPages(name, keyhelp.TaughtLines, shortcuts)
	}
}

// OpenHelpPages opens a help dialog that starts with the footer's message, the next step
// and the lines from keys. The given pages follow, and then the handbook.
func (s *Snapshot) OpenHelpPages(name string, keys func(widget.Frame) []string, more ...dialog.Page) {
	style, message := s.statusText()
	help := dialog.NewReader(s.T(text.HelpTitle)+" · "+name, func(f widget.Frame) (lines []string) {
		now := s.Renew()
		if message != "" {
			lines = append(widget.StyleLines(style, widget.Wrap(message, f.W)), "")
		}
		return slices.Concat(lines, now.nextStepHelp(f), keys(f), now.storageHelpLines(f))
	})
	s.Dialogs.Open(help.AddPages(more...).AddPages(handbook.Pages(s.Lang)...))
}

// storageHelpLines returns the lines that say where the database is, and how the clock is set.
func (s *Snapshot) storageHelpLines(f widget.Frame) []string {
	location := s.T(text.HelpData, s.Storage.Path)
	if s.IsRehearsal {
		location = s.T(text.HelpRehearsal)
	}
	lines := keyhelp.DimLines(f, ui.JoinParts(location, s.ClockOffset(f)))
	if s.HasOwnClock {
		lines = append(lines, keyhelp.DimLines(f, s.T(text.HelpDemoClock))...)
	}
	return lines
}

// nextStepHelp returns the first lines of the help: the next step, the chair's
// script for that step, and the current screen's introduction.
func (s *Snapshot) nextStepHelp(f widget.Frame) (lines []string) {
	if !s.Screens.IsOpen() || s.Screens.IsStation() {
		return nil
	}
	c := s.Screens.Context()
	lines = widget.StyleLines(f.Theme.Strong,
		widget.Wrap(keyhelp.Name(nextstep.Keys[0])+" "+name.Normalize(s.T(s.NextStep(c).Name)), f.W))
	if cue := paper.Cue(s.Screens.Meeting(), s.NextDue(c)); cue != "" {
		lines = append(lines, widget.Wrap("  “"+cue+"”", f.W)...)
	}
	return append(append(lines, widget.Wrap(s.Screens.ScreenIntro(), f.W)...), "")
}
