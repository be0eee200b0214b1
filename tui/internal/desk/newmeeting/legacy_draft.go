package newmeeting

import (
	"encoding/json"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/agendaimport"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// LegacyDraftKey is the key of the setting in which older versions of the
// program saved the answers to their new-meeting wizard. This source file can
// be deleted once none of those versions is in use.
const LegacyDraftKey = "new-meeting"

// wizardAnswers holds the text typed into the old wizard, indexed by step and
// field. An element is nil if the user kept the default.
type wizardAnswers [][]*string

// The steps of the old wizard, in order.
const (
	typeStep = iota
	placeStep
	membersStep
	peopleStep
	agendaStep
	electionsStep
	documentsStep
	stepCount
)

// FromLegacyDraft returns the plan for a meeting that the user began to create
// in the wizard of an older version. It reads the value of the setting
// [LegacyDraftKey], and reports whether that contains such a meeting.
func FromLegacyDraft(c *ui.Context, saved []byte, own []meeting.Template) (plan Plan, ok bool) {
	var draft struct {
		Typed wizardAnswers `json:"typed"`
		Lang  string        `json:"lang"`
	}
	if json.Unmarshal(saved, &draft) != nil || len(draft.Typed) != stepCount {
		return plan, false
	}

	answers := draft.Typed.migrateLayout()
	uiLang, _ := lang.Parse(draft.Lang)
	templates := meeting.TemplatesIn(uiLang, own, c.Now)
	if language := answers.answer(typeStep, 1); language != "" {
		templates = meeting.TemplatesOf(meeting.Language(language), own)
	}

	now := c.Now
	if zone, err := setup.ParseZone(answers.answer(typeStep, 3), now); err == nil && answers.answer(typeStep, 3) != "" {
		now = now.In(zone)
	}

	plan = FromTemplate(meeting.TemplateOf(answers.answer(typeStep, 0), templates), nil, now, c.NewID)
	proposed := plan.Setup
	plan.agenda = &agendaimport.Import{} // the draft has its own agenda
	plan.Setup = func(organisation string, year int) meeting.Setup {
		return answers.applyTo(c, proposed(organisation, year))
	}

	plan.Organisation = answers.answer(placeStep, 1)
	plan.Year, _ = setup.ParseYear(answers.answer(typeStep, 2))
	if typed := answers.answer(membersStep, 0); typed != "" {
		plan.Then = ui.SaveDraft{Key: ui.MembersDraftKey, Value: typed}
	}
	return plan, true
}

// migrateLayout moves the answers saved by older versions of the wizard to the
// positions that its last version used. It modifies and returns e.
func (e wizardAnswers) migrateLayout() wizardAnswers {
	fields := e[typeStep]
	if len(fields) == 2 { // only the meeting type and the year were asked for
		fields = []*string{fields[0], nil, fields[1], nil}
	}
	if len(fields) == 4 && isLanguageFirst(fields[0], fields[1]) {
		fields[0], fields[1] = fields[1], fields[0]
	}
	e[typeStep] = fields
	superior := []*string{nil}
	if len(e[documentsStep]) == 10 { // the parent organisation was asked for in this step
		superior, e[documentsStep] = e[documentsStep][:1], e[documentsStep][1:]
	}
	if len(e[placeStep]) == 5 {
		e[placeStep] = slices.Insert(e[placeStep], 2, superior...)
	}
	return e
}

// isLanguageFirst reports whether the first two answers of the first step come
// from a version that asked for the language before the meeting type.
func isLanguageFirst(first, second *string) bool {
	isLanguage := func(s string) bool { return slices.Contains(meeting.Languages(), meeting.Language(s)) }
	if first != nil && isLanguage(*first) {
		return true
	}
	return second != nil && !isLanguage(*second)
}

// answer returns the text typed into a field of a step, or "" if there is none.
func (e wizardAnswers) answer(step, field int) string {
	if field >= len(e[step]) || e[step][field] == nil {
		return ""
	}
	return *e[step][field]
}

// applyTo returns s with its defaults replaced by the typed answers. It ignores
// answers that do not parse, which the user then has to enter again.
func (e wizardAnswers) applyTo(c *ui.Context, s meeting.Setup) meeting.Setup {
	e.applyDetails(c, &s, placeStep,
		text.HeadingField, text.NoField, text.SuperiorField, text.StartField, text.PlaceField, text.CityField)
	e.applyDetails(c, &s, documentsStep,
		text.AgencyField, text.SymbolField, text.QuorumField, text.HeadTermField, text.DeputyTermField,
		text.RecipientsField, text.PledgeField, text.AddresseeField, text.AuthorityField)
	e.applyPeople(c, &s)
	e.applyAgenda(c, &s)
	e.applyElections(c, &s)
	return s
}

// applyDetails stores the answers from one step of the old wizard in s.Info.
// The IDs name the step's fields in order, and NoField skips a field.
func (e wizardAnswers) applyDetails(c *ui.Context, s *meeting.Setup, step int, ids ...text.FieldID) {
	for _, q := range setup.DetailQuestions(widget.Frame{}, s.Info, c.Now) {
		field := slices.Index(ids, q.ID)
		if field < 0 || q.ID == text.NoField || e.answer(step, field) == "" {
			continue
		}
		info := s.Info
		if q.Parse(e.answer(step, field), &info) == nil {
			s.Info = info
		}
	}
}

// applyPeople adds the typed officers and guests to s. The first teller becomes
// the head teller.
func (e wizardAnswers) applyPeople(c *ui.Context, s *meeting.Setup) {
	for field, role := range []meeting.Role{meeting.Chair, meeting.Secretary, meeting.HeadTeller} {
		for _, line := range ui.NonBlankLines(e.answer(peopleStep, field)) {
			s.Officers = append(s.Officers, meeting.Officer{
				ID: c.NewID(), Role: role, Person: roster.Person(ui.TrimListMarker(line)),
			})
			if role == meeting.HeadTeller {
				role = meeting.Teller
			}
		}
	}
	for _, line := range ui.NonBlankLines(e.answer(peopleStep, 3)) {
		s.Guests = append(s.Guests,
			meeting.Guest{ID: c.NewID(), Person: roster.Person(ui.TrimListMarker(line))})
	}
}

// applyAgenda replaces the agenda of s with the typed one, if that is valid and
// not empty.
func (e wizardAnswers) applyAgenda(c *ui.Context, s *meeting.Setup) {
	known := slice.Map(s.Items, func(item meeting.NewItem) *meeting.Item { return &meeting.Item{NewItem: item} })
	items, err := agendaimport.ParseLegacyDraft(ui.NonBlankLines(e.answer(agendaStep, 0)), known, c.NewID)
	if err == nil && len(items) > 0 {
		s.Items = items
	}
}

// applyElections updates and extends the elections of s. Each has three
// answers: its name, seats and voting rule. Elections without a name are
// dropped.
func (e wizardAnswers) applyElections(c *ui.Context, s *meeting.Setup) {
	rules := nominations.VotingRulesForLanguage(s.Info.Locale.Lang(), c.NamedRules())
	for i := range len(e[electionsStep]) / 3 {
		if i == len(s.Elections) {
			s.Elections = append(s.Elections,
				meeting.NewElection{ID: c.NewID(), Rule: meeting.ElectionRule(s.Info.Locale.Language).Rule})
		}
		t := &s.Elections[i]
		if name := e.answer(electionsStep, 3*i); name != "" {
			t.Name = name
		}
		ruleName := e.answer(electionsStep, 3*i+2)
		if at := slices.IndexFunc(rules, func(p meeting.NamedRule) bool { return p.Name == ruleName }); at >= 0 {
			*t = rules[at].On(*t)
		}
		if n, err := strconv.Atoi(e.answer(electionsStep, 3*i+1)); err == nil {
			t.Rule = t.Rule.WithSeats(n)
		}
	}
	s.Elections = slices.DeleteFunc(s.Elections, func(t meeting.NewElection) bool { return t.Name == "" })
}
