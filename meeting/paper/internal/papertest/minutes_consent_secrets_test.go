package papertest_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

// consentAgenda has a consent item with one plain sub-item and two groups. The ID of each sub-item of
// a group is a word that only its name has.
var consentAgenda = []struct {
	id    meeting.ID
	name  string
	level int
}{
	{"consent", "Consent agenda", 1},
	{"hall", "Hall lease", 2},
	{"personnel", "Personnel", 2},
	{"quillon", "To approve the Quillon severance", 3},
	{"zorbel", "Pay of Zorbel", 3},
	{"legal", "Legal", 2},
	{"vexham", "The *Vexham* claim; costs", 3},
	{"other", "Other business", 1},
}

var (
	consentLeaves  = []meeting.ID{"hall", "quillon", "zorbel", "vexham"}
	consentVoteKey = meeting.VoteKey("all")
)

// carryConsent returns a meeting with consentAgenda, whose consent vote has covered the ticked sub-items.
func carryConsent(t *testing.T, language meeting.Language, ticked ...meeting.ID) *papertest.Meeting {
	t.Helper()
	var outline meeting.OutlineSet
	h := papertest.NewClub(t, func(s *meeting.Setup) {
		s.Items, s.Elections, s.Info.Locale = nil, nil, meeting.LocaleAt(language, s.Info.Start)
		for _, it := range consentAgenda {
			s.Items = append(s.Items, meeting.NewItem{ID: it.id, Name: it.name, Type: meeting.Other})
			outline.Items = append(outline.Items, meeting.OutlineItem{Item: it.id, Level: it.level})
		}
	})

	var ticks meeting.ProgrammeSet
	for _, id := range ticked {
		ticks.Items = append(ticks.Items, meeting.ItemSlot{Item: id, WithParent: true})
	}
	row := meeting.PlanRow{Type: meeting.Moving, Offer: "To approve the consent agenda", Item: "consent"}
	h.Now(outline, meeting.BusinessPlaced{Rows: []meeting.PlanRow{row}}, ticks).Concise()

	return h.At(19, 30, fiveOfClubPresent, meeting.ItemBegun{Item: "consent"}, meeting.ResultStated{
		ID: "all", Question: row.Offer, Row: h.M.RowOf(row),
		Word: meeting.WordCarried,
	})
}

func hidingOf(item meeting.ID) meeting.ConfidentialitySet {
	return meeting.ConfidentialitySet{Item: item, Confidential: true}
}

func renamingOf(item meeting.ID, name string) meeting.ItemChanged {
	return meeting.ItemChanged{ID: item, Name: name, Type: meeting.Other}
}

// retypePassage replaces old by now in the present text of a passage, and adds a word at its end.
func retypePassage(h *papertest.Meeting, key meeting.EntryKey, old, now string) {
	h.T.Helper()
	e := h.Entry(key)
	lines := e.Lines
	if lines == nil {
		lines = e.GeneratedLines
	}

	text := strings.ReplaceAll(strings.Join(lines, "\n"), old, now) + " Hurrah."
	h.Reword(key, strings.Split(text, "\n")...)
}

func TestConsentSentence_GivesWayIfItQuotesHiddenSubItem(t *testing.T) {
	for name, before := range map[string]func(*papertest.Meeting){
		"whole name":    func(*papertest.Meeting) {},
		"one word kept": func(h *papertest.Meeting) { h.Reword(consentVoteKey, "Carried, Quillon too. Hurrah.") },
		"former names": func(h *papertest.Meeting) {
			h.Now(renamingOf("quillon", "Exit"), renamingOf("zorbel", "Wage"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := carryConsent(t, meeting.Britain, "hall", "quillon", "zorbel")
			retypePassage(h, consentVoteKey, "", "")
			before(h)

			h.Now(hidingOf("personnel")).Now(minutes.KeepSecretaryWording(h.Entry(consentVoteKey)))
			h.WantMinutes("Items covered: Hall lease; Personnel.").WantNotInMinutes("Quillon", "Zorbel", "Hurrah")

			h.Now(meeting.ConfidentialitySet{Item: "personnel"}).WantMinutes("Hurrah")
		})
	}
}

func TestConsentSentence_KeepsHarmlessRewording(t *testing.T) {
	const own = "Agreed to approve the hall lease and Personnel."
	h := carryConsent(t, meeting.Britain, consentLeaves...).Now(renamingOf("zorbel", "Lease"))
	h.Now(renamingOf("quillon", "Quillon and son"))
	h.Reword(consentVoteKey, own).Now(hidingOf("personnel")).WantMinutes(own)
}

func TestConsentSentence_NamesGroupThatIsCoveredInPart(t *testing.T) {
	h := carryConsent(t, meeting.Britain, "quillon").Now(hidingOf("personnel"), meeting.Closed{Draft: true})
	h.WantMinutes("Items covered: Personnel (in part).")

	confidential := documentsAsText(h.M)[paper.ConfidentialKind]
	_, below, _ := strings.Cut(confidential, "Quillon")
	if strings.Count(below, "Covered by the consent vote.") != 1 {
		t.Errorf("the confidential minutes do not say which sub-item was covered:\n%s", confidential)
	}
}

// documentsAsText returns the text of every document of m, by its type.
func documentsAsText(m *meeting.Meeting) map[string]string {
	texts := map[string]string{}
	for _, kind := range paper.Kinds() {
		texts[kind.Name] = fmt.Sprint(kind.Build(m))
	}
	return texts
}

// drawConsentMeeting returns a closed meeting whose consent vote covered random sub-items. Its report
// was reworded, and its groups were hidden and shown, in a random order.
func drawConsentMeeting(t *testing.T, rt *rapid.T) (_ *papertest.Meeting, ticked []meeting.ID) {
	language := rapid.SampledFrom([]meeting.Language{meeting.Britain, meeting.America, meeting.Vietnam})
	ticked = rapid.SliceOfNDistinct(rapid.SampledFrom(consentLeaves), 1, 4, rapid.ID).Draw(rt, "ticked")
	h := carryConsent(t, language.Draw(rt, "language"), ticked...).ListDecisions().Now(meeting.Closed{Draft: true})

	passages := append(h.M.PassagesOn(h.M.Round("all")), entrykey.DecisionsListing, "other/not-reached")
	steps := rapid.SampledFrom([]string{"reword", "personnel", "legal", "shorten", "keep", "rename"})
	for i, step := range rapid.SliceOfN(steps, 3, 8).Draw(rt, "steps") {
		sections := paper.MinutesSections(h.M)
		key := rapid.SampledFrom(slices.DeleteFunc(slices.Clone(passages), func(key meeting.EntryKey) bool {
			_, e := minutes.FindEntry(sections, key)
			return e == nil || e.Generated == nil
		})).Draw(rt, "passage")

		switch step {
		case "reword":
			retypePassage(h, key, "", "")
		case "shorten":
			retypePassage(h, key, " severance", "")
		case "keep":
			if e := h.Entry(key); e.Warning == minutes.RecordChanged {
				h.Now(minutes.KeepSecretaryWording(e))
			}
		case "rename":
			h.Now(renamingOf("zorbel", "Wages"+strings.Repeat(" again", i)))
		default:
			_, isHidden := h.M.ClosedSession(meeting.ID(step))
			h.Now(meeting.ConfidentialitySet{Item: meeting.ID(step), Confidential: !isHidden})
		}
	}
	return h, ticked
}

func TestConsentSentence_NamesNoHiddenSubItemAfterAnyEdits(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		h, _ := drawConsentMeeting(t, rt)
		public := documentsAsText(h.M)
		delete(public, paper.ConfidentialKind)
		for _, key := range h.M.EditedEntryKeys() {
			public[string(key)] = fmt.Sprint(h.M.Public().Wording(key))
		}

		secrets := h.M.Secrets()
		for where, text := range public {
			for _, id := range consentLeaves {
				if secrets.IsConfidential(id) && strings.Contains(strings.ToLower(text), string(id)) {
					rt.Fatalf("%s names %s:\n%s", where, id, text)
				}
			}
		}
	})
}

func TestMinutes_CallNoCoveredItemNotReached(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		h, ticked := drawConsentMeeting(t, rt)
		for _, m := range []*meeting.Meeting{h.M, h.M.Public()} {
			_, e := minutes.FindEntry(paper.MinutesSections(m), "other/not-reached")
			notReached := fmt.Sprint(e.Generated)

			for _, id := range ticked {
				it := h.M.Item(id)
				if strings.Contains(notReached, it.Name) || strings.Contains(notReached, h.M.Parent(it).Name) {
					rt.Fatalf("%s was covered, but: %s", id, notReached)
				}
			}
		}
	})
}

// methodsBeyondPublicView lists the methods that are documented to give a public view's events, a state
// that is replayed from them, or the lines that were removed from the view.
var methodsBeyondPublicView = []string{
	"Trail", "InForce", "TimedSteps", "WordingHistory", "NewRevision", "WithoutLast", "ConfidentialTexts",
	"ConfidentialParts",
}

func TestPublic_NoMethodReturnsNameOfHiddenSubItem(t *testing.T) {
	for _, own := range []string{"All carried.", "Carried: To approve the Quillon severance."} {
		h := carryConsent(t, meeting.Britain, consentLeaves...).Reword(consentVoteKey, own).Now(hidingOf("personnel"))
		view := h.M.Public()

		vote, voteInClosedSession := view.Round("all"), *view.Round("all")
		voteInClosedSession.Item = "personnel"
		arguments := []any{
			vote, &voteInClosedSession, view.Decisions[0], view.Item("consent"), view.Item("personnel"), consentVoteKey,
			meeting.ItemSection("consent"), meeting.ItemSection("quillon"), "severance",
			meeting.ID("all"), meeting.ID("personnel"), meeting.ID("quillon"),
		}

		results := resultsOfMethods(view, arguments)
		if !strings.Contains(results["CoveredItemsClause"], "Personnel") {
			t.Fatalf("the clause is %q", results["CoveredItemsClause"])
		}
		for method, result := range results {
			if strings.Contains(result, "Quillon") && !slices.Contains(methodsBeyondPublicView, method) {
				t.Errorf("%s returns a hidden name", method)
			}
		}
	}
}

// resultsOfMethods calls each exported method of m that takes nothing, or one of the arguments. It
// returns the exported content of the results as JSON, by method.
func resultsOfMethods(m *meeting.Meeting, arguments []any) map[string]string {
	results, receiver := map[string]string{}, reflect.ValueOf(m)
	for i := range receiver.NumMethod() {
		name, method := receiver.Type().Method(i).Name, receiver.Method(i)
		if method.Type().NumIn() == 0 {
			results[name] = resultOfCall(method)
		}
		for _, argument := range arguments {
			if method.Type().NumIn() == 1 && method.Type().In(0) == reflect.TypeOf(argument) {
				results[name] += resultOfCall(method, reflect.ValueOf(argument))
			}
		}
	}
	return results
}

// resultOfCall returns the results of a call as JSON. It returns "" if the method panics, as one that
// expects an election may do for a motion.
func resultOfCall(method reflect.Value, arguments ...reflect.Value) (text string) {
	defer func() { _ = recover() }()
	for _, result := range method.Call(arguments) {
		data, _ := json.Marshal(result.Interface()) // an iterator has no content
		text += string(data)
	}
	return text
}
