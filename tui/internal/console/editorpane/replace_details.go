package editorpane

import (
	"slices"

	"thuky/meeting"
)

// A detail is a copy of the texts that one event can change.
type detail struct {
	fields  []*string
	payload func() meeting.Body // stores the present values of fields
}

// detailIn returns the detail whose fields are part of the payload b.
func detailIn[B meeting.Body](b *B, fields ...*string) detail {
	return detail{fields, func() meeting.Body { return *b }}
}

// detailsOf returns the texts of m that were entered in forms, other than names and motions.
func detailsOf(m *meeting.Meeting) []detail {
	i := m.Info
	i.Receiver = slices.Clone(i.Receiver)
	info := detail{
		fields: []*string{
			&i.Organisation, &i.Title, &i.Place, &i.City, &i.Superior, &i.Agency, &i.Signatory, &i.Pledge,
			&i.Addressee, &i.Proposal, &i.Submitter, &i.Attached, &i.Notice,
		},
		payload: func() meeting.Body { return m.ChangeInfo(i) },
	}
	for n := range i.Receiver {
		info.fields = append(info.fields, &i.Receiver[n])
	}
	return slices.Concat([]detail{info}, officesOf(m), businessOf(m))
}

// officesOf returns the offices of the people at m.
func officesOf(m *meeting.Meeting) (details []detail) {
	for _, u := range m.Units {
		b := &meeting.UnitChanged{NewUnit: u.NewUnit}
		details = append(details, detailIn(b, &b.Representative.Office))
	}
	for _, o := range m.Officers {
		b := &meeting.OfficerChanged{Officer: o}
		details = append(details, detailIn(b, &b.Person.Office))
	}
	for _, g := range m.Guests {
		b := &meeting.GuestChanged{Guest: g}
		details = append(details, detailIn(b, &b.Person.Office))
	}
	return details
}

// businessOf returns the items, speeches, decisions and actions of m, except those that are lines
// of the secretary's text.
func businessOf(m *meeting.Meeting) (details []detail) {
	for _, it := range m.Items {
		if !it.Written {
			b := &meeting.ItemChanged{NewItem: it.NewItem}
			details = append(details, detailIn(b, &b.Name, &b.Who))
		}
		details = append(details, programmeLinesOf(it))
	}
	for _, s := range m.Speeches {
		b := &meeting.SpeechChanged{NewSpeech: s.NewSpeech}
		note := &meeting.SpeechNoted{Speech: s.ID, Note: s.Note, Markup: s.Markup}
		details = append(details, detailIn(b, &b.Speaker, &b.Topic), detailIn(note, &note.Note))
	}

	isFromForm := func(key meeting.EntryKey) bool { return m.Fact(key).Text != "" && m.Wording(key).Fact.Text == "" }
	for _, d := range m.Decisions {
		if isFromForm(meeting.DecisionKey(d.ID)) {
			b := &meeting.DecisionChanged{Decision: d.ID, Text: d.Text}
			details = append(details, detailIn(b, &b.Text))
		}
	}
	for _, a := range m.Actions {
		if isFromForm(meeting.ActionKey(a.ID)) {
			b := &meeting.ActionChanged{NewAction: a.NewAction, With: a.With}
			details = append(details, detailIn(b, &b.Text, &b.Owner, &b.With, &b.By))
		}
	}
	return details
}

// programmeLinesOf returns the lines that the programme has under an item.
func programmeLinesOf(it *meeting.Item) detail {
	slot := it.Slot
	slot.Lines = slices.Clone(slot.Lines)

	d := detailIn(&meeting.ProgrammeSet{Items: []meeting.ItemSlot{{Item: it.ID, Slot: slot}}})
	for i := range slot.Lines {
		d.fields = append(d.fields, &slot.Lines[i])
	}
	return d
}
