// Package demo holds two meetings to try the program with. The annual meeting of a club is made up from beginning to end.
//
// The conference is a real one: that at which Cụm thi đua số 1 of the units of the Ministry of
// Justice closed the year 2020, on 18 December 2020, as the newspaper Pháp luật Việt Nam reported it. The units, the offices, the
// two titles and the outcome are those of the report. What it does not tell (counts, scores, attendance, nominations, speeches,
// times, the place) is made up, and Info.Notice says so on every paper; so are the quorum, the rules and the text of the pledge,
// since the cluster's own are not public. No person is invented: who is not named in the report is known by the office alone. It is
// told in Vietnamese and in English, with the English names that the Ministry itself uses for its units, where there are any.
//
// The package knows no database: it gives events, and others store them.
package demo

import "thuky/meeting/lang"

// ID is the meeting's identity in a database, in Vietnamese.
const ID = "demo-2020"

// Record is a demo by its identity in a database.
type Record string

// Club is the annual meeting of a garden club that does not exist. It is held in English.
const Club Record = "demo-annual"

// Kinds are the keys of the kinds of meeting of which there is a demo, first the one that a speaker of l knows.
func Kinds(l lang.Lang) []string {
	if l == lang.Vietnamese {
		return []string{conference, annual}
	}
	return []string{annual, conference}
}

const conference, annual = "year-end", "annual"

// Of is the demo of a kind, for a speaker of l: the conference, unless the kind is the club's.
func Of(kind string, l lang.Lang) Record {
	if kind == annual {
		return Club
	}
	return Record(Conference(l).ID())
}

// Conference is the conference as told in one language: Conference(lang.English). What happens, when, and how the votes go is
// the same in each.
type Conference lang.Lang

// ID is the meeting's identity in a database: "demo-2020", "demo-2020-en".
func (c Conference) ID() string {
	if l := lang.Lang(c); l != lang.Vietnamese {
		return ID + "-" + l.String()
	}
	return ID
}

// Is reports whether a meeting is a demo, in whichever language.
func Is(id string) bool {
	for l := range lang.Codes() {
		if id == Conference(l).ID() {
			return true
		}
	}
	return id == string(Club)
}
