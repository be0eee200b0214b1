package meeting

import (
	"encoding/json"
	"strings"
	"testing"
)

const (
	mistypedMotion = "Họp hằng qúi"
	intendedMotion = "Họp hằng quý"
)

// correctTypo returns the payload that corrects mistypedMotion in every text of
// the given vote.
func (r *harness) correctTypo(round ID) MotionCorrected {
	b := MotionCorrected{Round: round}
	for _, t := range r.m.CorrectableMotionTexts(r.m.Round(round)) {
		if now := strings.ReplaceAll(t.Text, "qúi", "quý"); now != t.Text {
			b.Texts = append(b.Texts, TextCorrection{t.Text, now})
		}
	}
	return b
}

func (r *harness) moveMotion(id ID, question string) {
	r.t.Helper()
	r.do(RoundOpened{ID: id, Question: question, Rule: new(MotionRule())})
}

func (r *harness) submitMotion(id ID, question string) *Submission {
	r.t.Helper()
	s := Submission{ID: id, Question: question, Rule: MotionRule()}
	r.do(MotionSubmitted{"i1", s})
	return &s
}

func newHarnessForMotions(t *testing.T) *harness {
	t.Helper()
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	return r
}

func TestMotionCorrected_LeavesNoCopyOfTheTypo(t *testing.T) {
	for name, move := range map[string]func(*harness){
		"assigned": func(r *harness) {
			r.moveMotion("r1", mistypedMotion)
			r.voteByHands("r1", 3, 1)
			r.do(TaskGiven{ID: "t1", Decision: "r1", Owner: "Văn phòng Bộ"})
		},
		"open": func(r *harness) { r.moveMotion("r1", mistypedMotion) },
		"submitted": func(r *harness) {
			r.do(Put("r1", r.submitMotion("s1", mistypedMotion)))
			r.voteByHands("r1", 1, 3)
		},
		"combined": func(r *harness) {
			r.do(Put("r1", r.submitMotion("s1", "Thông qua báo cáo."), r.submitMotion("s2", mistypedMotion)))
			r.voteByHands("r1", 3, 1)
		},
		"amended": func(r *harness) {
			r.moveMotion("r1", mistypedMotion)
			r.openAmendment("a1", mistypedMotion+" tại trụ sở")
			r.voteByHands("a1", 3, 1)
			r.voteByHands("r1", 3, 1)
		},
		"clause": func(r *harness) {
			r.moveMotion("r0", "Thống nhất: a) "+mistypedMotion+"; b) Lập quỹ")
			r.do(MotionDivided{Round: "r0"})
			r.do(Put("r1", r.m.Waiting(r.m.Item("i1"))[0]))
			r.voteByHands("r1", 3, 1)
		},
		"postponed and put again": func(r *harness) {
			r.moveMotion("r1", mistypedMotion)
			r.do(MotionLeft{Round: "r1", State: PutOff}, ItemBegun{"i2"})
			r.moveMotion("r2", mistypedMotion)
			r.voteByHands("r2", 3, 1)
		},
		"voided and put again": func(r *harness) {
			r.do(Put("r0", r.submitMotion("s1", mistypedMotion)), RoundVoided{"r0", "Mở nhầm"}, ItemBegun{"i2"})
			r.moveMotion("r1", mistypedMotion)
		},
		"polled": func(r *harness) {
			r.moveMotion("r1", mistypedMotion)
			r.do(PollDemanded{Round: "r1"})
		},
		"put ahead of its item": func(r *harness) {
			item := r.m.Item("i3").NewItem
			item.Name = "Nội dung đã hoãn: “" + mistypedMotion + "”"
			r.do(ItemChanged{NewItem: item})
			r.moveMotion("r1", mistypedMotion)
		},
		"from the last meeting": func(r *harness) {
			item := r.m.Item("i1").NewItem
			item.Name = "Nội dung đã hoãn: “" + mistypedMotion + "”"
			r.do(ItemChanged{NewItem: item})
			r.moveMotion("r1", mistypedMotion)
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarnessForMotions(t)
			move(r)
			state := func() string {
				raw, err := json.Marshal([]any{r.m.Items, r.m.Rounds, r.m.Decisions, r.m.Actions})
				if err != nil {
					t.Fatal(err)
				}
				return string(raw)
			}
			before := state()
			r.do(r.correctTypo("r1"))
			if got, want := state(), strings.ReplaceAll(before, "qúi", "quý"); got != want {
				t.Errorf("after the correction:\n%s\nwant\n%s", got, want)
			}
			r.checkConsistent()
			r.do(Undone{r.m.Head().Seq})
			if got := state(); got != before {
				t.Errorf("after undo:\n%s\nwant\n%s", got, before)
			}
		})
	}
}

func TestMotionCorrected_KeepsAnotherMotionWithTheSameWords(t *testing.T) {
	r := newHarnessForMotions(t)
	r.do(Put("r1", r.submitMotion("s1", mistypedMotion)))
	r.voteByHands("r1", 3, 1)
	r.do(ItemBegun{"i2"})
	r.moveMotion("r2", mistypedMotion)
	r.do(r.correctTypo("r2"))
	if first, submitted := r.m.Round("r1").Subject, r.m.Item("i1").Submissions[0].Question; first != mistypedMotion ||
		submitted != mistypedMotion {
		t.Errorf("the first motion is %q, submitted as %q", first, submitted)
	}
}

func TestMotionCorrected_ReachesPreparedAgenda(t *testing.T) {
	r := newHarness(t)
	setup := defaultSetup()
	setup.Items[0].Name = "Nội dung đã hoãn: “" + mistypedMotion + "”"
	r.do(Created{setup}, MotionSubmitted{"i2", Submission{ID: "s2", Question: mistypedMotion, Rule: MotionRule()}})
	submitted := r.submitMotion("s1", mistypedMotion)
	r.do(ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, Put("r1", submitted))
	r.do(r.correctTypo("r1"))
	want := func(words string) {
		t.Helper()
		items := r.m.Prepared().Items
		if quoted, text := items[0].Motion(), items[0].Submissions[0].Question; quoted != words || text != words {
			t.Errorf("the item quotes %q and holds %q, want %q", quoted, text, words)
		}
		if other := items[1].Submissions[0].Question; other != mistypedMotion {
			t.Errorf("the motion under another item became %q", other)
		}
	}
	want(intendedMotion)
	r.do(Undone{r.m.Head().Seq})
	want(mistypedMotion)
}

func TestMotionCorrected_Refusals(t *testing.T) {
	r := newHarnessForMotions(t)
	r.submitMotion("s1", "Lập quỹ")
	r.moveMotion("r1", mistypedMotion)
	r.voteByHands("r1", 3, 1)
	change := func(was, now string) Body { return MotionCorrected{"r1", []TextCorrection{{was, now}}} }
	r.wantRefusal(MotionCorrected{Round: "r1"}, ErrNoChange)
	r.wantRefusal(change(mistypedMotion, mistypedMotion), ErrNoChange)
	r.wantRefusal(change(mistypedMotion, ""), ErrEmpty)
	r.wantRefusal(change("Họp hằng năm", intendedMotion), ErrUnknown)
	r.wantRefusal(change(mistypedMotion, "Lập quỹ"), ErrSameName)
	r.do(Closed{Draft: true}, change(mistypedMotion, intendedMotion), MinutesSigned{})
	r.wantRefusal(change(intendedMotion, mistypedMotion), ErrMeetingClosed)
}

func TestMotionCorrected_RefusesElectionAndAmendment(t *testing.T) {
	for id, r := range map[ID]*harness{"r1": newHarnessAt(t, "opened"), "a1": newAmendedMotion(t)} {
		if texts := r.m.CorrectableMotionTexts(r.m.Round(id)); texts != nil {
			t.Errorf("%s has the texts %v", id, texts)
		}
		r.wantRefusal(MotionCorrected{Round: id}, ErrWrongMethod)
	}
}

func TestMotionCorrected_KeepsSubjectOfLaterElection(t *testing.T) {
	r := newHarnessAt(t, "closed")
	r.moveMotion("r1", mistypedMotion)
	r.do(MotionLeft{Round: "r1", State: PutOff}, RoundOpened{ID: "r2", Election: "flag"}, r.correctTypo("r1"))
	if got := r.m.Round("r2").Subject; got != r.m.Election("flag").Name {
		t.Errorf("the subject is %q", got)
	}
}

func TestMotionCorrected_ReachesHandsBeforePoll(t *testing.T) {
	r := newHarnessForMotions(t)
	r.moveMotion("r1", mistypedMotion)
	r.voteByHands("r1", 3, 1)
	r.do(PollDemanded{Round: "r1"}, r.correctTypo("r1"))
	if v, _ := r.m.Round("r1").Demand.ShowOfHandsResult(); v.Title != intendedMotion {
		t.Errorf("the show of hands was on %q", v.Title)
	}
}
