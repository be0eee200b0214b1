package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// secretaryTitle is the standard English title of the officer who takes the minutes.
const secretaryTitle = "Secretary"

// clerkTitle returns the office, such as "Town Clerk", that replaces [secretaryTitle] in the program's
// own words. It returns "" unless a clerk takes the minutes of a meeting in English.
func (w *Writer) clerkTitle() string {
	at := slices.IndexFunc(w.M.Officers, func(o meeting.Officer) bool { return o.Role == meeting.Secretary })
	if at < 0 || w.IsVietnamese() {
		return ""
	}

	offices := w.M.Officers[at].Person.Office
	if offices == "" {
		offices = cmp.Or(w.M.LookUpParticipant(w.M.Officers[at].Person).Office, w.typedSecretaryLabel())
	}
	for office := range strings.SplitSeq(offices, ",") {
		words := strings.Fields(name.Search(office))
		isPlain := !strings.ContainsAny(office, "%{") // it becomes part of templates
		if slices.Contains(words, "clerk") && !slices.Contains(words, "secretary") && isPlain {
			return UpperFirst(strings.TrimSpace(office))
		}
	}
	return ""
}

// secretaryLabel returns the phrase with the given key, which calls whoever takes the minutes the Secretary.
// If another member holds that office, it returns otherwise instead.
func (w *Writer) secretaryLabel(key, otherwise string) string {
	label, takers := w.Phrase(key), w.M.With(meeting.Secretary)
	isChosen := w.HasCustomPhrase(key) || w.typedSecretaryLabel() == secretaryTitle
	if label != secretaryTitle || len(takers) == 0 || isChosen {
		return label
	}

	var holders []string
	for _, u := range w.M.Units {
		if w.Settings.Persons && holdsSecretaryOffice(u.Representative.Office) {
			holders = append(holders, name.Fold(u.Name))
		}
	}
	isHolder := func(o meeting.Officer) bool { return slices.Contains(holders, name.Fold(o.Person.Name)) }
	if holders == nil || slices.ContainsFunc(takers, isHolder) {
		return label
	}
	return otherwise
}

// holdsSecretaryOffice reports whether offices make a person the Secretary, as "Hon. Secretary" and
// "Secretary/Treasurer" do, but "Social Secretary" does not.
func holdsSecretaryOffice(offices string) bool {
	qualifiers := strings.Fields("hon honorary company corporate general board club treasurer and")
	return slices.ContainsFunc(strings.Split(offices, ","), func(office string) bool {
		words := strings.Fields(name.Search(office))
		at := slices.Index(words, "secretary")
		return at == 0 || (at > 0 && slices.Contains(qualifiers, words[at-1]))
	})
}

// MinuteTakerLabel returns the label of the line that names whoever takes the minutes.
func (w *Writer) MinuteTakerLabel() string {
	return w.secretaryLabel("minutes.secretaries", "Minutes taken by")
}

// typedSecretaryLabel returns the label of a typed line such as "Clerk: Ann Lee", or "" if there is none.
func (w *Writer) typedSecretaryLabel() string {
	if !w.M.HasOpenAgenda() {
		return ""
	}

	for _, key := range w.M.EditedEntryKeys() {
		if lines := w.M.Wording(key).Lines; key.Detail() == meeting.SecretaryDetail && len(lines) > 0 {
			label, _, _ := strings.Cut(lines[0], ":")
			return strings.Trim(label, "*_-+ ")
		}
	}
	return ""
}

// withClerk returns a standard template with the clerk's office, if any, in place of [secretaryTitle].
func (s Formatter) withClerk(template string) string {
	if s.clerk == "" {
		return template
	}
	return termReplacer{{Old: secretaryTitle, New: s.clerk}}.apply(template)
}

// LeadOf returns the name or office of the person responsible for an item. An officer whom the
// meeting type proposed has the organisation's term, or the office of a clerk who takes the minutes.
func (w *Writer) LeadOf(it *meeting.Item) string {
	lead := name.Normalize(w.M.LeadOf(it))
	own := w.ForResults().WithTerms(lead)
	if own == secretaryTitle {
		own = w.withClerk(own)
	}
	if own == lead {
		return lead
	}

	footing := w.M.Footing(meeting.DefaultAgenda, it.ID)
	if footing == meeting.OnlyProposed || footing == meeting.ReliedOn {
		return own
	}
	return lead
}
