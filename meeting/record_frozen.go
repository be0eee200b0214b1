package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// This file holds the readers of the secretary's words that replay needs for records which do not store
// their result. They are frozen: any change would alter old records and signed minutes. So would a change to
// what [ItemTypeOf] calls [LastTime].

// impliedMatter returns the category of a text that was recorded without one. Its results
// must never change, because they number the decisions in signed minutes. Improve
// [MatterOf] instead.
func impliedMatter(text string) Matter {
	words := name.Search(text)
	mentions := func(word string) bool { return strings.Contains(words, word) }
	switch {
	case !slices.ContainsFunc(procedureWords, mentions):
		// Skip the slower patterns: long minutes classify every text for every item.
		return Business
	case agendaAdoptedPattern().MatchString(words):
		return OwnAgenda
	case resolutionAdoptedPattern().MatchString(words):
		return OwnResolution
	case otherProcedurePattern().MatchString(words):
		return OtherProcedure
	case tellersChosenPattern().MatchString(text):
		return ChoosingTellers
	case !minutesApprovedPattern().MatchString(text):
		return Business
	case ItemTypeOf(text) == LastTime:
		return LastMinutes
	}
	return OwnMinutes
}

// procedureWords holds results of [name.Search], of which every procedural
// motion contains at least one.
var procedureWords = []string{
	"chuong trinh", "nghi trinh", "agenda", "nghi quyet", "bang diem", "scores", "adjourn", "be mac", "doan chu tich",
	"thu ky", "tham tra", "quy che", "kiem phieu", "bau cu", "teller", "scrutineer", "bien ban", "minutes",
}

// These parts of patterns match, in a result of [name.Search], the Vietnamese
// words for a meeting, and the words that may precede the verb of a motion.
const (
	meetingNoun  = `(?:hoi nghi|dai hoi|(?:cuoc |phien |ky )?hop)`
	motionPrefix = `^(?:` + meetingNoun + ` |nhat tri |thong nhat )*`
)

// These patterns match procedural motions in Vietnamese and English. Those without
// diacritics match a result of [name.Search].
var (
	tellersChosenPattern = lazy.Regexp(`(?i)` +
		`^(?:(?:hội nghị|nhất trí|thống nhất) )*(?:thông qua|bầu|cử|chọn) (?:[^.;]* (?:làm|vào) )?` +
		`(?:(?:danh sách|thành viên|tổ trưởng|trưởng|\d+) )*(?:(?:tổ|ban) kiểm phiếu|ban bầu cử)` +
		`|\bbe (?:appointed |elected )?(?:as )?(?:the )?(?:head )?(?:tellers?|scrutineers?)\b`)
	minutesApprovedPattern = lazy.Regexp(`(?i)` +
		`^(?:(?:hội nghị|nhất trí|thống nhất) )*thông qua (?:dự thảo )?biên bản` +
		`(?: (?:họp|hội nghị|đại hội|cuộc họp|phiên họp|kỳ họp|lần trước|ngày)(?: [^.;]*)?)?\.?$` +
		`|^(?:that )?the minutes (?:of the (?:last|previous|annual|meeting|conference)|of \d|be|were)\b` +
		`.* (?:approved|accepted|adopted|confirmed)\b`)
	agendaAdoptedPattern = lazy.Regexp(motionPrefix + `thong qua (?:chuong trinh|nghi trinh)(?: lam viec| nghi su)?` +
		`(?:(?: va)? quy che(?: lam viec)?)?(?:(?: cua)? ` + meetingNoun + `)?(?: kem theo)?$` +
		`|^(?:that )?the agenda (?:as \w+ )?be (?:approved|accepted|adopted|agreed)(?: as \w+)?$`)
	resolutionAdoptedPattern = lazy.Regexp(
		motionPrefix + `thong qua (?:du thao |toan van )?nghi quyet(?: (?:cua )?dai hoi.*)?$`)
	otherProcedurePattern = lazy.Regexp(motionPrefix + `(?:thong qua bang diem\b|be mac(?: ` + meetingNoun + `)?$|` +
		`(?:bau|thong qua) (?:danh sach )?(?:doan chu tich|doan thu ky|thu ky ` + meetingNoun +
		`|(?:ban|bao cao) tham tra tu cach|quy che (?:dai hoi|lam viec cua dai hoi|bau cu)))` +
		`|^(?:that )?the (?:scores be (?:approved|accepted|adopted)|meeting (?:be|do now) adjourn(?:ed)?)$` +
		`|^to adjourn$`)
)

// impliedPlan returns the business of each item in a record that stores no plan, from the types and names
// of the items. Meeting types get their plan in the same way. It cannot be cached, because skipping an
// item changes it.
func (m *Meeting) impliedPlan() (plan []PlanRow) {
	all := []PlanRow{{Type: Scores}, {Type: Tellers}, {Type: NewHeads}, {Type: Pledging}}
	for _, e := range m.Elections {
		all = append(all, nominationsFor(e.ID), voteOn(e.ID))
	}
	for _, b := range all {
		for _, it := range m.impliedItemsFor(b) {
			plan = append(plan, b.Under(it.ID))
		}
	}
	return plan
}

// impliedItemsFor returns the agenda items that could take the business b.
//
// A vote belongs to the first item for voting that names it, or else to every such item. An
// item for nominations covers every election, unless it names only others and the election
// has an item of its own.
func (m *Meeting) impliedItemsFor(b PlanRow) []*Item {
	ofType, e := filter(m.Items, func(it *Item) bool { return it.Type == b.Type }), m.Election(b.Election)
	if e == nil {
		return ofType
	}
	named := filter(m.Items, func(it *Item) bool {
		return (it.Type == Balloting || it.Type == NewHeads) && m.itemMentions(it, e)
	})
	switch own := findFunc(named, func(it *Item) bool { return !it.Skipped }); {
	case b.Type == Nomination:
		return filter(ofType, func(it *Item) bool {
			isNamed := func(e *Election) bool { return m.itemMentions(it, e) }
			return own == nil || isNamed(e) || !slices.ContainsFunc(m.Elections, isNamed)
		})
	case own != nil:
		return []*Item{own}
	case len(named) > 0:
		return named
	}
	return ofType
}

// itemMentions reports whether the name of an agenda item mentions the election e.
// It is false if the item also matches the longer name of another election. For
// example, "Election of the Vice-Chair" does not mention the election "Chair".
func (m *Meeting) itemMentions(it *Item, e *Election) bool {
	words, titleName := " "+name.Search(it.Name)+" ", " "+name.Search(e.Name)+" "
	return strings.Contains(words, titleName) && !slices.ContainsFunc(m.Elections, func(o *Election) bool {
		longer := " " + name.Search(o.Name) + " "
		extendsName := len(longer) > len(titleName) && strings.Contains(longer, titleName)
		return extendsName && strings.Contains(words, longer)
	})
}
