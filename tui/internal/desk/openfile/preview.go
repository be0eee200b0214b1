package openfile

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/desk/importer"
	"thuky/tui/internal/desk/wordreview"
	"thuky/tui/internal/screen/agendaimport"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// isForOpenMeeting reports whether a meeting is open, and can take a file of the given type.
func isForOpenMeeting(c Context, kind ui.FileKind) bool {
	switch {
	case !c.InMeeting:
		return false
	case kind == ui.MembersFile, kind == ui.ScoresFile:
		return c.Meeting.Phase() != meeting.Ended
	case kind == ui.AgendaFile:
		return c.Meeting.Phase() == meeting.Planned
	}
	return kind == ui.ReportFile || kind == ui.ReturnedFile || kind == ui.AttachedFile
}

// previewFile returns a request that reads the file as r.As and opens its preview. If the
// open meeting cannot take the file, the request offers to leave for the start screen.
func previewFile(c Context, r ui.OpenFile) request.Request {
	switch {
	case r.As == ui.AnyFile:
		return askWhatFileIs(c, r.Path, ui.OpenFile{As: ui.ReturnedFile, Path: r.Path})
	case r.As == ui.HandoverFile && c.Home.InDemo:
		return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.TextFileFailed), c.T(text.FileNotInDemo))}
	case !c.InMeeting:
		return previewOnStartScreen(c, r)
	case isForOpenMeeting(c, r.As):
		return previewInMeeting(c, r)
	}
	reason := text.FileStartsMeeting
	if r.As == ui.HandoverFile {
		reason = text.FileIsHandover
	}
	return askToLeaveFor(c, reason, previewLater(r))
}

// previewLater is like previewFile, but uses the context in which its request is handled.
func previewLater(r ui.OpenFile) WithContext {
	return func(c Context) request.Request { return previewFile(c, r) }
}

// askToLeaveFor returns a request that offers to leave the open meeting, and handles then
// on the start screen.
func askToLeaveFor(c Context, reason lang.Text, then request.Request) request.Request {
	return ui.BuildDialog(func() dialog.Dialog {
		return dialog.NewConfirm(c.T(text.FileLeave), []string{c.T(reason), c.T(text.FileLeaveNote)},
			c.T(text.FileLeaveYes), LeaveMeeting{Then: then})
	})
}

func previewOnStartScreen(c Context, r ui.OpenFile) request.Request {
	switch r.As {
	case ui.MembersFile:
		return importer.Preview(c.Context, c.Files, r.Path)
	case ui.ScoresFile:
		return importer.PreviewScores(c.Context, c.Files, r.Path)
	case ui.AgendaFile:
		return agendaReader(c, c.Home.PlanWithAgenda).Read(r.Path)
	case ui.NotesFile:
		return c.Home.OpenNotes(r.Path)
	case ui.HandoverFile:
		return request.Await(c.Home.TakeOver(r.Path))
	}
	return askWhichMeeting(c, r)
}

// askWhichMeeting returns a request that lets the user choose the meeting in which to
// open a file.
func askWhichMeeting(c Context, r ui.OpenFile) request.Request {
	var options []dialog.Option
	for _, s := range slices.Backward(c.Home.Meetings) {
		if s.State != meeting.Unreadable {
			options = append(options, dialog.Option{
				Label: name.Normalize(s.Title), Detail: text.FormatDate(s.Locale, s.Start),
				Result: home.OpenMeeting{ID: s.ID, Then: r},
			})
		}
	}
	if options == nil {
		return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.FileWhichMeeting), c.T(text.FileNeedsMeeting))}
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.FileWhichMeeting), options, nil)}
}

func previewInMeeting(c Context, r ui.OpenFile) request.Request {
	switch r.As {
	case ui.MembersFile:
		return importer.Preview(c.Context, c.Files, r.Path)
	case ui.ScoresFile:
		return importer.PreviewScores(c.Context, c.Files, r.Path)
	case ui.AgendaFile:
		return agendaReader(c, agendaimport.ReplacementOpener(c.Context)).Read(r.Path)
	case ui.AttachedFile:
		return c.Attachments.Attach(r.Path)
	case ui.ReturnedFile:
		return wordreview.Review(c.Context, c.Files, c.Editor, r.Path)
	}
	return IncludeReport{Path: r.Path}
}
