package who

import (
	"slices"
	"strings"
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

// The titles that imply something about their bearer.
var (
	colleagueTitles = titlesWith(name.ForColleague)
	relativeTitles  = titlesWith(name.ForRelative)
	juniorTitles    = titlesWith(name.ForChild) // a child may have the whole name of a listed adult
	femaleTitles    = titlesWith(name.ForWoman)
	maleTitles      = titlesWith(name.ForMan)
	militaryRanks   = titlesWith(name.ForSoldier) // Vietnamese documents are signed with the rank and the name
)

// titlesWith returns a function that returns the titles with the given traits. It reads them on first use.
func titlesWith(traits name.HonorificTraits) func() phrases {
	return sync.OnceValue(func() phrases { return newPhrases(strings.Join(name.HonorificsWith(traits), ",")) })
}

// vietnameseTitles returns the everyday Vietnamese titles, such as "ông" and "chị".
var vietnameseTitles = sync.OnceValue(func() (titles phrases) {
	for _, text := range name.HonorificsWith(0) {
		if _, rest := (name.VietnameseHonorifics | name.KinshipHonorifics).Cut(text); rest == "" {
			titles = append(titles, split(text))
		}
	}
	return titles
})

// titleFits lists the titles that are not merely [Possible]. The first row that has a title applies.
// A colleague's title makes a part of a name sure, because the list has the colleagues. A parent is
// "ông" too, and a pupil is "em".
var titleFits = []struct {
	titles func() phrases
	fit    Fit
}{
	{colleagueTitles, Sure},
	{relativeTitles, Related},
	{juniorTitles, Related},
	{vietnameseTitles, Likely},
}

// titleAtStart returns the title that starts words. Its length is 0 if there is none.
func titleAtStart(words []word, isVietnamese bool) title {
	for _, row := range titleFits {
		if length := row.titles().lengthAtStart(words); length > 0 {
			return title{length, row.fit, sexOfTitle(words)}
		}
	}

	first := words[0].text
	switch english, _ := (name.EnglishHonorifics | name.OfficeHonorifics).Cut(first); {
	case english != "":
		return title{1, Possible, sexOfTitle(words)}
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

// sexOfTitle returns the sex that the title at the start of words implies.
func sexOfTitle(words []word) sex {
	switch {
	case femaleTitles().lengthAtStart(words) > 0:
		return female
	case maleTitles().lengthAtStart(words) > 0:
		return male
	}
	return unknownSex
}

// sexOfHonorific returns the sex that a listed honorific implies.
func sexOfHonorific(honorific string) sex {
	known, rest := (name.VietnameseHonorifics | name.EnglishHonorifics).Cut(honorific)
	if rest != "" {
		return unknownSex
	}
	return sexOfTitle(split(known))
}

// sexOfMiddleName returns the sex that the Vietnamese middle name in words implies.
func sexOfMiddleName(words []word) sex {
	switch hasMiddleName := len(words) > 2; {
	case hasMiddleName && words[1].folded == "thị":
		return female
	case hasMiddleName && words[1].folded == "văn":
		return male
	}
	return unknownSex
}
