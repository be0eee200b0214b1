package meeting

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting/phrase"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// outcomeTable gives the outcome of every event type in every one of states. An
// outcome is "+" if the event is accepted, or else the name of the error.
//
// Each row has the event type, its default outcome, and then other outcomes,
// each followed by the states in which it applies. Unless a row says otherwise,
// every event is rejected in the states "empty", "adjourned" and "finishing".
var outcomeTable = []string{
	"created/1              Created   Created adjourned finishing   + empty",
	"created/2              Created   Created adjourned finishing   + empty",
	"created/3              Created   Created adjourned finishing   + empty",
	"created/4              Created   Created adjourned finishing   + empty",
	"created/5              Created   Created adjourned finishing   + empty",
	"created/6              Created   Created adjourned finishing   + empty",
	"created/7              Created   Created adjourned finishing   + empty",
	"info-changed/1         +   + finishing",
	"info-changed/6         +   NotRunning planned",
	"membership-changed/1   +   NotRunning planned",
	"chair-taken/1          +   NotRunning planned",
	"interest-declared/1    +   NotRunning planned",
	"info-changed/2         +",
	"info-changed/3         +   + finishing",
	"info-changed/4         +",
	"info-changed/5         +   + finishing adjourned",
	"unit-added/1           UnitsFixed   + planned",
	"roster-taken/1         UnitsFixed   + planned",
	"roster-taken/2         UnitsFixed   + planned",
	"unit-changed/1         +",
	"unit-removed/1         UnitsFixed   + planned",
	"units-marked/1         +",
	"stay-corrected/1       +",
	"substitute-named/1     +",
	"guest-added/1          +",
	"guest-moved/1          +",
	"guest-removed/1        +",
	"guest-changed/1        +   + finishing",
	"officer-added/1        +   + finishing",
	"officer-added/2        +   + finishing",
	"officer-changed/1      +   + finishing",
	"officer-changed/2      +   + finishing",
	"officer-moved/1        +   + finishing",
	"officer-removed/1      +   + finishing",
	"item-begun/1           +",
	"item-finished/1        +   ItemIdle planned idle",
	"item-skipped/1         +",
	"item-moved/1           +   + finishing",
	"item-removed/1         PlanFixed   + planned",
	"agenda-planned/1       PlanFixed   + planned",
	"item-inserted/1        +   + finishing",
	"item-changed/1         +   + finishing",
	"item-noted/1           +   + finishing",
	"outline-set/1          +   + finishing",
	"minutes-style-set/1    +   + finishing",
	"minutes-edited/1       +   + finishing",
	"speech-added/1         +   NotRunning planned   + finishing",
	"speech-noted/2         +   + finishing",
	"speech-queued/1        +",
	"speech-changed/1       +   + finishing",
	"speech-moved/1         +",
	"speech-begun/1         SpeechDone   + idle item undone held   NotRunning planned   Speaking speaking",
	"speech-paused/1        NotSpeaking   + speaking",
	"speech-ended/1         NotSpeaking   + speaking held",
	"speech-withdrawn/1     +   + finishing",
	"speech-noted/1         +   + finishing",
	"title-added/1          +",
	"title-changed/1        +   ListFrozen opened issued entered unbalanced recounting differing decided tied short settled",
	"title-added/2          +",
	"title-changed/2        +   ListFrozen opened issued entered unbalanced recounting differing decided tied short settled",
	"title-added/3          +",
	"title-added/4          +",
	"title-changed/3        +   ListFrozen opened issued entered unbalanced recounting differing decided tied short settled",
	"title-changed/4        +   ListFrozen opened issued entered unbalanced recounting differing decided tied short settled",
	"title-removed/1        +",
	"registered/1           +",
	"registered/2           +",
	"registration-ruled/1   +",
	"registration-removed/1 +",
	"nominated/1            ListFrozen   + planned idle item undone speaking held   NominationsClosed closed voided hands handed called asked",
	"nominated-all/1        ListFrozen   + planned idle item undone speaking held   NominationsClosed closed voided hands handed called asked",
	"nominee-ruled/1        ListFrozen   + planned idle item undone speaking held closed voided hands handed called asked",
	"nominee-removed/1      ListFrozen   + planned idle item undone speaking held   NominationsClosed closed voided hands handed called asked",
	"nominees-grouped/1     +   ListFrozen opened issued entered unbalanced recounting differing decided tied short settled",
	"nominee-changed/1      +",
	"nominations-closed/1   NominationsClosed   + idle item undone speaking held   NotRunning planned",
	"nominations-reopened/1 ListFrozen   NominationsOpen planned idle item undone speaking held   + closed voided tied short hands handed called asked",
	"round-opened/1         +   NominationsOpen idle item undone speaking held   RoundOpen opened issued entered unbalanced recounting differing   NotRunning planned   NoSeats decided settled",
	"round-opened/2         +   NominationsOpen idle item undone speaking held   RoundOpen opened issued entered unbalanced recounting differing   NotRunning planned   NoSeats decided settled",
	"round-opened/3         +   NominationsOpen idle item undone speaking held   RoundOpen opened issued entered unbalanced recounting differing   NotRunning planned   NoSeats decided settled",
	"round-opened/4         +   NotRunning planned",
	"round-opened/5         +   NominationsOpen idle item undone speaking held   RoundOpen opened issued entered unbalanced recounting differing   NotRunning planned   NoSeats decided settled",
	"round-opened/6         +   NotRunning planned",
	"round-opened/7         Ballot   NominationsOpen idle item undone speaking held   RoundOpen opened issued entered unbalanced recounting differing   NotRunning planned   NoSeats decided settled",
	"motion-submitted/1     +",
	"motion-divided/1       Unknown   WrongMethod opened issued entered unbalanced recounting differing   + hands asked   VotedOn handed called   RoundClosed decided tied short settled voided",
	"motion-left/1          Unknown   WrongMethod opened issued entered unbalanced recounting differing   + hands asked   VotedOn handed called   RoundClosed decided tied short settled voided",
	"casting-vote-given/1   Unknown   WrongMethod opened issued entered unbalanced recounting differing   + hands handed   Way called asked   RoundClosed decided tied short settled voided",
	"motion-corrected/1     Unknown   + hands handed called asked   WrongMethod opened issued entered unbalanced recounting differing decided tied short settled voided finishing",
	"movers-corrected/1     Unknown   + hands handed called asked   WrongMethod opened issued entered unbalanced recounting differing decided tied short settled voided finishing",
	"result-stated/1        +   NotRunning planned",
	"seconding-noted/1      +   Unknown planned",
	"winners-dropped/1      +   Unknown planned",
	"levels-decided/1       Unknown   WrongMethod opened issued entered unbalanced recounting differing decided tied short settled voided hands handed called asked",
	"verb-chosen/1          +   + finishing",
	"elections-postponed/1  +   NotRunning planned   Unknown finishing",
	"postponement-removed/1 +   NoChange planned   Unknown finishing",
	"unopposed-declared/1   +   Unknown planned",
	"unopposed-declared/2   +   Unknown planned",
	"papers-issued/1        Unknown   + opened issued entered unbalanced recounting differing   RoundClosed decided tied short settled voided   WrongMethod hands handed called asked",
	"paper-handed/1         Unknown   IssuedFirst opened   + issued entered unbalanced recounting differing   RoundClosed decided tied short settled voided   WrongMethod hands handed called asked",
	"paper-sealed/1         Unknown   RoundClosed decided tied short settled voided   + issued entered unbalanced   Recount recounting differing   WrongMethod hands handed called asked   IssuedFirst opened",
	"paper-mended/1         Unknown   Range opened issued   RoundClosed decided tied short settled voided   WrongMethod hands handed called asked   + entered unbalanced   Recount recounting differing",
	"totals-entered/1       Unknown   WrongMethod opened issued entered unbalanced recounting differing called asked   RoundClosed decided tied short settled voided   + hands handed",
	"totals-entered/2       Unknown   WrongMethod opened issued entered unbalanced recounting differing called asked   RoundClosed decided tied short settled voided   + hands handed",
	"round-declared/1       Unknown   RoundClosed decided tied short settled voided   NoCount opened issued hands asked   + entered handed called   ExtraPapers unbalanced   Recount recounting   Differ differing",
	"round-declared/2       Unknown   RoundClosed decided tied short settled voided   NoCount opened issued hands asked   + entered handed called   ExtraPapers unbalanced   Recount recounting   Differ differing",
	"round-declared/3       Unknown   RoundClosed decided tied short settled voided   NoCount opened issued asked   Verdict entered called   ExtraPapers unbalanced   Recount recounting   Differ differing   + hands handed",
	"round-voided/1         +   Unknown planned idle item undone speaking held closed   RoundClosed voided",
	"round-settled/1        Unknown   + tied   NoTie short   NoSeats decided   Settled settled   RoundOpen opened issued entered unbalanced recounting differing   RoundClosed voided   WrongMethod hands handed called asked",
	"lot-drawn/1            Unknown   NoTie opened issued entered unbalanced recounting differing hands handed called asked   RoundClosed decided tied short settled voided",
	"seat-declined/1        Unknown   WrongMethod hands handed called asked   + decided tied short settled",
	"seat-declined/2        Unknown   WrongMethod hands handed called asked   + decided tied short settled",
	"round-settled/2        Unknown   + tied   NoTie short   NoSeats decided   Settled settled   RoundOpen opened issued entered unbalanced recounting differing   RoundClosed voided   WrongMethod hands handed called asked",
	"recount-begun/1        Unknown   + entered unbalanced   NoCount opened issued   Recount recounting differing   RoundClosed decided tied short settled voided   WrongMethod hands handed called asked",
	"recount-begun/2        Unknown   + entered unbalanced   NoCount opened issued   Recount recounting differing   RoundClosed decided tied short settled voided   WrongMethod hands handed called asked",
	"paper-recounted/1      Unknown   + recounting   RoundClosed decided tied short settled voided   NoRecount opened issued entered unbalanced differing hands handed called asked",
	"recount-ended/1        Unknown   + recounting   RoundClosed decided tied short settled voided   NoRecount opened issued entered unbalanced differing hands handed called asked",
	"difference-settled/1   Unknown   + differing   RoundClosed decided tied short settled voided   Range opened issued entered unbalanced recounting hands handed called asked",
	"vote-cast/1            Unknown   + called   RoundClosed decided tied short settled voided   WrongMethod opened issued entered unbalanced recounting differing hands handed asked",
	"answer-given/1         Unknown   + called   RoundClosed decided tied short settled voided   WrongMethod opened issued entered unbalanced recounting differing hands handed asked",
	"consensus-asked/1      Unknown   + asked hands handed   RoundClosed decided tied short settled voided   WrongMethod opened issued entered unbalanced recounting differing called",
	"decision-made/1        +   NotRunning planned   + finishing",
	"decision-changed/1     +   Unknown planned   + finishing",
	"decision-struck/1      +   Unknown planned   + finishing",
	"heads-announced/1      +   NotRunning planned",
	"heads-announced/2      +   NotRunning planned",
	"cluster-heads-named/1  +",
	"pledge-signed/1        +   NotRunning planned",
	"pledge-given/1         +   + finishing",
	"pledge-struck/1        +   NoChange planned",
	"task-given/1           +   Unknown planned   + finishing",
	"directive-given/1      +   NotRunning planned   + finishing",
	"directive-given/2      +   NotRunning planned   + finishing",
	"follow-ups-carried/1   +",
	"follow-ups-carried/2   +",
	"directive-changed/1    +   Unknown planned   + finishing",
	"directive-changed/2    +   Unknown planned   + finishing",
	"directive-done/1       +   Unknown planned   + finishing",
	"directive-struck/1     +   Unknown planned   + finishing",
	"criteria-set/1         +",
	"scores-entered/1       +",
	"phrases-set/1          +",
	"participation-set/1    +",
	"holding-given/1        +",
	"holding-given/2        +",
	"holder-marked/1        Unknown",
	"votes-weighted/1       +",
	"holding-withdrawn/1    Unknown",
	"quorum-basis-set/1     +",
	"groups-set/1           +",
	"attendance-counted/1   +",
	"confidentiality-set/1  +   + finishing",
	"next-date-set/1        +   + finishing",
	"written-up/1           BegunLive   + planned",
	"time-given/1           NotWrittenUp   NotWrittenUp finishing",
	"house-style-set/1      +   + finishing",
	"adjourned/1            +   RoundsOpen opened issued entered unbalanced recounting differing hands handed called asked   Speaking speaking held   NotRunning planned",
	"adjourned/2            +   RoundsOpen opened issued entered unbalanced recounting differing hands handed called asked   Speaking speaking held   NotRunning planned",
	"minutes-signed/1       NotAdjourned   + finishing",
	"signed-copy-kept/1     NotAdjourned   + adjourned",
	"amended/1              +   + adjourned finishing   NotRunning planned",
	"letterhead-amended/1   NotAdjourned   + adjourned",
	"letterhead-amended/2   NotAdjourned   + adjourned",
	"phrases-amended/1      NotAdjourned   + adjourned",
	"undone/1               +   DeclaredFinal decided tied short   NothingToUndo empty",
	"undone/2               +   DeclaredFinal decided tied short   NothingToUndo empty",
	"redone/1               NothingToRedo   NothingToRedo empty adjourned finishing   + undone",
	"retimed/1              +   Unknown planned",
}

// sentinels maps the error names in outcomeTable to the errors.
var sentinels = map[string]error{
	"Adjourned":         ErrMeetingClosed,
	"Created":           ErrCreated,
	"DeclaredFinal":     ErrDeclaredFinal,
	"Differ":            ErrDiffer,
	"ExtraPapers":       ErrExtraPapers,
	"IssuedFirst":       ErrIssuedFirst,
	"ItemDone":          ErrItemDone,
	"ItemIdle":          ErrItemIdle,
	"ItemRunning":       ErrItemRunning,
	"ListFrozen":        ErrListFrozen,
	"NominationsClosed": ErrNominationsClosed,
	"NominationsOpen":   ErrNominationsOpen,
	"NoChange":          ErrNoChange,
	"NoCount":           ErrNoCount,
	"Ballot":            ErrBallot,
	"NoRecount":         ErrNoRecount,
	"NoSeats":           ErrNoSeats,
	"NoTie":             ErrNoTie,
	"NotCreated":        ErrNotCreated,
	"BegunLive":         ErrBegunLive,
	"NotWrittenUp":      ErrNotWrittenUp,
	"PlanFixed":         ErrPlanFixed,
	"NothingToRedo":     ErrNothingToRedo,
	"NothingToUndo":     ErrNothingToUndo,
	"NotAdjourned":      ErrMeetingNotClosed,
	"NotRunning":        ErrNotRunning,
	"NotSpeaking":       ErrNotSpeaking,
	"Range":             ErrRange,
	"Recount":           ErrRecount,
	"RoundClosed":       ErrRoundClosed,
	"RoundOpen":         ErrRoundOpen,
	"RoundsOpen":        ErrRoundsOpen,
	"Settled":           ErrSettled,
	"Speaking":          ErrSpeaking,
	"SpeechDone":        ErrSpeechDone,
	"Unbalanced":        ErrUnbalanced,
	"UnitsFixed":        ErrUnitsFixed,
	"Verdict":           ErrVerdict,
	"VotedOn":           ErrVotedOn,
	"Way":               ErrWay,
	"Unknown":           ErrUnknown,
	"WrongMethod":       ErrWrongMethod,
}

// parseOutcomeTable returns the expected outcomes by event type and state.
func parseOutcomeTable(t *testing.T) map[string]map[string]string {
	t.Helper()
	all := map[string]map[string]string{}
	for _, line := range outcomeTable {
		words := strings.Fields(line)
		row := map[string]string{}
		for _, s := range states {
			row[s.name] = words[1]
		}
		row["empty"], row["adjourned"], row["finishing"] = "NotCreated", "Adjourned", "Adjourned"
		outcome := ""
		for _, w := range words[2:] {
			if _, ok := row[w]; ok {
				row[w] = outcome
				continue
			}
			outcome = w
			if sentinels[w] == nil && w != "+" {
				t.Fatalf("the table's row %s has an unknown word %q", words[0], w)
			}
		}
		all[words[0]] = row
	}
	return all
}

func TestCheck_EveryKindInEveryState(t *testing.T) {
	t.Parallel()
	want := parseOutcomeTable(t)
	tried := map[string]bool{}
	for _, attempt := range sampleBodies {
		kind := attempt(newHarnessAt(t, "empty")).Kind()
		if tried[kind] {
			t.Errorf("%s is tried twice", kind)
		}
		tried[kind] = true
		for i, s := range states {
			if !seeded.InSample(len(tried) + i) {
				continue
			}
			t.Run(kind+" "+s.name, func(t *testing.T) {
				r := newHarnessAt(t, s.name)
				checkOutcome(t, r, attempt(r), want[kind][s.name])
			})
		}
	}
	for _, kind := range Kinds() {
		if !tried[kind] || want[kind] == nil {
			t.Errorf("%s needs a row in outcomeTable, and a payload in sampleBodies", kind)
		}
	}
}

func checkOutcome(t *testing.T, r *harness, b Body, want string) {
	t.Helper()
	before := r.cloneMeeting()
	err := r.m.Check(b, r.now)
	if got := outcomeName(err); got != want {
		t.Fatalf("%s: %q (%v), want %q", b.Kind(), got, err, want)
	}
	if err != nil {
		r.wantForgedRefusal(b, r.now, sentinels[want])
		wantSameState(t, r.m, before)
		return
	}
	r.do(b)
	r.checkConsistent()
	if _, onlyAffectsUndo := b.(EventsJoined); onlyAffectsUndo {
		return
	}
	sameEdits := reflect.DeepEqual(r.m.history.edits, before.history.edits)
	sameFooting := r.m.Footing(DefaultQuorum, "") == before.Footing(DefaultQuorum, "") &&
		r.m.Footing(DefaultAbstentions, "") == before.Footing(DefaultAbstentions, "") &&
		r.m.Footing(DefaultTotal, "") == before.Footing(DefaultTotal, "")
	sameTicks := countFunc(r.m.Actions, r.m.isDoneByNow) == countFunc(before.Actions, before.isDoneByNow)
	if sameEdits && sameFooting && sameTicks && reflect.DeepEqual(withoutHistory(r.m), withoutHistory(before)) {
		t.Errorf("%s changes nothing", b.Kind())
	}
}

func outcomeName(err error) string {
	if err == nil {
		return "+"
	}
	for word, sentinel := range sentinels {
		if errors.Is(err, sentinel) {
			return word
		}
	}
	return err.Error()
}

func TestKinds_AreSortedAndVersioned(t *testing.T) {
	kinds := Kinds()
	if !slices.IsSorted(kinds) {
		t.Error("not sorted")
	}
	for _, kind := range kinds {
		if word, version, ok := strings.Cut(kind, "/"); !ok || word == "" || version == "" || !isSafeIdentifier(kind) {
			t.Errorf("%q is not word/version", kind)
		}
	}
}

// state is a named state of a test meeting. It is reached by calling enter on
// the state named by after.
type state struct {
	name, after string
	enter       func(r *harness)
}

// states lists the states in which outcomeTable and the random tests start.
var states = []state{
	{"empty", "", func(*harness) {}},
	{"planned", "empty", func(r *harness) {
		r.do(Created{defaultSetup()})
		r.do(UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, UnitsMarked{[]ID{"u5"}, Absent})
		for i, u := range []ID{"u1", "u2", "u3", "u4"} {
			r.do(Nominated{"flag", NewNominee{ID: "n" + u[1:], Unit: u, By: []string{"", "Thanh tra Bộ"}[i%2]}})
		}
		r.do(SpeechQueued{NewSpeech{ID: "s1", Unit: "u1", Speaker: "Đại diện Văn phòng Bộ", Seconds: 300}})
		r.do(SpeechQueued{NewSpeech{ID: "s2", Speaker: "Đại diện Vụ Thi đua - Khen thưởng"}})
		r.do(CriteriaSet{Criteria: sampleCriteria()}, ScoresEntered{
			Scores: []Score{{"u1", "c1", SelfScored, pointsPtr(7950)}, {"u2", "c2", CrossChecked, pointsPtr(200)}},
		})
		r.do(Registered{
			Registrations: []NewRegistration{
				{"q1", "flag", "u1", ""}, {"q2", "flag", "u4", "Phòng Tổ chức"}, {"q3", "flag", "", "Trần Thị B"},
			},
		})
		r.do(FollowUpsCarried{
			[]CarriedFollowUp{
				{NewAction{ID: "f1", Text: "Kiện toàn Hội đồng"}, "Hội nghị năm 2019", false, false, "", Mentions{}},
			},
		})
		r.do(ClusterHeadsNamed{ClusterHeads{Head: Person{Name: "Trần Thị B"}}})
	}},
	{"idle", "planned", func(r *harness) { // between two items
		r.now = plannedStart
		r.do(ItemBegun{"i1"}, ItemFinished{"i1"})
		r.do(DecisionMade{"d1", "Thông qua chương trình"}, PledgeSigned{[]ID{"u1"}, ""})
		r.do(ActionGiven{ID: "v1", Text: "Đổi mới nội dung thi đua", Due: "2021-03-31"})
	}},
	{"item", "idle", func(r *harness) { r.do(ItemBegun{"i2"}) }},
	{"undone", "item", func(r *harness) { r.do(ItemNoted{"i2", "Báo cáo dài"}); r.undo() }},
	{"speaking", "item", func(r *harness) { r.do(SpeechBegun{"s1"}) }},
	{"held", "speaking", func(r *harness) { r.do(SpeechPaused{"s1"}) }},
	{"closed", "held", func(r *harness) { r.do(SpeechEnded{"s1"}, NominationsClosed{"flag"}) }},
	{"opened", "closed", func(r *harness) { r.do(RoundOpened{ID: "r1", Election: "flag"}) }},
	{"issued", "opened", func(r *harness) { r.do(PapersIssued{Round: "r1", Issued: 4}) }},
	{"entered", "issued", func(r *harness) { r.enterPapers("r1", "11.. 11.. 11.. 1..1") }},
	{"unbalanced", "entered", func(r *harness) { r.enterPapers("r1", "1...") }},
	{"recounting", "entered", func(r *harness) {
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
		r.recountPapers("11.. 11.. 11..")
	}},
	{"differing", "recounting", func(r *harness) {
		r.recountPapers("1.1.")
		r.do(RecountEnded{"r1"})
	}},
	{"decided", "entered", func(r *harness) { r.declare("r1") }},
	{"tied", "issued", func(r *harness) { r.enterPapers("r1", "11.. 11.. 1.1. 1.1."); r.declare("r1") }},
	{"short", "issued", func(r *harness) { r.enterPapers("r1", "1... 1... 1... 1.1."); r.declare("r1") }},
	{"settled", "tied", func(r *harness) {
		r.do(RoundSettled{
			ID: "d2", Round: "r1", Way: Lot, Chosen: []ID{"n3"}, Reason: "Bằng phiếu", Witnesses: "Tổ kiểm phiếu",
		})
	}},
	{"voided", "decided", func(r *harness) { r.do(RoundVoided{"r1", "In nhầm phiếu"}) }},
	{"hands", "closed", func(r *harness) { // a motion is put
		motion := MotionRule()
		motion.Ties = []Way{ChairWay}
		r.do(RoundOpened{ID: "r1", Question: "Thông qua báo cáo", Rule: &motion})
	}},
	{"handed", "hands", func(r *harness) { r.do(TotalsEntered{"r1", handTotals(3, 1)}) }},
	{"called", "closed", func(r *harness) { // a motion is put to a roll call
		motion := Rule{Method: RollCallVote, Rule: tally.Default(tally.Present)}
		r.do(RoundOpened{ID: "r1", Question: "Thông qua báo cáo", Rule: &motion})
		r.do(VoteCast{"r1", "u1", tally.Marks{tally.Agree}})
	}},
	{"asked", "closed", func(r *harness) { // the chair asks whether all agree
		motion := Rule{Method: Consensus, Rule: tally.Default(tally.Present)}
		r.do(RoundOpened{ID: "r1", Question: "Thông qua báo cáo", Rule: &motion})
	}},
	{"adjourned", "decided", func(r *harness) { r.do(Closed{}) }},
	{"finishing", "decided", func(r *harness) { r.do(Closed{Draft: true}) }}, // the minutes are not signed yet
}

// handTotals returns the totals of a show of hands on a motion with four
// members present.
func handTotals(agree, disagree int) tally.Totals {
	const asked = 4
	return tally.Totals{
		Returned: asked, Valid: asked,
		Names: []tally.Votes{{Agree: agree, Disagree: disagree, None: asked - agree - disagree}},
	}
}

// inFavourTotals returns the totals of a show of hands in which only those in
// favour were counted.
func inFavourTotals(agree, asked int) tally.Totals {
	return tally.Totals{Returned: asked, Valid: asked, Names: []tally.Votes{{Agree: agree, Uncounted: asked - agree}}}
}

// stateCache holds the record of each state, because most tests start from one.
var stateCache = map[string]harness{}

// newHarnessAt returns a new harness in the named state.
func newHarnessAt(t testingT, name string) *harness {
	t.Helper()
	i := slices.IndexFunc(states, func(s state) bool { return s.name == name })
	if i < 0 {
		t.Fatalf("no state is called %q", name)
	}
	r, known := stateCache[name]
	if !known {
		r = *newHarness(t)
		if after := states[i].after; after != "" {
			r = *newHarnessAt(t, after)
		}
		states[i].enter(&r)
		stateCache[name] = r
	}
	r.t, r.events = t, slices.Clip(r.events)
	r.m = r.cloneMeeting()
	return &r
}

// sampleBodies builds one payload of each event type, to be tried in every
// state. Each is valid in at least one.
var sampleBodies = []func(r *harness) Body{
	func(*harness) Body { return Created{defaultSetup()} },
	func(*harness) Body { s := defaultSetup(); s.Info.Locale = Locale{Language: Britain}; return Created{s} },
	func(*harness) Body {
		s := defaultSetup()
		s.Info.Settings = Settings{Persons: true, Every: Monthly}
		return Created{s}
	},
	func(*harness) Body { s := defaultSetup(); s.Info.ProposalDate = "2020-12-20"; return Created{s} },
	func(*harness) Body { s := defaultSetup(); s.Elections[0].For = Collectives; return Created{s} },
	func(*harness) Body { s := defaultSetup(); s.Elections[0].Rule.Strike = true; return Created{s} },
	func(*harness) Body {
		return ElectionAdded{NewElection{ID: "t9", Name: "Giấy khen", Rule: withStrike(newRule(SecretPapers, 1))}}
	},
	func(*harness) Body { n := defaultSetup().Elections[0]; n.Rule.Strike = true; return ElectionChanged{n} },
	func(r *harness) Body {
		b, _ := RoundOpened{ID: "r9", Election: "flag"}.withDerivedFields(r.m).(RoundOpened)
		b.Rule = new(withStrike(newRule(SecretPapers, 1)))
		return b
	},
	func(*harness) Body {
		return ElectionAdded{NewElection{ID: "t9", Name: "Giấy khen", Rule: MotionRule(), For: Anybody}}
	},
	func(*harness) Body { return OfficerAdded{Officer{"o9", Credentials, Person{Name: "Lê Văn A"}}} },
	func(*harness) Body { return OfficerChanged{Officer{"o1", Credentials, Person{Name: "Lê Văn A"}}} },
	func(*harness) Body { return exclusionLot("r1", "A", "A", "B") },
	func(*harness) Body { return SeatDeclined{Round: "r1", Nominee: "n1", Then: StaysOpen} },
	func(*harness) Body {
		return SeatDeclined{Round: "r1", Nominee: "n1", Then: StaysOpen, Ineligible: true}
	},
	func(*harness) Body { return ElectionChanged{defaultSetup().Elections[0].WithRecipients()} },
	func(*harness) Body {
		return RoundOpened{ID: "r9", Question: "Họp hằng quý", Rule: new(MotionRule()), About: Business}
	},
	func(*harness) Body {
		i := defaultSetup().Info
		i.ProposalDate = "2020-12-20"
		return InfoChanged{Info: i}
	},
	func(*harness) Body {
		i := defaultSetup().Info
		i.Place = "Hội trường"
		return InfoChanged{Info: i}
	},
	func(*harness) Body {
		i := defaultSetup().Info
		i.Locale = Locale{Language: America}
		return InfoChanged{Info: i}
	},
	func(*harness) Body {
		return InfoChanged{
			Info: defaultSetup().Info, Items: []NewItem{{ID: "i3", Name: "Tham luận", Type: Discussion, Minutes: 45}},
		}
	},
	func(*harness) Body {
		i := defaultSetup().Info
		i.Settings = Settings{Member: "ủy viên", Called: "phiên họp"}
		return InfoChanged{Info: i}
	},
	func(*harness) Body {
		return MotionSubmitted{"i2", Submission{ID: "m9", Question: "Mua máy", Rule: MotionRule()}}
	},
	func(*harness) Body {
		return MotionDivided{
			Round: "r1", Clauses: []Submission{{ID: "m9", Question: "Thông qua phần một", Rule: MotionRule()}},
		}
	},
	func(*harness) Body { return UnitAdded{NewUnit{ID: "u9", Name: "Văn phòng Đảng - Đoàn thể"}} },
	func(*harness) Body { return UnitChanged{NewUnit{ID: "u2", Name: "Vụ Tổ chức"}} },
	func(*harness) Body { return UnitRemoved{"u5"} },
	func(*harness) Body { return UnitsMarked{[]ID{"u5"}, Present} },
	func(r *harness) Body { return StayCorrected{Unit: "u1", Came: r.now.Add(-time.Minute)} },
	func(*harness) Body {
		return SubstituteNamed{"u2", Person{Name: "Nguyễn Văn A"}, "Giấy uỷ quyền số 05"}
	},
	func(*harness) Body { return GuestAdded{Guest{"g9", Person{Office: "Phóng viên"}}, "g1"} },
	func(*harness) Body { return GuestMoved{"g2", "g1"} },
	func(*harness) Body { return GuestRemoved{"g1"} },
	func(*harness) Body {
		return GuestChanged{Guest{"g1", Person{Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp"}}}
	},
	func(*harness) Body {
		return OfficerChanged{Officer{"o2", Teller, Person{Office: "Đại diện Vụ Hợp tác quốc tế"}}}
	},
	func(*harness) Body { return OfficerMoved{"o2", "o1"} },
	func(*harness) Body { return OfficerAdded{Officer{"o9", Teller, Person{Name: "Trần Thị B"}}} },
	func(*harness) Body { return OfficerRemoved{"o2"} },

	func(r *harness) Body { b := r.m.CurrentOutlinePayload(); b.Unnumbered = true; return b },
	func(*harness) Body { return writeText("t1", ItemSection("i2"), "Báo cáo được in sẵn") },
	func(*harness) Body { return SpeechAdded{NewSpeech{ID: "s9", Speaker: "Trần Thị B"}, "i1"} },
	func(*harness) Body { return SpeechNoted{Speech: "s1", Note: "- Tán thành", Markup: true} },
	func(*harness) Body { return ItemBegun{"i3"} },
	func(*harness) Body { return ItemFinished{"i2"} },
	func(*harness) Body { return ItemSkipped{"i4", "Hết giờ"} },
	func(*harness) Body { return ItemMoved{"i4", "i1"} },
	func(*harness) Body { return ItemRemoved{"i3"} },
	func(*harness) Body {
		return AgendaPlanned{
			[]NewItem{
				{ID: "i9", Name: "Tham luận", Type: Discussion, Minutes: 45},
				{ID: "i1", Name: "Điểm danh", Type: RollCall},
			},
		}
	},
	func(*harness) Body {
		return ItemInserted{NewItem{ID: "i9", Name: "Giải lao", Type: Other, Minutes: 15}, "i4", false}
	},
	func(*harness) Body {
		return ItemChanged{NewItem{ID: "i3", Name: "Tham luận", Type: Discussion, Minutes: 45}}
	},
	func(*harness) Body { return MinutesStyleSet{Style: ConciseMinutes} },
	func(*harness) Body { return ItemNoted{"i1", "Đủ điều kiện tiến hành"} },

	func(*harness) Body { return SpeechQueued{NewSpeech{ID: "s9", Unit: "u2", Speaker: "Đại diện"}} },
	func(*harness) Body { return SpeechChanged{NewSpeech{ID: "s1", Speaker: "Chánh Văn phòng Bộ"}} },
	func(*harness) Body { return SpeechMoved{"s2", "s1"} },
	func(*harness) Body { return SpeechBegun{"s1"} },
	func(*harness) Body { return SpeechPaused{"s1"} },
	func(*harness) Body { return SpeechEnded{"s1"} },
	func(*harness) Body { return SpeechWithdrawn{"s2"} },
	func(*harness) Body { return SpeechNoted{Speech: "s1", Note: "Tán thành báo cáo"} },

	func(*harness) Body {
		return ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(ShowOfHands, 0)}}
	},
	func(*harness) Body {
		return ElectionChanged{NewElection{ID: "flag", Name: "Cờ thi đua Ngành", Rule: newRule(SecretTotals, 3)}}
	},
	func(*harness) Body { return ElectionAdded{markedBaseElection("t9")} },
	func(*harness) Body { return ElectionChanged{markedBaseElection("flag")} },
	func(*harness) Body {
		s := defaultSetup()
		s.Elections = append(s.Elections, markedBaseElection("t9"))
		return Created{s}
	},
	func(*harness) Body { return ElectionRemoved{"state"} },
	func(*harness) Body { return Nominated{"flag", NewNominee{ID: "n9", Unit: "u5"}} },
	func(*harness) Body { return NomineeRuled{"flag", "n4", Withdrawn, ""} },
	func(*harness) Body {
		return NomineeChanged{"flag", NewNominee{ID: "n4", Unit: "u4", By: "Thanh tra"}, ""}
	},
	func(*harness) Body { return NomineeRemoved{"flag", "n4"} },
	func(*harness) Body {
		return NomineesGrouped{"flag", NomineeGroup{Name: "Khối văn phòng"}, []ID{"n4"}}
	},
	func(*harness) Body { return NominationsClosed{"flag"} },
	func(*harness) Body { return NominationsReopened{Election: "flag"} },

	func(*harness) Body { return RoundOpened{ID: "r9", Election: "flag"} },
	func(r *harness) Body { // includes the rule, or a dummy rule if no round can be held
		b, _ := RoundOpened{ID: "r9", Election: "flag"}.withDerivedFields(r.m).(RoundOpened)
		b.Rule = cmp.Or(b.Rule, new(newRule(SecretPapers, 1)))
		return b
	},
	func(*harness) Body {
		motion := MotionRule()
		return RoundOpened{
			ID: "r9", Question: "Thông qua chương trình", Rule: &motion, Mover: "Văn phòng Bộ",
		}
	},
	func(*harness) Body { return MotionLeft{"r1", PutOff, "2021-01-15"} },
	func(r *harness) Body {
		b := MotionCorrected{Round: "r1"}
		if round := r.m.Round("r1"); round != nil {
			b.Texts = []TextCorrection{{round.AsMoved, intendedMotion}}
		}
		return b
	},
	func(*harness) Body { return MoversCorrected{"r1", "Thanh tra Bộ", "Văn phòng Bộ"} },
	func(r *harness) Body { // a tied show of hands
		if round := r.m.Round("r1"); round != nil && round.State == Open && round.Method == ShowOfHands {
			r.do(TotalsEntered{"r1", handTotals(2, 2)})
		}
		return CastingVoteGiven{"r1", true}
	},
	func(r *harness) Body {
		r.addUnopposedElection()
		return UnopposedDeclared{ID: "r9", Election: "head"}
	},
	func(r *harness) Body { // includes who was elected
		r.addUnopposedElection()
		b, _ := UnopposedDeclared{ID: "r9", Election: "head"}.withDerivedFields(r.m).(UnopposedDeclared)
		b.Rule = cmp.Or(b.Rule, new(newRule(SecretPapers, 1)))
		return b
	},
	func(*harness) Body { return PapersIssued{Round: "r1", Issued: 3} },
	func(r *harness) Body { return PaperSealed{Round: "r1", Marks: parseMarks(r.t, "1...")} },
	func(r *harness) Body {
		return PaperCorrected{Round: "r1", Paper: 1, Marks: parseMarks(r.t, "..1."), Reason: "đọc nhầm"}
	},
	func(*harness) Body { return TotalsEntered{"r1", handTotals(4, 0)} },
	func(*harness) Body { return TotalsEntered{"r1", inFavourTotals(3, 4)} },
	func(r *harness) Body {
		if round := r.m.Round("r1"); round != nil {
			if b, err := r.m.Declare(round, ""); err == nil {
				return b
			}
		}
		return RoundDeclared{Round: "r1", Calculator: tally.Version, Decision: "r1"}
	},
	func(r *harness) Body { // version 1, in which every round made its own decision
		b := RoundDeclared{Round: "r1", Calculator: tally.Version}
		if round := r.m.Round("r1"); round != nil {
			if now, err := r.m.Declare(round, ""); err == nil {
				b = now
			}
		}
		b.Decision = ""
		return b
	},
	func(r *harness) Body { // with uncounted voters
		if round := r.m.Round("r1"); round != nil && round.State == Open && round.Method == ShowOfHands {
			r.do(TotalsEntered{"r1", inFavourTotals(3, 4)})
			b, _ := r.m.Declare(round, "")
			return b
		}
		return RoundDeclared{
			Round: "r1", Calculator: tally.Version, Verdict: tally.Verdict{Names: []tally.NameResult{{Uncounted: 1}}},
		}
	},
	func(*harness) Body { return RoundVoided{"r1", "Sai danh sách"} },

	func(*harness) Body {
		return RoundSettled{ID: "d9", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}, Reason: "Dẫn đầu phong trào"}
	},
	func(*harness) Body {
		return RoundSettled{ID: "d9", Round: "r1", Way: ChairVote, Chosen: []ID{"n2"}, Reason: "Chủ tịch đồng ý"}
	},

	func(*harness) Body { return RecountBegun{Round: "r1", Teller: "Trần Thị B"} },
	func(*harness) Body { return RecountBegun{Round: "r1", Teller: "Trần Thị B", Loose: true} },
	func(r *harness) Body { return PaperRecounted{Round: "r1", Marks: parseMarks(r.t, "1..1")} },
	func(*harness) Body { return RecountEnded{"r1"} },
	func(r *harness) Body {
		return DifferenceSettled{Round: "r1", Paper: 4, Marks: parseMarks(r.t, "1..1"), Reason: "Xem lại phiếu"}
	},
	func(r *harness) Body { return VoteCast{"r1", "u2", parseMarks(r.t, "1")} },
	func(*harness) Body { return RoundOpenedFirst{ID: "r9", Election: "flag"} },
	func(*harness) Body { return RoundOpenedSecond{ID: "r9", Election: "flag"} },
	func(r *harness) Body { // the member arrives after the papers were issued
		if len(r.m.OpenRounds()) > 0 {
			r.do(UnitsMarked{[]ID{"u5"}, Present})
		}
		return PaperHanded{"r1", "u5"}
	},
	func(*harness) Body { return ChairTaken{"Lê Văn Bình"} },
	func(*harness) Body {
		return InterestDeclared{Unit: "u1", Item: defaultSetup().Items[len(defaultSetup().Items)-1].ID}
	},
	func(*harness) Body {
		return MembershipChanged{Unit: "u9", How: Admitted, Name: "Báo Pháp luật", Status: Present}
	},
	func(*harness) Body {
		i := defaultSetup().Info
		i.Settings.Least = 3
		return InfoChanged{Info: i, Reason: "Điều 5"}
	},
	func(*harness) Body { return AnswerGiven{"r1", "u2", "r1", tally.Agree} },
	func(*harness) Body { return ConsensusAsked{"r1", true} },

	func(*harness) Body { return DecisionMade{"d9", "Thông qua biên bản"} },
	func(*harness) Body { return DecisionChanged{"d1", "Nhất trí thông qua chương trình"} },
	func(*harness) Body { return DecisionStruck{"d1", "Ghi nhầm"} },
	func(*harness) Body {
		return HeadsAnnounced{Heads{ID: "h9", Year: 2021, Head: Person{Name: "Bạch Quốc An"}}}
	},
	func(*harness) Body {
		return HeadsAnnouncedFirst{Heads{ID: "h9", Year: 2021, Head: Person{Name: "Bạch Quốc An"}}}
	},
	func(*harness) Body { return PledgeSigned{[]ID{"u2", "u3"}, ""} },
	func(*harness) Body { return PledgeStruck{"u1", "Ghi nhầm"} },
	func(*harness) Body { return TaskGiven{"v8", "d1", "Văn phòng Bộ", "Thanh tra Bộ", "2021-03-31"} },
	func(*harness) Body {
		return ActionGiven{ID: "v9", Text: "Khen thưởng thực chất"}
	},
	func(*harness) Body {
		return ActionChanged{ID: "v1", Text: "Đổi mới hình thức thi đua"}
	},
	func(*harness) Body {
		return ActionGiven{NewAction{ID: "v9", Text: "Khen thưởng thực chất"}, "Thanh tra Bộ"}
	},
	func(*harness) Body {
		return ActionChanged{NewAction{ID: "v1", Text: "Đổi mới hình thức thi đua"}, "Thanh tra Bộ"}
	},
	func(*harness) Body { return ActionDone{"v1", true} },
	func(*harness) Body { return ActionStruck{"v1"} },

	func(*harness) Body {
		return CriteriaSet{Criteria: append(sampleCriteria(), Criterion{ID: "c9", Name: "Sáng kiến"})}
	},
	func(*harness) Body {
		return ScoresEntered{Scores: []Score{{"u5", "c1", CrossChecked, pointsPtr(8025)}}}
	},
	func(*harness) Body {
		return FollowUpsCarried{
			[]CarriedFollowUp{
				{NewAction{ID: "f9", Text: "Nhân điển hình"}, "Hội nghị năm 2019", true, true, "", Mentions{}},
			},
		}
	},
	func(*harness) Body {
		action := NewAction{ID: "f9", Text: "Nhân điển hình"}
		return FollowUpsCarried{[]CarriedFollowUp{{NewAction: action, Origin: "Hội nghị năm 2019", With: "Sở B"}}}
	},
	func(*harness) Body {
		return PledgeGiven{NewAction{ID: "f9", Text: "Xây 02 nhà tình nghĩa", Due: "2021-11-30"}}
	},
	func(*harness) Body {
		return RosterImported{
			Units: []RosterUnit{
				{ID: "u1", Name: "Văn phòng Bộ Tư pháp", Phone: "024 6273 9311"},
				{ID: "u9", Name: "Báo Pháp luật Việt Nam"},
			},
		}
	},
	func(*harness) Body {
		return RosterImported{Units: []RosterUnit{{ID: "u9", Name: "Báo Pháp luật"}}, With: true}
	},
	func(*harness) Body {
		return ClusterHeadsNamed{ClusterHeads{Person{Name: "Bạch Quốc An"}, []Person{{Name: "Phan Anh Tuấn"}}}}
	},
	func(*harness) Body { return Registered{Registrations: []NewRegistration{{"q9", "state", "u2", ""}}} },
	func(*harness) Body { return Registered{[]NewRegistration{{"q9", "state", "u2", ""}}, true} },
	func(*harness) Body { return RegistrationRuled{"q1", true, "Chưa đủ hồ sơ"} },
	func(*harness) Body { return RegistrationRemoved{"q1"} },
	func(*harness) Body {
		return NominatedAll{"flag", []NewNominee{{ID: "n8", Unit: "u5"}, {ID: "n9", Name: "Trần Thị B"}}}
	},

	func(*harness) Body { return PhrasesSet{phrase.Set{"votes.passed": "Hội nghị tán thành."}} },
	func(*harness) Body {
		return ParticipationSet{People: []PersonParticipation{{"u1", Participation{Channel: ByVideo}}}}
	},
	func(*harness) Body { return proxyFor("u5", "u1") },
	func(*harness) Body {
		b := proxyFor("u5", "u1")
		b.Instructed = []Instruction{{"i2", tally.Agree}}
		return b
	},
	func(*harness) Body { return ProxyHolderPresenceMarked{Name: "Luật sư Mẫu"} },
	func(*harness) Body { return weighBy(Weighting{Measure: Shares}, "70", "30") },
	func(*harness) Body { return HoldingWithdrawn{"for-u5"} },
	func(*harness) Body { return QuorumBasisSet{WithProxies} },
	func(*harness) Body { return ConfidentialitySet{Item: "i1", Confidential: true} },
	func(*harness) Body { return GroupsSet{Groups: []Group{{Name: "Nhân dân", Unnamed: 12}}} },
	func(*harness) Body { return AttendanceCounted{HeadCount{Members: 48}} },
	func(*harness) Body {
		return ResultStated{ID: "r9", Question: "Mua máy", Word: WordNoted}
	},
	func(r *harness) Body {
		r.addUnopposedElection()
		return SecondingNoted{Election: "head", Nominee: "n9", Seconded: true}
	},
	func(r *harness) Body {
		r.electNomineeForTwoOffices()
		return WinnersDropped{[]ListedNominee{{"deputy", "n8"}}}
	},
	func(*harness) Body {
		return LevelsDecided{"r1", []CandidateLevel{{"n1", 1}}, "Thành tích nổi bật"}
	},
	func(*harness) Body { return VerbChosen{"flag", "đề nghị công nhận"} },
	func(r *harness) Body {
		r.tryNow(ElectionAdded{officeElection("head", "Trưởng Cụm")})
		return ElectionsPostponed{ID: "p1", Elections: []ID{"head"}}
	},
	func(r *harness) Body {
		r.tryNow(ElectionAdded{officeElection("head", "Trưởng Cụm")})
		r.tryNow(ElectionsPostponed{ID: "p1", Elections: []ID{"head"}})
		return PostponementRemoved{"head"}
	},
	func(*harness) Body { return NextDateSet{NextDate{Date: "2021-06-30"}} },
	func(*harness) Body { return EventToMarkEnteredAfterMeeting(defaultSetup().Info) },
	func(*harness) Body { return EventTimeEntered{Seq: 2, Time: "14:05"} },
	func(*harness) Body { return HouseStyleSet{HouseStyle{Address: Comrades}} },

	func(*harness) Body { return Closed{} }, func(*harness) Body { return Closed{Draft: true} },
	func(*harness) Body { return MinutesSigned{} },
	func(*harness) Body { return SignedCopyKept{"ban-ky.pdf", strings.Repeat("0f", 32)} },
	func(*harness) Body {
		return FormallyCorrected{FormalCorrection{Text: "Đính chính tên đơn vị", Reason: "Ghi nhầm", By: "Thư ký"}}
	},
	func(*harness) Body {
		return LetterheadCorrected{Letterhead{Symbol: "BB-CTĐ1", Number: "05"}, "Văn thư cấp số", "Thư ký"}
	},
	func(*harness) Body {
		return LetterheadCorrected{Letterhead{ProposalDate: "2020-12-21"}, "ký muộn", "Thư ký"}
	},
	func(*harness) Body {
		return PhrasesCorrected{phrase.Set{"votes.passed": "Hội nghị tán thành."}, "Theo mẫu của cơ quan", "Thư ký"}
	},
	func(r *harness) Body { return Undone{r.lastSeq(r.m.history.done)} },
	func(r *harness) Body { // a later note has been added
		last, note := r.lastSeq(r.m.history.done), ItemNoted{"i4", "Đọc dự thảo biên bản"}
		if r.m.Check(note, r.now) == nil {
			r.do(note)
		}
		return UndoneAlone{last}
	},
	func(r *harness) Body { return Redone{r.lastSeq(r.m.history.undone)} },
	func(r *harness) Body { // the meeting began earlier than was recorded
		for _, s := range r.m.Trail() {
			if _, ok := s.Body.(ItemBegun); ok {
				return Retimed{s.Event.Seq, s.Event.Occurred.Add(-time.Second)}
			}
		}
		return Retimed{99, plannedStart.Add(-time.Hour)}
	},
}

// markedBaseElection returns an election that needs more than half of the
// marked ballot papers.
func markedBaseElection(id ID) NewElection {
	r := newRule(SecretPapers, 1)
	r.Base, r.Strict = tally.Marked, true
	return NewElection{ID: id, Name: "Trưởng Cụm", Rule: r, Office: HeadOffice}
}

// lastSeq returns the Seq of the last of steps, or 0 if there are none.
func (r *harness) lastSeq(steps []Step) uint64 {
	if len(steps) == 0 {
		return 0
	}
	return steps[len(steps)-1].Event.Seq
}

// addUnopposedElection adds an election with a single candidate, if the meeting
// is running.
func (r *harness) addUnopposedElection() {
	if r.m.Phase() == Running {
		r.do(ElectionAdded{
			NewElection{ID: "head", Name: "Trưởng Cụm", Rule: newRule(SecretPapers, 1), Office: HeadOffice},
		})
		r.do(Nominated{"head", NewNominee{ID: "n9", Unit: "u5"}}, NominationsClosed{"head"})
	}
}
