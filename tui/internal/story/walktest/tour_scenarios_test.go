package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// tourScenarios returns the states that together lead to the forms and pickers. The tour tries each
// command only in the first state that has it, so the fullest states come first.
func tourScenarios(t *testing.T) []scenario {
	all := []scenario{
		{name: "conference-full", events: fullConference(), steps: 8},
		{name: "conference-planned", events: story.WithScores(story.Created(5)), steps: 6},
		{name: "no-members", events: story.Created(0), steps: 2},
		typedAhead("f5", "That it be mended", "f4"),
	}
	for _, sc := range scenarios() {
		if !sc.mirrored {
			sc.steps = 3
			all = append(all, sc)
		}
	}

	for _, sc := range story.Scenarios() {
		if slices.Contains(strings.Fields("roster-new attendance-pick guests register decisions directives"), sc.Name) {
			all = append(all, scenario{name: sc.Name, events: sc.Events, keys: sc.Keys})
		}
	}
	return slices.Concat(all, startScreenScenarios(), voteScenarios(t))
}

// inEnglish returns a scenario whose screens are in English.
func inEnglish(name string, events []meeting.Body, keys ...string) scenario {
	return scenario{name: name, lang: lang.English, events: events, keys: keys}
}

// fullConference returns a running conference that has a row in every list.
func fullConference() []meeting.Body {
	events := story.WithSetup(story.WithScores(story.SpeakersQueued()), func(s *meeting.Setup) {
		s.Items = append(s.Items,
			meeting.NewItem{ID: "directions", Name: "Phát biểu chỉ đạo", Type: meeting.Directing},
			meeting.NewItem{ID: "heads", Name: "Cụm trưởng năm sau", Type: meeting.NewHeads})
	})
	guest := meeting.Guest{ID: "guest", Person: meeting.Person{Name: "Lê Thị Mây"}}
	return append(events,
		meeting.GuestAdded{Guest: guest},
		meeting.DecisionMade{ID: "d1", Text: "Mua bàn"},
		meeting.ActionGiven{ID: "a1", Text: "Gửi báo cáo"},
		meeting.Nominated{Election: story.MinistryAward, ID: "x1", Name: "Phòng Mây"},
		meeting.CeremonyPrepared{Directions: []string{"Gửi hồ sơ"}},
	)
}

// startScreenScenarios returns the states before a meeting exists.
func startScreenScenarios() []scenario {
	const (
		agenda  = "1. Welcome\n2. Election of the Treasurer\n3. To approve the accounts"
		undated = "Kite Club\nTime: 7.30 pm\n1. Minutes of 5 May\n2. Drains\n3. Close"
	)
	return []scenario{
		{name: "home"},
		{name: "home-years", events: story.ThreeYears()},
		{name: "new-council", keys: []string{"+", "hoi dong thi dua", "enter", "f4"}},
		{name: "new-conference", keys: []string{"+", "enter", "f4"}},
		inEnglish("new-annual", nil, "+", "annual", "enter", "f4"),
		inEnglish("new-own-agenda", nil, "+", "board", "enter", agenda, "f4"),
		inEnglish("new-with-time", nil, "+", "enter", undated, "f4"),
	}
}

// voteScenarios returns votes by each method, on their screen.
func voteScenarios(t *testing.T) []scenario {
	election := func(method meeting.Method, seats int) []meeting.Body {
		return append(story.WithRule(func(r *meeting.Rule) { r.Method, r.Quota, r.Marks = method, seats, seats }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward})
	}
	owners := func(method meeting.Method) []meeting.Body {
		return append(storytest.FiveOwners(meeting.Britain, tally.Agree), storytest.RoofMotion(method, true))
	}
	issued := meeting.PapersIssued{Round: "r1", Issued: 5}
	counted, motion := countedElection(), countedMotion()

	all := []scenario{
		{name: "hands", events: election(meeting.ShowOfHands, 2)},
		{name: "rivals", events: election(meeting.ShowOfHands, 1)},
		{name: "totals", events: append(election(meeting.SecretTotals, 2), issued)},
		{name: "roll-call", events: election(meeting.RollCallVote, 1)},
		{name: "counted", events: counted},
		{name: "declared", events: storytest.Declared(t, counted)},
		{name: "tied", events: storytest.Declared(t, story.Tied(t))},
		{name: "combined", events: storytest.CouncilOfNine()},
		inEnglish("owners-papers", owners(meeting.SecretPapers)),
		inEnglish("owners-totals", owners(meeting.SecretTotals)),
		inEnglish("owners-poll", owners(meeting.RollCallVote)),
		inEnglish("motion-counted", motion),
		inEnglish("motion-declared", storytest.Declared(t, motion)),
	}
	for i := range all {
		all[i].keys, all[i].steps = []string{story.Show(ui.VoteScreen), "enter"}, 3
	}
	return all
}
