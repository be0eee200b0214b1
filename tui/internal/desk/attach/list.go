package attach

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Action returns the command that lists the attachments.
func (d *Desk) Action() ui.Action { return ui.RequestAction(text.AttachmentsName, d.list("")) }

// list returns a request that lists the attachments, starting at the one with the given ID, if any.
func (d *Desk) list(start meeting.ID) ui.WithContext {
	return func(c *ui.Context) request.Request {
		id, current := c.MeetingID, c.Meeting.CopyLater()
		if len(c.Meeting.Attachments) == 0 {
			return d.chooseFile(true, d.Attach)
		}
		return request.Await(func() tea.Msg {
			missing := d.files.MissingAttachments(current())
			return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
				return openPick(c, d.attachmentPicker(c, missing, start))
			}}
		})
	}
}

func (d *Desk) attachmentPicker(c *ui.Context, missing []meeting.ID, start meeting.ID) *dialog.Pick {
	m, secrets, row := c.Meeting, c.Meeting.Secrets(), 0
	options := []dialog.Option{{Label: c.T(text.AttachAdd), Result: d.chooseFile(true, d.Attach)}}
	if owing := m.MembersWithoutAttachment(); owing != nil {
		label := c.T(text.AttachmentsOwed, len(owing))
		names := slice.Map(owing, func(u *meeting.Unit) string { return u.Name })
		options = append(options, dialog.Option{
			Label: label, Note: strings.Join(names, "; "),
			Result: ui.BuildDialog(func() dialog.Dialog { return dialog.NewMessage(label, strings.Join(names, "\n")) }),
		})
	}

	for _, a := range inOrderOfOwners(m) {
		isMissing := slices.Contains(missing, a.ID)
		state := strings.TrimPrefix(a.File.Extension, ".")
		switch {
		case isMissing:
			state = c.T(text.AttachmentMissing)
		case secrets.IsConfidential(a.ID):
			state = c.T(text.AttachmentSecret)
		case a.File.Pages > 0:
			state = c.T(text.AttachmentPages, a.File.Pages)
		}
		if a.ID == start {
			row = len(options)
		}

		owner := c.T(text.AttachmentLoose)
		if m.HasOwner(a.Owner) {
			owner = paper.OwnerName(m, a.Owner)
		} else {
			state = ui.JoinParts(owner, state)
		}
		options = append(options, dialog.Option{
			Label: a.Title, Keywords: owner, Detail: state, Note: ui.JoinParts(kindOfOwner(c, a.Owner), owner),
			Result: ui.WithContext(func(c *ui.Context) request.Request {
				return openPick(c, dialog.NewPick(a.Title, d.commandsFor(c, a, isMissing), nil))
			}),
		})
	}
	return dialog.NewPick(name.Capitalise(c.T(text.AttachmentsName.Label)), options, nil).StartAt(row)
}

// inOrderOfOwners returns the attachments of the items, then those of the members, and then all others.
func inOrderOfOwners(m *meeting.Meeting) []meeting.Attachment {
	positions := map[meeting.ID]int{}
	for _, it := range m.Items {
		positions[it.ID] = len(positions) - len(m.Items) - len(m.Units)
	}
	for _, u := range m.Units {
		positions[u.ID] = len(positions) - len(m.Items) - len(m.Units)
	}
	return slices.SortedStableFunc(slices.Values(m.Attachments), func(a, b meeting.Attachment) int {
		return cmp.Or(positions[a.Item+a.Unit]-positions[b.Item+b.Unit], cmp.Compare(a.Nominee, b.Nominee),
			cmp.Compare(a.Document, b.Document))
	})
}

// commandsFor returns what can be done with the attachment a.
func (d *Desk) commandsFor(c *ui.Context, a meeting.Attachment, isMissing bool) (options []dialog.Option) {
	add := func(label lang.Text, result request.Request) {
		options = append(options, dialog.Option{Label: c.T(label), Result: result})
	}
	choose := func(w wish) request.Request {
		return d.chooseFile(false, func(path string) request.Request {
			chosen := w
			chosen.path = path
			return d.start(chosen)
		})
	}

	if isMissing {
		add(text.AttachmentFind, choose(wish{restores: a.ID}))
	} else {
		if slices.Contains(roomview.ShowableAttachments(c.Meeting), a) {
			add(text.AttachmentShow, ui.ShowText{Scene: roomview.FileScene(a.ID)})
		}
		add(text.AttachmentOpen, request.Try(func() error { return d.files.OpenAttachment(a) }))
	}
	add(text.AttachmentRename, ui.BuildDialog(func() dialog.Dialog { return d.renameForm(c, a) }))
	add(text.AttachmentReown, ui.WithContext(func(c *ui.Context) request.Request { return d.askForNewOwner(c, a) }))

	siblings := c.Meeting.AttachmentsOf(a.Owner)
	at := slices.Index(siblings, a)
	if at > 0 {
		add(text.AttachmentEarlier, ui.RecordOf(meeting.AttachmentMoved{Of: a.ID, Before: siblings[at-1].ID}).
			AndThen(d.list(a.ID)))
	}
	if at < len(siblings)-1 {
		add(text.AttachmentLater, ui.RecordOf(meeting.AttachmentMoved{Of: siblings[at+1].ID, Before: a.ID}).
			AndThen(d.list(a.ID)))
	}

	add(text.AttachmentReplace, choose(wish{replaces: a.ID}))
	add(text.AttachmentRemove, ui.RecordOf(meeting.AttachmentRemoved{Of: a.ID}).
		AndThen(ui.Notify{Text: c.T(text.AttachmentRemoved)}))
	return options
}

func (d *Desk) renameForm(c *ui.Context, a meeting.Attachment) dialog.Dialog {
	title := strings.TrimSuffix(c.T(text.AttachmentRename), "…")
	return c.FieldEventForm(title, titleField(a.Title), func(typed string) (meeting.Body, error) {
		renamed, _ := c.Meeting.Attachment(a.ID) // recording reports if it has gone
		renamed.Title = typed
		return meeting.AttachmentChanged{Attachment: renamed}, nil
	}, d.list(a.ID))
}

// askForNewOwner returns a request that lets the secretary give a another owner. It asks again if a
// confidential file would become public.
func (d *Desk) askForNewOwner(c *ui.Context, a meeting.Attachment) request.Request {
	owners := slices.DeleteFunc(paper.Owners(c.Meeting), func(o paper.NamedOwner) bool { return o.Owner == a.Owner })
	return openPick(c, ownerPicker(c, a.Title, owners, a.Owner, func(o paper.NamedOwner) request.Request {
		return ui.WithContext(func(c *ui.Context) request.Request {
			moved, secrets := a, c.Meeting.Secrets()
			moved.Owner = o.Owner
			record := ui.RecordOf(meeting.AttachmentChanged{Attachment: moved}).AndThen(d.list(a.ID))
			if !secrets.IsConfidential(a.ID) || secrets.HidesAttachmentsOf(o.Owner) {
				return record
			}

			question := c.T(c.Literal(text.AttachTo, o.Name))
			lines := []string{c.T(text.AttachmentPublishes)}
			return ui.OpenDialog{Dialog: dialog.NewConfirm(question, lines, c.T(text.AttachAnyway), record).Guarded()}
		})
	}))
}
