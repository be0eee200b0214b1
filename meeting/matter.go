package meeting

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lazy"
)

// Matter is what a motion is about: the body's business, or how the meeting itself runs. Only business is a resolution that others
// are told of.
type Matter string

// The matters.
const (
	Business        Matter = "business"
	OwnAgenda       Matter = "agenda" // and the scores that it goes by
	ChoosingTellers Matter = "tellers"
	LastMinutes     Matter = "last-minutes"
	OwnMinutes      Matter = "minutes"
)

// Matters lists them, the usual one first.
func Matters() []Matter {
	return []Matter{Business, OwnAgenda, ChoosingTellers, LastMinutes, OwnMinutes}
}

// doneUnder are the parts of the agenda that a matter belongs to, the likeliest first.
var doneUnder = map[Matter][]Part{
	ChoosingTellers: {Tellers}, LastMinutes: {LastTime, Closing}, OwnMinutes: {Closing, LastTime},
}

// MatterOf is what a text seems to be about. A form proposes it, and it holds for what was recorded without one. Business may name
// the tellers, or the minutes of a committee.
func MatterOf(text string) Matter {
	switch named := func(word string) bool { return strings.Contains(text, word) }; {
	case adopted().MatchString(text):
		return OwnAgenda
	case !slices.ContainsFunc(procedureWords, named): // long minutes ask this of each text under each item
		return Business
	case tellersChosen().MatchString(text):
		return ChoosingTellers
	case !minutesApproved().MatchString(text):
		return Business
	case PartOf(text) == LastTime:
		return LastMinutes
	}
	return OwnMinutes
}

// procedureWords are those of which a text on tellers or minutes has one.
var procedureWords = []string{"kiểm phiếu", "bầu cử", "biên bản", "teller", "scrutineer", "minutes"}

// How such texts are worded, in Vietnamese and in English.
var (
	tellersChosen = lazy.Regexp(`(?i)` +
		`^(?:(?:hội nghị|nhất trí|thống nhất) )*(?:thông qua|bầu|cử|chọn) (?:[^.;]* (?:làm|vào) )?` +
		`(?:(?:danh sách|thành viên|tổ trưởng|trưởng|\d+) )*(?:(?:tổ|ban) kiểm phiếu|ban bầu cử)` +
		`|\bbe (?:appointed |elected )?(?:as )?(?:the )?(?:head )?(?:tellers?|scrutineers?)\b`)
	minutesApproved = lazy.Regexp(`(?i)` +
		`^(?:(?:hội nghị|nhất trí|thống nhất) )*thông qua (?:dự thảo )?biên bản` +
		`(?: (?:họp|hội nghị|đại hội|cuộc họp|phiên họp|kỳ họp|lần trước|ngày)(?: [^.;]*)?)?\.?$` +
		`|^(?:that )?the minutes (?:of the (?:last|previous|annual|meeting|conference)|of \d|be|were)\b` +
		`.* (?:approved|accepted|adopted|confirmed)\b`)
	adopted = lazy.Regexp(`^(?i:(?:(?:hội nghị|nhất trí|thống nhất) )*thông qua (?:chương trình|nghị trình|bảng điểm)\b|` +
		`(?:that )?the (?:agenda|scores) be\b)`)
)

func (r *Round) matter() Matter {
	switch {
	case r.Title != "":
		return Business
	case r.About == "":
		return MatterOf(r.Subject)
	}
	return r.About
}

// matter is that of the vote; a decision without one can be worded anew, and is about what it says.
func (m *Meeting) matter(d *Decision) Matter {
	if r := m.Round(d.Round); r != nil {
		return r.matter()
	}
	return MatterOf(d.Text)
}

// VotedUnder is the item to which a round belongs: a motion may be about another one than it was put in.
func (m *Meeting) VotedUnder(r *Round) ID { return m.Belongs(r.Item, doneUnder[r.matter()]...) }

// DecidedUnder is the item to which a decision belongs, or the announcement of next year's heads.
func (m *Meeting) DecidedUnder(d *Decision) ID {
	if r := m.Round(d.Round); r != nil {
		return m.VotedUnder(r)
	}
	if d.Heads {
		return m.Belongs(d.Item, NewHeads)
	}
	return m.Belongs(d.Item, doneUnder[m.matter(d)]...)
}

// Procedure is the part whose business a decision does, where it appoints tellers or approves minutes; else it is empty.
func (m *Meeting) Procedure(d *Decision) Part { return cmp.Or(doneUnder[m.matter(d)]...) }

// Procedural reports whether a decision is only about how the meeting ran: its agenda, scores, tellers and minutes.
func (m *Meeting) Procedural(d *Decision) bool { return m.matter(d) != Business }
