package notices

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// writePassages writes the chair's words for each type of business under an agenda item, and for its
// motions. If the secretary named the item, the chair announces it by that name, and keeps only the
// standard words that add something.
func (w *writer) writePassages(it *meeting.Item, types []meeting.Template) {
	if it.Slot.ProgrammeOnly && !slices.ContainsFunc(w.M.Items[:slices.Index(w.M.Items, it)], isPartOfMeeting) {
		return // nobody is in the chair yet
	}
	typed, motion := w.byChosenType(it, types), standardMotion(w.M, it, types)
	isCeremony := slices.Contains([]meeting.ItemType{meeting.RollCall, meeting.Opening}, w.cueItemType(typed[0]))
	hasOwnWords := w.HasCustomPhrase("chair." + string(w.cueItemType(typed[0])))
	isAnnounced := isHers(w.M, it) && !isCeremony && !hasOwnWords && it.Motion() == ""
	if isAnnounced {
		w.writeAnnouncement(it, slices.ContainsFunc(typed, w.addsToAnnouncement))
	}
	planned := slices.DeleteFunc(w.M.PlannedMotions(it), func(words string) bool { return words == motion })
	if typed[0].Type == meeting.Closing { // nothing follows the close
		w.writeMotions(it, planned)
		planned = nil
	}
	for _, business := range typed {
		if !isAnnounced || w.addsToAnnouncement(business) {
			w.writePassage(business, motion)
		} else if motion != "" {
			w.writeMotion(business, motion)
		}
		motion = ""
	}
	w.writeMotions(it, planned)
}

// byChosenType is like byType, without the business that is only guessed from the item's name.
func (w *writer) byChosenType(it *meeting.Item, types []meeting.Template) []*meeting.Item {
	typed := w.byType(it)
	if !w.M.StoresPlan() || isStandard(w.M, it, types) {
		return typed
	}
	typed = slices.DeleteFunc(typed, w.isOnlyGuessed)
	if len(typed) > 0 {
		return typed
	}
	plain := *it
	plain.Type = meeting.Other
	return []*meeting.Item{&plain}
}

// isOnlyGuessed reports whether the secretary has entered nothing for the business that is the ItemType of
// it. Naming the tellers plans no vote on them, so that row never counts. She can add a motion.
func (w *writer) isOnlyGuessed(it *meeting.Item) bool {
	switch it.Type {
	case meeting.Nomination, meeting.Balloting:
		return w.electionsUnder(it) == nil
	case meeting.Pledging:
		return w.M.Info.Pledge == ""
	case meeting.NewHeads:
		return w.M.Ceremony.Heads == nil && w.M.Heads == nil
	case meeting.Scores:
		return len(w.M.Criteria) == 0
	}
	return it.Type == meeting.Tellers
}

// writeMotions puts the motions that the secretary chose. It only names one that was proposed from the item's name.
func (w *writer) writeMotions(it *meeting.Item, motions []string) {
	for _, motion := range motions {
		if slices.Contains(w.M.ChosenMotions(it), motion) {
			w.writeMotion(it, motion)
		} else {
			w.writeLine(lang.Text{"Nội dung biểu quyết: %s.", "To be voted on: %s."}, prose.AsClause(motion))
		}
	}
}

func isPartOfMeeting(it *meeting.Item) bool { return !it.Slot.ProgrammeOnly }

// addsToAnnouncement reports whether the standard words for an item's type say more than its name
// and presenter.
func (w *writer) addsToAnnouncement(it *meeting.Item) bool {
	saysOnlyName := []meeting.ItemType{meeting.Other, meeting.Report, meeting.Scores, meeting.NewHeads}
	return !slices.Contains(saysOnlyName, w.cueItemType(it))
}

// writeAnnouncement names an agenda item, and invites its presenter unless the item's standard words
// do. In Vietnamese, the word "phần" lets the name be a noun, a verb or a clause.
func (w *writer) writeAnnouncement(it *meeting.Item, invitesItself bool) {
	subject := prose.AsClause(strings.TrimRight(name.Normalize(it.Name), ": "))
	words := w.Localise(lang.Text{"Sau đây là phần “%s”.", "We now come to “%s”."}, subject)
	leadsIt := w.IsPresentedByChair(it) || strings.HasPrefix(name.Search(it.Who), "chu tri ")
	if !invitesItself && !leadsIt && !it.Slot.ProgrammeOnly {
		presenter := w.presenter(it)
		if rest, isPlural := strings.CutPrefix(presenter, "Các "); isPlural {
			presenter = "các " + rest
		}
		words += " " + w.Localise(lang.Text{"Kính mời %s.", "Over to %s."}, presenter)
	}
	w.WriteParagraph(words)
}

// presenter returns the person in charge of an agenda item, for the middle of a sentence.
func (w *writer) presenter(it *meeting.Item) string {
	p, known := w.M.ExpectedPresenter(it)
	p = w.PersonForDocument(p)
	typedHonorific, _ := name.VietnameseHonorifics.Cut(it.Who)
	losesHonorific := p.Honorific == "" && typedHonorific != ""
	if known && !losesHonorific {
		return prose.LowerHonorific(p.String())
	}
	typed := prose.AsClause(it.Who)
	for short, spoken := range map[string]string{"Đ/c ": "đồng chí ", "Đại diện ": "đại diện "} {
		if rest, found := strings.CutPrefix(typed, short); found {
			return spoken + rest
		}
	}
	return prose.LowerHonorific(typed)
}
