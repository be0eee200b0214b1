package workspace

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agendaimport"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Paste handles a paste while no dialog is open. On the agenda of a
// meeting that has not begun, it offers to replace the agenda with the text.
// On the Scores screen, it offers to read the text as scores. Elsewhere it reports that nothing was pasted.
func (w *Workspace) Paste(paste tea.PasteMsg) request.Request {
	if w.Shows(ui.ScoresScreen) && !w.IsDevice() {
		return scores.Paste(w.Context(), paste)
	}
	if !w.IsPlanningAgenda() {
		return request.Error{Err: text.ErrPasteScreen}
	}
	content := paste.Content
	if w.Meeting().Info.Locale.Lang() == lang.Vietnamese {
		content = name.RepairVietnamese(content)
	}
	preview, err := agendaimport.PreviewPastedAgenda(w.Context(), content)
	if err != nil {
		return dialog.PasteRejected{Reason: err}
	}
	mayBeNames := len(dialog.PastedRows(content, "\n")) > 1 && !strings.ContainsAny(content, "0123456789")
	if w.Shows(ui.ChecklistScreen) && len(w.Meeting().Units) == 0 && mayBeNames {
		preview = w.agendaOrMembersPicker(preview, content)
	}
	return ui.BuildDialog(func() dialog.Dialog { return preview })
}

// agendaOrMembersPicker returns a dialog that asks whether pasted is a list of members, or the
// agenda that preview shows.
func (w *Workspace) agendaOrMembersPicker(preview dialog.Dialog, pasted string) dialog.Dialog {
	members := ui.BuildDialog(func() dialog.Dialog {
		return attendance.MemberListFormWith(w.Context(), dialog.PastedRows(pasted, "\n"))
	})
	return dialog.NewPick(w.Frame().T(text.PasteQuestion), []dialog.Option{
		{Label: w.Frame().T(text.FileMembers), Result: members},
		{Label: w.Frame().T(text.FileAgenda), Result: ui.OpenDialog{Dialog: preview}},
	}, nil)
}
