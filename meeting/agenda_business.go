package meeting

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// business is the item to which what happens now belongs: the one under way or, between items, the one that was last.
func (m *Meeting) business() ID {
	var last *Item
	for _, it := range m.Items {
		switch {
		case it.State() == ItemRunning:
			return it.ID
		case len(it.Spans) > 0 && (last == nil || latest(it.Spans).After(latest(last.Spans))):
			last = it
		}
	}
	if last == nil {
		return ""
	}
	return last.ID
}

// begunAbout are the items of a part that have begun, in the order of the agenda.
func (m *Meeting) begunAbout(p Part) []*Item {
	return where(m.Items, func(it *Item) bool { return it.Part == p && len(it.Spans) > 0 })
}

// itemOf is the item in which a piece of business is recorded: the one about that part, once it has begun, even where the
// piece comes between items or while another runs; else the one under way, or that was last.
func (m *Meeting) itemOf(p Part) ID {
	if begun := m.begunAbout(p); len(begun) > 0 {
		return begun[0].ID
	}
	return m.business()
}

// ItemAbout is the item of a part that was begun first, or empty. What has no moment of its own belongs there, such as the scores.
func (m *Meeting) ItemAbout(p Part) ID {
	begun := m.begunAbout(p)
	if len(begun) == 0 {
		return ""
	}
	return slices.MinFunc(begun, func(a, b *Item) int { return a.Spans[0].From.Compare(b.Spans[0].From) }).ID
}

// Belongs is the item to which something belongs that is about one of these parts, the likeliest first. That is the item it was
// recorded in, unless that is about something else and one about the likeliest part on the agenda has begun. This may have been
// later, so the answer is not kept with what is recorded.
func (m *Meeting) Belongs(recorded ID, about ...Part) ID {
	if it := m.Item(recorded); it != nil && slices.Contains(about, it.Part) {
		return recorded
	}
	for _, p := range about {
		if m.onAgenda(p) {
			return cmp.Or(m.ItemAbout(p), recorded)
		}
	}
	return recorded
}

// onAgenda reports whether there is an item of a part, be it skipped.
func (m *Meeting) onAgenda(p Part) bool {
	return slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Part == p })
}

// VotedUnder is the item to which a round belongs: a motion may be about another one than it was put in.
func (m *Meeting) VotedUnder(r *Round) ID {
	if r.Title != "" {
		return r.Item
	}
	return m.Belongs(r.Item, procedure(r.Subject)...)
}

// DecidedUnder is the item to which a decision belongs, or the announcement of next year's heads.
func (m *Meeting) DecidedUnder(d *Decision) ID {
	if r := m.Round(d.Round); r != nil {
		return m.VotedUnder(r)
	}
	if d.Heads {
		return m.Belongs(d.Item, NewHeads)
	}
	return m.Belongs(d.Item, procedure(d.Text)...)
}

// subject is what a decision is about: what was voted on, or its own words.
func (m *Meeting) subject(d *Decision) string {
	if r := m.Round(d.Round); r != nil {
		return r.Subject
	}
	return d.Text
}

// Procedure is the part whose business a decision does, where it appoints tellers or approves minutes; else it is empty.
func (m *Meeting) Procedure(d *Decision) Part { return cmp.Or(procedure(m.subject(d))...) }

// Procedural reports whether a decision is only about how the meeting ran: its agenda, scores, tellers and minutes.
func (m *Meeting) Procedural(d *Decision) bool {
	return m.Procedure(d) != "" || adopted.MatchString(m.subject(d))
}

// procedure gives the parts of the agenda that a vote or a decision belongs to which says how the meeting itself runs, the likeliest
// first: who counts, or that minutes are right. Any other has none, though it may name the tellers or the minutes of a committee.
func procedure(text string) []Part {
	switch named := func(word string) bool { return strings.Contains(text, word) }; {
	case !slices.ContainsFunc(procedureWords, named): // long minutes ask this of each text under each item
		return nil
	case tellersChosen.MatchString(text):
		return []Part{Tellers}
	case !minutesApproved.MatchString(text):
		return nil
	case PartOf(text) == LastTime:
		return []Part{LastTime, Closing}
	}
	return []Part{Closing, LastTime}
}

// procedureWords are those of which such a decision has one.
var procedureWords = []string{"kiểm phiếu", "biên bản", "teller", "scrutineer", "minutes"}

// How such decisions are worded, in Vietnamese and in English.
var (
	tellersChosen = regexp.MustCompile(`(?i)` +
		`^(?:(?:hội nghị|nhất trí|thống nhất) )*(?:thông qua|bầu|cử|chọn) (?:[^.;]* (?:làm|vào) )?` +
		`(?:(?:danh sách|thành viên|tổ trưởng|trưởng|\d+) )*(?:tổ|ban) kiểm phiếu` +
		`|\bbe (?:appointed |elected )?(?:as )?(?:the )?(?:head )?(?:tellers?|scrutineers?)\b`)
	minutesApproved = regexp.MustCompile(`(?i)` +
		`^(?:(?:hội nghị|nhất trí|thống nhất) )*thông qua (?:dự thảo )?biên bản` +
		`(?: (?:họp|hội nghị|đại hội|cuộc họp|phiên họp|kỳ họp|lần trước|ngày)(?: [^.;]*)?)?\.?$` +
		`|^(?:that )?the minutes (?:of the (?:last|previous|annual|meeting|conference)|of \d|be|were)\b` +
		`.* (?:approved|accepted|adopted|confirmed)\b`)
)

// adopted is how a meeting agrees on its own agenda and scores.
var adopted = regexp.MustCompile(`^(?i:(?:(?:hội nghị|nhất trí|thống nhất) )*thông qua (?:chương trình|nghị trình|bảng điểm)\b|` +
	`(?:that )?the (?:agenda|scores) be\b)`)
