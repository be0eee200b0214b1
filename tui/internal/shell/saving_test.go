package shell_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/shell/saving"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

var errFull = errors.New("disk full")

// A disk fails while err is set.
type disk struct {
	ledger.Store
	err error
}

func (d *disk) SaveDraft(string, string, []byte) error { return d.err }

// newSaver returns a Saver that applies each outcome as the application does.
func newSaver(t *testing.T, d *disk) *saving.Saver {
	t.Helper()
	v := &saving.Saver{}
	v.Host = saving.Host{
		Ledger:  new(ledger.New(d, "kites", newMeeting(t), nil)),
		Dialogs: &dialog.Stack{}, Status: &frame.Status{},
		Frame: func() widget.Frame { return widget.Frame{Lang: lang.English} },
		After: func(time.Duration, func(time.Time) tea.Msg) tea.Cmd { return nil },
		Finish: func(s *saving.Save, o ledger.Outcome) tea.Cmd {
			v.End()
			switch err := v.Ledger.Apply(s.Write, o); {
			case err == nil:
				v.NoteSuccess(s)
			case s.IsAutomatic:
				v.NoteAutomaticFailure(s, err, eventTime)
			default:
				return v.ReportFailure(s, o)
			}
			return nil
		},
		HasUnsavedDraft: func() bool { return v.Ledger.Drafts["line"] == "" },
	}
	return v
}

func run(save tea.Cmd) { save().(request.Run)() }

func TestAutosave_RetriesFailedDraftAfterPause(t *testing.T) {
	d := &disk{err: errFull}
	v := newSaver(t, d)
	run(v.Autosave("line", "Ann"))
	if v.UnsavedReason() == "" || v.Autosave("line", "Ann") != nil || v.AllowRetry(eventTime.Add(time.Second)) {
		t.Fatalf("it tries again at once, and the reason is %q", v.UnsavedReason())
	}
	d.err = nil
	if !v.AllowRetry(eventTime.Add(time.Minute)) {
		t.Fatal("it never tries again")
	}
	run(v.Autosave("line", "Ann"))
	v.ForgetSettledFailure()
	if v.UnsavedReason() != "" || v.InProgress() {
		t.Errorf("the draft is saved, but the reason is %q", v.UnsavedReason())
	}
}

func TestReportFailure_ReopensFormBelowMessage(t *testing.T) {
	v, form := newSaver(t, &disk{err: errFull}), dialog.NewMessage("A form", "")
	run(v.Dialogs.WithAnswered(form, func() tea.Cmd {
		return v.Start(saving.Save{Write: v.Ledger.PrepareDraft("line", "Ann")})
	}))
	if open := v.Dialogs.All(); len(open) != 2 || open[0] != form || !strings.Contains(v.UnsavedReason(), "disk full") {
		t.Errorf("the dialogs are %v, and the reason is %q", open, v.UnsavedReason())
	}
}
