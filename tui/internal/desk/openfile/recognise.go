package openfile

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// recogniseMinutes returns a request that opens a Word file. Minutes that were exported
// from a meeting on this computer go to their review. Within another meeting they may be
// wanted as a report, so the review is then only offered.
func recogniseMinutes(c Context, r ui.OpenFile) request.Request {
	open := c.MeetingID
	ids := slice.Map(c.Home.Meetings, func(s meeting.Summary) string { return s.ID })
	if open != "" {
		ids = slices.Insert(ids, 0, open)
	}
	return request.Await(func() tea.Msg {
		source := findSourceMeeting(c.Files, r.Path, ids)
		return reply(c, nil, func(c Context) request.Request {
			review := ui.OpenFile{As: ui.ReturnedFile, Path: r.Path}
			reviewInSource := home.OpenMeeting{ID: source, Then: review}
			switch {
			case source == "":
			case source == open:
				r = review
			case open == "":
				return reviewInSource
			case r.As == ui.AnyFile:
				return askWhatFileIs(c, r.Path, askToLeaveFor(c, text.FileOfOtherMeeting, reviewInSource))
			}
			return previewFile(c, r)
		})
	})
}

// findSourceMeeting returns the first of the meetings ids from which the minutes at path
// were exported, or "" if there is none. It skips meetings that cannot be read.
func findSourceMeeting(files Files, path string, ids []string) string {
	isSource := files.MatchMinutes(path)
	if isSource == nil {
		return ""
	}
	for _, id := range ids {
		events, err := files.Events(id)
		if err != nil || len(events) == 0 {
			continue
		}
		if m, err := meeting.Fold(events[:1]); err == nil && isSource(m) {
			return id
		}
	}
	return ""
}

// askWhatFileIs returns a request that looks into the file at path, and offers the types that
// it may have. review is the result of the answer that it has corrections to the minutes.
func askWhatFileIs(c Context, path string, review request.Request) request.Request {
	return request.Await(func() tea.Msg {
		if _, isFolder := c.Files.FilesIn(path); isFolder {
			return reply(c, nil, previewLater(ui.OpenFile{As: ui.AttachedFile, Path: path}))
		}

		list, err := c.Files.Roster(path, "", "") // the reader of the chosen type reports any other error
		lines, _, _ := c.Files.ReadAgenda(path)
		likely := guessKind(lines, list)
		return reply(c, nil, func(c Context) request.Request {
			if errors.Is(err, roster.ErrPicture) {
				return c.Projector.AskWhatPictureIs(c.Context, path, attachmentOption(c, path))
			}
			return offerFileTypes(c, path, likely, mayHaveScores(c, list), review)
		})
	})
}

// mayHaveScores reports whether list has a column of scores. In a meeting that deals with
// scores, a doubtful column is enough.
func mayHaveScores(c Context, list roster.Roster) bool {
	isScore := func(column roster.Column) bool { return column.Field == roster.Score }
	expectsScores := c.InMeeting && c.Meeting.About(meeting.Scores)
	return slices.ContainsFunc(list.Columns, isScore) || (expectsScores && len(list.LeftOut) > 0)
}

// offerFileTypes returns a request that asks what a document or a table contains. The likely
// type comes first.
func offerFileTypes(
	c Context, path string, likely ui.FileKind, hasScores bool, review request.Request,
) request.Request {
	lacksMembers := !c.InMeeting || len(c.Meeting.Units) == 0
	var options []dialog.Option
	offer := func(kind ui.FileKind, label, note lang.Text) {
		if !isForOpenMeeting(c, kind) && kind != ui.ReportFile && kind != ui.NotesFile {
			note = text.FileStartsMeeting
		}
		at := len(options)
		if kind == likely {
			at = 0
		}
		if kind == ui.MembersFile && hasScores && lacksMembers { // one preview imports both
			kind = ui.ScoresFile
		}
		if kind.Accepts(path) {
			preview := previewLater(ui.OpenFile{As: kind, Path: path})
			options = slices.Insert(options, at, dialog.Option{Label: c.T(label), Note: c.T(note), Result: preview})
		}
	}

	if hasScores && likely == ui.MembersFile && !lacksMembers {
		likely = ui.ScoresFile
	}
	offer(ui.MembersFile, text.FileMembers, text.FileMembersNote)
	if hasScores {
		offer(ui.ScoresFile, text.FileScores, text.FileScoresNote)
	}
	offer(ui.AgendaFile, text.FileAgenda, text.FileAgendaNote)
	offer(ui.ReportFile, text.FileReport, text.FileReportNote)
	offer(ui.NotesFile, text.FileNotes, text.FileNotesNote)
	if ui.ReturnedFile.Accepts(path) { // some word processors drop the mark that identifies our minutes
		options = append(options,
			dialog.Option{Label: c.T(text.FileReturned), Note: c.T(text.FileReturnedNote), Result: review})
	}
	options = append(options, attachmentOption(c, path))

	fileName := name.Normalize(filepath.Base(strings.Trim(path, `'" `)))
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.FileQuestion, fileName), options, nil)}
}
