package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestSpeaker_HonorificFindsMemberOnlyIfSure(t *testing.T) {
	t.Parallel()
	for _, c := range seeded.Sample([]struct {
		l           lang.Lang
		typed, want string
	}{
		{lang.Vietnamese, "đ/c Khế", "Mai Thị Khế"},
		{lang.English, "Cllr Marsh", "Dev Marsh"},
		{lang.English, "Mr Dev Marsh", "Dev Marsh"},
		{lang.English, "Mrs Marsh", "Mrs Marsh"},
	}) {
		s := typeLines(openSitting(t, debateSitting(t, c.l)).Choose(text.SpeechAdd), c.typed)
		m := s.M()
		s.Assert(len(m.Speeches) == 1, "%q added no speaker", c.typed)

		got := m.Speeches[0].Speaker
		if member := m.Unit(m.Speeches[0].Unit); member != nil {
			got = member.Name
		}
		s.Assert(got == c.want, "%q added %q", c.typed, got)
	}
}

func TestSeconder_KnownNameWithParticleStaysInField(t *testing.T) {
	h := newSitting(t, lang.English, "To approve the accounts")
	h.Record(meeting.UnitChanged{ID: h.M.Units[0].ID, Name: "Anouk de Sloe"})
	for _, typed := range []string{"Dr de Sloe", "Dr Anouk de Sloe"} {
		s := atVotes(t, h).Answer(text.SecondedBy, typed).Press("tab")
		wantTyped(s)
		storytest.WantText(t, storytest.RecordText(s.Press("f4")), "de Sloe")
	}
}

func TestOwner_KeepsTypedWordsUnlessSuggestionIsTaken(t *testing.T) {
	t.Parallel()
	h := debateSitting(t, lang.English)
	h.Record(meeting.UnitChanged{ID: h.M.Units[0].ID, Name: "Allen Birch"})
	for _, c := range seeded.Sample([]struct {
		keys []string
		want string
	}{
		{[]string{"Mrs Marsh"}, "Mrs Marsh"},
		{[]string{"Mr Marsh", "right"}, "Dev Marsh"},
		{[]string{"All"}, "All"},
		{[]string{"Bor"}, "Boris Quill"},
	}) {
		s := openSitting(t, h).Choose(text.ActionAdd).Press("Report potholes")
		actions := s.Answer(text.ActionOwner, "").Press(c.keys...).Press("f4").M().Actions
		s.Assert(len(actions) == 1 && actions[0].Owner == c.want, "after %q, the owner is not %s", c.keys, c.want)
	}
}

func TestOwner_IsNotWhoeverGivesTask(t *testing.T) {
	m := debateSitting(t, lang.Vietnamese).M
	const given = "Đ/c Sấu giao đ/c Khế lập dự toán."
	owners, offered := label.Owners(m, given), label.PossibleOwner(m, given)
	if owners != nil || offered != "Mai Thị Khế" {
		t.Errorf("the owners are %q, and %q is offered", owners, offered)
	}

	const alone = "Đ/c Khế phân công giáo viên coi thi."
	if owners := label.Owners(m, alone); !slices.Contains(owners, "Mai Thị Khế") {
		t.Errorf("the owners of %q are %q", alone, owners)
	}

	for _, words := range []string{"Đ/c Khế phối hợp đ/c Na lập dự toán.", "Đ/c Khế báo cáo đ/c Sấu."} {
		owners, offered := label.Owners(m, words), label.PossibleOwner(m, words)
		if owners != nil || offered != "Mai Thị Khế" {
			t.Errorf("the owners of %q are %q, and %q is offered", words, owners, offered)
		}
	}
}

func TestOwner_PossibleRelativeStaysAsTyped(t *testing.T) {
	m := debateSitting(t, lang.English).M
	for words, want := range map[string][]string{
		"Mrs Marsh to bake the cake.":               {"Mrs Marsh"},
		"Cllr Marsh to bake the cake.":              {"Dev Marsh"},
		"Mr Pike and Mrs Marsh to count the stock.": {"Gus Pike", "Mrs Marsh"},
		"Buy stamps (Miss Marsh)":                   {"Miss Marsh"},
		"Gus Pike asked Mrs Marsh to pay the bill.": nil,
	} {
		if got := label.Owners(m, words); !slices.Equal(got, want) {
			t.Errorf("%q belongs to %q, want %q", words, got, want)
		}
	}
}
