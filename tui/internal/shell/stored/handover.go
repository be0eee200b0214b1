package stored

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/desk/exporter"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A Handover has the means to pack meetings for the next secretary.
type Handover struct {
	Store     Store
	Shelf     *minutebook.Shelf
	Clerk     minutebook.Clerk
	Exporter  *exporter.Exporter
	MeetingID string // of the open meeting
	HasOthers bool   // the open meeting may share a book with others
}

// Start returns a request that writes a handover file. If the open meeting is not
// alone in its book, it first asks whether the file is to have the whole book.
func (d Handover) Start(*ui.Context) request.Request {
	if !d.HasOthers {
		return ui.WithContext(d.Exporter.HandOver)
	}
	shelf, id := d.Shelf, d.MeetingID
	read := request.Await(func() tea.Msg {
		library, err := shelf.Read()
		if err != nil {
			return request.Error{Err: err}
		}
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request { return d.choose(c, library) }}
	})
	return ui.AfterFollowing(func(*ui.Context) request.Request { return read })
}

func (d Handover) choose(c *ui.Context, library *minutebook.Library) request.Request {
	m := library.Meeting(c.MeetingID)
	if m == nil || m.Book == nil || len(m.Book.Meetings) == 1 {
		return d.Exporter.HandOver(c)
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(name.Capitalise(c.T(text.HandOverName.Label)), []dialog.Option{
		{Label: c.T(text.HandOverMeeting), Result: ui.WithContext(d.Exporter.HandOver)},
		{Label: name.Capitalise(c.T(text.HandOverBook)), Result: d.Book(library, m.Book)},
	}, nil)}
}

// Book returns a request that packs the book b, once each of its meetings has
// followed the earlier ones. The open meeting must have done so already.
func (d Handover) Book(library *minutebook.Library, b *minutebook.Book) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		open := c.MeetingID
		follow := func() error {
			latest, err := d.Shelf.Read()
			for _, id := range b.IDs() {
				if err == nil && id != open && latest.Meeting(id) != nil && latest.Meeting(id).Book != nil {
					err = PrepareHandover(d.Store, d.Clerk, latest.Meeting(id))
				}
			}
			return err
		}
		return d.Exporter.HandOverBook(c, b, len(library.Damaged), follow)
	})
}
