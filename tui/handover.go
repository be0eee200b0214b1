package tui

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// handOverActions returns the command that hands over a meeting whose minutes are not
// signed. Once they are, F8 does that.
func (a *App) handOverActions(c *ui.Context) []ui.Action {
	if !c.Meeting.Signing.IsZero() {
		return nil
	}
	handOver := ui.Action{Name: text.HandOverName, Do: func() request.Request { return ui.HandOver{} }}
	return []ui.Action{a.disableInRehearsal(handOver)}
}

// handOver returns a request that writes a handover file. If the open meeting is not
// alone in its book, it first asks whether the file is to have the whole book.
func (a *App) handOver(*ui.Context) request.Request {
	if !a.mayFollow() {
		return ui.WithContext(a.exporter.HandOver)
	}
	shelf, id := a.home.Shelf, a.ledger.ID
	read := request.Await(func() tea.Msg {
		library, err := shelf.Read()
		if err != nil {
			return request.Error{Err: err}
		}
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request { return a.chooseHandover(c, library) }}
	})
	return ui.AfterFollowing(func(*ui.Context) request.Request { return read })
}

func (a *App) chooseHandover(c *ui.Context, library *minutebook.Library) request.Request {
	m := library.Meeting(c.MeetingID)
	if m == nil || m.Book == nil || len(m.Book.Meetings) == 1 {
		return a.exporter.HandOver(c)
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(text.Capitalise(c.T(text.HandOverName)), []dialog.Option{
		{Label: c.T(text.HandOverMeeting), Result: ui.WithContext(a.exporter.HandOver)},
		{Label: text.Capitalise(c.T(text.HandOverBook)), Result: a.handOverBook(library, m.Book)},
	}, nil)}
}

// handOverBook returns a request that packs the book b, once each of its meetings has
// followed the earlier ones. The open meeting must have done so already.
func (a *App) handOverBook(library *minutebook.Library, b *minutebook.Book) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		backend, shelf, clerk, open := a.backend, a.home.Shelf, a.clerk(), c.MeetingID
		follow := func() error {
			latest, err := shelf.Read()
			for _, id := range b.IDs() {
				if err == nil && id != open && latest.Meeting(id) != nil && latest.Meeting(id).Book != nil {
					err = prepareHandover(backend, clerk, latest.Meeting(id))
				}
			}
			return err
		}
		return a.exporter.HandOverBook(c, b, len(library.Damaged), follow)
	})
}
