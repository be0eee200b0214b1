package attach

import (
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// chooseFile returns a request that lists the files to attach, with the folders if withFolders is true.
func (d *Desk) chooseFile(withFolders bool, choose func(path string) request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		id := c.MeetingID
		return request.Await(func() tea.Msg {
			paths, folders := d.files.AttachableFiles()
			titles := [2]lang.Text{text.OpenFilePick, text.OpenFilePickNone}
			if withFolders {
				paths, titles = append(paths, folders...), [2]lang.Text{text.AttachPick, text.AttachPickNone}
			}
			return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
				return openPick(c, ui.FilePicker(c, titles[0], titles[1], paths, choose))
			}}
		})
	}
}

// openPick returns a request that opens a list. If the meeting has a confidential item, the room does not see
// the list, because the name of a file may give a secret away.
func openPick(c *ui.Context, p *dialog.Pick) request.Request {
	if c.Meeting.HasClosedSession() {
		p.Private()
	}
	return ui.OpenDialog{Dialog: p}
}

// Attach returns a request that asks about the file or folder at a typed path, and attaches it.
func (d *Desk) Attach(path string) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		id := c.MeetingID
		return request.Await(func() tea.Msg {
			files, isFolder := d.files.FilesIn(path)
			return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
				switch {
				case !isFolder:
					return d.askAboutFile(c, path)
				case len(files) == 0:
					return request.Error{Err: lang.Errorf(nil, text.AttachFolderEmpty)}
				}

				owners, wishes := paper.Owners(c.Meeting), make([]wish, len(files))
				for i, file := range files {
					wishes[i] = wish{path: file, owner: ownerNamedIn(titleOf(file), owners)}
				}
				return d.askAboutFolder(c, owners, wishes, 0)
			}}
		})
	})
}

// titleOf returns the name of the file at a typed path, without its extension.
func titleOf(path string) string {
	file := filepath.Base(strings.Trim(path, `'" `))
	return name.Normalize(strings.TrimSuffix(file, filepath.Ext(file)))
}

// ownerNamedIn returns the owner whose whole name a title has, or the zero Owner if there is no single one.
// "Report - North Ward 2" names North Ward 2, and not North Ward.
func ownerNamedIn(title string, owners []paper.NamedOwner) meeting.Owner {
	named := slices.DeleteFunc(slices.Clone(owners), func(o paper.NamedOwner) bool {
		return !name.HasPhrase(name.Search, title, o.Name)
	})
	var longest []meeting.Owner
	for _, o := range named {
		extends := func(other paper.NamedOwner) bool {
			return len(other.Name) > len(o.Name) && name.HasPhrase(name.Search, other.Name, o.Name)
		}
		if !slices.ContainsFunc(named, extends) {
			longest = append(longest, o.Owner)
		}
	}

	if len(longest) != 1 {
		return meeting.Owner{}
	}
	return longest[0]
}

// askAboutFile returns a request that asks for the owner and the title of one file.
func (d *Desk) askAboutFile(c *ui.Context, path string) request.Request {
	owners := paper.Owners(c.Meeting)
	offered := ownerNamedIn(titleOf(path), owners)
	switch {
	case offered != meeting.Owner{}:
	case c.Meeting.Phase() == meeting.Ended:
		offered.Document = meeting.MinutesDocument
	default:
		offered.Item = ui.OrZero(c.SelectedItem()).ID
	}

	askTitle := func(o paper.NamedOwner) request.Request {
		return ui.BuildDialog(func() dialog.Dialog {
			field := titleField(titleOf(path))
			if extension := ui.FileExtension(path); !(meeting.File{Extension: extension}).HasPages() {
				field.Hint = c.T(text.AttachAsPDF)
			}
			heading := c.T(c.Literal(text.AttachTo, o.Name))
			return c.FieldForm(heading, field, func(title string) (request.Request, error) {
				return d.start(wish{path: path, owner: o.Owner, title: title}), nil
			})
		})
	}
	return openPick(c, ownerPicker(c, titleOf(path), owners, offered, askTitle))
}

func titleField(title string) dialog.Field {
	return dialog.Field{Label: text.AttachTitle, Value: title, NotPrinted: text.AttachTitleUse, Private: true}
}

// ownerPicker returns a list of owners for the file with the given title. It starts at the one that is offered.
func ownerPicker(
	c *ui.Context, title string, owners []paper.NamedOwner, offered meeting.Owner,
	choose func(paper.NamedOwner) request.Request,
) *dialog.Pick {
	options := make([]dialog.Option, len(owners))
	for i, o := range owners {
		options[i] = dialog.Option{Label: o.Name, Detail: kindOfOwner(c, o.Owner), Result: choose(o)}
	}

	p := dialog.NewPick(c.T(c.Literal(text.AttachWhose, title)), options, nil)
	if at := slices.IndexFunc(owners, func(o paper.NamedOwner) bool { return o.Owner == offered }); at >= 0 {
		return p.StartAt(at)
	}
	return p.Unselected()
}

// kindOfOwner returns the word for the type of o, or the election or award of a nominee.
func kindOfOwner(c *ui.Context, o meeting.Owner) string {
	switch election, _ := c.Meeting.FindNominee(o.Nominee); {
	case election != nil:
		return election.Name
	case o.Item != "":
		return c.T(text.AttachToItem)
	case o.Unit != "":
		return c.T(text.AttachToMember)
	case o.Document != "":
		return c.T(text.AttachToDocument)
	}
	return ""
}

// askAboutFolder returns a request that lists the files of a folder with their owners, starting at the given
// row. Its first row attaches those that have an owner, and the others change one.
func (d *Desk) askAboutFolder(c *ui.Context, owners []paper.NamedOwner, wishes []wish, row int) request.Request {
	isLeftOut := func(w wish) bool { return w.owner == meeting.Owner{} }
	owned := slices.DeleteFunc(slices.Clone(wishes), isLeftOut)
	options := []dialog.Option{{Label: c.T(text.AttachFolderAll, len(owned)), Result: d.start(owned...)}}
	if len(owned) == 0 {
		options[0].DisabledReason, row = c.T(text.AttachFolderNone), max(row, 1)
	}

	choices := append(slices.Clip(owners), paper.NamedOwner{Name: c.T(text.AttachFolderLeave)})
	for i, w := range wishes {
		choose := func(o paper.NamedOwner) request.Request {
			return ui.WithContext(func(c *ui.Context) request.Request {
				changed := slices.Clone(wishes)
				changed[i].owner = o.Owner
				if next := slices.IndexFunc(changed[i+1:], isLeftOut); next >= 0 {
					return d.askAboutFolder(c, owners, changed, i+next+2)
				}
				return d.askAboutFolder(c, owners, changed, 0)
			})
		}
		ask := func(c *ui.Context) request.Request {
			return openPick(c, ownerPicker(c, titleOf(w.path), choices, w.owner, choose))
		}
		owner := choices[slices.IndexFunc(choices, func(o paper.NamedOwner) bool { return o.Owner == w.owner })]
		options = append(options, dialog.Option{
			Label: name.Normalize(filepath.Base(w.path)), Detail: owner.Name, Result: ui.WithContext(ask),
		})
	}
	return openPick(c, dialog.NewPick(c.T(text.AttachFolder), options, nil).StartAt(row))
}
