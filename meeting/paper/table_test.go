package paper

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/internal/prose"
)

func TestTable_RowsAreComplete(t *testing.T) {
	names, places := map[string]bool{}, map[[2]int]string{}
	for _, r := range table() {
		if names[r.name] || r.build == nil || slices.Contains(slices.Concat(r.title[:], r.file[:]), "") {
			t.Errorf("%q is listed twice, or lacks a builder, a title or a file name", r.name)
		}
		names[r.name] = true
		for _, file := range r.file {
			if prose.Slug(file) != file {
				t.Errorf("%s: %q is not a file name in lower-case ASCII", r.name, file)
			}
		}
		if r.signedAs != "" && (r.signers != nil || rowNamed(r.signedAs).signers == nil) {
			t.Errorf("%s cannot share the signers of %q", r.name, r.signedAs)
		}
		for _, in := range r.sets {
			place := [2]int{int(in.set), in.rank}
			if other, taken := places[place]; taken {
				t.Errorf("%s and %s have the same rank in a set", r.name, other)
			}
			places[place] = r.name
		}
	}
}

func TestRow_GivesFileNameAndChosenSigners(t *testing.T) {
	usual := []Signature{{Office: "Treasurer"}}
	r := row{
		name: "receipt", file: fileNames{"bien-nhan", "receipt"}, signers: officersSign,
		build: func(*meeting.Meeting) []Document { return []Document{{Signatures: usual}, {File: "receipt-2"}} },
	}
	m := &meeting.Meeting{}
	m.Info.Locale.Language = meeting.Britain
	got := r.documents(m)
	if got[0].File != "receipt" || got[1].File != "receipt-2" || !slices.Equal(got[0].Signatures, usual) {
		t.Errorf("without a choice of signers: %+v", got)
	}
	m.HouseStyle = m.HouseStyle.WithSigners("receipt", meeting.SecretarySigns)
	if got := r.documents(m)[0].Signatures; len(got) != 1 || got[0].Office != "Secretary" {
		t.Errorf("signed by %+v, want the secretary", got)
	}
}
