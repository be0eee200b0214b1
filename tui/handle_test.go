package tui

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/desk/exporter"
	"thuky/tui/internal/shell/saving"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
)

// declaredRequests returns the types under this directory, outside tests, that
// have an IsRequest method. Each name starts with that of its package.
func declaredRequests(t *testing.T) []string {
	t.Helper()
	var names []string
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, decl := range file.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && fn.Recv != nil && fn.Name.Name == "IsRequest" {
				names = append(names, file.Name.Name+"."+types.ExprString(fn.Recv.List[0].Type))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestHandle_HasHandlerForEveryRequest(t *testing.T) {
	t.Parallel()
	declared := declaredRequests(t)
	var handled []string
	for requestType := range new(App).requestHandlers() {
		handled = append(handled, requestType.String())
	}
	if !slices.Contains(declared, "request.Batch") {
		t.Fatalf("the request types were not found: got %v", declared)
	}
	for _, name := range declared {
		if !slices.Contains(handled, name) {
			t.Errorf("App.handle has no handler for %s", name)
		}
	}
}

// pathOnly is a Backend that can only say where it is.
type pathOnly struct{ Backend }

func (pathOnly) Path() string { return "thuky.db" }

// bareApp returns an App that has neither a meeting nor a list of them.
func bareApp() *App {
	a := &App{
		Terminal: terminal.New("dark"), room: &projector.Projector{}, exporter: &exporter.Exporter{},
		opts: Options{Now: time.Now, Devices: noDevices{}}, backend: pathOnly{}, clock: saving.Clock{System: time.Now},
	}
	a.W, a.H = 80, 24
	a.connectParts()
	return a
}

// unknownRequest is a request that App.handle has no handler for.
type unknownRequest struct{}

func (unknownRequest) IsRequest() {}

func TestUpdate_FailsOnUnhandledMessage(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name  string
		msg   tea.Msg
		fails bool
	}{
		{"unknown request", unknownRequest{}, true},
		{"unknown request in a batch", request.Batch{nil, unknownRequest{}}, true},
		{"unknown request from a key press", tea.KeyPressMsg{Code: tea.KeyEnter}, true},
		{"bare error", errors.New("disk full"), true},
		{"bare function", func() {}, true},
		{"bare command", tea.Cmd(tea.Quit), true},
		{"unused Bubble Tea message", tea.FocusMsg{}, false},
		{"known request", request.Call(func() {}), false},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := bareApp()
			a.dialogs.Open(dialog.NewPick("", []dialog.Option{{Label: "a", Result: unknownRequest{}}}, nil))
			reported := false
			a.opts.OnUnhandled = func(tea.Msg) { reported = true }
			a.routeMessage(c.msg)
			if reported != c.fails {
				t.Errorf("reported = %v, want %v", reported, c.fails)
			}
		})
	}
}
