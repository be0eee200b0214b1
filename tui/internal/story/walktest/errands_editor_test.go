package walktest_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/phrase"
	"thuky/meeting/returned"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// editorErrands returns the errands to the questions and lists of the editor, its notes and its history.
func editorErrands(t *testing.T) []scenario {
	committee, item := story.Committee(5), story.ItemID(1)
	written := extended(committee, storytest.TypedText(item, "The boiler leaks."))
	erased := extended(written, storytest.TypedText(item, "The boiler leaks.", "It is old."), storytest.TypedText(item))
	secret := extended(committee, meeting.ItemBegun{Item: story.ItemID(2)}, storytest.SecondItemHidden)
	speaking := extended(story.SpeakersQueued(), meeting.SpeechBegun{Speech: "s1"})
	abbreviated := extended(story.Begun(13, 13), storytest.TypedText(item, "Cần hỏi Vụ PLQT."),
		meeting.Closed{Draft: true})
	unexplained := extended(story.Begun(5, 5), storytest.TypedText(item, "Các đv nhất trí."),
		meeting.Closed{Draft: true})
	unowned := extended(committee,
		meeting.ActionGiven{ID: "d", Text: "Joan mends the roof."},
		meeting.Closed{Draft: true})
	reachOwners := func(s *story.Story) {
		for range 6 {
			if !strings.Contains(s.Footer(), "without an owner") && !strings.Contains(s.Footer(), "chưa rõ ai làm") {
				s.Press("f4").Skip()
			}
		}
		s.Press("f4")
	}
	ownPhrase := meeting.PhrasesSet{Phrases: phrase.Set{"minutes.came": "Đầu giờ có {số} đơn vị."}}

	directing := storytest.AtItemOfType(meeting.Directing, "Chỉ đạo")
	address := pressing("f4", "f4", "Tạ Văn Quý", "enter", "Biểu dương Cụm.", "enter", "Làm ngay.", "f4")

	page := storytest.ClosedPage()
	page = page[:len(page)-1]
	closeSession := inTurn(pressing("# Pay", "enter"), searchingMenu(text.ClosedSessionName), pressing("f4"))
	loseRecord := func(s *story.Story) {
		s.Press("Một", "esc", "Chưa ghi")
		s.Backend.Records[story.MeetingID] = s.Backend.Records[story.MeetingID][:len(storytest.AtReport())]
		s.Restart()
	}
	lacksWords := func(o *tui.Options) { o.WordList = func(meeting.Language) (string, string) { return "", "/words" } }
	review := inTurn(giving(text.OpenFileName), pressing("back.docx", "enter"), choosing(text.FileReturned))

	return []scenario{
		errand("dialog.PrivateNote", committee, pressing("f5", "//")),
		errand("editor.NoteDialog", speaking, showing(ui.SpeakersScreen, "ctrl+n")),
		errand("editorpane.forwardInputToTextBuffer", committee,
			pressing("It leaks.", "enter", "// he is away", "enter", "shift+up", "shift+up", "x")),
		errand("editorpane.askIfClosedSessionEnded", page, closeSession, pressing("It rises.\n# Roof\n")),
		errand("secrecy.WarnIfWritingTurnsPublic", secret, pressing("It rises", "ctrl+z", "ctrl+z", "ctrl+z")),
		errand("editorpane.collectEditedFile", storytest.AtReport(), pressing("Xin chờ", "f2", "$EDITOR", "enter")).
			with(func(o *tui.Options) { o.ExternalEditor = true }),
		errand("editorpane.readReport", storytest.AtReport(), pressing("Báo cáo:", "ctrl+o", "/none.md", "enter")),
		errand("editorpane.showRejectedTextAndSaveDraft", storytest.AtReport(), loseRecord),
		errand("editorpane.offerToDiscardUnrecordableText", storytest.AtReport(), loseRecord, restarting),
		errand("editorpane.previewReplacement", written, searchingMinutes("boiler"), pressing("tab", "roof", "ctrl+a")),
		errand("editorpane.OfferToTidyPunctuation", storytest.AtReport(), pressing("đ/c Mận đề nghị rà soát"),
			giving(text.TidyName)),
		errand("editorpane.OfferOwners", unowned, reachOwners),
		errand("questions.newChoice", directing, address),
		errand("questions.chooseSome", directing, address, pressing("ctrl+e")),
		errand("notes.AskIfCutShort", committee, pressing("// he is away"), restarting),
		errand("editorpane.askWhereAddressBegins", storytest.AtItemOfType(meeting.Directing, "Chỉ đạo"),
			pressing("f4", "Chủ trì mời.", "enter", "f4", "Tạ Văn Quý", "enter", "Làm ngay.", "f4")),
		errand("editorpane.listShortNames", abbreviated, giving(text.TidyName)),
		errand("editorpane.explanationForm", unexplained, giving(text.TidyName)),
		errand("editorpane.askAboutAbbreviations", unexplained, (*story.Story).UseOneScreen, giving(text.TidyName)),
		errand("spellcheck.abbreviationsForm", committee, giving(text.AbbreviationsName)),
		errand("spellcheck.CheckOnceLoaded", committee, pressing("It leaks.", "shift+f7")).with(lacksWords),
		errand("minutes.notifyMinutesStyleChosen", extended(storytest.AtReport(), ownPhrase),
			searchingMenu(lang.Same("bien ban gon")), pressing("right", "f4")),
		errand("history.fullEventDialog", committee, pressing("f3", "enter", "enter")),
		errand("history.restoreMinutesTextDialog", erased, pressing("f3", "down", "down", "enter")),
		errand("history.undoRequest", signed(t, written), pressing("ctrl+z")),
		errand("wordreview.Dialog", written, returning("The roof leaks."), review),
		errand("wordreview.offerPlainChanges", written, returning("The roof leaks."), review, pressing("ctrl+a")),
		errand("wordreview.showLoaded", written, returning("The boiler leaks."), review),
		errand("wordreview.showLoaded", written, review),
	}
}

// useIdleEditor makes the secretary's own editor a program that exits at once. The files that wait
// for that editor are deleted after t.
func useIdleEditor(t testing.TB) {
	folder := t.TempDir()
	t.Setenv("TMPDIR", folder)
	t.Setenv("TMP", folder)
	t.Setenv("VISUAL", "go env") // it takes the file's name for that of a variable
}

// signed returns events, followed by those that close the meeting and sign its minutes.
func signed(t *testing.T, events []meeting.Body) []meeting.Body {
	closed := extended(events, meeting.Closed{Draft: true})
	return extended(closed, paper.Sign(storytest.BuildMeeting(t, closed))...)
}

func restarting(s *story.Story) { s.Restart() }

// A reviewedBackend reads every Word file as minutes in which a reviewer has replaced "The boiler leaks."
type reviewedBackend struct {
	*story.Backend
	replacement string
}

func (b reviewedBackend) ReadReturned(m *meeting.Meeting, _ string) (returned.Copy, error) {
	paragraph := func(words string) []returned.Paragraph {
		return []returned.Paragraph{{Spans: []markup.Span{{Text: words}}}}
	}
	sent, back := paragraph("The boiler leaks."), paragraph(b.replacement)
	return returned.Copy{Seq: m.Head().Seq, Sent: sent, Returned: back}, nil
}

// returning returns an action that restarts the program on a [reviewedBackend].
func returning(replacement string) action {
	return func(s *story.Story) { s.Run(reviewedBackend{s.Backend, replacement}, plainOptions(s)) }
}

// plainOptions returns the options with which a story opens its meeting.
func plainOptions(s *story.Story) tui.Options {
	return tui.Options{Now: s.Now, Theme: "dark", MeetingID: story.MeetingID}
}
