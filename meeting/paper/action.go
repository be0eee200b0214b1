package paper

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// FollowUps returns the list of the organisation's actions and pledged
// commitments, with the open ones first (Danh mục theo dõi thực hiện ý kiến chỉ
// đạo, giao ước). It returns nil if there are none. No regulation prescribes
// this form.
func FollowUps(m *meeting.Meeting) []Document {
	actions := m.FollowUps()
	if len(actions) == 0 {
		return nil
	}
	w := newWriter(m)
	t := Table{Columns: []Column{
		{Title: w.localise(numberColumn), Width: 3, Align: Center},
		{Title: w.localise(lang.Text{"Nội dung", "Action"}), Width: 20},
		{Title: w.localise(lang.Text{"Người giao, nguồn", "Source"}), Width: 14},
		{Title: w.localise(responsibleColumn), Width: 9},
		{Title: w.localise(lang.Text{"Thời hạn", "Due"}), Width: 6, Align: Center},
		{Title: w.localise(lang.Text{"Trạng thái", "State"}), Width: 6, Align: Center},
	}}
	for i, d := range actions {
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), upperFirst(asClause(name.NormalizeText(d.Text))), w.describeWhoAssignedAction(d),
			upperFirst(w.actionOwnerAndAssistant(d)), w.formatDeadline(d.Due), upperFirst(w.localise(actionStatus(d))),
		})
	}
	w.writeBlocks(t.withoutEmptyColumns())
	d := w.newDocument(w.localise(lang.Text{"theo-doi-y-kien-chi-dao", "action-list"}), w.phrase("names.follow-ups"))
	d.Subject = w.subjectLines()
	usual := []Signature{w.secretarySignature(), w.headSignature()}
	if name.Equal(usual[0].Name, usual[1].Name) && usual[0].Name != "" { // nobody signs twice
		usual = usual[1:]
	}
	d.Signatures = w.signatureBlocksForDocument("follow-ups", usual...)
	d.Landscape = true
	return []Document{d}
}

// actionOwnerAndAssistant names who is responsible for the action d, and who assists.
func (s style) actionOwnerAndAssistant(d *meeting.Directive) string {
	owner, with := asClause(name.Normalize(d.Owner)), asClause(name.Normalize(d.With))
	if with == "" {
		return owner
	}
	return strings.Trim(s.localise(lang.Text{"%s; phối hợp: %s", "%s, with %s"}, owner, with), "; ,")
}

// describeWhoAssignedAction names who assigned the action d and, if it is from an earlier
// meeting, that meeting.
func (w *writer) describeWhoAssignedAction(d *meeting.Directive) string {
	var parts []string
	if by := asClause(name.Normalize(d.By)); by != "" {
		parts = append(parts, by)
	}
	switch {
	case d.Pledge && d.Origin == "":
		parts = append(parts, w.localise(lang.Text{"giao ước thi đua năm %d", "pledge for %d"}, w.m.Info.Year+1))
	case d.Pledge:
		parts = append(parts, w.localise(lang.Text{"giao ước thi đua", "pledge"}))
	}
	if origin := asClause(name.Normalize(d.Origin)); origin != "" {
		parts = append(parts, origin)
	}
	return upperFirst(joinSemicolons(parts))
}

// formatDeadline formats a YYYY-MM-DD deadline for a table cell. A deadline in
// words is returned as typed.
func (s style) formatDeadline(due string) string {
	t, err := time.ParseInLocation(time.DateOnly, due, s.Zone())
	switch {
	case err != nil:
		return asClause(name.Normalize(due))
	case s.isVietnamese():
		return t.Format("02/01/2006")
	}
	return s.formatDate(t)
}

func actionStatus(d *meeting.Directive) lang.Text {
	if d.Done {
		return lang.Text{"đã thực hiện", "done"}
	}
	return lang.Text{"chưa hoàn thành", "open"}
}

// earlierActionsKey identifies the review of the actions of earlier meetings.
const earlierActionsKey = "actions/earlier"

// writeEarlierActions writes the actions (assigned tasks) of earlier meetings
// with their owners and status, grouped by meeting. It writes nothing unless
// the given agenda item is the one that reviews those actions.
func (w *writer) writeEarlierActions(item meeting.ID) {
	if item == "" || w.m.ItemAbout(meeting.FollowUp) != item {
		return
	}
	var origins []string
	byOrigin := map[string][]*meeting.Directive{}
	for _, d := range w.m.Directives {
		if d.Origin == "" {
			continue
		}
		if byOrigin[d.Origin] == nil {
			origins = append(origins, d.Origin)
		}
		byOrigin[d.Origin] = append(byOrigin[d.Origin], d)
	}
	for i, origin := range origins {
		var lines []string
		done := 0
		for _, d := range byOrigin[origin] {
			if d.Done {
				done++
			}
			sentence := w.actionSentence(w.actionWithHonorificsAddedToNames(d))
			lines = append(lines, name.Normalize(sentence)+": "+w.localise(actionStatus(d)))
		}
		from := asClause(name.Normalize(origin))
		w.writePhrase("minutes.followed-up",
			"số", w.formatCount(len(lines)),
			"hội nghị", w.chooseByLanguage(meetingNameInSentence(from), withDefiniteArticle(from)),
			"số xong", w.formatCount(done), "số chưa xong", w.formatCount(len(lines)-done))
		title := w.localise(lang.Text{"việc đã giao tại %s", "actions from %s"}, from)
		w.writeListOrAnnex(earlierActionsKey, strconv.Itoa(i), title, lines)
	}
}

// writePledgeCommitments lists the commitments that members make in this
// meeting's pledge (giao ước), if the given agenda item is the one for signing
// it. They appear nowhere until that item begins, unless members sign the
// pledge without such an item.
func (w *writer) writePledgeCommitments(item meeting.ID) {
	noPledgeYet := item == "" && w.m.Signed() == 0
	if w.m.ItemAbout(meeting.Pledging) != item || noPledgeYet {
		return
	}
	var lines []string
	for _, d := range w.m.Directives {
		if d.Pledge && d.Origin == "" {
			lines = append(lines, w.actionSentence(w.actionWithHonorificsAddedToNames(d)))
		}
	}
	if len(lines) > 0 {
		w.writePhrase("minutes.committed", "năm", strconv.Itoa(w.m.Info.Year+1))
		w.writeList(lines)
	}
}

// writeActions writes the actions (tasks) that were assigned at this meeting
// and that the given filter accepts.
func (w *writer) writeActions(include func(*meeting.Directive) bool) {
	for _, group := range w.actionsByAssigner(include) {
		w.writeActionGroup(group)
	}
}

// actionsByAssigner returns the actions (tasks) that were assigned at this
// meeting and that the given filter accepts. Consecutive actions from the same
// person form a group.
func (w *writer) actionsByAssigner(include func(*meeting.Directive) bool) [][]*meeting.Directive {
	var groups [][]*meeting.Directive
	for _, d := range w.m.Directives {
		if !d.Own() || !include(d) {
			continue
		}
		if last := len(groups) - 1; last >= 0 && groups[last][0].By == d.By {
			groups[last] = append(groups[last], d)
		} else {
			groups = append(groups, []*meeting.Directive{d})
		}
	}
	return groups
}

// writeActionGroup writes the actions that one person assigned. If they all
// have the same owner and deadline, it states those once.
func (w *writer) writeActionGroup(group []*meeting.Directive) {
	common := w.shareOwnerAndDeadline(group)
	for i := range group {
		w.writeActionListItem(group, i, len(group), common)
	}
}

// shareOwnerAndDeadline reports whether there are several actions, and all have
// the same owner and deadline.
func (w *writer) shareOwnerAndDeadline(actions []*meeting.Directive) bool {
	differs := func(d *meeting.Directive) bool {
		return w.actionOwnersPhrase(d) != w.actionOwnersPhrase(actions[0]) || d.Due != actions[0].Due
	}
	return len(actions) > 1 && w.actionOwnersPhrase(actions[0]) != "" && !slices.ContainsFunc(actions, differs)
}

// writeActionListItem writes one action (assigned task), group[i], as an item
// of a list of the given length. The list's introduction precedes the first
// item.
//
// common is true if all the actions have the same owner and deadline, which are
// then written once after the last action. Concise Vietnamese minutes label the
// points that one person made with letters.
func (w *writer) writeActionListItem(group []*meeting.Directive, i, length int, common bool) {
	d, isLast := group[i], i == len(group)-1
	by, marker := asClause(d.By), ""
	switch {
	case i > 0:
	case by != "":
		w.writePhrase("minutes.directed-by", "người", lowerHonorific(w.nameForSentence(by)))
	default:
		w.writePhrase("minutes.directed")
	}
	if w.concise && w.isVietnamese() && !listLetterPattern().MatchString(d.Text) {
		marker = vietnameseListLetter(i, length)
	}
	w.writeActionKeepingAsterisksInNames(d, func(d *meeting.Directive) {
		if w.printsActionsAsTyped(group) {
			w.writeBlocks(Item{Runs: []Run{{Text: w.normaliseProse(d.Text)}}, Marker: marker})
			return
		}
		text := w.actionSentence(d)
		if common {
			text = name.NormalizeText(d.Text)
		}
		w.writeMarkedListItem(marker, text, isLast || marker != "")
	})
	if common && isLast {
		w.writeParagraph(w.ownerAndDeadlineSentence(w.actionWithHonorificsAddedToNames(d),
			lang.Text{"các nội dung trên", "these actions"}))
	}
}

// printsActionsAsTyped reports whether a list of actions gets no capitals or
// punctuation. That applies to concise minutes if each action is a single line,
// with no owner or deadline from which to build a sentence.
func (w *writer) printsActionsAsTyped(actions []*meeting.Directive) bool {
	return w.concise && !slices.ContainsFunc(actions, func(d *meeting.Directive) bool {
		return d.Owner != "" || d.With != "" || d.Due != "" || isMultiline(d.Text)
	})
}

// minutesEntryForAction returns the entry of the minutes for the action
// (assigned task) d. The given time decides the entry's position. Adjacent
// actions form one list, so setPrintedTextOfActions replaces the entry's blocks once
// the order is known.
func (w *writer) minutesEntryForAction(d *meeting.Directive, at time.Time) Entry {
	return w.newEntry(meeting.ActionKey(d.ID), entrySource{at: at, action: d}, func() {
		w.writeActionGroup([]*meeting.Directive{d})
	})
}
