package who

import (
	"slices"
	"sync"

	"thuky/meeting/name"
)

// A title is a word or phrase before a person's name, such as "Mrs" or "đ/c".
type title struct {
	length int // in words
	fit    Fit // of a listed person whose given name or surname follows it
	sex    sex
}

type sex int

const (
	unknownSex sex = iota
	female
	male
)

// A titleGroup holds titles that imply the same fit and the same sex.
type titleGroup struct {
	phrases
	fit Fit
	sex sex
}

// titleGroups returns the titles that are not merely [Possible]. A colleague's title makes a part of a
// name sure, because the list has the colleagues. A parent is "ông" too, and a pupil is "em".
var titleGroups = sync.OnceValue(func() []titleGroup {
	return []titleGroup{
		{newPhrases("đ/c, đc, đồng chí, Cllr, Clr, Coun, Councillor, Councilor, Councilmember, Alderman"), Sure, 0},
		{newPhrases("Cllrs, Councillors, các đ/c, các đồng chí"), Sure, 0},
		{newPhrases("cô, cô giáo"), Sure, female},
		{newPhrases("thầy, thầy giáo"), Sure, male},
		{newPhrases("chị, bà"), Likely, female},
		{newPhrases("anh, ông, chú"), Likely, male},
		{newPhrases("bác"), Likely, 0},
		{newPhrases("Mr"), Possible, male},
		{newPhrases("Ms"), Possible, female},
		{newPhrases("Mrs, Miss"), Related, female},
	}
})

// juniorTitles returns the titles of a child, who may have the whole name of a listed adult.
var juniorTitles = sync.OnceValue(func() phrases { return newPhrases("em, bạn, cháu") })

// titleAtStart returns the title that starts words. Its length is 0 if there is none.
func titleAtStart(words []word, isVietnamese bool) title {
	for _, group := range titleGroups() {
		if length := group.lengthAtStart(words); length > 0 {
			return title{length, group.fit, group.sex}
		}
	}

	first := words[0].text
	switch english, _ := (name.EnglishHonorifics | name.OfficeHonorifics).Cut(first); {
	case english != "":
		return title{1, Possible, unknownSex}
	case juniorTitles().lengthAtStart(words) > 0:
		return title{1, Related, unknownSex}
	case words[0].isCapitals && name.LeadingAcademicTitles(first+" ") != "":
		return title{1, Likely, unknownSex}
	case isVietnamese && (first == "a" || first == "A"): // anh
		return title{1, Likely, male}
	case isVietnamese && (first == "c" || first == "C"): // chị
		return title{1, Likely, female}
	}
	return title{}
}

// fitOf returns how well the person p fits a given name or surname after the typed title t, whose
// last word is last.
func (t title) fitOf(p *spelling, last word) Fit {
	switch {
	case t.length == 0, slices.Contains(p.titles, last.key):
		return Sure
	case t.sex != unknownSex && p.sex != unknownSex && t.sex != p.sex: // "ông Bích" is not Âu Thị Bích
		return Related
	}
	return t.fit
}

// sexOf returns the sex that the listed honorific or the Vietnamese middle name in words implies.
func sexOf(honorific string, words []word) sex {
	middle := ""
	if len(words) > 2 {
		middle = words[1].folded
	}

	switch {
	case slices.Contains([]string{"mrs", "miss", "ms"}, name.Search(honorific)):
		return female
	case name.Search(honorific) == "mr":
		return male
	case honorific == "bà", honorific == "cô", middle == "thị":
		return female
	case honorific == "ông", honorific == "thầy", middle == "văn":
		return male
	}
	return unknownSex
}
