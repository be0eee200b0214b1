package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/prose"
)

// minutesEntriesForPostponements returns a passage of the minutes for each postponement
// of elections that is reported under an agenda item. If item is "", it returns those
// outside all agenda items.
func (w *writer) minutesEntriesForPostponements(item meeting.ID) (entries []Entry) {
	for _, t := range w.M.Titles {
		p := t.Postponement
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
	for _, t := range w.M.Titles {
		if t.Postponement != nil && t.Postponement.ID == p.ID {
			names = append(names, t.OnPaper())
		}
	}
	var s string
	switch {
	case len(names) == 1:
		s = w.Localise(lang.Text{"Cuộc bầu cử (%s) được hoãn lại.", "The election (%s) was postponed."}, names[0])
	case len(names) == len(w.M.TitlesInUse()) && !w.M.HasClosedSession(): // the public view may lack an election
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
