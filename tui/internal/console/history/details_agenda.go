package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// agendaEventDetails returns the description that the history shows for an
// event about the agenda or the text of the minutes. It returns nil for other
// events.
func (d describer) agendaEventDetails(s meeting.Step) *eventDetails {
	switch b := s.Body.(type) {
	case meeting.ItemBegun:
		about := ui.OrZero(d.m.Item(b.Item)).Name
		// Beginning an item ends the running one, which an undo would resume.
		if running := d.before().RunningItem(); running != nil {
			about = d.T(text.DetailEnds, about, running.Name)
		}
		return &eventDetails{subject: about}
	case meeting.ItemNoted:
		return &eventDetails{
			subject: ui.OrZero(d.m.Item(b.Item)).Name, extra: func() string { return d.formatNote(b.Note) },
		}
	case meeting.MinutesEdited:
		return new(d.minutesEditDetails(b))
	case meeting.MinutesStyleSet:
		return &eventDetails{subject: d.T(text.MinutesStyles[b.Style])}
	case meeting.OutlineSet:
		return new(d.agendaStructureChangeDetails(b))
	case meeting.ProgrammeSet:
		return new(d.programmeDetails(b))
	case meeting.ConsentPlanned:
		return &eventDetails{
			subject: ui.OrZero(d.m.Item(b.Item)).Name, extra: func() string { return d.formatNote(b.Motion) },
		}
	case meeting.AgendaPlanned:
		return &eventDetails{
			subject: strings.Join(slice.Map(b.Items, func(n meeting.NewItem) string { return n.Name }), "; "),
		}
	case meeting.ItemSetAside:
		return &eventDetails{subject: ui.OrZero(d.m.Item(b.Item)).Name, extra: func() string {
			return ui.JoinParts(d.T(text.Disposals[b.Disposal]), d.formatNote(b.Reason))
		}}
	case meeting.BusinessPlaced:
		return new(d.planRowDetails(b))
	case meeting.ItemMoved:
		return &eventDetails{
			subject: ui.OrZero(d.m.Item(b.Item)).Name,
			extra:   func() string { return d.formatPosition(ui.OrZero(d.before().Item(b.Before)).Name) },
		}
	case meeting.ItemInserted:
		return &eventDetails{subject: b.Name, extra: func() string {
			return ui.JoinParts(d.T(text.Minutes, b.Minutes), d.formatLabelled(text.Who, b.Who),
				d.formatPosition(ui.OrZero(d.before().Item(b.Before)).Name))
		}}
	case meeting.ItemChanged:
		return &eventDetails{subject: b.Name, extra: func() string {
			it := ui.OrZero(d.before().Item(b.ID))
			return ui.JoinParts(d.formatFieldChange(text.ItemNameLabel, it.Name, b.Name),
				d.formatFieldChange(text.Who, it.Who, b.Who),
				d.formatFieldChange(text.PlannedMinutes, strconv.Itoa(it.Minutes), strconv.Itoa(b.Minutes)),
				d.formatFieldChange(text.ItemPart, d.T(it.Type.Name()), d.T(b.Type.Name())))
		}}
	}
	return nil
}

// planRowDetails describes the business that b places, and gives the item of each.
func (d describer) planRowDetails(b meeting.BusinessPlaced) eventDetails {
	label := func(p meeting.PlanRow) string { return text.BusinessLabel(d, d.m, p) }
	itemOf := func(p meeting.PlanRow) string {
		return cmp.Or(ui.OrZero(d.m.Item(p.Item)).Name, d.T(text.NotOnAgenda))
	}
	rows := d.changedRows(b)
	return eventDetails{
		subject: strings.Join(slice.Map(rows, label), "; "),
		extra: func() string {
			return d.formatLabelled(text.UnderItem, strings.Join(slice.Map(rows, itemOf), "; "))
		},
	}
}

// changedRows returns the rows of b. If b edits a plan by listing all of it, they are only the
// new rows, or else those that it drops, without their items.
func (d describer) changedRows(b meeting.BusinessPlaced) (rows []meeting.PlanRow) {
	if !b.Replace || b.With {
		return slices.DeleteFunc(slices.Clone(b.Rows), isEmptyMotionList)
	}
	before := d.before().Plan()
	for _, p := range b.Rows {
		if !slices.Contains(before, p) && !isEmptyMotionList(p) {
			rows = append(rows, p)
		}
	}
	if rows != nil {
		return rows
	}
	for _, p := range before {
		if !slices.Contains(b.Rows, p) {
			rows = append(rows, p.Under(""))
		}
	}
	return rows
}

// isEmptyMotionList reports whether p only says that a plan has no motions.
func isEmptyMotionList(p meeting.PlanRow) bool { return p == meeting.PlanRow{Type: meeting.Moving} }

// speechEventDetails returns the description that the history shows for an
// event about a speech. It returns nil for other events.
func (d describer) speechEventDetails(s meeting.Step) *eventDetails {
	switch b := s.Body.(type) {
	case meeting.SpeechQueued:
		return &eventDetails{
			subject: b.Speaker,
			extra: func() string {
				return ui.JoinParts(d.formatLabelled(text.Topic, b.Topic), d.formatTimeLimit(b.Seconds))
			},
		}
	case meeting.SpeechAdded:
		return &eventDetails{subject: b.Speaker, extra: func() string {
			return ui.JoinParts(d.formatLabelled(text.UnderItem, ui.OrZero(d.before().Item(b.Item)).Name),
				d.formatLabelled(text.Topic, b.Topic))
		}}
	case meeting.SpeechChanged:
		return &eventDetails{subject: b.Speaker, extra: func() string {
			s := speechByID(d.before(), b.ID)
			return ui.JoinParts(d.formatFieldChange(text.Speaker, s.Speaker, b.Speaker),
				d.formatFieldChange(text.Topic, s.Topic, b.Topic),
				d.formatFieldChange(text.ColLimit, d.formatTimeLimit(s.Seconds), d.formatTimeLimit(b.Seconds)))
		}}
	case meeting.SpeechMoved:
		return &eventDetails{
			subject: speechByID(d.m, b.Speech).Speaker,
			extra:   func() string { return d.formatPosition(speechByID(d.before(), b.Before).Speaker) },
		}
	case meeting.SpeechNoted:
		return &eventDetails{
			subject: speechByID(d.m, b.Speech).Speaker, extra: func() string { return d.formatNote(b.Note) },
		}
	}
	return nil
}

// agendaStructureChangeDetails describes a change to the structure of the
// agenda. It lists the items whose level or label changed, and says whether
// automatic numbering was switched on or off.
func (d describer) agendaStructureChangeDetails(b meeting.OutlineSet) eventDetails {
	before := d.before()
	changed := slices.DeleteFunc(slices.Clone(b.Items), func(o meeting.OutlineItem) bool {
		it := before.Item(o.Item)
		return it == nil || (it.Level == o.Level && it.Label == o.Label)
	})
	nameOf := func(o meeting.OutlineItem) string { return before.Item(o.Item).Name }
	formatChange := func(o meeting.OutlineItem) string {
		it := before.Item(o.Item)
		change := ui.JoinParts(d.formatFieldChange(text.ItemLevel, strconv.Itoa(it.Level), strconv.Itoa(o.Level)),
			d.formatFieldChange(text.ItemLabel, it.Label, o.Label))
		if len(changed) == 1 {
			return change
		}
		return d.T(text.DetailOf, it.Name, change)
	}
	details := eventDetails{
		subject: formatNameList(d, text.DetailItems, changed, nameOf),
		extra:   func() string { return ui.JoinNames(changed, formatChange) },
	}
	switch {
	case b.Unnumbered && !before.Unnumbered:
		details.qualifier = d.T(text.DetailUnnumbered)
	case !b.Unnumbered && before.Unnumbered:
		details.qualifier = d.T(text.DetailNumbered)
	}
	return details
}
