package teadriver

import (
	"io"
	"reflect"

	tea "charm.land/bubbletea/v2"
)

// execMsgType is the unexported type of the message that [tea.ExecProcess] sends.
var execMsgType = reflect.TypeOf(tea.ExecProcess(nil, nil)())

// runProcess runs the external process that msg asks Bubble Tea to start, and
// returns the message that reports its end. The contents of msg are private to
// Bubble Tea, so runProcess passes it to a temporary Bubble Tea program without
// input or output.
func (p *Program) runProcess(msg tea.Msg) tea.Msg {
	runner := &processRunner{request: msg}
	_, err := tea.NewProgram(runner, tea.WithContext(p.t.Context()), tea.WithInput(nil), tea.WithOutput(io.Discard),
		tea.WithoutRenderer(), tea.WithoutSignalHandler()).Run()
	if err != nil {
		p.t.Fatal(err)
	}
	return runner.result
}

// A processRunner is a Bubble Tea model that sends request, stores the reply in
// result, and quits. It ignores Bubble Tea's built-in messages while it waits.
type processRunner struct{ request, result tea.Msg }

func (r *processRunner) Init() tea.Cmd { return func() tea.Msg { return r.request } }

func (r *processRunner) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if reflect.TypeOf(msg).PkgPath() == execMsgType.PkgPath() {
		return r, nil
	}
	r.result = msg
	return r, tea.Quit
}

func (r *processRunner) View() tea.View { return tea.View{} }
