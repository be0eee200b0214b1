package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// This file reports the elections that were postponed, had no candidates or were never held.

// minutesEntriesForVacancies returns a passage for each election or award for which
// nobody stood, if it is reported under the given agenda item. If item is "", it
// returns those outside all agenda items.
func (w *writer) minutesEntriesForVacancies(item meeting.ID) (entries []Entry) {
	for _, e := range w.M.Elections {
		v := w.M.Vacancy(e)
		if v == nil {
			continue
		}
		under := v.Item
		if w.M.Item(under) == nil {
			under = ""
		}
		if under == item {
			entries = append(entries, w.newParagraphEntry(meeting.VacancyKey(e.ID), v.At, w.vacancySentence(e)))
		}
	}
	return entries
}

// vacancySentence returns the sentence that says that nobody stood for e.
func (w *writer) vacancySentence(e *meeting.Election) string {
	format := lang.Text{"%s: không có ai ứng cử.", "%s: nobody stood."}
	switch hadNominees := len(e.Nominees) > 0; {
	case e.IsChoice():
		format = lang.Text{"%s: không có phương án nào được đưa ra biểu quyết.", "%s: no option was put to the vote."}
		if w.M.LastRound(e) != nil {
			format = lang.Text{"%s: không có phương án nào khác.", "%s: there were no other options."}
		}
	case e.Office == meeting.Award && hadNominees:
		format = lang.Text{"%s: không có đề cử nào khác.", "%s: there were no other nominations."}
	case e.Office == meeting.Award:
		format = lang.Text{"%s: không có đề cử nào.", "%s: there were no nominations."}
	case w.M.LastRound(e) != nil:
		format = lang.Text{"%s: không có ai khác ứng cử.", "%s: nobody else stood."}
	}
	return w.Localise(format, e.OnPaper())
}

// minutesEntriesForPostponements returns a passage of the minutes for each postponement
// of elections that is reported under an agenda item. If item is "", it returns those
// outside all agenda items.
func (w *writer) minutesEntriesForPostponements(item meeting.ID) (entries []Entry) {
	for _, election := range w.M.Elections {
		p := election.Postponement
		if p == nil || w.M.PostponedUnder(p) != item {
			continue
		}
		if !slices.ContainsFunc(entries, func(e Entry) bool { return e.Key == p.Key() }) {
			entries = append(entries, w.newParagraphEntry(p.Key(), p.At, w.postponementSentences(p)))
		}
	}
	return entries
}

// postponementSentences returns the sentences that say which elections p postponed, and
// why.
func (w *writer) postponementSentences(p *meeting.Postponement) string {
	var names []string
	hasWinners, areChoices := false, true
	for _, e := range w.M.Elections {
		if e.Postponement != nil && e.Postponement.ID == p.ID {
			names = append(names, e.OnPaper())
			hasWinners = hasWinners || (w.M.IsPostponed(e) && len(w.M.Winners(e)) > 0)
			areChoices = areChoices && e.IsChoice()
		}
	}
	var s string
	switch {
	case areChoices:
		s = w.Localise(lang.Text{"Việc chọn phương án (%s) được hoãn lại.", "The choice (%s) was postponed."},
			w.JoinNames(names))
	case hasWinners:
		s = w.Localise(lang.Text{
			"Việc bầu các vị trí còn lại (%s) được hoãn lại.", "The election to the remaining seats (%s) was postponed.",
		}, w.JoinNames(names))
	case len(names) == 1:
		s = w.Localise(lang.Text{"Cuộc bầu cử (%s) được hoãn lại.", "The election (%s) was postponed."}, names[0])
	case len(names) == len(w.M.ElectionsInUse()) && !w.M.HasClosedSession(): // the public view may lack an election
		s = w.Localise(lang.Text{"Việc bầu cử được hoãn lại.", "The elections were postponed."})
	default:
		s = w.Localise(lang.Text{"Các cuộc bầu cử (%s) được hoãn lại.", "The elections (%s) were postponed."},
			w.JoinNames(names))
	}
	if reason := prose.AsClause(p.Reason); reason != "" {
		s += " " + prose.AsSentence(w.Localise(lang.Text{"Lý do: %s", "Reason: %s"}, reason))
	}
	return s
}

// minutesEntriesForUnfilledOffices returns the passage of the minutes that
// lists the positions, such as treasurer, for which no election was held. The
// list belongs under the agenda item for elections, so the result is empty for
// any other item.
func (w *writer) minutesEntriesForUnfilledOffices(item meeting.ID, place placement) []Entry {
	key, write := w.unfilledOfficesKey(item), func() { w.writeUnfilledOffices(item) }
	return withoutEmptyEntries([]Entry{w.newMinutesEntry(key, entrySource{placement: place}, write)})
}

// unfilledOffices returns the offices on which a closed meeting never voted. It omits an office
// for which nothing was entered, because that may only have come with the meeting type.
func (w *writer) unfilledOffices() []*meeting.Election {
	announced := w.M.Heads != nil // announced heads are not elected
	if w.M.Phase() != meeting.Ended || announced {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(w.M.Elections), func(e *meeting.Election) bool {
		untouched := len(e.ListChanges) == 0 && len(w.M.Candidates(e)) == 0
		return e.Office == meeting.Award || w.M.LastRound(e) != nil || untouched || w.M.Vacancy(e) != nil
	})
}

// unfilledOfficesKey returns the key of an item's list of unfilled offices. The first list has
// the key that stored edits use.
func (w *writer) unfilledOfficesKey(item meeting.ID) meeting.EntryKey {
	const first = entrykey.Offices + "/unfilled"
	if offices := w.unfilledOffices(); len(offices) > 0 && w.itemAboutElection(meeting.Balloting, offices[0]) != item {
		return meeting.EntryKey(first + "/" + item)
	}
	return first
}

// writeUnfilledOffices lists the unfilled offices of an item. If item is empty, it lists those
// that have none.
func (w *writer) writeUnfilledOffices(item meeting.ID) {
	var offices []string
	for _, e := range w.unfilledOffices() {
		if item != w.itemAboutElection(meeting.Balloting, e) {
			continue
		}
		format := lang.Text{"%s (chưa bầu xong)", "%s (no election was completed)"}
		switch {
		case len(w.M.Candidates(e)) > 0:
		case slices.ContainsFunc(e.Nominees, func(n *meeting.Nominee) bool { return n.TookOtherPost }):
			format = lang.Text{"%s (người được đề cử đã nhận chức danh khác)", "%s (those nominated took other posts)"}
		default:
			format = lang.Text{"%s (không có ứng cử viên)", "%s (nobody stood)"}
		}
		offices = append(offices, w.Localise(format, prose.TrimElectionVerb(true, e.OnPaper())))
	}
	if len(offices) > 0 {
		w.WriteParagraph(w.Localise(lang.Text{"Chức danh còn khuyết: %s.", "Not filled: %s."}, w.JoinNames(offices)))
	}
}
