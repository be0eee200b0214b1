package minutes

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// earlierActionsKey identifies the review of the actions of earlier meetings, if it
// is a single passage.
const earlierActionsKey = entrykey.Actions + "/earlier"

// minutesEntriesForEarlierActions returns the passages that list the actions of
// earlier meetings, grouped by meeting. It returns nil unless the given agenda item is
// the one that reviews them. If no item does, the finished ones are listed for the item "".
func (w *writer) minutesEntriesForEarlierActions(item meeting.ID) (entries []Entry) {
	add := func(key meeting.EntryKey, write func()) {
		entries = append(entries, w.newMinutesEntry(key, entrySource{}, write))
	}
	origin, begun := func(a *meeting.Action) string { return a.Origin }, w.itemAbout(meeting.FollowUp)
	groups := prose.GroupBy(w.M.Carried(), origin)

	if item == "" && begun == "" && w.unbegunItemListingActions() == "" {
		done := slices.DeleteFunc(w.M.Carried(), func(a *meeting.Action) bool { return !a.Done })
		add(entrykey.Actions+"/earlier-done", func() { w.writeFinishedActions(prose.GroupBy(done, origin)) })
		return withoutEmptyEntries(entries)
	}
	if it := w.M.Item(item); it == nil || it.Type != meeting.FollowUp {
		return nil
	}

	switch separate := w.takesCommentsOnActions(groups); {
	case !separate && begun == item:
		add(earlierActionsKey, func() { w.writeEarlierActions(groups) })
		return withoutEmptyEntries(entries)
	case !separate, cmp.Or(begun, w.unbegunItemListingActions()) != item:
		return nil
	}
	for _, group := range groups {
		add(entrykey.CarriedFrom+"/"+meeting.EntryKey(group[0].ID), func() { w.writeEarlierActionsIntro(group) })
		for i, line := range w.earlierActionLines(group) {
			add(meeting.CarriedActionKey(group[i].ID), func() { w.WriteMarkedListItem("", line, i == len(group)-1) })
		}
	}
	return entries
}

// unbegunItemListingActions returns the item that lists the actions of earlier meetings
// before it has begun, or "". Once a meeting with an agenda has closed, the list stays
// only if the secretary wrote among it.
func (w *writer) unbegunItemListingActions() meeting.ID {
	isPlaced := func(a *meeting.Action) bool { return w.M.SectionOf(meeting.CarriedActionKey(a.ID)) != "" }
	isListed := w.M.HasOpenAgenda() || w.M.Phase() != meeting.Ended || slices.ContainsFunc(w.M.Actions, isPlaced)
	at := slices.IndexFunc(w.M.Items, func(it *meeting.Item) bool { return it.Type == meeting.FollowUp && !it.Skipped })
	if !isListed || at < 0 {
		return ""
	}
	return w.M.Items[at].ID
}

// takesCommentsOnActions reports whether each earlier action is a passage of its own,
// below which the secretary can write. The list stays whole in a yearly meeting, in an
// annex, and if she has already edited or placed it as a whole.
func (w *writer) takesCommentsOnActions(groups [][]*meeting.Action) bool {
	isEdited := w.M.SectionOf(earlierActionsKey) != "" || !w.M.Wording(earlierActionsKey).Equal(meeting.EntryWording{})
	isLong := slices.ContainsFunc(groups, func(g []*meeting.Action) bool { return w.ListNeedsAnnex(len(g)) })
	return w.M.Info.Settings.Every != meeting.Yearly && !isEdited && !isLong
}

// writeEarlierActions writes each group of actions as a list, or refers to an annex.
func (w *writer) writeEarlierActions(groups [][]*meeting.Action) {
	for i, group := range groups {
		w.writeEarlierActionsIntro(group)
		title := w.Localise(lang.Text{"việc đã giao tại %s", "actions from %s"}, originOf(group))
		w.writeListOrAnnex(earlierActionsKey, strconv.Itoa(i), title, w.earlierActionLines(group))
	}
}

// writeFinishedActions writes each group of actions as a list. It counts none, because the
// meeting may have others that nobody reviewed.
func (w *writer) writeFinishedActions(groups [][]*meeting.Action) {
	for _, group := range groups {
		w.WriteParagraph(w.Localise(earlierActionsCaption, w.originInSentence(group)))
		w.WriteListWithoutCapitals(w.earlierActionLines(group))
	}
}

var earlierActionsCaption = lang.Text{"Nhiệm vụ đã giao tại %s:", "Actions from %s:"}

// writeEarlierActionsIntro introduces one meeting's actions. An action without a tick may be finished
// too, so they are counted only if all are ticked.
func (w *writer) writeEarlierActionsIntro(group []*meeting.Action) {
	if slices.ContainsFunc(group, func(a *meeting.Action) bool { return !a.Done }) {
		w.WriteParagraph(w.Localise(earlierActionsCaption, w.originInSentence(group)))
		return
	}

	w.WritePhrase("minutes.followed-up", "số", w.FormatCount(len(group)), "hội nghị", w.originInSentence(group),
		"số xong", w.FormatCount(len(group)), "số chưa xong", w.FormatCount(0))
}

// originInSentence returns the [originOf] a group of actions, as a sentence names it.
func (w *writer) originInSentence(group []*meeting.Action) string {
	return w.ChooseByLanguage(w.MeetingName(originOf(group)), prose.WithDefiniteArticle(originOf(group)))
}

// earlierActionLines returns one line for each action.
func (w *writer) earlierActionLines(group []*meeting.Action) []string {
	lines := w.actionSentences(group)
	for i := range lines {
		lines[i] = name.Normalize(lines[i])
	}
	return lines
}

// originOf returns the name of the meeting from which a group of actions comes.
func originOf(group []*meeting.Action) string {
	return prose.AsClause(name.Normalize(group[0].Origin))
}
