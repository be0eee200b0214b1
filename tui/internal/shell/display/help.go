package display

import (
	"slices"

	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// HelpFacts are the further values that the help needs from the application.
type HelpFacts struct {
	Path           string // of the database
	ClockOffset    string // how the clock was corrected; may be empty
	HasOwnClock    bool   // the meeting runs on another clock than the system's
	HasWaitingLine bool   // typing would continue the secretary's line, and not search

	// Actions are those of the start screen, or those that work on every screen of the open meeting.
	Actions  []ui.Action
	NextStep ui.Action
	Cue      string // the chair's script for that step; may be empty
}

// OpenHelp opens the help. Its first page has the taught keys, and its second every
// key that works now.
func (d *Display) OpenHelp(h HelpFacts) {
	s, c := d.now()
	keys := s.keyContext(c)
	if !s.Screens.IsOpen() {
		d.OpenHelpPages(h, s.T(text.HomeTitle), keyhelp.TaughtLines, keys.ShortcutsPage(h.Actions, nil))
		return
	}

	local, name := s.Screens.Current().Actions(c), s.T(ui.ScreenName(s.Screens.Meeting(), s.Screens.Index))
	shortcuts := keys.ShortcutsPage(local, h.Actions)
	switch {
	case s.Screens.IsDevice(): // an assistant has no menu
		d.OpenHelpPages(h, name, shortcuts.Build)
	case s.Screens.VoteCapturesDigits(c):
		count := slices.DeleteFunc(slices.Clone(local), func(act ui.Action) bool { return keys.OfferedKey(act) == "" })
		d.OpenHelpPages(h, name, func(f widget.Frame) []string {
			return append(keyhelp.Section(f, text.HelpCount, count), keyhelp.TaughtLines(f)...)
		}, shortcuts)
	default:
		d.OpenHelpPages(h, name, keyhelp.TaughtLines, shortcuts)
	}
}

// OpenHelpPages opens a help dialog that starts with the footer's message, the next step
// and the lines from keys. The given pages follow, and then the handbook.
func (d *Display) OpenHelpPages(h HelpFacts, name string, keys func(widget.Frame) []string, more ...dialog.Page) {
	s, _ := d.now()
	message, coversDialog := s.statusMessage(), s.Dialogs.Top() != nil
	help := dialog.NewReader(s.T(text.HelpTitle)+" · "+name, func(f widget.Frame) (lines []string) {
		if message.Text != "" {
			lines = append(widget.StyleLines(message.Style, widget.Wrap(message.Text, f.W)), "")
		}
		if !coversDialog { // in a dialog, F4 answers it instead
			lines = append(lines, s.nextStepHelp(f, h)...)
		}
		return slices.Concat(lines, keys(f), s.storageHelpLines(f, h))
	})

	hint := text.HelpSearch
	if h.HasWaitingLine {
		hint = text.HelpLineWaits
	}
	s.Dialogs.Open(AddHandbook(help.WithHint(s.T(hint)).AddPages(more...), s.Lang))
}

// storageHelpLines returns the lines that say where the database is, and how the clock is set.
func (s *moment) storageHelpLines(f widget.Frame, h HelpFacts) []string {
	location := s.T(text.HelpData, h.Path)
	if s.IsRehearsal {
		location = s.T(text.HelpRehearsal)
	}
	lines := keyhelp.DimLines(f, ui.JoinParts(location, h.ClockOffset))
	if h.HasOwnClock {
		lines = append(lines, keyhelp.DimLines(f, s.T(text.HelpDemoClock))...)
	}
	return lines
}

// nextStepHelp returns the first lines of the help: the next step, the chair's
// script for that step, and the current screen's introduction.
func (s *moment) nextStepHelp(f widget.Frame, h HelpFacts) (lines []string) {
	if !s.Screens.IsOpen() || s.Screens.IsDevice() {
		return nil
	}

	lines = widget.StyleLines(f.Theme.Strong,
		widget.Wrap(keyhelp.Name(nextstep.Keys[0])+" "+name.Normalize(s.T(h.NextStep.Label())), f.W))
	if h.Cue != "" {
		lines = append(lines, widget.Wrap("  “"+h.Cue+"”", f.W)...)
	}
	return append(append(lines, widget.Wrap(s.Screens.ScreenIntro(), f.W)...), "")
}
