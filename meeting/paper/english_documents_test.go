package paper_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
)

func TestKinds_EnglishGolden(t *testing.T) {
	t.Parallel()
	h := papertest.ClosedFederation(t)
	for _, k := range paper.Kinds() {
		docs := k.Build(h.M)
		if len(docs) == 0 && !slices.Contains(
			[]paper.Lack{paper.NoDraft, paper.NoCongress, paper.NoClosedSession, paper.NoWeights}, k.Lack) {
			t.Errorf("there is no %s", k.Name)
		}
		for _, d := range docs {
			papertest.CheckGolden(t, fmt.Sprintf("english/%s", d.File), d)
		}
	}
	h.ReplayAsAmerican()
}

func TestMinutes_ActionOwnersKeepAsterisks(t *testing.T) {
	m := papertest.FederationInSession(t).At(9, 0, meeting.ActionGiven{
		ID: "x", Text: "Send *all* of\n- the accounts", Owner: "*a*", Due: "*c*",
		With: "*b*",
	}).M
	var got string
	for _, b := range paper.Minutes(m).Body {
		if item, ok := b.(document.Item); ok {
			got += document.RunsText(item.Runs)
		}
	}
	if want := "*a*: Send all of (with *b*; due: *c*)"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
