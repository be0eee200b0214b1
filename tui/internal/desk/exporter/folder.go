package exporter

import (
	"cmp"
	"errors"
	"io/fs"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// FolderAction returns the command that chooses the folder for exported files.
func (x *Exporter) FolderAction() ui.Action {
	ask := func(c *ui.Context) request.Request { return x.askFolder(c, x.files.ExportFolder(), nil) }
	return ui.Action{Command: text.ExportFolderName, Do: func() request.Request { return ui.WithContext(ask) }}
}

// LastFolder returns the folder in which x last wrote documents of m, or "" if it has written none.
func (x *Exporter) LastFolder(m *meeting.Meeting) string {
	return x.lastFolder[m.Trail()[0].Event.Hash]
}

// askFolder returns a request that opens the form for the export folder, with a proposal.
// retry repeats a failed export in the chosen folder, and may be nil.
func (x *Exporter) askFolder(c *ui.Context, proposal string, retry request.Request) request.Request {
	field := dialog.Field{
		Label: text.BackupFolder, Value: proposal, Hint: c.T(text.ExportFolderHint),
		TextBox: dialog.TextBox{IsPath: true}, Private: true,
	}
	submit := func(path string) (request.Request, error) {
		if err := x.files.ChooseExportFolder(path); err != nil {
			return nil, err
		}
		return request.Batch{ui.Notify{Text: c.T(text.ExportFolderChosen)}, retry}, nil
	}
	return ui.OpenDialog{Dialog: c.FieldForm(name.Capitalise(c.T(text.ExportFolderName.Label)), field, submit)}
}

// reportFailure returns a request that shows details, whose first line is the summary of
// err. If a file or folder could not be written, it offers to choose another folder and
// then handle retry.
func (x *Exporter) reportFailure(c *ui.Context, err error, details string, retry request.Request) request.Request {
	lines := strings.Split(details, "\n")
	if _, isAboutPath := errors.AsType[*fs.PathError](err); !isAboutPath {
		return ui.Report{Line: lines[0], IsError: true, Dialog: dialog.NewMessage(c.T(text.Failed), details)}
	}
	choose := ui.WithContext(func(c *ui.Context) request.Request {
		return x.askFolder(c, cmp.Or(x.files.SpareExportFolder(), x.files.ExportFolder()), retry)
	})
	offer := dialog.NewConfirm(c.T(text.Failed), lines, c.T(text.ExportFolderOther), choose)
	return ui.Report{Line: lines[0], IsError: true, Dialog: offer}
}
