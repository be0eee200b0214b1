package minutes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// FollowUps returns the list of the organisation's actions and pledged
// commitments, with the open ones first (Danh mục theo dõi thực hiện ý kiến chỉ
// đạo, giao ước). It returns nil if there are none. No regulation prescribes
// this form.
func FollowUps(m *meeting.Meeting) []document.Document {
	actions := m.FollowUps()
	if len(actions) == 0 {
		return nil
	}

	w := newWriter(m)
	t := w.NumberedTable(3,
		w.Column(lang.Text{"Nội dung", "Action"}, 20),
		w.Column(lang.Text{"Người giao, nguồn", "Source"}, 14),
		w.Column(prose.ResponsibleColumn, 9),
		w.CentredColumn(lang.Text{"Thời hạn", "Due"}, 6),
		w.CentredColumn(lang.Text{"Trạng thái", "State"}, 6),
	)
	for _, a := range actions {
		prose.AddNumberedRow(&t, w.actionTextForTable(a), w.describeWhoAssignedAction(a),
			w.actionOwnerAndAssistant(a), w.formatDeadline(a.Due), prose.UpperFirst(w.Localise(actionStatus(a))))
	}
	w.WriteBlocks(prose.WithoutEmptyColumns(t))

	d := w.NewDocument(w.Phrase("names.follow-ups"))
	hasPledge := slices.ContainsFunc(actions, func(a *meeting.Action) bool { return a.Pledge })
	if !hasPledge && !w.HasCustomPhrase("names.follow-ups") {
		d.Heading = strings.TrimSuffix(d.Heading, ", GIAO ƯỚC")
	}
	d.Subject = w.SubjectLines()
	usual := []document.Signature{w.SecretarySignature(), w.HeadSignature()}
	if name.Equal(usual[0].Name, usual[1].Name) && usual[0].Name != "" { // nobody signs twice
		usual = usual[1:]
	}
	d.Signatures = usual
	d.Landscape = true
	return []document.Document{d}
}

// actionTextForTable returns the text of the action for a table cell.
func (w *writer) actionTextForTable(action *meeting.Action) string {
	clause := prose.AsClause(prose.WithoutMarkup(name.NormalizeText(action.Text)))
	return w.UpperFirstUnlessName(clause, action.Owner, action.With)
}

// actionOwnerAndAssistant names who is responsible for the action, and who
// assists, for a table cell.
func (w *writer) actionOwnerAndAssistant(action *meeting.Action) string {
	who, with := w.AsListedName(name.Normalize(action.Owner)), w.AsListedName(name.Normalize(action.With))
	if with != "" {
		who = strings.Trim(w.Localise(lang.Text{"%s; phối hợp: %s", "%s, with %s"}, who, with), "; ,")
	}
	return w.UpperFirstUnlessName(who, action.Owner)
}

// describeWhoAssignedAction names who assigned the action and, if it is from an earlier
// meeting, that meeting.
func (w *writer) describeWhoAssignedAction(action *meeting.Action) string {
	var parts []string
	if by := w.AsListedName(name.Normalize(w.M.AssignerOf(action))); by != "" {
		parts = append(parts, by)
	}
	switch {
	case action.Pledge && action.Origin == "":
		year := w.M.Info.YearName(w.M.Info.Year + 1)
		parts = append(parts, w.Localise(lang.Text{"giao ước thi đua năm %s", "pledge for %s"}, year))
	case action.Pledge:
		parts = append(parts, w.Localise(lang.Text{"giao ước thi đua", "pledge"}))
	}
	if origin := prose.AsClause(name.Normalize(action.Origin)); origin != "" {
		parts = append(parts, origin)
	}
	return w.UpperFirstUnlessName(prose.JoinSemicolons(parts), action.By)
}

// formatDeadline formats a YYYY-MM-DD deadline for a table cell. A deadline in
// words is returned as typed.
func (w *writer) formatDeadline(due string) string {
	if day, err := time.Parse(time.DateOnly, due); err == nil && w.IsVietnamese() {
		return day.Format("02/01/2006")
	}
	return w.FormatISODate(due, prose.AsClause(name.Normalize(due)))
}

// actionStatus returns the state of action. An action may be finished although nobody
// has ticked it.
func actionStatus(action *meeting.Action) lang.Text {
	if action.Done {
		return lang.Text{"đã thực hiện", "done"}
	}
	return lang.Text{"đang theo dõi", "open"}
}

// writePledgeCommitments lists the commitments that members make in this
// meeting's pledge (giao ước), if the given agenda item is the one for signing
// it. They appear nowhere until that item begins, unless members sign the
// pledge without such an item.
func (w *writer) writePledgeCommitments(item meeting.ID) {
	noPledgeYet := item == "" && w.M.Signed() == 0
	if w.itemAbout(meeting.Pledging) != item || noPledgeYet {
		return
	}
	lines := w.actionSentences(slices.DeleteFunc(slices.Clone(w.M.Actions), func(a *meeting.Action) bool {
		return !a.Pledge || a.Origin != ""
	}))
	if len(lines) > 0 {
		w.WritePhrase("minutes.committed", "năm", w.M.Info.YearName(w.M.Info.Year+1))
		w.WriteListWithoutCapitals(lines)
	}
}

// writeActions writes the actions that were assigned at this meeting. Consecutive actions from the
// same person form one list.
func (w *writer) writeActions() {
	var group []*meeting.Action
	for _, a := range w.M.Actions {
		if !a.Own() {
			continue
		}
		if len(group) > 0 && group[0].By != a.By {
			w.writeActionGroup(group)
			group = nil
		}
		group = append(group, a)
	}
	w.writeActionGroup(group)
}

// minutesEntryForAction returns the entry of the minutes for the action
// (assigned task) action. Adjacent actions
// form one list, so setPrintedTextOfActions replaces the entry's blocks once
// the order is known.
func (w *writer) minutesEntryForAction(action *meeting.Action) Entry {
	return w.newMinutesEntry(meeting.ActionKey(action.ID), entrySource{at: action.At, action: action}, func() {
		w.writeActionGroup([]*meeting.Action{action})
	})
}
