package input

import (
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget/request"
)

const (
	// patience is how long input waits for a read. A faulty drive must not stop a meeting.
	patience = 10 * time.Second
	// noticeTime is the time needed to notice an unexpected change on the screen.
	noticeTime = time.Second
)

// Await returns a command that runs read, and keeps all input queued until its result.
// If that takes too long, the queued input is dropped, and onDrop is called.
func (k *Keyboard) Await(read request.Await, onDrop func()) tea.Cmd {
	k.reads++
	isDone := false
	finish := sync.OnceFunc(func() { k.reads, isDone = k.reads-1, true })
	run := func() (msg tea.Msg) {
		defer func() { // release the keys, and pass a panic on to the caller's own guard
			if cause := recover(); cause != nil {
				msg = request.Batch{request.Call(finish), request.Call(func() { panic(cause) })}
			}
		}()
		result, _ := read().(request.Request)
		return request.Batch{request.Call(finish), result}
	}
	if k.after == nil {
		return run
	}
	giveUp := func() {
		if !isDone && len(k.SetAside()) > 0 {
			onDrop()
		}
		finish()
	}
	return tea.Batch(run, k.after(patience, func(time.Time) tea.Msg { return request.Call(giveUp) }))
}

// Rebind notes that another device has just changed what the given keys do.
func (k *Keyboard) Rebind(keys []string) {
	for _, key := range keys {
		k.reboundAt[key] = k.now()
	}
}

// TakeRebound reports whether key was rebound too recently for the user to have noticed.
// It reports each change once.
func (k *Keyboard) TakeRebound(key string) bool {
	at, found := k.reboundAt[key]
	delete(k.reboundAt, key)
	return found && k.now().Sub(at).Abs() < noticeTime
}

// IsAwaiting reports whether a command from [Keyboard.Await] is running.
func (k *Keyboard) IsAwaiting() bool { return k.reads > 0 }
