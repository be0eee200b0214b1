package paper_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/votes"
)

// meetingsInSession returns a constructor for each sort of meeting whose documents word a decision
// differently. Each meeting has a quorum, and an item that is running.
func meetingsInSession() map[string]func(*testing.T) *papertest.Meeting {
	club := func(l meeting.Language) func(*testing.T) *papertest.Meeting {
		return func(t *testing.T) *papertest.Meeting {
			h := papertest.NewClub(t, func(s *meeting.Setup) { s.Info.Locale.Language = l })
			present := []meeting.ID{"k", "l", "a", "b", "c", "m"}
			return h.At(19, 30, meeting.UnitsMarked{Units: present, Status: meeting.Present},
				meeting.ItemBegun{Item: "accounts"})
		}
	}
	return map[string]func(*testing.T) *papertest.Meeting{
		"British": club(meeting.Britain), "American": club(meeting.America), "staff": papertest.NewStaffMeeting,
		"conference": func(t *testing.T) *papertest.Meeting {
			return papertest.NewMeeting(t).CallRoll().Now(meeting.ItemBegun{Item: "talk"})
		},
		"congress": func(t *testing.T) *papertest.Meeting {
			return papertest.NewCongress(t, "đại hội").Now(meeting.MotionLeft{Round: "m4", State: meeting.Dropped})
		},
	}
}

// printedDocuments returns the text of each type of document that m has, in lower case.
func printedDocuments(m *meeting.Meeting) map[string]string {
	texts := map[string]string{}
	for _, k := range paper.Kinds() {
		for _, d := range k.Build(m) {
			texts[k.Name] += strings.ToLower(papertest.DumpDocument(d))
		}
	}
	return texts
}

func move(id meeting.ID, words string) meeting.RoundOpened {
	return meeting.RoundOpened{ID: id, Question: words, Rule: new(meeting.MotionRule())}
}

func decide(id meeting.ID, word meeting.ResultWord, words string) meeting.ResultStated {
	return meeting.ResultStated{Round: id, Word: word, Words: words}
}

func TestDecisionText_HasHerWordsInEveryDocument(t *testing.T) {
	motions := []string{
		"That the boathouse be let", "Shall the boathouse be let?", "Let the boathouse.",
		"That the club:\n1. let the boathouse\n2. sell the oars", "That (a) the boathouse be let; (b) the oars be sold",
	}
	for sort, open := range meetingsInSession() {
		t.Run(sort, func(t *testing.T) {
			rapid.Check(t, func(rt *rapid.T) {
				h, hers := open(t), []string{"subject to a survey"}
				h.Now(move("x", rapid.SampledFrom(motions).Draw(rt, "motion")))
				if rapid.Bool().Draw(rt, "amended") {
					amendment := move("y", "To spare the slipway")
					amendment.Amends, hers = "x", append(hers, "spare the slipway", "if the harbour agrees")
					h.Now(amendment, decide("y", meeting.WordCarried, "accepted if the harbour agrees"))
				}
				word := rapid.SampledFrom([]meeting.ResultWord{meeting.WordCarried, meeting.WordLost}).Draw(rt, "word")
				end := rapid.SampledFrom([]string{"", "."}).Draw(rt, "end")
				h.Now(decide("x", word, "settled subject to a survey"+end))
				quoting := []string{"minutes", "full-record", "reading", "extract", "conclusions"}
				if word == meeting.WordCarried {
					h.Now(meeting.TaskGiven{ID: "task", Decision: "x", Owner: "Dung"})
					quoting = append(quoting, "news", "follow-ups")
				}
				if rapid.Bool().Draw(rt, "signed") {
					h.Now(meeting.Closed{Draft: true}).Now(paper.Sign(h.M)...)
				}
				printed := printedDocuments(h.M)
				for _, k := range paper.Kinds() {
					kind, text := k.Name, printed[k.Name]
					quotes := slices.Contains(quoting, kind) || strings.Contains(text, "boathouse")
					for _, words := range hers {
						if quotes && !strings.Contains(text, words) {
							rt.Fatalf("the %s lacks %q:\n%s", kind, words, text)
						}
					}
				}
			})
		})
	}
}

func TestDecisionText_QualifiesMotion(t *testing.T) {
	h := meetingsInSession()["British"](t)
	amendment := move("y", "To add “for a year”")
	amendment.Amends = "z"
	h.Now(move("w", "That the oars be sold"), decide("w", meeting.WordLost, "fell for want of support"),
		move("x", "That the lease be signed."), decide("x", meeting.WordCarried, "Agreed subject to a survey"),
		meeting.TaskGiven{ID: "task", Decision: "x", Owner: "Member A"},
		move("z", "That the shed be let"), amendment, decide("y", meeting.WordCarried, ""),
		decide("z", meeting.WordCarried, ""))
	for id, want := range map[meeting.ID]string{
		"w": "MOTION: That the oars be sold. Lost. (Fell for want of support.)",
		"x": "RESOLVED: That the lease be signed. (Agreed subject to a survey.)",
		"z": "RESOLVED: That the shed be let. (As amended: To add “for a year”.)",
	} {
		if got := votes.DecisionText(h.M, h.M.Decision(id)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := h.M.Task("x").Text; got != "That the lease be signed (Agreed subject to a survey)" {
		t.Errorf("the action is %q", got)
	}
}
