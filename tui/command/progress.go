package command

import (
	"io"
	"strings"
	"sync"
	"time"
	"unicode/utf8"
)

// progressDelay is how long a task runs before its progress appears.
const progressDelay = time.Second / 2

// A progress is a status line on a terminal for a task that takes longer than
// progressDelay. The zero value prints nothing.
type progress struct {
	mu          sync.Mutex
	terminal    io.Writer // nil if there is no terminal, or after stop
	line        string
	drawnWidth  int // the width of the line that is on the terminal
	delayPassed bool
}

// startProgress returns a progress that draws on w, or prints nothing if w is
// not a terminal. The caller must call stop.
func startProgress(w io.Writer) *progress {
	if !isTerminal(w) {
		return &progress{}
	}
	return newProgress(w)
}

// newProgress returns a progress that starts to draw on terminal after
// progressDelay.
func newProgress(terminal io.Writer) *progress {
	p := &progress{terminal: terminal}
	time.AfterFunc(progressDelay, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.delayPassed = true
		p.draw()
	})
	return p
}

// update replaces the text of the status line.
func (p *progress) update(line string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.line = line
	p.draw()
}

// stop erases the status line. Later calls to update and stop print nothing.
func (p *progress) stop() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.terminal == nil {
		return
	}
	p.line = ""
	if p.drawnWidth > 0 {
		p.draw()
		_, _ = io.WriteString(p.terminal, "\r")
	}
	p.terminal = nil
}

// draw overwrites the previous line. It avoids escape sequences, which some
// terminals lack, and ignores write errors, which should not stop the task. The
// caller must hold p.mu.
func (p *progress) draw() {
	if p.terminal == nil || !p.delayPassed {
		return
	}
	width := utf8.RuneCountInString(p.line)
	_, _ = io.WriteString(p.terminal, "\r"+p.line+strings.Repeat(" ", max(0, p.drawnWidth-width)))
	p.drawnWidth = width
}
