package paper

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// toldAsList is how many of the changes of a list of nominees are told where the list is: up to its being reopened, or to the first
// under an item that began after that. A list that has no item of its own is told at its vote, as it stood then.
func (w *writer) toldAsList(t *meeting.Title) int {
	listedIn, vote := w.m.Item(w.nominatedIn(t)), w.firstRound(t)
	later := slices.IndexFunc(t.Course, func(c meeting.ListChange) bool {
		if listedIn == nil {
			return vote != nil && c.At.After(vote.Opened)
		}
		_, reopened := c.Body.(meeting.NominationsReopened)
		it := w.m.Item(c.Item)
		return reopened || it != nil && it.Spans[0].From.After(listedIn.Spans[0].From)
	})
	if later < 0 {
		return len(t.Course)
	}
	return later
}

// listChangeApart reports whether a change is told under its item, not with the list. Where the list is told at the vote, that is what was
// said of a nominee under an item before.
func (w *writer) listChangeApart(t *meeting.Title, at int) bool {
	if at >= w.toldAsList(t) {
		return true
	}
	c, vote := t.Course[at], w.firstRound(t)
	_, ruled := c.Body.(meeting.NomineeRuled)
	return ruled && w.nominatedIn(t) == "" && c.Item != "" && (vote == nil || vote.Item != c.Item)
}

// listed is a list of nominees after some of its changes, as it was set right since, and whether it was closed.
func listed(t *meeting.Title, course []meeting.ListChange) (list []*meeting.Nominee, closed bool) {
	find := func(list []*meeting.Nominee, id meeting.ID) *meeting.Nominee {
		return list[slices.IndexFunc(list, func(n *meeting.Nominee) bool { return n.ID == id })]
	}
	for _, c := range course {
		switch b := c.Body.(type) {
		case meeting.Nominated:
			n := *find(t.Nominees, b.ID)
			n.Standing = meeting.Eligible
			list = append(list, &n)
		case meeting.NomineeRuled:
			n := find(list, b.Nominee)
			n.Standing, n.Reason = b.Standing, b.Reason
		case meeting.NominationsClosed:
			closed = true
		case meeting.NominationsReopened:
			closed = false
		}
	}
	return list, closed
}

// standing is how many of a list stand.
func standing(list []*meeting.Nominee) int {
	n := 0
	for _, x := range list {
		if x.Standing == meeting.Eligible {
			n++
		}
	}
	return n
}

// listChanges are those that are told under the item in which they happened.
func (w *writer) listChanges(item meeting.ID) []happening {
	var all []happening
	for _, t := range w.m.Titles {
		if t.From != "" {
			continue
		}
		for i := range t.Course {
			if t.Course[i].Item == item && w.listChangeApart(t, i) {
				all = append(all, happening{t.Course[i].At, func() { w.listChange(t, i) }})
			}
		}
	}
	return all
}

func (w *writer) listChange(t *meeting.Title, at int) {
	list, _ := listed(t, t.Course[:at+1])
	said := ""
	switch b := t.Course[at].Body.(type) {
	case meeting.Nominated:
		n := list[len(list)-1]
		said = w.in(lang.Text{"giới thiệu thêm %s", "%s was also nominated"}, w.nominee(n, w.proposer(n)))
	case meeting.NomineeRuled:
		n := list[slices.IndexFunc(list, func(n *meeting.Nominee) bool { return n.ID == b.Nominee })]
		said = w.nominee(n, "")
		if n.Standing == meeting.Eligible {
			said = w.in(lang.Text{"%s ở lại danh sách", "%s stands after all"}, said)
		}
	case meeting.NominationsClosed:
		said = w.phrase("minutes.list-closed", "số", w.number(standing(list)), "loại", w.kindOfTitle(t))
	case meeting.NominationsReopened:
		said = w.in(lang.Text{"mở lại danh sách", "nominations were reopened"})
	}
	w.label(t.OnPaper(), sentence(upperFirst(said)))
}
