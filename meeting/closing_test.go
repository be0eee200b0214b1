package meeting

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/phrase"
)

// everySigning: what was forgotten is finished after the end, then the minutes are signed.
func everySigning(r *room) {
	r.do(Created{setup()}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i1"})
	heads := Heads{ID: "h1", Year: 2021, Head: Person{Name: "Trần A"}}
	r.do(HeadsAnnounced{heads}, PledgeSigned{Units: []ID{"u1", "u2"}}, Closed{Draft: true})
	i := r.m.Info
	i.Place, i.Pledge, i.Number = "Phòng họp 2", "Thi đua lập thành tích.", "05"
	heads.ID, heads.Number = "h2", "12/QĐ-BTP"
	r.do(InfoChanged{Info: i}, ItemNoted{"i2", "Vụ trưởng báo cáo."},
		OfficerAdded{Officer{"o3", Secretary, Person{Name: "Lê B"}}}, HeadsAnnounced{heads})
	r.do(DirectiveGiven{NewDirective: NewDirective{ID: "d1", Text: "Báo cáo quý I"}}, MinutesSigned{})
	r.do(Amended{Amendment{Text: "Có mặt 04 đơn vị.", Reason: "ghi thiếu", By: "Chủ tọa"}})
}

func TestMinutesAreFinishedUntilTheyAreSigned(t *testing.T) {
	r := newRoom(t)
	everySigning(r)
	if d := r.m.announced(); len(r.m.Decisions) != 1 || d.ID != "h2" || r.m.Heads.Number != "12/QĐ-BTP" || len(r.m.Amendments) != 1 {
		t.Errorf("the announcement is %+v, the amendments %+v", d, r.m.Amendments)
	}
	i := r.m.Info
	i.ProposalNumber = "12" // the office gives it after signing
	r.do(InfoChanged{Info: i})
	r.undo()
	r.redo()
	if r.m.Info.ProposalNumber != "12" || len(r.m.Amendments) != 1 {
		t.Errorf("%+v, %+v", r.m.Info.Letterhead, r.m.Amendments)
	}
	i.ProposalNumber = "13"
	r.refuse(InfoChanged{Info: i}, ErrAdjourned)
	i.Place = "Hội trường"
	r.refuse(InfoChanged{Info: i}, ErrAdjourned)
	r.refuse(MinutesSigned{}, ErrAdjourned)
}

// Whoever has marked the minutes as signed by mistake takes that back, and what was finished before, but not the end.
func TestTheEndIsNotTakenBack(t *testing.T) {
	r := newRoom(t)
	r.do(Created{setup()}, ItemBegun{"i1"}, Closed{Draft: true}, ItemNoted{"i1", "Đủ thành phần."})
	r.do(PhrasesSet{phrase.Set{"minutes.place": "Nơi họp"}})
	r.refuse(PhrasesSet{phrase.Set{"votes.passed": "Hội nghị không thông qua."}}, ErrAdjourned) // a vote went as it did
	r.undo()
	r.refuse(LetterheadAmended{Letterhead{Number: "5"}, "cấp số", "Thư ký"}, ErrAdjourned) // it is no correction yet
	r.do(UnitChanged{NewUnit{ID: "u1", Name: "Văn phòng bộ"}})
	r.refuse(UnitChanged{NewUnit{ID: "u1", Name: "Thanh tra Chính phủ"}}, ErrAdjourned) // that would have another come
	r.undo()
	r.do(MinutesSigned{})
	r.undo()
	r.undo()
	if !r.m.Finishing() || r.m.Items[0].Note != "" {
		t.Errorf("signed %v, noted %q", r.m.Signing, r.m.Items[0].Note)
	}
	if _, err := r.m.LastAction(); err == nil {
		t.Error("the end can be taken back")
	}
}

// elect elects a head and a deputy by general consent.
func (r *room) elect() {
	r.t.Helper()
	for i, office := range []Office{HeadOffice, DeputyOffice} {
		title, nominee, round := ID(fmt.Sprint("t", i)), ID(fmt.Sprint("e", i)), ID(fmt.Sprint("w", i))
		r.do(TitleAdded{
			NewTitle{
				ID: title, Name: []string{"Trưởng Cụm", "Phó Trưởng Cụm"}[i], Office: office, Rule: rule(Consensus, 1),
			},
		})
		r.do(Nominated{title, NewNominee{ID: nominee, Unit: ID(fmt.Sprint("u", i+1))}}, NominationsClosed{title},
			RoundOpened{ID: round, Title: title})
		r.do(ConsensusAsked{round, true})
		r.declare(round)
	}
}

// people is who was announced or elected as head.
func people(h *Heads) any {
	if h == nil {
		return nil
	}
	return []any{h.Year, h.Head}
}

// Whatever is finished between closing and signing: who came and when, how votes went and what was declared stay as they were.
func TestWhatIsFinishedChangesNothingThatHappened(t *testing.T) {
	kinds := slices.DeleteFunc(Kinds(), isCreated)
	happened := func(m *Meeting) any {
		var late []bool
		for _, u := range m.Units {
			late = append(late, m.Late(u))
		}
		var decided []Decision
		for _, d := range m.Decisions {
			if d.Round != "" {
				decided = append(decided, *d)
			}
		}
		var came []any
		for _, u := range m.Units { // however they are spelt
			came = append(came, []any{u.ID, u.Status, u.Moves, u.Signed, u.Substitute})
		}
		return []any{came, late, m.Rounds, decided, m.Quorum(), m.Began(), m.Adjourned, people(m.NextHeads())}
	}
	rapid.Check(t, func(t *rapid.T) {
		d := beginAt(t, []string{"idle", "decided", "tied", "short", "settled", "voided"})
		if d.yes() {
			d.r.do(HeadsAnnounced{Heads{ID: "next", Year: 2021, Head: Person{Name: "Trần A"}}})
		} else {
			d.r.elect()
		}
		d.r.do(Closed{Draft: true})
		before := happened(d.r.snapshot())
		for range 30 {
			if _, err := d.throw(kinds); err == nil && !reflect.DeepEqual(happened(d.r.m), before) {
				t.Fatalf("%s has changed what happened", d.r.m.Trail()[len(d.r.m.Trail())-1].Body.Kind())
			}
		}
	})
}

// After the end an office may still settle what its papers are headed and signed with, and nothing of what happened.
func TestTheHeadsOfThePapersAreSettledAfterTheMeeting(t *testing.T) {
	r := stage(t, "adjourned")
	l := r.m.Info.Letterhead
	l.Number, l.Addressee, l.Receiver = "05", "Hội đồng Thi đua - Khen thưởng", append(slices.Clone(l.Receiver),
		"Ban Thi đua")
	words := phrase.Set{"votes.passed": "Hội nghị tán thành."}
	for _, b := range []Body{LetterheadAmended{l, "", "Thư ký"}, PhrasesAmended{words, "", "Thư ký"}} {
		r.refuse(b, ErrReason)
	}
	for _, b := range []Body{LetterheadAmended{l, "Văn thư cấp số", ""}, PhrasesAmended{words, "Theo mẫu", ""}} {
		r.refuse(b, ErrEmpty)
	}
	r.refuse(LetterheadAmended{r.m.Info.Letterhead, "Văn thư cấp số", "Thư ký"}, ErrNoChange)
	r.refuse(PhrasesAmended{phrase.Set{"votes.passed": "{gì đó}"}, "Theo mẫu", "Thư ký"}, phrase.ErrPlaceholder)
	r.refuseAt(LetterheadAmended{l, "Văn thư cấp số", "Thư ký"}, r.m.Adjourned.Add(-time.Second), ErrTimeOrder)
	before := len(r.m.Amendments)
	r.do(LetterheadAmended{l, "Văn thư cấp số", "Thư ký"}, PhrasesAmended{words, "Theo mẫu", "Thư ký"})
	got := r.m.Amendments[before:]
	if len(got) != 2 || !got[0].After || r.m.Info.Number != "05" || r.m.Phrases["votes.passed"] == "" {
		t.Fatalf("%+v, %+v", got, r.m.Info)
	}
	want := []Change{
		{"number", "", "05"},
		{"addressee", "", "Hội đồng Thi đua - Khen thưởng"},
		{"receiver", "- Như trên;\n- Lưu: VT.", "- Như trên;\n- Lưu: VT.\nBan Thi đua"},
	}
	if !slices.Equal(got[0].Of, want) || len(got[1].Of) != 1 {
		t.Errorf("%+v", got)
	}
	info := r.m.Info
	info.Agency = "Cụm"
	r.refuse(InfoChanged{Info: info}, ErrAdjourned)
}

// Every field of a letterhead is told when it becomes another, and by its own name in the record; a mark at the end is
// part of what a line says, and a line that is parted is two.
func TestEveryFieldOfTheLetterheadIsTold(t *testing.T) {
	var was Letterhead
	fields := reflect.TypeFor[Letterhead]()
	for i := range fields.NumField() {
		now := was
		if f := reflect.ValueOf(&now).Elem().Field(i); f.Kind() == reflect.String {
			f.SetString("x")
		} else {
			f.Set(reflect.ValueOf([]string{"x"}))
		}
		name, _, _ := strings.Cut(fields.Field(i).Tag.Get("json"), ",")
		if got := was.Changes(now); !slices.Equal(got, []Change{{name, "", "x"}}) {
			t.Errorf("%s: %+v", fields.Field(i).Name, got)
		}
	}
	was.Receiver = []string{"Như trên; Lưu: VT"}
	for _, lines := range [][]string{{"Như trên; Lưu: VT."}, {"Như trên", "Lưu: VT"}, {"Như trên;", "Lưu: VT"}} {
		if got := was.Changes(Letterhead{Receiver: lines}); len(got) != 1 {
			t.Errorf("%q: %+v", lines, got)
		}
	}
}

// What the papers are headed and signed with goes on to next year; numbers are given anew, and a new head signs in a
// name of its own.
func TestTheLetterheadGoesOnToNextYear(t *testing.T) {
	s := setup()
	s.Info.Letterhead = Letterhead{
		Agency:         "Cụm thi đua số 1",
		Number:         "05",
		ProposalNumber: "06",
		Addressee:      "Bộ Tư pháp",
		Proposal:       "Đề nghị khen thưởng năm 2020",
		Authority:      "TM.",
		Signatory:      "Trưởng Cụm",
		Signer:         "Trần Văn A",
	}
	r := newRoom(t)
	r.do(Created{s}, ItemBegun{"i1"})
	heir := func() Letterhead {
		bodies, err := After(r.m, r.id)
		if err != nil {
			t.Fatal(err)
		}
		return bodies[0].(Created).Info.Letterhead //nolint:forcetypeassert // every record begins so
	}
	want := s.Info.Letterhead
	want.Number, want.ProposalNumber, want.Proposal = "", "", "Đề nghị khen thưởng năm 2021"
	if got := heir(); len(want.Changes(got)) > 0 {
		t.Errorf("%+v", want.Changes(got))
	}
	r.do(HeadsAnnounced{Heads{ID: "h1", Year: 2021, Head: Person{Name: "Bạch Quốc An"}}})
	want.Signer = ""
	if got := heir(); len(want.Changes(got)) > 0 {
		t.Errorf("%+v", want.Changes(got))
	}
}
