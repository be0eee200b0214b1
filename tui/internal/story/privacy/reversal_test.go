package privacy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/search"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func moved(id meeting.ID, words string) meeting.RoundOpened {
	return meeting.RoundOpened{ID: id, Question: words, Rule: story.HandsRule()}
}

func carried(id meeting.ID) meeting.Body {
	return meeting.ResultStated{Round: id, Word: meeting.WordCarried}
}

// afterResolution returns a meeting that carried the motion "r1" under its fourth item and assigned
// it, and then recorded the given events under its fifth item.
func afterResolution(t *testing.T, l meeting.Language, words string, then ...meeting.Body) *meeting.Meeting {
	t.Helper()
	bodies := story.Begun(5, 5)
	created := bodies[0].(meeting.Created)
	created.Info.Locale.Language = l
	bodies[0] = created
	bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(4)}, moved("r1", words), carried("r1"),
		meeting.TaskGiven{ID: "t1", Decision: "r1", Owner: "Lan"}, meeting.ItemBegun{Item: story.ItemID(5)})
	return story.Open(t, append(bodies, then...)).M()
}

// publicOutputs returns everything that the public can read of m, by name.
func publicOutputs(t *testing.T, m *meeting.Meeting) map[string]string {
	t.Helper()
	var data strings.Builder
	ids := 0
	next, err := fixture.NextMeeting(m, func() meeting.ID { ids++; return meeting.ID(fmt.Sprint("new", ids)) })
	if err != nil || export.JSON(&data, m) != nil {
		t.Fatalf("no next meeting or JSON: %v", err)
	}
	outputs := map[string]string{
		"JSON": data.String(), "next meeting": fmt.Sprint(next), "search": fmt.Sprint(search.Findings(m.Public())),
	}
	for _, k := range paper.Kinds() {
		if k.Name != paper.ConfidentialKind {
			outputs[k.Name] = fmt.Sprint(k.Build(m))
		}
	}
	for _, scene := range append(roomview.AvailableScenes(m.Public()), roomview.AutoScene(m.Public())) {
		state := roomview.State{M: m, Choice: roomview.PinScene(m, scene)}
		outputs["slides"] += fmt.Sprint(roomview.Describe(lang.English, state))
	}
	return outputs
}

func TestReversal_IsConfidentialWithResolution(t *testing.T) {
	const words, rescission = "Chi: (a) zqx một; (b) zqx hai", "Bãi bỏ zqx"
	rescind := []meeting.Body{
		moved("r2", rescission), meeting.ReversalMoved{Round: "r2", Of: "r1", How: meeting.Rescinded},
	}
	again := []meeting.Body{moved("r2", words), meeting.ReversalMoved{Round: "r2", Of: "r1", How: meeting.Reconsidered}}
	postponed, amendment := meeting.MotionLeft{Round: "r2", State: meeting.PutOff}, moved("r3", "Thêm zqx")
	amendment.Amends = "r2"
	_, clauses := meeting.Clauses(words)
	for name, c := range map[string]struct{ motion, then []meeting.Body }{
		"open":      {rescind, nil},
		"rescinded": {rescind, []meeting.Body{carried("r2")}},
		"amended":   {rescind, []meeting.Body{amendment, carried("r3"), carried("r2")}},
		"postponed": {rescind, []meeting.Body{postponed}},
		"taken up":  {rescind, []meeting.Body{postponed, moved("r3", rescission), carried("r3")}},
		"again":     {again, []meeting.Body{carried("r2")}},
		"divided":   {again, []meeting.Body{meeting.MotionDivided{Round: "r2"}}},
		"clause": {again, []meeting.Body{
			meeting.MotionDivided{Round: "r2", Clauses: []meeting.Submission{
				{ID: "c1", Question: clauses[0], Rule: *story.HandsRule()},
			}},
			moved("r3", clauses[0]), carried("r3"),
		}},
		"void": {again, []meeting.Body{
			carried("r2"), meeting.RoundVoided{Round: "r2", Reason: "Đếm sót"}, moved("r3", words), carried("r3"),
		}},
		"chain": {again, []meeting.Body{
			carried("r2"), moved("r3", rescission),
			meeting.ReversalMoved{Round: "r3", Of: "r2", How: meeting.Rescinded},
			carried("r3"),
		}},
	} {
		conceal := []meeting.Body{meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}}
		for l, bodies := range map[meeting.Language][]meeting.Body{
			meeting.Britain: slices.Concat(conceal, c.motion, c.then),
			meeting.Vietnam: slices.Concat(c.motion, c.then, conceal),
		} {
			m := afterResolution(t, l, words, bodies...)
			for where, content := range publicOutputs(t, m) {
				if storytest.HasMarker(content) {
					t.Errorf("%s in %s: %s has confidential text:\n%s", name, l, where, content)
				}
			}
			if !strings.Contains(fmt.Sprint(paper.ConfidentialDocuments(m)[0]), m.Items[4].Name) {
				t.Errorf("%s in %s: the confidential minutes lack the later motion", name, l)
			}
		}
	}
}

func TestReversal_InClosedSessionOnlyRemovesPublicDecision(t *testing.T) {
	conceal := meeting.ConfidentialitySet{Item: story.ItemID(5), Confidential: true}
	motions := map[meeting.Reversal]string{meeting.Rescinded: "zqx", meeting.Reconsidered: "Mua kayak"}
	for _, l := range []meeting.Language{meeting.Britain, meeting.America, meeting.Vietnam} {
		for how, words := range motions {
			m := afterResolution(t, l, "Mua kayak", moved("r2", words),
				meeting.ReversalMoved{Round: "r2", Of: "r1", How: how}, carried("r2"), conceal)
			outputs := publicOutputs(t, m)
			for where, content := range outputs {
				for _, sign := range []string{"zqx", how.Name()[0], how.Name()[1], "no longer", "hiệu lực"} {
					if strings.Contains(content, sign) {
						t.Errorf("%s in %s: %s has %q", how, l, where, sign)
					}
				}
			}
			for _, list := range []string{"conclusions", "extract", "news", "follow-ups", "next meeting"} {
				if strings.Contains(outputs[list], "kayak") {
					t.Errorf("%s in %s: %s has the resolution", how, l, list)
				}
			}
			if len(export.DataOf(m).Decisions)+len(m.Public().ReversibleMotions()) > 0 {
				t.Errorf("%s in %s: the public view has the decision", how, l)
			}
			closed, verb := fmt.Sprint(paper.ConfidentialDocuments(m)[0]), how.Name()[m.Info.Locale.Lang()]
			if !strings.Contains(outputs["minutes"], "kayak") || !strings.Contains(closed, verb) {
				t.Errorf("%s in %s: the minutes lack a vote:\n%s\n%s", how, l, outputs["minutes"], closed)
			}
			if m.Round("r1").Reversed != how || m.Decision("r1").Struck == "" {
				t.Errorf("%s in %s: the public view has changed the meeting", how, l)
			}
		}
	}
}

func TestReversal_PostponedInClosedSessionMayBePutInPublic(t *testing.T) {
	m := afterResolution(t, meeting.Vietnam, "Mua kayak", moved("r2", "Mua kayak"),
		meeting.ReversalMoved{Round: "r2", Of: "r1", How: meeting.Reconsidered},
		meeting.MotionLeft{Round: "r2", State: meeting.PutOff},
		meeting.ConfidentialitySet{Item: story.ItemID(5), Confidential: true},
		meeting.ItemBegun{Item: story.ItemID(4)}, moved("r3", "Mua kayak"), carried("r3"))
	if m.Public().Task("r3") == nil {
		t.Error("the public lacks the resolution or its action")
	}
}
