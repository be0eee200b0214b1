package newmeeting

import (
	"encoding/json"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// LegacyDraftKey is the setting in which versions with a step-by-step wizard
// saved an unfinished new meeting. This file can be deleted once none of them
// is in use.
const LegacyDraftKey = "new-meeting"

// earlier is what was typed in those steps, by step and field; nil where it was as proposed.
type earlier [][]*string

const (
	earlierKind = iota
	earlierPlace
	earlierMembers
	earlierPeople
	earlierAgenda
	earlierTitles
	earlierPapers
	earlierSteps
)

// FromLegacyDraft returns the plan for the unfinished meeting in saved, the
// value of [LegacyDraftKey]. It reports whether saved contains one.
func FromLegacyDraft(c *ui.Context, saved []byte, own []meeting.Template) (b Plan, there bool) {
	var kept struct {
		Typed earlier `json:"typed"`
		Lang  string  `json:"lang"`
	}
	if json.Unmarshal(saved, &kept) != nil || len(kept.Typed) != earlierSteps {
		return b, false
	}
	e := kept.Typed.laid()
	begun, _ := lang.Parse(kept.Lang)
	kinds := meeting.TemplatesIn(begun, own, c.Now)
	if language := e.said(earlierKind, 1); language != "" {
		kinds = meeting.TemplatesOf(meeting.Language(language), own)
	}
	now := c.Now
	if zone, err := setup.ParseZone(e.said(earlierKind, 3), now); err == nil && e.said(earlierKind, 3) != "" {
		now = now.In(zone)
	}
	b = FromTemplate(meeting.TemplateOf(e.said(earlierKind, 0), kinds), nil, now, c.NewID)
	proposed := b.Setup
	b.Setup = func(body string, year int) meeting.Setup { return e.into(c, proposed(body, year)) }
	b.Organisation = e.said(earlierPlace, 1)
	b.Year, _ = setup.ParseYear(e.said(earlierKind, 2))
	topics := map[meeting.Topic]int{
		meeting.AskMembers: earlierMembers,
		meeting.AskPeople:  earlierPeople,
		meeting.AskAgenda:  earlierAgenda,
		meeting.AskBallots: earlierTitles,
		meeting.AskPapers:  earlierPapers,
	}
	b.PendingTopics = slices.DeleteFunc(b.PendingTopics, func(t meeting.Topic) bool { return e[topics[t]] != nil })
	if typed := e.said(earlierMembers, 0); typed != "" {
		b.PendingTopics = append(b.PendingTopics, meeting.AskMembers) // whose list is there still
		b.Then = ui.SaveDraft{Key: ui.MembersDraftKey, Value: typed}
	}
	return b, true
}

// laid has the fields where the last of those versions had them.
func (e earlier) laid() earlier {
	kind := e[earlierKind]
	if len(kind) == 2 { // kind and year were all
		kind = []*string{kind[0], nil, kind[1], nil}
	}
	if len(kind) == 4 && (kind[0] != nil && slices.Contains(meeting.Languages(), meeting.Language(*kind[0])) ||
		kind[1] != nil && !slices.Contains(meeting.Languages(), meeting.Language(*kind[1]))) { // the language was asked for first
		kind[0], kind[1] = kind[1], kind[0]
	}
	e[earlierKind] = kind
	superior := []*string{nil}
	if len(e[earlierPapers]) == 10 { // it was asked for with the papers
		superior, e[earlierPapers] = e[earlierPapers][:1], e[earlierPapers][1:]
	}
	if len(e[earlierPlace]) == 5 {
		e[earlierPlace] = slices.Insert(e[earlierPlace], 2, superior...)
	}
	return e
}

func (e earlier) said(step, field int) string {
	if field >= len(e[step]) || e[step][field] == nil {
		return ""
	}
	return *e[step][field]
}

// into puts what was typed in the place of what is proposed. What cannot be read is asked for again.
func (e earlier) into(c *ui.Context, s meeting.Setup) meeting.Setup {
	answer := func(step int, labels ...lang.Text) {
		for _, q := range setup.DetailQuestions(widget.Frame{}, s.Info, c.Now) {
			info := s.Info
			if at := slices.Index(labels, q.Label); at >= 0 && e.said(step, at) != "" && q.Parse(e.said(step, at), &info) == nil {
				s.Info = info
			}
		}
	}
	answer(earlierPlace, text.NewTitleLabel, lang.Text{}, text.NewSuperior, text.NewStart, text.NewPlace, text.NewCity)
	answer(earlierPapers, text.NewAgency, text.NewSymbol, text.NewQuorum, text.NewHeadTerm, text.NewDeputyTerm,
		text.NewReceivers, text.NewPledge,
		text.Addressee, text.SignsBy)
	for field, role := range []meeting.Role{meeting.Chair, meeting.Secretary, meeting.HeadTeller} {
		for _, line := range ui.NonBlankLines(e.said(earlierPeople, field)) {
			s.Officers = append(s.Officers, meeting.Officer{
				ID: c.NewID(), Role: role, Person: roster.Person(ui.ListPrefix().ReplaceAllString(line, "")),
			})
			if role == meeting.HeadTeller {
				role = meeting.Teller
			}
		}
	}
	for _, line := range ui.NonBlankLines(e.said(earlierPeople, 3)) {
		s.Guests = append(s.Guests,
			meeting.Guest{ID: c.NewID(), Person: roster.Person(ui.ListPrefix().ReplaceAllString(line, ""))})
	}
	known := make([]*meeting.Item, len(s.Items))
	for i, item := range s.Items {
		known[i] = &meeting.Item{NewItem: item}
	}
	if items, err := agenda.Parse(ui.NonBlankLines(e.said(earlierAgenda, 0)), known, c.NewID); err == nil && len(items) > 0 {
		s.Items = items
	}
	rules := nominations.ProfilesForLanguage(s.Info.Locale.Lang(), c.Profiles())
	for i := range len(e[earlierTitles]) / 3 {
		if i == len(s.Titles) {
			s.Titles = append(s.Titles,
				meeting.NewTitle{ID: c.NewID(), Rule: meeting.ElectionRule(s.Info.Locale.Language).Rule})
		}
		t := &s.Titles[i]
		if called := e.said(earlierTitles, 3*i); called != "" {
			t.Name = called
		}
		if at := slices.IndexFunc(rules, func(p meeting.Profile) bool { return p.Name == e.said(earlierTitles, 3*i+2) }); at >= 0 {
			*t = rules[at].On(*t)
		}
		if n, err := strconv.Atoi(e.said(earlierTitles, 3*i+1)); err == nil {
			t.Rule = nominations.WithQuota(t.Rule, n)
		}
	}
	s.Titles = slices.DeleteFunc(s.Titles, func(t meeting.NewTitle) bool { return t.Name == "" })
	return s
}
