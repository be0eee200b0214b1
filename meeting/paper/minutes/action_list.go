package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/slice"
)

// An actionList is a list of actions (assigned tasks), with the choices of
// wording that all of its items share.
type actionList struct {
	actions     []*meeting.Action
	asTyped     bool   // the items get no capitals or punctuation
	oneOwner    bool   // the owner and deadline are the same, and are stated once after the list
	fullStops   bool   // every item ends with a full stop, and none with a semicolon
	afterSpeech bool   // the previous passage is a speech by whoever assigned the actions
	bullet      string // if not empty, the marker of every item
}

// newActionList returns the given actions (assigned tasks) as a list for the
// minutes. It also decides how to word the list. For example, if all the tasks
// have the same owner and deadline, these are stated only once.
func (w *writer) newActionList(actions []*meeting.Action) actionList {
	actions = withoutMentionedDetails(actions)
	needsSentence := func(a *meeting.Action) bool {
		return a.Owner != "" || a.With != "" || a.Due != "" || prose.IsMultiline(a.Text)
	}
	differs := func(a *meeting.Action) bool {
		return a.Owner != actions[0].Owner || a.With != actions[0].With || a.Due != actions[0].Due
	}
	return actionList{
		actions:  actions,
		asTyped:  w.concise && !slices.ContainsFunc(actions, needsSentence),
		oneOwner: len(actions) > 1 && actions[0].Owner != "" && !slices.ContainsFunc(actions, differs),
	}
}

// writeActionGroup writes the actions that one person assigned.
func (w *writer) writeActionGroup(group []*meeting.Action) {
	list := w.newActionList(group)
	for i := range group {
		w.writeActionWithIntroIfFirst(list, i)
	}
}

// writeActionWithIntroIfFirst writes the action (assigned task) at index i of list.
// Before the first action, it writes an introductory line that says who
// assigned the actions.
func (w *writer) writeActionWithIntroIfFirst(list actionList, i int) {
	switch {
	case i > 0:
	case list.afterSpeech:
		w.writeAssigner(w.Phrase, "")
	default:
		w.writeAssigner(w.Phrase, list.actions[i].By)
	}
	w.writeActionListItem(list, i)
}

// writeAssigner writes the line that introduces the actions from one person, whose name may be empty.
// phrase supplies its words.
func (w *writer) writeAssigner(phrase func(key string, pairs ...any) string, typedName string) {
	if by := prose.AsName(typedName); by != "" {
		w.WriteParagraph(phrase("minutes.directed-by", "người", prose.LowerHonorific(w.nameBelowHead(by))))
	} else {
		w.WriteParagraph(phrase("minutes.directed"))
	}
}

// writeActionListItem writes the assigned task at index i of list. If all the
// tasks have the same owner and deadline, the owner and deadline are written
// only once, after the last task.
func (w *writer) writeActionListItem(list actionList, i int) {
	a, isLast, marker := list.actions[i], i == len(list.actions)-1, w.actionMarker(list, i)
	w.writeActionKeepingAsterisksInNames(a, func(a *meeting.Action) {
		if list.asTyped {
			w.WriteBlocks(document.Item{
				Runs: []document.Run{{Text: w.NormaliseProse(w.withDoneRemark(a.Text, a))}}, Marker: marker,
			})
			return
		}
		text := w.actionSentence(a, w.doneRemark(a))
		if list.oneOwner {
			text = w.withDoneRemark(name.NormalizeText(a.Text), a)
		}
		text = w.UpperFirstUnlessName(text, a.Owner, a.With)
		w.WriteMarkedListItem(marker, text, isLast || list.fullStops || marker != "")
	})
	if list.oneOwner && isLast {
		w.WriteParagraph(w.ownerAndDeadlineSentence(a, lang.Text{"các nội dung trên", "these actions"}, ""))
	}
}

// actionMarker returns the marker of the action at index i of list, or "" for
// the default bullet. Concise Vietnamese minutes use letters.
func (w *writer) actionMarker(list actionList, i int) string {
	lettered := w.concise && w.IsVietnamese() && !prose.ListLetterPattern().MatchString(list.actions[i].Text)
	if list.bullet == "" && lettered {
		return prose.VietnameseListLetter(i, len(list.actions))
	}
	return list.bullet
}

// setPrintedTextOfActions fills in the text to print for each entry of the
// minutes that reports an action (an assigned task). Consecutive actions are
// printed as one list if the same person assigned them. The list's introduction
// goes in its first entry.
func (w *writer) setPrintedTextOfActions(entries []Entry) {
	var list []*Entry
	var previous *meeting.Speech // the speech above the list, with at most its typed directions between
	for i := range entries {
		e := &entries[i]
		if !e.isPrinted() {
			continue
		}
		if len(list) > 0 && (e.action == nil || e.action.By != list[0].action.By) {
			w.setPrintedTextOfActionList(list, previous)
			list, previous = nil, nil
		}
		if e.action != nil {
			list = append(list, e)
		} else if previous == nil || !w.M.GivesDirections(previous) || !w.mayBeDirection(e.Key) {
			previous = e.speech
		}
	}
	w.setPrintedTextOfActionList(list, previous)
}

// setPrintedTextOfActionList sets the text of entries, the passages of the
// minutes that form one list of actions (assigned tasks).
//
// It sets each entry's Generated field to the text that the secretary can edit.
// This is a whole sentence with the owner and deadline, so that it can be
// reworded alone. It sets the Printed field to the text that appears in the
// list. Once the secretary has reworded any action, the others are printed as
// whole sentences too.
//
// previous is the speech directly above the list, or nil. Concise Vietnamese
// minutes do not name its speaker again.
func (w *writer) setPrintedTextOfActionList(entries []*Entry, previous *meeting.Speech) {
	actions := slice.Map(entries, func(e *Entry) *meeting.Action { return e.action })
	printed := w.newActionList(actions)
	printed.fullStops = true // as in the editor, where each action is a sentence
	if previous != nil && len(actions) > 0 && w.concise && w.IsVietnamese() {
		printed.afterSpeech = name.Equal(w.nameBelowHead(prose.AsName(actions[0].By)), w.speakerName(previous))
	}
	separate := printed
	separate.oneOwner = false
	matching := separate
	if slices.ContainsFunc(entries, (*Entry).isReworded) {
		matching.bullet = w.bulletToMatchRewordedActions(separate, entries)
		printed = matching
	}
	for i, e := range entries {
		if e.isReworded() {
			e.Generated, e.otherWordings = w.actionBlocks(separate, i), w.possibleWordingsOfAction(separate, i)
		} else {
			e.Generated, e.Printed = w.actionBlocks(matching, i), w.actionBlocks(printed, i)
		}
	}
}

// actionBlocks returns the passage of the minutes for the action at index i of
// list.
func (w *writer) actionBlocks(list actionList, i int) []document.Block {
	return w.CaptureBlocks(func() { w.writeActionWithIntroIfFirst(list, i) })
}

// possibleWordingsOfAction returns every way in which the minutes could word the
// action (assigned task) at index i of list. Each wording is a slice of lines.
// There are several because an action's wording depends on which other actions
// are listed with it.
func (w *writer) possibleWordingsOfAction(list actionList, i int) (wordings [][]string) {
	alone := w.newActionList(list.actions[i : i+1])
	for _, list.asTyped = range []bool{alone.asTyped, false} {
		for _, list.afterSpeech = range []bool{false, true} {
			wordings = append(wordings, BlocksToMarkup(w.actionBlocks(list, i)))
		}
	}
	return wordings
}

// bulletToMatchRewordedActions returns a bullet to print before each assigned
// action (task) in list. The bullet makes the generated actions and those that
// the secretary reworded appear as one list. entries holds the text of each
// action in the minutes.
//
// It returns "" if the list can keep its markers, for example if every reworded
// action still starts with its original "a)" or "b)".
func (w *writer) bulletToMatchRewordedActions(list actionList, entries []*Entry) (bullet string) {
	for i, e := range entries {
		if !e.isReworded() {
			continue
		}
		blocks, letter := markup.Parse(e.Lines), w.actionMarker(list, i)
		at := slices.IndexFunc(blocks, func(b markup.Block) bool { return b.Kind == markup.ListItem })
		followsGenerated := at == 0 && i > 0 && !entries[i-1].isReworded() // so it cannot be nested
		switch {
		case followsGenerated && markup.Marker(blocks[at].Marker).IsBullet():
			return blocks[at].Marker
		case at < 0 || blocks[at].Marker != letter:
			bullet = "-"
		}
	}
	return bullet
}
