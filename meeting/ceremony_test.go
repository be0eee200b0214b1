package meeting

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func preparedCeremony() CeremonyPrepared {
	return CeremonyPrepared{Ceremony{
		Heads: &Heads{
			Year: 2021, Head: Person{Name: "Lê Văn Sẵn"}, Deputies: []Person{{Name: "Hà Thị Trước"}},
			Number: "25/QĐ-BTP",
		},
		Directions: []string{"Đổi mới nội dung thi đua", "Nhân rộng điển hình"},
	}}
}

func init() {
	goldenRecords["every-ceremony"] = func(r *harness) {
		r.do(Created{defaultSetup()}, preparedCeremony(), ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return preparedCeremony() })
	outcomeTable = append(outcomeTable, "ceremony-prepared/1 +")
	randomBodies["ceremony-prepared/1"] = func(d generator) Body {
		b := preparedCeremony()
		b.Directions = append([]string(nil), b.Directions[:d.upTo(len(b.Directions))]...)
		return b
	}
}

func TestCeremonyPrepared_RejectsEmptyOrUnchangedContent(t *testing.T) {
	r := newHarnessWithShares(t)
	r.wantRefusal(CeremonyPrepared{}, ErrNoChange)
	r.wantRefusal(CeremonyPrepared{Ceremony{Directions: []string{""}}}, ErrEmpty)
	r.wantRefusal(CeremonyPrepared{Ceremony{Heads: &Heads{Year: 2021}}}, ErrEmpty)
	r.do(preparedCeremony())
	r.wantRefusal(preparedCeremony(), ErrNoChange)
}

func TestCeremonyPrepared_ReachesNoDocument(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(preparedCeremony())
	documents := DumpPapers(r.m)
	for _, file := range slices.Sorted(maps.Keys(documents)) {
		for _, words := range []string{"Lê Văn Sẵn", "25/QĐ-BTP", "Nhân rộng điển hình"} {
			if strings.Contains(documents[file], words) {
				t.Errorf("%s has %q", file, words)
			}
		}
	}
}
