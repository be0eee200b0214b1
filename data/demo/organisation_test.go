package demo

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// Documents use the organisation's own term for itself. If a Khối (bloc) holds
// the conference, neither its documents nor next year's say Cụm (cluster).
func TestDocuments_UseOrganisationTerm(t *testing.T) {
	events, err := Finished()
	if err != nil {
		t.Fatal(err)
	}
	toKhoi := strings.NewReplacer("Cụm", "Khối", "CTĐ", "KTĐ")
	m := &meeting.Meeting{}
	for _, e := range events {
		e.Body = []byte(toKhoi.Replace(string(e.Body)))
		b, err := meeting.DecodeBody(e)
		if err != nil {
			t.Fatal(err)
		}
		if e, err = m.Decide(b, e.At, e.Occurred, e.Seat); err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	n := 0
	bodies, err := fixture.NextMeeting(m, func() meeting.ID { n++; return meeting.ID("next-" + strconv.Itoa(n)) })
	if err != nil {
		t.Fatal(err)
	}
	begun, err := meeting.Begin(bodies, m.Head().At, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	next, err := meeting.Fold(begun)
	if err != nil {
		t.Fatal(err)
	}

	cum := regexp.MustCompile(`(?i)(^|[^\pL])cụm([^\pL]|$)|CTĐ`)
	for _, k := range paper.Kinds() {
		documents := k.Build(m)
		// The demo has no registrations, weighted votes or closed session, its
		// minutes are signed, and it is not a congress.
		lacking := []string{
			"register", paper.ConfidentialKind, "draft", "resolution", "delegates", "registration", "cards", "proxy",
		}
		if len(documents) == 0 && !slices.Contains(lacking, k.Name) {
			t.Errorf("there is no %s", k.Name)
		}
		for _, d := range append(documents, k.Build(next)...) {
			for line := range strings.SplitSeq(export.Text(d), "\n") {
				if cum.MatchString(line) {
					t.Errorf("%s: %s", k.Name, line)
				}
			}
		}
	}
}
