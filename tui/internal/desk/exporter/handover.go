package exporter

import (
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// HandOver returns a request that writes the handover file for the next
// secretary in the background and reports its path. It returns nil if an export
// is already running.
func (x *Exporter) HandOver(c *ui.Context) request.Request {
	id := c.MeetingID
	pack := func() (string, error) { return x.files.HandOver(id, x.setProgress) }
	return compareBefore(c, minutes.AllDocuments(), func(*ui.Context) request.Request {
		return x.writeHandover(text.HandedOverHow, pack)
	})
}

// HandOverBook returns a request that says what the handover file of the book b will
// contain, and then writes it. damaged is the number of records that are in no book.
// prepare runs first, in the background.
func (x *Exporter) HandOverBook(c *ui.Context, b *minutebook.Book, damaged int, prepare func() error) request.Request {
	write := ui.WithContext(func(*ui.Context) request.Request {
		return x.writeHandover(text.BookFileHow, func() (string, error) {
			if err := prepare(); err != nil {
				return "", err
			}
			return x.files.HandOverBook(b.IDs())
		})
	})
	title, lines := ui.JoinParts(text.Capitalise(c.T(text.HandOverBook)), b.Name), describeBookFile(c, b, damaged)
	return ui.OpenDialog{Dialog: dialog.NewConfirm(title, lines, c.T(text.HandOverWrite), write)}
}

func describeBookFile(c *ui.Context, b *minutebook.Book, damaged int) []string {
	unsigned, confidential := 0, 0
	for _, m := range b.Meetings {
		if !m.IsSigned() {
			unsigned++
		}
		if m.Record.HasClosedSession() {
			confidential++
		}
	}
	lines := []string{c.T(text.BookFileHolds, len(b.Meetings), unsigned)}
	if confidential > 0 {
		lines = append(lines, "", c.T(text.BookFileSecrets, confidential))
	}
	if damaged > 0 {
		lines = append(lines, "", c.T(text.BookFileDamaged, damaged))
	}
	return lines
}

// writeHandover returns a request that calls pack in the background, and reports the path
// of its file with the given advice. It returns nil if an export is already running.
func (x *Exporter) writeHandover(advice lang.Text, pack func() (path string, err error)) request.Request {
	if x.busy {
		return nil
	}
	x.startProgress()
	write := func() tea.Msg {
		path, err := pack()
		return ui.WithContext(func(c *ui.Context) request.Request {
			x.busy = false
			lines := []string{path}
			if err != nil { // If a file was written, it has everything that err does not name.
				lines = append(append(lines, ""), strings.Split(text.ExplainAll(c, err), "\n")...)
			}
			if path == "" {
				retry := func(*ui.Context) request.Request { return x.writeHandover(advice, pack) }
				return x.reportFailure(c, err, text.Explain(c, err), ui.WithContext(retry))
			}
			show := request.Try(func() error { return x.files.Open(filepath.Dir(path)) })
			confirm := dialog.NewConfirm(c.T(text.HandedOver), append(lines, "", c.T(advice)),
				c.T(text.OpenFolder), show)
			return ui.Report{Line: c.T(text.HandedOver) + ": " + path, IsError: err != nil, Dialog: confirm}
		})
	}
	return request.Batch{request.Await(write), request.Background(x.scheduleRedraw())}
}
