// Package search lists what a search can find in a meeting, such as its members, decisions and
// speeches. It only reads a meeting.
//
// Its tests are those of package meeting, whose random meetings they need.
package search

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// Kind is the type of a search result, such as a member, a decision or a
// speech.
type Kind string

// The types of search result.
const (
	FoundUnit         Kind = "unit"
	FoundProposal     Kind = "proposal" // a nominee for an election or award
	FoundHead         Kind = "head"     // a head or deputy of the organisation
	FoundDecision     Kind = "decision"
	FoundAction       Kind = "directive" // an action of any type
	FoundRegistration Kind = "registration"
	FoundPerson       Kind = "person"
	FoundSpeech       Kind = "speech"
	FoundItem         Kind = "item" // an agenda item
	FoundText         Kind = "text" // a line that the secretary typed in the minutes
)

// The statuses of search results other than nominations. A member's result has
// their attendance Status instead, and an officer's result has their Role.
const (
	Done        meeting.Outcome = "done" // an action that is done
	ToDo        meeting.Outcome = "to-do"
	InForce     meeting.Outcome = "in-force" // a decision that is in force
	StruckOut   meeting.Outcome = "struck"
	OnRegister  meeting.Outcome = "registered"
	OffRegister meeting.Outcome = "struck-off"
	Represents  meeting.Outcome = "represents" // a person who attends for a member
	Replaced    meeting.Outcome = "replaced"   // a representative who sent a substitute
	Invited     meeting.Outcome = "guest"
	Spoke       meeting.Outcome = "spoke"
	DidNot      meeting.Outcome = "did-not-speak"
)

// Finding is one result of searching a meeting, such as a member, a decision or
// a speech. It holds the text to display and a status, such as "elected" or
// "done".
type Finding struct {
	Kind    Kind
	Name    string // the name of a member, person, nominee or speaker, or the text of a decision or action
	About   string // the context: an election, post, action's owner, speech topic or person's member
	Year    int    // the year of a headship; otherwise the meeting's year
	Outcome meeting.Outcome
	Level   string // for a nominee in a graded vote, the level given
	// The entity's ID; for a person, the member's, guest's or officer's; empty for an elected head.
	ID         meeting.ID
	Election   meeting.ID       // the election or award, for FoundProposal
	Verb       string           // for FoundProposal; see Election.Verb
	Entry      meeting.EntryKey // for FoundText, the entry of the minutes; ID is then its agenda item, if any
	searchText string           // all searchable text, in the form that name.Search returns
}

// Rank returns how well this search result matches a query, on the scale of
// name.Rank: lower is better, and -1 means no match. The query must be in the
// form that name.Search returns.
func (f Finding) Rank(query string) int { return name.RankSearched(f.searchText, query) }

// Findings returns everything in the meeting that a search can find, such as
// its members, decisions and speeches. The results are grouped by type, and
// each group is in the order recorded.
func Findings(m *meeting.Meeting) []Finding {
	fs := &list{year: m.Info.Year}
	for _, u := range m.Units {
		f := Finding{Kind: FoundUnit, ID: u.ID, Name: u.Name, Outcome: meeting.Outcome(u.Status)}
		if m.Info.Settings.Persons {
			f.About = u.Sent().Office
		}
		fs.add(f, u.Names()[1:]...)
	}

	for _, election := range m.Elections {
		for _, e := range m.Endings(election) {
			fs.add(Finding{
				Kind: FoundProposal, ID: e.Nominee.ID, Election: election.ID, Verb: election.VerbForAwardResult(),
				Name: e.Name, About: election.Name, Outcome: e.Outcome, Level: e.Level,
			},
				election.Official, e.Nominee.By, e.Nominee.Seconder)
		}
	}

	announced := meeting.ID("")
	if m.Heads != nil {
		announced = m.Heads.ID
	}
	for _, h := range m.Headships() {
		fs.add(Finding{Kind: FoundHead, ID: announced, Name: h.Person.String(), About: h.Post, Year: h.Year})
	}

	for _, d := range m.Decisions {
		fs.add(decisionFinding(m, d))
	}
	for _, a := range m.Actions {
		fs.add(Finding{
			Kind: FoundAction, ID: a.ID, Name: a.Text, About: a.Owner, Outcome: statusIf(a.Done, Done, ToDo),
		},
			a.By)
	}

	for _, r := range m.Register {
		fs.add(Finding{
			Kind:    FoundRegistration,
			ID:      r.ID,
			Name:    m.RegisteredName(r),
			About:   m.Election(r.Election).Name,
			Outcome: statusIf(r.Struck, OffRegister, OnRegister),
		})
	}

	addPeopleFindings(m, fs)
	for _, s := range m.Speeches {
		fs.add(Finding{
			Kind:    FoundSpeech,
			ID:      s.ID,
			Name:    s.Speaker,
			About:   s.Topic,
			Outcome: statusIf(s.WasMade(), Spoke, DidNot),
		}, s.Note)
	}
	addMinutesFindings(m, fs)
	return fs.all
}

// addMinutesFindings adds search results for the agenda items, and then for
// each line that the secretary wrote in the minutes: notes, reasons for postponing
// elections, typed texts and reworded passages. An item is also found by its lines and its motions.
func addMinutesFindings(m *meeting.Meeting, fs *list) {
	for _, it := range m.Items {
		prepared := slices.Concat(m.ChosenMotions(it), it.Slot.Lines)
		for _, s := range m.Waiting(it) {
			prepared = append(prepared, s.Question)
		}
		fs.add(Finding{Kind: FoundItem, ID: it.ID, Name: it.Name}, prepared...)
	}

	addLines := func(key meeting.EntryKey, lines []string) {
		f := Finding{Kind: FoundText, Entry: key}
		if it := m.Item(cmp.Or(m.SectionOf(key), meeting.ItemSection(key.ItemIDOfNote())).AgendaItemID()); it != nil {
			f.ID, f.About = it.ID, it.Name
		}
		for _, f.Name = range lines {
			if f.Name != "" {
				fs.add(f)
			}
		}
	}

	for _, it := range m.Items {
		if note, exists := m.Text(meeting.NoteKey(it.ID)); exists && note.Plain {
			addLines(note.Key, note.Lines)
		}
	}
	for _, p := range m.Postponements() {
		if len(m.Wording(p.Key()).Lines) == 0 {
			addLines(p.Key(), []string{p.Reason})
		}
	}
	for _, key := range m.EditedEntryKeys() {
		if w := m.Wording(key); w.Fact == (meeting.Fact{}) { // a decision or action is found as such
			unmerged := markup.WithoutMergeMarks(strings.Join(w.Lines, "\n")) // a row is found by all its words
			addLines(key, markup.PlainLines(strings.Split(unmerged, "\n")))
		}
	}
}

// A list collects everything in a meeting that a search can find, such
// as its members and decisions. The year field is the year that the meeting
// reviews.
type list struct {
	year int
	all  []Finding
}

// add appends a search result to the list. The parameter "also" lists extra
// words by which the result can be found. They are not displayed.
func (fs *list) add(f Finding, also ...string) {
	f.Name = markup.WithoutMergeMarks(f.Name)
	words := append([]string{f.Name, f.About}, also...)
	words = append(words, strconv.Itoa(fs.year))
	if f.Year == 0 {
		f.Year = fs.year
	} else {
		words = append(words, strconv.Itoa(f.Year))
	}
	f.searchText = name.Search(strings.Join(words, " "))
	fs.all = append(fs.all, f)
}

// decisionFinding returns the search result for a decision. It holds the
// decision's text or, if the decision was made by a vote, the subject and
// winners of that vote.
func decisionFinding(m *meeting.Meeting, d *meeting.Decision) Finding {
	f := Finding{Kind: FoundDecision, ID: d.ID, Name: d.Text, Outcome: statusIf(d.Struck != "", StruckOut, InForce)}
	if r := m.Round(d.Round); r != nil {
		won := r.Verdict.Elected
		if e := m.Election(r.Election); e != nil && d.Whole && d.Struck == "" {
			won = meeting.Names(m.Winners(e))
		}
		if s := r.Settlement; d.Settles && s != nil { // a voided round has no Settlement
			won = s.Names
		}
		if r.RatesEveryCandidate() {
			won = nil
		}
		f.Name, f.About = r.Subject, strings.Join(won, "; ")
	}
	if h := m.Heads; d.Heads && h != nil && h.ID == d.ID {
		f.Name = h.Head.String()
	}
	return f
}

// addPeopleFindings adds a search result for every named attendee and
// representative. It also adds one for every guest and officer, even those
// known only by their office.
func addPeopleFindings(m *meeting.Meeting, fs *list) {
	for _, u := range m.Units {
		if p := u.Attendee(); p.Name != "" && p.Name != u.Name { // a member who is a person is already listed
			fs.add(Finding{Kind: FoundPerson, ID: u.ID, Name: p.String(), About: u.Name, Outcome: Represents})
		}
		if p := u.Representative; p.Name != "" && p != u.Attendee() {
			fs.add(Finding{Kind: FoundPerson, ID: u.ID, Name: p.String(), About: u.Name, Outcome: Replaced})
		}
	}
	for _, o := range m.Officers {
		fs.add(Finding{Kind: FoundPerson, ID: o.ID, Name: o.Person.String(), Outcome: meeting.Outcome(o.Role)})
	}
	for _, g := range m.Guests {
		fs.add(Finding{Kind: FoundPerson, ID: g.ID, Name: g.Person.String(), Outcome: Invited})
	}
}

// statusIf returns yes if cond is true, and otherwise no.
func statusIf(cond bool, yes, no meeting.Outcome) meeting.Outcome {
	if cond {
		return yes
	}
	return no
}
