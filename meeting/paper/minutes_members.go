package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// atRollCall writes of those who were members when the roll was called: who had resigned by then without coming is not missed.
func (w *writer) atRollCall() *writer {
	called, later := w.rollCalled(), w.joinedLater()
	return writerOf(w.m.LeavingOut(func(u *meeting.Unit) bool {
		return later(u) || u.Resigned != nil && !u.Resigned.At.After(called) && u.Arrived().IsZero()
	}))
}

// attended says how many of them came.
func (w *writer) attended() {
	m := w.atRollCall().m
	w.say("%s",
		w.in(lang.Text{"Có mặt %s trên %s đơn vị.", "%s of %s member(s) attended."}, w.number(m.Came()),
			w.number(len(m.Units))))
}

func (w *writer) joinedLater() func(*meeting.Unit) bool {
	called := w.rollCalled()
	return func(u *meeting.Unit) bool { return u.Joined != nil && u.Joined.At.After(called) }
}

// calledQuorum is the quorum at the roll call, whatever changed later.
func (w *writer) calledQuorum() meeting.Quorum {
	return w.m.QuorumRuleAt(w.rollCalled()).Of(len(w.atRollCall().m.Units), w.presence()[0].present)
}

// members names those of the roll call, and who became a member after it.
func (w *writer) members() {
	first, later := w.atRollCall(), w.joinedLater()
	first.aloud = w.aloud
	first.roll()
	w.add(first.body...)
	var joined []string
	for _, u := range w.m.Units {
		if later(u) {
			joined = append(joined, w.member(u))
		}
	}
	if len(joined) > 0 {
		w.people(w.in(lang.Text{"Bổ sung tại Hội nghị", "Joined during the meeting"}), joined)
		if w.congress() { // as its other papers count them
			all := lang.Text{"Tính cả số bổ sung, có mặt %s trên %s đơn vị.", "With them, %s of %s member(s) attended."}
			w.say("%s", w.in(all, w.number(w.m.Came()), w.number(len(w.m.Units))))
		}
	}
}

var passages = map[meeting.Passage]struct{ remark, told lang.Text }{
	meeting.CoOpted: {
		lang.Text{"được bổ sung lúc %s", "co-opted at %s"},
		lang.Text{"%s được bổ sung làm thành viên lúc %s", "%s was co-opted as a member at %s"},
	},
	meeting.Admitted: {
		lang.Text{"được kết nạp lúc %s", "admitted at %s"},
		lang.Text{"%s được kết nạp lúc %s", "%s was admitted as a member at %s"},
	},
	meeting.Resigned: {
		lang.Text{"thôi làm thành viên lúc %s", "resigned at %s"},
		lang.Text{"%s thôi làm thành viên từ %s", "%s resigned at %s"},
	},
}

// passage remarks on the beginning or end of a membership, where that was in the meeting.
func (w *writer) passage(c *meeting.Membership) []string {
	if c == nil {
		return nil
	}
	return []string{w.in(passages[c.How].remark, w.clock(c.At))}
}

// who names a member at the head of a sentence.
func (w *writer) who(u *meeting.Unit) string {
	if w.words.Persons && w.vietnamese() {
		return upperFirst(u.Sent().Called())
	}
	return u.Name
}

// quorumWords says a rule of the quorum.
func (w *writer) quorumWords(r meeting.QuorumRule) string {
	share := portion(w, r.Share, r.Over, baseWords[tally.Members], w.number)
	switch {
	case r.Least == 0:
		return share
	case r.Share.Num == 0:
		return w.in(lang.Text{"ít nhất %s đơn vị", "at least %s member(s)"}, w.number(r.Least))
	}
	return w.in(lang.Text{"%s và không dưới %s đơn vị", "%s and no fewer than %s"}, share, w.number(r.Least))
}

// countedIn is what changed in an item about who counts: members who joined or resigned, and the quorum's rule.
func (w *writer) countedIn(item meeting.ID) (all []happening) {
	changed := func(c meeting.Membership, done string) {
		said, q := w.because(done, c.Reason), w.m.QuorumAt(c.At, "")
		if !w.words.Concludes() && w.m.QuorumRuleAt(c.At).Share.Num > 0 { // a number stays what it is
			from := lang.Text{
				" Từ đó có %s đơn vị, cần có mặt %s để tiến hành.", " With %s member(s), the quorum was then %s.",
			}
			said += w.in(from, w.number(q.Members), w.number(q.Needed))
		}
		all = append(all, happening{c.At, func() { w.say("%s", said) }})
	}
	for _, u := range w.m.Units {
		for _, c := range []*meeting.Membership{u.Joined, u.Resigned} {
			if c != nil && c.Item == item {
				changed(*c, w.in(passages[c.How].told, w.who(u), w.clock(c.At)))
			}
		}
	}
	for _, c := range w.m.QuorumChanges {
		if c.Item == item {
			told := lang.Text{
				"Lúc %s, điều kiện tiến hành được đổi từ “%s” thành “%s”",
				"At %s the quorum was changed from “%s” to “%s”",
			}
			changed(meeting.Membership{At: c.At, Reason: c.Reason},
				w.in(told, w.clock(c.At), w.quorumWords(c.Was), w.quorumWords(c.Now)))
		}
	}
	return all
}

// interestsIn are the interests in an item, each before the votes that it bears on, and the quorum that the last one left.
func (w *writer) interestsIn(item meeting.ID) (all []happening) {
	declared := slices.DeleteFunc(slices.Clone(w.m.Interests), func(i *meeting.Interest) bool { return i.Item != item })
	slices.SortStableFunc(declared, func(a, b *meeting.Interest) int { return a.At.Compare(b.At) })
	for n, i := range declared {
		told, counted, further := i.At, i.At, false
		if spans := w.m.Item(item).Spans; len(spans) > 0 && spans[0].From.After(counted) {
			counted = spans[0].From
		}
		for _, r := range slices.Backward(w.m.Rounds) {
			if slices.Contains(r.Interested, i.Unit) && r.Item == item && r.Opened.Before(told) && (r.Ended.IsZero() || !r.Ended.Before(i.At)) {
				told = r.Opened
			}
			further = further || r.Item == item && r.State == meeting.Declared && slices.Contains(r.Electorate, i.Unit)
		}
		said := w.interest(i, further)
		if (n == len(declared)-1 || !i.Until.IsZero()) && !w.words.Concludes() {
			said += " " + w.itemQuorum(w.m.QuorumAt(counted, item))
		}
		all = append(all, happening{told, func() { w.say("%s", said) }})
		if !i.Until.IsZero() {
			again := w.in(lang.Text{"%s tham gia biểu quyết trở lại từ %s.", "%s took part again from %s."},
				w.who(w.m.Unit(i.Unit)), w.clock(i.Until))
			all = append(all, happening{i.Until, func() { w.say("%s", again) }})
		}
	}
	return all
}

// interest says that one was declared; further: after the member had voted in that item.
func (w *writer) interest(i *meeting.Interest, further bool) string {
	said := w.in(lang.Text{"%s báo cáo có lợi ích liên quan", "%s declared an interest"}, w.who(w.m.Unit(i.Unit)))
	if nature := clause(i.Nature); nature != "" {
		said += " (" + nature + ")"
	}
	if i.Leaves {
		said += w.in(lang.Text{", rời phòng họp", ", left the room"})
	}
	if !i.Until.IsZero() {
		return said + w.in(lang.Text{
			" và không tham gia biểu quyết việc sau đây.", " and did not vote on the following business.",
		})
	}
	if further {
		return said + w.in(lang.Text{
			" và không tham gia biểu quyết tiếp về nội dung này.", " and took no further part in this item.",
		})
	}
	return said + w.in(lang.Text{" và không tham gia biểu quyết nội dung này.", " and took no part in this item."})
}

func (w *writer) itemQuorum(q meeting.Quorum) string {
	said := lang.Text{
		"Có mặt %s trên %s đơn vị còn lại, đủ điều kiện tiến hành.", "A quorum remained: %s of the other %s member(s).",
	}
	if !q.Met {
		said = lang.Text{
			"Có mặt %s trên %s đơn vị còn lại, chưa đủ điều kiện tiến hành.",
			"No quorum remained: %s of the other %s member(s).",
		}
	}
	return w.in(said, w.number(q.Present), w.number(q.Members))
}

// notCounting follows the figures of a round with whom they leave out; it is empty where that is nobody.
func (w *writer) notCounting(r *meeting.Round) string {
	var names []string
	for _, id := range r.Interested {
		names = append(names, w.unitName(id))
	}
	if names == nil {
		return ""
	}
	if !w.vietnamese() { // its item has told the rest
		return " Not counted: " + w.names(names) + " (interest declared)."
	}
	return w.in(lang.Same(" Không tính %s do có lợi ích liên quan."), strings.Join(names, ", ")) +
		w.in(lang.Text{" Còn %s đơn vị có quyền biểu quyết.", " %s member(s) could vote."}, w.number(r.Members))
}
