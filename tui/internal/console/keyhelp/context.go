// Package keyhelp tells the user which keys to press. It decides which keys are taught, and
// lays them out for the footer, the control strip and the help. It handles no input.
//
// Its tests are in tui/internal/story/console/footer_test.go and
// tui/internal/story/console/hints_test.go.
package keyhelp

import (
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// Context is the state that decides which keys are offered.
type Context struct {
	widget.Frame // the whole terminal

	Dialog     dialog.Dialog // the top dialog, or nil
	Dialogs    *dialog.Stack
	StepWidth  int  // the most cells that the next step may take
	IsEditing  bool // keys go to the minutes editor
	IsFinding  bool // keys go to the editor's search
	IsCounting bool // digits enter the count of a vote
	HasMouse   bool

	SignsNeedEnter bool // a character acts only once Enter follows it
	IsAskingForRow bool // a command waits at a question such as "Who?", which no other may interrupt
}
