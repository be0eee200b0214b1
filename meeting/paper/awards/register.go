package awards

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Register returns the list of registrations for each award, with those found
// ineligible and why (Danh sách đăng ký thi đua). It returns nil if nobody
// registered. No regulation prescribes this form.
func Register(m *meeting.Meeting) []document.Document {
	if len(m.Register) == 0 {
		return nil
	}

	w := newWriter(m)
	t := w.NumberedTable(3,
		document.Column{Title: w.NamesColumnTitle(registrantNoun(m.Register)), Width: 18},
		w.Column(lang.Text{"Danh hiệu đăng ký", "Entered for"}, 13),
		w.Column(lang.Text{"Kết quả xét", "Result"}, 11),
		w.Column(lang.Text{"Lý do không đủ điều kiện", "Why not eligible"}, 13),
	)
	for _, election := range m.Elections {
		for _, r := range m.Registrations(election.ID) {
			status, reason := w.Localise(lang.Text{"Đủ điều kiện", "Eligible"}), ""
			if r.Struck {
				status = w.Localise(lang.Text{"Không đủ điều kiện", "Not eligible"})
				reason = prose.UpperFirst(prose.AsClause(name.Normalize(r.Reason)))
			}
			prose.AddNumberedRow(&t, m.RegisteredName(r), election.OnPaper(), status, reason)
		}
	}
	w.WriteBlocks(prose.WithoutEmptyColumns(t))

	for _, election := range m.Elections {
		w.WriteRegistrationTotals(election)
	}
	w.WriteOverallRegistrationTotals()

	d := w.NewDocument(w.Phrase("names.register"))
	d.Subject = w.SubjectLinesForYear(m.Info.Year)
	d.Signatures = []document.Signature{w.SecretarySignature(), w.HeadSignature()}
	d.Landscape = true
	return []document.Document{d}
}

// registrantNoun returns the noun for those who registered for an award. It is
// "members", unless a registration names someone in particular. The noun then
// covers both organisations and individuals.
func registrantNoun(registrations []*meeting.Registration) lang.Text {
	if slices.ContainsFunc(registrations, func(r *meeting.Registration) bool { return r.Name != "" }) {
		return prose.MixedNoun
	}
	return prose.MembersNoun
}

// describeIneligibility lists the reasons for ineligible registrations with
// their counts, in the form "incomplete file: 10; late report: 6". A single
// reason has no count.
func (w *Writer) describeIneligibility(f meeting.Funnel) string {
	var parts []string
	for _, r := range f.Reasons {
		reason := prose.AsClause(name.Normalize(r.Reason))
		if len(f.Reasons) > 1 {
			reason += ": " + w.FormatCount(len(r.Struck))
		}
		parts = append(parts, reason)
	}
	return prose.JoinSemicolons(parts)
}

// WriteRegistrationTotals writes how many registered for e, how many were
// ineligible and why, and how many remain.
func (w *Writer) WriteRegistrationTotals(e *meeting.Election) {
	f := w.M.Funnel(e.ID)
	if f.Registered == 0 {
		return
	}
	var registrants []meeting.Candidate
	for _, r := range w.M.Registrations(e.ID) {
		c := meeting.Candidate{Name: r.Name}
		if r.Name == "" { // a named registrant only belongs to the member
			c.Unit = r.Unit
		}
		registrants = append(registrants, c)
	}
	award, noun := e.OnPaper(), w.terms.ChooseCandidateNoun(e, registrants...)
	if f.Struck == 0 {
		w.WritePhrase("minutes.registered", "danh hiệu", award, "số", w.FormatCount(f.Registered), "loại", noun)
		return
	}
	w.WritePhrase("minutes.registered-struck",
		"danh hiệu", award, "số", w.FormatCount(f.Registered), "loại", noun,
		"số không đủ", w.FormatCount(f.Struck), "lý do", w.describeIneligibility(f),
		"số còn lại", w.FormatCount(f.Remaining))
}

// WriteOverallRegistrationTotals writes the registration totals of all awards
// together, if more than one has registrations.
func (w *Writer) WriteOverallRegistrationTotals() {
	titles := 0
	for _, e := range w.M.Elections {
		if w.M.Funnel(e.ID).Registered > 0 {
			titles++
		}
	}
	switch f := w.M.WholeFunnel(); {
	case titles <= 1:
	case f.Struck == 0 && w.IsVietnamese() && w.M.Phrases["minutes.registered-all"] == "":
		w.WriteParagraphf("Tính chung %s danh hiệu: có %s lượt đăng ký, đều đủ điều kiện.", w.FormatCount(titles),
			w.FormatCount(f.Registered))
	default:
		w.WritePhrase("minutes.registered-all",
			"số danh hiệu", w.FormatCount(titles), "số", w.FormatCount(f.Registered),
			"số không đủ", w.FormatCount(f.Struck), "số còn lại", w.FormatCount(f.Remaining))
	}
}
