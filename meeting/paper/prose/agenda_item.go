package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// SkippedItemSentence returns the sentence that says the item was not taken or was
// postponed, and why.
func (w *Writer) SkippedItemSentence(it *meeting.Item) string {
	switch reason := ReasonClause(it.Reason); {
	case it.Disposal == meeting.ItemPostponed:
		return w.postponedItemSentence(reason)
	case reason != "":
		return w.Phrase("minutes.skipped-why", "lý do", reason)
	}
	return w.Phrase("minutes.skipped")
}

// postponedItemSentence returns the sentence for an item that was postponed. reason may be empty.
func (w *Writer) postponedItemSentence(reason string) string {
	if reason == "" {
		return w.Localise(lang.Text{"Nội dung này được hoãn lại.", "The item was postponed."})
	}

	first, rest, hasRest := strings.Cut(reason, " ")
	first = strings.ToLower(first)
	continuesSentence := hasRest && (first == "to" || first == "until") // as in "until May"
	if continuesSentence && !w.IsVietnamese() {
		return "The item was postponed " + first + " " + rest + "."
	}
	return w.Localise(lang.Text{"Nội dung này được hoãn lại. Lý do: %s.", "The item was postponed: %s."}, reason)
}

// chairNames holds the words that mean the meeting's chair in an agenda item's
// field for the person responsible, as a result of [name.Search].
var chairNames = []string{"chair", "the chair", "chu tri", "chu toa"}

// isLedByChair reports whether the agenda item names the chair, or nobody, as the
// person responsible.
func isLedByChair(it *meeting.Item) bool {
	return it.Who == "" || slices.Contains(chairNames, name.Search(it.Who))
}

// IsForGuestsDirections reports whether it, which may be nil, is an agenda item
// for directions that neither the chair nor the organisation's head gives.
func (w *Writer) IsForGuestsDirections(it *meeting.Item) bool {
	if it == nil || it.Type != meeting.Directing || isLedByChair(it) || name.Equal(it.Who, w.M.Info.Head) {
		return false
	}
	return !w.NamesChair(it.Who)
}

// NamesChair reports whether typed is the name or office of a chair of the meeting.
func (w *Writer) NamesChair(typed string) bool {
	named, _ := w.M.FindParticipantByName(typed)
	return typed != "" && slices.ContainsFunc(w.M.With(meeting.Chair), func(chair meeting.Officer) bool {
		return name.Equal(cmp.Or(named.Name, typed), chair.Person.Name) || name.Equal(typed, chair.Person.Office)
	})
}

// IsPresentedByChair reports whether the chair presents an agenda item. The organisation's
// head is taken to be in the chair unless both are known.
func (w *Writer) IsPresentedByChair(it *meeting.Item) bool {
	if name.Equal(it.Who, w.M.Info.Head) {
		return w.headName() == "" || len(w.M.With(meeting.Chair)) == 0 || w.NamesChair(w.headName())
	}
	presenter, _ := w.M.ExpectedPresenter(it)
	return isLedByChair(it) || w.NamesChair(it.Who) || w.NamesChair(presenter.Name)
}

// GuestsOfChair returns the guests who attend, other than any who takes the chair.
func (w *Writer) GuestsOfChair() []meeting.Guest {
	return slices.DeleteFunc(w.M.GuestsAttending(), func(g meeting.Guest) bool { return w.NamesChair(g.Person.Name) })
}

// PledgeWitness returns the witness of the pledge. It returns the zero Person if the secretary
// named none, or if the witness is marked absent.
func (w *Writer) PledgeWitness() meeting.Person {
	fullName, office, _ := strings.Cut(w.M.PledgeWitness, ", ")
	witness := meeting.Person{Name: fullName, Office: office}
	if p, known := w.M.FindParticipantByName(w.M.PledgeWitness); known {
		witness = w.PersonForDocument(p.Person)
	}

	if w.M.IsAway(witness.Name) {
		return meeting.Person{}
	}
	return witness
}
