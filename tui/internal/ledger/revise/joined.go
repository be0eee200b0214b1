package revise

import (
	"cmp"
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// One action may consist of a correction, events before and after it, and an edit of the minutes. Only a
// correction may follow that edit.
// [meeting.Undone] alone cannot reverse it, because it stops at the correction and ignores the edit.

// Payloads returns the event payloads that record b, which was built from d, and following. If an event
// gave rise to d, they join b to it instead; its own action has dealt with the rest.
func (d *Draft) Payloads(b meeting.Revised, following ...meeting.Body) []meeting.Body {
	if b.Head != d.Follows {
		return append([]meeting.Body{b}, following...)
	}
	b.Head++
	return []meeting.Body{meeting.EventsJoined{}, b}
}

// Undo returns the event payloads that undo step, the last action of m, with any correction and edit
// that [meeting.EventsJoined] joins to it. Save them in one write.
func Undo(m *meeting.Meeting, step *meeting.Step) ([]meeting.Body, error) {
	undo, err := m.EventToUndo(step)
	if err != nil {
		return nil, err
	}

	steps := joinedTo(m, step)
	bodies, err := restoreText(m, steps, steps[len(steps)-1].Event.Seq, steps[0].Event.Seq-1)
	bodies = append(bodies, undo) // after the text, because an edit of a heading would end the redo
	for _, seq := range slices.Backward(startsOfParts(steps)) {
		if seq >= step.Event.Seq {
			continue
		}
		if _, isFollowed := undo.(meeting.UndoneAlone); isFollowed {
			return nil, &meeting.Refusal{Why: meeting.ErrFollowed}
		}
		bodies = append(bodies, undoPart(steps, seq))
	}
	return bodies, err
}

// undoPart returns the payload that undoes the part of the joined steps that starts with the event seq.
func undoPart(steps []meeting.Step, seq uint64) meeting.Body {
	for _, s := range steps[seq-steps[0].Event.Seq:] {
		switch s.Body.(type) {
		case meeting.Closed:
			return meeting.Retracted{Seq: seq}
		case meeting.Revised: // the part ends here
			return meeting.Undone{Seq: seq}
		}
	}
	return meeting.Undone{Seq: seq}
}

// Redo returns the event payloads that reverse [Undo]. step is the next action of m.
func Redo(m *meeting.Meeting, step *meeting.Step) ([]meeting.Body, error) {
	steps, bodies := joinedTo(m, step), []meeting.Body{meeting.Redone{Seq: step.Event.Seq}}
	for _, seq := range startsOfParts(steps) {
		if seq > step.Event.Seq {
			bodies = append(bodies, meeting.Redone{Seq: seq})
		}
	}

	edit, err := restoreText(m, steps, steps[0].Event.Seq-1, steps[len(steps)-1].Event.Seq)
	return append(bodies, edit...), err
}

// StartOfAction returns the first event that [Undo] reverses with step. That is step itself, unless a
// correction divides the action.
func StartOfAction(m *meeting.Meeting, step *meeting.Step) *meeting.Step {
	if steps := joinedTo(m, step); startsOfParts(steps) != nil && steps[0].Event.Seq != step.Event.Seq {
		return &steps[0]
	}
	return step
}

// startsOfParts returns the number of the first event in each part of the joined steps that
// [meeting.Undone] reverses by itself. It returns nil unless a correction divides them.
func startsOfParts(steps []meeting.Step) (seqs []uint64) {
	if !slices.ContainsFunc(steps, isCorrection) {
		return nil
	}

	for i, s := range steps {
		if i == 0 || isCorrection(s) || isCorrection(steps[i-1]) {
			seqs = append(seqs, s.Event.Seq)
		}
	}
	return seqs
}

func isCorrection(s meeting.Step) bool { _, ok := s.Body.(meeting.Revised); return ok }

// joinedTo returns step among the events that [meeting.EventsJoined] joins to it.
func joinedTo(m *meeting.Meeting, step *meeting.Step) []meeting.Step {
	trail := m.Trail()
	joins := func(i int) bool { _, ok := trail[i].Body.(meeting.EventsJoined); return ok }

	from, to := int(step.Event.Seq)-1, int(step.Event.Seq)
	for from > 0 && (meeting.IsJoined(trail[from].Body) || joins(from-1)) {
		from--
	}
	for to < len(trail) && (meeting.IsJoined(trail[to].Body) || joins(to-1)) {
		to++
	}
	return trail[from:to]
}

// restoreText returns the payload, if any, that takes the text of the edit among steps from its
// state after the event fromSeq to that after toSeq. It returns an error if that text has changed since.
func restoreText(m *meeting.Meeting, steps []meeting.Step, fromSeq, toSeq uint64) ([]meeting.Body, error) {
	last := len(steps) - 1
	if last >= 2 && isCorrection(steps[last]) { // it follows the event that joins it
		last -= 2
	}
	edit, isEdit := steps[last].Body.(meeting.MinutesEdited)
	if !isEdit {
		return nil, nil
	}

	now, to := textIn(m, edit), textIn(m.AsOf(toSeq), edit)
	from := now
	if fromSeq < m.Head().Seq {
		from = textIn(m.AsOf(fromSeq), edit)
	}

	for i, e := range now.Entries {
		if !slices.Equal(e.Lines, from.Entries[i].Lines) && !slices.Equal(e.Lines, to.Entries[i].Lines) {
			return nil, lang.Errorf(nil, text.UndoTextChanged)
		}
	}
	for i, h := range now.Headings {
		if h != from.Headings[i] && h != to.Headings[i] {
			return nil, lang.Errorf(nil, text.UndoTextChanged)
		}
	}

	to.Headings = slices.DeleteFunc(to.Headings, func(h meeting.HeadingEdit) bool { return h.Item == "" })
	if errors.Is(m.Check(to, m.Head().At), meeting.ErrNoChange) {
		return nil, nil
	}
	return []meeting.Body{to}, nil
}

// textIn returns an edit that sets the passages, headings and details of edit as m has them. The
// heading of an item that m lacks is zero.
func textIn(m *meeting.Meeting, edit meeting.MinutesEdited) (state meeting.MinutesEdited) {
	for _, e := range edit.Entries {
		wording := m.Wording(e.Key)
		if e.Fact != (meeting.Fact{}) {
			wording.Fact = cmp.Or(m.Fact(e.Key), meeting.Fact{Removed: true})
		}
		state.Entries = append(state.Entries, meeting.EntryEdit{Key: e.Key, EntryWording: wording})
	}

	for _, h := range edit.Headings {
		var heading meeting.HeadingEdit
		if it := m.Item(h.Item); it != nil {
			heading = meeting.HeadingEdit{Item: it.ID, Name: it.Name, Label: it.Label, Relabels: h.Relabels}
		}
		state.Headings = append(state.Headings, heading)
	}

	for _, l := range edit.Details {
		state.Details = append(state.Details, m.DetailLine(l.Key))
	}
	return state
}
